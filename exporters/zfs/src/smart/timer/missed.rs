//! Decides which of the disks that are gone are missed. A disk that dies behind a RAID controller
//! just disappears, and nothing else on the host can tell.

use super::ask::{Run, is_serial};
use super::devices::Device;
use crate::smart::readings::{Disk, Stay};

/// Updates the disks that are `gone`. `present` are those of this run, and `devices` has the
/// ignored ones too.
pub(super) fn update(run: &Run<'_>, gone: &mut [Disk], present: &[Disk], devices: &[Device]) {
    for disk in gone.iter_mut() {
        let is_excused = run.config.ignore.iter().any(|key| is_serial(key, disk));
        // What is in its place now is ignored, or is another disk.
        let is_taken = devices.iter().any(|device| device.key == disk.key);
        if is_excused || is_taken {
            disk.stay = Stay::Free;
        } else if disk.stay == Stay::Fixed {
            disk.stay = Stay::Missed(run.now);
        }
    }
    // A new disk takes the place of one other, also in another bay.
    let is_new = |new: &&Disk| new.first_seen == run.now && new.stay == Stay::Fixed;
    for new in present.iter().filter(is_new) {
        if gone.iter().any(|old| old.key == new.key) {
            continue;
        }
        if let Some(old) = gone.iter_mut().find(|old| old.missed_since().is_some()) {
            old.stay = Stay::Free;
        }
    }
}
