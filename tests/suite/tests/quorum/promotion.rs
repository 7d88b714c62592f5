//! A voter crashes, and a standby is promoted in its place. The leader promotes it before it
//! demotes the old voter. So for some seconds there is one more voter, and a stop of the standby
//! then stops the cluster.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::dqlite::{Cluster, HostExporter, Role};
use gjallarhorn_rig::wait::until;
use gjallarhorn_suite::quorum::stop_result::SafeToStop;
use gjallarhorn_suite::quorum::{faults, safe_to_stop};

/// On a busy machine it takes this long until roles are adjusted and all members are probed again.
const PROMOTION_TIMEOUT: Duration = Duration::from_secs(120);
/// Kubernetes clients wait this long.
const COMMIT_TIMEOUT: Duration = Duration::from_secs(15);

/// Asks about the standby repeatedly after a voter crashed. A "yes" must still be right when the
/// reboot begins some time later. So the standby is killed at the next change of roles, or at once
/// if they have already changed.
pub(super) fn play() -> Result<()> {
    let mut cluster = Cluster::start(4)?;
    faults::wait_until_settled(&cluster)?;
    let exporters = HostExporter::all(&cluster)?;
    let members = cluster.wait_for_roles(|_| true)?;
    let standby = members
        .iter()
        .find(|member| member.role == Role::StandBy)
        .context("no standby")?
        .address
        .clone();
    let node = cluster
        .nodes()
        .iter()
        .find(|node| node.address() == standby)
        .context("no such node")?;
    let (number, name) = (node.number(), node.name());
    let yes = |exporter: &HostExporter| {
        safe_to_stop::over_http(exporter, &name).is_ok_and(|(answer, _)| answer == SafeToStop::Yes)
    };
    let crashed = faults::voter_crashes(&mut cluster)?;
    let exporter = exporters
        .iter()
        .find(|exporter| !crashed.contains(&exporter.number()))
        .context("no exporter")?;
    let old_voter = cluster.node(crashed[0])?.address();
    until("a yes for the standby", PROMOTION_TIMEOUT, || {
        yes(exporter).then_some(())
    })?;
    until("a change of roles", PROMOTION_TIMEOUT, || {
        let answers = cluster.answers().ok()?;
        let members = &answers.iter().find(|answer| answer.leads())?.members;
        let is_voter = |address: &str| {
            members
                .iter()
                .any(|one| one.address == address && one.role == Role::Voter)
        };
        (is_voter(&standby) || !is_voter(&old_voter)).then_some(())
    })?;
    cluster.node(number)?.kill()?;
    ensure!(
        cluster.commits(COMMIT_TIMEOUT)?,
        "{name} was called safe to stop, but the cluster does not commit without it"
    );
    Ok(())
}
