//! Parsers.

pub(crate) mod snapshot_name;
pub(crate) mod zfs_mounts;
