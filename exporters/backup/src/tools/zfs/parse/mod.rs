//! Pure: the names of snapshots, and the tables of mounts.

pub(crate) mod snapshot_name;
pub(crate) mod zfs_mounts;
