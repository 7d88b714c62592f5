//! Decides which of the disks that are gone are missed. A member of a volume that dies just
//! disappears, and the volume goes on without it.

use super::ask::{Run, is_serial};
use super::devices::Device;
use crate::smart::readings::{Disk, Stay};

/// In a planned change, the new disk joins at most so many seconds before the old one leaves.
const CHANGE_SECONDS: u64 = 3 * 86_400;

/// Updates the disks that are `gone`. `present` are those of this run, and `devices` has the
/// ignored ones too.
pub(super) fn update(run: &Run<'_>, gone: &mut [Disk], present: &mut [Disk], devices: &[Device]) {
    for old in gone.iter_mut().filter(|old| old.stay != Stay::Free) {
        let is_excused = run.config.ignore.iter().any(|key| is_serial(key, old));
        // What is in its place now is ignored, or is another disk.
        let is_taken = devices.iter().any(|device| device.key == old.key);
        // Without a reading, it may have been an enclosure that answers without data.
        if is_excused || is_taken || old.read.is_none() {
            old.stay = Stay::Free;
        } else if old.stay == Stay::Fixed {
            old.stay = Stay::Missed(run.now);
        }
        // That disk replaces no second one.
        if let Some(new) = present.iter_mut().find(|new| new.key == old.key) {
            new.joined = None;
        }
    }
    for old in gone.iter_mut().filter(|old| old.missed_since().is_some()) {
        if let Some(new) = present.iter_mut().find(|new| replaces(new, old)) {
            new.joined = None;
            old.stay = Stay::Free;
        }
    }
}

/// Whether a member takes the place of one that has left, also in another bay.
fn replaces(new: &Disk, old: &Disk) -> bool {
    let Some(joined) = new.joined else {
        return false;
    };
    if new.stay != Stay::Fixed || new.is_behind_controller() != old.is_behind_controller() {
        return false;
    }
    let is_recent = |time: u64| old.last_seen.saturating_sub(time) <= CHANGE_SECONDS;
    // Disks that were added together do not replace each other.
    if old.joined.is_some_and(is_recent) {
        return joined > old.last_seen;
    }
    is_recent(joined)
}
