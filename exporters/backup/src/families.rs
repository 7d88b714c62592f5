//! The family table of the backup role: every name, help, type, unit and label it can say.
//!
//! Times of backups are shown as long as they are known: an old time is old on its face. What only
//! holds at the moment of a reading (a running backup, free space, locks) disappears when the
//! source cannot be read.

use gjallarhorn_metrics::{families, label_values};

use crate::model::coverage::{DataType, Location, Reason, State};
use crate::model::read_back::Progress;
use crate::model::{Outcome, PartState, Place};
use crate::tools::{KINDS, Method};

label_values! {
    /// The series of an item by how much they are needed. Those of the last class are left out
    /// first.
    pub enum Class {
        /// What tells that a backup is overdue.
        Deadlines = "deadlines",
        /// What the other essential alerts read.
        Alerts = "alerts",
        /// The rest.
        Details = "details",
    }
}

families! {
    /// 1 for each target of the configuration: the kind of its source, how it is known when a
    /// backup was made (noted by the tool, or only the time of a file, which a copy changes), and
    /// where its backups are.
    pub TARGET_INFO = gauge "backup_target_info" None [target, kind: KINDS, method: Method::WORDS, location];
    /// When the newest good backup was complete: one that the tool calls a success, that is not
    /// empty and has not lost over 99 % of its size. 0 if there is none. No series while that
    /// is not known.
    pub LAST_SUCCESS = gauge "backup_last_success_timestamp_seconds" Seconds [target, item];
    /// When something was last written that cannot be looked into: a restic repository without its
    /// password, or a dated folder that cannot be listed. No good backup is newer, so the deadline
    /// counts from then. No series otherwise.
    pub NOT_KNOWN = gauge "backup_not_known_timestamp_seconds" Seconds [target, item];
    /// When the last good backup was complete, if its job has overwritten it with a bad one and no
    /// other is left. No series otherwise.
    pub OVERWRITTEN = gauge "backup_overwritten_timestamp_seconds" Seconds [target, item];
    /// The moment that a restore of the newest good backup brings back: when the backup started.
    pub LAST_SUCCESS_START = gauge "backup_last_success_start_timestamp_seconds" Seconds [target, item];
    /// If no newer good backup is complete by then, it is overdue. From the schedule, the usual
    /// duration and the grace time. No series for backups that are made by hand.
    pub DEADLINE = gauge "backup_deadline_timestamp_seconds" Seconds [target, item];
    /// Time from one expected backup to the next.
    pub INTERVAL = gauge "backup_expected_interval_seconds" Seconds [target, item];
    /// Since when backups are expected: when the exporter first read this target or item.
    pub FIRST_SEEN = gauge "backup_first_seen_timestamp_seconds" Seconds [target, item];
    /// How often the newest good backup was gone at the next reading: deleted, or the repository
    /// was replaced. One that its job has overwritten does not count.
    pub LOST = counter "backup_lost_total" None [target, item];
    /// How far back the backups reached, of which all or all but the last few disappeared at once.
    /// It is 0 again after a week, or when they are back.
    pub HISTORY_LOST = gauge "backup_history_lost_seconds" Seconds [target, item];
    /// 1 if the schedule is switched off in the source (a suspended CronJob, a paused Velero
    /// schedule).
    pub PAUSED = gauge "backup_paused" None [target, item];
    /// 1 for each volume or folder that had data in a good backup, with how it is in the newest
    /// good one.
    pub PART = gauge "backup_part_state" None [target, item, part, state: PartState::WORDS];
    /// 1 for each volume that the newest backup failed to copy (Velero).
    pub PART_FAILED = gauge "backup_part_failed" None [target, item, part];
    /// Since when the schedule or the original of an item is gone. Shown for 30 days; the item has
    /// no other series.
    pub REMOVED = gauge "backup_removed_timestamp_seconds" Seconds [target, item];
    /// The last good backup of an item that is not watched any more, or 0: `retired` names it, or
    /// it is older than `forget-after`. The item has no other series.
    pub FORGOTTEN = gauge "backup_forgotten_timestamp_seconds" Seconds [target, item, reason: &["retired", "old"]];

    /// When the newest backup was complete or failed, good or not.
    pub LAST_ATTEMPT = gauge "backup_last_attempt_timestamp_seconds" Seconds [target, item];
    /// How the newest backup ended: one series for each outcome.
    pub LAST_RESULT = gauge "backup_last_result" None [target, item, result: Outcome::WORDS];
    /// The exit code of the newest backup, if its job has reported one.
    pub LAST_EXIT_CODE = gauge "backup_last_exit_code" None [target, item];
    /// Bytes that a restore of the newest backup would write.
    pub LAST_SIZE = gauge "backup_last_size_bytes" Bytes [target, item];
    /// Files in the newest backup.
    pub LAST_FILES = gauge "backup_last_files" None [target, item];
    /// Bytes that were new in the newest backup.
    pub LAST_ADDED = gauge "backup_last_added_bytes" Bytes [target, item];
    /// Files or volumes that the newest backup could not read.
    pub LAST_ERRORS = gauge "backup_last_errors" None [target, item];
    /// How long the newest backup took.
    pub LAST_DURATION = gauge "backup_last_duration_seconds" Seconds [target, item];
    /// Median size of up to seven good backups before the newest one.
    pub USUAL_SIZE = gauge "backup_usual_size_bytes" Bytes [target, item];
    /// Median number of files of up to seven good backups before the newest one.
    pub USUAL_FILES = gauge "backup_usual_files" None [target, item];
    /// Median duration of up to seven good backups before the newest one.
    pub USUAL_DURATION = gauge "backup_usual_duration_seconds" Seconds [target, item];

    /// Backups that something can be restored from.
    pub SNAPSHOTS = gauge "backup_snapshots" None [target, item];
    /// Snapshots of the original that its copy does not have yet.
    pub BEHIND = gauge "backup_behind_snapshots" None [target, item];
    /// The oldest moment that a restore can bring back.
    pub OLDEST = gauge "backup_oldest_timestamp_seconds" Seconds [target, item];
    /// When the stored data was last verified, where the source says so.
    pub VERIFIED = gauge "backup_verified_timestamp_seconds" Seconds [target, item];
    /// When the stored data failed its newest verification. No series if that one was good.
    pub VERIFY_FAILED = gauge "backup_verify_failed_timestamp_seconds" Seconds [target, item];
    /// The exit code of that failed verification, if its job has reported one.
    pub VERIFY_EXIT_CODE = gauge "backup_verify_exit_code" None [target, item];
    /// When stored data was last read and was intact: a sample or a dump that the exporter read, a
    /// scrub, or a verification that a job reported. For Velero, the oldest of its claims with
    /// data, and no series without one. 0 if never.
    pub READ_BACK = gauge "backup_read_back_timestamp_seconds" Seconds [target, item];
    /// 1 for whether the newest backups were read back, or why not. For Velero, ZFS, restic
    /// with a password, and dumps that were read.
    pub READ_BACK_STATE = gauge "backup_read_back_state" None [target, state: Progress::WORDS];
    /// What counts against `read-back-per-day` since 00:00 UTC.
    pub READ_BACK_BYTES = gauge "backup_read_back_today_bytes" Bytes [target];
    /// 1 if reading back found that a part of a repository is damaged or gone. No series until it
    /// was read back.
    pub DAMAGED = gauge "backup_damaged" None [target];
    /// 1 for each claim in a damaged repository of Velero.
    pub PART_DAMAGED = gauge "backup_part_damaged" None [target, part];
    /// Since when a backup has been running. No series while none is.
    pub RUNNING_SINCE = gauge "backup_running_since_timestamp_seconds" Seconds [target, item];
    /// The time of the newest backup that is dated more than ten minutes in the future. It counts
    /// when that time has come. No series without one.
    pub IN_FUTURE = gauge "backup_in_future_timestamp_seconds" Seconds [target, item];
    /// Backups that are damaged. They are left out of all other numbers.
    pub UNREADABLE = gauge "backup_unreadable_snapshots" None [target];
    /// A running backup that is not complete by then has taken too long: `max-runtime`, or three
    /// times the usual duration and the grace time.
    pub RUN_DEADLINE = gauge "backup_run_deadline_timestamp_seconds" Seconds [target, item];
    /// Locks of programs that do not run any more. They stop the next backup, or the deletion of
    /// old ones.
    pub STALE_LOCKS = gauge "backup_stale_locks" None [target];
    /// Space left where the backups are stored.
    pub FREE = gauge "backup_free_bytes" Bytes [target];
    /// 0 if the tool cannot use a place that it stores backups in: the next backup will fail. Only
    /// for tools that say so (Velero).
    pub STORE_AVAILABLE = gauge "backup_store_available" None [target, store];
    /// Copies of an asset in which a good backup is and none is overdue, by where they are. An
    /// asset is named by its targets.
    pub ASSET_FRESH = gauge "backup_asset_fresh_copies" None [asset, place: Place::WORDS];
    /// How many fresh copies an asset needs in all places together, besides the original.
    pub ASSET_NEEDED = gauge "backup_asset_needed_copies" None [asset];
    /// How many fresh copies an asset needs in another house.
    pub ASSET_NEEDED_OFFSITE = gauge "backup_asset_needed_offsite_copies" None [asset];
    /// 1 if a part of the source could not be read: then the newest backup may be missing here.
    pub INCOMPLETE = gauge "backup_source_incomplete" None [target];
    /// Targets of the configuration that are not watched, because there are more than 1,000. They
    /// have no other series.
    pub LEFT_OUT_TARGETS = gauge "backup_left_out_targets" None [];
    /// Items of the target whose series are not on the page, because all targets together have more
    /// than 30,000. Details are left out first, then what the essential alerts read, and deadlines
    /// last. No series if there are none.
    pub LEFT_OUT_ITEMS = gauge "backup_left_out_items" None [target, what: Class::WORDS];

    /// 1 for each PersistentVolumeClaim and each ZFS dataset with data: whether it has a copy on
    /// other disks, and why not. `target` is that of its newest copy, or the one that leaves it
    /// out.
    pub DATA_STATE = gauge "backup_data_state" None [type: DataType::WORDS, data, state: State::WORDS, reason: Reason::WORDS, target];
    /// The moment that a restore of the newest copy of a claim or dataset brings back. A copy on
    /// other disks goes before any other.
    pub DATA_COPY = gauge "backup_data_copy_timestamp_seconds" Seconds [type: DataType::WORDS, data, target, tool: KINDS, place: Location::WORDS];
    /// When a copy of a claim or dataset was last read and was intact. 0 if never, or if it is
    /// damaged now. No series for data that is empty or needs no backup.
    pub DATA_READ_BACK = gauge "backup_data_read_back_timestamp_seconds" Seconds [type: DataType::WORDS, data];
    /// Bytes in a dataset, or in a claim that is one, before compression.
    pub DATA_SIZE = gauge "backup_data_size_bytes" Bytes [type: DataType::WORDS, data];
    /// When the last copy of a claim expires, if no new one is expected before. Otherwise 0. No
    /// series until Velero has been read.
    pub DATA_EXPIRY = gauge "backup_data_expiry_timestamp_seconds" Seconds [type: DataType::WORDS, data];
    /// For a claim that was created anew, while Velero has a Backup of the earlier one: 1 if it has
    /// under a quarter of those bytes.
    pub DATA_RECREATED = gauge "backup_data_recreated_smaller" None [type: DataType::WORDS, data, target];
    /// The last Backup of that earlier claim, and when its data expires. 0 if Velero does not say
    /// it.
    pub DATA_PREDECESSOR = gauge "backup_data_predecessor_expiry_timestamp_seconds" Seconds [type: DataType::WORDS, data, velero_backup];
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_is_good() {
        let findings = gjallarhorn_metrics::lint::tables(&[TABLE]);
        assert!(
            findings.is_empty(),
            "{}",
            findings
                .iter()
                .map(|finding| format!("{finding}\n"))
                .collect::<String>()
        );
    }
}
