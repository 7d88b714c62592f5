//! The zfs role: metrics of ZFS pools, their disks and their scrubs.
//!
//! - `families`: the table of all metrics. Start here.
//! - `exporter`: the interface of the role for the program, with the polls. Kernel files are read
//!   at each scrape, the pool status in the background through a child process, because that call
//!   can hang.
//! - `role`: the data that the polls share.
//! - `observe`: pure functions that make samples. If a value is unknown, there is no sample.
//! - `disks`: which physical disk a device of a pool is, and what to call it.
//! - `datasets`: space, quotas and mounts of the datasets, with a poll of their own.
//! - `history`: what is kept over a reboot: the pools that should be present, their last complete
//!   scrub, and the faults of disks.
//! - [`smart`]: the role of that name. It names disks in the same way, and also runs on hosts
//!   without ZFS.
//!
//! The crate `gjallarhorn-zfs` reads and parses the data. Alerts and their texts are in `rules/`.

mod arc;
mod clearing;
mod config;
mod datasets;
mod disks;
mod explain;
mod exporter;
mod families;
mod forecast;
mod history;
mod identity;
mod io;
mod numbers;
mod observe;
mod polls;
mod record;
mod role;
pub mod smart;
mod spares;

pub use config::Config;
pub use exporter::ZfsExporter;
pub use identity::{Identity, Layout, Udev, serial_of_page};
pub use record::record;
