//! The pi role: temperature, throttling and power of a Raspberry Pi as metrics.
//!
//! - `families`: the table of all its metrics. Start here.
//! - [`parse`]: parses the answers of the firmware, files of sysfs and the device tree; pure.
//! - `observe`: makes samples from the values, and counts events between two scrapes; pure.
//! - `source`: reads files, and asks the firmware through a child process, so that only the child
//!   can hang.
//! - `polls`: the sampler that runs once a second, and the slower polls, each on its own thread.
//! - `role`: the data that the polls share.
//! - `exporter`: the interface of the role for the program, with the list of polls.
//! - `access`: the rights for the firmware's device. `record`: a recording for `--root`.
//!
//! The alerts and their texts are in `rules/`.

mod access;
mod config;
mod explain;
mod exporter;
mod families;
mod observe;
pub mod parse;
mod polls;
mod record;
mod role;
mod setup;
mod source;

pub use config::Config;
pub use exporter::PiExporter;
pub use record::record;
