//! The errors that ECC memory has found, from `/sys/devices/system/edac/mc`
//! (Documentation/ABI/testing/sysfs-devices-edac of the kernel).

use gjallarhorn_host::root::Root;
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::Failure;

use super::families::{CORRECTED, UNCORRECTED};
use super::{SERIES_LIMIT, parsed};

const DIRECTORY: &str = "sys/devices/system/edac/mc";

/// Since the boot, of all memory controllers together.
#[derive(Clone, Copy, Default)]
pub(super) struct MemoryErrors {
    pub(super) corrected: u64,
    pub(super) uncorrected: u64,
}

/// `None` without a controller. One that cannot be read fails all, because a smaller sum would look
/// like a reboot, and its return like new errors.
pub(super) fn read(root: &Root) -> Result<Option<MemoryErrors>, Failure> {
    let mut sums: Option<MemoryErrors> = None;
    for controller in root.list(DIRECTORY)? {
        if !controller.starts_with("mc") {
            continue;
        }
        let sums = sums.get_or_insert_default();
        sums.corrected += count(root, &controller, "ce_count")?;
        sums.uncorrected += count(root, &controller, "ue_count")?;
    }
    Ok(sums)
}

fn count(root: &Root, controller: &str, file: &str) -> Result<u64, Failure> {
    let path = format!("{DIRECTORY}/{controller}/{file}");
    parsed(root, &path, |text| text.trim().parse::<u32>().ok()).map(u64::from)
}

pub(super) fn samples(errors: Option<MemoryErrors>) -> Snapshot {
    let mut samples = Snapshot::builder(SERIES_LIMIT);
    if let Some(errors) = errors {
        samples.push(&CORRECTED, [], errors.corrected);
        samples.push(&UNCORRECTED, [], errors.uncorrected);
    }
    samples.finish()
}
