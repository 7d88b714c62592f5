//! Elections, time without a leader, and stalled logs.

use std::time::Duration;

use gjallarhorn_service::Timestamp;

use super::super::cluster_view::ClusterView;
use super::super::history::History;
use super::*;

fn at(seconds: u64) -> Timestamp {
    Timestamp::at(
        Duration::from_secs(1_800_000_000 + seconds),
        Duration::from_secs(1_000 + seconds),
    )
}

fn add_round(history: &mut History, cluster: &TestCluster, seconds: u64, term: Option<u64>) {
    let view = ClusterView::from_input(&cluster.0);
    history.add_round(at(seconds), &view, &cluster.0, term);
}

#[test]
fn an_election_between_two_scrapes_is_not_lost() {
    let mut history = History::default();
    add_round(&mut history, &TestCluster::three(), 0, Some(4));
    add_round(
        &mut history,
        &TestCluster::three().down("b", PeerFailure::Refused),
        3,
        Some(4),
    );
    add_round(
        &mut history,
        &TestCluster::three()
            .down("b", PeerFailure::Refused)
            .led_by(None),
        6,
        Some(5),
    );
    let after = TestCluster::three()
        .down("b", PeerFailure::Refused)
        .led_by(Some('c'));
    add_round(&mut history, &after, 9, Some(5));
    assert_eq!(
        (history.leaderless(), history.leader_changes()),
        (Duration::from_secs(6), 1)
    );
    assert_eq!(
        history.leader_since(&ClusterView::from_input(&after.0)),
        Some(at(9))
    );
    add_round(&mut history, &after, 12, Some(5));
    assert_eq!(
        history.leader_since(&ClusterView::from_input(&after.0)),
        Some(at(9))
    );
}

/// The same leader was elected twice more, which only the term shows.
#[test]
fn each_new_term_is_an_election() {
    let mut history = History::default();
    add_round(&mut history, &TestCluster::three(), 0, Some(1));
    add_round(&mut history, &TestCluster::three(), 3, Some(3));
    assert_eq!(history.leader_changes(), 2);
    add_round(
        &mut history,
        &TestCluster::three().led_by(Some('c')),
        6,
        Some(3),
    );
    assert_eq!(
        history.leader_changes(),
        3,
        "another leader is an election, even if the term here is old"
    );
}

#[test]
fn without_a_term_each_new_leader_is_an_election() {
    let mut history = History::default();
    add_round(&mut history, &TestCluster::three(), 0, None);
    add_round(&mut history, &TestCluster::three().led_by(None), 3, None);
    add_round(&mut history, &TestCluster::three(), 6, None);
    assert_eq!(history.leader_changes(), 0, "the same leader as before");
    add_round(
        &mut history,
        &TestCluster::three().led_by(Some('a')),
        9,
        None,
    );
    assert_eq!(history.leader_changes(), 1);
}

#[test]
fn a_round_without_probes_is_not_time_without_a_leader() {
    let mut history = History::default();
    let mut not_probed = TestCluster::three();
    not_probed.0.peers.clear();
    add_round(&mut history, &not_probed, 0, None);
    add_round(&mut history, &not_probed, 60, None);
    assert_eq!(history.leaderless(), Duration::ZERO);
}

#[test]
fn a_log_is_stalled_if_it_lacks_entries_that_another_had_ten_seconds_ago() {
    let mut history = History::default();
    assert!(!history.is_stalled(0, at(0)), "nothing to compare with");
    for second in 0..20 {
        history.add_highest_index(at(second), 100 + second);
    }
    // Read at second 19: at second 9 the longest log ended at 109.
    assert!(!history.is_stalled(109, at(19)));
    assert!(history.is_stalled(108, at(19)));
}
