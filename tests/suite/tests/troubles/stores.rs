//! A real Velero with a real `MinIO`: the object store stops, and no backup is made.

use gjallarhorn_rig::chain::{Exporter, Pace, World};
use gjallarhorn_rig::place::temporary;
use gjallarhorn_rig::velero::Velero;
use gjallarhorn_rig::wait::until;

use super::*;

const STORE_DOWN: Case = Case {
    trouble: "backups fail",
    cause: "stops the MinIO to which Velero writes",
    line: "🟠 cluster: Velero cannot use its storage default, the next backup will fail. Is the server up?",
};
const OVERDUE: Case = Case {
    trouble: "backups fail",
    cause: "lets the time for Velero's next backup pass",
    line: "no good backup",
};

const BACKUP: &str = "velero backup create --from-schedule nightly --wait";

#[test]
#[ignore = "needs root and Velero"]
fn a_store_that_is_down_and_a_missing_backup_ring_once_each() -> Result<()> {
    let mut velero = Velero::start()?;
    velero.shell(
        "velero schedule create nightly --schedule '0 2 29 2 *' --include-namespaces default",
    )?;
    velero.shell(BACKUP)?;
    let kubeconfig = velero.cluster.kubeconfig();
    let target = format!(
        "{{velero: {{kubeconfig: {}}}, every: 4m, grace: 0s}}",
        kubeconfig.display()
    );
    let machine = temporary()?;
    let exporter = Exporter::configured(
        machine.path(),
        &format!("backup: {{interval: 10s, targets: {{cluster: {target}}}}}"),
    )?;
    let world = World::behind(&[(exporter.port, "odin".to_owned())], Pace::InOrder)?;
    until("an available store", TIMEOUT, || {
        world.prometheus.value("backup_store_available == 1").ok()?
    })?;

    velero.store.stop()?;
    wait_until_firing(&world.discord, &[STORE_DOWN])?;
    velero.store.restart()?;
    wait_until_resolved(&world.discord, &[STORE_DOWN])?;
    wait_until_firing(&world.discord, &[OVERDUE])?;
    velero.shell(BACKUP)?;
    check_rings(&world.discord, &[STORE_DOWN, OVERDUE])
}
