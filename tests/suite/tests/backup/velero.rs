//! The exporter reads the backup of a real Velero. Only `make prove` runs this: Velero has to be
//! built.

use gjallarhorn_rig::velero::Velero;
use gjallarhorn_rig::wait::unix_now;

use super::*;

const OBJECTS: &str = "
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, namespace: media}
data: {language: nn}
---
apiVersion: v1
kind: Secret
metadata: {name: login, namespace: media}
stringData: {password: right}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: films, namespace: media}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: player, namespace: media}
spec:
  containers: [{name: player, image: player, volumeMounts: [{name: films, mountPath: /films}]}]
  volumes: [{name: films, persistentVolumeClaim: {claimName: films}}]
";

/// What the exporter reports of the backup that was just made.
fn exporter_reads_it(velero: &Velero, since: u64) -> Result<()> {
    let folder = velero.cluster.folder();
    let kubeconfig = velero.cluster.kubeconfig();
    let config = format!(
        "backup: {{targets: {{cluster: {{velero: {{kubeconfig: {}}}}}}}}}",
        kubeconfig.display()
    );
    fs::write(folder.join("exporter.yaml"), config)?;
    let exporter = Program::new("exporter", program("gjallarhorn-exporter")?)
        .args(["once", "--role", "backup"]);
    let exporter = exporter.arg("--config").arg(folder.join("exporter.yaml"));
    let page = Page {
        text: exporter
            .arg("--state-dir")
            .arg(folder.join("state"))
            .run(DEFAULT_TIMEOUT)?,
    };
    let nightly = |family: &str| page.need(family, &["\"cluster\"", "\"nightly\""]);
    assert!(
        nightly("backup_last_success_timestamp_seconds")? >= since as f64,
        "{}",
        page.text
    );
    assert!(nightly("backup_last_files")? >= 4.0, "{}", page.text);
    assert_eq!(page.need("backup_store_available", &["\"default\""])?, 1.0);
    Ok(())
}

#[test]
#[ignore = "needs Velero"]
fn a_backup_of_a_namespace_is_read() -> Result<()> {
    let velero = Velero::start()?;
    let now = unix_now();
    velero.shell("kubectl create namespace media")?;
    velero.cluster.apply(OBJECTS)?;
    velero.shell(
        "velero schedule create nightly --schedule '0 2 * * *' --include-namespaces media
         velero backup create monday --from-schedule nightly --wait",
    )?;
    exporter_reads_it(&velero, now)
}
