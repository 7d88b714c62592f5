//! Where a repository is stored: in a folder of this machine, on a REST server, or in an S3 bucket.
//!
//! Start at [`Store`]; an [`Address`] opens one. restic reads through it, and the tool `s3` lists
//! its bucket with it. kopia shares [`http`] and [`access`]. [`permissions`] has the advice for a
//! folder that may not be read.

use std::path::{Path, PathBuf};

use gjallarhorn_client::Response;
use gjallarhorn_service::{Failure, FailureKind, bounded};
use jiff::Timestamp;
use nix::sys::statvfs::statvfs;

pub(crate) mod access;
mod address;
pub(crate) mod disk;
mod entry;
#[cfg(test)]
pub(crate) mod fake;
pub(crate) mod http;
pub(crate) mod permissions;
pub(crate) mod place;
mod rest;
pub(crate) mod s3;
pub(crate) mod words;

pub use self::entry::Entry;
pub use access::Access;
pub use address::Address;
pub(crate) use address::S3Address;

use rest::Rest;
use s3::S3;

/// Restic spreads its packs evenly, so this is a repository of some 200 TB.
const MOST_PACKS_IN_FOLDER: usize = 50_000;

/// Something that holds named files in folders. It has no method that writes.
pub trait Store: Send {
    /// The files of a folder, in no order. An error of a server is never an empty list.
    ///
    /// # Errors
    /// It cannot be listed, or has more than `limit` files.
    fn list(&mut self, folder: &str, limit: usize) -> Result<Vec<Entry>, Failure>;

    /// The files of the folders `snapshots` and `locks`, with one request if the store can do that.
    /// `None` if the locks cannot be listed.
    ///
    /// # Errors
    /// The snapshots cannot be listed, or there are more than `limit` files.
    fn snapshots_and_locks(
        &mut self,
        limit: usize,
    ) -> Result<(Vec<Entry>, Option<Vec<Entry>>), Failure> {
        Ok((
            self.list("snapshots", limit)?,
            self.list("locks", limit).ok(),
        ))
    }

    /// A whole file of at most `limit` bytes. Its name is the one that `list` gave, with the folder
    /// before it.
    ///
    /// # Errors
    /// It cannot be read; `absent` if it was deleted since it was listed.
    fn get(&mut self, name: &str, limit: usize) -> Result<Vec<u8>, Failure>;

    /// `length` bytes of a file from `offset` on, or fewer if it ends before. A pack is named
    /// `data/01/0123…`.
    ///
    /// # Errors
    /// As [`Store::get`]; `unsupported` if the store gives only whole files.
    fn get_range(&mut self, name: &str, offset: u64, length: usize) -> Result<Vec<u8>, Failure>;

    /// Hands over the files in the 256 folders below `data`, without the names of those.
    ///
    /// # Errors
    /// As [`Store::list`].
    fn each_pack(&mut self, each: &mut dyn FnMut(Entry)) -> Result<(), Failure> {
        for folder in 0..=u8::MAX {
            for pack in self.list(&format!("data/{folder:02x}"), MOST_PACKS_IN_FOLDER)? {
                each(pack);
            }
        }
        Ok(())
    }

    /// Bytes that can still be written, if the store says so.
    fn free_bytes(&mut self) -> Option<u64> {
        None
    }

    /// Its folder, if it is not on a server.
    fn folder(&self) -> Option<&Path> {
        None
    }
}

impl Address {
    /// The store at this address. The path of a folder is relative to `root`. Nothing is read yet.
    #[must_use]
    pub fn open(&self, root: &Path, access: Access) -> Box<dyn Store> {
        match self {
            Address::Folder(path) => Box::new(Folder::new(
                root.join(path.strip_prefix("/").unwrap_or(path)),
            )),
            Address::Rest(address) => Box::new(Rest::new(address.clone(), access)),
            Address::S3(address) => Box::new(S3::new(address.clone(), access)),
        }
    }
}

/// The body of a response, if it has at most `limit` bytes.
fn within(response: Response, limit: usize, what: &str) -> Result<Vec<u8>, Failure> {
    if response.body.len() > limit {
        return Err(Failure::new(FailureKind::Oversized, "read", what)
            .because(format!("more than {limit} bytes")));
    }
    Ok(response.body.into())
}

/// The value of the header `Range`.
fn range(offset: u64, length: usize) -> String {
    format!(
        "bytes={offset}-{}",
        offset.saturating_add(u64::try_from(length.saturating_sub(1)).unwrap_or(u64::MAX))
    )
}

/// The body of the response to a request with [`range`].
fn ranged(response: Response, offset: u64, length: usize, what: &str) -> Result<Vec<u8>, Failure> {
    match response.status {
        // The file ends before.
        416 => Ok(Vec::new()),
        200 if offset > 0 || response.body.len() > length => {
            Err(
                Failure::new(FailureKind::Unsupported, "read a part of", what)
                    .because("the server ignores `Range`"),
            )
        }
        _ => within(response, length, what),
    }
}

/// A folder of this machine.
#[derive(Debug)]
pub(crate) struct Folder(PathBuf);

impl Folder {
    /// The store in this folder.
    #[must_use]
    pub(crate) fn new(path: impl Into<PathBuf>) -> Folder {
        Folder(path.into())
    }

    fn entries(&self, folder: &Path, limit: usize) -> Result<Vec<Entry>, Failure> {
        let names = match bounded::list(folder, limit) {
            // Without the folder around it the store itself is missing: a disk that is not mounted
            // has no backups to count.
            Err(failure) if failure.is_absent() && self.0.is_dir() => {
                return Ok(Vec::new());
            }
            names => names?,
        };
        names
            .into_iter()
            .filter_map(|name| entry(folder, name).transpose())
            .collect()
    }

    /// Adds to a denied reading the command that grants it.
    fn with_advice(&self, failure: Failure) -> Failure {
        if failure.kind != FailureKind::Denied {
            return failure;
        }
        failure.because(self::permissions::for_repository(&self.0))
    }
}

impl Store for Folder {
    fn list(&mut self, folder: &str, limit: usize) -> Result<Vec<Entry>, Failure> {
        self.entries(&self.0.join(folder), limit)
            .map_err(|failure| self.with_advice(failure))
    }

    fn get(&mut self, name: &str, limit: usize) -> Result<Vec<u8>, Failure> {
        bounded::read(&self.0.join(name), limit).map_err(|failure| self.with_advice(failure))
    }

    fn get_range(&mut self, name: &str, offset: u64, length: usize) -> Result<Vec<u8>, Failure> {
        bounded::read_range(&self.0.join(name), offset, length)
            .map_err(|failure| self.with_advice(failure))
    }

    fn free_bytes(&mut self) -> Option<u64> {
        let space = statvfs(&self.0).ok()?;
        Some(space.blocks_available() * space.fragment_size())
    }

    fn folder(&self) -> Option<&Path> {
        Some(&self.0)
    }
}

/// `None` for what is no file, or was deleted since the folder was listed.
fn entry(folder: &Path, name: String) -> Result<Option<Entry>, Failure> {
    let path = folder.join(&name);
    let failed = |error| Failure::io("read", &path, error);
    let metadata = match std::fs::metadata(&path) {
        Err(error) if FailureKind::of_io(&error) == FailureKind::Absent => return Ok(None),
        metadata => metadata.map_err(failed)?,
    };
    let modified = Timestamp::try_from(metadata.modified().map_err(failed)?).ok();
    Ok(metadata.is_file().then_some(Entry {
        name,
        size: metadata.len(),
        modified,
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_is_listed_and_a_missing_store_is_a_failure() {
        let folder = tempfile::tempdir().unwrap();
        std::fs::create_dir_all(folder.path().join("repository/snapshots/folder")).unwrap();
        std::fs::write(folder.path().join("repository/snapshots/one"), "123").unwrap();
        let mut store = Folder::new(folder.path().join("repository"));
        let entries = store.list("snapshots", 10).unwrap();
        assert_eq!(
            entries
                .iter()
                .map(|entry| (entry.name.as_str(), entry.size))
                .collect::<Vec<_>>(),
            [("one", 3)]
        );
        assert_eq!(store.get("snapshots/one", 3).unwrap(), b"123");
        assert_eq!(
            store.list("snapshots", 1).unwrap_err().kind,
            FailureKind::Oversized
        );
        assert_eq!(store.list("locks", 10).unwrap(), []);
        assert!(store.free_bytes().is_some_and(|bytes| bytes > 0));
        assert_eq!(
            Folder::new(folder.path().join("unmounted"))
                .list("locks", 10)
                .unwrap_err()
                .kind,
            FailureKind::Absent
        );
    }
}
