//! The counters of the kernel module: the ARC, the ZIL, the write throttle, and the I/O of the
//! datasets that the configuration names.
//!
//! Their files take no lock of a pool. They are read with the pool status and not at each scrape,
//! which keeps a scrape cheap.

use std::collections::BTreeMap;
use std::path::Path;

use gjallarhorn_metrics::{Snapshot, SnapshotBuilder};
use gjallarhorn_service::{Failure, Timestamp, bounded};
use gjallarhorn_zfs::parse::counters::Counters;

use crate::families as f;
use crate::role::Zfs;

/// The source of these samples.
pub(crate) const COUNTERS: &str = "counters";

const FOLDER: &str = "proc/spl/kstat/zfs";
/// The largest file; `arcstats` has 7 KiB.
const FILE_LIMIT: usize = 64 * 1024;
/// The largest number of files of a pool: one for each mounted dataset and each volume.
const FILES_LIMIT: usize = 100_000;
/// Four for each dataset. Further ones are counted in `gjallarhorn_series_dropped`.
const SERIES_LIMIT: usize = 4000;

/// Makes the samples of one file.
type Observe = fn(&Counters<'_>, &mut SnapshotBuilder);

/// The files of the module as a whole.
pub(crate) const FILES: [(&str, Observe); 3] =
    [("arcstats", arc), ("zil", zil), ("dmu_tx", throttle)];

/// Reads the counters and reports how that went. Without the module, which the source `kstat`
/// reports, there is no such source.
pub(crate) fn round(zfs: &Zfs, now: Timestamp) {
    let (began, folder) = (Timestamp::now(), zfs.machine.root().join(FOLDER));
    let mut out = Snapshot::builder(SERIES_LIMIT);
    let mut outcomes: Vec<_> = FILES
        .iter()
        .map(|(name, observe)| read(&folder.join(name), |counters| observe(counters, &mut out)))
        .collect();
    outcomes.extend(datasets(&folder, &zfs.config.dataset_io, &mut out));
    outcomes.retain(|outcome| !outcome.as_ref().is_err_and(Failure::is_absent));
    if outcomes.is_empty() {
        zfs.results.withdraw(COUNTERS, "");
    } else {
        zfs.results.put(COUNTERS, "", now, out.finish());
        zfs.results.report(
            COUNTERS,
            "",
            began,
            outcomes.iter().find_map(|outcome| outcome.as_ref().err()),
        );
    }
}

fn read<T>(path: &Path, take: impl FnOnce(&Counters<'_>) -> T) -> Result<T, Failure> {
    let text = bounded::read_text(path, FILE_LIMIT)?;
    let counters =
        Counters::parse(&text).map_err(|error| Failure::malformed(path).because(error))?;
    Ok(take(&counters))
}

fn arc(counters: &Counters<'_>, out: &mut SnapshotBuilder) {
    for (family, name) in [
        (&f::ARC_SIZE_BYTES, "size"),
        (&f::ARC_TARGET_BYTES, "c"),
        (&f::ARC_MIN_BYTES, "c_min"),
        (&f::ARC_MAX_BYTES, "c_max"),
        (&f::ARC_MEMORY_THROTTLES, "memory_throttle_count"),
    ] {
        out.push_some(family, [], counters.number(name));
    }
    for request in f::REQUESTS {
        out.push_some(
            &f::ARC_HITS,
            [request],
            counters.number(&format!("{request}_hits")),
        );
        out.push_some(
            &f::ARC_MISSES,
            [request],
            counters.number(&format!("{request}_misses")),
        );
    }
    if counters.number("l2_asize").is_some_and(|size| size > 0) {
        for (family, name) in [
            (&f::L2ARC_SIZE_BYTES, "l2_asize"),
            (&f::L2ARC_HITS, "l2_hits"),
            (&f::L2ARC_MISSES, "l2_misses"),
        ] {
            out.push_some(family, [], counters.number(name));
        }
    }
}

fn zil(counters: &Counters<'_>, out: &mut SnapshotBuilder) {
    out.push_some(&f::ZIL_COMMITS, [], counters.number("zil_commit_count"));
    out.push_some(
        &f::ZIL_WRITTEN_BYTES,
        ["normal"],
        counters.number("zil_itx_metaslab_normal_bytes"),
    );
    out.push_some(
        &f::ZIL_WRITTEN_BYTES,
        ["log"],
        counters.number("zil_itx_metaslab_slog_bytes"),
    );
}

fn throttle(counters: &Counters<'_>, out: &mut SnapshotBuilder) {
    out.push_some(&f::WRITE_DELAYS, [], counters.number("dmu_tx_dirty_delay"));
}

/// Adds the I/O of the `wanted` datasets and of those below them. Only the content of a file says
/// whose it is.
fn datasets(
    folder: &Path,
    wanted: &[String],
    out: &mut SnapshotBuilder,
) -> Vec<Result<(), Failure>> {
    let is_wanted = |name: &&str| wanted.iter().any(|top| Path::new(name).starts_with(top));
    let mut pools: Vec<&str> = wanted.iter().map(|name| pool_of(name)).collect();
    pools.sort_unstable();
    pools.dedup();
    // Two files have the same name while a dataset is replaced.
    let mut found = BTreeMap::new();
    let mut keep = |counters: &Counters<'_>| {
        let numbers = ["reads", "nread", "writes", "nwritten"].map(|name| counters.number(name));
        found.extend(
            counters
                .text("dataset_name")
                .filter(is_wanted)
                .map(|name| (name.to_owned(), numbers)),
        );
    };
    let mut outcomes = Vec::new();
    for folder in pools.into_iter().map(|pool| folder.join(pool)) {
        let files =
            bounded::list(&folder, FILES_LIMIT).map_err(|failure| outcomes.push(Err(failure)));
        let files = files
            .into_iter()
            .flatten()
            .filter(|file| file.starts_with("objset-"));
        outcomes.extend(files.map(|file| read(&folder.join(file), &mut keep)));
    }
    for (name, [reads, read, writes, written]) in &found {
        for (op, count, bytes) in [("read", reads, read), ("write", writes, written)] {
            out.push_some(&f::DATASET_IO_OPERATIONS, [pool_of(name), name, op], *count);
            out.push_some(&f::DATASET_IO_BYTES, [pool_of(name), name, op], *bytes);
        }
    }
    outcomes
}

fn pool_of(dataset: &str) -> &str {
    dataset.split('/').next().unwrap_or(dataset)
}
