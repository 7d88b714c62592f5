//! Pure: what backups are, when the next one is expected, and what that makes of each item.

pub mod asset;
pub mod backup;
pub mod baseline;
pub mod content;
pub mod coverage;
pub mod excludes;
pub mod original;
pub mod part;
pub mod read_back;
pub mod record;
pub mod schedule;
pub mod status;
pub mod volumes;

pub use asset::{AssetCopy, Assets, Needed, Place};
pub use backup::{Backup, Gone, Item, Outcome, Reading};
pub use baseline::{Baseline, Comparison};
pub use content::{Content, Folders, Held, Storage};
pub use excludes::Excludes;
pub use part::{Part, PartState, Parts};
pub use record::{Ended, Record};
pub use schedule::Schedule;
pub use status::{Expectation, Status};

/// Clocks may differ by so much. A backup that is dated further ahead does not count until that
/// time.
pub(crate) const FAST_CLOCK: jiff::SignedDuration = jiff::SignedDuration::from_mins(10);

/// The same moment in the model's type, which knows calendars.
#[must_use]
pub fn utc(now: gjallarhorn_service::Timestamp) -> jiff::Timestamp {
    i64::try_from(now.unix.as_secs())
        .ok()
        .and_then(|seconds| jiff::Timestamp::from_second(seconds).ok())
        .unwrap_or_default()
}
