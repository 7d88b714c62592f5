//! Golden files of the metrics page and of `explain`. Review each change, and accept it with `INSTA_UPDATE=always`.

use std::collections::BTreeSet;

use super::*;
use crate::families::TABLE;
use crate::parse::wire::Role as Member;

/// Families whose values differ from run to run.
const VARYING: &[&str] = &[
    "quorum_peer_rtt_seconds",
    "quorum_peer_rtt_max_seconds",
    "quorum_peer_connect_seconds",
    "quorum_raft_snapshot_timestamp_seconds",
    "quorum_store_free_bytes",
    "quorum_store_size_bytes",
];

/// The text without what differs from run to run: ports, times, certificates and the machine's disk.
fn normalized(text: &str, cluster: &FakeCluster, nodes: usize) -> String {
    let mut text = text.to_owned();
    for number in 0..nodes {
        text = text.replace(&cluster.address(number), &format!("10.0.0.{}:19001", number + 1));
    }
    text = text.replace(&cluster.root().display().to_string(), "ROOT");
    let lines = text.lines().map(|line| match line.split_once("fingerprint=\"") {
        Some((before, _)) => format!("{before}fingerprint=\"…\"}} 1"),
        None if VARYING.iter().any(|name| line.starts_with(&format!("{name}{{"))) => {
            format!("{} …", line.rsplit_once(' ').map_or("", |(series, _)| series))
        }
        None => without_times(line),
    });
    lines.map(|line| line + "\n").collect()
}

/// Removes the time of `responds in 0.3 ms` and the size of `12.0 GiB free`.
fn without_times(line: &str) -> String {
    let mut line = line.to_owned();
    for (before, after) in [("responds in ", " ms"), ("segments, ", " free")] {
        if let Some((head, rest)) = line.split_once(before)
            && let Some((_, tail)) = rest.split_once(after)
        {
            line = format!("{head}{before}…{after}{tail}");
        }
    }
    line
}

/// The states for which there are golden files: name, cluster, number of nodes.
fn states() -> Vec<(&'static str, FakeCluster, usize)> {
    let mut healthy = FakeCluster::three();
    (1..3).for_each(|number| healthy.exporter(number, |_| ()));
    super::kubernetes::run_on(&healthy);
    healthy.snapd("1.32/stable");
    let mut full = FakeCluster::three();
    full.exporter(1, |_| ());
    full.exporter(2, |report| {
        let disk = report.disk.as_mut().unwrap();
        (disk.open_segments, disk.free_bytes) = (0, Some(0));
    });
    let down = FakeCluster::new(&[Member::Voter, Member::Voter, Member::Voter, Member::Standby, Member::Spare]);
    down.kill(2);
    let lost = FakeCluster::three();
    (1..3).for_each(|number| lost.kill(number));
    lost.lead(None);
    let two = FakeCluster::new(&[Member::Spare, Member::Voter]);
    vec![("healthy", healthy, 3), ("full-disk", full, 3), ("voter-down", down, 5), ("lost", lost, 3), ("two", two, 2)]
}

/// The role after two rounds, so that the page also has what needs time.
fn after_two_rounds(cluster: &FakeCluster) -> TestRole {
    let role = TestRole::new(cluster, &cluster.config());
    role.run_all(at(0));
    role.run_all(at(3));
    role
}

fn golden(check: impl FnOnce()) {
    let mut settings = insta::Settings::new();
    settings.set_snapshot_path(Path::new(env!("CARGO_MANIFEST_DIR")).join("golden"));
    settings.set_prepend_module_to_snapshot(false);
    settings.set_omit_expression(true);
    settings.bind(check);
}

#[test]
fn pages_and_explanations_match_their_golden_files() {
    for (name, cluster, nodes) in states() {
        let role = after_two_rounds(&cluster);
        let page = normalized(&role.page(at(4)), &cluster, nodes);
        let explanation = normalized(&role.role.explain(at(4)), &cluster, nodes);
        golden(|| {
            insta::assert_snapshot!(format!("{name}.page"), page);
            insta::assert_snapshot!(format!("{name}.explain"), explanation);
        });
    }
}

/// Families that none of these states can have, each with the reason.
const NOT_SHOWN: &[&str] = &[
    // The tests with etcd have these two.
    "quorum_alarm",
    "quorum_member_alarm",
    // The tests of node kinds have these two.
    "quorum_member_down_cause",
    "quorum_worker_info",
    // All fake nodes are in failure domain 1, which means that domains are not configured.
    "quorum_domain_loss_tolerable",
    // The tests of Kubernetes have these.
    "quorum_api_server_fault",
    "quorum_kubernetes_node_mismatch",
    "quorum_kubernetes_wrong_label",
];

#[test]
fn every_family_is_on_the_page_of_some_state() {
    let pages: String = states().iter().map(|(_, cluster, _)| after_two_rounds(cluster).page(at(4))).collect();
    let shown: BTreeSet<&str> =
        pages.lines().filter_map(|line| line.strip_prefix("# TYPE ")?.split(' ').next()).collect();
    let missing: Vec<_> = TABLE.iter().map(|family| family.name).filter(|name| !shown.contains(name)).collect();
    assert_eq!(missing, NOT_SHOWN);
}
