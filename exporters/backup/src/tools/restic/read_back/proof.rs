//! Pure: what reading back has shown. It is kept over a restart, so that no snapshot is paid for
//! twice.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::super::snapshots::Stored;
use super::subject::Subject;
use super::walk::Tally;
use crate::model::read_back::{Checked, Presence};
use crate::tools::restic::parse::Id;

/// A snapshot gets another sample after so many seconds. A nightly job has made a new one by then.
const SAMPLE_AFTER: i64 = 26 * 3600;
/// A proof that could not be renewed counts for so many seconds.
const VALID_FOR: i64 = 3 * 86_400;

/// In place of the path of a folder: all of the snapshot.
pub(super) const EVERYTHING: &str = "";

/// What one snapshot has. Times are seconds since 1970.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(in super::super) struct Proof {
    pub(super) checked: i64,
    /// Of the paths of jobs.
    pub(super) paths: BTreeMap<String, Presence>,
    /// Of the folders of claims and datasets.
    pub(super) folders: BTreeMap<String, Presence>,
    /// How each of these is known.
    pub(super) walks: BTreeMap<String, Walks>,
}

/// The walks through a folder. One may take several read-backs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Walks {
    pub(super) ended: Option<Ended>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) unfinished: Option<(Began, Tally)>,
}

/// The snapshot in which a walk began.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Began {
    snapshot: u64,
    pub(super) time: i64,
}

/// A walk that has come to its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Ended {
    pub(super) began: Began,
    pub(super) time: i64,
    pub(super) bytes: u64,
    /// When a walk last ended that had an intact sample.
    pub(super) sampled: Option<i64>,
}

impl Began {
    pub(super) fn of(subject: &Subject<'_>) -> Began {
        Began {
            snapshot: subject.newest.id,
            time: subject.newest.started.as_second(),
        }
    }
}

impl Walks {
    pub(super) fn are_due(&self, subject: &Subject<'_>, now: i64) -> bool {
        let is_old = |ended: Ended| {
            ended.began.snapshot != subject.newest.id
                || now.saturating_sub(ended.time) >= SAMPLE_AFTER
        };
        self.unfinished.is_some() || self.ended.is_none_or(is_old)
    }

    /// Whether the result of the last one counts while the next one is not finished.
    pub(super) fn stand(&self, now: i64) -> bool {
        self.ended
            .is_some_and(|ended| now.saturating_sub(ended.time) < VALID_FOR)
    }
}

impl Proof {
    /// What it says of a folder.
    pub(super) fn of(&self, path: &str) -> Checked {
        let ended = self.walks.get(path).and_then(|walks| walks.ended);
        Checked {
            presence: self.folders.get(path).copied().unwrap_or(Presence::Unread),
            copy: ended.map(|ended| ended.began.time),
            bytes: ended.map(|ended| ended.bytes),
            sampled: ended.and_then(|ended| ended.sampled),
        }
    }

    /// Lets all walks begin again: what they have passed may be damaged now.
    pub(super) fn doubt(&mut self) {
        for walks in self.walks.values_mut() {
            walks.unfinished = None;
            if let Some(ended) = &mut walks.ended {
                ended.time = 0;
            }
        }
    }

    /// Whether a walk through all of the snapshot has ended since the damage, and found none.
    pub(super) fn has_seen_everything(&self) -> bool {
        let presence = self.of(EVERYTHING).presence;
        !matches!(presence, Presence::Unread | Presence::Damaged)
    }

    pub(super) fn is_unfinished(&self) -> bool {
        self.walks.values().any(|walks| walks.unfinished.is_some())
    }

    pub(super) fn has_unread(&self) -> bool {
        self.folders.values().any(|one| *one == Presence::Unread)
    }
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
                || subject.folders.iter().any(|folder| {
                    let walks = proof.walks.get(&folder.wanted.key);
                    walks.is_none_or(|walks| walks.are_due(subject, now))
                })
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
