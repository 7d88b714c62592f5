//! The metrics of the host role: name, help, type, unit and labels of every metric.

use gjallarhorn_metrics::families;

/// What a CPU can spend its time on, in the order of `parse::cpu_ticks`.
pub(super) const MODES: [&str; 5] = ["user", "system", "idle", "iowait", "steal"];
/// The states of a unit that have a sample.
pub(super) const UNIT_STATES: [&str; 3] = ["failed", "activating", "retrying"];

families! {
    /// Always 1. The kernel's hostname, by which the rules find a node_exporter on the same host.
    pub(crate) NAME = gauge "host_name_info" None [nodename];
    /// Time since the boot.
    pub(crate) UPTIME = gauge "host_boot_age_seconds" Seconds [];
    /// The memory that the kernel manages.
    pub(crate) MEMORY_SIZE = gauge "host_memory_size_bytes" Bytes [];
    /// The memory that programs can still get: `MemAvailable`, and the part of ZFS' cache (ARC)
    /// above its minimum size.
    pub(crate) MEMORY_USABLE = gauge "host_memory_usable_bytes" Bytes [];
    /// Processes that the kernel has killed since the boot, because the host or their container had
    /// no memory left.
    pub(crate) OOM_KILLS = counter "host_oom_kills_total" None [];
    /// Errors that ECC memory has corrected since the boot. No sample if the kernel knows no memory
    /// controller, or if one cannot be read.
    pub(crate) CORRECTED = counter "host_memory_corrected_errors_total" None [];
    /// Errors that ECC memory has found since the boot, and could not correct.
    pub(crate) UNCORRECTED = counter "host_memory_uncorrected_errors_total" None [];
    /// The load average of five minutes: processes that run, or wait for a CPU or a disk.
    pub(crate) LOAD = gauge "host_load" None [];
    /// CPUs that are online.
    pub(crate) CPUS = gauge "host_cpus" None [];
    /// The time that all CPUs together have spent since the boot. `user` includes programs with a
    /// low priority and virtual machines, and `system` includes interrupts.
    pub(crate) CPU_TIME = counter "host_cpu_seconds_total" Seconds [mode: &MODES];
    /// The hottest sensor of the CPU. No sample if it has none, as in a virtual machine, or if one
    /// cannot be read.
    pub(crate) TEMPERATURE = gauge "host_cpu_temperature_celsius" Celsius [];
    /// The hottest sensor of each chip of the CPU. `chip` is the same as in node_exporter.
    pub(crate) CHIP_TEMPERATURE = gauge "host_chip_temperature_celsius" Celsius [chip];
    /// The lowest critical temperature of the sensors of a chip. No sample if it names none.
    pub(crate) CHIP_LIMIT = gauge "host_chip_temperature_limit_celsius" Celsius [chip];
    /// 0 if the kernel calls its clock unsynchronised and its possible error has reached 16
    /// seconds, otherwise 1.
    pub(crate) SYNCHRONISED = gauge "host_clock_synchronised" None [];

    /// The units that have failed, without those that are transient, masked or not found. No sample
    /// if systemd cannot be asked.
    pub(crate) UNITS_FAILED = gauge "host_units_failed" None [];
    /// 1 for a unit that has failed or is starting. A job that has failed before is `activating`
    /// while it runs. `retrying`: it has failed again, and waits for its next restart.
    pub(crate) UNIT_STATE = gauge "host_unit_state" None [name, state: &UNIT_STATES];
    /// How often systemd has restarted a service that runs or is starting. No sample before the
    /// first restart, or for a transient unit.
    pub(crate) UNIT_RESTARTS = counter "host_unit_restarts_total" None [name];
    /// 1 for a unit that has failed or was restarted within the last day, and is well now: a job
    /// has succeeded, and any other unit is active.
    pub(crate) UNIT_RECOVERED = gauge "host_unit_recovered" None [name];

    /// Always 1. The type of the file system at `/`. If it is ZFS, its space is that of its pool.
    pub(crate) ROOT = gauge "host_root_filesystem_info" None [fstype];
    /// The size of a local file system. One with several mount points is listed once, and one
    /// that is meant to be read-only is left out.
    pub(crate) SIZE = gauge "host_filesystem_size_bytes" Bytes [device, fstype, mountpoint];
    /// The space that users other than root can still write to.
    pub(crate) AVAILABLE = gauge "host_filesystem_avail_bytes" Bytes [device, fstype, mountpoint];
    /// The inodes of a file system. No sample if it has no limit.
    pub(crate) INODES = gauge "host_filesystem_files" None [device, fstype, mountpoint];
    /// The inodes that are not used.
    pub(crate) INODES_FREE = gauge "host_filesystem_files_free" None [device, fstype, mountpoint];
    /// Whether a file system is read-only although it should be writable (1), or not (0). No sample
    /// if it has been read-only since the exporter first saw it, and `/etc/fstab` does not list it.
    pub(crate) BECAME_READ_ONLY = gauge "host_filesystem_became_readonly" None [device, fstype, mountpoint];

    /// Whether a local file system is mounted that `/etc/fstab` lists without `noauto` or an
    /// automount. `/` always has a sample.
    pub(crate) MOUNTED = gauge "host_filesystem_mounted" None [mountpoint];
    /// 1 if a file system is mounted, but gives I/O errors or has lost its device. No sample
    /// otherwise.
    pub(crate) BROKEN = gauge "host_filesystem_broken" None [mountpoint];

    /// What has been read from a disk since it appeared. Partitions, loop devices, zvols, RAID and
    /// LVM are not listed.
    pub(crate) READ = counter "host_disk_read_bytes_total" Bytes [device];
    /// What has been written to a disk since it appeared.
    pub(crate) WRITTEN = counter "host_disk_written_bytes_total" Bytes [device];
    /// The time in which a disk had at least one request to work on.
    pub(crate) BUSY = counter "host_disk_busy_seconds_total" Seconds [device];
    /// How many members an array of md lacks, or is still filling. No sample for RAID 0.
    pub(crate) MISSING_MEMBERS = gauge "host_raid_missing_members" None [device];

    /// Always 1. A network card and its hardware address.
    pub(crate) CARD = gauge "host_network_info" None [device, address];
    /// What a network card has received.
    pub(crate) RECEIVED = counter "host_network_received_bytes_total" Bytes [device];
    /// What a network card has sent.
    pub(crate) SENT = counter "host_network_sent_bytes_total" Bytes [device];
    /// The speed of a link, per second. No sample if the link is down, or its driver reports none.
    pub(crate) SPEED = gauge "host_network_speed_bytes" Bytes [device];
}
