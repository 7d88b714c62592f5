//! How a person clears the record of a disk. `zpool clear` leaves no trace if the counters of ZFS
//! are already 0, so a file in the state folder stands for it.

use std::path::Path;
use std::time::UNIX_EPOCH;

use crate::history::History;

/// The devices whose file `clear-GUID` in `folder` was touched since ZFS last forgot something
/// about them. Blocks.
pub(crate) fn requested(folder: &Path, history: &History) -> Vec<u64> {
    let touched = |guid: u64| {
        let time = folder
            .join(format!("clear-{guid}"))
            .metadata()
            .ok()?
            .modified()
            .ok()?;
        Some(time.duration_since(UNIX_EPOCH).ok()?.as_secs())
    };
    history
        .troubled()
        .filter(|(guid, since)| touched(*guid) >= Some(*since))
        .map(|(guid, _)| guid)
        .collect()
}
