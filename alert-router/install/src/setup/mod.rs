//! `setup`: asks for targets, checks them, writes configuration and secrets, restarts the service
//! and rings the phone.
//!
//! [`questions`] makes the new configuration; each kind of target asks its own. [`files`] plans its
//! files, [`service`] restarts the router, and [`alertmanager`] says what Alertmanager needs.
//! Nothing is written before all questions are answered.
//!
//! With the names of hosts, [`host`] sets up Prometheus, Alertmanager and Grafana on this machine
//! too.
//!
//! With hosts, `host` sets up Prometheus and Alertmanager too. The daemon's `config/edit.rs` says
//! which sections of the router's file are changed, and `gjallarhorn_setup` how any file is.

mod alertmanager;
mod discord_commands;
mod files;
mod first_target;
mod host;
mod offers;
mod partner;
mod questions;
mod servers;
mod service;

use std::path::Path;
use std::process::ExitCode;

use anyhow::{Result, bail, ensure};
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::config::edit::{change, without_sections_of_setup};
use gjallarhorn_daemon::config::source::DEFAULT_FILE;
use gjallarhorn_daemon::targets::setup::Setup;
use gjallarhorn_daemon::terminal::{ask_yes, print};
use gjallarhorn_service::runtime;
use gjallarhorn_service::secret::SecretFile;
use gjallarhorn_setup::plan::{self, Kind};
use gjallarhorn_setup::{apply, disk, show};

use crate::flags::{Options, SetupOptions};
use crate::outcome::{FAILED, WRONG, exit_code, read_config};
use crate::send_test;
use crate::stack::system;
use files::{File, HEADER, Reader};
pub(super) use host::{is_set_up, outdated};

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
    let path = options
        .config
        .clone()
        .unwrap_or_else(|| DEFAULT_FILE.into());
    let Some(old) = read_config(&files::source(&path)) else {
        return WRONG.into();
    };
    let token = discord_commands::token(&old);
    let done = match (flags.undo, flags.names_hosts()) {
        (true, true) => {
            print(
                "--undo takes back everything, so it takes no host. To remove one: sudo gjallarhorn-router setup --remove HOST\n",
            );
            return WRONG.into();
        }
        (true, false) if is_set_up(&path) => host::undo(&path, &old, flags),
        (true, false) => undo(&path, &old, flags),
        (false, true) => host::set_up(&path, &old, options, flags).map(drop),
        (false, false) if is_set_up(&path) => mend(&path, &old, options, flags),
        (false, false) => set_up(&path, &old, options, flags, false),
    };
    exit_code(done.and_then(|()| discord_commands::prove(&path, token.as_ref(), options, flags)))
}

impl SetupOptions {
    fn names_hosts(&self) -> bool {
        !self.hosts.is_empty()
            || !self.scrape.is_empty()
            || !self.remove.is_empty()
            || self.partner.is_some()
    }
}

/// On a monitoring host: first adds what Prometheus and Alertmanager lack, then asks for targets.
fn mend(path: &Path, old: &Config, options: &Options, flags: &SetupOptions) -> Result<()> {
    let servers_only = SetupOptions {
        yes: flags.yes,
        dry_run: flags.dry_run,
        ..SetupOptions::default()
    };
    let same_address = Options {
        listen: Vec::new(),
        ..options.clone()
    };
    let mended = host::set_up(path, old, &same_address, &servers_only);
    // A target must be replaceable while the servers are out of order.
    if let Err(error) = &mended {
        print(&format!("warning: {error:#}\n"));
    }
    let has_rung = matches!(mended, Ok(true));
    set_up(path, &files::config(path)?, options, flags, has_rung)?;
    if mended.is_err() || flags.dry_run {
        return Ok(());
    }
    host::follow_targets(path, &files::config(path)?, flags)
}

/// `has_rung`: this run has already sent a test alert to the targets of `old`.
fn set_up(
    path: &Path,
    old: &Config,
    options: &Options,
    flags: &SetupOptions,
    has_rung: bool,
) -> Result<()> {
    let mut new = old.clone();
    let mut setup = Setup::new(path, !flags.yes);
    questions::ask_all(&mut new, &mut setup, options, flags)?;
    discord_commands::ask(&mut new, &mut setup, flags)?;
    if setup.asks {
        offers::ask(path, &mut new)?;
    }
    let (changes, edited) = files::changes(path, old, &new, &setup)?;
    if !carry_out(path, &changes, flags)? {
        return Ok(());
    }
    files::left_to_person(path, &edited)?;
    if !flags.dry_run {
        if !has_rung || !changes.is_empty() {
            ring(path, flags)?;
        }
        if new.is_reachable() && new.needs_login() {
            print(LOGIN);
        }
    }
    if !is_set_up(path) && !partner::is_witness(&new) {
        print(&alertmanager::instructions(&new));
    }
    Ok(())
}

fn undo(path: &Path, old: &Config, flags: &SetupOptions) -> Result<()> {
    let text = disk::read(path)?.unwrap_or_default();
    let kept = without_sections_of_setup(&text, old);
    let edited = change(&text, old, &kept);
    let rest = Some(offers::remove(&edited.text)).filter(|rest| rest != HEADER && path.exists());
    let mut changes = vec![files::config_file(path, rest)?];
    let in_use = kept.all_secret_files();
    let is_own = |file: &&SecretFile| {
        Path::new(&file.to_string()).parent() == path.parent() && !in_use.contains(*file)
    };
    for file in old.all_secret_files().iter().filter(is_own) {
        changes.push(File::new(
            file.to_string().as_ref(),
            Kind::Secret,
            Reader::Router,
            "",
            None,
        )?);
    }
    let changes = plan::needed(changes);
    if changes.is_empty() {
        print(&format!(
            "Nothing to remove: {} has no section as `setup` writes it.\n",
            path.display()
        ));
        return Ok(());
    }
    if carry_out(path, &changes, flags)? {
        print("Remove the receiver `gjallarhorn` from alertmanager.yml, too.\n");
    }
    Ok(())
}

/// Changes the files and restarts the service. False if the person said no.
fn carry_out(path: &Path, changes: &[File], flags: &SetupOptions) -> Result<bool> {
    let has_service =
        path == DEFAULT_FILE && system::systemctl(&["is-enabled", service::UNIT]).is_ok();
    if changes.is_empty() {
        print("Nothing has to be changed.\n");
        let Some(mistake) = service::mistake(path) else {
            return Ok(true);
        };
        ensure!(has_service || flags.dry_run, mistake);
        print(&format!("{}\n", service::OUTDATED));
    }
    print(&if flags.dry_run {
        changes.iter().map(show::whole).collect()
    } else {
        show::changes(changes, false)
    });
    if flags.dry_run && has_service {
        print(&format!("--- systemctl restart {}\n", service::UNIT));
    }
    let question = if changes.is_empty() {
        "Restart the service?"
    } else if has_service {
        "Change them and restart the service?"
    } else {
        "Change them?"
    };
    if !show::is_agreed(flags.dry_run, flags.yes, || ask_yes(question, true))? {
        return Ok(flags.dry_run);
    }
    apply::write_all(changes)?;
    if has_service {
        service::restart(&files::config(path)?)?;
    } else {
        print(&format!(
            "No service that reads {} is enabled here, so restart the router yourself.\n",
            path.display()
        ));
    }
    Ok(true)
}

/// Sends one message of each severity and asks whether the phone rang.
fn ring(path: &Path, flags: &SetupOptions) -> Result<()> {
    let config = files::config(path)?;
    print(
        "\nThree test messages are on their way: info, warning, critical. The last one must ring on a locked phone.\n",
    );
    let failed = runtime::block_on(async { send_test::send_tests(&config, &[]).await })?;
    if failed > 0 {
        bail!("{failed} test messages were not delivered");
    }
    if flags.yes || !ask_yes("Did your phone ring?", true)? {
        print(questions::DID_NOT_RING);
    }
    Ok(())
}
