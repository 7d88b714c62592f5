//! The items of backups that have no good one, for the wall and the weekly report.

/// They have never had one.
pub(crate) const NONE_YET: &str = "backup_last_success_timestamp_seconds == 0 \
    unless on (job, instance, target, item) backup_lost_total > 0";

/// Their newest backup cannot be looked into.
pub(crate) const NOT_KNOWN: &str = "backup_not_known_timestamp_seconds";

/// Their good ones were deleted.
pub(crate) const LOST: &str = "backup_last_success_timestamp_seconds == 0 \
    and on (job, instance, target, item) backup_lost_total > 0";
