//! Calculates how many more disks of a pool can fail before data is lost.
//!
//! A device counts only if it works *and* has all its data. A spare or another replacement for a
//! failed device protects nothing until its resilver has finished.

use super::any;
use super::model::{Class, Pool, Vdev, VdevKind, VdevState};

#[cfg(test)]
mod tests;

/// The redundancy of a vdev or a pool.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Redundancy {
    /// The number of devices that can still fail before data is lost; -1 if data is already
    /// unavailable.
    pub remaining: i64,
    /// The number of devices that can fail when all devices work.
    pub designed: i64,
}

/// The redundancy of a pool: the minimum of its top-level vdevs for data. Logs, caches and spares
/// do not count: without a log at most the last seconds of synchronous writes are lost, without the
/// others nothing.
///
/// `None` if the redundancy of one of them is unknown. The data of a suspended pool is unavailable,
/// although the kernel still reports its devices as online.
#[must_use]
pub fn of_pool(pool: &Pool) -> Option<Redundancy> {
    let each = pool.tops().iter().filter(|top| holds_data(top)).map(of_top);
    let weakest = each.reduce(|a, b| {
        let (a, b) = (a?, b?);
        Some(Redundancy {
            remaining: a.remaining.min(b.remaining),
            designed: a.designed.min(b.designed),
        })
    })??;
    let remaining = if pool.suspended.is_some() {
        -1
    } else {
        weakest.remaining
    };
    Some(Redundancy {
        remaining,
        ..weakest
    })
}

/// True for a top-level vdev that the pool needs to work.
#[must_use]
pub fn holds_data(top: &Vdev) -> bool {
    matches!(top.class, Class::Normal | Class::Special | Class::Dedup) && top.kind != VdevKind::Gone
}

/// The redundancy of a top-level vdev of any class; `None` if it is unknown or the vdev was
/// removed.
#[must_use]
pub fn of_top(top: &Vdev) -> Option<Redundancy> {
    if top.children.is_empty()
        && matches!(
            top.kind,
            VdevKind::Mirror | VdevKind::Raidz(_) | VdevKind::Draid(_)
        )
    {
        return None; // A truncated reply: nothing is known about the devices of this group.
    }
    let (counted, designed) = match top.kind {
        VdevKind::Mirror => {
            let complete = count(&top.children, true)?;
            // A disk that makes the mirror wider has not protected anything yet, so nothing was
            // lost.
            let sides = top
                .children
                .iter()
                .filter(|side| !(side.attached && side.serves() == Some(true)))
                .count();
            (complete.saturating_sub(1), as_count(sides.max(1)) - 1)
        }
        VdevKind::Raidz(parity) | VdevKind::Draid(parity) => {
            let parity = i64::try_from(parity?).ok()?;
            (parity.saturating_sub(count(&top.children, false)?), parity)
        }
        VdevKind::Disk
        | VdevKind::File
        | VdevKind::DistributedSpare
        | VdevKind::Replacing
        | VdevKind::Sparing => (if complete(top)? { 0 } else { -1 }, 0),
        VdevKind::Missing => {
            return Some(Redundancy {
                remaining: -1,
                designed: 0,
            });
        }
        VdevKind::Root | VdevKind::Gone | VdevKind::Other => return None,
    };
    Some(Redundancy {
        remaining: bounded_by_state(counted, top.state()),
        designed,
    })
}

/// The devices of data and log vdevs that do not work. A device whose replacement already works is
/// not included.
#[must_use]
pub fn damaged(pool: &Pool) -> Vec<&Vdev> {
    let mut found = Vec::new();
    pool.tops()
        .iter()
        .for_each(|top| damaged_below(top, &mut found));
    found
}

fn damaged_below<'p>(vdev: &'p Vdev, found: &mut Vec<&'p Vdev>) {
    let replaced = vdev.kind == VdevKind::Replacing
        && vdev.children.last().and_then(Vdev::serves) == Some(true);
    let children = if replaced {
        vdev.children.last().map_or(&[][..], std::slice::from_ref)
    } else {
        &vdev.children
    };
    if vdev.is_leaf() && vdev.serves() == Some(false) {
        found.push(vdev);
    }
    children
        .iter()
        .for_each(|child| damaged_below(child, found));
}

/// Corrects the count by the state that the kernel reports: a vdev may still work with devices that
/// we count as incomplete, and the kernel knows of damage that the count does not include.
fn bounded_by_state(counted: i64, state: Option<VdevState>) -> i64 {
    match state {
        Some(VdevState::Online | VdevState::Degraded) => counted.max(0),
        Some(
            VdevState::Closed
            | VdevState::Offline
            | VdevState::Removed
            | VdevState::CantOpen
            | VdevState::Faulted,
        ) => -1,
        Some(VdevState::Unknown) | None => counted.max(-1),
    }
}

/// The number of children whose completeness is `wanted`.
fn count(children: &[Vdev], wanted: bool) -> Option<i64> {
    children.iter().try_fold(0, |sum, child| {
        Some(sum + i64::from(complete(child)? == wanted))
    })
}

/// Whether a vdev works and has all its data; `None` if that is unknown.
pub(super) fn complete(vdev: &Vdev) -> Option<bool> {
    match vdev.kind {
        VdevKind::Mirror | VdevKind::Replacing | VdevKind::Sparing => {
            any(vdev.children.iter().map(complete))
        }
        VdevKind::Missing => Some(false),
        _ => vdev.serves().map(|serves| serves && !vdev.incomplete),
    }
}

fn as_count(len: usize) -> i64 {
    i64::try_from(len).unwrap_or(i64::MAX)
}
