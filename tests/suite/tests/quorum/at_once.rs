//! All voters ask at the same moment whether they may stop, as one cron line on every node does.

use std::sync::Barrier;

use anyhow::{Result, ensure};
use gjallarhorn_rig::dqlite::{Cluster, HostExporter};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::quorum::stop_result::SafeToStop;
use gjallarhorn_suite::quorum::{faults, safe_to_stop};

const ROUNDS: usize = 200;

#[test]
#[ignore = "needs root and dqlite, and takes 15 minutes"]
fn two_voters_are_never_approved() -> Result<()> {
    let cluster = Cluster::start(3)?;
    faults::wait_until_settled(&cluster)?;
    let mut exporters = HostExporter::all(&cluster)?;
    let mut without_approval = 0;
    for round in 0..ROUNDS {
        // The round proves nothing unless each would get a yes alone.
        until("every node to be safe to stop", DEFAULT_TIMEOUT, || {
            exporters.iter().all(may_stop).then_some(())
        })?;
        let answers = ask_at_once(&exporters)?;
        let is_yes = |place: &usize| answers[*place].0 == SafeToStop::Yes;
        let approved: Vec<usize> = (0..exporters.len()).filter(is_yes).collect();
        match approved[..] {
            [] => without_approval += 1,
            [place] => exporters[place].restart_without_state(&cluster)?,
            _ => anyhow::bail!("round {round}: {answers:#?}"),
        }
    }
    println!("{ROUNDS} rounds, {without_approval} of them without an approval");
    ensure!(without_approval < ROUNDS / 10);
    Ok(())
}

fn may_stop(exporter: &HostExporter) -> bool {
    let node = format!("node=\"{}\"", exporter.host());
    let page = exporter.page();
    page.is_ok_and(|page| page.value("quorum_safe_to_stop", &[&node]) == Some(1.0))
}

/// Each exporter's answer about its own node.
fn ask_at_once(exporters: &[HostExporter]) -> Result<Vec<(SafeToStop, String)>> {
    let start = &Barrier::new(exporters.len());
    std::thread::scope(|scope| {
        let ask = |exporter: &HostExporter| {
            let port = exporter.port();
            let node = exporter.host().to_owned();
            scope.spawn(move || {
                start.wait();
                safe_to_stop::at_port(port, &node)
            })
        };
        let requests: Vec<_> = exporters.iter().map(ask).collect();
        let answers = requests.into_iter().map(|request| request.join());
        answers
            .map(|answer| answer.unwrap_or_else(|_| anyhow::bail!("a request panicked")))
            .collect()
    })
}
