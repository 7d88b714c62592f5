//! What the lists of all stores have.

use jiff::Timestamp;

/// A file in a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Its name within the folder.
    pub name: String,
    /// Bytes.
    pub size: u64,
    /// When it was written, if the store says so.
    pub modified: Option<Timestamp>,
}
