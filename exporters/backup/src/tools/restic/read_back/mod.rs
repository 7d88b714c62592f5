//! Reading back: whether the newest snapshots have each claim, dataset and path, and whether a
//! sample of their files is intact.
//!
//! This file decides when. [`subject`] says what is looked for, [`examine`] does it with a
//! [`search`] of each snapshot, and [`proof`] keeps the result.
//!
//! [`walk`] decides whether a snapshot contains a directory, and [`search`] lets a walk go on
//! later.

use std::collections::BTreeMap;

use gjallarhorn_service::FailureKind;
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::state::StateFile;
use gjallarhorn_service::text::bytes;
use jiff::Timestamp;

use super::keys::Keys;
use super::parse::Id;
use super::snapshots::Groups;
use super::{Config, Listed, jobs};
use crate::memory;
use crate::model::read_back::{Checked, Presence, Progress, ReadBack, Wanted};
use crate::stores::Store;
use crate::tools::{Open as _, Paths};

mod catalog;
mod examine;
mod locate;
mod meter;
mod original;
mod proof;
mod repository;
mod search;
mod stream;
mod subject;
mod turn;
mod walk;

use examine::Examination;
use meter::{Meter, Stop};
pub(super) use proof::Proofs;
use subject::{Links, Subject};
use turn::Turn;

/// Seconds until a read-back that failed or found damage is repeated. They double each time.
const FIRST_PAUSE: i64 = 600;
const LONGEST_PAUSE: i64 = 4 * 3600;

/// Reads one repository back.
pub(super) struct Reader {
    file: StateFile,
    location: String,
    is_server: bool,
    per_day: u64,
    links: Links,
    pub(super) proofs: Proofs,
    /// What the file holds; `None` until it was read.
    stored: Option<Proofs>,
    /// Why the last attempt had no result.
    obstacle: Option<(Progress, String)>,
    /// From when until when it is not repeated, in seconds since 1970.
    pause: std::ops::Range<i64>,
}

/// An open repository, and the files of its snapshots.
pub(super) struct Opened<'a> {
    pub(super) store: &'a mut dyn Store,
    pub(super) keys: &'a mut Keys,
    pub(super) listed: &'a Listed<'a>,
}

impl Reader {
    pub(super) fn new(config: &Config, paths: &Paths) -> Reader {
        Reader {
            file: memory::read_back_file(&paths.state, &paths.target),
            location: config.location(),
            is_server: config.is_on_server(),
            per_day: config.read_back_per_day(),
            links: Links::new(&paths.root),
            proofs: Proofs::default(),
            stored: None,
            obstacle: None,
            pause: 0..0,
        }
    }

    /// Reads back what is due, and returns all that is known. `good` has the good snapshots of each
    /// item.
    pub(super) fn update(
        &mut self,
        opened: Opened<'_>,
        good: &Groups<'_>,
        wanted: &Wanted,
        now: Timestamp,
    ) -> ReadBack {
        if self.per_day == 0 {
            let obstacle = Some("`read-back-per-day` is 0".to_owned());
            return ReadBack {
                progress: Progress::Off,
                obstacle,
                bytes_today: Some(0),
                ..ReadBack::default()
            };
        }
        if self.stored.is_none() {
            self.load();
        }
        let (mut subjects, now) = (subject::all(good, wanted, &mut self.links), now.as_second());
        self.proofs.tidy(&subjects, now);
        let is_due = subjects
            .iter()
            .any(|subject| self.proofs.is_due(subject, now));
        if !is_due && !self.proofs.has_damage() {
            self.obstacle = None;
        } else if !self.pause.contains(&now) || (is_due && self.obstacle.is_none()) {
            self.links.forget();
            subjects = subject::all(good, wanted, &mut self.links);
            let outcome = self.examine(opened, &subjects, wanted, now);
            self.conclude(outcome, now);
            self.proofs.tidy(&subjects, now);
        }
        self.store();
        self.report(&subjects)
    }

    fn examine(
        &mut self,
        opened: Opened<'_>,
        subjects: &[Subject<'_>],
        wanted: &Wanted,
        now: i64,
    ) -> Result<(), Stop> {
        let _turn = Turn::take().ok_or(Stop::Later)?;
        let Opened {
            store,
            keys,
            listed,
        } = opened;
        let fault = keys.fault(store)?;
        let key = &keys.get(store)?;
        let mut meter = Meter::new(
            store,
            self.is_server,
            self.per_day.saturating_sub(self.proofs.bytes),
        );
        let boundaries = wanted
            .boundaries
            .iter()
            .map(|path| self.links.place(path))
            .collect();
        let (examination, known) = (
            Examination {
                key,
                fault,
                listed,
                boundaries,
                per_day: self.per_day,
                now,
            },
            self.proofs.damage.clone(),
        );
        let outcome = examination.run(&mut meter, subjects, &mut self.proofs);
        self.proofs.bytes = self.proofs.bytes.saturating_add(meter.used);
        for damage in self
            .proofs
            .damage
            .iter()
            .flatten()
            .filter(|new| !known.iter().flatten().any(|old| old == *new))
        {
            tracing::warn!(
                repository = self.location,
                damage,
                "reading back found damage"
            );
        }
        outcome
    }

    /// Notes why an attempt had no result, and when the next one may be.
    fn conclude(&mut self, outcome: Result<(), Stop>, now: i64) {
        let longer = (2 * (self.pause.end - self.pause.start)).clamp(FIRST_PAUSE, LONGEST_PAUSE);
        let (pause, obstacle) = match outcome {
            Ok(()) => (if self.proofs.has_damage() { longer } else { 0 }, None),
            Err(Stop::Later) => (
                0,
                Some((
                    Progress::Waiting,
                    "the repository is changing, or another one is being read".to_owned(),
                )),
            ),
            Err(Stop::Limit(needed)) => {
                let limit = bytes(self.per_day);
                let why = if needed > self.per_day {
                    format!(
                        "it needs more than {}; raise `read-back-per-day` from {limit}",
                        bytes(needed)
                    )
                } else {
                    format!(
                        "too little is left of {limit} (`read-back-per-day`); it goes on at 00:00 UTC"
                    )
                };
                (86_400 - now % 86_400, Some((Progress::Limit, why)))
            }
            Err(Stop::Failed(failure)) if failure.kind == FailureKind::Denied => {
                // This does not pass by itself, so earlier snapshots do not stand in.
                self.proofs.snapshots.clear();
                (longer, Some((Progress::Denied, chain(&failure))))
            }
            Err(Stop::Failed(failure)) => (longer, Some((Progress::Failed, chain(&failure)))),
        };
        (self.pause, self.obstacle) = (now..now + pause, obstacle);
    }

    fn report(&self, subjects: &[Subject<'_>]) -> ReadBack {
        let (progress, obstacle) = self.obstacle.clone().or_else(|| self.unread()).unzip();
        let mut report = ReadBack {
            progress: progress.unwrap_or_default(),
            obstacle,
            damage: self.proofs.damage.clone(),
            is_doubtful: self.proofs.has_damage(),
            bytes_today: Some(self.proofs.bytes),
            sampled: self.proofs.sampled.clone(),
            ..ReadBack::default()
        };
        for subject in subjects {
            let proof = self.proofs.newest(&subject.series).map(|(_, proof)| proof);
            report.is_doubtful |= proof.is_none();
            let mut folders = BTreeMap::new();
            for folder in &subject.folders {
                let path = &folder.wanted.key;
                let checked = proof.map_or(Checked::UNREAD, |proof| proof.of(path));
                if !folder.is_namesake || checked.presence != Presence::Stored {
                    folders.insert(path.clone(), checked);
                }
            }
            if let Some(job) = jobs::folders(subject.newest)
                && !folders.is_empty()
            {
                report.contents.push((job, folders));
            }
        }
        report
    }

    /// Why a read-back that has ended has not seen everything.
    fn unread(&self) -> Option<(Progress, String)> {
        let mut proofs = self.proofs.snapshots.values();
        let proof = proofs.find(|proof| proof.has_unread())?;
        if proof.is_unfinished() {
            let why = "there are too many directories for one read-back; the next one goes on. \
                       If that takes days, raise `read-back-per-day`";
            return Some((Progress::Limit, why.to_owned()));
        }
        let why = "a directory is too large or too deep, or has a form that is not known";
        Some((Progress::Failed, why.to_owned()))
    }

    /// Without the file, everything is read again.
    fn load(&mut self) {
        let repository = Id::of(self.location.as_bytes()).short();
        let loaded = self.file.load_or_default::<Proofs>("read-back").ok();
        let loaded = loaded.filter(|proofs| proofs.repository == repository);
        self.proofs = loaded.unwrap_or_else(|| Proofs {
            repository,
            ..Proofs::default()
        });
        self.stored = Some(self.proofs.clone());
    }

    fn store(&mut self) {
        if self.stored.as_ref() != Some(&self.proofs) {
            memory::warn_unless_stored(
                self.file.store(self.stored.insert(self.proofs.clone())),
                "what was read back, it is read again after a restart",
            );
        }
    }
}
