//! Gives disks short names by which a person in front of the machine finds them. Pure functions.

use gjallarhorn_zfs::parse::model::{Vdev, VdevKind};

use super::{Bays, Identity};
use crate::identity::printed;

/// The fewest letters of a number that are shown.
const SHORTEST: usize = 4;

/// The names of the disks of one host.
#[derive(Debug)]
pub(crate) struct Names<'a> {
    connected: Vec<&'a Identity>,
    remembered: Vec<&'a Identity>,
    bays: &'a Bays,
}

impl<'a> Names<'a> {
    /// For a host with these disks. A disk may be given several times.
    pub(crate) fn new(
        connected: impl IntoIterator<Item = &'a Identity>,
        remembered: impl IntoIterator<Item = &'a Identity>,
        bays: &'a Bays,
    ) -> Names<'a> {
        Names {
            connected: connected.into_iter().collect(),
            remembered: remembered.into_iter().collect(),
            bays,
        }
    }

    /// `bay 3, serial …K7PZ`, or without the bay; `None` if no number tells the disk from all
    /// others.
    #[must_use]
    pub(crate) fn name(&self, disk: &Identity) -> Option<String> {
        let serial = self
            .ending(disk, |disk| disk.serial.as_deref().map(printed))
            .map(|serial| format!("serial {serial}"));
        let number = serial.or_else(|| {
            Some(format!(
                "WWN {}",
                self.ending(disk, |disk| disk.wwn.as_deref())?
            ))
        })?;
        Some(self.with_bay(disk, without_backticks(&number)))
    }

    /// The bay of a disk; `None` if another disk is in a bay of that name, which must not be
    /// pulled.
    #[must_use]
    pub(crate) fn bay(&self, disk: &Identity) -> Option<String> {
        let bay = self.bays.of(disk)?;
        let is_other = |other: &Identity| {
            !other.is_same(disk)
                && (has_number(other) || has_number(disk) || other.slot != disk.slot)
        };
        let is_taken = self
            .connected
            .iter()
            .any(|other| self.bays.of(other) == Some(bay) && is_other(other));
        // With two disks in one bay, a person could pull the wrong one.
        if is_taken {
            return None;
        }
        Some(without_backticks(bay))
    }

    /// The name of a device of a pool, which has at least its guid.
    pub(super) fn of_device(&self, disk: &Identity, vdev: &Vdev, guid: u64) -> String {
        if vdev.kind == VdevKind::File
            && let Some(path) = &vdev.path
        {
            return format!("file {}", without_backticks(path));
        }
        self.name(disk)
            .unwrap_or_else(|| self.with_bay(disk, format!("guid {guid} (serial unknown)")))
    }

    fn with_bay(&self, disk: &Identity, number: String) -> String {
        match self.bay(disk) {
            Some(bay) => format!("bay {bay}, {number}"),
            None => number,
        }
    }

    /// The shortest end of a number of `disk` that the same number of no other disk has.
    fn ending(&self, disk: &Identity, number: fn(&Identity) -> Option<&str>) -> Option<String> {
        let own = number(disk)?;
        // A disk that was moved is remembered in its old slot, so only those that are connected can
        // be its twins.
        let mut twins = self
            .connected
            .iter()
            .filter(|other| number(other) == Some(own));
        if twins.any(|other| !other.is_same(disk)) {
            return None;
        }
        let others = self
            .connected
            .iter()
            .chain(&self.remembered)
            .filter_map(|other| number(other));
        let shared = |other: &str| {
            let pairs = own.chars().rev().zip(other.chars().rev());
            pairs
                .take_while(|(ours, theirs)| ours.eq_ignore_ascii_case(theirs))
                .count()
        };
        let needed = others
            .filter(|other| *other != own)
            .map(shared)
            .max()
            .map_or(0, |shared| shared + 1);
        let hidden = own.chars().count().saturating_sub(needed.max(SHORTEST));
        Some(if hidden > 1 {
            format!("…{}", own.chars().skip(hidden).collect::<String>())
        } else {
            own.to_owned()
        })
    }
}

/// A name stands before the commands of an action, where a backtick would begin one.
fn without_backticks(name: &str) -> String {
    name.replace('`', "'")
}

fn has_number(disk: &Identity) -> bool {
    disk.serial.is_some() || disk.wwn.is_some()
}
