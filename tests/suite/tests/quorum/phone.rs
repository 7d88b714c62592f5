//! A voter crashes, the phone shows the alert, and the steps of its runbook repair the cluster.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Pace, World};
use gjallarhorn_rig::discord::Message;
use gjallarhorn_rig::dqlite::{Cluster, HostExporter};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::wait::until;
use gjallarhorn_suite::contract::line;
use gjallarhorn_suite::quorum::faults;
use gjallarhorn_suite::quorum::play::Print;
use gjallarhorn_suite::{runbook, tree};

/// On a busy machine it takes this long until a voter that is back counts again.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(60);

#[test]
#[ignore = "needs root and dqlite"]
fn the_runbook_repairs_a_cluster_with_a_crashed_voter() -> Result<()> {
    let mut cluster = Cluster::start(3)?;
    faults::wait_until_settled(&cluster)?;
    let exporters = HostExporter::all(&cluster)?;
    wait_until_healthy(&exporters)?;
    let targets: Vec<_> = exporters
        .iter()
        .map(|exporter| (exporter.port(), exporter.host().to_owned()))
        .collect();
    let world = World::behind(&targets, Pace::Hasty("quorum.yaml"))?;

    let crashed = faults::voter_crashes(&mut cluster)?
        .into_iter()
        .next()
        .context("no voter was affected")?;
    let name = cluster.node(crashed)?.name();
    let expected = format!(
        "🔴 microk8s: one more failure stops the cluster ({name} is down). Do not restart any node"
    );
    let alert = world.phone("the alert for the crashed voter", |message| {
        message.content() == expected
    })?;
    assert!(alert.rang());
    assert_eq!(line::check_line("quorum", &expected), [""; 0]);

    follow_runbook(
        &runbook_of(&alert, &world)?,
        &mut cluster,
        &exporters,
        crashed,
        &|line| println!("{line}"),
    )?;
    world.phone("the end of the alert", |message| {
        message.id == alert.id && message.content().starts_with('✅')
    })?;
    let rang: Vec<_> = world
        .discord
        .messages()
        .into_iter()
        .filter(Message::rang)
        .collect();
    let lines: Vec<_> = rang.iter().map(Message::first_content).collect();
    assert_eq!(rang.len(), 1, "one fault must ring once: {lines:#?}");
    let tally = world.discord.tally();
    assert_eq!(
        (tally.refused, tally.avoidable, tally.ignored),
        (0, 0, 0),
        "{:?}",
        world.discord.requests()
    );
    Ok(())
}

/// Runs the blocks of a runbook. Its steps for other causes have their commands in a sentence or
/// behind a link.
fn follow_runbook(
    page: &str,
    cluster: &mut Cluster,
    exporters: &[HostExporter],
    crashed: u8,
    print: Print<'_>,
) -> Result<()> {
    let text = tree::read(&checkout().join("rules/runbooks").join(page))?;
    let steps = runbook::blocks(&text, "## Do");
    ensure!(steps.len() >= 3, "{page} has too few steps: {steps:#?}");
    let exporter = exporters
        .iter()
        .find(|exporter| exporter.number() == crashed)
        .context("no exporter on the host")?;
    for step in steps {
        let name = cluster.node(crashed)?.name();
        print(&format!("{page}: {}", step.trim()));
        let (code, output) = exporter.run_commands(cluster, &step.replace("NODE", &name))?;
        print(&output);
        ensure!(code == 0, "{page}: {step} ended with {code}:\n{output}");
        wait_until_healthy(exporters)?;
    }
    Ok(())
}

/// The file name of the runbook that the message links.
fn runbook_of(alert: &Message, world: &World) -> Result<String> {
    let text = alert.everything();
    let link = text
        .lines()
        .find(|line| line.ends_with("#runbook"))
        .with_context(|| format!("no runbook in {text}"))?;
    let page = http::get(
        &link
            .trim_end_matches("#runbook")
            .replace("http://router.lan", &world.router.url("")),
    )?
    .text();
    let name = page
        .split_once("<h1>Runbook: ")
        .and_then(|(_, rest)| rest.split_once('<'));
    name.map(|(name, _)| format!("{name}.md"))
        .with_context(|| format!("no runbook in {page}"))
}

/// Waits until every exporter reports that one more failure is survived.
fn wait_until_healthy(exporters: &[HostExporter]) -> Result<()> {
    let survives = |exporter: &HostExporter| {
        exporter
            .page()
            .is_ok_and(|page| page.value("quorum_ha", &[]) == Some(1.0))
    };
    until(
        "a cluster that survives one more failure",
        RECOVERY_TIMEOUT,
        || exporters.iter().all(survives).then_some(()),
    )
}
