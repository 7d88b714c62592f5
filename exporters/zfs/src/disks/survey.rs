//! Adds to the reports of all pools what ZFS does not know: which disks are connected, what they
//! did before the import, and how they do in other pools. Pure functions.

use std::cmp::Reverse;

use gjallarhorn_zfs::parse::model::{Class, Pool, SpareState, Vdev, VdevState};
use gjallarhorn_zfs::parse::repair::Step;

use super::Disk;
use crate::history::{Damage, History, Side};
use crate::spares::spare_state;

/// Where the disk of a device is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Presence {
    /// The path of the device leads to it, and it has the label of the device.
    AtItsPath,
    /// It is connected, and the path of the device does not lead to it. This one does.
    Moved(String),
    /// It is not connected.
    Gone,
    Unknown,
}

/// A device of a pool, with all that its next step depends on.
#[derive(Clone, Debug)]
pub(crate) struct Member {
    pub(crate) disk: Disk,
    pub(super) class: Class,
    pub(super) presence: Presence,
    /// The path of its disk by id, if that is connected and has a GPT.
    pub(super) table: Option<String>,
    /// Its disk has a partition for a boot loader.
    pub(super) boots: bool,
    /// ZFS shows read, write or checksum errors of it.
    pub(super) shows_errors: bool,
    /// What ZFS has forgotten about it.
    pub(super) earlier: Damage,
    /// ZFS has thrown its disk out: now, before the import or in another pool. Never set for a
    /// spare or cache.
    pub(super) has_failed: bool,
    /// What its disk has that its pool does not have.
    pub(super) side: Option<Side>,
}

impl Member {
    pub(super) fn serves(&self) -> bool {
        matches!(
            self.disk.state,
            Some(VdevState::Online | VdevState::Degraded)
        )
    }

    /// Whether its pool went back to an older state than the one on this device.
    pub(super) fn is_newer(&self) -> bool {
        matches!(self.side, Some(Side::Newer { .. }))
    }

    /// Whether it is a spare or a cache.
    pub(super) fn is_apart(&self) -> bool {
        matches!(self.class, Class::Spare | Class::Cache)
    }

    pub(super) fn is_being_replaced(&self) -> bool {
        self.disk.vdev.contains("replacing-")
    }

    /// Whether both are in one top-level vdev.
    pub(super) fn is_beside(&self, other: &Member) -> bool {
        self.disk.pool == other.disk.pool
            && self.disk.vdev.split('/').next() == other.disk.vdev.split('/').next()
    }

    /// Whether both are known to be on one physical disk.
    pub(super) fn shares_disk(&self, other: &Member) -> bool {
        let ours = &self.disk;
        let theirs = &other.disk;
        ours.device.is_some() && ours.device == theirs.device
            || ours.identity.is_same(&theirs.identity)
    }

    /// Whether its whole disk is lost, and not only this partition.
    fn has_lost_disk(&self) -> bool {
        let is_gone = !self.serves() && self.presence == Presence::Gone;
        is_gone || self.disk.state == Some(VdevState::Faulted) && !self.is_apart()
    }
}

/// Corrects `pool` and its `members`. `all` has the members of all pools.
pub(crate) fn correct(
    name: &str,
    pool: &mut Pool,
    members: &mut [Member],
    all: &[Member],
    history: &History,
) {
    let failed = history.failed(name);
    for member in &mut *members {
        member.has_failed = failed.contains(&member.disk.guid) && !member.is_apart();
    }
    let mut order = members
        .iter()
        .filter_map(|member| member.disk.repair)
        .map(|(order, _)| order)
        .max()
        .unwrap_or(0);
    for member in members
        .iter_mut()
        .filter(|member| member.disk.state == Some(VdevState::Online))
    {
        if member.is_apart() {
            correct_spare(pool, member);
            continue;
        }
        // An idle pool does not notice the loss for days. Its alert would then ring a second time
        // for the same disk.
        let is_lost = all
            .iter()
            .any(|other| other.has_lost_disk() && other.shares_disk(member));
        if is_lost && let Some(root) = &mut pool.root {
            discount(root, member.disk.guid);
        }
        member.has_failed |= is_lost;
        if member.has_failed && member.disk.repair.is_none() {
            order += 1;
            member.disk.repair = Some((
                order,
                if member.is_being_replaced() {
                    Step::Wait
                } else {
                    Step::Replace
                },
            ));
        }
    }
    put_newer_first(members);
}

/// Moves the disks with a newer state than their pool to the start of the order, the newest first.
/// A message names only the first disk.
fn put_newer_first(members: &mut [Member]) {
    if !members.iter().any(Member::is_newer) {
        return;
    }

    let mut repairs = Vec::new();
    for member in members {
        let is_newer = member.is_newer() && !member.is_apart();
        // A newer disk has no step of its own if it is a spare in use, or is being replaced.
        if is_newer {
            member.disk.repair.get_or_insert((0, Step::Replace));
        }
        if let Some((order, _)) = &mut member.disk.repair {
            repairs.push((Reverse(member.side), order));
        }
    }
    repairs.sort();
    for (place, (_, order)) in (1..).zip(repairs) {
        *order = place;
    }
}

/// ZFS does not look at a spare until it needs it.
fn correct_spare(pool: &mut Pool, member: &mut Member) {
    let state = match member.presence {
        Presence::Gone => VdevState::Removed,
        _ if member.earlier.fault => VdevState::Faulted,
        _ => return,
    };
    let mut idle = pool
        .spares
        .iter_mut()
        .filter(|spare| spare_state(spare) == Some(SpareState::Available));
    if let Some(stats) = idle
        .find(|spare| spare.guid == Some(member.disk.guid))
        .and_then(|spare| spare.stats.as_mut())
    {
        (stats.state, member.disk.state) = (Some(state), Some(state));
    }
}

/// Leaves a device out of the redundancy.
fn discount(vdev: &mut Vdev, guid: u64) {
    vdev.incomplete |= vdev.guid == Some(guid);
    vdev.children
        .iter_mut()
        .for_each(|child| discount(child, guid));
}
