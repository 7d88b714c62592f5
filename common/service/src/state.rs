//! The files in the state folder: small amounts of data that are kept over a restart.
//!
//! A file is replaced atomically. If it cannot be parsed, it is renamed and not deleted: the
//! program logs that, starts without the data, and the user can still look at the file. If a newer
//! version of the program wrote it, the program does not start.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};

use nix::unistd::AccessFlags;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::bounded;
use crate::failure::{Failure, FailureKind, chain};
use crate::whole_file::{self, Access};

/// The largest state file.
const LIMIT_BYTES: usize = 4 * 1024 * 1024;

/// See [`set_read_only`].
static READ_ONLY: AtomicBool = AtomicBool::new(false);

/// Makes this process only read the state folder: nothing is stored, renamed or created there. For
/// commands that show something while the folder belongs to a service.
pub fn set_read_only() {
    READ_ONLY.store(true, Ordering::Relaxed);
}

/// Whether [`set_read_only`] was called.
pub(crate) fn is_read_only() -> bool {
    READ_ONLY.load(Ordering::Relaxed)
}

/// A YAML file with a version number. Its methods block, so they may not be called on the event
/// loop.
#[derive(Clone, Debug)]
pub struct StateFile {
    path: PathBuf,
    version: u32,
}

/// The result of loading a state file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Loaded<T> {
    /// The data that was stored last.
    Found(T),
    /// There is no file yet.
    Fresh,
    /// The file is invalid. It was renamed (not after [`set_read_only`]), and the program continues
    /// without it.
    SetAside {
        /// Its path now.
        kept_as: PathBuf,
        /// The parse error.
        why: String,
    },
}

/// The format of the file.
#[derive(Serialize, Deserialize)]
struct Envelope<T> {
    version: u32,
    /// The version of the program that wrote it.
    #[serde(default)]
    writer: String,
    state: T,
}

/// Only the versions, to check them before the rest is parsed.
#[derive(Deserialize)]
struct Version {
    version: u32,
    #[serde(default)]
    writer: String,
}

impl StateFile {
    /// The file `name` in `folder`, in layout `version`.
    #[must_use]
    pub fn new(folder: &Path, name: &str, version: u32) -> StateFile {
        StateFile {
            path: folder.join(name),
            version,
        }
    }

    /// Loads the data that was stored last.
    ///
    /// # Errors
    /// `unsupported`: a newer version of this program wrote the file. Otherwise the file exists and
    /// cannot be read, or an invalid file cannot be renamed.
    pub fn load<T: DeserializeOwned>(&self) -> Result<Loaded<T>, Failure> {
        let parsed = match bounded::read(&self.path, LIMIT_BYTES) {
            Ok(bytes) => self.refuse_newer(&bytes).map(|()| self.parse(&bytes))?,
            Err(failure) if failure.is_absent() => return Ok(Loaded::Fresh),
            Err(failure) if failure.kind == FailureKind::Oversized => {
                Err(format!("more than {LIMIT_BYTES} bytes"))
            }
            Err(failure) => return Err(failure),
        };
        parsed.map(Loaded::Found).or_else(|why| self.set_aside(why))
    }

    /// Loads the data that was stored last, or the default if there is none. Logs a warning if
    /// there is a file that cannot be read: the program can still monitor without it. `what` is the
    /// content of the file, for the log.
    ///
    /// # Errors
    /// `unsupported`: a newer version of this program wrote the file, which would be overwritten.
    pub fn load_or_default<T: DeserializeOwned + Default>(&self, what: &str) -> Result<T, Failure> {
        let (error, kept_as) = match self.load() {
            Ok(Loaded::Found(state)) => return Ok(state),
            Ok(Loaded::Fresh) => return Ok(T::default()),
            Ok(Loaded::SetAside { kept_as, why }) => (why, kept_as),
            Err(failure) if failure.kind == FailureKind::Unsupported => return Err(failure),
            Err(failure) => (chain(&failure), self.path.clone()),
        };
        tracing::warn!(what, file = %kept_as.display(), error, "cannot read a state file, starting without it");
        Ok(T::default())
    }

    fn refuse_newer(&self, bytes: &[u8]) -> Result<(), Failure> {
        match yaml_serde::from_slice(bytes) {
            Ok(Version { version, writer }) if version > self.version => {
                let help = format!(
                    "the newer version {writer} wrote it. Install that version again: sudo apt install \
                     ./gjallarhorn-exporter_{writer}_*.deb. Or delete the file, and lose what the exporter remembers in it"
                );
                Err(Failure::at(FailureKind::Unsupported, "load", &self.path).because(help))
            }
            _ => Ok(()),
        }
    }

    fn parse<T: DeserializeOwned>(&self, bytes: &[u8]) -> Result<T, String> {
        let Version { version, .. } =
            yaml_serde::from_slice(bytes).map_err(|error| error.to_string())?;
        if version != self.version {
            return Err(format!(
                "version {version}, this program reads version {}",
                self.version
            ));
        }
        yaml_serde::from_slice(bytes)
            .map(|Envelope { state, .. }| state)
            .map_err(|error| error.to_string())
    }

    fn set_aside<T>(&self, why: String) -> Result<Loaded<T>, Failure> {
        if is_read_only() {
            return Ok(Loaded::SetAside {
                kept_as: self.path.clone(),
                why,
            });
        }
        let kept_as = self.path.with_added_extension("unreadable");
        fs::rename(&self.path, &kept_as)
            .map_err(|error| Failure::io("set aside", &self.path, error))?;
        Ok(Loaded::SetAside { kept_as, why })
    }

    /// Replaces the file atomically and syncs it to disk. Creates the folder if it does not exist.
    /// Does nothing after [`set_read_only`].
    ///
    /// # Errors
    /// The file cannot be written, or would be too large to be loaded; the old one is then
    /// unchanged.
    pub fn store<T: Serialize>(&self, state: &T) -> Result<(), Failure> {
        if is_read_only() {
            return Ok(());
        }
        let envelope = Envelope {
            version: self.version,
            writer: env!("CARGO_PKG_VERSION").to_owned(),
            state,
        };
        let text = yaml_serde::to_string(&envelope).map_err(|error| {
            Failure::at(FailureKind::Malformed, "store", &self.path).because(error)
        })?;
        if text.len() > LIMIT_BYTES {
            let failure = Failure::at(FailureKind::Oversized, "store", &self.path);
            return Err(failure.because(format!("more than {LIMIT_BYTES} bytes")));
        }
        self.replace(text.as_bytes())
            .map_err(|error| Failure::io("store", &self.path, error))
    }

    /// Deletes the file. Does nothing after [`set_read_only`].
    ///
    /// # Errors
    /// It does not exist, or cannot be deleted.
    pub fn remove(&self) -> Result<(), Failure> {
        if is_read_only() {
            return Ok(());
        }
        fs::remove_file(&self.path).map_err(|error| Failure::io("delete", &self.path, error))
    }

    fn replace(&self, bytes: &[u8]) -> io::Result<()> {
        let folder = self.path.parent().unwrap_or(Path::new("."));
        fs::create_dir_all(folder)?;
        whole_file::replace(&self.path, bytes, Access::Private)
    }
}

/// Whether this process may create files in `folder`, as far as its permissions and the file system
/// say.
#[must_use]
pub fn may_write(folder: &Path) -> bool {
    nix::unistd::eaccess(folder, AccessFlags::W_OK | AccessFlags::X_OK).is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(folder: &tempfile::TempDir, version: u32) -> StateFile {
        StateFile::new(&folder.path().join("deep/er"), "expected.yaml", version)
    }

    #[test]
    fn stored_data_is_loaded_and_no_other_file_is_left() {
        let folder = tempfile::tempdir().unwrap();
        let file = file(&folder, 1);
        assert_eq!(file.load::<Vec<String>>().unwrap(), Loaded::Fresh);
        let pools = vec!["tank".to_owned(), "pool with space: \"#".to_owned()];
        file.store(&vec!["old"]).unwrap();
        file.store(&pools).unwrap();
        assert_eq!(file.load().unwrap(), Loaded::Found(pools));
        assert_eq!(
            bounded::list(file.path.parent().unwrap(), 10).unwrap(),
            ["expected.yaml"]
        );
    }

    #[test]
    fn an_invalid_file_is_renamed_and_kept() {
        let folder = tempfile::tempdir().unwrap();
        let file = file(&folder, 2);
        file.store(&1).unwrap();
        for (bytes, expected) in [
            (
                &b"version: 1\nstate: 1\n"[..],
                "version 1, this program reads version 2",
            ),
            (b"version: 2\n", "missing field `state`"),
            (b"\xff\x00", "invalid leading UTF-8 octet"),
            (b"", "missing field `version`"),
        ] {
            std::fs::write(&file.path, bytes).unwrap();
            let Loaded::SetAside { kept_as, why } = file.load::<u32>().unwrap() else {
                panic!("{bytes:?}")
            };
            assert!(why.contains(expected), "{why}");
            assert_eq!(bounded::read(&kept_as, 100).unwrap(), bytes);
            assert_eq!(file.load::<u32>().unwrap(), Loaded::Fresh);
        }
    }

    #[test]
    fn a_file_of_a_newer_program_is_refused_and_kept() {
        let folder = tempfile::tempdir().unwrap();
        let file = file(&folder, 2);
        file.store(&1).unwrap();
        let newer = b"version: 3\nwriter: 9.0.1\nstate: {new: true}\n";
        std::fs::write(&file.path, newer).unwrap();
        let error = chain(&file.load_or_default::<u32>("numbers").unwrap_err());
        let help = "the newer version 9.0.1 wrote it. Install that version again: sudo apt install ./gjallarhorn-exporter_9.0.1_*.deb. ";
        assert!(
            error.contains(help) && error.contains("expected.yaml"),
            "{error}"
        );
        assert_eq!(bounded::read(&file.path, 100).unwrap(), newer);
    }

    #[test]
    fn a_failed_write_is_reported_and_the_old_file_stays() {
        let folder = tempfile::tempdir().unwrap();
        let file = file(&folder, 1);
        file.store(&1).unwrap();
        assert_eq!(
            file.store(&"x".repeat(LIMIT_BYTES)).unwrap_err().kind,
            FailureKind::Oversized
        );
        assert_eq!(file.load().unwrap(), Loaded::Found(1));
        // A file where the folder would go: fails for root too.
        assert_eq!(
            StateFile::new(&file.path, "below", 1)
                .store(&2)
                .unwrap_err()
                .doing,
            "store"
        );
    }
}
