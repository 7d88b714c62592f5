//! Pure: whether Backups that are gone have expired or were deleted. Only a Backup says when it
//! expires, so that is remembered.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::model::volumes::Expiries;
use crate::model::{FAST_CLOCK, Reading};

/// What is remembered, by item.
pub(super) type Memory = BTreeMap<String, Remembered>;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub(super) struct Remembered {
    /// The good Backups of the last reading.
    backups: Expiries,
    /// Whether those that went last had expired.
    has_expired: bool,
}

/// Marks the items that have lost nothing but expired Backups, and returns what to remember.
pub(super) fn follow(before: &Memory, reading: &mut Reading, now: Timestamp) -> Memory {
    let (mut memory, nothing) = (Memory::new(), Remembered::default());
    for (name, item) in reading.items.iter_mut().filter(|(_, item)| !item.is_extra) {
        let (before, backups) = (
            before.get(name).unwrap_or(&nothing),
            reading.volumes.expiries.remove(name).unwrap_or_default(),
        );
        let gone = before
            .backups
            .iter()
            .filter(|(backup, _)| !backups.contains_key(*backup));
        // The clock of Velero may be ahead.
        let were_due = gone.map(|(_, expires)| {
            expires.is_some_and(|time| time <= now.as_second() + FAST_CLOCK.as_secs())
        });
        let has_expired = were_due.min().unwrap_or(before.has_expired);
        // The last success stays, so that the next Backup is due at its time.
        item.is_runs = has_expired;
        if has_expired && backups.is_empty() {
            reading.volumes.expired.insert(name.clone());
            reading.notes.push(format!(
                "The last good Backup of {name} has expired, and Velero has deleted it. Give the Schedule a longer `ttl`."
            ));
        }
        memory.insert(
            name.clone(),
            Remembered {
                backups,
                has_expired,
            },
        );
    }
    memory
}
