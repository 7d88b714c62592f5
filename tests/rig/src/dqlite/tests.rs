use std::collections::BTreeSet;
use std::os::unix::fs::MetadataExt as _;

use super::*;

/// Three elections on a busy machine.
const COMMIT_TIMEOUT: Duration = Duration::from_secs(40);

#[test]
#[ignore = "needs root and dqlite"]
fn three_nodes_still_commit_after_one_crashes() {
    let mut cluster = Cluster::start(3).unwrap();
    cluster
        .wait_for_roles(|members| {
            members
                .iter()
                .filter(|member| member.role == Role::Voter)
                .count()
                == 3
        })
        .unwrap();
    assert!(cluster.commits(COMMIT_TIMEOUT).unwrap());
    let leader = cluster.leader().unwrap();
    cluster.node(leader).unwrap().kill().unwrap();
    assert!(cluster.commits(COMMIT_TIMEOUT).unwrap());
    assert_ne!(cluster.leader().unwrap(), leader);
}

/// The connections of an exporter to dqlite, each as its local address.
fn connections(node: &Node, exporter: &HostExporter) -> Vec<String> {
    let line = format!("ss -Htnp state established dport = :{}", layout::PORT);
    let (sockets, owner) = (
        node.namespaces().shell(&line).unwrap(),
        format!("pid={},", exporter.pid()),
    );
    let own = sockets.lines().filter(|socket| socket.contains(&owner));
    own.filter_map(|socket| Some(socket.split_whitespace().nth(2)?.to_owned()))
        .collect()
}

#[test]
#[ignore = "needs root and dqlite"]
fn an_exporter_keeps_its_connections_while_microk8s_changes_the_modes() {
    let cluster = Cluster::start(3).unwrap();
    let node = &cluster.nodes()[0];
    let exporter = HostExporter::start(node, Installation::Package).unwrap();
    until("a connection to each member", ELECTION, || {
        (connections(node, &exporter).len() == 3).then_some(())
    })
    .unwrap();

    let (mut changes, mut seen) = (BTreeSet::new(), BTreeSet::new());
    until("five changes of the key's mode", 2 * ELECTION, || {
        let key = node.data_folder().join("cluster.key").metadata().ok()?;
        changes.insert(key.ctime());
        seen.extend(connections(node, &exporter));
        (changes.len() > 5).then_some(())
    })
    .unwrap();
    // On a busy machine, an answer may be so late that the exporter connects again.
    assert!(seen.len() <= 6, "{} connections: {seen:?}", seen.len());
}
