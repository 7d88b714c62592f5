//! Evaluates the problems that `zpool status` reports, each one separately.
//!
//! `zpool status` prints only the first problem of its list (`check_status` in OpenZFS
//! `lib/libzfs/libzfs_status.c`), so a resilver hides a suspended pool and a damaged file hides a
//! failed disk. Here all are evaluated. A condition that cannot be evaluated is neither true nor
//! false.

use super::any;
use super::layout::VdevStats;
use super::model::{
    Aux, Condition, Pool, ScanFunction, ScanResult, Suspension, Vdev, VdevKind, VdevState,
};

#[cfg(test)]
mod tests;

/// Properties of the machine on which some conditions depend.
#[derive(Clone, Copy, Debug, Default)]
pub struct Surroundings<'a> {
    /// The features the module supports, in their short form (`large_dnode`); `None` if not known.
    pub module_features: Option<&'a [String]>,
    /// The machine's own host id; `None` if not known.
    pub hostid: Option<u64>,
}

/// The value of every condition: true, false or unknown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conditions {
    values: Vec<Option<bool>>,
}

/// Conditions with which `zpool status -x` still calls a pool healthy (`status_callback` in OpenZFS
/// `cmd/zpool/zpool_main.c`).
///
/// It reports blocks smaller than those of a device only if the pool was created without an
/// explicit `ashift`. That property cannot be read here, and such blocks only make a pool slow.
const HARMLESS: &[Condition] = &[
    Condition::VersionOlder,
    Condition::FeaturesDisabled,
    Condition::FeaturesIncompatible,
    Condition::NonnativeAshift,
];

/// Conditions that cannot always be evaluated. If they are unknown, the pool can still be healthy.
const NOT_ALWAYS_KNOWN: &[Condition] = &[Condition::HostidMismatch];

impl Conditions {
    /// Whether the condition is true; `None` if it is unknown.
    #[must_use]
    pub fn get(&self, condition: Condition) -> Option<bool> {
        self.values.get(condition as usize).copied().flatten()
    }

    /// Whether `zpool status -x` would call the pool healthy; `None` if that is unknown.
    #[must_use]
    pub fn healthy(&self) -> Option<bool> {
        let counted = || {
            Condition::ALL
                .iter()
                .filter(|condition| !HARMLESS.contains(condition))
        };
        if counted().any(|condition| self.get(*condition) == Some(true)) {
            return Some(false);
        }
        let known = counted().all(|one| self.get(*one).is_some() || NOT_ALWAYS_KNOWN.contains(one));
        known.then_some(true)
    }
}

/// Evaluates every condition.
#[must_use]
pub fn evaluate(pool: &Pool, around: Surroundings<'_>) -> Conditions {
    Conditions {
        values: Condition::ALL
            .iter()
            .map(|condition| holds(*condition, pool, around))
            .collect(),
    }
}

fn holds(condition: Condition, pool: &Pool, around: Surroundings<'_>) -> Option<bool> {
    match condition {
        Condition::MissingDevice => any_device(pool, |device| {
            Some(unopened_device(device)? && is_missing(device))
        }),
        Condition::CorruptLabel => any_device(pool, |device| {
            Some(unopened_device(device)? && !is_missing(device))
        }),
        Condition::FaultedDevice => {
            any_device(pool, |device| Some(device.state? == VdevState::Faulted))
        }
        Condition::DeviceErrors => any_device(pool, has_errors),
        Condition::OfflineDevice => {
            any_device(pool, |device| Some(device.state? == VdevState::Offline))
        }
        Condition::RemovedDevice => {
            any_device(pool, |device| Some(device.state? == VdevState::Removed))
        }
        Condition::Resilvering => with_tree(pool, pool.is_resilvering()),
        Condition::Rebuilding => with_tree(pool, rebuilding(pool)),
        Condition::ScrubRecommendedAfterRebuild => with_tree(pool, scrub_recommended(pool)),
        Condition::DataErrors => pool.data_errors.map(|count| count > 0),
        Condition::CorruptPool => unopened(pool, Aux::CorruptData),
        Condition::BadGuidSum => unopened(pool, Aux::BadGuidSum),
        Condition::SuspendedIo => Some(pool.suspended == Some(Suspension::Io)),
        Condition::SuspendedMmp => Some(pool.suspended == Some(Suspension::Multihost)),
        Condition::BadLog => unopened(pool, Aux::BadLog),
        Condition::VersionOlder => version_older(pool),
        Condition::VersionNewer => unopened(pool, Aux::VersionNewer),
        Condition::FeaturesDisabled => disabled(pool, around.module_features),
        Condition::FeaturesIncompatible => incompatible(pool),
        Condition::UnsupportedFeature => unopened(pool, Aux::UnsupportedFeature),
        Condition::HostidMismatch => hostid_mismatch(pool, around.hostid),
        Condition::NonnativeAshift => nonnative_ashift(pool),
        Condition::Errata => Some(pool.errata.unwrap_or(0) != 0),
    }
}

/// Whether `test` is true for one of the devices that `zpool status` checks: those of the tree and
/// the caches, not the spares. Devices that are being replaced do not count.
fn any_device(pool: &Pool, test: impl Fn(&VdevStats) -> Option<bool>) -> Option<bool> {
    let root = pool.root.as_ref()?;
    let mut devices = Vec::new();
    root.children
        .iter()
        .chain(&pool.caches)
        .for_each(|vdev| devices_below(vdev, &mut devices));
    any(devices
        .into_iter()
        .map(|device| test(device.stats.as_ref()?)))
}

fn devices_below<'p>(vdev: &'p Vdev, found: &mut Vec<&'p Vdev>) {
    match vdev.kind {
        VdevKind::Replacing => {}
        _ if vdev.children.is_empty() => found.push(vdev),
        _ => vdev
            .children
            .iter()
            .for_each(|child| devices_below(child, found)),
    }
}

fn unopened_device(device: &VdevStats) -> Option<bool> {
    device.state.map(|state| state == VdevState::CantOpen)
}

/// Whether a device that could not be opened is missing. Any other reason means that it is there.
/// Devices of a pool that failed to open at boot have no reason; they are missing, although
/// `zpool status` reports a corrupt label.
fn is_missing(device: &VdevStats) -> bool {
    matches!(device.aux, None | Some(Aux::OpenFailed))
}

fn has_errors(device: &VdevStats) -> Option<bool> {
    let counted = [
        device.read_errors,
        device.write_errors,
        device.checksum_errors,
    ];
    let degraded = device.state.map(|state| state == VdevState::Degraded);
    any(counted
        .into_iter()
        .map(|count| count.map(|count| count > 0))
        .chain([degraded]))
}

/// Whether the pool as a whole could not be opened for this reason.
fn unopened(pool: &Pool, reason: Aux) -> Option<bool> {
    let stats = pool.root.as_ref()?.stats.as_ref()?;
    Some(stats.state? == VdevState::CantOpen && stats.aux == Some(reason))
}

/// `value`, or unknown if the reply has no tree of devices.
fn with_tree(pool: &Pool, value: bool) -> Option<bool> {
    pool.root.as_ref().map(|_| value)
}

fn rebuilding(pool: &Pool) -> bool {
    pool.rebuilds()
        .any(|rebuild| rebuild.result == ScanResult::Running)
}

/// A rebuild copies data without verifying it, so a scrub is recommended until one has finished
/// after it. Only the last scan is known. If that is a resilver, there may have been a scrub before
/// it, and like `zpool` we recommend nothing.
fn scrub_recommended(pool: &Pool) -> bool {
    let ended = pool
        .rebuilds()
        .filter(|rebuild| rebuild.result == ScanResult::Finished)
        .filter_map(|rebuild| rebuild.end)
        .max();
    let Some(ended) = ended else { return false };
    match &pool.scan {
        None => true,
        Some(scan) => {
            scan.function == ScanFunction::Scrub
                && scan.result == ScanResult::Finished
                && scan.end.is_some_and(|end| end < ended)
        }
    }
}

fn hostid_mismatch(pool: &Pool, own: Option<u64>) -> Option<bool> {
    if unopened(pool, Aux::Active) == Some(true) {
        return Some(true);
    }
    match pool.hostid {
        None | Some(0) => Some(false),
        Some(theirs) => Some(theirs != own? && pool.activity? == 0),
    }
}

/// As in `zpool` for a pool whose `ashift` property is not set; the property cannot be read here.
/// Unlike in the other conditions, devices that are being replaced count.
fn nonnative_ashift(pool: &Pool) -> Option<bool> {
    let root = pool.root.as_ref()?;
    let devices = root
        .children
        .iter()
        .chain(&pool.caches)
        .flat_map(Vdev::walk)
        .filter(|vdev| vdev.children.is_empty());
    any(devices.map(|device| {
        let stats = device.stats.as_ref()?;
        Some(stats.configured_ashift? < stats.physical_ashift?)
    }))
}

/// `SPA_VERSION`: the version that has features instead of numbers.
const WITH_FEATURES: u64 = 5000;
/// The last version that was a number.
const LAST_NUMBERED: u64 = 28;
/// Features that `zpool upgrade` leaves alone (`ZFEATURE_FLAG_NO_UPGRADE`, 2.4).
const NOT_UPGRADED: &[&str] = &["dynamic_gang_header"];

/// The features that the `compatibility` property allows.
enum Compatibility {
    /// Every feature of the module.
    All,
    /// No features.
    Legacy,
    /// The features in a file, which is not read here.
    Listed,
}

fn compatibility(pool: &Pool) -> Compatibility {
    match pool.compatibility.as_deref() {
        None | Some("" | "off") => Compatibility::All,
        Some("legacy") => Compatibility::Legacy,
        Some(_) => Compatibility::Listed,
    }
}

/// Whether the pool has an old version that still works. Not if the `compatibility` property
/// requires it.
fn version_older(pool: &Pool) -> Option<bool> {
    let version = pool.version?;
    Some(
        (1..=LAST_NUMBERED).contains(&version)
            && !matches!(compatibility(pool), Compatibility::Legacy),
    )
}

/// Whether a feature of the module is not enabled in the pool.
fn disabled(pool: &Pool, module: Option<&[String]>) -> Option<bool> {
    if pool.version? < WITH_FEATURES {
        return Some(false);
    }
    match compatibility(pool) {
        Compatibility::Legacy => Some(false),
        Compatibility::Listed => None,
        Compatibility::All => {
            let enabled = pool.features.as_ref()?;
            let has = |short: &String| {
                enabled
                    .iter()
                    .any(|long| long.rsplit(':').next() == Some(short))
            };
            Some(
                module?
                    .iter()
                    .any(|short| !NOT_UPGRADED.contains(&short.as_str()) && !has(short)),
            )
        }
    }
}

/// Whether the pool has enabled a feature that its `compatibility` property does not allow.
fn incompatible(pool: &Pool) -> Option<bool> {
    if pool.version? < WITH_FEATURES {
        return Some(false);
    }
    match compatibility(pool) {
        Compatibility::All => Some(false),
        Compatibility::Legacy => pool.features.as_ref().map(|enabled| !enabled.is_empty()),
        Compatibility::Listed => None,
    }
}
