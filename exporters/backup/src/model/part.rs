//! The parts of a backup, such as its volumes: which were there before, and are missing or empty
//! now.

use std::collections::BTreeMap;

use gjallarhorn_metrics::label_values;
use serde::{Deserialize, Serialize};

use super::backup::Backup;

label_values! {
    /// How a part is in the newest good backup.
    pub enum PartState {
        /// It is in it.
        Present = "present",
        /// It was in an earlier one, and is not in this one.
        Missing = "missing",
        /// It had data in an earlier one, and has none in this one, or under 1 % of it.
        Empty = "empty",
    }
}

/// What is remembered of a part, also after the backups that held it have expired.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub(crate) struct PartRecord {
    /// The end of the newest good backup that held its data, in seconds since 1970.
    pub(crate) last: i64,
    /// Its bytes in that backup.
    pub(crate) size: Option<u64>,
    /// The end of the newest good backup that names it, with or without data.
    pub(crate) named: i64,
    /// As [`super::Part::is_listed`].
    pub(crate) is_listed: bool,
}

/// What is remembered of the parts of an item.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct PartRecords {
    /// The end of the newest good backup whose parts are known, in seconds since 1970.
    pub(crate) newest: i64,
    /// Every part that had data, by name.
    pub(crate) all: BTreeMap<String, PartRecord>,
}

impl PartRecords {
    /// Takes over the parts of the good backups that exist now, which are given oldest first.
    pub(crate) fn update<'a>(&mut self, good: impl Iterator<Item = &'a Backup>) {
        for backup in good {
            let Some(parts) = &backup.parts else { continue };
            let time = backup.finished.as_second();
            self.newest = time;
            for (name, part) in parts.iter() {
                let record = match self.all.get_mut(name) {
                    Some(record) => record,
                    // A volume that never had data is no fault.
                    None if part.size == Some(0) => continue,
                    None => self.all.entry(name.clone()).or_default(),
                };
                (record.named, record.is_listed) = (record.named.max(time), part.is_listed);
                let fell = part
                    .size
                    .zip(record.size)
                    .is_some_and(|(now, before)| now.saturating_mul(100) < before);
                if part.size != Some(0) && !fell && time >= record.last {
                    (record.last, record.size) = (time, part.size);
                }
            }
        }
    }

    /// Every part, and how it is.
    pub(crate) fn states(&self) -> impl Iterator<Item = (&str, &PartRecord, PartState)> {
        self.all.iter().map(|(name, record)| {
            let state = match (record.last >= self.newest, record.named >= self.newest) {
                (true, _) => PartState::Present,
                (false, true) => PartState::Empty,
                (false, false) => PartState::Missing,
            };
            (name.as_str(), record, state)
        })
    }

    /// Whether every part is in the newest good backup.
    #[must_use]
    pub(crate) fn is_whole(&self) -> bool {
        self.all.values().all(|record| record.last >= self.newest)
    }

    /// Whether no part is known.
    #[must_use]
    pub(crate) fn is_empty(&self) -> bool {
        self.all.is_empty()
    }
}
