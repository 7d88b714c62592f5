//! Parsers.

pub mod snapshot_name;
pub mod zfs_mounts;
