//! Runs the loop of `docs/microk8s-upgrade.md` on the first host. Its `ssh` waits while the test
//! does what a refresh does.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_rig::process::Running;
use gjallarhorn_rig::wait::{never, until};
use gjallarhorn_suite::{runbook, tree};

use super::home::Home;

/// For the next yes, which takes a minute.
const TIMEOUT: Duration = Duration::from_secs(300);
/// Longer than the time between two questions of `--wait`.
const NEXT_QUESTION: Duration = Duration::from_secs(8);

/// Upgrades these nodes. Kubernetes does not start again on the `broken` one, and only then the
/// loop's maintenance is passed to the router. Returns the nodes that were refreshed, and the
/// output of the loop.
pub(super) fn run(
    home: &mut Home,
    nodes: &str,
    versions: (&str, &str),
    broken: Option<u8>,
) -> Result<(Vec<u8>, String)> {
    let page = tree::read(&checkout().join("docs/microk8s-upgrade.md"))?;
    let block = runbook::block_with(&page, "safe-to-stop --wait")?;
    let body = block
        .strip_prefix("for node in pi-2 pi-3 pi-1")
        .context("the loop")?;
    // The wait for a node that never comes back is cut short.
    let body = body.replace("--timeout 15m", "--timeout $(cat timeout)");
    let folder = temporary()?;
    std::fs::write(folder.path().join("timeout"), "15m")?;
    let script = format!(
        "cd '{}'; HOME=$PWD; touch gjallarhorn-token; curl() {{ echo \"$*\"; }}
         ssh() {{ echo \"refresh of $2\"; until [ -e $2 ]; do sleep 0.2; done; }}
         for node in {nodes}{body}",
        folder.path().display()
    );
    let mut running = home.exporters[0].start_commands(&home.cluster, &script)?;
    let mut refreshed = Vec::new();
    while let Some(number) =
        until("the loop", TIMEOUT, || next(&mut running, refreshed.len())).context(running.log())?
    {
        refreshed.push(number);
        let name = format!("pi-{number}");
        ensure!(
            running
                .log()
                .contains(&format!("/v1/maintenance?host={name}&time=15m")),
            "{}",
            running.log()
        );
        if broken.is_some() {
            home.recording.maintain(&name, 15);
        }
        let is_member = number <= 3;
        if is_member {
            restart_member(home, number, versions)?;
        } else {
            home.cluster.node(number)?.set_version(versions.1)?;
        }
        if broken == Some(number) {
            std::fs::write(folder.path().join("timeout"), "20s")?;
        }
        // `snap refresh` returns before Kubernetes is ready, and the Node is still ready from
        // before.
        std::fs::write(folder.path().join(&name), "")?;
        never("a yes before Kubernetes is back", NEXT_QUESTION, || {
            next(&mut running, refreshed.len()).flatten()
        })?;
        if broken == Some(number) {
            home.kubernetes.report(&name, versions.0, false)?;
            continue;
        }
        match is_member {
            true => home.start_kubernetes(number, versions.1)?,
            false => home.kubernetes.report(&name, versions.1, true)?,
        }
        home.record_healthy(2)?;
    }
    Ok((refreshed, running.log()))
}

/// The node that the loop wants to refresh after `done` others; `Some(None)` if it has ended.
fn next(running: &mut Running, done: usize) -> Option<Option<u8>> {
    let has_ended = running.has_ended();
    let log = running.log();
    let number = log
        .lines()
        .filter_map(|line| line.strip_prefix("refresh of pi-")?.parse().ok())
        .nth(done);
    (number.is_some() || has_ended).then_some(number)
}

/// All services of the snap stop for a minute. Kubernetes needs two more than dqlite.
fn restart_member(home: &mut Home, number: u8, (_, new): (&str, &str)) -> Result<()> {
    let node = format!("node=\"pi-{number}\"");
    home.kubernetes.stop_on(number);
    home.cluster.node(number)?.stop()?;
    home.wait_for_all("quorum_peer_up", &[&node], 0.0)?;
    home.wait_for_all("quorum_api_server_ready", &[&node], 0.0)?;
    home.record(1)?;
    home.cluster.node(number)?.set_version(new)?;
    home.cluster.node(number)?.start()?;
    home.wait_for_all("quorum_ha", &[], 1.0)?;
    home.record(2)
}
