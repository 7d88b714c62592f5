//! `setup`: gives the service of systemd the rights that the roles of this host need, and adds backups to the configuration.
//!
//! - [`rights`]: what the service needs on this host, as a drop-in of its unit. [`firmware`]: the rule of udev for a Pi.
//! - [`backups`]: which backups to watch. [`house`]: whether to watch the UPS and the internet. [`edit`]: adds them to the
//!   configuration file.
//! - [`smart`]: whether to start the timer that reads the health of the disks.
//! - [`service`]: restarts the service, and says what it reads.

mod backups;
mod edit;
mod firmware;
mod house;
mod rights;
mod service;
mod smart;

use std::fs;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context as _, bail};
use gjallarhorn_service::FailureKind;
use gjallarhorn_service::bounded;
use gjallarhorn_service::config::parse;
use nix::unistd::geteuid;

use super::{discover, print};
use crate::assembly;
use crate::cli::DEFAULT_FILE;
use crate::cli::{Options, SetupFlags};
use crate::paths::Paths;
use crate::registry::Settings;
use crate::seen_roles::SeenRoles;
use crate::selection::{self, Candidate};

/// The drop-in of the unit, below the root of the host.
const DROP_IN: &str = "etc/systemd/system/gjallarhorn-exporter.service.d/setup.conf";
/// The largest file that is changed.
const LIMIT_BYTES: usize = 1024 * 1024;

/// A file that has to change.
#[derive(Debug, PartialEq, Eq)]
struct Change {
    path: PathBuf,
    /// Its new text; `None` to delete it.
    text: Option<String>,
    /// What changes, for the user. Several lines.
    about: String,
}

pub(super) fn run(options: &Options, paths: &Paths, flags: &SetupFlags) -> anyhow::Result<ExitCode> {
    check_host(paths, flags)?;
    let settings = assembly::settings(options)?;
    let seen = SeenRoles::load(&paths.state).unwrap_or_else(|_| SeenRoles::none(&paths.state));
    let candidates = selection::candidates(options, &settings, paths, &seen);
    let changes =
        if flags.undo { undo(options, paths)? } else { changes(options, paths, flags, &settings, &candidates)? };
    let timer = smart::step(&paths.root, flags)?;
    let is_unchanged = changes.is_empty() && timer.is_none();
    if flags.dry_run {
        return print_only(&paths.root, &changes, timer);
    }
    if !is_unchanged && !flags.yes && !is_confirmed()? {
        print("Nothing was changed.\n")?;
        return Ok(ExitCode::SUCCESS);
    }
    changes.iter().try_for_each(Change::apply)?;
    firmware::apply(&paths.root, &changes)?;
    timer.into_iter().try_for_each(smart::Step::apply)?;
    if is_unchanged && service::is_serving(options) {
        print("\nNothing had to be changed. The service is running:\n")?;
    } else {
        service::restart(options)?;
        print("\nThe service was restarted and is running:\n")?;
    }
    print(&service::report(options, &candidates))?;
    if !flags.undo {
        print(&service::scrape_job(options, &paths.root))?;
    }
    Ok(ExitCode::SUCCESS)
}

/// Checks that there is a service to set up, and that this process may do it.
fn check_host(paths: &Paths, flags: &SetupFlags) -> anyhow::Result<()> {
    if flags.dry_run {
        return Ok(());
    }
    if paths.root != Path::new("/") {
        bail!("`setup` changes the host on which it runs. With --root it can only print: add --dry-run");
    }
    if !Path::new("/run/systemd/system").is_dir() {
        bail!(
            "this host does not run systemd. Let its init system run `gjallarhorn-exporter serve`; \
             `gjallarhorn-exporter check` says what the exporter finds and may not read"
        );
    }
    if !geteuid().is_root() {
        bail!("`setup` writes to /etc and restarts the service. Run: sudo gjallarhorn-exporter setup");
    }
    service::check_unit()
}

/// Says what this host has and what the service needs, asks which backups to watch, and returns what has to change.
fn changes(
    options: &Options,
    paths: &Paths,
    flags: &SetupFlags,
    settings: &Settings,
    candidates: &[Candidate],
) -> anyhow::Result<Vec<Change>> {
    print("This host has:\n")?;
    for candidate in candidates.iter().filter(|candidate| candidate.runs()) {
        print(&format!("  {}\n", discover::line(candidate)))?;
    }
    let (file, may_ask) = (config_path(options), !flags.yes && !flags.dry_run);
    let mut changes = Vec::from_iter(backups::add(settings, paths, &file, may_ask)?);
    let text = changes.first().map_or_else(|| current(&file), |change| Ok(change.text.clone()))?;
    changes.extend(house::add(settings, paths, &file, &text.unwrap_or_default(), may_ask)?);
    let settings = match changes.last().and_then(|change: &Change| change.text.as_ref()) {
        Some(text) => &parse("the new configuration", text)?,
        None => settings,
    };
    changes.extend(drop_in(&paths.root, rights::text(&rights::needed(&paths.root, settings)))?);
    changes.extend(firmware::change(&paths.root)?);
    changes.iter().try_for_each(|change| print(&format!("\n{}", change.about)))?;
    Ok(changes)
}

/// What has to change to remove everything that `setup` made.
fn undo(options: &Options, paths: &Paths) -> anyhow::Result<Vec<Change>> {
    let mut changes = Vec::new();
    changes.extend(backups::remove(&config_path(options))?);
    changes.extend(drop_in(&paths.root, None)?);
    changes.extend(firmware::remove(&paths.root)?);
    changes.iter().try_for_each(|change| print(&format!("{}\n", change.about)))?;
    Ok(changes)
}

/// The change of the drop-in to this text, if it is another one now.
fn drop_in(root: &Path, text: Option<String>) -> anyhow::Result<Option<Change>> {
    let path = root.join(DROP_IN);
    let about = match &text {
        Some(text) => format!("The service needs more rights. {} will be:\n\n{}", path.display(), indented(text)),
        None => format!("{} will be deleted.\n", path.display()),
    };
    Ok((current(&path)? != text).then_some(Change { path, text, about }))
}

/// The configuration file that the service reads.
fn config_path(options: &Options) -> PathBuf {
    options.config_file().unwrap_or_else(|| PathBuf::from(DEFAULT_FILE))
}

/// The text of a file; `None` if it does not exist.
fn current(path: &Path) -> anyhow::Result<Option<String>> {
    match bounded::read_text(path, LIMIT_BYTES) {
        Ok(text) => Ok(Some(text)),
        Err(failure) if failure.kind == FailureKind::Absent => Ok(None),
        Err(failure) => Err(failure.into()),
    }
}

fn indented(text: &str) -> String {
    text.lines().map(|line| format!("    {line}").trim_end().to_owned() + "\n").collect()
}

impl Change {
    fn apply(&self) -> anyhow::Result<()> {
        let Change { path, text, .. } = self;
        let folder = path.parent().unwrap_or(Path::new("/"));
        let done = match text {
            Some(text) => fs::create_dir_all(folder).and_then(|()| fs::write(path, text)),
            // The folder may have drop-ins of others.
            None if path.ends_with(DROP_IN) => fs::remove_file(path).map(|()| drop(fs::remove_dir(folder))),
            None => fs::remove_file(path),
        };
        done.with_context(|| format!("cannot change {}", path.display()))
    }
}

/// `--dry-run`: the commands that would follow. The files were printed before.
fn print_only(root: &Path, changes: &[Change], timer: Option<smart::Step>) -> anyhow::Result<ExitCode> {
    let udev = firmware::commands(root, changes).into_iter().map(|arguments| format!("    udevadm {arguments}\n"));
    let systemctl = timer.iter().flat_map(|step| step.commands()).chain(&service::RESTART);
    let commands: String = udev.chain(systemctl.map(|words| format!("    systemctl {}\n", words.join(" ")))).collect();
    let is_unchanged = changes.is_empty() && timer.is_none();
    print(&if is_unchanged { "\nNothing has to be changed.\n".to_owned() } else { format!("\nThen:\n\n{commands}") })?;
    Ok(ExitCode::SUCCESS)
}

fn is_confirmed() -> anyhow::Result<bool> {
    let answer = ask("\nDo this, and restart the service? [Y/n] ")?;
    Ok(answer.is_some_and(|answer| matches!(answer.to_lowercase().as_str(), "" | "y" | "yes")))
}

/// Asks a question on the terminal; `None` if nobody answers, as in a script.
fn ask(question: &str) -> anyhow::Result<Option<String>> {
    print(question)?;
    io::stdout().flush()?;
    let mut answer = String::new();
    let count = io::stdin().read_line(&mut answer).context("cannot read the answer")?;
    if count == 0 {
        print("\nThere is no answer on standard input. In a script, use --yes.\n")?;
    }
    Ok((count > 0).then(|| answer.trim().to_owned()))
}
