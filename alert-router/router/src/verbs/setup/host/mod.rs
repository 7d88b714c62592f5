//! `setup HOST...`: makes this machine the one that monitors these hosts.
//!
//! 1. [`hosts`] asks their exporters, [`router`] asks for a target, and [`packages`] offers what is missing.
//! 2. [`targets`], [`prometheus`], [`alertmanager`] and [`grafana`] plan the files ([`plan`]) for the servers that [`daemon`] finds.
//!    What is there already is left alone, so a second run completes a killed one.
//! 3. [`show`] prints the changes, [`record`] notes them for [`undo`], and [`apply`] makes them.
//! 4. [`test_alert`] proves the way to the phone, and [`report`] the way from the hosts.

mod alertmanager;
mod apply;
mod daemon;
mod grafana;
mod hosts;
mod network;
mod packages;
mod plan;
mod prometheus;
mod record;
mod report;
mod router;
mod show;
mod system;
mod targets;
mod test_alert;
mod undo;

use std::collections::BTreeSet;
use std::fs::{self, OpenOptions};
use std::path::Path;

use anyhow::{Context, Result, bail, ensure};
use gjallarhorn_service::http::WebConfig;

use super::{questions, service};
use crate::alerts;
use crate::config::Config;
use crate::serve::reload::DEFAULT_FILE;
use crate::targets::setup::Setup;
use crate::terminal::{ask_yes, print};
use crate::verbs::cli::{Options, SetupOptions};
use crate::verbs::{check, local};
use apply::Services;
use daemon::{ALERTMANAGER, Daemon, PROMETHEUS};
use hosts::Host;
use packages::{BY_HAND, Missing};
use plan::{File, Reader};
use record::Record;
use system::Unit;
use targets::Targets;
use test_alert::Test;

/// Whether there is such a setup for the router with this file.
pub(super) fn is_set_up(config_file: &Path) -> bool {
    record::path(config_file).exists()
}

/// Takes it back.
pub(super) fn undo(config_file: &Path, config: &Config, flags: &SetupOptions) -> Result<()> {
    let _turn = lock(config_file, flags)?;
    undo::run(config_file, config, flags)
}

/// Sets it up, or changes its hosts.
pub(super) fn set_up(config_file: &Path, old: &Config, options: &Options, flags: &SetupOptions) -> Result<()> {
    let has_service = config_file == DEFAULT_FILE && Unit::find(&[service::UNIT]).is_some();
    ensure!(
        has_service || flags.dry_run,
        "with hosts, `setup` needs systemd, {} and its file {DEFAULT_FILE}. {BY_HAND}",
        service::UNIT
    );
    let _turn = lock(config_file, flags)?;
    let mut record = Record::load(&record::path(config_file))?;
    ensure!(
        !flags.hosts.is_empty() || !record.files.is_empty(),
        "`setup` has added no host yet, so there is none to remove"
    );
    // Until a run has come to its end.
    let is_first = !record.is_loaded && !flags.hosts.is_empty();
    let mut hosts = hosts::check(&flags.hosts, flags.skip_check)?;
    if is_first && !hosts.iter().any(|host| network::is_local(&host.address)) {
        hosts.extend(hosts::this_machine());
    }
    let missing = Missing::find(old, is_first)?;
    let rules = prometheus::rules(Path::new(alerts::SETTINGS))?;
    let (mut new, setup) = router::ask(config_file, old, options, flags)?;
    let installed = missing.provide(flags)?;

    let find = |program| match Daemon::find(program, old) {
        absent if flags.dry_run && absent.unit.pid.is_none() => Ok(absent),
        _ => Daemon::ready(program, old),
    };
    let (prometheus, alertmanager) = (&find(&PROMETHEUS)?, &find(&ALERTMANAGER)?);
    router::connect(&mut new, prometheus, alertmanager);
    let run = Run { config_file, old, new: &new, options, flags, prometheus, alertmanager, hosts: &hosts, is_first };
    let files = run.plan(&setup, rules, missing.has_prometheus()).context("no file was changed")?;
    let is_applied = run.apply(&files, &mut record);
    if !installed.is_empty() && !matches!(is_applied, Ok(true)) {
        print(&format!("These packages stay installed: {}\n", installed.join(" ")));
    }
    if is_applied? { run.prove(&files, &mut record) } else { Ok(()) }
}

/// One run, after its questions.
#[derive(Clone, Copy, Debug)]
struct Run<'a> {
    config_file: &'a Path,
    old: &'a Config,
    new: &'a Config,
    options: &'a Options,
    flags: &'a SetupOptions,
    prometheus: &'a Daemon,
    alertmanager: &'a Daemon,
    hosts: &'a [Host],
    is_first: bool,
}

impl Run<'_> {
    /// The files that are not as they should be, in the order of writing.
    fn plan(self, setup: &Setup, rules: Vec<File>, is_new_prometheus: bool) -> Result<Vec<File>> {
        let (mut files, token) = router::files(self.config_file, self.old, self.new, setup)?;
        let router = &local::address(self.new);
        let mut scraping = prometheus::Configuration::read(self.prometheus)?;
        let mut routing = alertmanager::Configuration::read(self.alertmanager)?;

        let mut targets = Targets::read(self.prometheus)?;
        targets.foreign = scraping.foreign_targets(&targets)?;
        self.hosts.iter().for_each(|host| targets.add(host));
        targets.add_servers(
            router,
            [("prometheus", self.prometheus), ("alertmanager", self.alertmanager)],
            self.is_first,
        );
        self.flags.remove.iter().try_for_each(|host| targets.remove(host))?;

        let web = WebConfig::find(self.options.web_config.as_deref())?;
        let is_wired = routing.has_receiver() && (targets.router.is_empty() || scraping.scrapes(&targets.router));
        if !is_wired && web.is_some_and(|web| web.certificate().is_some() || web.has_users()) {
            bail!(
                "the router has TLS or users in web.yaml, which `setup` cannot give to Prometheus and Alertmanager. {BY_HAND}"
            );
        }

        scraping.send_to(self.alertmanager)?;
        scraping.load_rules()?;
        if is_new_prometheus {
            scraping.name_this_machine()?;
        }
        for list in targets.lists() {
            if !scraping.scrapes(list) && !list.is_empty() {
                scraping.scrape(list, &targets.foreign)?;
            }
            files.extend((!list.is_empty() || list.path.exists()).then(|| list.file()).transpose()?);
        }
        routing.route()?;
        routing.exempt();
        files.extend(routing.send_to(router, token.reveal())?);

        for file in [&routing.file, &scraping.file].into_iter().filter(|file| file.old.is_some() && file.is_needed()) {
            ensure!(
                apply::has_tool(&file.check[0]),
                "{} is needed to check {}. Install it",
                file.check[0],
                file.path.display()
            );
            apply::check(file, &file.path)
                .with_context(|| format!("{} has a mistake already. Correct it first", file.path.display()))?;
        }
        files.extend(rules);
        files.extend([test_alert::leftover()?, routing.file, scraping.file]);
        files.extend(grafana::files(self.prometheus, self.new.external_url.as_deref())?);
        files.retain(File::is_needed);
        files.sort_by_key(|file| (file.kind, file.reader));
        Ok(files)
    }

    /// Shows the changes and makes them. False if they are not wanted.
    fn apply(self, files: &[File], record: &mut Record) -> Result<bool> {
        let mut readers: BTreeSet<Reader> = files.iter().map(|file| file.reader).collect();
        if !record.is_loaded {
            readers.extend(record.files.iter().map(|entry| entry.reader));
        }
        if Unit::find(&[service::UNIT]).is_some_and(|unit| unit.pid.is_none()) {
            readers.insert(Reader::Router);
        }
        print(&if files.is_empty() {
            "\nNo file has to be changed.\n".into()
        } else {
            show::changes(files, self.flags.dry_run)
        });
        let exporter = self.is_first.then(exporter_changes).flatten();
        if let Some(changes) = &exporter {
            print(&format!(
                "It also runs `gjallarhorn-exporter setup --yes` for the exporter of this machine:\n\n{changes}\n"
            ));
        }
        let is_asked = !self.flags.yes && (!files.is_empty() || exporter.is_some());
        if self.flags.dry_run || (is_asked && !ask_yes("Make these changes, and reload the services?", true)?) {
            print("No file was changed.\n");
            return Ok(false);
        }
        let (path, before) = (record::path(self.config_file), record.clone());
        files.iter().try_for_each(|file| record.note(file))?;
        record.is_proven &= readers.iter().all(|reader| matches!(reader, Reader::Discovery | Reader::Grafana));
        record.is_loaded = false;
        record.store(&path)?;
        if let Err(failed) = (Services { config_file: self.config_file, config: self.new }).change(files, &readers) {
            if failed.is_restored {
                record.folders[before.folders.len()..].iter().rev().for_each(|folder| drop(fs::remove_dir(folder)));
                before.store(&path)?;
            }
            return Err(failed.error);
        }
        if let Some(Err(error)) = exporter.map(|_| system::run(300, &["gjallarhorn-exporter", "setup", "--yes"])) {
            print(&format!("warning: {error:#}\n"));
        }
        record.is_loaded = true;
        record.store(&path)?;
        Ok(true)
    }

    /// Sends the test alert, unless only the hosts have changed, and says what is left to do.
    fn prove(self, files: &[File], record: &mut Record) -> Result<()> {
        let stays = "The configuration stays. Run the same command to try again, or take it back: sudo gjallarhorn-router setup --undo";
        let is_tested = !record.is_proven || files.is_empty();
        if is_tested {
            let tested = Test::run(self.prometheus, self.alertmanager, self.new);
            record.is_proven = tested.is_ok();
            record.store(&record::path(self.config_file))?;
            tested.map_err(|error| anyhow::anyhow!("the test alert failed: {error:#}\n{stays}"))?;
        }
        report::scraped(self.prometheus, self.hosts).map_err(|error| anyhow::anyhow!("{error:#}\n{stays}"))?;
        if !self.flags.remove.is_empty() {
            print(&format!("No longer monitored: {}\n", self.flags.remove.join(", ")));
        }
        if !is_tested {
            return Ok(());
        }
        let mistakes = check::mistakes_of_prometheus(self.new)?;
        if !self.flags.yes && !self.new.discord.is_empty() && !ask_yes("Did your phone ring?", true).unwrap_or(true) {
            print(questions::DID_NOT_RING);
        }
        print(if mistakes == 0 {
            "\nThe setup is complete.\n"
        } else {
            "\nAlerts arrive, but correct what has failed above.\n"
        });
        print(&report::next_steps(self.new));
        Ok(())
    }
}

/// What the exporter of this machine still needs, in the words of its own `setup`; `None` if nothing.
fn exporter_changes() -> Option<String> {
    Unit::find(&["gjallarhorn-exporter.service"])?.pid?;
    let text = system::run(120, &["gjallarhorn-exporter", "setup", "--dry-run"]).ok()?;
    (!text.contains("Nothing has to be changed")).then(|| text.lines().map(|line| format!("  {line}\n")).collect())
}

/// Keeps a second `setup` out until it is dropped.
fn lock(config_file: &Path, flags: &SetupOptions) -> Result<Option<fs::File>> {
    let Some(folder) = config_file.parent().filter(|_| !flags.dry_run) else { return Ok(None) };
    let opened = fs::create_dir_all(folder).and_then(|()| OpenOptions::new().read(true).open(folder));
    let opened = opened.with_context(|| format!("open {}", folder.display()))?;
    opened.try_lock().ok().context("another `setup` is running")?;
    Ok(Some(opened))
}
