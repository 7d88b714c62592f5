//! The files of a restic repository that say when backups were made (restic's `doc/design.rst`): [`key`] files, which hold the
//! master key, and with it the [`file`]s of snapshots and locks.

pub mod cipher;
pub mod file;
pub mod group;
pub mod key;
pub mod lock;
pub mod snapshot;

#[cfg(test)]
pub(crate) mod testing;
#[cfg(test)]
mod tests;

pub use cipher::Key;
pub use file::{Id, Unreadable};
pub use group::{Group, GroupBy};
pub use key::KeyFile;
pub use lock::Lock;
pub use snapshot::Snapshot;
