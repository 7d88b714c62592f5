//! What `--undo` needs to know: the files as they were before `setup` first changed them.
//!
//! It is written before them, so it is right wherever a run is killed: each file then has its old
//! text or one that is listed here.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use gjallarhorn_service::whole_file::Access;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use yaml_serde::Value;

use crate::disk;
use crate::plan::{File, Kind};
use crate::show::print;
use crate::yaml::Edit;

const VERSION: u32 = 1;

/// The record. Only root may read its file: the old texts may contain passwords.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Record<R> {
    version: u32,
    /// Whether the servers have read what was last written.
    pub is_loaded: bool,
    /// Whether a test alert has arrived since.
    pub is_proven: bool,
    /// In the order of their first change.
    pub files: Vec<Entry<R>>,
    /// The folders that were created, the outermost first.
    pub folders: Vec<PathBuf>,
    /// What later runs must know of a choice, by names of the program.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub notes: BTreeMap<String, String>,
}

/// One file.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Entry<R> {
    /// Where it is.
    pub path: PathBuf,
    kind: Kind,
    /// Who reads it.
    pub reader: R,
    check: Vec<String>,
    /// `None` if it did not exist.
    before: Option<String>,
    /// The hashes of the texts that have nothing but our changes.
    written: Vec<String>,
    edits: Vec<Edit>,
}

impl<R> Entry<R> {
    /// Whether a person has changed the file since.
    pub fn is_edited(&self, now: Option<&str>) -> bool {
        let is_own =
            |text: &str| self.kind == Kind::Generated || self.written.contains(&hash(text));
        now != self.before.as_deref() && !now.is_some_and(is_own)
    }

    /// Whether [`Entry::reverted`] can tell our lines from those of a person.
    fn has_edits(&self) -> bool {
        !self.edits.is_empty()
    }

    /// A text without our lines.
    fn reverted(&self, text: &str) -> Result<String> {
        let reverted = self
            .edits
            .iter()
            .rev()
            .try_fold(text.to_owned(), |text, edit| edit.revert(&text));
        reverted.with_context(|| self.path.display().to_string())
    }
}

impl<R: Copy + Serialize + DeserializeOwned> Record<R> {
    /// An empty one if there is none.
    pub fn load(path: &Path) -> Result<Self> {
        let Some(text) = disk::read(path)? else {
            return Ok(Record {
                version: VERSION,
                is_loaded: false,
                is_proven: false,
                files: vec![],
                folders: vec![],
                notes: BTreeMap::new(),
            });
        };
        // The parser's error could quote a password.
        let record = serde_json::from_str::<Self>(&text).ok().with_context(|| {
            format!(
                "{} is damaged. Move it away to go on; --undo then knows nothing of the earlier runs",
                path.display()
            )
        })?;
        ensure!(
            record.version == VERSION,
            "a newer version wrote {}. Install that version again",
            path.display()
        );
        Ok(record)
    }

    /// Deletes the file if nothing is recorded.
    pub fn store(&self, path: &Path) -> Result<()> {
        if self.files.is_empty() {
            return disk::remove(path);
        }
        disk::replace(path, &serde_json::to_string_pretty(self)?, Access::Private)
    }

    /// Whether a run has added an item with this comment to somebody's file.
    pub fn has_edit(&self, comment: &str) -> bool {
        self.files
            .iter()
            .flat_map(|entry| &entry.edits)
            .any(|edit| edit.comment() == comment)
    }

    /// Whether a run has added exactly this item to somebody's file.
    pub fn has_added(&self, item: &Value) -> bool {
        let mut edits = self.files.iter().flat_map(|entry| &entry.edits);
        edits.any(|edit| edit.adds(item))
    }

    /// Notes a change before it is made.
    pub fn note(&mut self, file: &File<R>) -> Result<()> {
        for folder in disk::missing_folders(&file.path) {
            if !self.folders.contains(&folder) {
                self.folders.push(folder);
            }
        }
        let File {
            path,
            kind,
            reader,
            check,
            old,
            ..
        } = file.clone();
        // Generated files that are there already are the package's.
        if !self.files.iter().any(|entry| entry.path == path)
            && (kind != Kind::Generated || old.is_none())
        {
            self.files.push(Entry {
                path,
                kind,
                reader,
                check,
                before: old,
                written: Vec::new(),
                edits: Vec::new(),
            });
        }
        let Some(entry) = self.files.iter_mut().find(|entry| entry.path == file.path) else {
            return Ok(());
        };
        let old = file.old.as_deref();
        let is_edited = old.is_some() && entry.is_edited(old);
        if is_edited && entry.has_edits() {
            // The person's edits are part of what `--undo` goes back to.
            entry.before = Some(entry.reverted(old.unwrap_or_default())?);
            entry.written = old.map(hash).into_iter().collect();
        }
        if !is_edited || entry.has_edits() {
            entry.written.extend(
                file.new
                    .as_deref()
                    .map(hash)
                    .filter(|hash| !entry.written.contains(hash)),
            );
        }
        let edits: Vec<Edit> = file
            .edits
            .iter()
            .filter(|edit| !entry.edits.contains(edit))
            .cloned()
            .collect();
        entry.edits.extend(edits);
        Ok(())
    }

    /// What gives each file its old bytes, except those that stay. From a file that a person has
    /// edited, only our lines are removed.
    pub fn undo(&self, stay: &[PathBuf]) -> Result<Vec<File<R>>> {
        let mut entries: Vec<_> = self
            .files
            .iter()
            .rev()
            .filter(|entry| !stay.contains(&entry.path))
            .collect();
        // Configurations come first, so that none names a file that is gone.
        entries.sort_by_key(|entry| std::cmp::Reverse(entry.kind));
        let mut files = Vec::new();
        for entry in entries {
            let mut file = File::new(
                &entry.path,
                entry.kind,
                entry.reader,
                "",
                entry.before.clone(),
            )?;
            // A file that a person has deleted stays deleted.
            let Some(now) = file.old.clone() else {
                continue;
            };
            let (is_edited, mut what) =
                (entry.is_edited(Some(&now)), "these changes are undone too");
            if is_edited && entry.has_edits() {
                (file.new, what) = (
                    Some(entry.reverted(&now)?),
                    "only the items that it added are removed",
                );
            }
            if is_edited && file.is_needed() {
                print(&format!(
                    "{} was changed after the setup: {what}. A copy is kept.\n",
                    entry.path.display()
                ));
                let copy = entry.path.with_added_extension("before-undo");
                let copy = File::new(&copy, Kind::Secret, entry.reader, "the copy", Some(now))?;
                files.push(copy.with_rights(file.rights));
            }
            files.push(File {
                check: entry.check.clone(),
                ..file
            });
        }
        Ok(files)
    }
}

fn hash(text: &str) -> String {
    BASE64_STANDARD.encode(Sha256::digest(text))
}
