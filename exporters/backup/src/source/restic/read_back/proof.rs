//! Pure: what reading back has shown. It is kept over a restart, so that no snapshot is paid for
//! twice.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::super::snapshots::Stored;
use super::subject::Subject;
use crate::model::read_back::Presence;
use crate::parse::restic::Id;

/// A snapshot gets another sample after so many seconds. A nightly job has made a new one by then.
const SAMPLE_AFTER: i64 = 26 * 3600;
/// A proof that could not be renewed counts for so many seconds.
const VALID_FOR: i64 = 3 * 86_400;

/// What one snapshot has. Times are seconds since 1970.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(in super::super) struct Proof {
    pub(super) checked: i64,
    /// Of the paths of jobs.
    pub(super) paths: BTreeMap<String, Presence>,
    /// Of the folders of claims and datasets.
    pub(super) folders: BTreeMap<String, Presence>,
}

/// All that is known of a repository.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub(in super::super) struct Proofs {
    /// The hash of its address. A copy at another address has the same snapshots, and may lack
    /// their data.
    pub(super) repository: u64,
    /// By [`Id::short`].
    pub(super) snapshots: BTreeMap<u64, Proof>,
    /// When a sample of each item was last intact.
    pub(super) sampled: BTreeMap<String, i64>,
    /// `None` until the repository was read back.
    pub(super) damage: Option<Vec<String>>,
    /// They are read again each time: the next sample would miss them.
    pub(super) damaged_blobs: BTreeSet<Id>,
    /// What chose the folders and chunks of the last sample.
    pub(super) seed: u64,
    /// The day in UTC, counted from 1970, and what was read on it.
    pub(super) day: i64,
    pub(super) bytes: u64,
}

impl Proofs {
    /// The newest of these snapshots, which are given oldest first, that was read back.
    pub(in super::super) fn newest<'s>(
        &self,
        series: &[&'s Stored],
    ) -> Option<(&'s Stored, &Proof)> {
        series
            .iter()
            .rev()
            .find_map(|stored| Some((*stored, self.snapshots.get(&stored.id)?)))
    }

    /// Whether the newest of these snapshots that was searched for a path has data there. `None` if
    /// that is not known.
    pub(in super::super) fn has_data(&self, series: &[&Stored], path: &str) -> Option<bool> {
        match series
            .iter()
            .rev()
            .find_map(|stored| self.snapshots.get(&stored.id)?.paths.get(path))?
        {
            Presence::Whole | Presence::Stored | Presence::Part => Some(true),
            Presence::Missing => Some(false),
            Presence::Unread | Presence::Damaged => None,
        }
    }

    pub(super) fn has_damage(&self) -> bool {
        self.damage
            .as_ref()
            .is_some_and(|damage| !damage.is_empty())
    }

    /// Whether a snapshot is new, needs another sample, or was not searched for something.
    pub(super) fn is_due(&self, subject: &Subject<'_>, now: i64) -> bool {
        self.snapshots.get(&subject.newest.id).is_none_or(|proof| {
            now.saturating_sub(proof.checked) >= SAMPLE_AFTER
                || subject
                    .paths
                    .iter()
                    .any(|path| !proof.paths.contains_key(*path))
                || subject
                    .folders
                    .iter()
                    .any(|folder| !proof.folders.contains_key(&folder.wanted.path))
        })
    }

    /// Keeps one proof for each job, unless it is too old or the clock was wrong.
    pub(super) fn tidy(&mut self, subjects: &[Subject<'_>], now: i64) {
        let newest = subjects
            .iter()
            .filter_map(|subject| self.newest(&subject.series));
        let kept: BTreeSet<u64> = newest.map(|(stored, _)| stored.id).collect();
        let is_valid =
            |proof: &Proof| (-SAMPLE_AFTER..VALID_FOR).contains(&now.saturating_sub(proof.checked));
        self.snapshots
            .retain(|id, proof| kept.contains(id) && is_valid(proof));
        self.sampled
            .retain(|item, _| subjects.iter().any(|subject| subject.item == *item));
        if subjects.is_empty() {
            self.damage = None;
        }
        if self.day != now / 86_400 {
            (self.day, self.bytes) = (now / 86_400, 0);
        }
    }
}
