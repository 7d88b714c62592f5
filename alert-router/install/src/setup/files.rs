//! The router's own files: its configuration and its secrets.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow, bail};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use gjallarhorn_daemon::config::edit::{Edited, Left, change};
use gjallarhorn_daemon::config::source::Source;
use gjallarhorn_daemon::config::{self, Config};
use gjallarhorn_daemon::targets::setup::Setup;
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_service::secret::Secret;
use gjallarhorn_setup::disk;
use gjallarhorn_setup::plan::{self, Kind};
use nix::unistd::Group;
use ring::rand::{SecureRandom as _, SystemRandom};
use serde::{Deserialize, Serialize};

/// The group of the service. It may read the secrets.
const GROUP: &str = "gjallarhorn";

/// The first line of a new configuration file.
pub(super) const HEADER: &str =
    "# Written by `gjallarhorn-router setup`, which keeps what you change here.\n";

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

/// A file in a plan.
pub(super) type File = plan::File<Reader>;

/// The file as a source of the configuration; the defaults if there is no such file.
pub(super) fn source(path: &Path) -> Source {
    let path = path.exists().then(|| path.to_owned());
    Source {
        path,
        // `setup` adds the token that a file lacks.
        allow_unauthenticated: true,
        ..Source::default()
    }
}

/// The configuration as it is now; the defaults if there is no such file.
pub(super) fn config(path: &Path) -> Result<Config> {
    source(path).config().map_err(|error| anyhow!("{error}"))
}

/// The configuration with a new text, or deleted.
pub(super) fn config_file(path: &Path, text: Option<String>) -> Result<File> {
    let file = File::new(
        path,
        Kind::Shared,
        Reader::Router,
        "the router's configuration",
        text,
    )?;
    Ok(file.with_rights(disk::rights(path).unwrap_or(disk::private(group()?))))
}

/// Adds to a plan that the service can read the configuration, and the secrets in its folder. After
/// a restore, the number of their group may be that of another machine.
pub(super) fn readable(mut files: Vec<File>, path: &Path, config: &Config) -> Result<Vec<File>> {
    let secrets = config.all_secret_files().into_iter();
    let secrets = secrets.map(|file| PathBuf::from(file.to_string()));
    for own in secrets
        .filter(|secret| secret.parent() == path.parent())
        .chain([path.to_owned()])
    {
        let about = "the service must be able to read it";
        files.push(File::new(
            &own,
            Kind::Secret,
            Reader::Router,
            about,
            disk::read(&own)?,
        )?);
    }
    let rights = disk::private(group()?);
    Ok(plan::needed(
        files.into_iter().map(|file| file.with_rights(rights)),
    ))
}

/// The group of the service, or that of root if there is none.
fn group() -> Result<u32> {
    Ok(Group::from_name(GROUP)
        .context("look up the group of the service")?
        .map_or(0, |group| group.gid.as_raw()))
}

/// A new token for Alertmanager.
///
/// # Errors
/// The system has no random numbers.
pub(super) fn new_token() -> Result<Secret> {
    let mut bytes = [0; 24];
    SystemRandom::new()
        .fill(&mut bytes)
        .ok()
        .context("no random numbers for the token")?;
    Ok(Secret::new(BASE64_STANDARD.encode(bytes)))
}

/// What makes the configuration `new` of `old`: first the secrets, then the file that names them.
///
/// # Errors
/// `new` has no target, or a mistake.
pub(super) fn changes(
    path: &Path,
    old: &Config,
    new: &Config,
    setup: &Setup,
) -> Result<(Vec<File>, Edited)> {
    if new.remote_targets().next().is_none() {
        bail!(
            "nothing was changed: no target for alerts was named. Discord, mail, ntfy, Slack or Telegram is needed"
        );
    }
    if let Some(complaint) = config::complaints(new, false).first() {
        bail!("{complaint}");
    }
    let secret = |path: &Path, about, secret: &Secret| {
        File::secret(path, Reader::Router, about, secret.reveal(), group()?)
    };
    // The last answer counts.
    let given = setup
        .secrets
        .iter()
        .rev()
        .map(|(path, given)| secret(path, "the secret that you gave", given));
    let mut files = given.collect::<Result<Vec<_>>>()?;
    for file in &new.endpoint.bearer_token_files {
        let token = PathBuf::from(file.to_string());
        if !old.endpoint.bearer_token_files.contains(file) && !token.exists() {
            files.push(secret(
                &token,
                "the token with which alerts are sent to the router",
                &new_token()?,
            )?);
        }
    }
    let edited = change(disk::read(path)?.as_deref().unwrap_or(HEADER), old, new);
    files.push(config_file(path, Some(edited.text.clone()))?);
    Ok((plan::needed(files), edited))
}

/// Says what only a person can change in the file.
///
/// # Errors
/// There is something.
pub(super) fn left_to_person(path: &Path, edited: &Edited) -> Result<()> {
    for Left { line, wanted } in &edited.left {
        let place = line.map_or_else(
            || path.display().to_string(),
            |line| format!("{}:{line}", path.display()),
        );
        let text = if wanted.is_empty() {
            "This section is no longer needed, delete it.\n"
        } else {
            wanted
        };
        print(&format!(
            "\n{place} was edited by hand, so `setup` leaves it alone. It should contain:\n\n{text}"
        ));
    }
    if !edited.left.is_empty() {
        bail!("edit {}, then run `setup` again", path.display());
    }
    Ok(())
}
