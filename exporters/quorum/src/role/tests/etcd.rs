//! The role on a machine with etcd.

use gjallarhorn_service::FailureKind;
use gjallarhorn_service::failure::chain;

use super::fake_etcd::FakeEtcd;
use super::*;
use crate::parse::etcd::Alarm;

/// A machine without MicroK8s.
struct Machine {
    etcd: FakeEtcd,
    root: tempfile::TempDir,
    config: Config,
}

impl Machine {
    fn new() -> Machine {
        let etcd = FakeEtcd::new();
        let config = Config {
            deadline: gjallarhorn_service::config::Span::seconds(10),
            ..etcd.config()
        };
        Machine {
            etcd,
            root: tempfile::tempdir().unwrap(),
            config,
        }
    }

    fn start(&self) -> TestRole {
        let root = self.root.path();
        TestRole(testing::Stage::new(
            Quorum::new(
                &self.config,
                root,
                &root.join("state"),
                &Health::new("test"),
            )
            .unwrap(),
        ))
    }

    fn state(&self) -> std::sync::MutexGuard<'_, fake_etcd::State> {
        lock(&self.etcd.0)
    }
}

/// Probes the members, and returns the values of these series; `-` for no sample.
fn values(role: &TestRole, second: u64, series: &[&str]) -> String {
    let _ = role.run(ETCD_POLL, at(second));
    let page = role
        .page(at(second))
        .replace("cluster=\"etcd\",backend=\"etcd\"", "")
        .replace("{,", "{")
        .replace("{}", "");
    let value = |name: &&str| {
        page.lines()
            .find_map(|line| line.strip_prefix(name)?.strip_prefix(' '))
            .unwrap_or("-")
    };
    series.iter().map(value).collect::<Vec<_>>().join(" ")
}

const VERDICT: [&str; 4] = [
    "quorum_voters",
    "quorum_margin",
    "quorum_leader_confirmed",
    "quorum_ha",
];

#[test]
fn all_members_are_found_from_one_with_three_requests() {
    let machine = Machine::new();
    let role = machine.start();
    assert_eq!(values(&role, 0, &VERDICT), "3 1 1 1");
    let own = "quorum_own_member_info{node=\"pi-1\",role=\"voter\"}";
    assert_eq!(
        values(
            &role,
            3,
            &[
                "quorum_members_online{role=\"learner\"}",
                own,
                "quorum_raft_last_index"
            ]
        ),
        "1 1 500"
    );
    assert_eq!(
        values(&role, 6, &["quorum_ha_reported", "quorum_standby_shortage"]),
        "- -"
    );
    let paths = [
        "/etcdserverpb.Cluster/MemberList",
        "/etcdserverpb.KV/Range",
        "/etcdserverpb.Maintenance/Status",
    ];
    assert_eq!(machine.state().paths, paths.map(str::to_owned).into());
    let sources: Vec<_> = Arc::clone(&role.role)
        .polls()
        .iter()
        .map(|poll| poll.source)
        .collect();
    assert_eq!(sources, [ETCD_POLL, EXPORTERS_POLL]);
}

#[test]
fn an_alarm_names_its_member_until_the_longest_log_has_none() {
    let machine = Machine::new();
    let role = machine.start();
    machine
        .state()
        .statuses
        .iter_mut()
        .for_each(|status| status.alarms.push((Alarm::NoSpace, 0xa3)));
    let alarms = [
        "quorum_alarm{alarm=\"NOSPACE\"}",
        "quorum_alarm{alarm=\"CORRUPT\"}",
        "quorum_ha",
    ];
    assert_eq!(values(&role, 0, &alarms), "1 0 0");
    assert!(
        role.page(at(0))
            .contains("node=\"pi-3\",alarm=\"NOSPACE\"} 1")
    );
    let text = role.role.explain(at(0));
    assert!(
        text.contains("etcd accepts no writes: alarm NOSPACE, the database of pi-3 reached"),
        "{text}"
    );
    assert!(
        text.contains("learner, id a4")
            && !text.to_lowercase().contains("microk8s")
            && !text.contains("dqlite"),
        "{text}"
    );
    machine.state().statuses[..3]
        .iter_mut()
        .for_each(|status| (status.index, status.alarms) = (501, Vec::new()));
    assert_eq!(values(&role, 3, &alarms), "0 0 1");
}

#[test]
fn a_member_that_hangs_does_not_delay_the_report_about_the_others() {
    let machine = Machine::new();
    let role = machine.start();
    role.run(ETCD_POLL, at(0)).unwrap();
    let (frozen, receiver) = tokio::sync::oneshot::channel();
    machine.state().frozen.insert(2, receiver);
    assert_eq!(role.fresh_probes_during(ETCD_POLL, frozen, 3), [true; 3]);
}

#[test]
fn a_silent_etcd_is_a_lost_quorum_only_if_its_members_were_ever_seen() {
    let machine = Machine::new();
    machine.state().dead = (0..4).collect();
    let role = machine.start();
    assert_eq!(
        role.run(ETCD_POLL, at(0)).unwrap_err().kind,
        FailureKind::Refused
    );
    assert_eq!(values(&role, 3, &VERDICT), "- - - -");
    machine.state().dead.clear();
    assert_eq!(values(&role, 6, &VERDICT), "3 1 1 1");
    machine.state().dead = (0..4).collect();
    assert_eq!(values(&machine.start(), 9, &VERDICT), "3 -2 0 0");
    machine.state().dead = [0].into();
    assert_eq!(values(&machine.start(), 12, &VERDICT), "3 0 1 0");
}

#[test]
fn a_refused_exporter_reports_no_lost_quorum() {
    let machine = Machine::new();
    let role = machine.start();
    assert_eq!(values(&role, 0, &VERDICT), "3 1 1 1");
    machine.state().refusal = Some("7");
    let failure = role.run(ETCD_POLL, at(3)).unwrap_err();
    assert!(
        failure.kind == FailureKind::Denied && chain(&failure).contains("check `ca-file`"),
        "{failure}"
    );
    assert_eq!(
        values(
            &role,
            6,
            &[&VERDICT[..], &["quorum_alarm{alarm=\"NOSPACE\"}"]].concat()
        ),
        "- - - - -"
    );
    assert_eq!(role.safe_to_stop("pi-2", at(6)).0, 503);
}

#[test]
fn a_closed_client_port_is_no_lost_quorum_while_the_log_grows() {
    let machine = Machine::new();
    let role = machine.start();
    machine.state().dead = [1, 2].into();
    assert_eq!(values(&role, 0, &VERDICT), "3 -1 0 0");
    machine.state().statuses[0].index += 1;
    assert_eq!(
        [3, 30, 33].map(|second| values(&role, second, &VERDICT)),
        ["- - - -", "- - - -", "3 -1 0 0"]
    );
}

#[test]
fn a_member_counts_only_if_it_answers_itself_and_in_this_cluster() {
    let changes: [fn(&mut fake_etcd::State); 3] = [
        |state| state.statuses[2].cluster = 8,
        |state| state.statuses[2].id = 0xb3,
        |state| state.members[2].peer_urls = std::mem::take(&mut state.members[2].client_urls),
    ];
    for (number, change) in changes.into_iter().enumerate() {
        let machine = Machine::new();
        change(&mut machine.state());
        assert_eq!(values(&machine.start(), 0, &VERDICT), "3 0 1 0", "{number}");
    }
}

/// Until its election timeout it names the leader, and without writes its log is as long as the
/// others.
#[test]
fn a_voter_that_was_just_cut_off_from_its_peers_is_not_verified() {
    let machine = Machine::new();
    let role = machine.start();
    let verified = |second| {
        role.run(ETCD_POLL, at(second)).unwrap();
        let assessment = role.role.shared.assessment().unwrap();
        assessment
            .status
            .voters
            .iter()
            .map(|(_, status)| status.is_verified())
            .collect::<Vec<_>>()
    };
    assert_eq!(verified(0), [true; 3]);
    machine.state().cut_off = [2].into();
    assert_eq!(verified(3), [true, true, false]);
}

#[test]
fn a_log_that_stands_still_for_ten_seconds_does_not_count() {
    let machine = Machine::new();
    let role = machine.start();
    machine.state().statuses[2].index -= 1;
    assert_eq!(
        [0, 9, 12].map(|second| values(&role, second, &["quorum_ha"])),
        ["1", "1", "0"]
    );
}

/// Its member still advertises the address that the host had when etcd was started.
#[test]
fn microk8s_without_the_addon_has_one_member_on_the_loopback_interface() {
    let (cluster, etcd) = (FakeCluster::three(), FakeEtcd::new());
    let data = cluster.root().join("var/snap/microk8s/current");
    let mut state = lock(&etcd.0);
    let url = std::mem::replace(
        &mut state.members[1].client_urls[0],
        "http://127.0.0.1:1".to_owned(),
    );
    state.members = vec![crate::parse::etcd::ListedMember {
        name: "default".into(),
        ..state.members[1].clone()
    }];
    drop(state);
    let role = TestRole::new(
        &cluster,
        &Config {
            cluster: "etcd".into(),
            ..cluster.config()
        },
    );
    role.run_all(at(0));
    std::fs::create_dir_all(data.join("args")).unwrap();
    std::fs::write(
        data.join("args/kube-apiserver"),
        format!("--etcd-servers={url}\n"),
    )
    .unwrap();
    std::fs::rename(
        data.join("var/lock/ha-cluster"),
        data.join("var/lock/no-k8s-dqlite"),
    )
    .unwrap();
    role.run_all(at(3));
    role.run(DQLITE_POLL, at(4)).unwrap();
    assert!(
        role.page(at(4)).contains("quorum_voters{")
            && !role.page(at(4)).contains("backend=\"dqlite\"")
    );
    assert_eq!(
        values(
            &role,
            6,
            &[
                &VERDICT[..],
                &["quorum_ha_reason{reason=\"addon_disabled\"}"]
            ]
            .concat()
        ),
        "1 0 1 0 1"
    );
    assert_eq!(
        role.safe_to_stop("pi-1", at(6)),
        (
            409,
            "No, do not stop pi-1: it is the only voter.".to_owned()
        )
    );
}
