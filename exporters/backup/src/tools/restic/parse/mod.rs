//! The files of a restic repository (restic's `doc/design.rst`): [`key`] files, which hold the
//! master key, and with it the [`file`]s of snapshots and locks. The [`index`] says where each
//! [`blob`] is: a [`tree`], or a chunk of a file.

pub(crate) mod blob;
mod cipher;
pub(crate) mod file;
pub(crate) mod group;
pub(crate) mod index;
mod json;
mod key;
pub(crate) mod lock;
mod snapshot;
pub(crate) mod tree;

#[cfg(test)]
pub(crate) mod testing;
#[cfg(test)]
mod tests;

pub(crate) use cipher::{Decryption, Key};
pub use file::Id;
pub(crate) use file::Unreadable;
pub(crate) use group::Group;
pub use group::GroupBy;
pub use key::KeyFile;
pub use lock::Lock;
pub use snapshot::Snapshot;
