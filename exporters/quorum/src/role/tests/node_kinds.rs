//! A node in each state that MicroK8s' commands leave it in, with the default settings.

use std::collections::BTreeSet;
use std::fs;

use super::snap::Snap;
use super::*;
use crate::parse::wire::Role::{Standby, Voter};

/// A fresh MicroK8s whose exporter has run once.
fn single() -> (FakeCluster, Snap, TestRole) {
    let cluster = FakeCluster::new(&[Voter]);
    let snap = Snap::install(&cluster);
    let role = TestRole::new(&cluster, &config());
    role.run_all(at(0));
    (cluster, snap, role)
}

/// The families on the page whose names begin with `quorum_`.
fn families(role: &TestRole, now: Timestamp) -> BTreeSet<String> {
    let page = role.page(now);
    page.lines()
        .filter_map(|line| Some(line.strip_prefix("quorum_")?.split_once('{')?.0.to_owned()))
        .collect()
}

fn certificates(role: &TestRole, now: Timestamp) -> String {
    let page = role.page(now);
    let lines = page
        .lines()
        .filter(|line| line.starts_with("quorum_certificate_not_after"));
    let files: BTreeSet<&str> = lines
        .filter_map(|line| Some(line.split_once("file=\"")?.1.split_once(".crt")?.0))
        .collect();
    Vec::from_iter(files).join(" ")
}

/// The sources and items that were read once and no longer are. Each would be an alert.
fn lost_sources(role: &TestRole, now: Timestamp) -> Vec<String> {
    let rows = role.role.results().health(now).into_iter();
    let lost = rows.filter(|row| row.last_success.is_some_and(|last| last != now));
    lost.map(|row| format!("{} {}", row.source, row.item))
        .collect()
}

#[test]
fn a_member_reports_its_datastore_and_all_its_certificates() {
    for (roles, own) in [
        (&[Voter][..], "voter"),
        (&[Voter; 3], "voter"),
        (&[Standby, Voter, Voter, Voter], "standby"),
    ] {
        for is_strict in [false, true] {
            let cluster = FakeCluster::new(roles);
            let snap = Snap::install(&cluster);
            if roles.len() > 1 {
                snap.join();
            }
            if is_strict {
                snap.strict();
            }
            let role = TestRole::new(&cluster, &config());
            role.run_all(at(0));
            assert_eq!(
                role.value(
                    at(0),
                    &format!("quorum_own_member_info{{node=\"pi-1\",role=\"{own}\"}}")
                )
                .unwrap(),
                "1"
            );
            assert_eq!(
                role.value(at(0), "quorum_ha").unwrap(),
                if roles.len() > 1 { "1" } else { "0" }
            );
            assert_eq!(
                certificates(&role, at(0)),
                "apiserver-kubelet-client ca client cluster controller front-proxy-ca front-proxy-client kubelet proxy scheduler server"
            );
        }
    }
}

#[test]
fn a_worker_has_no_numbers_of_its_old_folder_and_may_be_stopped() {
    let (cluster, snap, role) = single();
    snap.join_as_worker("127.0.0.1:16443");
    cluster.kill(0);
    let restarted = TestRole::new(&cluster, &config());
    for role in [&role, &restarted] {
        role.run_all(at(20));
        let expected = [
            "certificate_not_after_timestamp_seconds",
            "ha_reason",
            "safe_to_stop",
            "view_authority",
            "worker_info",
        ];
        assert_eq!(Vec::from_iter(families(role, at(20))), expected);
        assert_eq!(certificates(role, at(20)), "ca.remote kubelet proxy");
        assert_eq!(lost_sources(role, at(20)), [""; 0]);
        assert_eq!(
            role.safe_to_stop("pi-1", at(20)),
            (
                200,
                "Yes, pi-1 can be stopped: it is a worker and has no datastore.".into()
            )
        );
        let (status, sentence) = role.safe_to_stop("pi-2", at(20));
        assert!(
            status == 503 && sentence.ends_with("run this on a node of the control plane."),
            "{sentence}"
        );
        assert!(role.role.explain(at(20)).contains("This node is a worker"));
    }
}

#[test]
fn a_worker_that_has_left_is_a_cluster_of_its_own_again() {
    let (_cluster, snap, role) = single();
    let before = (families(&role, at(0)), certificates(&role, at(0)));
    snap.join_as_worker("127.0.0.1:16443");
    role.run_all(at(20));
    snap.leave_as_worker();
    role.run_all(at(40));
    assert_eq!(
        (families(&role, at(40)), certificates(&role, at(40))),
        before
    );
    assert_eq!(lost_sources(&role, at(40)), [""; 0]);
    assert_eq!(role.safe_to_stop("pi-1", at(40)).0, 409);
}

#[test]
fn without_the_addon_the_old_folder_is_no_lost_quorum() {
    let (cluster, snap, role) = single();
    snap.disable_ha();
    cluster.kill(0);
    role.run_all(at(20));
    let page = role.page(at(20));
    for family in [
        "quorum_margin",
        "quorum_leader_confirmed",
        "quorum_raft_last_index",
        "quorum_store_writable",
    ] {
        assert!(!page.contains(family), "{page}");
    }
    assert!(!certificates(&role, at(20)).contains("cluster"));
    // This machine has no etcd to be read instead.
    assert_eq!(lost_sources(&role, at(20)), ["etcd "]);
    assert_eq!(role.safe_to_stop("pi-1", at(20)).0, 503);
}

#[test]
fn a_snap_that_cannot_be_seen_after_a_refresh_is_withdrawn() {
    let (_cluster, snap, role) = single();
    assert!(role.page(at(0)).contains("microk8s_info"));
    snap.refresh_outside_the_pod();
    role.run_all(at(20));
    assert!(!role.page(at(20)).contains("microk8s_info"));
    assert_eq!(lost_sources(&role, at(20)), [""; 0]);
    assert_eq!(role.value(at(20), "quorum_leader_confirmed").unwrap(), "1");
}

#[test]
fn a_member_that_is_down_names_the_cause() {
    type Fault = fn(&FakeCluster, &Snap);
    let gap: Fault = |cluster, _| {
        let segment = cluster.backend().join("0000000000000001-0000000000000010");
        fs::copy(
            segment,
            cluster.backend().join("0000000000000021-0000000000000030"),
        )
        .unwrap();
    };
    let cases: [(Fault, &str, &str); 3] = [
        (
            |_, snap| snap.stop(),
            "stopped",
            "run `microk8s start` there",
        ),
        (
            |_, snap| snap.write("var/lock/low-memory-guard.lock", ""),
            "low_memory",
            "too little memory",
        ),
        (gap, "log_gap", "the log of pi-1 has a gap"),
    ];
    for (fault, cause, words) in cases {
        let (cluster, snap, role) = single();
        fault(&cluster, &snap);
        role.run_all(at(3));
        assert!(
            !role.page(at(3)).contains("quorum_member_down_cause"),
            "it still responds"
        );
        cluster.kill(0);
        role.run_all(at(6));
        assert_eq!(
            role.value(
                at(6),
                &format!("quorum_member_down_cause{{node=\"pi-1\",cause=\"{cause}\"}}")
            )
            .unwrap(),
            "1"
        );
        let text = role.role.explain(at(6));
        assert!(
            text.contains(words) && !text.contains("Start the nodes"),
            "{text}"
        );
    }
}

#[test]
fn the_cause_that_another_exporter_reports_is_named() {
    let mut cluster = FakeCluster::three();
    cluster.kill(2);
    cluster.exporter(2, |report| report.down_cause = Some("log_gap".into()));
    cluster.exporter(1, |report| {
        report.down_cause = Some("of a later release".into())
    });
    let role = TestRole::new(&cluster, &cluster.config());
    role.run_all(at(0));
    assert_eq!(
        role.page(at(0))
            .matches("\nquorum_member_down_cause")
            .count(),
        1
    );
    assert!(
        role.role
            .explain(at(0))
            .contains("Not responding: the log of pi-3 has a gap")
    );
}
