//! Decides which devices of a pool need attention, in which order, and what to do about each.
//!
//! The first step raises the redundancy of the weakest vdev that has lost some. A disk whose place
//! a spare has taken comes last, because replacing it raises nothing.

use super::model::{Pool, Vdev, VdevKind, VdevState};
use super::redundancy::{complete, holds_data, of_top};

#[cfg(test)]
mod tests;

/// What to do about a device. Within equally weak vdevs, the steps are taken in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    /// Its vdev has too few devices left for a resilver, so it has to come back.
    Reconnect,
    /// It has failed, or ZFS has marked it as degraded.
    Replace,
    /// Somebody took it offline.
    Online,
    /// It or its replacement is being resilvered.
    Wait,
    /// It has failed, and a spare has all its data.
    Spared,
}

/// A device that needs attention.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Repair<'p> {
    /// The device.
    pub device: &'p Vdev,
    /// What to do.
    pub step: Step,
}

/// What a fault means for the pool, the worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Effect {
    /// A vdev for data has lost redundancy.
    Lost,
    /// The device still has its data, but makes errors.
    Errors,
    /// A log has lost a device.
    Log,
    /// A spare has taken over.
    Nothing,
}

/// The data and log devices that need attention, the most urgent first. There is one for each place
/// in a vdev.
#[must_use]
pub fn order(pool: &Pool) -> Vec<Repair<'_>> {
    let mut found = Vec::new();
    for top in pool.tops() {
        let remaining = of_top(top).map_or(i64::MAX, |redundancy| redundancy.remaining);
        let is_group = matches!(
            top.kind,
            VdevKind::Mirror | VdevKind::Raidz(_) | VdevKind::Draid(_)
        );
        for place in if is_group {
            &top.children
        } else {
            std::slice::from_ref(top)
        } {
            let Some(mut repair) = of_place(place) else {
                continue;
            };
            let is_lost = complete(place) == Some(false);
            if is_lost && remaining < 0 && holds_data(top) && repair.step == Step::Replace {
                repair.step = Step::Reconnect;
            }
            let effect = match repair.step {
                Step::Spared => Effect::Nothing,
                _ if !holds_data(top) => Effect::Log,
                _ if is_lost => Effect::Lost,
                _ => Effect::Errors,
            };
            found.push(((effect, remaining, repair.step), repair));
        }
    }
    found.sort_by_key(|(urgency, _)| *urgency);
    found.into_iter().map(|(_, repair)| repair).collect()
}

/// What to do about one side of a mirror or one column of a raidz: a device, or a device with its
/// spares and replacements.
fn of_place(place: &Vdev) -> Option<Repair<'_>> {
    let devices = || place.walk().filter(|vdev| vdev.is_leaf());
    let is_filling = |device: &Vdev| device.serves() == Some(true) && device.incomplete;
    let is_sound = |device: &Vdev| device.state() == Some(VdevState::Online);
    let own = own_device(place)?;
    let step = if is_sound(own) && !own.incomplete || own.serves().is_none() {
        return None;
    } else if is_sound(own) {
        // A disk that only makes a mirror wider, or replaces one that works, repairs nothing.
        if own.attached && (place.is_leaf() || devices().all(is_sound)) {
            return None;
        }
        Step::Wait
    } else if place.kind == VdevKind::Sparing
        && place
            .children
            .iter()
            .skip(1)
            .any(|spare| is_sound(spare) && !spare.incomplete)
    {
        Step::Spared
    } else if devices().any(is_filling) {
        Step::Wait
    } else if own.state() == Some(VdevState::Offline) {
        Step::Online
    } else {
        Step::Replace
    };
    Some(Repair { device: own, step })
}

/// The device that is meant to stay in a place: the newest replacement, and not the spare.
fn own_device(place: &Vdev) -> Option<&Vdev> {
    match place.kind {
        VdevKind::Sparing => own_device(place.children.first()?),
        VdevKind::Replacing => own_device(place.children.last()?),
        _ => place.is_leaf().then_some(place),
    }
}
