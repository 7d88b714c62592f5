//! Pure: what backups are, when the next one is expected, and what that makes of each item.
//!
//! Start at [`Reading`], which every source returns. [`Status`] says when a backup is good, and
//! when the next is overdue. Whether one is lost or only not visible is decided in
//! [`crate::state`].

pub(crate) mod asset;
mod backup;
mod baseline;
pub(crate) mod content;
pub(crate) mod coverage;
mod excludes;
mod history;
pub(crate) mod original;
pub(crate) mod part;
pub(crate) mod read_back;
mod reading;
mod record;
pub(crate) mod schedule;
mod status;
pub(crate) mod volumes;

pub(crate) use asset::{AssetCopy, Assets, Needed, Place};
pub use backup::{Backup, Item, Outcome};
pub(crate) use backup::{ExitCodes, Part, Parts};
pub(crate) use baseline::Comparison;
pub use content::Storage;
pub(crate) use content::{Content, Folders, Held};
pub use excludes::Excludes;
pub(crate) use history::Disk;
pub(crate) use part::PartState;
pub(crate) use reading::Gone;
pub use reading::Reading;
pub(crate) use record::{Ended, Record};
pub use schedule::Schedule;
pub use status::{Expectation, Status};

/// Clocks may differ by so much. A backup that is dated further ahead does not count until that
/// time.
pub(crate) const FAST_CLOCK: jiff::SignedDuration = jiff::SignedDuration::from_mins(10);

/// The same moment in the model's type, which knows calendars.
#[must_use]
pub(crate) fn utc(now: gjallarhorn_service::Timestamp) -> jiff::Timestamp {
    i64::try_from(now.unix.as_secs())
        .ok()
        .and_then(|seconds| jiff::Timestamp::from_second(seconds).ok())
        .unwrap_or_default()
}
