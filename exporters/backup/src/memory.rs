//! What is remembered of the targets over a restart: one file for each, so that a change costs the
//! same however many there are.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::state::StateFile;
use gjallarhorn_service::{Failure, bounded};
use sha2::{Digest as _, Sha256};

use crate::model::Record;
use crate::tools::runs::history::file_name;

/// Layout of the files.
const VERSION: u32 = 1;
/// The folder for when backups expire.
const EXPIRY: &str = "backup-expiry";
/// The folder for the series of dumps.
const DUMPS: &str = "dumps";
/// Leaves room for the endings of a file's name.
const LONGEST_NAME: usize = 200;
/// A folder with more files is not cleaned.
const MOST_FILES: usize = 100_000;
/// What the log calls the records of a target if they cannot be stored.
const RECORDS: &str = "when backups were made, it is read again after a restart";

/// The folder for what reading back has shown, beside the folder `backup`.
const READ_BACK: &str = "read-back";

/// What is remembered of a target, by item.
pub(crate) type Records = BTreeMap<String, Record>;

/// The folder `backup` in the state folder.
pub(crate) struct Memory {
    folder: PathBuf,
    /// The files of the targets of the configuration.
    configured: BTreeSet<String>,
}

impl Memory {
    /// The memory of these targets.
    pub(crate) fn new<'a>(state: &Path, targets: impl Iterator<Item = &'a String>) -> Memory {
        Memory {
            folder: state.join("backup"),
            configured: targets
                .flat_map(|target| [name(target), full_name(target)])
                .collect(),
        }
    }

    /// Moves the one file of earlier releases into the files of the targets, and returns what it
    /// held. It is the newer one if both exist, as after a downgrade.
    ///
    /// # Errors
    /// `unsupported`: a newer version of the exporter wrote it.
    pub(crate) fn convert(&self, state: &Path) -> Result<BTreeMap<String, Records>, Failure> {
        let file = StateFile::new(state, "backup.yaml", VERSION);
        let all: BTreeMap<String, Records> = file.load_or_default("backups")?;
        if !all.is_empty()
            && all
                .iter()
                .all(|(target, records)| self.store(target, records))
        {
            warn_unless_stored(file.remove(), RECORDS);
        }
        Ok(all)
    }

    /// What was stored of a target.
    ///
    /// # Errors
    /// `unsupported`: a newer version of the exporter wrote it.
    pub(crate) fn load(&self, target: &str) -> Result<Records, Failure> {
        self.file(&name(target)).load_or_default("backups")
    }

    /// Replaces what is stored of a target. Returns whether that worked.
    pub(crate) fn store(&self, target: &str, records: &Records) -> bool {
        warn_unless_stored(self.file(&name(target)).store(records), RECORDS)
    }

    /// Removes the files of targets that are not in the configuration any more.
    pub(crate) fn clean(&self) {
        for folder in [
            &self.folder,
            &self.folder.with_file_name(READ_BACK),
            &self.folder.with_file_name(EXPIRY),
            &self.folder.with_file_name(DUMPS),
        ] {
            let files = bounded::list(folder, MOST_FILES).unwrap_or_default();
            for file in files
                .iter()
                .filter(|file| file.ends_with(".yaml") && !self.configured.contains(*file))
            {
                warn_unless_stored(StateFile::new(folder, file, VERSION).remove(), RECORDS);
            }
        }
    }

    fn file(&self, name: &str) -> StateFile {
        StateFile::new(&self.folder, name, VERSION)
    }
}

/// The file in which the source of a target keeps what it has read back.
pub(crate) fn read_back_file(state: &Path, target: &str) -> StateFile {
    StateFile::new(&state.join(READ_BACK), &name(target), VERSION)
}

/// The file in which the source of a target keeps when its backups expire.
pub(crate) fn expiry_file(state: &Path, target: &str) -> StateFile {
    StateFile::new(&state.join(EXPIRY), &name(target), VERSION)
}

/// The file in which the source of a target keeps which dumps come regularly.
pub(crate) fn dumps_file(state: &Path, target: &str) -> StateFile {
    let folder = state.join(DUMPS);
    let mut file = full_name(target);
    // Earlier releases did not shorten this name, and their file stays in use.
    if !folder.join(&file).exists() {
        file = name(target);
    }
    StateFile::new(&folder, &file, VERSION)
}

fn full_name(target: &str) -> String {
    file_name(target) + ".yaml"
}

fn name(target: &str) -> String {
    let mut name = file_name(target);
    if name.len() > LONGEST_NAME {
        name = hex::encode(Sha256::digest(target));
    }
    name + ".yaml"
}

/// Logs that `what` cannot be stored if there is a failure, and returns whether there was none.
pub(crate) fn warn_unless_stored(outcome: Result<(), Failure>, what: &str) -> bool {
    if let Err(failure) = &outcome {
        tracing::warn!(error = chain(failure), "cannot store {what}");
    }
    outcome.is_ok()
}
