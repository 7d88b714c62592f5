//! Makes the samples of the datasets of a pool. If a value is unknown or not set, there is no
//! sample.

use gjallarhorn_metrics::{Snapshot, SnapshotBuilder};

use super::model::{Dataset, Listing, Reason};
use crate::families as f;

/// No dataset has more series.
const SERIES_OF_DATASET: usize = 20;
/// So many datasets that cannot be used are named for each reason. All of them are counted.
const NAMED: usize = 100;
/// The series that count datasets, or add up their space.
const COUNTS: usize = 8;

/// The samples of a pool's datasets. `missed` is `None` if it is not known which could be used
/// before the boot.
pub(super) fn listing(
    pool: &str,
    all: &Listing,
    shown: &[&Dataset],
    missed: Option<&[(&Dataset, Reason)]>,
) -> Snapshot {
    let mut out =
        Snapshot::builder(COUNTS + Reason::ALL.len() * NAMED + shown.len() * SERIES_OF_DATASET);
    let counts = [
        ("shown", shown.len()),
        ("over_limit", all.datasets.len() - shown.len()),
        ("layer", all.layers),
    ];
    for (state, count) in counts {
        out.push(&f::POOL_DATASETS, [pool, state], count as u64);
    }
    if let Some(missed) = missed {
        Reason::ALL
            .iter()
            .for_each(|reason| unusable(pool, missed, *reason, &mut out));
    }
    holders(pool, all, &mut out);
    for dataset in shown {
        space(pool, dataset, &mut out);
        state(pool, dataset, &mut out);
    }
    out.finish()
}

/// One part of the space of a dataset.
type Bytes = fn(&Dataset) -> u64;

/// What takes the space of the pool.
fn holders(pool: &str, all: &Listing, out: &mut SnapshotBuilder) {
    let Some(root) = all.datasets.iter().find(|one| one.name == pool) else {
        return;
    };
    let sum = |bytes: Bytes| {
        let each = all.datasets.iter().map(bytes);
        each.fold(0, u64::saturating_add)
    };
    let holders: [(&str, Bytes); 3] = [
        ("data", Dataset::data_bytes),
        ("snapshots", Dataset::snapshot_bytes),
        ("reservations", Dataset::reserved_bytes),
    ];
    let known = holders.iter().map(|(_, bytes)| sum(*bytes));
    // Advice from a small part of the pool could be wrong.
    if known.fold(0, u64::saturating_add) < root.properties.space.used.unwrap_or(u64::MAX) / 2 {
        return;
    }
    for (holder, bytes) in holders {
        let largest = all.datasets.iter().max_by_key(|one| bytes(one));
        if let Some(largest) = largest
            && bytes(largest) > 0
        {
            out.push(&f::POOL_HELD, [pool, holder, &largest.name], sum(bytes));
        }
    }
}

fn unusable(pool: &str, missed: &[(&Dataset, Reason)], reason: Reason, out: &mut SnapshotBuilder) {
    let datasets = missed.iter().filter(|(_, why)| *why == reason);
    out.push(
        &f::POOL_UNUSABLE_DATASETS,
        [pool, reason.word()],
        datasets.clone().count() as u64,
    );
    for (dataset, _) in datasets.take(NAMED) {
        out.push(
            &f::DATASET_UNUSABLE,
            [
                pool,
                &dataset.name,
                reason.word(),
                dataset.encryption_root(),
            ],
            1_u64,
        );
    }
}

fn space(pool: &str, dataset: &Dataset, out: &mut SnapshotBuilder) {
    let (properties, space) = (&dataset.properties, &dataset.properties.space);
    for (family, bytes) in [
        (&f::DATASET_USED, space.used),
        (&f::DATASET_OWN, dataset.own_bytes()),
        (&f::DATASET_AVAILABLE, properties.available),
        (&f::DATASET_REFERENCED, properties.referenced),
        (&f::DATASET_LOGICAL_USED, space.logical_used),
        (&f::DATASET_USED_BY_DATASET, space.used_by_dataset),
        (&f::DATASET_USED_BY_SNAPSHOTS, space.used_by_snapshots),
        (&f::DATASET_USED_BY_CHILDREN, properties.used_by_children),
        (
            &f::DATASET_USED_BY_REFRESERVATION,
            space.refreservation.and(space.used_by_refreservation),
        ),
        (&f::DATASET_QUOTA, space.quota),
        (&f::DATASET_REFQUOTA, space.refquota),
        (&f::DATASET_RESERVATION, space.reservation),
        (&f::DATASET_REFRESERVATION, space.refreservation),
        (&f::DATASET_VOLUME_SIZE, space.volume_size),
    ] {
        out.push_some(family, [pool, &dataset.name], bytes);
    }
    for (kind, ratio) in dataset.quotas() {
        out.push(&f::DATASET_QUOTA_USED, [pool, &dataset.name, kind], ratio);
    }
}

fn state(pool: &str, dataset: &Dataset, out: &mut SnapshotBuilder) {
    let name = dataset.name.as_str();
    out.push_some(&f::DATASET_MOUNTED, [pool, name], dataset.is_mounted);
    out.push_some(
        &f::DATASET_KEY_LOADED,
        [pool, name],
        dataset.properties.key.as_ref().map(|key| key.is_loaded),
    );
    if let Some(volume) = dataset.volume() {
        let (namespace, claim) = volume.claim.unwrap_or_default();
        out.push(
            &f::DATASET_CLAIM_INFO,
            [pool, name, volume.name, namespace, claim],
            1_u64,
        );
    }
}

/// The samples that say which pools are read-only.
pub(super) fn read_only<'a>(
    pools: impl ExactSizeIterator<Item = (&'a str, Option<bool>)>,
) -> Snapshot {
    let mut out = Snapshot::builder(pools.len());
    pools.for_each(|(pool, is_read_only)| out.push_some(&f::POOL_READONLY, [pool], is_read_only));
    out.finish()
}
