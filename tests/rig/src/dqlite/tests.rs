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
