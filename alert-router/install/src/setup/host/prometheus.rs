//! What is added to `prometheus.yml`: the rules, a job for each list of targets, and the
//! Alertmanager.

use std::path::Path;

use anyhow::{Result, bail, ensure};
use gjallarhorn_daemon::api::prometheus_pages::{ActiveTargets, Alertmanagers, Page, Rules};
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_setup::yaml::{self, Action, Edit, items, quoted, texts};
use yaml_serde::Value;

use super::daemon::Daemon;
use super::targets::{ALERTMANAGERS, BMCS, List, Targets};
use super::{File, Kind, Reader, hosts, network, pair_access, pair_secrets};
use crate::alerts::own::Own;
use crate::alerts::{self, FOLDER};
use crate::stack::system::{NODE_EXPORTER_UNITS, Unit, until};

/// The rules of the exporter's package, which have no settings.
const PACKAGED: &str = "/usr/share/gjallarhorn-exporter/rules";

/// The comment by which a record of version 0.2.0 shows that `setup` has installed Prometheus.
pub(super) const NAMES_MACHINE: &str = "messages begin with this name";

/// The job of Debian's example file for the node_exporter of this machine.
const EXAMPLE_JOB: &str = "job_name: node\nstatic_configs:\n  - targets: ['localhost:9100']";

/// How many seconds it may take to discover something.
const DISCOVERY: u64 = 12;

/// The configuration of Prometheus while it is changed.
#[derive(Debug)]
pub(super) struct Configuration<'a> {
    daemon: &'a Daemon,
    pub(super) file: File,
    /// As it was.
    tree: Value,
    /// Whether the Alertmanagers get the password of a pair.
    has_password: bool,
}

impl<'a> Configuration<'a> {
    pub(super) fn read(daemon: &'a Daemon) -> Result<Self> {
        let (file, tree) = daemon.configuration(
            Reader::Prometheus,
            "loads the rules, scrapes the hosts, sends to Alertmanager",
        )?;
        Ok(Configuration {
            daemon,
            file,
            tree,
            has_password: false,
        })
    }

    /// Nothing if it is not installed yet.
    fn ask<P: Page + Default>(&self) -> Result<P> {
        if self.daemon.unit.pid.is_some() {
            self.daemon.ask()
        } else {
            Ok(P::default())
        }
    }

    fn jobs(&self) -> impl Iterator<Item = (&str, &Value)> {
        items(&self.tree["scrape_configs"])
            .iter()
            .filter_map(|job| Some((job["job_name"].as_str()?, job)))
    }

    /// The job that reads a list, whatever a person has renamed it to.
    fn job_of(&self, list: &List) -> Option<&str> {
        let reads = |source: &Value| {
            texts(&source["files"]).any(|file| self.daemon.beside(file) == list.path)
        };
        self.jobs()
            .find(|(_, job)| items(&job["file_sd_configs"]).iter().any(reads))
            .map(|(name, _)| name)
    }

    /// The job and address of everything that the other jobs scrape. The file has what Prometheus
    /// lists only some seconds after a start.
    pub(super) fn foreign_targets(&self, own: &Targets) -> Result<Vec<(String, String)>> {
        let active = self.ask::<ActiveTargets>()?.active_targets.into_iter();
        let mut all: Vec<_> = active
            .filter_map(|one| Some((one.scrape_pool, network::address(&one.scrape_url)?)))
            .collect();
        for (name, job) in self.jobs() {
            // Other relabelling may make the targets those of a probe.
            if !items(&job["relabel_configs"])
                .iter()
                .any(|rule| rule["target_label"] == "__address__")
            {
                all.extend(static_targets(job).map(|target| (name.to_owned(), target.to_owned())));
            }
        }
        let own: Vec<&str> = own
            .lists()
            .into_iter()
            .filter_map(|list| self.job_of(list))
            .collect();
        all.retain(|(job, _)| !own.contains(&job.as_str()));
        Ok(all)
    }

    /// Makes it load our folder, and not the same rules from the package too.
    pub(super) fn load_rules(&mut self) -> Result<()> {
        const WATCHING: [&str; 2] = ["gjallarhorn-watching", "gjallarhorn-plain-watching"];
        let is_in = |file: &str, folder: &str| Path::new(file).parent() == Some(Path::new(folder));
        let groups = self.ask::<Rules>()?.groups;
        let is_copy = |file: &str| !is_in(file, FOLDER) && !is_in(file, PACKAGED);
        if let Some(copy) = groups
            .iter()
            .find(|group| WATCHING.contains(&group.name.as_str()) && is_copy(&group.file))
        {
            bail!(
                "Prometheus has a copy of Gjallarhorn's rules, such as {}, so every alert would come twice. Remove it from \
                 `rule_files`, reload Prometheus, and run this again. Thresholds of your own go into {}",
                copy.file,
                alerts::SETTINGS
            );
        }
        let files: Vec<&str> = texts(&self.tree["rule_files"]).collect();
        if !files.iter().any(|file| is_in(file, FOLDER)) {
            let why = format!("the alert rules. Change them in {}", alerts::SETTINGS);
            self.file.edit(Edit::new(
                Action::Append,
                "rule_files",
                format!("{FOLDER}/*.yaml"),
                &why,
            ))?;
        }
        let mut packaged = files.iter().filter(|file| is_in(file, PACKAGED));
        packaged.try_for_each(|file| {
            self.file.edit(Edit::new(
                Action::Remove,
                "rule_files",
                quoted(file),
                "put back by --undo",
            ))
        })
    }

    /// Whether it has that job of Debian's example unchanged, but no node_exporter. ScrapeFailing
    /// would fire for good.
    pub(super) fn has_dead_example(&self) -> bool {
        let jobs = items(&self.tree["scrape_configs"]);
        yaml::tree(EXAMPLE_JOB).is_ok_and(|job| jobs.contains(&job))
            && Unit::find(NODE_EXPORTER_UNITS).is_none()
            && !network::is_listening("localhost:9100")
    }

    /// Removes such a job.
    pub(super) fn remove_dead_example(&mut self) -> Result<()> {
        if self.has_dead_example() {
            self.file.edit(without_example())?;
        }
        Ok(())
    }

    /// Whether a list has a job.
    pub(super) fn scrapes(&self, list: &List) -> bool {
        self.job_of(list).is_some()
    }

    /// Adds the job of a list. The label `job` is in the list, so the name only has to be free.
    pub(super) fn scrape(&mut self, list: &List, foreign: &[(String, String)]) -> Result<()> {
        let is_taken = self.jobs().any(|(name, _)| name == list.job)
            || foreign.iter().any(|(job, _)| job == list.job);
        let name = format!("{}{}", list.job, if is_taken { "-setup" } else { "" });
        let interval = self.tree["global"]["scrape_interval"]
            .as_str()
            .unwrap_or("1m");
        let is_often = matches!(interval, "1m" | "2m")
            || interval
                .strip_suffix('s')
                .and_then(|number| number.parse().ok())
                .is_some_and(|seconds: u32| seconds <= 120);
        // The rules need a sample every two minutes.
        let interval = if list.job == BMCS {
            format!(
                "\nscrape_interval: 1m\nscrape_timeout: {}s",
                hosts::IPMI_SECONDS
            )
        } else if is_often {
            String::new()
        } else {
            "\nscrape_interval: 1m".to_owned()
        };
        let password = if list.job == ALERTMANAGERS {
            self.password()
        } else {
            String::new()
        };
        let job = format!(
            "job_name: {name}{interval}{password}\nfile_sd_configs:\n  - files: [{}]",
            quoted(&list.path.display().to_string())
        );
        self.file
            .edit(Edit::new(Action::Append, "scrape_configs", job, list.about).known_by("job_name"))
    }

    /// Whether it sends its alerts to the Alertmanager at `HOST:PORT`.
    pub(super) fn sends_to(&self, address: &str) -> bool {
        let written = items(&self.tree["alerting"]["alertmanagers"]);
        let mut known: Vec<String> = written
            .iter()
            .flat_map(static_targets)
            .map(str::to_owned)
            .collect();
        if written.iter().any(|one| one["static_configs"].is_null()) {
            // It lists those that it discovers only some seconds after a start or a reload.
            let active = until(DISCOVERY, || {
                Some(self.ask::<Alertmanagers>().ok()?.active_alertmanagers)
                    .filter(|all| !all.is_empty())
            });
            known.extend(
                active
                    .iter()
                    .flatten()
                    .filter_map(|one| network::address(&one.url)),
            );
        }
        known.iter().any(|known| network::is_same(known, address))
    }

    /// Makes it send them there too. `path` is what precedes the paths of that API.
    pub(super) fn send_to(&mut self, address: &str, path: &str, why: &str) -> Result<()> {
        let prefix = if path.is_empty() {
            String::new()
        } else {
            format!("\npath_prefix: {}", quoted(path))
        };
        let item = format!(
            "static_configs:\n  - targets: [{}]{prefix}{}",
            quoted(address),
            self.password()
        );
        self.file.edit(Edit::new(
            Action::Append,
            "alerting.alertmanagers",
            item,
            why,
        ))
    }

    /// Gives the password of the pair to the Alertmanagers at these addresses: to those in the
    /// file, and to those that are added.
    ///
    /// # Errors
    /// An item of the file has one of them together with another server, which must not get the
    /// password.
    pub(super) fn use_password(&mut self, addresses: [&str; 2]) -> Result<()> {
        self.has_password = true;
        let is_of_pair = |target: &str| {
            addresses
                .iter()
                .any(|address| network::is_same(address, target))
        };
        for item in items(&self.tree["alerting"]["alertmanagers"]) {
            if !static_targets(item).any(is_of_pair) || !item["basic_auth"].is_null() {
                continue;
            }
            ensure!(
                static_targets(item).all(is_of_pair),
                "give {} an item of their own in `alerting.alertmanagers`, and run this again",
                addresses.join(" and ")
            );
            let old = yaml_serde::to_string(item)?.trim_end().to_owned();
            let new = format!("{old}{}", self.password());
            self.file.edit(Edit::new(
                Action::Append,
                "alerting.alertmanagers",
                new,
                "with the password of the pair",
            ))?;
            self.file.edit(Edit::new(
                Action::Remove,
                "alerting.alertmanagers",
                old,
                "put back by --undo",
            ))?;
        }
        Ok(())
    }

    /// A further line of an item that leads to an Alertmanager; empty without a password.
    fn password(&self) -> String {
        let file = quoted(
            &self
                .daemon
                .beside(pair_secrets::TOKEN)
                .display()
                .to_string(),
        );
        let line = format!(
            "\nbasic_auth: {{username: {}, password_file: {file}}}",
            pair_access::USER
        );
        if self.has_password {
            line
        } else {
            String::new()
        }
    }
}

fn without_example() -> Edit {
    Edit::new(
        Action::Remove,
        "scrape_configs",
        EXAMPLE_JOB,
        "put back by --undo",
    )
}

fn static_targets(section: &Value) -> impl Iterator<Item = &str> {
    items(&section["static_configs"])
        .iter()
        .flat_map(|group| texts(&group["targets"]))
}

/// The rule files for the settings in this file and for a person's own rules, and the deletion of
/// all others. A mistake in a person's rules is printed, and stops nothing.
pub(super) fn rules(settings: &Path) -> Result<Vec<File>> {
    let folder = Path::new(FOLDER);
    let own = Own::read(Some(settings), folder);
    for mistake in &own.mistakes {
        print(&format!("warning: {}\n", mistake.text));
    }
    let wanted = [alerts::rule_files(settings)?, own.files].concat();
    let (_, unwanted) = alerts::differences(folder, &wanted);

    let file = |(name, text): (String, Option<String>)| {
        let path = folder.join(name);
        File::new(
            &path,
            Kind::Generated,
            Reader::Prometheus,
            "the alert rules",
            text,
        )
    };
    let written = wanted
        .into_iter()
        .map(|one: alerts::RuleFile| (one.name, Some(one.text)));
    let deleted = unwanted.into_iter().map(|name| (name, None));
    written.chain(deleted).map(file).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_example_job_is_removed_with_a_comment_in_it_and_put_back() {
        let first = "scrape_configs:\n  - job_name: 'prometheus'\n\n";
        let old = format!(
            "{first}  - job_name: node\n    # A comment.\n    static_configs:\n      - targets: ['localhost:9100']\n"
        );
        let new = without_example().apply(&old).unwrap();
        assert_eq!(yaml::tree(&new).unwrap(), yaml::tree(first).unwrap());
        let back = without_example().revert(&new).unwrap();
        assert!(back.contains("localhost:9100"), "{back}");
    }
}
