//! The metrics of the smart role. `serial` tells disks apart, and is the same as in
//! `zfs_disk_info`.
//!
//! A disk that sleeps keeps the values of its last reading, except its temperature. One that cannot
//! be read has none.

use gjallarhorn_metrics::families;

use super::parse::{Errors, Problem};
use super::readings::State;

families! {
    /// A disk that the timer has found. `name` is what messages call it, `smartctl` the arguments
    /// by which smartctl finds it, and `medium` is hdd, ssd or nvme. For a disk that tells no
    /// serial number, `serial` is its device.
    pub INFO = gauge "smart_disk_info" None [serial, name, device, model, medium, smartctl];
    /// What happened in the last run of the timer; one series for each disk. `idle`: not asked,
    /// because that could wake it or keep it awake. `unsupported`: it has no SMART, or
    /// the host has no smartctl.
    pub STATE = gauge "smart_disk_state" None [serial, state: State::WORDS];
    /// 1 for a disk that is not read because its host has no smartctl. No sample for a stick, a
    /// card or a virtual disk, which have no SMART.
    pub(crate) NO_SMARTCTL = gauge "smart_disk_lacks_smartctl" None [serial];
    /// When the disk was last read; no sample if never.
    pub READ = gauge "smart_disk_read_timestamp_seconds" Seconds [serial];
    /// When the timer first found the disk.
    pub FIRST_SEEN = gauge "smart_disk_first_seen_timestamp_seconds" Seconds [serial];
    /// When the timer first missed a member of a volume. No sample once it is back in the volume, a
    /// new disk has joined, or `ignore` lists it.
    pub(crate) GONE = gauge "smart_disk_gone_timestamp_seconds" Seconds [serial, name];
    /// How many disks have a sample of `smart_disk_gone_timestamp_seconds`.
    pub(crate) GONE_COUNT = gauge "smart_disks_gone" None [];
    /// 1 if the disk reports a problem other than heat.
    pub FAILING = gauge "smart_disk_failing" None [serial];
    /// 1 for each problem that the disk reports; no sample for the others.
    pub PROBLEM = gauge "smart_disk_problem" None [serial, problem: Problem::WORDS];
    /// What the disk has counted in its life. `reallocated`, `pending` and `uncorrectable` are
    /// sectors; `read`, `media` and `cable` (CRC) are errors. Some can go down.
    pub ERRORS = gauge "smart_disk_errors" None [serial, kind: Errors::WORDS];
    /// By how much `smart_disk_errors` has grown in the three days before the last reading. Kept
    /// over restarts.
    pub ERRORS_NEW = gauge "smart_disk_errors_new" None [serial, kind: Errors::WORDS];
    /// The temperature, if it was read in the last 35 minutes.
    pub TEMPERATURE = gauge "smart_disk_temperature_celsius" Celsius [serial];
    /// How much of the writes that an SSD is made for is used up. It can exceed 1.
    pub WEAR = gauge "smart_disk_wear_ratio" Ratio [serial];
    /// For how long the disk has had power in its life.
    pub POWER_ON = gauge "smart_disk_power_on_seconds" Seconds [serial];
}
