//! What a device has done: its reads and writes, how long they took, trim and initialize. Also the
//! dedup table of a pool.
//!
//! The arrays are `vdev_stat_t`, `vdev_stat_ex_t`, `ddt_object_t` and `ddt_stat_t` of OpenZFS
//! `include/sys/fs/zfs.h`. The words that are read here have had their places since 0.8.

use std::time::Duration;

use gjallarhorn_service::label_values;

use super::nvlist::{HISTOGRAMS, List, Words};

#[cfg(test)]
mod tests;

/// `VDEV_L_HISTO_BUCKETS`.
const BUCKETS: usize = 37;

label_values! {
    /// The state of a trim or an initialization, in the order of the kernel from 1 on.
    pub enum PassState {
        /// It is running.
        Active = "active",
        /// It was canceled.
        Canceled = "canceled",
        /// It is paused.
        Suspended = "suspended",
        /// It has reached the end.
        Complete = "complete",
    }
}

/// The successful I/O of a device since its pool was imported.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Activity {
    /// Bytes read.
    pub read: Option<u64>,
    /// Bytes written.
    pub written: Option<u64>,
    /// Bytes trimmed, also by `autotrim`.
    pub trimmed: Option<u64>,
    /// How long the device took for reads.
    pub reads: Option<Latencies>,
    /// How long the device took for writes.
    pub writes: Option<Latencies>,
    /// Whether the device accepts trim. The kernel knows that only while the device is open.
    pub can_trim: Option<bool>,
    /// The running or last `zpool trim`.
    pub trim: Option<Pass>,
    /// The running or last `zpool initialize`.
    pub initialize: Option<Pass>,
}

/// A trim or an initialization: one pass over the free space of a device.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pass {
    /// Its state.
    pub state: PassState,
    /// When it got this state, in seconds since 1970; for a suspended one, when it began.
    pub since: Option<u64>,
    /// Bytes done.
    pub done: u64,
    /// Estimated bytes in all.
    pub total: u64,
}

/// Numbers of requests by their duration: bucket `n` has those from 2^n up to 2^(n+1) nanoseconds,
/// the last one all longer ones.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Latencies(pub Box<[u64; BUCKETS]>);

impl Latencies {
    /// An array of another length has other bounds, and is not read.
    fn read(words: Words<'_>) -> Option<Self> {
        let buckets: Box<[u64]> = (0..words.len()).filter_map(|at| words.get(at)).collect();
        buckets.try_into().ok().map(Latencies)
    }

    /// The number of requests.
    #[must_use]
    pub fn count(&self) -> u64 {
        self.below(BUCKETS)
    }

    /// The number of requests that took less than 2^`exponent` nanoseconds.
    #[must_use]
    pub fn below(&self, exponent: usize) -> u64 {
        self.0
            .iter()
            .take(exponent)
            .fold(0, |sum, count| sum.saturating_add(*count))
    }

    /// The time of all requests. As in `zpool iostat -l`, each counts with the middle of its
    /// bucket.
    #[must_use]
    pub fn sum(&self) -> Duration {
        let each = self
            .0
            .iter()
            .enumerate()
            .map(|(at, count)| u128::from(*count) * ((3 << at) / 2));
        Duration::from_nanos_u128(each.sum::<u128>().min(Duration::MAX.as_nanos()))
    }
}

impl Activity {
    /// Reads the list of a device.
    pub(super) fn read(device: &List<'_>) -> Self {
        let stats = device.words("vdev_stats");
        let word = |at| stats?.get(at);
        let pass = |done: usize| {
            let state = usize::try_from(word(done + 2)?).ok()?.checked_sub(1)?;
            let since = word(done + 3).filter(|time| *time != 0);
            Some(Pass {
                state: *PassState::ALL.get(state)?,
                since,
                done: word(done)?,
                total: word(done + 1)?,
            })
        };
        let [reads, writes] =
            HISTOGRAMS.map(|name| Latencies::read(device.list("vdev_stats_ex")?.words(name)?));
        Activity {
            read: word(15),
            written: word(16),
            // The kernel counts trim in the place of flushes (`vdev_stat_update`).
            trimmed: word(19),
            reads,
            writes,
            can_trim: word(36).map(|unsupported| unsupported == 0),
            trim: pass(37),
            initialize: pass(28),
        }
    }
}

/// The dedup table of a pool, as in `zpool status -D`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DedupTable {
    /// The number of its entries.
    pub entries: u64,
    /// Its bytes on disk.
    pub on_disk: u64,
    /// Its bytes when all of it is in memory.
    pub in_memory: u64,
    /// The bytes that its blocks take, and those that they would take without dedup.
    pub stored_and_referenced: Option<(u64, u64)>,
}

impl DedupTable {
    /// Reads the outermost list of a reply.
    pub(super) fn read(reply: &List<'_>) -> Option<Self> {
        let objects = reply.words("ddt_object_stats")?;
        let entries = objects.get(0)?;
        // Up to 2.2 the sizes are those of one entry. Only the 48th word of `vdev_stats` tells the
        // versions apart.
        let factor = if reply.list("vdev_tree")?.words("vdev_stats")?.len() < 48 {
            entries
        } else {
            1
        };
        let size = |at| objects.get(at)?.checked_mul(factor);
        let stored_and_referenced = reply
            .words("ddt_stats")
            .and_then(|blocks| blocks.get(3).zip(blocks.get(7)));
        Some(DedupTable {
            entries,
            on_disk: size(1)?,
            in_memory: size(2)?,
            stored_and_referenced,
        })
    }
}
