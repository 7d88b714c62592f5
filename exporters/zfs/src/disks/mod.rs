//! The physical disks of the pools: which disk a device is, and what people can find it by.
//!
//! A dead disk tells nothing, and its kernel name goes to another disk at the next boot. Therefore
//! the [`Identity`] of a disk is read while it works, and remembered by the guid of its vdev.
//!
//! - [`Host`] reads the disks of the machine from sysfs and the database of udev. No disk is opened
//!   or woken up.
//! - [`Finder`] looks up the devices of a pool there, and remembers them.
//! - [`Names`] gives each disk a short name that is unique on the host.
//! - `survey` compares the disks of all pools, and `advice` decides the next step for each.

mod advice;
mod bays;
mod command;
mod finder;
mod host;
mod names;
mod survey;
#[cfg(test)]
mod tests;

use gjallarhorn_metrics::SnapshotBuilder;
use gjallarhorn_zfs::parse::model::VdevState;
use gjallarhorn_zfs::parse::repair::Step;

pub(crate) use crate::identity::{Identity, Medium};
pub(crate) use advice::{Advice, advise};
pub(crate) use bays::Bays;
pub(crate) use command::for_user;
pub(crate) use finder::{Finder, record};
pub(crate) use host::Host;
pub(crate) use names::Names;
pub(crate) use survey::{Member, correct};

use crate::families as f;

/// A device of a pool with its physical disk. Two partitions of one disk are two of these, with the
/// same identity and name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Disk {
    /// The name of the pool.
    pub pool: String,
    /// The name of the device in the pool, as in the label `vdev` of all metrics.
    pub vdev: String,
    /// The guid of the device.
    pub guid: u64,
    /// The state of the device.
    pub state: Option<VdevState>,
    /// What is known of the disk.
    pub identity: Identity,
    /// Its bay, as named in the configuration or else by the enclosure.
    pub bay: Option<String>,
    /// What messages call it: `bay 3, serial …K7PZ`.
    pub name: String,
    /// The kernel's name for the whole disk (`sda`), if the disk is known to be connected.
    pub device: Option<String>,
    /// The command that replaces it by the disk `NEW`.
    pub replace: String,
    /// If it needs attention: its place in the order of the pool, from 1, and what to do.
    pub repair: Option<(usize, Step)>,
}

/// Makes the samples of disks, and of the advice for each.
pub(crate) fn samples(disks: &[Disk], advice: &[Advice], out: &mut SnapshotBuilder) {
    for (disk, advice) in disks.iter().zip(advice) {
        let pool = disk.pool.as_str();
        let vdev = disk.vdev.as_str();
        let identity = &disk.identity;
        let labels = [
            pool,
            vdev,
            &disk.guid.to_string(),
            &disk.name,
            identity.serial.as_deref().unwrap_or_default(),
            identity.model.as_deref().unwrap_or_default(),
            identity.medium.map(Medium::word).unwrap_or_default(),
            disk.bay.as_deref().unwrap_or_default(),
            identity.slot.as_deref().unwrap_or_default(),
            disk.device.as_deref().unwrap_or_default(),
            &disk.replace,
        ];
        out.push(&f::DISK_INFO, labels, 1_u64);
        out.push_some(&f::DISK_SIZE_BYTES, [pool, vdev], identity.size);
        if let Some(((order, _), (step, action))) = disk.repair.zip(advice.next.as_ref()) {
            let state = disk.state.unwrap_or(VdevState::Unknown);
            out.push(
                &f::DISK_REPAIR_ORDER,
                [pool, vdev, step.word(), state.word()],
                order,
            );
            out.push(&f::DISK_NEXT_STEP, [pool, vdev, action], 1_u64);
        }
        if let Some(steps) = &advice.replacement {
            out.push(&f::DISK_REPLACEMENT, [pool, vdev, steps], 1_u64);
        }
        let labels = [pool, vdev, &disk.guid.to_string(), &disk.name];
        out.push(&f::DISK_DROPS, labels, advice.earlier.drops);
        if advice.earlier.errors > 0 || advice.earlier.fault {
            let was = if advice.earlier.fault {
                "faulted"
            } else {
                "online"
            };
            out.push(
                &f::DISK_EARLIER_ERRORS,
                [pool, vdev, was],
                advice.earlier.errors,
            );
        }
    }
}
