//! `setup HOST...`: makes this machine the one that monitors these hosts.
//!
//! 1. [`hosts`] and [`applications`] ask for their metrics, [`router`] asks for a target, and
//!    [`packages`] offers what is missing. [`machine`] follows a new address or machine, and
//!    [`rename`] a host's new name.
//! 2. [`targets`], [`prometheus`], [`alertmanager`], [`listen`], [`boot`], [`pair_secrets`] and
//!    [`grafana`] plan the files for the servers that [`daemon`] finds. What is there already is
//!    left alone, so a second run completes a killed one.
//! 3. [`gjallarhorn_setup`] shows the changes, notes them for [`undo`] and makes them, and
//!    [`reload`] tells the services.
//! 4. [`test_alert`] proves the way to the phone, and [`report`] the way from the hosts.
//!
//! [`run`] does the last three in turn.
//!
//! `listen`, `pair_secrets` and `boot` say where the servers listen, and start them after a reboot.
//! `machine` handles a new machine or address, and `router_down` tells when the router is down.

mod alertmanager;
mod applications;
mod boot;
mod cluster;
mod daemon;
mod first_files;
mod flags;
mod grafana;
mod hosts;
mod listen;
mod machine;
mod packages;
mod pair_access;
mod pair_secrets;
mod ports;
mod program;
mod prometheus;
mod reload;
mod rename;
mod report;
mod retention;
mod router;
mod router_down;
mod run;
mod targets;
mod test_alert;
pub(crate) mod undo;

use std::fs::{self, OpenOptions};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::config::source::DEFAULT_FILE;
use gjallarhorn_daemon::terminal::{ask_yes, print};
use gjallarhorn_setup::plan::Kind;
use gjallarhorn_setup::show;

use super::files::{File, Reader};
use super::service;
use crate::alerts;
use crate::check::for_setup::warn_of_services;
use crate::flags::{Options, SetupOptions};
use crate::stack::network;
use crate::stack::system::Unit;
use daemon::{BY_HAND, Daemon};
use hosts::Host;
pub(crate) use machine::outdated;
use packages::Missing;
use program::{ALERTMANAGER, PROMETHEUS};
use reload::Services;
use router_down::Direct;
use run::Run;
use targets::Targets;

const QUESTION: &str = "Make these changes, and reload the services?";

type Record = gjallarhorn_setup::record::Record<Reader>;

fn record_file(config_file: &Path) -> PathBuf {
    config_file.with_file_name("setup-undo.json")
}

/// Whether there is such a setup for the router with this file.
pub(crate) fn is_set_up(config_file: &Path) -> bool {
    record_file(config_file).exists()
}

/// Takes it back.
pub(super) fn undo(config_file: &Path, config: &Config, flags: &SetupOptions) -> Result<()> {
    let _turn = lock(config_file, flags)?;
    undo::run(config_file, config, flags)
}

/// The hosts that the flags name, each asked for its exporters.
fn named_hosts(flags: &SetupOptions) -> Result<Vec<Host>> {
    let mut hosts = hosts::check(&flags.hosts, flags.skip_check)?;
    // Both machines of a pair monitor each other.
    let is_named = |host: &Host| {
        hosts
            .iter()
            .any(|named| network::is_same(&named.address, &host.address))
    };
    let partner = flags
        .partner
        .as_deref()
        .and_then(hosts::if_it_answers)
        .filter(|host| !is_named(host));
    hosts.extend(partner);
    Ok(hosts)
}

/// Sets it up, or changes its hosts. Without hosts, it only adds what is missing. Returns whether
/// a test alert has arrived.
pub(super) fn set_up(
    config_file: &Path,
    old: &Config,
    options: &Options,
    flags: &SetupOptions,
) -> Result<bool> {
    let has_service = config_file == DEFAULT_FILE && Unit::find(&[service::UNIT]).is_some();
    ensure!(
        has_service || flags.dry_run,
        "with hosts, `setup` needs systemd, {} and its file {DEFAULT_FILE}. {BY_HAND}",
        service::UNIT
    );
    let _turn = lock(config_file, flags)?;
    let mut record = Record::load(&record_file(config_file))?;
    ensure!(
        flags.remove.is_empty() || !record.files.is_empty(),
        "`setup` has added no host yet, so there is none to remove"
    );
    let is_restored = machine::adopt(&mut record);
    // Until a run has come to its end.
    let is_first = !record.is_loaded && flags.remove.is_empty();
    let mut hosts = named_hosts(flags)?;
    let applications = applications::check(&flags.scrape, flags.skip_check)?;
    let missing = Missing::find(old, is_first, flags.partner.is_some())?;
    // A mistake in the settings stops it before anything is installed.
    alerts::Source::find(Path::new(alerts::SETTINGS))?;
    let (mut new, setup) = router::ask(config_file, old, options, flags, &mut record)?;
    let installed = missing.provide(flags)?;
    let rules = prometheus::rules(Path::new(alerts::SETTINGS))?;

    let find = |program| match Daemon::find(program, old) {
        absent if flags.dry_run && absent.unit.pid.is_none() => Ok(absent),
        _ => Daemon::ready(program, old),
    };
    let prometheus = &find(&PROMETHEUS)?;
    let alertmanager = &find(&ALERTMANAGER)?;
    router::connect(&mut new, prometheus, alertmanager)?;
    let targets = Targets::read(prometheus)?;
    hosts.extend(machine::own_host(
        &targets,
        &hosts,
        &flags.remove,
        &mut record,
    ));
    if flags.hosts.is_empty() {
        hosts.extend(targets.with_news(&hosts, &flags.remove));
    }
    rename::offer(&mut hosts, &targets, prometheus, flags)?;
    let run = Run {
        config_file,
        old,
        new: &new,
        options,
        flags,
        prometheus,
        alertmanager,
        hosts: &hosts,
        applications: &applications,
        is_first,
        is_restored,
    };
    let files = run
        .plan(&setup, rules, &record)
        .context("no file was changed")?;
    // Without hosts, the questions for targets follow, and restart a router that is out of date.
    if files.is_empty() && record.is_loaded && !flags.names_hosts() {
        warn_of_services(&new);
        return Ok(false);
    }
    let is_applied = run.apply(&files, &mut record);
    if !installed.is_empty() && !matches!(is_applied, Ok(true)) {
        print(&format!(
            "These packages stay installed: {}\n",
            installed.join(" ")
        ));
    }
    if is_applied? {
        run.prove(&files, &mut record)
    } else {
        Ok(false)
    }
}

/// Gives Alertmanager the targets that `setup` without hosts has just changed.
pub(super) fn follow_targets(
    config_file: &Path,
    config: &Config,
    flags: &SetupOptions,
) -> Result<()> {
    let _turn = lock(config_file, flags)?;
    let path = record_file(config_file);
    let mut record = Record::load(&path)?;
    if flags.external_url.is_some() {
        machine::external_url(config, flags, &mut record);
    }
    let daemon = Daemon::ready(&ALERTMANAGER, config)?;
    let mut routing = alertmanager::Configuration::read(&daemon)?;
    let mut files = routing.report_router(&Direct::of(config, None, &daemon)?, &record)?;
    files.push(routing.file);
    files.retain(File::is_needed);
    if files.is_empty() {
        return record.store(&path);
    }
    print(&show::changes(&files, false));
    if !show::is_agreed(false, flags.yes, || ask_yes(QUESTION, true))? {
        return record.store(&path);
    }
    files.iter().try_for_each(|file| record.note(file))?;
    record.store(&path)?;
    let changed = Services { config_file }.change(&files, &[Reader::Alertmanager].into());
    changed.map_err(|failed| failed.error)
}

/// Keeps a second `setup` out until it is dropped.
fn lock(config_file: &Path, flags: &SetupOptions) -> Result<Option<fs::File>> {
    let Some(folder) = config_file.parent().filter(|_| !flags.dry_run) else {
        return Ok(None);
    };
    let opened =
        fs::create_dir_all(folder).and_then(|()| OpenOptions::new().read(true).open(folder));
    let opened = opened.with_context(|| format!("open {}", folder.display()))?;
    opened
        .try_lock()
        .ok()
        .context("another `setup` is running")?;
    Ok(Some(opened))
}
