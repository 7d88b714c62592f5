//! Makes samples of what was read. A missing value gives no sample.

use std::collections::BTreeSet;

use gjallarhorn_metrics::Snapshot;

use crate::families::{
    CERTIFICATE_EXPIRY, ECC_REPORTED, FILESYSTEM_ERRORS, FILESYSTEM_INFO, FILESYSTEM_LAST_ERROR,
    LOGIN_ONLY, PROBE_DURATION, PROBE_SUCCESS, UPS_CHARGE, UPS_LOAD, UPS_RUNTIME, UPS_STATUS,
    UPS_UP, WEBSITE_STATUS,
};
use crate::labels::Flag;
use crate::parse::nut::Ups;
use crate::source::filesystems::Filesystem;
use crate::source::network::Probe;

/// The largest number of series of one source.
const SERIES_LIMIT: usize = 5000;

/// The errors of file systems, and the mount points of these devices.
pub(crate) fn filesystems(filesystems: &[Filesystem], mount_points: &[(&str, String)]) -> Snapshot {
    let mut samples = Snapshot::builder(SERIES_LIMIT);
    for Filesystem {
        device,
        errors,
        last_error,
    } in filesystems
    {
        samples.push(&FILESYSTEM_ERRORS, [device], *errors);
        samples.push_some(&FILESYSTEM_LAST_ERROR, [device], *last_error);
    }
    for (device, point) in mount_points {
        samples.push(&FILESYSTEM_INFO, [*device, point], true);
    }
    samples.finish()
}

/// Whether errors of the memory are reported.
#[must_use]
pub(crate) fn memory(is_reported: Option<bool>) -> Snapshot {
    let mut samples = Snapshot::builder(SERIES_LIMIT);
    samples.push_some(&ECC_REPORTED, [], is_reported);
    samples.finish()
}

/// A UPS; `None` if it cannot be read.
#[must_use]
pub(crate) fn ups(name: &str, ups: Option<&Ups>) -> Snapshot {
    let mut samples = Snapshot::builder(SERIES_LIMIT);
    samples.push(&UPS_UP, [name], ups.is_some());
    let Some(ups) = ups else {
        return samples.finish();
    };
    Flag::ALL
        .iter()
        .for_each(|flag| samples.push(&UPS_STATUS, [name, flag.word()], ups.status.contains(flag)));
    samples.push_some(&UPS_CHARGE, [name], ups.charge);
    samples.push_some(&UPS_RUNTIME, [name], ups.runtime);
    samples.push_some(&UPS_LOAD, [name], ups.load);
    samples.finish()
}

/// The outcome of probes. Those of one target, such as `http://` and `https://` of one host, have
/// one series, and it shows the worst of them: one that fails, else a login, else the slowest.
#[must_use]
pub(crate) fn probes(probes: &[Probe]) -> Snapshot {
    let mut samples = Snapshot::builder(SERIES_LIMIT);
    let mut seen = BTreeSet::new();
    for Probe { layer, target, .. } in probes {
        if !seen.insert((layer.word(), target)) {
            continue;
        }
        let is_same = |probe: &&Probe| probe.layer == *layer && probe.target == *target;
        let all = || probes.iter().filter(is_same);
        let badness = |probe: &&Probe| {
            let took = probe.outcome.as_ref().ok().copied();
            (took.is_none(), probe.is_login, took)
        };
        let Some(worst) = all().max_by_key(badness) else {
            continue;
        };

        if worst.is_login {
            samples.push(&LOGIN_ONLY, [target], true);
        } else {
            let took = worst.outcome.as_ref().ok().copied();
            samples.push(&PROBE_SUCCESS, [layer.word(), target], took.is_some());
            samples.push_some(&PROBE_DURATION, [layer.word(), target], took);
        }
        samples.push_some(&WEBSITE_STATUS, [target], worst.status.map(u64::from));
        let expiry = all().filter_map(|probe| probe.expiry).min();
        samples.push_some(&CERTIFICATE_EXPIRY, [target], expiry);
    }
    samples.finish()
}
