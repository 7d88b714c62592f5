//! Makes samples from the values that were read. Pure functions.
//!
//! If a value could not be read, there is no sample: the check has neither passed nor failed.

mod checks;

use gjallarhorn_metrics::{Snapshot, SnapshotBuilder};

pub(crate) use checks::HostState;
pub(crate) use checks::evaluate;

use crate::families as f;
use crate::labels::Check;
use crate::parse::swaps::Swaps;
use crate::swap_causes::{Cause, activated_by};

#[cfg(test)]
mod tests;

/// The largest number of series. Further ones are counted in `gjallarhorn_series_dropped`. The
/// kernel allows 32 swap devices.
const SERIES_LIMIT: usize = 1000;

/// The samples about the current swap. `activations` is how often it was turned on since the start.
#[must_use]
pub(crate) fn swap(seen: &HostState<'_>, activations: Option<u64>, ignored: &[Check]) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    checks(
        seen,
        |check| check == Check::SwapOff && !ignored.contains(&check),
        &mut out,
    );
    if let Some(swaps) = seen.swaps {
        devices(swaps, seen.causes, &mut out);
    }
    out.push_some(&f::SWAP_ACTIVATIONS, [], activations);
    out.finish()
}

/// The samples about everything else.
#[must_use]
pub(crate) fn host(seen: &HostState<'_>, ignored: &[Check]) -> Snapshot {
    let mut out = Snapshot::builder(SERIES_LIMIT);
    checks(
        seen,
        |check| check != Check::SwapOff && !ignored.contains(&check),
        &mut out,
    );
    for cause in seen.causes.iter().flat_map(|causes| &causes.found) {
        let labels = [
            cause.by.word(),
            cause.activates.device().unwrap_or_default(),
            &cause.file,
        ];
        out.push(&f::SWAP_AT_BOOT, labels, 1_u64);
    }
    out.push_some(&f::BOOT_TIMESTAMP, [], seen.boot_time);
    info(seen, &mut out);
    out.finish()
}

fn checks(seen: &HostState<'_>, is_wanted: impl Fn(Check) -> bool, out: &mut SnapshotBuilder) {
    for (check, conforms) in evaluate(seen)
        .into_iter()
        .filter(|(check, _)| is_wanted(*check))
    {
        out.push_some(&f::OK, [check.word()], conforms);
    }
}

/// The causes that will turn swap on at the next boot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Causes {
    /// The causes that were found.
    pub found: Vec<Cause>,
    /// Whether all possible causes could be checked.
    pub complete: bool,
}

fn devices(swaps: &Swaps, causes: Option<&Causes>, out: &mut SnapshotBuilder) {
    for device in &swaps.devices {
        let labels = [device.path.as_str(), device.kind.word()];
        out.push(&f::SWAP_SIZE_BYTES, labels, device.size);
        out.push(&f::SWAP_USED_BYTES, labels, device.used);
        let Some(causes) = causes else { continue };
        let by = activated_by(device, causes.found.iter()).map(crate::labels::Restorer::word);
        // The cause is only reported as unknown if all possible ones were checked.
        if let Some(by) = by.or(causes.complete.then_some(f::UNKNOWN)) {
            out.push(&f::SWAP_DEVICE_INFO, [labels[0], labels[1], by], 1_u64);
        }
    }
}

fn info(seen: &HostState<'_>, out: &mut SnapshotBuilder) {
    let node = seen.node_name();
    let page_size = seen.page_size.map(|bytes| bytes.to_string());
    let labels = [
        seen.hostname.unwrap_or_default(),
        seen.etc_hostname.unwrap_or_default(),
        node.as_deref().unwrap_or_default(),
        page_size.as_deref().unwrap_or_default(),
        seen.machine_id_hash.unwrap_or_default(),
    ];
    if labels.iter().any(|value| !value.is_empty()) {
        out.push(&f::INFO, labels, 1_u64);
    }
}
