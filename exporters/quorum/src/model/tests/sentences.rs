//! The sentences of `safe-to-stop`: each has the reason, and what to do.

use super::*;

fn sentence(cluster: &TestCluster, letter: char) -> String {
    let status = cluster.status();
    status
        .advice
        .iter()
        .find(|advice| advice.member.address == address(letter))
        .unwrap()
        .sentence
        .clone()
}

#[test]
fn every_reason_has_its_sentence() {
    use PeerFailure::{Refused, Timeout};
    let spare = TestCluster::new(members("abc", "", "d"), 'a');
    let cases = [
        (
            sentence(&TestCluster::three(), 'c'),
            "Yes, c can be stopped: working voters left without it: 2 of 3, needed: 2.",
        ),
        (
            sentence(&spare, 'd'),
            "Yes, d can be stopped: it is a spare and does not vote; working voters left without it: 3 of 3, needed: 2.",
        ),
        (
            sentence(&TestCluster::three().down("c", Timeout), 'b'),
            "No, do not stop b: voters left without it: 1 of 3, needed: 2 (c is not responding: timeout).",
        ),
        (
            sentence(
                &TestCluster::new(members("abcde", "", ""), 'a').down("c", Refused),
                'b',
            ),
            "Cannot tell whether b can be stopped: the leader may be changing the number of voters from 5 to 3 (c is not \
             responding: refused); ask again in half a minute.",
        ),
        (
            sentence(
                &TestCluster::new(members("a", "", "bc"), 'a').down("c", Refused),
                'b',
            ),
            "Cannot tell whether b can be stopped: the leader may make it the second voter, and then both are needed; ask \
             again in half a minute, and see the runbook VoterNotPromoted if this lasts.",
        ),
        (
            sentence(&TestCluster::new(members("a", "", "b"), 'a'), 'a'),
            "No, do not stop a: it is the only voter.",
        ),
        (
            sentence(&TestCluster::three().full_disk('c'), 'b'),
            "No, do not stop b: voters left without it: 1 of 3, needed: 2 (c responds but cannot write: its \
             disk is full or it has no open segment).",
        ),
        (
            sentence(&TestCluster::three().down("bc", Refused).led_by(None), 'a'),
            "No, do not stop a: the quorum is lost already, voters needed: 2 of 3 (b is not responding: refused; c is \
             not responding: refused).",
        ),
        (
            sentence(&TestCluster::three().down("bc", Timeout).led_by(None), 'a'),
            "Cannot tell whether a can be stopped: voters seen from here: 1 of 3, needed: 2, so the quorum is lost \
             or this node is cut off (b is not responding: timeout; c is not responding: timeout); do not stop any node.",
        ),
        (
            sentence(
                &TestCluster::new(members("abcd", "", ""), 'b')
                    .down("b", Refused)
                    .led_by(None),
                'a',
            ),
            "No, do not stop a: voters left without it: 2 of 4, needed: 3 (b is not responding: refused).",
        ),
        (
            sentence(&TestCluster::three().without_reports(), 'a'),
            "Cannot tell whether a can be stopped: not enough is known about the remaining voters (cannot see \
             from here whether b can write; cannot see from here whether c can write); check that gjallarhorn-exporter \
             is running on every node.",
        ),
        (
            sentence(
                &TestCluster::new(members("abc", "", "e"), 'a').down("abc", Timeout),
                'e',
            ),
            "Cannot tell whether e can be stopped: no voter responds, and cluster.yaml may be out of date; run this on another \
             node.",
        ),
    ];
    for (found, expected) in cases {
        assert_eq!(found, expected);
    }
}

/// If exporters are configured and one does not answer, configuring them is no help.
#[test]
fn a_missing_report_names_the_exporters_to_check() {
    let mut cluster = TestCluster::three();
    cluster.0.disks.remove(&address('b'));
    let hint = "the leader's log cannot be seen); check that gjallarhorn-exporter is running on every node.";
    assert!(
        sentence(&cluster, 'a').ends_with(hint),
        "{}",
        sentence(&cluster, 'a')
    );
}

#[test]
fn cannot_tell_says_whether_to_wait_or_what_to_do() {
    let with = |change: &dyn Fn(&mut Disk)| {
        let mut cluster = TestCluster::three();
        change(cluster.disk('c'));
        sentence(&cluster, 'a')
    };
    let cases = [
        (
            with(&|disk| disk.in_sync_with = None),
            "(c was not seen to have the leader's last write); ask again in half a minute.",
        ),
        (
            with(&|disk| disk.log_stalled = true),
            "; ask again in half a minute.",
        ),
        (
            with(&|disk| disk.stays_behind = true),
            "never has its last write, restart MicroK8s on c).",
        ),
        (
            with(&|disk| disk.was_full = true),
            "was full, restart MicroK8s on c when there is space again).",
        ),
        (
            sentence(
                &TestCluster::new(members("abc", "d", ""), 'a').down("c", PeerFailure::Timeout),
                'd',
            ),
            "another node may be taking the place of a voter (c is not responding: timeout); ask again in half a minute.",
        ),
    ];
    for (found, expected) in cases {
        assert!(
            found.starts_with("Cannot tell whether ") && found.ends_with(expected),
            "{found}"
        );
    }
}

#[test]
fn each_answer_has_its_exit_code_and_sample() {
    assert_eq!(
        [SafeToStop::Yes, SafeToStop::No, SafeToStop::CannotTell].map(SafeToStop::exit_code),
        [0, 1, 3]
    );
    assert_eq!(
        [SafeToStop::Yes, SafeToStop::No, SafeToStop::CannotTell].map(SafeToStop::sample),
        [Some(true), Some(false), None]
    );
}
