//! A scrub reads back every snapshot that its pool had when it began.
//!
//! ZFS does not note when a snapshot arrived, and forgets a scrub at the next resilver. So both are
//! kept over a restart.

use std::collections::BTreeMap;

use gjallarhorn_text::shell::argument;
use gjallarhorn_zfs::parse::model::Pool;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::model::read_back::{Progress, ReadBack};

/// What is known of the pool of a target. Times are seconds since 1970.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub(super) struct Scrubs {
    /// By the guid of the pool: disks of the same name may take turns.
    pools: BTreeMap<u64, Scrubbed>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
struct Scrubbed {
    /// When the last complete scrub began.
    began: Option<u64>,
    /// Whether data errors were seen, and no complete scrub without any has followed.
    has_errors: bool,
    /// By dataset: when it was created, and since when at the latest it has a snapshot.
    arrivals: BTreeMap<String, (Option<u64>, u64)>,
}

/// The dataset of an item that has snapshots.
pub(super) struct Held {
    pub(super) item: String,
    pub(super) dataset: String,
    pub(super) created: Option<u64>,
    /// All its snapshots were there at this time. OpenZFS tells it since 2.2.
    pub(super) snapshots_changed: Option<u64>,
}

impl Scrubs {
    pub(super) fn update(&mut self, pool: &Pool, held: &[Held], now: Timestamp) -> ReadBack {
        let known = self.pools.entry(pool.guid.unwrap_or(0)).or_default();
        if let Some(scrub) = pool.complete_scrub() {
            // It says nothing about errors that were seen after it.
            if scrub.start != known.began {
                known.has_errors = false;
            }
            known.began = scrub.start;
            known.has_errors |= scrub.errors != Some(0);
        }
        known.has_errors |= pool.data_errors > Some(0);
        let before = std::mem::take(&mut known.arrivals);
        let mut found = ReadBack::default();
        for one in held {
            let created = one.created;
            let arrived = match before.get(&one.dataset) {
                Some((same, arrived)) if *same == created => *arrived,
                _ => one
                    .snapshots_changed
                    .unwrap_or(now.as_second().unsigned_abs()),
            };
            known
                .arrivals
                .insert(one.dataset.clone(), (created, arrived));
            match known.began {
                Some(began) if arrived <= began && !known.has_errors => {
                    found.sampled.insert(one.item.clone(), began.cast_signed());
                }
                _ => found.progress = Progress::Waiting,
            }
        }
        found.is_doubtful = known.has_errors;
        let name = argument(pool.name.as_deref().unwrap_or("POOL"));
        if known.has_errors {
            found.obstacle = Some(format!(
                "the pool has data errors; see `sudo zpool status -v {name}`, and scrub it after the repair"
            ));
        } else if found.progress == Progress::Waiting {
            found.obstacle = Some(format!(
                "no complete scrub has begun since they arrived; `sudo zpool scrub {name}` reads them"
            ));
        }
        found
    }
}
