//! The states of the real clusters in the test suite, and the expected status of each.

use super::*;

/// The expected status.
struct Expected {
    authority: Authority,
    voters: usize,
    /// Voters online, voters effective, margin, tolerable failures, tolerable sequential failures;
    /// `None` if they are unknown.
    redundancy: Option<(usize, usize, i64, usize, usize)>,
    reason: HaReason,
    advice: &'static str,
    safe_to_change: Option<bool>,
}

fn check(name: &str, cluster: &TestCluster, expected: &Expected) {
    let status = cluster.status();
    let redundancy = status.redundancy.map(|one| {
        let sequential = one.failures_tolerable_sequential;
        (
            one.voters_online,
            one.voters_effective,
            one.margin,
            one.failures_tolerable,
            sequential,
        )
    });
    assert_eq!(
        status.view.authority, expected.authority,
        "{name}: authority"
    );
    assert_eq!(status.voters.len(), expected.voters, "{name}: voters");
    assert_eq!(redundancy, expected.redundancy, "{name}: redundancy");
    assert_eq!(status.ha_reason, expected.reason, "{name}: reason");
    assert_eq!(
        advice(&status),
        expected.advice,
        "{name}: {:#?}",
        status.advice
    );
    assert_eq!(
        status.safe_to_change, expected.safe_to_change,
        "{name}: safe to change"
    );
}

macro_rules! states {
    ($($name:ident: $cluster:expr => $authority:ident, $voters:literal, $redundancy:expr, $reason:ident, $advice:literal,
        $change:expr;)+) => {
        $(#[test]
        fn $name() {
            let expected = Expected {
                authority: Authority::$authority, voters: $voters, redundancy: $redundancy, reason: HaReason::$reason,
                advice: $advice, safe_to_change: $change,
            };
            check(stringify!($name), &$cluster, &expected);
        })+
    };
}

use PeerFailure::{Refused, Timeout, TlsUntrusted};

states! {
    healthy_of_three: TestCluster::three() => Leader, 3, Some((3, 3, 1, 1, 1)), Ok, "a+ b+ c+", Some(true);
    healthy_of_five: TestCluster::new(members("abc", "de", ""), 'a')
        => Leader, 3, Some((3, 3, 1, 1, 3)), Ok, "a+ b+ c+ d+ e+", Some(true);
    five_voters: TestCluster::new(members("abcde", "", ""), 'a')
        => Leader, 5, Some((5, 5, 2, 2, 3)), Ok, "a+ b+ c+ d+ e+", Some(true);
    two_nodes: TestCluster::new(members("a", "", "b"), 'a')
        => Leader, 1, Some((1, 1, 0, 0, 0)), TooFewMembers, "a- b+", Some(true);
    one_node: TestCluster::new(members("a", "", ""), 'a') => Leader, 1, Some((1, 1, 0, 0, 0)), TooFewMembers, "a-", Some(true);
    never_promoted: TestCluster::new(members("a", "", "bc"), 'a')
        => Leader, 1, Some((1, 1, 0, 0, 1)), VotersNotPromoted, "a- b? c?", Some(true);
    even_voters: TestCluster::new(members("abcd", "", ""), 'a')
        => Leader, 4, Some((4, 4, 1, 1, 2)), Ok, "a+ b+ c+ d+", Some(true);

    // The member list keeps all three voters, so `microk8s status` still says "high-availability:
    // yes".
    a_voter_down_without_standby: TestCluster::three().down("c", Refused)
        => Leader, 3, Some((2, 2, 0, 0, 0)), VoterOffline, "a- b- c+", Some(false);
    a_voter_down_with_standby: TestCluster::new(members("abc", "d", ""), 'a').down("c", Timeout)
        => Leader, 3, Some((2, 2, 0, 0, 1)), VoterOffline, "a- b- c+ d?", Some(false);
    // For two seconds there are four voters, so all three that answer are needed.
    a_standby_is_promoted_before_the_dead_voter_is_demoted: TestCluster::new(members("abcd", "", ""), 'a').down("c", Timeout)
        => Leader, 4, Some((3, 3, 0, 0, 1)), VoterOffline, "a- b- c+ d-", Some(false);
    a_voter_down_and_one_of_two_may_be_promoted: TestCluster::new(members("abc", "d", "e"), 'a').down("c", Timeout)
        => Leader, 3, Some((2, 2, 0, 0, 2)), VoterOffline, "a- b- c+ d? e?", Some(false);
    // The leader demotes a voter that answers before the one that is down. Then three of four are
    // needed.
    five_voters_and_one_down: TestCluster::new(members("abcde", "", ""), 'a').down("c", Refused)
        => Leader, 5, Some((4, 4, 1, 1, 2)), Ok, "a? b? c+ d? e?", Some(false);
    // The leader does not know of the full disk, and may keep that voter as one of three.
    five_voters_and_a_full_disk: TestCluster::new(members("abcde", "", ""), 'b').full_disk('c')
        => Leader, 5, Some((5, 4, 1, 1, 2)), Ok, "a? b? c+ d? e?", Some(false);
    after_the_standby_was_promoted: TestCluster::new(members("abd", "", "c"), 'a').down("c", Timeout)
        => Leader, 3, Some((3, 3, 1, 1, 1)), Ok, "a+ b+ c+ d+", Some(true);
    a_voter_frozen: TestCluster::three().down("c", Timeout)
        => Leader, 3, Some((2, 2, 0, 0, 0)), VoterOffline, "a- b- c+", Some(false);
    a_foreign_certificate: TestCluster::three().down("c", TlsUntrusted)
        => Leader, 3, Some((2, 2, 0, 0, 0)), VoterOffline, "a- b- c+", Some(false);

    // For some seconds the others still name the dead leader.
    leader_crashed_and_still_named: TestCluster::three().down("b", Refused)
        => Voter, 3, Some((2, 2, 0, 0, 0)), NoLeader, "a- b- c-", Some(false);
    leader_crashed: TestCluster::three().down("b", Refused).led_by(None)
        => Voter, 3, Some((2, 2, 0, 0, 0)), NoLeader, "a- b- c-", Some(false);
    leader_crashed_and_replaced: TestCluster::three().down("b", Refused).led_by(Some('c'))
        => Leader, 3, Some((2, 2, 0, 0, 0)), VoterOffline, "a- b+ c-", Some(false);
    leader_frozen: TestCluster::three().down("b", Timeout).led_by(None)
        => Voter, 3, Some((2, 2, 0, 0, 0)), NoLeader, "a- b- c-", Some(false);
    leader_that_has_not_noticed_that_it_is_cut_off: TestCluster::new(members("abc", "", ""), 'a').down("bc", Timeout)
        => Leader, 3, Some((1, 1, -1, 0, 0)), NoQuorum, "a? b? c?", Some(false);

    quorum_lost: TestCluster::three().down("bc", Refused).led_by(None)
        => Voter, 3, Some((1, 1, -1, 0, 0)), NoQuorum, "a- b- c-", Some(false);
    // A timeout can mean that the others are down, or that this node is cut off.
    minority_side: TestCluster::three().down("bc", Timeout).led_by(None)
        => Voter, 3, Some((1, 1, -1, 0, 0)), NoQuorum, "a? b? c?", Some(false);
    quorum_lost_of_five: TestCluster::new(members("abc", "de", ""), 'b').down("bc", Refused).led_by(None)
        => Voter, 3, Some((1, 1, -1, 0, 0)), NoQuorum, "a- b- c- d- e-", Some(false);

    // It answers like a healthy voter; only its disk shows the fault.
    full_disk: TestCluster::three().full_disk('c')
        => Leader, 3, Some((3, 2, 0, 0, 0)), VoterLagging, "a- b- c+", Some(false);
    full_disk_here: TestCluster::three().full_disk('a')
        => Leader, 3, Some((3, 2, 0, 0, 0)), VoterLagging, "a+ b- c-", Some(false);
    full_disk_of_the_leader: TestCluster::three().full_disk('b')
        => Leader, 3, Some((3, 2, 0, 0, 0)), VoterLagging, "a- b+ c-", Some(false);
    full_disk_and_one_dead: TestCluster::three().full_disk('c').down("a", Timeout)
        => Leader, 3, Some((2, 1, -1, 0, 0)), NoQuorum, "a- b- c-", Some(false);
    // Without reports of other exporters no stop is called safe.
    disks_unknown: TestCluster::three().without_reports() => Leader, 3, Some((3, 3, 1, 1, 1)), Ok, "a? b? c?", None;
    disks_unknown_and_one_down: TestCluster::three().down("c", Refused).without_reports()
        => Leader, 3, Some((2, 2, 0, 0, 0)), VoterOffline, "a- b- c?", Some(false);

    two_nodes_as_seen_by_the_spare: TestCluster::new(members("b", "", "a"), 'b').without_reports()
        => Leader, 1, Some((1, 1, 0, 0, 0)), TooFewMembers, "a? b-", None;
}

#[test]
fn a_voter_far_behind_does_not_count() {
    let mut cluster = TestCluster::three();
    cluster.0.disks.get_mut(&address('c')).unwrap().last_index = INDEX - 1024;
    let status = cluster.status();
    assert_eq!(status.redundancy.unwrap().voters_effective, 2);
    assert_eq!(status.ha_reason, HaReason::VoterLagging);
    assert_eq!(advice(&status), "a- b- c+");
    cluster.0.disks.get_mut(&address('c')).unwrap().last_index += 1;
    assert_eq!(advice(&cluster.status()), "a+ b+ c+");
}

/// A dqlite that was stopped cleanly has no open segment, and its exporter still reports the disk.
#[test]
fn a_stopped_voter_is_offline_and_not_lagging() {
    let cluster = TestCluster::three().down("c", Refused).full_disk('c');
    let status = cluster.status();
    assert_eq!(
        (status.ha_reason, advice(&status).as_str()),
        (HaReason::VoterOffline, "a- b- c+")
    );
}

/// If all others are equally far behind, only the leader's log shows it.
#[test]
fn logs_are_compared_with_the_leaders_log() {
    let mut cluster = TestCluster::three();
    for letter in ['a', 'c'] {
        cluster
            .0
            .disks
            .get_mut(&address(letter))
            .unwrap()
            .last_index = INDEX - 2000;
    }
    assert_eq!(advice(&cluster.status()), "a- b- c-");
    cluster.0.disks.remove(&address('b'));
    assert_eq!(advice(&cluster.status()), "a? b? c?");
}

/// If the link is blocked in one direction, the peer's log stalls long before its lag reaches the
/// limit.
#[test]
fn no_stop_is_safe_while_a_log_is_stalled() {
    let mut cluster = TestCluster::three();
    let lagging = cluster.0.disks.get_mut(&address('c')).unwrap();
    (lagging.last_index, lagging.log_stalled) = (INDEX - 81, true);
    let status = cluster.status();
    assert_eq!(
        (
            status.redundancy.unwrap().voters_effective,
            advice(&status).as_str()
        ),
        (3, "a? b? c+")
    );
}

/// Free space alone is not enough.
#[test]
fn no_stop_is_safe_until_a_voter_whose_disk_was_full_is_restarted() {
    let mut cluster = TestCluster::three();
    cluster.0.disks.get_mut(&address('c')).unwrap().was_full = true;
    assert_eq!(advice(&cluster.status()), "a? b? c+");
}

/// It answers, follows the leader and writes its log, but may lack the last entry.
#[test]
fn no_stop_is_safe_while_a_voter_was_not_seen_in_sync() {
    for in_sync_with in [None, Some(u64::from('a'))] {
        let mut cluster = TestCluster::three();
        cluster.disk('c').in_sync_with = in_sync_with;
        let status = cluster.status();
        assert_eq!(
            (status.ha(), advice(&status).as_str()),
            (Some(true), "a? b? c+"),
            "{in_sync_with:?}"
        );
    }
}

/// It always lacks the last three entries, so one more failure stops the cluster.
#[test]
fn a_voter_that_stays_behind_does_not_count() {
    let mut cluster = TestCluster::three();
    (
        cluster.disk('c').in_sync_with,
        cluster.disk('c').stays_behind,
    ) = (None, true);
    let status = cluster.status();
    assert_eq!(
        (status.ha(), status.redundancy.unwrap().margin),
        (Some(false), 0)
    );
    assert_eq!(
        (status.ha_reason, advice(&status).as_str()),
        (HaReason::VoterLagging, "a? b? c+")
    );
    let status = cluster.down("a", Refused).status();
    assert_eq!(
        status.redundancy.unwrap().margin,
        -1,
        "nothing commits, although two voters answer"
    );
    assert_eq!(
        status.advice[2].sentence,
        "No, the cluster accepts no writes as it is: c follows the leader but never has its last write, restart MicroK8s on c."
    );
}

/// If a script asks about three nodes in a loop, only the first gets a "yes".
#[test]
fn an_approved_stop_counts_as_a_stop() {
    let cluster = TestCluster::three().stop_approved('a');
    let status = cluster.status();
    assert_eq!(
        (advice(&status).as_str(), status.safe_to_change),
        ("a+ b? c?", None)
    );
    assert!(
        status.advice[1]
            .sentence
            .contains("a may be stopping, its stop was approved 3 s ago"),
        "{:?}",
        status.advice[1]
    );
    // A standby that goes down while it is promoted is just as bad.
    let cluster = TestCluster::new(members("abc", "d", ""), 'a').stop_approved('d');
    assert_eq!(advice(&cluster.status()), "a? b? c? d+");
    // The stop of a node that is not a member does not matter.
    assert_eq!(
        advice(&TestCluster::three().stop_approved('x').status()),
        "a+ b+ c+"
    );
}

#[test]
fn a_peer_that_only_this_node_cannot_reach_is_unknown() {
    let mut cluster = TestCluster::three();
    cluster.peer('c').answer = Err(Timeout);
    let status = cluster.status();
    // Two voters answer this node. Whether the third one is running is unknown.
    assert_eq!(status.redundancy.unwrap().margin, 0);
    assert_eq!(advice(&status), "a? b? c+");
    assert!(
        status.advice[0]
            .sentence
            .contains("c responds to b but not to this node"),
        "{}",
        status.advice[0].sentence
    );
}

#[test]
fn a_broken_link_between_others_is_reported_by_their_exporters() {
    let mut cluster = TestCluster::three();
    let report = cluster
        .0
        .reachability
        .iter_mut()
        .find(|report| report.observer == address('c'))
        .unwrap();
    report.up.insert(address('b'), false);
    let status = cluster.status();
    // Without a, b and c must agree, and c does not reach b.
    assert_eq!(advice(&status), "a? b+ c+");
    assert!(
        status.advice[0]
            .sentence
            .contains("b does not respond to c"),
        "{}",
        status.advice[0].sentence
    );
}

#[test]
fn no_stop_is_safe_while_a_voter_does_not_follow_the_leader() {
    let mut cluster = TestCluster::three();
    cluster.answer('c').leader = None;
    assert_eq!(advice(&cluster.status()), "a? b? c+");
}

/// It still answers, names no leader, and has itself in its member list.
#[test]
fn a_removed_member_that_still_runs_may_be_stopped() {
    let mut cluster = TestCluster::three();
    let stale = PeerAnswer {
        leader: None,
        members: members("abcx", "", ""),
        failure_domain: Some(1),
    };
    cluster.0.peers.push(Peer {
        address: address('x'),
        answer: Ok(stale),
    });
    let status = cluster.status();
    assert_eq!(advice(&status), "a+ b+ c+ x+");
    assert_eq!(
        status.view.compare_members(cluster.peer('x')),
        Some(cluster_view::Comparison::NotMember)
    );
    assert!(
        status.advice[3].sentence.contains("it is not a member"),
        "{}",
        status.advice[3].sentence
    );
}

/// On a node that was removed, its own member list is older than the leader's.
#[test]
fn the_leaders_member_list_is_used_instead_of_our_own() {
    let mut cluster = TestCluster::new(members("bcd", "", ""), 'b');
    let stale = PeerAnswer {
        leader: None,
        members: members("abcd", "", ""),
        failure_domain: Some(1),
    };
    cluster.0.peers.insert(
        0,
        Peer {
            address: address('a'),
            answer: Ok(stale),
        },
    );
    let status = cluster.status();
    assert_eq!(
        (status.view.authority, status.voters.len()),
        (Authority::Leader, 3)
    );
    assert_eq!(
        status.view.compare_members(cluster.peer('a')),
        Some(cluster_view::Comparison::NotMember)
    );
}

/// It was added as a spare, but never started.
#[test]
fn a_member_that_never_ran_is_a_missing_standby() {
    let cluster = TestCluster::new(members("abc", "", "g"), 'a').down("g", Timeout);
    let status = cluster.status();
    assert_eq!(
        (status.members_online, status.ha_reason),
        (Some([3, 0, 0]), HaReason::Ok)
    );
    assert_eq!(
        (status.standby_shortage(), advice(&status).as_str()),
        (Some(1), "a+ b+ c+ g+")
    );
}

#[test]
fn an_old_member_list_is_stale_on_a_spare_and_a_difference_on_a_voter() {
    let mut cluster = TestCluster::new(members("abc", "d", "e"), 'a');
    cluster.answer('e').members = members("ab", "", "e");
    cluster.answer('d').members = members("ab", "d", "");
    let view = cluster.status().view;
    assert_eq!(
        view.compare_members(cluster.peer('e')),
        Some(cluster_view::Comparison::Stale)
    );
    assert_eq!(
        view.compare_members(cluster.peer('d')),
        Some(cluster_view::Comparison::Differs)
    );
    assert_eq!(
        view.compare_members(cluster.peer('c')),
        Some(cluster_view::Comparison::Same)
    );
}

#[test]
fn without_a_leader_the_list_of_most_voters_counts_then_of_standbys_then_the_file() {
    let mut cluster = TestCluster::three().led_by(None);
    cluster.answer('a').members = members("ab", "", "");
    assert_eq!(cluster.status().voters.len(), 3);

    let cluster = TestCluster::new(members("abc", "d", "e"), 'a').down("abc", Timeout);
    assert_eq!(cluster.status().view.authority, Authority::Standby);

    let cluster = TestCluster::new(members("abc", "", "e"), 'a').down("abc", Timeout);
    let status = cluster.status();
    assert_eq!(
        (status.view.authority, advice(&status).as_str()),
        (Authority::File, "a? b? c? e?")
    );

    let mut nobody = TestCluster::three().down("abc", Timeout);
    nobody.0.cluster_yaml = None;
    let status = nobody.status();
    assert_eq!(
        (
            status.view.authority,
            status.redundancy,
            status.advice.len()
        ),
        (Authority::None, None, 0)
    );
    assert_eq!(status.ha_reason, HaReason::Unreachable);
}

/// The old leader is cut off from the others and has not noticed; both answer this node.
#[test]
fn of_two_claimed_leaders_the_one_with_a_quorum_leads() {
    let mut cluster = TestCluster::three();
    cluster.answer('a').leader = Some(Leader {
        id: u64::from('a'),
        address: address('a'),
    });
    let status = cluster.status();
    assert_eq!(status.view.leaders_claimed.len(), 2);
    assert_eq!(
        status
            .view
            .leader
            .as_ref()
            .map(|leader| leader.address.clone()),
        Some(address('b'))
    );
    assert_eq!(advice(&status), "a+ b? c?");

    cluster.answer('c').leader = None;
    let status = cluster.status();
    assert_eq!(
        (
            status.view.leader,
            status.redundancy.unwrap().failures_tolerable
        ),
        (None, 0)
    );
}

#[test]
fn without_probes_there_is_no_redundancy() {
    let mut cluster = TestCluster::three();
    cluster.0.peers.clear();
    let status = cluster.status();
    assert_eq!(
        (status.view.authority, status.redundancy, status.ha()),
        (Authority::File, None, None)
    );
    assert_eq!(
        (status.ha_reason, status.ha_reported()),
        (HaReason::Unreachable, true)
    );
}

#[test]
fn this_nodes_lock_files_are_the_first_reason() {
    let reason = |locks: &[Lock]| {
        let mut cluster = TestCluster::three().down("c", Refused);
        cluster.0.local.locks = Some(locks.iter().copied().collect());
        cluster.status().ha_reason
    };
    assert_eq!(reason(&[Lock::HaCluster]), HaReason::VoterOffline);
    assert_eq!(reason(&[]), HaReason::AddonDisabled);
    assert_eq!(reason(&[Lock::HaCluster, Lock::Stopped]), HaReason::Stopped);
    assert_eq!(
        reason(&[Lock::HaCluster, Lock::LowMemory]),
        HaReason::LowMemoryGuard
    );
    assert_eq!(reason(&[Lock::Clustered]), HaReason::Worker);
    let mut healthy = TestCluster::three();
    healthy.0.local.locks = Some(BTreeSet::from([Lock::Stopped]));
    assert_eq!(
        healthy.status().ha_reason,
        HaReason::Ok,
        "the others are healthy"
    );
}

#[test]
fn failure_domains_are_those_of_the_voters() {
    let mut cluster = TestCluster::three();
    assert_eq!(
        cluster.status().failure_domains.unwrap().loss_tolerable,
        None
    );
    cluster.answer('c').failure_domain = Some(2);
    assert_eq!(
        cluster.status().failure_domains.unwrap().loss_tolerable,
        Some(false)
    );
    cluster.answer('b').failure_domain = Some(3);
    assert_eq!(
        cluster.status().failure_domains.unwrap().loss_tolerable,
        Some(true)
    );
}
