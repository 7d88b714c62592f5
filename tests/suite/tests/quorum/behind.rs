//! The disk of a voter was full while no exporter was running. With an older dqlite the voter then
//! follows the leader, but never has its last log entry.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::dqlite::{Cluster, HostExporter};
use gjallarhorn_rig::wait::until;
use gjallarhorn_suite::quorum::faults;

/// Ten comparisons of the logs take half a minute, and longer on a busy machine.
const DETECTION_TIMEOUT: Duration = Duration::from_secs(120);
/// Kubernetes clients wait this long.
const COMMIT_TIMEOUT: Duration = Duration::from_secs(15);

/// If the exporters say that one more failure is survived, it is. If not, they name the voter to
/// restart, and the restart helps.
pub(super) fn play() -> Result<()> {
    let mut cluster = Cluster::start(3)?;
    faults::wait_until_settled(&cluster)?;
    let affected = faults::disk_fills(&mut cluster)?;
    faults::disk_is_freed(&mut cluster, &affected)?;
    let voter = affected
        .into_iter()
        .next()
        .context("no voter was affected")?;
    let name = cluster.node(voter)?.name();
    // The exporters start only now, so none of them has seen the full disk.
    let exporters = HostExporter::all(&cluster)?;
    let is_behind = until(
        "the same answer of all exporters",
        DETECTION_TIMEOUT,
        || stays_behind(&exporters, &name),
    )?;
    let leader = cluster.leader()?;
    let other = cluster
        .nodes()
        .iter()
        .map(|node| node.number())
        .find(|number| ![voter, leader].contains(number));
    cluster.node(other.context("no third node")?)?.kill()?;
    ensure!(
        cluster.commits(COMMIT_TIMEOUT)? != is_behind,
        "the exporters are wrong about {name}, which stays behind: {is_behind}"
    );
    if is_behind {
        let node = cluster.node(voter)?;
        node.kill()?;
        node.start()?;
        node.ready()?;
        ensure!(
            cluster.commits(COMMIT_TIMEOUT)?,
            "the restart of {name} did not help"
        );
    }
    Ok(())
}

/// Whether a voter stays behind; `None` until all exporters agree, and their other metrics match.
fn stays_behind(exporters: &[HostExporter], name: &str) -> Option<bool> {
    let label = format!("node=\"{name}\"");
    let one = |exporter: &HostExporter| {
        let page = exporter.page().ok()?;
        let behind = page.value("quorum_peer_stays_behind", &[&label])? == 1.0;
        let others = exporters.iter().filter(|other| other.host() != name);
        let safe = |other: &HostExporter| {
            page.value(
                "quorum_safe_to_stop",
                &[&format!("node=\"{}\"", other.host())],
            ) == Some(1.0)
        };
        let may_stop = others.map(safe).collect::<Vec<_>>();
        assert!(
            !behind || !may_stop.contains(&true),
            "a node is called safe to stop although a voter stays behind"
        );
        let is_clear = behind != (page.value("quorum_ha", &[])? == 1.0)
            && (behind || !may_stop.contains(&false));
        is_clear.then_some(behind)
    };
    let all: Vec<bool> = exporters.iter().map(one).collect::<Option<_>>()?;
    all.iter().all(|behind| *behind == all[0]).then_some(all[0])
}
