//! Sources that fail, and readings that are old or wrong.

use std::fs;

use super::*;
use crate::source::peer_exporters::ExporterReport;

#[test]
fn without_a_key_the_members_are_those_of_the_files() {
    let cluster = FakeCluster::three();
    fs::remove_file(cluster.backend().join("cluster.key")).unwrap();
    let role = TestRole::new(&cluster, &config());
    assert!(role.run(DQLITE_POLL, at(0)).is_err());
    role.run_all(at(1));
    let value = |series: &str| role.value(at(2), series);
    assert_eq!(value("quorum_voters").as_deref(), Some("3"));
    assert_eq!(
        value("quorum_view_authority{source=\"file\"}").as_deref(),
        Some("1")
    );
    assert_eq!(
        value("quorum_ha_reason{reason=\"unreachable\"}").as_deref(),
        Some("1")
    );
    for missing in [
        "quorum_ha",
        "quorum_margin",
        "quorum_voters_online",
        "quorum_leader_confirmed",
    ] {
        assert_eq!(value(missing), None, "{missing}");
    }
    assert_eq!(role.safe_to_stop("pi-1", at(2)).0, 503);
}

#[test]
fn samples_disappear_at_once_when_the_key_is_lost() {
    let cluster = FakeCluster::three();
    let role = TestRole::new(&cluster, &config());
    role.run_all(at(0));
    assert_eq!(role.value(at(1), "quorum_margin").as_deref(), Some("1"));
    fs::remove_file(cluster.backend().join("cluster.key")).unwrap();
    role.run_all(at(3));
    assert_eq!(role.value(at(3), "quorum_margin"), None);
}

#[test]
fn a_machine_without_a_datastore_has_no_numbers() {
    let cluster = FakeCluster::three();
    fs::remove_dir_all(cluster.backend()).unwrap();
    let role = TestRole::new(&cluster, &config());
    role.run_all(at(0));
    assert_eq!(role.value(at(1), "quorum_voters"), None);
    assert_eq!(
        role.value(at(1), "quorum_view_authority{source=\"none\"}")
            .as_deref(),
        Some("1")
    );
    assert_eq!(role.state_of(MICROK8S_POLL, "info.yaml"), Some("absent"));
    assert!(role.run(RAFT_POLL, at(1)).is_err());
    let explanation = role.role.explain(at(1));
    assert!(
        explanation.contains("Survives one more failure: cannot tell"),
        "{explanation}"
    );
}

#[test]
fn old_samples_disappear_from_the_page() {
    let cluster = FakeCluster::three();
    let role = TestRole::new(&cluster, &config());
    role.run_all(at(0));
    assert!(role.page(at(59)).contains("quorum_margin"));
    assert_eq!(role.page(at(60)), "");
}

/// Root may read everything, so this thread accesses files as another user.
#[test]
fn a_new_file_beside_a_readable_key_is_no_missing_permission() {
    let as_nobody = || {
        nix::unistd::setfsuid(nix::unistd::Uid::from_raw(65_534));
        let cluster = FakeCluster::three();
        let role = TestRole::new(&cluster, &config());
        let denied_after_closing = |names: &[&str], seconds| {
            for name in names {
                let closed = std::os::unix::fs::PermissionsExt::from_mode(0o000);
                fs::set_permissions(cluster.backend().join(name), closed).unwrap();
            }
            role.run(MICROK8S_POLL, at(seconds)).unwrap();
            role.run(RAFT_POLL, at(seconds)).unwrap();
            let unread = role.role.unread(at(seconds));
            unread.iter().filter(|one| one.is_denied).count()
        };
        let snapshot = "snapshot-6-4-1";
        assert_eq!(denied_after_closing(&["cluster.yaml", snapshot], 0), 0);
        assert_eq!(denied_after_closing(&["cluster.key"], 5), 2);
    };
    std::thread::spawn(as_nobody).join().unwrap();
}

/// Here `cluster.yaml` names no member, but the answer of the first one does.
#[test]
fn a_new_member_is_probed_in_the_same_round() {
    let cluster = FakeCluster::three();
    fs::write(cluster.backend().join("cluster.yaml"), "").unwrap();
    let role = TestRole::new(&cluster, &config());
    role.run_all(at(0));
    assert_eq!(
        role.value(at(1), "quorum_voters_online").as_deref(),
        Some("3")
    );
    assert_eq!(
        role.value(at(1), "quorum_identity_ok{check=\"cluster_yaml_fresh\"}")
            .as_deref(),
        Some("0")
    );
}

#[test]
fn a_removed_member_is_still_probed_and_reported() {
    let cluster = FakeCluster::three();
    let role = TestRole::new(&cluster, &config());
    role.run_all(at(0));
    cluster.remove(2);
    role.run_all(at(3));
    role.run_all(at(6));
    let peer = format!("peer=\"{0}\",node=\"127.0.0.1\"", cluster.address(2));
    assert_eq!(
        role.value(at(6), &format!("quorum_peer_member{{{peer}}}"))
            .as_deref(),
        Some("0")
    );
    assert_eq!(
        role.value(at(6), &format!("quorum_peer_up{{{peer}}}"))
            .as_deref(),
        Some("1")
    );
    assert_eq!(role.value(at(6), "quorum_voters").as_deref(), Some("2"));
    // Once it is switched off, it needs no attention.
    cluster.kill(2);
    role.run_all(at(9));
    assert_eq!(
        role.value(at(9), &format!("quorum_peer_up{{{peer}}}"))
            .as_deref(),
        Some("0")
    );
    assert_eq!(
        role.value(at(9), &format!("quorum_peer_member{{{peer}}}")),
        None
    );
}

#[test]
fn the_members_are_those_of_the_files_when_the_last_probes_are_too_old() {
    let cluster = FakeCluster::three();
    let role = TestRole::new(&cluster, &config());
    role.run_all(at(0));
    role.run(MICROK8S_POLL, at(20)).unwrap();
    assert_eq!(role.value(at(20), "quorum_margin"), None);
    assert_eq!(
        role.value(at(20), "quorum_view_authority{source=\"file\"}")
            .as_deref(),
        Some("1")
    );
    assert_eq!(role.value(at(70), "quorum_voters").as_deref(), Some("3"));
}

/// The number of effective voters if the third node's exporter reports a full disk, with a change
/// to its report.
fn voters_effective(change: impl FnOnce(&mut ExporterReport)) -> String {
    let mut cluster = FakeCluster::three();
    cluster.exporter(1, |_| ());
    cluster.exporter(2, |report| {
        report.disk.as_mut().unwrap().free_bytes = Some(0);
        change(report);
    });
    let role = TestRole::new(&cluster, &cluster.config());
    role.run_all(at(0));
    role.value(at(1), "quorum_voters_effective").unwrap()
}

#[test]
fn a_report_counts_only_if_it_is_of_this_cluster_valid_and_current() {
    assert_eq!(voters_effective(|_| ()), "2");
    assert_eq!(
        voters_effective(|report| report.cluster = "other".into()),
        "3"
    );
    assert_eq!(voters_effective(|report| report.version += 1), "3");
    assert_eq!(voters_effective(|report| report.address = None), "3");
    assert_eq!(
        voters_effective(|report| report.disk.as_mut().unwrap().age_milliseconds = 16_000),
        "3"
    );
    assert_eq!(
        voters_effective(|report| report.disk.as_mut().unwrap().age_milliseconds = u64::MAX),
        "3"
    );
}

#[test]
fn a_node_keeps_its_host_name_when_its_exporter_is_down() {
    let mut cluster = FakeCluster::three();
    cluster.exporter(1, |_| ());
    let config = Config {
        nodes: Default::default(),
        ..cluster.config()
    };
    let role = TestRole::new(&cluster, &config);
    for seconds in [0, 3] {
        role.run_all(at(seconds));
    }
    role.run(DQLITE_POLL, at(60)).unwrap();
    let peer = format!(
        "quorum_peer_up{{peer=\"{}\",node=\"pi-2\"}}",
        cluster.address(1)
    );
    assert_eq!(
        role.value(at(60), &peer).as_deref(),
        Some("1"),
        "{}",
        role.page(at(60))
    );
}

/// One exporter sends invalid JSON, and one does not run.
#[test]
fn a_failed_exporter_is_reported_and_hides_no_other() {
    let mut cluster = FakeCluster::three();
    cluster.exporter(1, |_| ());
    let mut config = cluster.config();
    config.exporters.addresses.push(fake_cluster::serve(|_| {
        "{\"version\": \"much\"}".to_owned()
    }));
    config
        .exporters
        .addresses
        .push("http://127.0.0.1:1".to_owned());
    let role = TestRole::new(&cluster, &config);
    assert!(
        role.run(EXPORTERS_POLL, at(0)).is_ok(),
        "one of three exporters answers"
    );
    role.run_all(at(1));
    let explanation = role.role.explain(at(2));
    assert!(
        explanation.contains("ask the exporter at http://127.0.0.1:1: refused"),
        "{explanation}"
    );
    assert!(explanation.contains(": malformed"), "{explanation}");

    config
        .exporters
        .addresses
        .retain(|address| address.ends_with(":1"));
    let role = TestRole::new(&cluster, &config);
    assert!(
        role.run(EXPORTERS_POLL, at(0)).is_err(),
        "no exporter answers"
    );
}

/// On a busy machine a report may come too late. The voter answers as before, and must not count
/// again because of that.
#[test]
fn a_voter_with_a_full_disk_does_not_count_while_its_report_is_missing() {
    let mut cluster = FakeCluster::three();
    cluster.exporter(1, |_| ());
    let full = cluster.report(2, |report| {
        report.disk.as_mut().unwrap().free_bytes = Some(0)
    });
    let reports = Mutex::new(vec![
        cluster.report(2, |_| ()),
        String::new(),
        String::new(),
        full,
    ]);
    let mut config = cluster.config();
    config
        .exporters
        .addresses
        .push(fake_cluster::serve(move |_| {
            lock(&reports).pop().unwrap_or_default()
        }));
    let role = TestRole::new(&cluster, &config);
    let ha = [0, 3, 30, 33, 36].map(|second| {
        role.run_all(at(second));
        role.value(at(second), "quorum_ha").unwrap()
    });
    assert_eq!(ha, ["0", "0", "0", "1", "1"]);
}

#[test]
fn no_stop_relies_on_a_report_of_another_version() {
    for (version, status) in [(1, 503), (2, 200), (3, 503)] {
        let mut cluster = FakeCluster::three();
        cluster.exporter(1, |_| ());
        cluster.exporter(2, |report| report.version = version);
        let role = TestRole::new(&cluster, &cluster.config());
        role.run_all(at(0));
        let (answer, sentence) = role.safe_to_stop("pi-1", at(0));
        assert_eq!(answer, status, "{version}: {sentence}");
    }
}
