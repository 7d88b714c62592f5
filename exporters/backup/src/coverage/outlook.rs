//! Pure: what a claim is about to lose when backups expire.

use std::collections::BTreeMap;

use super::data::Data;
use super::holdings::{Holder, Version};
use super::matching::Matches;
use crate::model::coverage::Location;
use crate::model::volumes::VolumeCopy;

/// An earlier claim with fewer bytes is not missed.
const SMALL: u64 = 1 << 20;
/// So long may a restore into a new claim take before its size says something (seconds).
const RESTORING: i64 = 6 * 3600;

/// What lies ahead for a claim.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Outlook {
    /// When its last copy expires, if no new one is expected before, in seconds since 1970.
    pub(super) expiry: Option<i64>,
    pub(super) predecessor: Option<Predecessor>,
}

/// An earlier claim of the same name, of which a backup is left.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Predecessor {
    pub(super) target: String,
    /// The name of its last backup.
    pub(super) backup: String,
    pub(super) expires: Option<i64>,
    pub(super) bytes: u64,
    /// Bytes in the claim that has the name now.
    pub(super) bytes_now: u64,
}

impl Predecessor {
    /// Whether the new claim has under a quarter of its bytes.
    pub(super) fn is_missed(&self) -> bool {
        self.bytes_now < self.bytes / 4
    }
}

impl Outlook {
    pub(super) fn of(
        data: &Data<'_>,
        found: &Matches<'_>,
        holders: &BTreeMap<String, Holder>,
        now: i64,
    ) -> Outlook {
        let copies = found
            .versions
            .iter()
            .filter(|(_, place, _)| *place != Location::SamePool);
        let expiries: Option<Vec<i64>> =
            copies.map(|(_, _, version)| expiry(version, now)).collect();
        Outlook {
            expiry: expiries.into_iter().flatten().max(),
            predecessor: predecessor(data, holders, now),
        }
    }
}

/// `None` for a copy that does not expire, or is made anew before.
fn expiry(version: &Version, now: i64) -> Option<i64> {
    let volume = version.volume.as_ref()?;
    let expires = volume.expires?;
    let is_renewed = version.is_current
        && now <= version.deadline
        && volume.next.is_some_and(|next| next < expires);
    if is_renewed {
        return None;
    }
    Some(expires.as_second())
}

fn predecessor(
    data: &Data<'_>,
    holders: &BTreeMap<String, Holder>,
    now: i64,
) -> Option<Predecessor> {
    let claim = data.claim?;
    let mut own = Vec::new();
    let mut earlier = Vec::new();
    for (target, holder) in holders {
        let Some(read) = &holder.read else { continue };
        for copy in read.volumes.named(data.name) {
            match &copy.uid {
                Some(uid) if *uid != claim.uid => earlier.push((target, holder, copy)),
                _ => own.push(copy),
            }
        }
    }
    let size = data.size();
    let bytes_now = match own.iter().max_by_key(|copy| copy.backup.finished) {
        Some(newest) => newest.bytes.max(size.unwrap_or(0)),
        // A restore may still be filling the new claim.
        None if now - claim.created.as_second() <= RESTORING => return None,
        None => size?,
    };
    // Only the last backup of an earlier claim shows what that claim had when it was deleted.
    let is_last = |copy: &VolumeCopy| {
        earlier.iter().all(|(_, _, other)| {
            other.uid != copy.uid || other.backup.finished <= copy.backup.finished
        })
    };
    let missed = earlier
        .iter()
        .filter(|(_, holder, copy)| may_be_missed(copy, holder) && is_last(copy));
    let (target, _, copy) = missed.max_by_key(|(_, _, copy)| copy.bytes)?;
    Some(Predecessor {
        target: (*target).clone(),
        backup: copy.backup_name.clone(),
        expires: copy.expires.map(jiff::Timestamp::as_second),
        bytes: copy.bytes,
        bytes_now,
    })
}

fn may_be_missed(copy: &VolumeCopy, holder: &Holder) -> bool {
    copy.bytes >= SMALL && !holder.accepts(copy.backup.data_time().as_second())
}
