//! The lines of `explain zfs` about the datasets of a pool.

use std::cmp::Reverse;
use std::fmt::Write as _;

use gjallarhorn_service::text::{ago, bytes};
use gjallarhorn_service::{Timestamp, lock};

use super::model::{Dataset, Listing, NEAR_QUOTA, Reason};
use super::pool::{is_open, is_read_only};
use super::{Context, SOURCE};

/// So many datasets are named in each list.
const NAMED: usize = 5;

/// What is said of the last complete listing of a pool.
#[derive(Debug)]
pub(super) struct Summary {
    taken: Timestamp,
    counts: String,
    lines: String,
}

impl Summary {
    pub(super) fn new(
        listing: &Listing,
        shown: usize,
        missed: &[(&Dataset, Reason)],
        taken: Timestamp,
    ) -> Summary {
        let mut counts = format!("{} watched", listing.datasets.len());
        if listing.layers > 0 {
            let _ = write!(counts, ", container layers left out: {}", listing.layers);
        }
        let mut lines = String::new();
        if shown < listing.datasets.len() {
            let _ = writeln!(
                lines,
                "    Only {shown} have metrics (`zfs: datasets: limit:`). The alerts cover all."
            );
        }
        list(
            &mut lines,
            "unusable",
            missed
                .iter()
                .map(|(dataset, reason)| unusable(dataset, *reason)),
        );
        let all = listing
            .datasets
            .iter()
            .flat_map(|one| one.quotas().map(move |(kind, ratio)| (ratio, kind, one)));
        let mut full: Vec<_> = all.filter(|(ratio, ..)| *ratio >= NEAR_QUOTA).collect();
        full.sort_by(|one, other| other.0.total_cmp(&one.0));
        let full = full.iter().map(|(ratio, kind, one)| {
            format!("{}: {} % of its {kind}", name(one), (ratio * 100.0).floor())
        });
        list(&mut lines, "near quota", full);
        let mut largest: Vec<_> = listing
            .datasets
            .iter()
            .filter_map(|one| Some((one.own_bytes()?, one)))
            .collect();
        largest.sort_by_key(|(own, _)| Reverse(*own));
        list(
            &mut lines,
            "largest",
            largest
                .iter()
                .take(NAMED)
                .map(|(own, dataset)| size(dataset, *own)),
        );
        Summary {
            taken,
            counts,
            lines,
        }
    }
}

/// Writes the first of `items` below each other, and how many more there are.
fn list(out: &mut String, mut title: &str, items: impl ExactSizeIterator<Item = String>) {
    let more = items.len().saturating_sub(NAMED);
    for item in items
        .take(NAMED)
        .chain((more > 0).then(|| format!("and {more} more")))
    {
        let _ = writeln!(out, "  {:<11} {item}", std::mem::take(&mut title));
    }
}

fn name(dataset: &Dataset) -> String {
    match dataset.volume().and_then(|volume| volume.claim) {
        Some((namespace, claim)) => format!("{} (claim {namespace}/{claim})", dataset.name),
        None => dataset.name.clone(),
    }
}

fn unusable(dataset: &Dataset, reason: Reason) -> String {
    match reason {
        Reason::Locked => {
            format!(
                "{}: locked since the boot, needs the key of {}",
                name(dataset),
                dataset.encryption_root()
            )
        }
        Reason::Unmounted => format!("{}: not mounted since the boot", name(dataset)),
    }
}

fn size(dataset: &Dataset, own: u64) -> String {
    match dataset
        .properties
        .space
        .used_by_snapshots
        .filter(|held| *held > 0)
    {
        Some(held) => format!(
            "{}: {}, of it {} in snapshots",
            name(dataset),
            bytes(own),
            bytes(held)
        ),
        None => format!("{}: {}", name(dataset), bytes(own)),
    }
}

/// Writes what is known of the datasets of a pool; nothing for a recording that has none.
pub(crate) fn explain(zfs: &Context<'_>, pool: &str, now: Timestamp, out: &mut String) {
    if zfs.results.lifetime(SOURCE).is_zero() {
        return;
    }
    let files = zfs.machine.pool(pool, now);
    if !is_open(&files) {
        let _ = writeln!(
            out,
            "  datasets    not listed while the pool is not open or does not answer"
        );
        return;
    }
    if is_read_only(zfs.machine, &files) == Some(true) {
        let _ = writeln!(
            out,
            "  read-only   yes, nothing can be written to this pool"
        );
    }
    let failed = zfs
        .results
        .health(now)
        .into_iter()
        .find(|row| row.source == SOURCE && row.item == pool);
    let failed = match failed.and_then(|row| row.problem(now)) {
        Some(problem) => format!("    {problem}\n"),
        None => String::new(),
    };
    let _ = match lock(&zfs.datasets.summaries).get(pool) {
        Some(Summary {
            taken,
            counts,
            lines,
        }) if zfs.results.is_current(SOURCE, *taken, now) => {
            write!(
                out,
                "  datasets    {counts}, read {}\n{failed}{lines}",
                ago(now.since(*taken))
            )
        }
        Some(old) => write!(
            out,
            "  datasets    unknown, last read {}\n{failed}",
            ago(now.since(old.taken))
        ),
        None => write!(out, "  datasets    not read yet\n{failed}"),
    };
}
