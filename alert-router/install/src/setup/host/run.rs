//! One run after its questions: plans the files, changes them, and proves that alerts arrive.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail, ensure};
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::targets::setup::Setup;
use gjallarhorn_daemon::terminal::{ask_yes, print};
use gjallarhorn_service::http::WebConfig;
use gjallarhorn_service::secret::Secret;
use gjallarhorn_setup::{apply, plan, show};

use super::applications::Application;
use super::cluster::Other;
use super::daemon::{BY_HAND, Daemon};
use super::hosts::Host;
use super::program::ALERTMANAGER;
use super::reload::Services;
use super::router_down::Direct;
use super::targets::Targets;
use super::test_alert::{self, Test};
use super::{
    File, QUESTION, Reader, Record, alertmanager, boot, grafana, listen, pair_access, pair_secrets,
    prometheus, record_file, report, router,
};
use crate::check::for_setup::{mistakes_of_prometheus, warn_of_services};
use crate::flags::{Options, SetupOptions};
use crate::setup::{files, questions, service};
use crate::stack::system::{self, Unit};

const REMOVED: &str = "\
Its open alerts end as \"removed\" within ten minutes. If one stays, this lists and closes it: sudo gjallarhorn-router close
";

const RENAMED: &str = "\
Its open alerts end as \"removed\", and ring once more under the new name. If alerts.yaml names it, change that too.
";

const UNREPORTED: &str = "\
warning: Alertmanager cannot send to your targets itself, so it cannot tell you when the router is down. A heartbeat can: `setup` \
without hosts asks for one.
";

/// What a run knows.
#[derive(Clone, Copy, Debug)]
pub(super) struct Run<'a> {
    pub(super) config_file: &'a Path,
    pub(super) old: &'a Config,
    pub(super) new: &'a Config,
    pub(super) options: &'a Options,
    pub(super) flags: &'a SetupOptions,
    pub(super) prometheus: &'a Daemon,
    pub(super) alertmanager: &'a Daemon,
    pub(super) hosts: &'a [Host],
    pub(super) applications: &'a [Application],
    pub(super) is_first: bool,
    /// The router's files come from another machine.
    pub(super) is_restored: bool,
}

impl Run<'_> {
    /// The files that are not as they should be, in the order of writing.
    pub(super) fn plan(
        self,
        setup: &Setup,
        rules: Vec<File>,
        record: &Record,
    ) -> Result<Vec<File>> {
        let (mut files, token) = router::files(self.config_file, self.old, self.new, setup)?;
        if self.is_restored {
            files = files::readable(files, self.config_file, self.new)?;
        }
        let mut scraping = prometheus::Configuration::read(self.prometheus)?;
        let mut routing = alertmanager::Configuration::read(self.alertmanager)?;

        let other = Other::of(self.new);
        let mut targets = self.targets(&scraping, other.as_ref())?;
        if pair_access::is_used(&self.new.alertmanager_access) {
            targets.use_password();
            let partner = other
                .as_ref()
                .map(|other| other.address(ALERTMANAGER.port))
                .unwrap_or_default();
            scraping.use_password([&self.alertmanager.address(), &partner])?;
            files.extend(pair_secrets::passwords(
                self.prometheus,
                self.alertmanager,
                token.reveal(),
            )?);
        }

        let web = WebConfig::find(self.options.web_config.as_deref())?;
        let is_wired = routing.has_receiver()
            && (targets.router.is_empty() || scraping.scrapes(&targets.router));
        if !is_wired && web.is_some_and(|web| web.certificate().is_some() || web.has_users()) {
            bail!(
                "the router has TLS or users in web.yaml, which `setup` cannot give to Prometheus and Alertmanager. {BY_HAND}"
            );
        }

        self.send_alerts(&mut scraping, other.as_ref())?;
        scraping.load_rules()?;
        for list in targets.lists() {
            if !scraping.scrapes(list) && !list.is_empty() {
                scraping.scrape(list, &targets.foreign)?;
            }
            // A list that has lost its last host must be emptied.
            if !list.is_empty() || list.path.exists() {
                files.push(list.file()?);
            }
        }
        scraping.remove_dead_example()?;
        files.extend(self.route_alerts(&mut routing, setup, &token, record)?);
        files.extend(listen::files(
            self.prometheus,
            self.alertmanager,
            self.new,
            record,
        )?);
        files.extend([
            boot::drop_in(self.prometheus)?,
            boot::drop_in(self.alertmanager)?,
        ]);

        check_as_it_is(&routing.file)?;
        check_as_it_is(&scraping.file)?;
        files.extend(rules);
        files.extend([test_alert::leftover()?, routing.file, scraping.file]);
        files.extend(grafana::files(
            self.prometheus,
            self.new.external_url.as_deref(),
        )?);
        files.retain(File::is_needed);
        files.sort_by_key(|file| (file.kind, file.reader));
        // On Debian both servers read the same copy of the token.
        Ok(plan::needed(files))
    }

    /// What Prometheus should scrape after this run.
    fn targets(
        self,
        scraping: &prometheus::Configuration<'_>,
        other: Option<&Other>,
    ) -> Result<Targets> {
        let mut targets = Targets::read(self.prometheus)?;
        targets.foreign = scraping.foreign_targets(&targets)?;
        targets.add_all(self.hosts)?;
        targets.add_servers(
            &self.new.local_address(),
            [
                ("prometheus", self.prometheus),
                ("alertmanager", self.alertmanager),
            ],
            self.is_first,
        );
        other.iter().for_each(|other| targets.add_other(other));
        self.applications
            .iter()
            .try_for_each(|one| targets.add_application(one))?;
        self.flags
            .remove
            .iter()
            .try_for_each(|host| targets.remove(host))?;
        Ok(targets)
    }

    /// Makes Alertmanager send to the routers. Returns the files with the secrets that it needs.
    fn route_alerts(
        self,
        routing: &mut alertmanager::Configuration<'_>,
        setup: &Setup,
        token: &Secret,
        record: &Record,
    ) -> Result<Vec<File>> {
        let other = Other::of(self.new);
        let mut files = Vec::new();
        routing.route()?;
        routing.exempt();
        files.extend(routing.send_to(&self.new.local_address(), token.reveal())?);
        let direct = Direct::of(self.new, Some(setup), self.alertmanager)?;
        files.extend(routing.report_router(&direct, record)?);
        if self.is_first && other.is_none() && !routing.reports_router() {
            print(UNREPORTED);
        }
        if let Some(other) = &other {
            routing.send_to_other(other)?;
            files.extend(pair_secrets::certificates(
                self.alertmanager,
                token.reveal(),
            )?);
        }
        Ok(files)
    }

    /// Makes Prometheus send its alerts to the Alertmanager of this machine, and to that of the
    /// other one.
    fn send_alerts(
        self,
        scraping: &mut prometheus::Configuration<'_>,
        other: Option<&Other>,
    ) -> Result<()> {
        let own = self.alertmanager;
        if !scraping.sends_to(&own.address()) {
            ensure!(
                own.is_plain(),
                "Prometheus does not send to {}, which needs TLS or a password. Add it to `alerting`, and run this again",
                own.url
            );
            scraping.send_to(
                &own.address(),
                &own.path(),
                "the Alertmanager of this machine",
            )?;
        }
        match other
            .map(|other| other.address(ALERTMANAGER.port))
            .filter(|address| !scraping.sends_to(address))
        {
            Some(address) => scraping.send_to(&address, "", "the Alertmanager of the partner"),
            None => Ok(()),
        }
    }

    /// Shows the changes and makes them. False if they are not wanted.
    pub(super) fn apply(self, files: &[File], record: &mut Record) -> Result<bool> {
        let mut readers: BTreeSet<Reader> = files.iter().map(|file| file.reader).collect();
        if !record.is_loaded {
            readers.extend(record.files.iter().map(|entry| entry.reader));
        }
        if Unit::find(&[service::UNIT]).is_some_and(|unit| unit.pid.is_none()) {
            readers.insert(Reader::Router);
        }
        if !readers.contains(&Reader::Router) && service::mistake(self.config_file).is_some() {
            print(&format!("\n{} It is restarted.\n", service::OUTDATED));
            readers.insert(Reader::Router);
        }
        print(&if files.is_empty() {
            "\nNo file has to be changed.\n".into()
        } else {
            show::changes(files, self.flags.dry_run)
        });
        let mut of_exporter = vec!["gjallarhorn-exporter", "setup", "--yes"];
        let mut exporter = self
            .is_first
            .then(|| exporter_changes(&of_exporter))
            .flatten();
        let may_ask = !self.flags.yes && !self.flags.dry_run;
        if may_ask
            && exporter
                .as_ref()
                .is_some_and(|text| text.contains(show::NETWORK_PROPOSAL))
            && ask_yes(NETWORK_QUESTION, true)?
        {
            of_exporter.push("--network");
            exporter = exporter_changes(&of_exporter);
        }
        let exporter = exporter.filter(|text| !text.contains(show::NOTHING_TO_CHANGE));
        if let Some(changes) = &exporter {
            let command = of_exporter.join(" ");
            print(&format!(
                "It also runs `{command}` for the exporter of this machine:\n\n{changes}\n"
            ));
        }
        let is_settled = self.flags.yes || (files.is_empty() && exporter.is_none());
        if !show::is_agreed(self.flags.dry_run, is_settled, || ask_yes(QUESTION, true))? {
            return Ok(false);
        }
        let (path, before) = (record_file(self.config_file), record.clone());
        files.iter().try_for_each(|file| record.note(file))?;
        record.is_proven &= readers.iter().all(|reader| {
            matches!(
                reader,
                Reader::Systemd | Reader::Discovery | Reader::Grafana
            )
        });
        record.is_loaded = false;
        record.store(&path)?;
        if let Err(failed) = (Services {
            config_file: self.config_file,
        })
        .change(files, &readers)
        {
            if failed.is_restored {
                record.folders[before.folders.len()..]
                    .iter()
                    .rev()
                    .for_each(|folder| drop(fs::remove_dir(folder)));
                before.store(&path)?;
            }
            return Err(failed.error);
        }
        if let Some(Err(error)) = exporter.map(|_| system::run(300, &of_exporter)) {
            print(&format!("warning: {error:#}\n"));
        }
        record.is_loaded = true;
        record.store(&path)?;
        Ok(true)
    }

    /// Sends the test alert, unless only the hosts have changed, and says what is left to do.
    /// Returns whether it was sent.
    pub(super) fn prove(self, files: &[File], record: &mut Record) -> Result<bool> {
        let stays = "The configuration stays. Run the same command to try again, or take it back: sudo gjallarhorn-router setup --undo";
        let is_tested = !record.is_proven || files.is_empty();
        if is_tested {
            // It may have got a password.
            let tested = Test::run(
                self.prometheus,
                &Daemon::find(&ALERTMANAGER, self.new),
                self.new,
            );
            record.is_proven = tested.is_ok();
            record.store(&record_file(self.config_file))?;
            tested.map_err(|error| anyhow::anyhow!("the test alert failed: {error:#}\n{stays}"))?;
        }
        let applications = self.applications.iter().map(|one| Host {
            name: one.name.clone(),
            address: one.address.clone(),
            answers: one.answers,
            ..Host::default()
        });
        let added = Vec::from_iter(self.hosts.iter().cloned().chain(applications));
        report::scraped(self.prometheus, &added)
            .map_err(|error| anyhow::anyhow!("{error:#}\n{stays}"))?;
        for host in self.hosts {
            if let Some(old) = &host.replaces {
                print(&format!("{old} is now called {}. {RENAMED}", host.name));
            }
        }
        if !self.flags.remove.is_empty() {
            print(&format!(
                "No longer monitored: {}\n",
                self.flags.remove.join(", ")
            ));
            print(REMOVED);
        }
        if !is_tested {
            return Ok(false);
        }
        // Until the standby is set up, it cannot be scraped.
        let standby =
            Other::of(self.new).filter(|other| !other.is_primary && self.flags.partner.is_some());
        let mistakes = if standby.is_some() {
            0
        } else {
            mistakes_of_prometheus(self.new)?
        };
        warn_of_services(self.new);
        if !self.flags.yes
            && !self.new.discord.is_empty()
            && !ask_yes("Did your phone ring?", true).unwrap_or(true)
        {
            print(questions::DID_NOT_RING);
        }
        print(&match standby {
            Some(standby) => report::second_machine(&standby, &Targets::read(self.prometheus)?),
            None if mistakes == 0 => "\nThe setup is complete.\n".into(),
            None => "\nAlerts arrive, but correct what has failed above.\n".into(),
        });
        print(&report::quiet_hours(self.new));
        print(&report::next_steps(self.new));
        Ok(true)
    }
}

/// Refuses to change a file that its server's tool does not accept now.
fn check_as_it_is(file: &File) -> Result<()> {
    if file.old.is_none() || !file.is_needed() {
        return Ok(());
    }
    ensure!(
        apply::has_tool(&file.check[0]),
        "{} is needed to check {}. Install it",
        file.check[0],
        file.path.display()
    );
    apply::check(file, &file.path).with_context(|| {
        format!(
            "{} has a mistake already. Correct it first",
            file.path.display()
        )
    })
}

/// The monitoring host is the natural place for these probes.
const NETWORK_QUESTION: &str =
    "Watch the gateway, DNS and the internet from this machine? It then pings public addresses.";

/// What a `setup` of this machine's exporter would do, in its own words; `None` without one.
fn exporter_changes(command: &[&str]) -> Option<String> {
    Unit::find(&["gjallarhorn-exporter.service"])?.pid?;
    let text = system::run(120, &[command, &["--dry-run"]].concat()).ok()?;
    Some(text.lines().map(|line| format!("  {line}\n")).collect())
}
