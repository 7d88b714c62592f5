//! Errors of the journal: a full disk, a read-only file system, damage.

use std::io;
use std::path::PathBuf;

use gjallarhorn_text::shell::argument;
use rusqlite::ErrorCode;

/// A failure to open, read or write the journal.
#[derive(Debug, thiserror::Error)]
pub enum JournalError {
    /// The disk, the quota or the file system's size limit.
    #[error("the disk is full")]
    Full,
    /// A read-only file system or a file we may not write.
    #[error("the journal cannot be written: read-only or not permitted")]
    ReadOnly,
    /// The bytes on the disk are not what was written.
    #[error("the journal is corrupt")]
    Corrupt,
    /// The file was deleted, emptied or replaced while it was open. The next commit begins a new
    /// one.
    #[error("the journal was deleted or emptied while the router was running")]
    Deleted,
    /// A newer version of this program has written the file, and this one would lose what it does
    /// not know.
    #[error(
        "{file} was written by the newer version {version}. Install that version again: sudo apt install \
         ./gjallarhorn-router_{version}_*.deb. Or delete the journal, and lose its history and what was not sent yet: \
         sudo rm {}*",
        argument(file)
    )]
    Newer {
        /// The journal.
        file: String,
        /// The version of the program that wrote it.
        version: String,
    },
    /// The write has not come back within its deadline: the disk does not answer.
    #[error("the disk does not answer")]
    Blocked,
    /// Another router holds the same state directory.
    #[error("another router is running with the state directory {0}")]
    Taken(PathBuf),
    /// Anything else, in SQLite's words.
    #[error("the journal failed")]
    Other(#[source] rusqlite::Error),
}

impl JournalError {
    /// Every value of [`JournalError::word`].
    pub const WORDS: &'static [&'static str] = &[
        "full", "readonly", "corrupt", "deleted", "newer", "blocked", "taken", "other",
    ];

    /// The value of the metric label.
    #[must_use]
    pub fn word(&self) -> &'static str {
        match self {
            JournalError::Full => "full",
            JournalError::ReadOnly => "readonly",
            JournalError::Corrupt => "corrupt",
            JournalError::Deleted => "deleted",
            JournalError::Newer { .. } => "newer",
            JournalError::Blocked => "blocked",
            JournalError::Taken(_) => "taken",
            JournalError::Other(_) => "other",
        }
    }

    /// Why a file beside the journal cannot be written.
    pub(super) fn of_file(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded => JournalError::Full,
            _ => JournalError::ReadOnly,
        }
    }
}

impl From<rusqlite::Error> for JournalError {
    fn from(error: rusqlite::Error) -> Self {
        match error.sqlite_error_code() {
            Some(ErrorCode::DiskFull) => JournalError::Full,
            Some(ErrorCode::ReadOnly | ErrorCode::PermissionDenied | ErrorCode::CannotOpen) => {
                JournalError::ReadOnly
            }
            Some(ErrorCode::DatabaseCorrupt | ErrorCode::NotADatabase) => JournalError::Corrupt,
            _ => JournalError::Other(error),
        }
    }
}
