//! A course that depends only on its seed. Each seed has the same 30 events, in another order and
//! on other nodes.

use std::ops::{Range, RangeInclusive};

use gjallarhorn_rig::dice::Dice;

use crate::home_cluster::course::{Course, Health, MINUTE, Scene, What};

const NODES: u8 = 5;
/// By then Prometheus has seen a healthy cluster.
const FIRST: u64 = 3 * MINUTE;
/// The minutes for which a node is sick: the stack's rules wait for 15.
const SICK: u64 = 19;
const UPGRADE_STEP: u64 = 100;

/// Each scene, its minutes, and whether it has a maintenance. The long ones come first.
const LONG: [(What, u64, bool); 6] = [
    // The stack's rules about disks wait for 30 minutes.
    (What::Is(Health::Full), 33, false),
    (What::Is(Health::Off), SICK, false),
    (What::Is(Health::Off), SICK, true),
    (What::Is(Health::Drained), SICK, false),
    (What::Is(Health::Drained), SICK, true),
    (What::Crashing, SICK, false),
];
const SHORT: [(What, u64, bool); 11] = [
    (What::LostDisk, 6, false),
    (What::LostDisk, 6, false),
    (What::AtLimit, 6, false),
    (What::AtLimit, 6, false),
    (What::Reboot, 2, false),
    (What::Reboot, 2, false),
    (What::Reboot, 2, true),
    (What::NewExporters, 0, false),
    (What::NewExporters, 0, false),
    (What::NewRouter, 0, false),
    (What::NewStateMetrics, 0, false),
];

pub(super) fn seeded(seed: u64) -> Course {
    let mut dice = Dice::new(seed);
    // The test runs in real time, so it takes the shortest of some arrangements.
    let mut course = arrange(&mut dice);
    for _ in 0..50 {
        let other = arrange(&mut dice);
        if other.end() < course.end() {
            course = other;
        }
    }
    // The judge ends a fault in the order of time.
    course.scenes.sort_by_key(|scene| scene.time.start);
    // Nobody upgrades a sick cluster.
    let mut start = course.end() + 3 * MINUTE;
    for node in [2, 3, 4, 5, 1] {
        course.scenes.push(Scene {
            node,
            what: What::Upgrade,
            time: start..start + UPGRADE_STEP - 20,
            has_maintenance: true,
        });
        start += UPGRADE_STEP;
    }
    course
}

fn arrange(dice: &mut Dice) -> Course {
    let mut course = of(Vec::new());
    let mut long = LONG.to_vec();
    long[1..].rotate_left(dice.below(5) as usize);
    for (cards, span) in [(&long[..], 4 * MINUTE), (&SHORT, 45 * MINUTE)] {
        for card in cards {
            let earliest = FIRST + dice.below(span);
            place(&mut course, dice, *card, earliest);
        }
    }
    course
}

/// A node is off. Meanwhile the pool loses a disk, an app is killed, and the programs get new pods.
pub(super) fn short() -> Course {
    let scene = |node, what, time| Scene {
        node,
        what,
        time,
        has_maintenance: false,
    };
    of(vec![
        scene(4, What::Is(Health::Off), MINUTE..15 * MINUTE),
        scene(NODES, What::LostDisk, 2 * MINUTE..8 * MINUTE),
        scene(2, What::AtLimit, 3 * MINUTE..9 * MINUTE),
        scene(1, What::NewExporters, 5 * MINUTE..5 * MINUTE),
        scene(1, What::NewRouter, 7 * MINUTE..7 * MINUTE),
    ])
}

/// These nodes lose their power for 14 minutes.
pub(super) fn off(nodes: RangeInclusive<u8>) -> Course {
    let scene = |node| Scene {
        node,
        what: What::Is(Health::Off),
        time: FIRST..FIRST + 14 * MINUTE,
        has_maintenance: false,
    };
    of(nodes.map(scene).collect())
}

fn of(scenes: Vec<Scene>) -> Course {
    Course {
        nodes: NODES,
        members: NODES,
        scenes,
    }
}

/// Adds a scene at the first time at which a node has room for it.
fn place(course: &mut Course, dice: &mut Dice, card: (What, u64, bool), earliest: u64) {
    let (what, minutes, has_maintenance) = card;
    let mut start = earliest;
    loop {
        let node = match what {
            What::LostDisk => NODES,
            What::NewExporters | What::NewRouter | What::NewStateMetrics => 1,
            _ => 2 + dice.below(4) as u8,
        };
        let scene = Scene {
            node,
            what,
            time: start..start + minutes * MINUTE,
            has_maintenance,
        };
        if fits(course, &scene) {
            return course.scenes.push(scene);
        }
        start += 7;
    }
}

fn fits(course: &Course, new: &Scene) -> bool {
    let beside: Vec<&Scene> = course
        .scenes
        .iter()
        .filter(|old| overlap(&with_recovery(old), &with_recovery(new)))
        .collect();
    if beside
        .iter()
        .any(|old| old.node == new.node && !may_share_node(old, new))
    {
        return false;
    }
    // A second kill while the alert about the first one is open is no news.
    let is_same = |old: &Scene| old.node == new.node && old.what == new.what;
    if new.what == What::AtLimit && course.scenes.iter().any(is_same) {
        return false;
    }
    let off: Vec<&&Scene> = beside.iter().filter(|old| is_off(old)).collect();
    match off[..] {
        _ if !is_off(new) => true,
        [] => true,
        // A person reboots a node once dqlite has replaced the one that is off.
        [old] => new.what == What::Reboot && new.time.start > old.time.start + 5 * MINUTE,
        _ => false,
    }
}

/// A pool may lose a disk while its exporter runs, unless nothing about its node may ring.
fn may_share_node(one: &Scene, other: &Scene) -> bool {
    let allows_disk =
        |scene: &Scene| !is_off(scene) && !scene.has_maintenance && scene.what != What::LostDisk;
    one.node == 1
        || (one.what == What::LostDisk && allows_disk(other))
        || (other.what == What::LostDisk && allows_disk(one))
}

fn is_off(scene: &Scene) -> bool {
    matches!(scene.what, What::Is(Health::Off) | What::Reboot)
}

/// Until the alerts about a scene have ended.
fn with_recovery(scene: &Scene) -> Range<u64> {
    let end = scene.maintenance().map_or(0, |time| time.end);
    scene.time.start..end.max(scene.time.end + 5 * MINUTE)
}

fn overlap(one: &Range<u64>, other: &Range<u64>) -> bool {
    one.start < other.end && other.start < one.end
}
