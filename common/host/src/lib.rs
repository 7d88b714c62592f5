//! Reads the files of a host below a given root: `/`, the mounted root of the host in a container,
//! or a recording.
//!
//! - [`root`]: reads files, and follows links as the host itself would.
//! - [`systemd`]: which units systemd starts. [`settings`]: what its files and their drop-ins say.
//! - [`fstab`], [`ini`], [`mounts`], [`octal`]: parsers, pure functions.

pub mod fstab;
pub mod ini;
pub mod mounts;
pub mod octal;
pub mod root;
pub mod settings;
pub mod systemd;
pub mod testing;
