//! Kubernetes beside the members. The member `a:19001` is the host and the Node `pi-a`.

use super::*;
use crate::labels::{ApiFault, Duty, Mismatch};
use crate::model::kubernetes::{ApiState, Kubernetes, versions};
use crate::parse::kubernetes::{MICROK8S_CONTROL_PLANE, MICROK8S_WORKER, Node, Version};

const NOW: u64 = 1_800_000_000;
const DAY: u64 = 86_400;

fn version(minor: u16) -> Version {
    Version { minor, patch: 1 }
}

fn node(letter: char) -> Node {
    Node {
        name: format!("pi-{letter}"),
        addresses: vec![[10, 0, 0, letter as u8].into()],
        is_ready: true,
        since: Some(NOW - 60),
        version: Some(version(31)),
        control_plane_labels: vec![MICROK8S_CONTROL_PLANE],
        ..Node::default()
    }
}

impl TestCluster {
    /// With a healthy Kubernetes 1.31 on all members and on these workers.
    fn with_kubernetes(mut self, workers: &str) -> TestCluster {
        let letters: Vec<char> = self
            .0
            .peers
            .iter()
            .filter_map(|peer| peer.address.chars().next())
            .collect();
        letters
            .iter()
            .for_each(|letter| self.0.names.set(&address(*letter), &format!("pi-{letter}")));
        self.0.workers = workers
            .chars()
            .map(|letter| (format!("pi-{letter}"), None))
            .collect();
        let worker = |letter| Node {
            control_plane_labels: vec![],
            worker_labels: vec![MICROK8S_WORKER],
            ..node(letter)
        };
        self.0.kubernetes = Some(Kubernetes {
            now: NOW,
            host: "pi-a".into(),
            servers: letters
                .iter()
                .map(|letter| (address(*letter), ApiState::Ready))
                .collect(),
            nodes: Ok(letters
                .iter()
                .copied()
                .map(node)
                .chain(workers.chars().map(worker))
                .collect()),
            snaps: letters
                .iter()
                .map(|letter| (address(*letter), version(31)))
                .collect(),
            stopping: BTreeSet::new(),
        });
        self
    }

    fn kubernetes(&mut self) -> &mut Kubernetes {
        self.0.kubernetes.as_mut().unwrap()
    }

    fn nodes(&mut self) -> &mut Vec<Node> {
        self.kubernetes().nodes.as_mut().unwrap()
    }

    fn upgrade(&mut self, letter: char, minor: u16) {
        self.kubernetes()
            .snaps
            .entry(address(letter))
            .and_modify(|snap| *snap = version(minor));
        self.nodes()
            .iter_mut()
            .find(|node| node.name.ends_with(letter))
            .unwrap()
            .version = Some(version(minor));
    }

    fn mismatches(&self) -> Vec<(String, Mismatch)> {
        self.status()
            .machines
            .into_iter()
            .filter_map(|one| Some((one.name, one.agreement?.err()?)))
            .collect()
    }
}

/// Three voters and the worker `pi-w`, whose answers begin with `p`.
fn four() -> TestCluster {
    TestCluster::three().with_kubernetes("w")
}

#[test]
fn no_other_node_gets_a_yes_until_the_api_server_is_back() {
    assert_eq!(
        (
            advice(&four().status()).as_str(),
            four().status().safe_to_change
        ),
        ("a+ b+ c+ p+", Some(true))
    );
    for (state, answers, change, reason) in [
        (
            ApiState::Faulty(ApiFault::Down),
            "a- b+ c- p-",
            Some(false),
            "Kubernetes does not run on pi-b; if that lasts",
        ),
        (
            ApiState::Faulty(ApiFault::NotReady),
            "a- b+ c- p-",
            Some(false),
            "Kubernetes is not ready on pi-b",
        ),
        (
            ApiState::Faulty(ApiFault::Timeout),
            "a? b+ c? p?",
            None,
            "Kubernetes does not respond on pi-b",
        ),
        (
            ApiState::JustStarted,
            "a? b+ c? p?",
            None,
            "has just started on pi-b",
        ),
        (
            ApiState::Unknown("denied".into()),
            "a? b+ c? p?",
            None,
            "on pi-b is unknown (denied)",
        ),
    ] {
        let mut cluster = four();
        cluster.kubernetes().servers.insert(address('b'), state);
        let status = cluster.status();
        assert_eq!(
            (advice(&status).as_str(), status.safe_to_change),
            (answers, change),
            "{reason}"
        );
        assert!(
            status.advice[0].sentence.contains(reason),
            "{}",
            status.advice[0].sentence
        );
    }
}

#[test]
fn nor_until_its_node_is_back() {
    type Change = fn(&mut TestCluster);
    let cases: [(Change, &str); 7] = [
        (|cluster| cluster.nodes()[1].is_ready = false, "a- b+ c- p-"),
        (|cluster| cluster.nodes()[3].is_ready = false, "a- b- c- p+"),
        (|cluster| drop(cluster.nodes().remove(1)), "a? b+ c? p?"),
        (
            |cluster| {
                cluster
                    .kubernetes()
                    .snaps
                    .extend([(address('b'), version(32))])
            },
            "a? b+ c? p?",
        ),
        (
            |cluster| drop(cluster.kubernetes().servers.remove(&address('b'))),
            "a? b+ c? p?",
        ),
        (
            |cluster| cluster.kubernetes().stopping.extend(["pi-w".into()]),
            "a? b? c? p+",
        ),
        (
            |cluster| cluster.kubernetes().nodes = Err("denied".into()),
            "a? b? c? p?",
        ),
    ];
    for (number, (change, answers)) in cases.into_iter().enumerate() {
        let mut cluster = four();
        change(&mut cluster);
        assert_eq!(advice(&cluster.status()), answers, "case {number}");
    }
}

#[test]
fn with_every_api_server_down_the_datastore_is_still_assessed() {
    let mut cluster = four();
    cluster
        .kubernetes()
        .servers
        .values_mut()
        .for_each(|state| *state = ApiState::Faulty(ApiFault::Down));
    cluster.kubernetes().nodes = Err("no API server is ready".into());
    let status = cluster.status();
    assert_eq!(
        (advice(&status).as_str(), status.ha(), cluster.mismatches()),
        ("a- b- c- p-", Some(true), vec![])
    );
    assert_eq!(status.machines[2].version(), Some(version(31)));
}

#[test]
fn a_node_that_is_down_blocks_for_a_day_and_says_what_ends_that() {
    let mut cluster = TestCluster::new(members("abc", "", "d"), 'b')
        .with_kubernetes("")
        .down("d", PeerFailure::Refused);
    cluster
        .kubernetes()
        .servers
        .insert(address('d'), ApiState::Faulty(ApiFault::Timeout));
    cluster.nodes()[3].is_ready = false;
    let status = cluster.status();
    assert_eq!(advice(&status), "a- b- c- d+");
    assert!(
        status.advice[0]
            .sentence
            .ends_with("remove pi-d as docs/procedures/cluster.md says."),
        "{status:?}"
    );
    cluster.nodes()[3].since = Some(NOW - DAY - 1);
    assert_eq!(advice(&cluster.status()), "a+ b+ c+ d+");
    cluster.nodes().pop();
    assert_eq!(
        advice(&cluster.status()),
        "a+ b+ c+ d+",
        "a member that never ran Kubernetes"
    );
    cluster.nodes()[1] = Node {
        is_ready: false,
        since: Some(NOW - 9 * DAY),
        ..node('b')
    };
    assert_eq!(
        advice(&cluster.status()),
        "a- b+ c- d-",
        "its member runs, so it is not gone"
    );
}

#[test]
fn members_and_nodes_are_compared() {
    let mut cluster = four();
    assert_eq!(cluster.mismatches(), []);
    cluster.nodes()[2] = node('x');
    assert_eq!(
        cluster.mismatches(),
        [
            ("pi-c".into(), Mismatch::NoNode),
            ("pi-x".into(), Mismatch::NoMember)
        ]
    );
    cluster.0.names = NodeNames::default();
    assert_eq!(
        cluster.mismatches(),
        [],
        "without their names, any member may be that Node"
    );
}

#[test]
fn only_a_node_itself_can_end_its_mismatch_by_naming_it_a_worker() {
    let mut cluster = four();
    cluster.nodes().push(node('x'));
    let mismatch = [("pi-x".to_owned(), Mismatch::NoMember)];

    let stranger = [10, 0, 0, 250].into();
    cluster.0.workers.insert("pi-x".into(), Some(stranger));
    assert_eq!(cluster.mismatches(), mismatch);

    let own = node('x').addresses[0];
    cluster.0.workers.insert("pi-x".into(), Some(own));
    assert_eq!(cluster.mismatches(), []);
}

#[test]
fn the_old_node_of_a_renamed_host_is_left_over_and_blocks_nothing() {
    let mut cluster = four();
    cluster.nodes().push(Node {
        name: "old".into(),
        is_ready: false,
        version: Some(version(20)),
        ..node('c')
    });
    assert_eq!(cluster.mismatches(), [("old".into(), Mismatch::LeftOver)]);
    let status = cluster.status();
    assert_eq!(
        (advice(&status).as_str(), status.machines[4].version()),
        ("a+ b+ c+ p+", None)
    );
}

#[test]
fn a_node_with_another_name_is_found_by_its_address() {
    for address in ["10.0.0.97:19001", "127.0.0.1:19001"] {
        let mut cluster = TestCluster::new(members("a", "", ""), 'a').with_kubernetes("w");
        cluster.0.peers.clear();
        cluster.0.cluster_yaml = Some(vec![Member {
            id: 1,
            address: address.into(),
            role: Role::Voter,
        }]);
        cluster.0.names.set(address, "other");
        let status = cluster.status();
        let found: Vec<_> = status
            .machines
            .iter()
            .map(|one| (one.duty, one.node.as_ref().unwrap().name.as_str()))
            .collect();
        assert_eq!(
            found,
            [(Duty::ControlPlane, "pi-a"), (Duty::Worker, "pi-w")],
            "{address}"
        );
    }
}

#[test]
fn a_label_is_wrong_if_it_contradicts_what_the_node_does() {
    let (master, worker) = (
        "node-role.kubernetes.io/master",
        "node-role.kubernetes.io/worker",
    );
    let mut cluster = four();
    cluster.nodes()[0].worker_labels = vec![worker];
    cluster.nodes()[1] = Node {
        control_plane_labels: vec![master],
        worker_labels: vec![worker],
        ..node('b')
    };
    cluster.nodes()[2] = Node {
        control_plane_labels: vec![master],
        worker_labels: vec![MICROK8S_WORKER],
        ..node('c')
    };
    cluster.nodes()[3].control_plane_labels = vec![master];
    cluster.0.workers.insert("pi-c".into(), None);
    let status = cluster.status();
    let wrong: Vec<_> = status
        .machines
        .iter()
        .map(|machine| machine.wrong_labels())
        .collect();
    assert_eq!(wrong, [vec![], vec![], vec![MICROK8S_WORKER], vec![master]]);
    assert_eq!(
        status.workers,
        ["pi-w"],
        "a label does not make a voter a worker"
    );
}

#[test]
fn the_leader_is_upgraded_after_the_other_members_and_before_the_workers() {
    let mut cluster = TestCluster::new(members("abc", "d", ""), 'b').with_kubernetes("w");
    let order = |cluster: &TestCluster| -> String {
        versions::upgrade_order(&cluster.status())
            .iter()
            .filter_map(|machine| machine.name.chars().last())
            .collect()
    };
    assert_eq!(order(&cluster), "dacbw");
    "da".chars().for_each(|letter| cluster.upgrade(letter, 32));
    assert_eq!(order(&cluster), "cbw");
}

#[test]
fn versions_are_supported_as_the_skew_policy_says() {
    for (minors, supported) in [
        ([32, 31, 31, 29], [true; 4]),
        ([34, 32, 33, 32], [true, false, true, true]),
        ([32, 31, 31, 32], [true, true, true, false]),
        ([32, 32, 32, 28], [true, true, true, false]),
    ] {
        let mut cluster = four();
        "abcw"
            .chars()
            .zip(minors)
            .for_each(|(letter, minor)| cluster.upgrade(letter, minor));
        let all = cluster.status().machines;
        let found: Vec<_> = all
            .iter()
            .filter_map(|machine| versions::is_supported(machine, &all))
            .collect();
        assert_eq!(found, supported, "{minors:?}");
    }
}
