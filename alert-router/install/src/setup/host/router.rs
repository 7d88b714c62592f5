//! The router's part: a target, an address that phones reach, and the two servers.

use std::io::{IsTerminal as _, stdin};
use std::path::Path;

use anyhow::{Context, Result};
use gjallarhorn_daemon::config::{Access, Config, Sender};
use gjallarhorn_daemon::names::{DEFAULT_SENDER, port_of};
use gjallarhorn_daemon::targets::setup::Setup;
use gjallarhorn_service::config::Span;
use gjallarhorn_service::secret::{Secret, environment};

use super::cluster::Other;
use super::daemon::Daemon;
use super::program::ALERTMANAGER;
use super::{File, Record, alertmanager, machine, network, pair_access};
use crate::flags::{Options, SetupOptions};
use crate::setup::{discord_commands, files, first_target, offers, partner, questions};

/// For how many seconds the Watchdog alert may be missing. With our route it arrives every one or
/// two minutes.
const WATCHDOG_AFTER: u64 = 5 * 60;

/// The new configuration, and its new secrets. Asks for a target if there is none at all, and in
/// the first run for a heartbeat.
pub(super) fn ask(
    path: &Path,
    old: &Config,
    options: &Options,
    flags: &SetupOptions,
    record: &mut Record,
) -> Result<(Config, Setup)> {
    let mut new = old.clone();
    let mut setup = Setup::new(path, false);
    new.set_up_targets(&flags.targets, &mut setup)?;
    if new.remote_targets().next().is_none() && !flags.yes {
        first_target::ask_until_set(&mut new, &mut setup)?;
        offers::ask(path, &mut new)?;
    }
    // Answers from a pipe were written without this question.
    setup.asks =
        record.files.is_empty() && old.heartbeat.is_none() && !flags.yes && stdin().is_terminal();
    questions::ask_heartbeat(&mut new, &mut setup, flags)?;
    setup.asks = false;
    discord_commands::ask(&mut new, &mut setup, flags)?;
    partner::set(&mut new, &mut setup, flags)?;
    questions::listen(&mut new, &setup, options, flags)?;
    // The buttons of a message and the wall are used from other machines. With an `external_url`,
    // there may be a proxy for that.
    if options.listen.is_empty()
        && !old.is_open()
        && (old.external_url.is_none() || flags.partner.is_some())
    {
        let port = new
            .listen
            .first()
            .map_or("19193", |address| port_of(address));
        new.listen = vec![format!(":{port}")];
    }
    new.external_url = machine::external_url(&new, flags, record);
    // Before anything is installed.
    let (_, edited) = files::changes(path, old, &new, &setup)?;
    files::left_to_person(path, &edited)?;
    Ok((new, setup))
}

/// Tells the router where the servers are, and what to expect of them.
pub(super) fn connect(
    config: &mut Config,
    prometheus: &Daemon,
    alertmanager: &Daemon,
) -> Result<()> {
    if alertmanager::Configuration::read(alertmanager)?.will_repeat_watchdog() {
        config
            .timing
            .watchdog_after
            .get_or_insert(Span::seconds(WATCHDOG_AFTER));
        config
            .senders
            .entry(DEFAULT_SENDER.into())
            .or_insert(Sender {
                expect_rules: true,
                ..Sender::default()
            });
    }
    config.prometheus = Some(prometheus.url.clone());
    let is_other_name =
        |url: &String| *url != alertmanager.url && network::leads_to(url, &alertmanager.address());
    config.alertmanagers.retain(|url| !is_other_name(url));
    if !config.alertmanagers.contains(&alertmanager.url) {
        config.alertmanagers.insert(0, alertmanager.url.clone());
    }
    let is_named = |address: &String| {
        config
            .alertmanagers
            .iter()
            .any(|url| network::leads_to(url, address))
    };
    let other = Other::of(config)
        .map(|other| other.address(ALERTMANAGER.port))
        .filter(|address| !is_named(address));
    config
        .alertmanagers
        .extend(other.map(|address| format!("http://{address}")));
    if Other::of(config).is_some() && config.alertmanager_access == Access::default() {
        config.alertmanager_access = pair_access::access(config);
    }
    Ok(())
}

/// The router's files, and the token that Alertmanager needs.
pub(super) fn files(
    path: &Path,
    old: &Config,
    new: &Config,
    setup: &Setup,
) -> Result<(Vec<File>, Secret)> {
    let (changes, edited) = files::changes(path, old, new, setup)?;
    files::left_to_person(path, &edited)?;
    let token_file = new
        .endpoint
        .bearer_token_files
        .first()
        .context("the router has no token")?;
    let planned = changes
        .iter()
        .find(|file| file.path == Path::new(&token_file.to_string()));
    let token = planned.map(|file| Secret::new(file.text().trim_end().to_owned()));
    Ok((
        changes,
        token.map_or_else(|| token_file.read(&environment), Ok)?,
    ))
}
