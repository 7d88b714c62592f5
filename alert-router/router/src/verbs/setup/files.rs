//! The router's own files: its configuration and its secrets.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use gjallarhorn_service::secret::{Secret, SecretFile, environment};
use nix::unistd::Group;
use ring::rand::{SecureRandom as _, SystemRandom};

use super::disk::{self, Rights};
use crate::config::edit::{Edited, Left, edit};
use crate::config::{self, Config};
use crate::targets::setup::Setup;
use crate::verbs::print;

/// The group of the service. It may read the secrets.
const GROUP: &str = "gjallarhorn";

/// The first line of a new configuration file.
pub(super) const HEADER: &str = "# Written by `gjallarhorn-router setup`, which keeps what you change here.\n";

/// One change to the files of this machine.
#[derive(Clone, Debug)]
pub(super) enum Change {
    /// Write a secret.
    Secret(PathBuf, Secret),
    /// Write the configuration.
    Text(PathBuf, String),
    /// Delete a file.
    Remove(PathBuf),
}

impl Change {
    /// The file.
    #[must_use]
    pub(super) fn path(&self) -> &Path {
        match self {
            Change::Secret(path, _) | Change::Text(path, _) | Change::Remove(path) => path,
        }
    }

    /// Whether the file is not as it should be.
    #[must_use]
    pub(super) fn is_needed(&self) -> bool {
        match self {
            Change::Secret(path, secret) => {
                let is_same =
                    SecretFile::new(path.display().to_string()).read(&environment).is_ok_and(|old| old == *secret);
                !is_same || Rights::of(path) != group().ok().map(Rights::private)
            }
            Change::Text(..) => true,
            Change::Remove(path) => path.exists(),
        }
    }

    /// What will happen, with the new text unless it is a secret.
    #[must_use]
    pub(super) fn preview(&self) -> String {
        match self {
            Change::Secret(path, _) => format!("--- {} (root:{GROUP} 0640)\n(a secret)\n", path.display()),
            Change::Text(path, text) => format!("--- {}\n{text}", path.display()),
            Change::Remove(path) => format!("--- {} is deleted\n", path.display()),
        }
    }

    /// Does it.
    ///
    /// # Errors
    /// The file cannot be written or deleted.
    pub(super) fn apply(&self) -> Result<()> {
        match self {
            Change::Secret(path, secret) => {
                disk::replace(path, &format!("{}\n", secret.reveal()), Rights::private(group()?))?
            }
            Change::Text(path, text) => {
                disk::replace(path, text, Rights::of(path).unwrap_or(Rights::private(group()?)))?
            }
            Change::Remove(path) => disk::remove(path)?,
        }
        let done = if matches!(self, Change::Remove(_)) { "deleted" } else { "wrote" };
        print(&format!("{done} {}\n", self.path().display()));
        Ok(())
    }
}

/// The group of the service, or that of root if there is none.
pub(super) fn group() -> Result<u32> {
    Ok(Group::from_name(GROUP).context("look up the group of the service")?.map_or(0, |group| group.gid.as_raw()))
}

/// A new token for Alertmanager.
///
/// # Errors
/// The system has no random numbers.
pub(super) fn new_token() -> Result<Secret> {
    let mut bytes = [0; 24];
    SystemRandom::new().fill(&mut bytes).ok().context("no random numbers for the token")?;
    Ok(Secret::new(BASE64_STANDARD.encode(bytes)))
}

/// What makes the configuration `new` of `old`: first the secrets, then the file that names them.
///
/// # Errors
/// `new` has no target, or a mistake.
pub(super) fn changes(path: &Path, old: &Config, new: &Config, setup: &Setup) -> Result<(Vec<Change>, Edited)> {
    if new.remote_targets().next().is_none() {
        bail!("nothing was changed: no target for alerts was named. Discord, mail, ntfy, Slack or Telegram is needed");
    }
    if let Some(complaint) = config::check(new, false).first() {
        bail!("{complaint}");
    }
    let mut changes: Vec<Change> =
        setup.secrets.iter().map(|(path, secret)| Change::Secret(path.clone(), secret.clone())).collect();
    for token in new.endpoint.bearer_token_files.iter().map(|file| PathBuf::from(file.to_string())) {
        let is_old = old.endpoint.bearer_token_files.iter().any(|file| Path::new(&file.to_string()) == token);
        if !is_old && !token.exists() && changes.iter().all(|change| change.path() != token) {
            changes.push(Change::Secret(token, new_token()?));
        }
    }
    let text = disk::read(path)?;
    let edited = edit(text.as_deref().unwrap_or(HEADER), old, new);
    if text.as_ref() != Some(&edited.text) {
        changes.push(Change::Text(path.to_owned(), edited.text.clone()));
    }
    Ok((changes, edited))
}

/// Says what only a person can change in the file.
///
/// # Errors
/// There is something.
pub(super) fn left_to_person(path: &Path, edited: &Edited) -> Result<()> {
    for Left { line, wanted } in &edited.left {
        let place = line.map_or_else(|| path.display().to_string(), |line| format!("{}:{line}", path.display()));
        let text = if wanted.is_empty() { "This section is no longer needed, delete it.\n" } else { wanted };
        print(&format!("\n{place} was edited by hand, so `setup` leaves it alone. It should contain:\n\n{text}"));
    }
    if !edited.left.is_empty() {
        bail!("edit {}, then run `setup` again", path.display());
    }
    Ok(())
}
