//! The files that a run changes, in the order of writing: each comes after those that it names.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use serde::{Deserialize, Serialize};

use crate::verbs::setup::disk::{self, Rights};
use crate::verbs::setup::yaml::Edit;

/// What a file is. Files are written in this order, and restored in the opposite one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Kind {
    /// Its content is never shown.
    Secret,
    /// Rules and dashboards, which follow from the program and its settings.
    Generated,
    /// A small file of ours.
    Own,
    /// Somebody's file, to which lines are added.
    Shared,
}

/// Who must read a file again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Reader {
    Systemd,
    Router,
    /// The servers read their flags only at a start.
    PrometheusFlags,
    AlertmanagerFlags,
    Alertmanager,
    Prometheus,
    /// Prometheus, which watches its lists of targets.
    Discovery,
    Grafana,
}

/// One file.
#[derive(Clone, Debug)]
pub(super) struct File {
    pub(super) path: PathBuf,
    pub(super) kind: Kind,
    pub(super) reader: Reader,
    /// What it is for, in a few words.
    pub(super) about: &'static str,
    pub(super) old: Option<String>,
    /// `None` deletes it.
    pub(super) new: Option<String>,
    pub(super) rights: Rights,
    /// What makes the new text of the old one.
    pub(super) edits: Vec<Edit>,
    /// The command that must accept it.
    pub(super) check: Vec<String>,
}

impl File {
    /// A file that keeps its owner and mode. Everybody may read a new one.
    pub(super) fn new(
        path: &Path,
        kind: Kind,
        reader: Reader,
        about: &'static str,
        new: Option<String>,
    ) -> Result<File> {
        let (old, rights) = (disk::read(path)?, Rights::of(path).unwrap_or(Rights::PUBLIC));
        Ok(File { path: path.to_owned(), kind, reader, about, old, new, rights, edits: Vec::new(), check: Vec::new() })
    }

    /// A secret that one group may read.
    pub(super) fn secret(path: &Path, reader: Reader, about: &'static str, secret: &str, group: u32) -> Result<File> {
        let mut file = File::new(path, Kind::Secret, reader, about, Some(format!("{secret}\n")))?;
        if file.old.as_deref().map(str::trim_end) == Some(secret) {
            file.new.clone_from(&file.old);
        }
        Ok(File { rights: Rights::private(group), ..file })
    }

    /// Somebody's configuration, as yet unchanged.
    pub(super) fn shared(path: &Path, reader: Reader, check: &[String]) -> Result<File> {
        let file = File::new(path, Kind::Shared, reader, "configuration", None)?;
        Ok(File { new: file.old.clone(), check: check.to_vec(), ..file })
    }

    /// The new text so far.
    pub(super) fn text(&self) -> &str {
        self.new.as_deref().unwrap_or_default()
    }

    /// Changes the new text.
    pub(super) fn edit(&mut self, edit: Edit) -> Result<()> {
        self.new = Some(edit.apply(self.text()).with_context(|| self.path.display().to_string())?);
        self.edits.push(edit);
        Ok(())
    }

    /// Whether it is not as it should be.
    pub(super) fn is_needed(&self) -> bool {
        self.old != self.new || Rights::of(&self.path).is_some_and(|rights| rights != self.rights)
    }

    /// Gives it this text, or deletes it.
    pub(super) fn write(&self, text: Option<&str>) -> Result<()> {
        text.map_or_else(|| disk::remove(&self.path), |text| disk::replace(&self.path, text, self.rights))
    }
}
