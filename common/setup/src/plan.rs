//! The files that a run changes, in the order of writing: each comes after those that it names.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use gjallarhorn_service::whole_file::Access;
use serde::{Deserialize, Serialize};

use crate::disk;
use crate::yaml::Edit;

/// What a file is. Files are written in this order, and restored in the opposite one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Kind {
    /// Its content is never shown.
    Secret,
    /// Rules and dashboards, which follow from the program and its settings.
    Generated,
    /// A small file of ours.
    Own,
    /// Somebody's file, to which lines are added.
    Shared,
}

/// One file.
#[derive(Clone, Debug)]
pub struct File<R> {
    /// Where it is.
    pub path: PathBuf,
    /// What it is.
    pub kind: Kind,
    /// Who must read it again.
    pub reader: R,
    /// What it is for, in a few words.
    pub about: &'static str,
    /// Whether a change of it is shown line by line.
    pub needs_diff: bool,
    /// `None` if it does not exist.
    pub old: Option<String>,
    /// `None` deletes it.
    pub new: Option<String>,
    pub(crate) rights: Access,
    /// What makes the new text of the old one.
    pub(crate) edits: Vec<Edit>,
    /// The command that must accept it.
    pub check: Vec<String>,
}

impl<R> File<R> {
    /// A file that keeps its owner and mode. Everybody may read a new one.
    pub fn new(
        path: &Path,
        kind: Kind,
        reader: R,
        about: &'static str,
        new: Option<String>,
    ) -> Result<Self> {
        let (old, rights) = (
            disk::read(path)?,
            disk::rights(path).unwrap_or(disk::PUBLIC),
        );
        let (path, needs_diff) = (path.to_owned(), old.is_some());
        Ok(File {
            path,
            kind,
            reader,
            about,
            needs_diff,
            old,
            new,
            rights,
            edits: Vec::new(),
            check: Vec::new(),
        })
    }

    /// A secret that one group may read.
    pub fn secret(
        path: &Path,
        reader: R,
        about: &'static str,
        secret: &str,
        group: u32,
    ) -> Result<Self> {
        let mut file = File::new(
            path,
            Kind::Secret,
            reader,
            about,
            Some(format!("{secret}\n")),
        )?;
        if file.old.as_deref().map(str::trim_end) == Some(secret) {
            file.new.clone_from(&file.old);
        }
        Ok(File {
            rights: disk::private(group),
            ..file
        })
    }

    /// Somebody's configuration, as yet unchanged.
    pub fn shared(path: &Path, reader: R, check: &[String]) -> Result<Self> {
        let file = File::new(path, Kind::Shared, reader, "configuration", None)?;
        Ok(File {
            new: file.old.clone(),
            check: check.to_vec(),
            ..file
        })
    }

    /// The same with another new text.
    pub fn with_text(self, new: String) -> Self {
        File {
            new: Some(new),
            ..self
        }
    }

    /// The same with another owner and mode.
    pub fn with_rights(self, rights: Access) -> Self {
        File { rights, ..self }
    }

    /// The new text so far.
    pub fn text(&self) -> &str {
        self.new.as_deref().unwrap_or_default()
    }

    /// Changes the new text.
    pub fn edit(&mut self, edit: Edit) -> Result<()> {
        self.new = Some(
            edit.apply(self.text())
                .with_context(|| self.path.display().to_string())?,
        );
        self.edits.push(edit);
        Ok(())
    }

    /// Whether it is not as it should be.
    pub fn is_needed(&self) -> bool {
        let is_wrong =
            |rights| matches!(self.rights, Access::Exactly { .. }) && rights != self.rights;
        self.old != self.new || disk::rights(&self.path).is_some_and(is_wrong)
    }

    /// Gives it this text, or deletes it.
    pub(crate) fn write(&self, text: Option<&str>) -> Result<()> {
        text.map_or_else(
            || disk::remove(&self.path),
            |text| disk::replace(&self.path, text, self.rights),
        )
    }
}

/// The files that are not as they should be. Of several with one path, the first counts.
pub fn needed<R>(files: impl IntoIterator<Item = File<R>>) -> Vec<File<R>> {
    let mut paths = BTreeSet::new();
    files
        .into_iter()
        .filter(|file| paths.insert(file.path.clone()) && file.is_needed())
        .collect()
}
