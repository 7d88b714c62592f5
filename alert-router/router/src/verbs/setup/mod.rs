//! `setup`: asks for targets, checks them, writes configuration and secrets, restarts the service and rings the phone.
//!
//! [`questions`] makes the new configuration; each kind of target asks its own. [`files`] writes it, [`service`] restarts the
//! router, and [`alertmanager`] says what Alertmanager needs. Nothing is written before all questions are answered.

mod alertmanager;
mod files;
mod questions;
mod servers;
mod service;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Result, bail};
use gjallarhorn_service::secret::SecretFile;
use gjallarhorn_service::{bounded, runtime};

use super::cli::{Options, SetupOptions};
use super::{FAILED, WRONG, complain, print, send_test, serve};
use crate::config::edit::{Edited, Left, edit, without_own_sections};
use crate::config::{self, Config};
use crate::serve::reload::{DEFAULT_FILE, Source};
use crate::targets::setup::Setup;
use crate::terminal::ask_yes;
pub use alertmanager::receiver;
use files::Change;

/// The first line of a new configuration file.
const HEADER: &str = "# Written by `gjallarhorn-router setup`, which keeps what you change here.\n";
/// The largest configuration file.
const LIMIT_BYTES: usize = 1024 * 1024;

const DID_NOT_RING: &str = "\
If it did not ring, these are the usual reasons:
- The channel is muted or set to \"Only @mentions\": long press on the channel, Notifications, All Messages.
- Discord is open on a computer, and holds back what would go to the phone: User Settings, Notifications, Push Notification
  Inactive Timeout, the shortest time.
- The phone keeps Discord silent: Do not disturb or Focus, or its battery settings.
Try again with: sudo gjallarhorn-router send-test
More reasons: docs/discord.md in the manual (/usr/share/doc/gjallarhorn-router)
";

const LOGIN: &str = "
Other machines can read the router's pages. To start a maintenance or close an alert there, a browser needs a code, once:
sudo gjallarhorn-router login
";

/// Sets the router up, or removes what was set up.
#[must_use]
pub fn run(options: &Options, flags: &SetupOptions) -> ExitCode {
    if !nix::unistd::geteuid().is_root() && !flags.dry_run {
        print("This writes files that only root may write. Run: sudo gjallarhorn-router setup\n");
        return FAILED.into();
    }
    let path = options.config.clone().unwrap_or_else(|| DEFAULT_FILE.into());
    let source = Source { path: Some(path.clone()).filter(|path| path.exists()), ..Source::default() };
    let old = match source.read() {
        Ok(config) => config,
        Err(error) => {
            complain(error.as_ref());
            return WRONG.into();
        }
    };
    let done = if flags.undo { undo(&path, &old, flags) } else { set_up(&path, &old, options, flags) };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            complain(error.as_ref());
            FAILED.into()
        }
    }
}

fn set_up(path: &Path, old: &Config, options: &Options, flags: &SetupOptions) -> Result<()> {
    let folder = path.parent().unwrap_or(Path::new("/")).to_owned();
    let (mut new, mut setup) = (old.clone(), Setup { asks: !flags.yes, secrets: Vec::new(), folder });
    questions::ask_all(&mut new, &mut setup, options, flags)?;
    if new.remote_targets().next().is_none() {
        bail!("nothing was changed: no target for alerts was named. Discord, a mail server or ntfy is needed");
    }
    if let Some(complaint) = config::check(&new, false).first() {
        bail!("{complaint}");
    }
    let mut changes: Vec<Change> =
        setup.secrets.iter().map(|(path, secret)| Change::Secret(path.clone(), secret.clone())).collect();
    for token in new.endpoint.bearer_token_files.iter().map(|file| PathBuf::from(file.to_string())) {
        if !old.endpoint.bearer_token_files.iter().any(|file| Path::new(&file.to_string()) == token) && !token.exists()
        {
            changes.push(Change::Secret(token, files::new_token()?));
        }
    }
    let text = read(path)?;
    let edited = edit(text.as_deref().unwrap_or(HEADER), old, &new);
    if text.as_ref() != Some(&edited.text) {
        changes.push(Change::Text(path.to_owned(), edited.text.clone()));
    }
    if !carry_out(path, &changes, flags)? {
        return Ok(());
    }
    left_to_person(path, &edited)?;
    if flags.dry_run {
        print(&alertmanager::instructions(&new));
        return Ok(());
    }
    ring(path, flags)?;
    if new.login == Some(true) {
        print(LOGIN);
    }
    print(&alertmanager::instructions(&new));
    Ok(())
}

fn undo(path: &Path, old: &Config, flags: &SetupOptions) -> Result<()> {
    let text = read(path)?.unwrap_or_default();
    let kept = without_own_sections(&text, old);
    let edited = edit(&text, old, &kept);
    let mut changes = Vec::new();
    if edited.text == HEADER {
        changes.push(Change::Remove(path.to_owned()));
    } else if edited.text != text {
        changes.push(Change::Text(path.to_owned(), edited.text));
    }
    let in_use = kept.secret_files();
    let is_own =
        |file: &&&SecretFile| Path::new(&file.to_string()).parent() == path.parent() && !in_use.contains(*file);
    changes.extend(old.secret_files().iter().filter(is_own).map(|file| Change::Remove(file.to_string().into())));
    if changes.is_empty() {
        print(&format!("Nothing to remove: {} has no section as `setup` writes it.\n", path.display()));
        return Ok(());
    }
    if carry_out(path, &changes, flags)? {
        print("Remove the receiver `gjallarhorn` from alertmanager.yml, too.\n");
    }
    Ok(())
}

/// The text of the configuration file, if there is one.
fn read(path: &Path) -> Result<Option<String>> {
    Ok(if path.exists() { Some(bounded::read_text(path, LIMIT_BYTES)?) } else { None })
}

/// Changes the files and restarts the service. False if the person said no.
fn carry_out(path: &Path, changes: &[Change], flags: &SetupOptions) -> Result<bool> {
    let changes: Vec<&Change> = changes.iter().filter(|change| change.is_needed()).collect();
    let has_service = path == Path::new(DEFAULT_FILE) && service::is_enabled();
    if flags.dry_run {
        changes.iter().for_each(|change| print(&change.preview()));
        if has_service && !changes.is_empty() {
            print(&format!("--- systemctl restart {}\n", service::UNIT));
        }
        return Ok(true);
    }
    if changes.is_empty() {
        print("Nothing has to be changed.\n");
        return Ok(true);
    }
    if !flags.yes && !confirm(&changes, has_service)? {
        print("Nothing was changed.\n");
        return Ok(false);
    }
    changes.iter().try_for_each(|change| change.apply())?;
    if !has_service {
        print(&format!("No service that reads {} is enabled here, so restart the router yourself.\n", path.display()));
        return Ok(true);
    }
    let source = Source { path: Some(path.to_owned()).filter(|path| path.exists()), ..Source::default() };
    let config = source.read().map_err(|error| anyhow::anyhow!("{error}"))?;
    service::restart(&config)?;
    Ok(true)
}

fn confirm(changes: &[&Change], has_service: bool) -> Result<bool> {
    print("\nThese files will be changed:\n");
    changes.iter().for_each(|change| print(&format!("  {}\n", change.path().display())));
    let restart = if has_service { " and restart the service" } else { "" };
    ask_yes(&format!("Change them{restart}?"), true)
}

/// Says what only a person can change in the file.
///
/// # Errors
/// There is something.
fn left_to_person(path: &Path, edited: &Edited) -> Result<()> {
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

/// Sends one message of each severity and asks whether the phone rang.
fn ring(path: &Path, flags: &SetupOptions) -> Result<()> {
    let options = Options { config: Some(path.to_owned()), ..Options::default() };
    let config = serve::source(&options).read().map_err(|error| anyhow::anyhow!("{error}"))?;
    print(
        "\nThree test messages are on their way: info, warning, critical. The last one must ring on a locked phone.\n",
    );
    let failed = runtime::block_on(async { send_test::send(&config, &[]).await })?;
    if failed > 0 {
        bail!("{failed} test messages were not delivered");
    }
    if flags.yes || !ask_yes("Did your phone ring?", true)? {
        print(DID_NOT_RING);
    }
    Ok(())
}
