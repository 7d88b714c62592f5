//! The exporters as package and chart install them, on real clusters as MicroK8s makes them.

#![expect(
    clippy::print_stdout,
    reason = "a person reads how many answers were yes"
)]

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::dqlite::{Cluster, HostExporter, Installation, Kubernetes};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::quorum::faults;

const VERSION: &str = "v1.32.3";

fn install(cluster: &Cluster, installations: &[Installation]) -> Result<Vec<HostExporter>> {
    cluster
        .nodes()
        .iter()
        .zip(installations)
        .map(|(node, how)| HostExporter::start(node, *how))
        .collect()
}

/// Runs `safe-to-stop` on the host of an exporter, which it asks.
fn ask(
    cluster: &Cluster,
    exporter: &HostExporter,
    how: Installation,
    node: &str,
) -> Result<(i32, String)> {
    let port = if how == Installation::Chart {
        ":19137"
    } else {
        ":19134"
    };
    exporter.command(
        cluster,
        &["safe-to-stop", node, "--web.listen-address", port],
    )
}

/// Asks each exporter in turn about pi-2, and then about pi-3, for which the yes to pi-2 must
/// count.
fn answers_by_name(
    cluster: &Cluster,
    installations: [Installation; 3],
    questions: usize,
) -> Result<()> {
    let mut kubernetes = Kubernetes::start()?;
    cluster
        .nodes()
        .iter()
        .try_for_each(|node| kubernetes.join(node, VERSION, false))?;
    // A worker without an exporter, as with the chart.
    kubernetes.register("pi-9", 9, true)?;
    kubernetes.report("pi-9", VERSION, true)?;
    faults::wait_until_settled(cluster)?;
    let exporters = install(cluster, &installations)?;
    wait_for(&exporters[1], "quorum_worker_info", &[r#"node="pi-9""#])?;
    let ask = |number: usize, node| {
        ask(
            cluster,
            &exporters[number % 3],
            installations[number % 3],
            node,
        )
    };
    until("a first yes", DEFAULT_TIMEOUT, || {
        (ask(0, "pi-2").ok()?.0 == 0).then_some(())
    })
    .with_context(|| format!("{:?}", ask(0, "pi-2")))?;
    let (code, sentence) = ask(2, "pi-3")?;
    ensure!(
        code == 3 && sentence.contains("pi-2 may be stopping"),
        "{sentence}"
    );
    let answers = (0..questions)
        .map(|number| ask(number, "pi-2"))
        .collect::<Result<Vec<_>>>()?;
    let others: Vec<_> = answers.iter().filter(|(code, _)| *code != 0).collect();
    println!(
        "{installations:?}: {} of {questions} answers were yes",
        questions - others.len()
    );
    ensure!(others.len() * 20 <= questions, "{others:#?}");
    Ok(())
}

#[test]
#[ignore = "needs root and dqlite"]
fn the_package_says_yes_by_name() -> Result<()> {
    answers_by_name(&Cluster::start(3)?, [Installation::Package; 3], 100)
}

#[test]
#[ignore = "needs root and dqlite"]
fn the_chart_says_yes_by_name() -> Result<()> {
    answers_by_name(&Cluster::start(3)?, [Installation::Chart; 3], 100)
}

#[test]
#[ignore = "needs root and dqlite"]
fn tls_passwords_and_a_renewed_cluster_certificate_need_no_configuration() -> Result<()> {
    let installations = [
        Installation::PackageWithTls,
        Installation::Package,
        Installation::PackageWithTls,
    ];
    answers_by_name(&Cluster::start_with_authority(3)?, installations, 100)
}

fn wait_for(exporter: &HostExporter, family: &str, labels: &[&str]) -> Result<()> {
    until(family, DEFAULT_TIMEOUT, || {
        (exporter.page().ok()?.value(family, labels) == Some(1.0)).then_some(())
    })
}

#[test]
#[ignore = "needs root and dqlite"]
fn a_worker_may_be_stopped_and_the_only_voter_may_not() -> Result<()> {
    let mut cluster = Cluster::start(1)?;
    cluster.add_alone()?;
    let exporters = HostExporter::all(&cluster)?;
    wait_for(&exporters[1], "quorum_leader_confirmed", &[])?;
    cluster.node(2)?.join_as_worker()?;
    for exporter in &exporters {
        wait_for(exporter, "quorum_worker_info", &[r#"node="pi-2""#])?;
        let (code, sentence) = exporter.command_to_service(&["safe-to-stop", "pi-2"])?;
        ensure!(
            code == 0 && sentence.contains("it is a worker"),
            "{sentence}"
        );
    }
    assert_eq!(
        ask(&cluster, &exporters[0], Installation::Package, "pi-1")?.0,
        1
    );
    assert_eq!(
        exporters[1].page()?.value("quorum_raft_last_index", &[]),
        None
    );
    Ok(())
}

#[test]
#[ignore = "needs root and dqlite"]
fn a_member_with_a_new_address_keeps_its_name_and_says_why_it_is_down() -> Result<()> {
    let mut cluster = Cluster::start(4)?;
    faults::wait_until_settled(&cluster)?;
    let mut exporters = HostExporter::all(&cluster)?;
    wait_for(&exporters[0], "quorum_peer_up", &[r#"node="pi-4""#])?;
    cluster.node(4)?.kill()?;
    cluster.node(4)?.change_address(44)?;
    wait_for(
        &exporters[3],
        "quorum_member_down_cause",
        &[r#"node="pi-4""#, r#"cause="address_changed""#],
    )?;
    let (_, text) = exporters[3].command_to_service(&["explain", "quorum"])?;
    ensure!(
        text.contains("pi-4 no longer has the IP address") && !text.contains("start it, or remove"),
        "{text}"
    );
    exporters[0].restart(&cluster)?;
    wait_for(&exporters[0], "quorum_member_info", &[r#"node="pi-4""#])
}
