use proptest::prelude::*;

use super::super::config::sample::{Node, Reply, field};
use super::super::nvlist::encode::Item;
use super::*;

fn activity(disk: Node) -> Activity {
    Reply::new(vec![disk]).pool().tops()[0].activity.clone()
}

fn with_reads(buckets: Vec<u64>) -> Node {
    let others = field("vdev_tot_r_lat_histo", Item::Words(vec![9; BUCKETS]));
    Node::disk("a").with(
        "vdev_stats_ex",
        Item::List(vec![others, field(HISTOGRAMS[0], Item::Words(buckets))]),
    )
}

#[test]
fn the_indexes_are_those_of_the_kernel() {
    let counted = (8..48).fold(Node::disk("a"), |disk, at| disk.stat(at, at as u64));
    let read = activity(counted.stat(30, 4).stat(39, 1));
    assert_eq!(
        (read.read, read.written, read.trimmed, read.can_trim),
        (Some(15), Some(16), Some(19), Some(false))
    );
    assert_eq!(
        read.initialize,
        Some(Pass {
            state: PassState::Complete,
            since: Some(31),
            done: 28,
            total: 29
        })
    );
    assert_eq!(
        read.trim,
        Some(Pass {
            state: PassState::Active,
            since: Some(40),
            done: 37,
            total: 38
        })
    );
}

#[test]
fn a_pass_that_never_ran_or_has_an_unknown_state_is_absent() {
    let read = activity(Node::disk("a").stat(39, 5));
    assert_eq!((read.trim, read.initialize), (None, None));
}

#[test]
fn a_request_counts_with_the_middle_of_its_bucket() {
    let mut buckets = vec![0; BUCKETS];
    (buckets[3], buckets[4]) = (2, 1);
    let read = activity(with_reads(buckets));
    let reads = read.reads.unwrap();
    assert_eq!(
        (reads.count(), reads.below(4), reads.sum()),
        (3, 2, Duration::from_nanos(12 + 12 + 24))
    );
    assert_eq!(read.writes, None);
}

#[test]
fn the_sizes_of_the_dedup_table_are_totals_in_every_version() {
    let sizes = |words| {
        let mut reply =
            Reply::new(vec![]).with("ddt_object_stats", Item::Words(vec![10, 300, 200]));
        reply.root = reply.root.words(words);
        reply
            .pool()
            .dedup
            .map(|table| (table.on_disk, table.in_memory))
    };
    assert_eq!(
        (sizes(47), sizes(48)),
        (Some((3000, 2000)), Some((300, 200)))
    );
}

proptest! {
    #[test]
    fn only_a_histogram_of_the_known_length_is_read(buckets in prop::collection::vec(any::<u64>(), 35..40)) {
        let is_known = buckets.len() == BUCKETS;
        let reads = activity(with_reads(buckets)).reads;
        prop_assert_eq!(reads.is_some(), is_known);
        prop_assert!(reads.is_none_or(|reads| reads.below(20) <= reads.count() && !reads.sum().is_zero()));
    }
}
