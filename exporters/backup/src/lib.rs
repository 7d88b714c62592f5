//! The backup role: when each backup of the house was last good, and when the next one is due.
//!
//! - [`families`]: the table of everything it can say. Start here.
//! - [`model`]: pure; what a backup is, its schedule and its deadline, whatever the tool that made
//!   it.
//! - [`source`]: one module for each kind of source: what it reads, and where.
//! - [`parse`]: pure, from bytes to backups.
//! - [`history`]: what jobs report of their runs, through the verb `run` or by [`pings`]. Only this
//!   part writes, and only into our own state folder.
//! - `observe`: pure, from the model to samples. `explain`: to words.
//! - [`coverage`]: which claims and datasets have a copy on other disks.
//! - [`discover`]: looks for backups on a machine that are not watched yet.
//! - [`role`]: the wiring: one poll for each target. [`exporter`]: what the binary needs to know of
//!   the role.
//!
//! It reads and changes nothing: no repository is locked, and no request that writes can be built
//! from this crate.

mod config;
mod coverage;
mod discover;
mod dumps;
mod explain;
mod exporter;
mod families;
pub mod for_tests;
mod kubernetes;
mod memory;
mod model;
mod observe;
mod place;
mod role;
mod setup;
mod state;
mod stores;
mod tools;

pub use config::Config;
pub use exporter::{BackupExporter, missing_originals};
pub use role::NAME;
pub use tools::SourceConfig;

/// What the verb `run` needs to record a job.
pub mod runs {
    pub use crate::tools::runs::history::{History, OpenRun};
    pub use crate::tools::runs::parse::exit_code::{KNOWN as KNOWN_PROGRAMS, Origin};
    pub use crate::tools::runs::parse::run::Event;
}
