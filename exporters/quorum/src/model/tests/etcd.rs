use super::*;
use crate::model::etcd::Log;
use crate::parse::etcd::Alarm;

/// A healthy cluster of etcd in which `b` leads.
fn etcd(voters: &str, learners: &str) -> TestCluster {
    let mut cluster = TestCluster::new(members(voters, learners, ""), 'b');
    cluster.0.local = LocalNode {
        address: Some(address('a')),
        locks: None,
        has_only_etcd: true,
    };
    let logs = std::mem::take(&mut cluster.0.disks).into_keys();
    cluster.0.etcd.logs = logs
        .map(|address| {
            (
                address,
                Log {
                    index: INDEX,
                    is_stalled: false,
                    has_read: true,
                },
            )
        })
        .collect();
    learners
        .chars()
        .for_each(|letter| cluster.answer(letter).members.clear());
    cluster
}

fn with_log(index: u64, is_stalled: bool) -> TestCluster {
    let mut cluster = etcd("abc", "");
    cluster.0.etcd.logs.insert(
        address('c'),
        Log {
            index,
            is_stalled,
            has_read: false,
        },
    );
    cluster
}

/// The reason, the tolerable failures now and one after another, and the answers.
fn verdict(cluster: &TestCluster) -> String {
    let status = cluster.status();
    let redundancy = status.redundancy.unwrap();
    let (now, later) = (
        redundancy.failures_tolerable,
        redundancy.failures_tolerable_sequential,
    );
    format!(
        "{} {now} {later} {}",
        status.ha_reason.word(),
        advice(&status)
    )
}

#[test]
fn a_learner_does_not_vote_and_replaces_nobody() {
    let cluster = etcd("abc", "d");
    assert_eq!(verdict(&cluster), "ok 1 1 a+ b+ c+ d+");
    assert!(
        cluster.status().advice[3]
            .sentence
            .contains("it is a learner and does not vote")
    );
    assert_eq!(
        cluster.status().view.compare_members(&cluster.0.peers[3]),
        None
    );
    assert_eq!(
        verdict(&cluster.down("c", PeerFailure::Refused)),
        "voter_offline 0 0 a- b- c+ d+"
    );
    assert_eq!(
        verdict(&etcd("ab", "c")),
        "voters_not_promoted 0 0 a- b- c+"
    );
}

#[test]
fn the_number_of_voters_does_not_change_by_itself() {
    assert_eq!(
        advice(&etcd("abcde", "").down("c", PeerFailure::Refused).status()),
        "a+ b+ c+ d+ e+"
    );
}

#[test]
fn a_voter_counts_for_a_stop_only_after_a_linearizable_read() {
    assert_eq!(verdict(&with_log(INDEX, false)), "ok 1 1 a? b? c+");
    assert_eq!(verdict(&with_log(INDEX - 1, false)), "ok 1 1 a? b? c+");
    assert_eq!(
        verdict(&with_log(INDEX - 1, true)),
        "voter_lagging 0 0 a- b- c+"
    );
    assert_eq!(
        verdict(&with_log(INDEX - 1024, false)),
        "voter_lagging 0 0 a- b- c+"
    );
}

#[test]
fn a_voter_that_knows_no_leader_does_not_count_even_in_an_idle_cluster() {
    let mut cluster = etcd("abc", "");
    cluster.answer('c').leader = None;
    assert_eq!(verdict(&cluster), "voter_lagging 0 0 a? b? c+");
}

#[test]
fn an_alarm_leaves_no_tolerance_and_no_yes() {
    let mut cluster = etcd("abc", "");
    cluster
        .0
        .etcd
        .alarms
        .extend([(Alarm::NoSpace, Some(address('c'))), (Alarm::Corrupt, None)]);
    assert_eq!(verdict(&cluster), "alarm 0 0 a- b- c-");
    assert_eq!(cluster.status().safe_to_change, Some(false));
    assert_eq!(
        cluster.status().advice[0].sentence,
        "No, the cluster accepts no writes as it is: alarm NOSPACE, the database of c reached its quota; compact, defragment \
         and disarm; alarm CORRUPT, the data of a member differs from the others'; replace that member."
    );
}

#[test]
fn without_the_other_exporters_their_links_are_unknown() {
    let cluster = etcd("abc", "").without_reports();
    assert_eq!(verdict(&cluster), "ok 1 1 a? b? c?");
    let sentence = &cluster.status().advice[1].sentence;
    assert!(
        sentence.contains("(cannot see from here whom c reaches); check that gjallarhorn-exporter"),
        "{sentence}"
    );
}

#[test]
fn the_addon_of_microk8s_is_the_reason_only_for_too_few_members() {
    let reason = |mut cluster: TestCluster| {
        cluster.0.local = LocalNode {
            locks: Some(BTreeSet::from([Lock::NoDqlite])),
            ..LocalNode::default()
        };
        cluster.status().ha_reason
    };
    assert_eq!(reason(etcd("b", "")), HaReason::AddonDisabled);
    assert_eq!(
        reason(etcd("abc", "").down("c", PeerFailure::Refused)),
        HaReason::VoterOffline
    );
}
