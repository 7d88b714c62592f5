//! The arrays of Linux' software RAID, from `/sys/block` (Documentation/admin-guide/md.rst of the
//! kernel).

use gjallarhorn_host::root::{Entry, Root};
use gjallarhorn_metrics::Snapshot;
use gjallarhorn_service::Failure;

use super::families::MISSING_MEMBERS;
use super::{SERIES_LIMIT, parsed};

pub(super) struct Array {
    pub(super) name: String,
    /// The members that have failed, are gone, or are still being filled.
    pub(super) missing: u32,
}

pub(super) fn read(root: &Root) -> Result<Vec<Array>, Failure> {
    let mut arrays = Vec::new();
    for name in root.list("sys/block")? {
        // Only an array that runs and has redundancy has this file.
        let path = format!("sys/block/{name}/md/degraded");
        if name.starts_with("md") && root.entry(&path)? != Entry::Absent {
            let missing = parsed(root, &path, |text| text.trim().parse().ok())?;
            arrays.push(Array { name, missing });
        }
    }
    Ok(arrays)
}

pub(super) fn samples(arrays: &[Array]) -> Snapshot {
    let mut samples = Snapshot::builder(SERIES_LIMIT);
    for array in arrays {
        samples.push(&MISSING_MEMBERS, [&array.name], u64::from(array.missing));
    }
    samples.finish()
}
