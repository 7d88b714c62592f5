//! The backup role: when each backup of the house was last good, and when the next one is due.
//!
//! A backup takes this way to the page, and `role` leads it there:
//!
//! 1. `tools` has one folder for each kind of backup. Its source makes a reading. A new kind begins
//!    there.
//! 2. `model` and `state` judge the reading, whatever the tool. `memory` keeps the result over a
//!    restart.
//! 3. `coverage` finds the claims and datasets that have no copy on other disks.
//! 4. `observe` makes the samples that `families` lists, and `explain` the words.
//!
//! Several tools share `stores` (folders, REST servers and buckets), `kubernetes` (the client) and
//! `dumps` (series of dated files). `discover` looks for backups that are not watched yet, and
//! `setup` adds them to `config`. `exporter` is what the program knows of the role.
//!
//! A module called `parse` is pure: it knows no file, clock, socket or environment. `clippy.toml`
//! refuses the usual calls, and this crate makes no exception.
//!
//! The role changes no backup: no repository is locked, and no request that writes can be built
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
pub use discover::{Unreported, unreported};
pub use exporter::{BackupExporter, missing_originals};
pub use role::NAME;
pub use tools::SourceConfig;

/// What the verb `run` needs to record a job, and `explain` to show its last lines.
pub mod runs {
    pub use crate::tools::runs::history::{History, OpenRun};
    pub use crate::tools::runs::last_lines::last_lines;
    pub use crate::tools::runs::output::OUTPUT_BYTES;
    pub use crate::tools::runs::parse::exit_code::{KNOWN as KNOWN_PROGRAMS, Origin};
    pub use crate::tools::runs::parse::run::Event;
}
