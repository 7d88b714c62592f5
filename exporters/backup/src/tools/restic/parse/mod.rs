//! The files of a restic repository (restic's `doc/design.rst`): [`key`] files, which hold the
//! master key, and with it the [`file`]s of snapshots and locks. The [`index`] says where each
//! [`blob`] is: a [`tree`], or a chunk of a file.

pub mod blob;
pub mod cipher;
pub mod file;
pub mod group;
pub mod index;
mod json;
pub mod key;
pub mod lock;
pub mod snapshot;
pub mod tree;

#[cfg(test)]
pub(crate) mod testing;
#[cfg(test)]
mod tests;

pub(crate) use cipher::Decryption;
pub use cipher::Key;
pub use file::{Id, Unreadable};
pub use group::{Group, GroupBy};
pub use key::KeyFile;
pub use lock::Lock;
pub use snapshot::Snapshot;
