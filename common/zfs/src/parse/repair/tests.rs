use proptest::prelude::*;

use super::super::config::sample::{CANT_OPEN, DEGRADED, FAULTED, Node, OFFLINE, ONLINE, Reply};
use super::super::nvlist::encode::Item;
use super::*;

fn steps(tops: Vec<Node>) -> String {
    let pool = Reply::new(tops).pool();
    let each = order(&pool).into_iter().map(|one| {
        let step = format!("{:?}", one.step).to_lowercase();
        format!("{step} {}", one.device.device().unwrap())
    });
    each.collect::<Vec<_>>().join(", ")
}

fn dead(name: &str) -> Node {
    Node::disk(name).state(FAULTED)
}

fn filling(name: &str) -> Node {
    Node::disk(name).with("resilver_txg", Item::U64(9))
}

fn mirror(side: Node) -> Node {
    Node::new("mirror", vec![side, Node::disk("good")])
}

fn pair(kind: &str, old: Node, new: Node) -> Node {
    Node::new(kind, vec![old, new])
}

#[test]
fn a_disk_that_nothing_covers_comes_before_one_with_a_spare() {
    let spared = |spare| mirror(pair("spare", dead("a"), spare));
    assert_eq!(
        steps(vec![spared(Node::disk("s")), mirror(dead("b"))]),
        "replace b, spared a"
    );
    assert_eq!(
        steps(vec![spared(filling("s")), mirror(dead("b"))]),
        "replace b, wait a"
    );
    assert_eq!(steps(vec![spared(dead("s"))]), "replace a");
}

#[test]
fn the_weakest_vdev_comes_first_whatever_its_class() {
    let raidz = || {
        Node::raidz(
            2,
            vec![dead("a"), Node::disk("b"), Node::disk("c"), Node::disk("d")],
        )
    };
    let of = |class: &str, side| mirror(side).with("alloc_bias", Item::Text(class.into()));
    assert_eq!(
        steps(vec![raidz(), of("special", dead("s"))]),
        "replace s, replace a"
    );
    assert_eq!(
        steps(vec![raidz(), of("special", Node::disk("s").state(OFFLINE))]),
        "online s, replace a"
    );
    assert_eq!(
        steps(vec![of("log", dead("l")), raidz()]),
        "replace a, replace l"
    );
}

#[test]
fn a_disk_with_errors_comes_after_one_that_is_gone() {
    let sick = || Node::disk("sick").state(DEGRADED);
    assert_eq!(
        steps(vec![Node::new("mirror", vec![sick(), dead("a")])]),
        "replace a, replace sick"
    );
    assert_eq!(
        steps(vec![mirror(pair("spare", sick(), Node::disk("s")))]),
        "spared sick"
    );
}

#[test]
fn a_replacement_is_waited_for_unless_it_has_failed_too() {
    assert_eq!(
        steps(vec![mirror(pair("replacing", dead("old"), filling("new")))]),
        "wait new"
    );
    assert_eq!(
        steps(vec![mirror(pair("replacing", dead("old"), dead("new")))]),
        "replace new"
    );
    assert_eq!(
        steps(vec![mirror(pair(
            "replacing",
            Node::disk("old"),
            filling("new")
        ))]),
        ""
    );
    assert_eq!(steps(vec![mirror(filling("attached"))]), "");
}

#[test]
fn the_last_copy_cannot_be_replaced() {
    let lost = Node::new("mirror", vec![dead("a"), dead("b")]).state(CANT_OPEN);
    assert_eq!(
        steps(vec![mirror(dead("c")), lost]),
        "reconnect a, reconnect b, replace c"
    );
    assert_eq!(
        steps(vec![dead("log").with("is_log", Item::U64(1))]),
        "replace log"
    );
}

proptest! {
    /// Each place is sound (0, 1), has failed (2), or has a spare (3).
    #[test]
    fn the_first_disk_is_in_the_weakest_vdev_that_has_lost_one(
        tops in prop::collection::vec((1..4_usize, prop::collection::vec(0..4_u8, 4..7)), 1..4)
    ) {
        let left = |(parity, places): &(usize, Vec<u8>)| {
            let lost = places.iter().filter(|kind| **kind == 2).count();
            (lost > 0).then(|| parity.saturating_sub(lost))
        };
        let place = |top: usize, kind: u8| match kind {
            2 => dead(&top.to_string()),
            3 => pair("spare", dead("covered"), Node::disk("s")),
            _ => Node::disk("good").state(ONLINE),
        };
        let nodes = tops.iter().enumerate().map(|(top, (parity, places))| {
            Node::raidz(*parity as u64, places.iter().map(|kind| place(top, *kind)).collect())
        });
        let pool = Reply::new(nodes.collect()).pool();
        let first = order(&pool).into_iter().next().filter(|first| first.step == Step::Replace);
        let named = first.and_then(|first| left(&tops[first.device.device()?.parse::<usize>().ok()?]));
        prop_assert_eq!(named, tops.iter().filter_map(left).min());
    }
}
