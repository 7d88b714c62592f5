//! Detects a journal that was deleted or emptied.
//!
//! SQLite reports no error then: it continues to write into a deleted file, and treats an empty one
//! as a new database. So the lock file stores whether the journal is open or closed, and a running
//! router compares the files in the directory with those it has written.

use std::fs;
use std::os::unix::fs::{FileExt as _, MetadataExt as _};
use std::path::{Path, PathBuf};

use super::FILE;
use super::error::JournalError;

const LOCK: &str = "journal.lock";
/// The journal is being written; its log (`journal.db-wal`) belongs to it.
const OPEN: &[u8] = b"open\n";
/// The journal was closed: all of it stands in `journal.db`.
const CLOSED: &[u8] = b"closed\n";

/// What was lost of a journal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Loss {
    /// It was corrupt, and moved here.
    Corrupt(PathBuf),
    /// It was deleted or emptied since the last process wrote it.
    Deleted,
    /// Its log was deleted or emptied since the last process wrote it; what had been moved from
    /// there into the journal is left.
    LogDeleted,
    /// The file is sound, but its checkpoint or an event cannot be understood.
    Unreadable,
}

/// The lock on a state directory, with what is known of the files in it.
#[derive(Debug)]
pub(super) struct LossDetector {
    directory: PathBuf,
    lock: fs::File,
    /// The journal and its log after the last write.
    written: [FileIdentity; 2],
}

/// A file, as far as it matters whether it is still the same one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct FileIdentity {
    device: u64,
    inode: u64,
    bytes: u64,
}

impl LossDetector {
    /// Locks the directory. If no lock file can be created, the journal cannot be written either.
    ///
    /// # Errors
    /// [`JournalError::Taken`] if another router holds it, or why there can be no lock file.
    pub(super) fn lock(directory: &Path) -> Result<Self, JournalError> {
        let options = fs::OpenOptions::new()
            .create(true)
            .truncate(false)
            .read(true)
            .write(true)
            .to_owned();
        let lock = options
            .open(directory.join(LOCK))
            .map_err(JournalError::of_file)?;
        match lock.try_lock() {
            Err(fs::TryLockError::WouldBlock) => Err(JournalError::Taken(directory.to_owned())),
            // Without support for locks a second router is not detected, but one must still work.
            Ok(()) | Err(fs::TryLockError::Error(_)) => Ok(LossDetector {
                directory: directory.to_owned(),
                lock,
                written: Default::default(),
            }),
        }
    }

    /// What is missing of the journal that was here before, to be asked before it is opened.
    pub(super) fn lost_while_closed(&self) -> Option<Loss> {
        let mut word = [0; 8];
        let read = self.lock.read_at(&mut word, 0).unwrap_or(0);
        let [journal, log] = self.find();
        match &word[..read] {
            OPEN | CLOSED if journal.bytes == 0 => Some(Loss::Deleted),
            OPEN if log.bytes == 0 => Some(Loss::LogDeleted),
            _ => None,
        }
    }

    /// The same for a journal that is open.
    pub(super) fn lost_while_open(&self) -> Option<Loss> {
        let lost = |written: FileIdentity, now: FileIdentity| {
            written.bytes > 0
                && ((written.device, written.inode) != (now.device, now.inode)
                    || now.bytes < written.bytes)
        };
        let [journal, log] = self.find();
        if lost(self.written[0], journal) {
            return Some(Loss::Deleted);
        }
        lost(self.written[1], log).then_some(Loss::LogDeleted)
    }

    /// The journal was written. The first time, this leaves word for the next process.
    pub(super) fn written(&mut self) {
        let now = self.find();
        let before = std::mem::replace(&mut self.written, now);
        if before[1].bytes == 0 && now[1].bytes > 0 {
            self.leave_word(OPEN);
        }
    }

    /// The journal is about to be closed.
    pub(super) fn closing(&mut self) {
        if self.written[1].bytes > 0 {
            self.leave_word(CLOSED);
        }
    }

    /// There is no journal any more, and that is known.
    pub(super) fn forget(&mut self) {
        self.written = Default::default();
        self.leave_word(b"");
    }

    /// If this fails, the next process will not notice a loss; nothing else depends on it.
    fn leave_word(&self, word: &[u8]) {
        let _ = self
            .lock
            .set_len(0)
            .and_then(|()| self.lock.write_all_at(word, 0))
            .and_then(|()| self.lock.sync_data());
    }

    fn find(&self) -> [FileIdentity; 2] {
        [FILE.to_owned(), format!("{FILE}-wal")].map(|name| {
            let found = fs::metadata(self.directory.join(name));
            found.map_or(FileIdentity::default(), |data| FileIdentity {
                device: data.dev(),
                inode: data.ino(),
                bytes: data.len(),
            })
        })
    }
}
