//! What `--undo` needs to know: the files as they were before `setup` first changed them.
//!
//! It is written before them, so it is right wherever a run is killed: each file then has its old text or one that is listed here.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use super::plan::{File, Kind, Reader};
use crate::verbs::setup::disk::{self, Rights};
use crate::verbs::setup::yaml::Edit;

const VERSION: u32 = 1;

/// The record.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Record {
    version: u32,
    /// Whether the servers have read what was last written.
    pub(super) is_loaded: bool,
    /// Whether a test alert has arrived since.
    pub(super) is_proven: bool,
    pub(super) files: Vec<Entry>,
    /// The folders that were created, the outermost first.
    pub(super) folders: Vec<PathBuf>,
}

/// One file.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Entry {
    pub(super) path: PathBuf,
    pub(super) kind: Kind,
    pub(super) reader: Reader,
    pub(super) check: Vec<String>,
    /// `None` if it did not exist.
    pub(super) before: Option<String>,
    /// The hashes of the texts that have nothing but our changes.
    written: Vec<String>,
    edits: Vec<Edit>,
}

impl Entry {
    /// Whether a person has changed the file since.
    pub(super) fn is_edited(&self, now: Option<&str>) -> bool {
        let is_own = |text: &str| self.kind == Kind::Generated || self.written.contains(&hash(text));
        now != self.before.as_deref() && !now.is_some_and(is_own)
    }

    /// Whether [`Entry::reverted`] can tell our lines from those of a person.
    pub(super) fn has_edits(&self) -> bool {
        !self.edits.is_empty()
    }

    /// A text without our lines.
    pub(super) fn reverted(&self, text: &str) -> Result<String> {
        let reverted = self.edits.iter().rev().try_fold(text.to_owned(), |text, edit| edit.revert(&text));
        reverted.with_context(|| self.path.display().to_string())
    }
}

/// The file of the record, beside the router's configuration. Only root may read it: the old texts may contain passwords.
pub(super) fn path(config_file: &Path) -> PathBuf {
    config_file.with_file_name("setup-undo.json")
}

impl Record {
    /// An empty one if there is none.
    pub(super) fn load(path: &Path) -> Result<Record> {
        let Some(text) = disk::read(path)? else { return Ok(Record { version: VERSION, ..Record::default() }) };
        // The parser's error could quote a password.
        let record = serde_json::from_str::<Record>(&text).ok().with_context(|| {
            format!(
                "{} is damaged. Move it away to go on; --undo then knows nothing of the earlier runs",
                path.display()
            )
        })?;
        ensure!(record.version == VERSION, "a newer version wrote {}. Install that again", path.display());
        Ok(record)
    }

    /// Deletes the file if nothing is recorded.
    pub(super) fn store(&self, path: &Path) -> Result<()> {
        if self.files.is_empty() {
            return disk::remove(path);
        }
        disk::replace(path, &serde_json::to_string_pretty(self)?, Rights::ROOT)
    }

    /// Whether a run has added an item with this comment to somebody's file.
    pub(super) fn has_edit(&self, comment: &str) -> bool {
        self.files.iter().flat_map(|entry| &entry.edits).any(|edit| edit.comment() == comment)
    }

    /// Notes a change before it is made.
    pub(super) fn note(&mut self, file: &File) -> Result<()> {
        for folder in disk::missing_folders(&file.path) {
            if !self.folders.contains(&folder) {
                self.folders.push(folder);
            }
        }
        let File { path, kind, reader, check, old, .. } = file.clone();
        // Generated files that are there already are the package's.
        if !self.files.iter().any(|entry| entry.path == path) && (kind != Kind::Generated || old.is_none()) {
            self.files.push(Entry { path, kind, reader, check, before: old, written: Vec::new(), edits: Vec::new() });
        }
        let Some(entry) = self.files.iter_mut().find(|entry| entry.path == file.path) else { return Ok(()) };
        let old = file.old.as_deref();
        let is_edited = old.is_some() && entry.is_edited(old);
        if is_edited && entry.has_edits() {
            // The person's edits are part of what `--undo` goes back to.
            entry.before = Some(entry.reverted(old.unwrap_or_default())?);
            entry.written = old.map(hash).into_iter().collect();
        }
        if !is_edited || entry.has_edits() {
            entry.written.extend(file.new.as_deref().map(hash).filter(|hash| !entry.written.contains(hash)));
        }
        let edits: Vec<Edit> = file.edits.iter().filter(|edit| !entry.edits.contains(edit)).cloned().collect();
        entry.edits.extend(edits);
        Ok(())
    }
}

fn hash(text: &str) -> String {
    BASE64_STANDARD.encode(Sha256::digest(text))
}
