//! What Prometheus scrapes: lists in files of our own, which it reads by `file_sd_configs`. Its own
//! file is not touched to add a host.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use gjallarhorn_setup::disk;
use gjallarhorn_setup::yaml::{self, quoted};
use serde::Deserialize;

use super::cluster::Other;
use super::daemon::{ALERTMANAGER, Daemon, PROMETHEUS};
use super::hosts::{self, Host};
use super::{File, Kind, Reader, network};
use crate::names::without_port;
use crate::terminal::print;
use crate::verbs::system::hostname;

const HEADER: &str = "# Targets of Prometheus. `gjallarhorn-router setup` writes this file again, and keeps the labels that you add.\n";
/// The rules find these jobs by their names.
pub(super) const EXPORTERS: &str = "gjallarhorn-exporter";
pub(super) const ROUTER: &str = "gjallarhorn-router";
/// The job that has the password of a pair.
pub(super) const ALERTMANAGERS: &str = "gjallarhorn-alertmanagers";
const NODE: &str = "node";

/// An item of a list.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Group {
    targets: Vec<String>,
    labels: BTreeMap<String, String>,
}

impl Group {
    fn label(&self, name: &str) -> &str {
        self.labels.get(name).map_or("", String::as_str)
    }
}

/// One file with its scrape job.
#[derive(Debug)]
pub(super) struct List {
    /// The name of the job, unless somebody's job has it.
    pub(super) job: &'static str,
    pub(super) about: &'static str,
    pub(super) path: PathBuf,
    groups: Vec<Group>,
}

impl List {
    fn read(folder: &Path, name: &str, job: &'static str, about: &'static str) -> Result<List> {
        let path = folder.join(name);
        let text = disk::read(&path)?.unwrap_or_default();
        let groups: Option<Vec<Group>> = yaml_serde::from_str(text.trim_start_matches('\u{feff}'))
            .with_context(|| path.display().to_string())?;
        Ok(List {
            job,
            about,
            path,
            groups: groups.unwrap_or_default(),
        })
    }

    /// Adds a target, or changes its address.
    fn set(&mut self, job: &str, instance: &str, address: &str) -> &mut Group {
        let is_named = |group: &Group| {
            group.label("job") == job && group.label("instance").eq_ignore_ascii_case(instance)
        };
        // The same server under another name.
        self.groups.retain(|group| {
            is_named(group)
                || !matches!(&group.targets[..], [old] if network::is_same(old, address))
        });
        let at = self
            .groups
            .iter()
            .position(is_named)
            .unwrap_or(self.groups.len());
        if at == self.groups.len() {
            let labels = [("job", job), ("instance", instance)]
                .map(|(name, value)| (name.to_owned(), value.to_owned()));
            self.groups.push(Group {
                targets: Vec::new(),
                labels: labels.into(),
            });
        }
        self.groups[at].targets = vec![address.to_owned()];
        &mut self.groups[at]
    }

    pub(super) fn is_empty(&self) -> bool {
        self.groups.is_empty()
    }

    pub(super) fn file(&self) -> Result<File> {
        let line = |group: &Group| {
            let targets: Vec<String> = group.targets.iter().map(|target| quoted(target)).collect();
            let labels: Vec<String> = group
                .labels
                .iter()
                .map(|(name, value)| format!("{name}: {}", quoted(value)))
                .collect();
            format!(
                "- {{targets: [{}], labels: {{{}}}}}\n",
                targets.join(", "),
                labels.join(", ")
            )
        };
        let lines: String = if self.is_empty() {
            "[]\n".into()
        } else {
            self.groups.iter().map(line).collect()
        };
        let mut file = File::new(
            &self.path,
            Kind::Own,
            Reader::Discovery,
            self.about,
            Some(format!("{HEADER}{lines}")),
        )?;
        // Comments stay as long as nothing changes.
        if file
            .old
            .as_deref()
            .is_some_and(|old| yaml::tree(old).ok() == yaml::tree(&lines).ok())
        {
            file.new.clone_from(&file.old);
        }
        Ok(file)
    }
}

/// All lists.
#[derive(Debug)]
pub(super) struct Targets {
    pub(super) exporters: List,
    pub(super) router: List,
    pub(super) others: List,
    alertmanagers: List,
    /// What somebody's own jobs scrape: job and address.
    pub(super) foreign: Vec<(String, String)>,
}

impl Targets {
    pub(super) fn read(prometheus: &Daemon) -> Result<Targets> {
        let folder = prometheus.beside("gjallarhorn");
        Ok(Targets {
            exporters: List::read(&folder, "hosts.yml", EXPORTERS, "the hosts")?,
            router: List::read(&folder, "router.yml", ROUTER, "the router")?,
            others: List::read(
                &folder,
                "others.yml",
                "gjallarhorn-others",
                "Alertmanager and node_exporters",
            )?,
            alertmanagers: List::read(
                &folder,
                "alertmanagers.yml",
                ALERTMANAGERS,
                "the Alertmanagers of the pair",
            )?,
            foreign: Vec::new(),
        })
    }

    pub(super) fn lists(&self) -> [&List; 4] {
        [
            &self.exporters,
            &self.router,
            &self.others,
            &self.alertmanagers,
        ]
    }

    /// Moves the Alertmanagers to the list whose job has the password, which no other server must
    /// get.
    pub(super) fn use_password(&mut self) {
        for group in self
            .others
            .groups
            .extract_if(.., |group| group.label("job") == "alertmanager")
        {
            let Some(address) = group.targets.first() else {
                continue;
            };
            self.alertmanagers
                .set("alertmanager", group.label("instance"), address)
                .labels
                .extend(group.labels.clone());
        }
    }

    /// The name and the address of each host.
    pub(super) fn hosts(&self) -> impl Iterator<Item = (&str, &str)> {
        self.exporters
            .groups
            .iter()
            .filter_map(|group| Some((group.label("instance"), group.targets.first()?.as_str())))
    }

    /// The job of somebody else that scrapes this address. Scraped twice, every alert would come
    /// twice.
    fn scraper(&self, address: &str) -> Option<&str> {
        self.foreign
            .iter()
            .find(|(_, other)| network::is_same(address, other))
            .map(|(job, _)| job.as_str())
    }

    pub(super) fn add(&mut self, host: &Host) {
        match self.scraper(&host.address) {
            Some(job) => print(&format!(
                "{}: your job `{job}` scrapes it already, so it is not added\n",
                host.name
            )),
            None => drop(self.exporters.set(EXPORTERS, &host.name, &host.address)),
        }
        if let Some(address) = host
            .node_exporter
            .as_ref()
            .filter(|address| self.scraper(address).is_none())
        {
            self.others.set(NODE, &host.name, address);
        }
    }

    /// Removes a host by its name or its address.
    pub(super) fn remove(&mut self, text: &str) -> Result<()> {
        let text = text.split('=').next().unwrap_or_default();
        let is_address = |target: &String| target == text || without_port(target) == text;
        let is_meant = |group: &&Group| {
            group.label("instance").eq_ignore_ascii_case(text)
                || group.targets.iter().any(is_address)
        };
        let Some(name) = self
            .exporters
            .groups
            .iter()
            .find(is_meant)
            .map(|group| group.label("instance").to_owned())
        else {
            bail!(
                "{} has no host `{}`. It has: {}",
                self.exporters.path.display(),
                text.escape_debug(),
                self.hosts()
                    .map(|(name, _)| name)
                    .collect::<Vec<_>>()
                    .join(", ")
            );
        };
        self.exporters
            .groups
            .retain(|group| group.label("instance") != name);
        self.others
            .groups
            .retain(|group| group.label("instance") != name || group.label("job") != NODE);
        Ok(())
    }

    /// Adds the servers of this machine. Some rules are about them.
    pub(super) fn add_servers(
        &mut self,
        router: &str,
        daemons: [(&str, &Daemon); 2],
        with_node: bool,
    ) {
        let name = hostname();
        if self.scraper(router).is_none() {
            self.router.set(ROUTER, &name, router);
        }
        for (job, daemon) in daemons {
            if daemon.is_plain() && self.scraper(&daemon.address()).is_none() {
                let group = self.others.set(job, &name, &daemon.address());
                let path = Some(daemon.path()).filter(|path| !path.is_empty());
                group.labels.extend(
                    path.map(|path| ("__metrics_path__".to_owned(), format!("{path}/metrics"))),
                );
            }
        }
        let node = with_node
            .then(|| hosts::node_exporter("127.0.0.1"))
            .flatten();
        if let Some(address) = node.filter(|address| self.scraper(address).is_none()) {
            self.others.set(NODE, &name, &address);
        }
    }

    /// Adds the servers of the other machine of a pair, so that both have the same alerts.
    pub(super) fn add_other(&mut self, other: &Other) {
        if self.scraper(&other.router).is_none() {
            self.router.set(ROUTER, &other.name, &other.router);
        }
        for (job, address) in [
            ("prometheus", other.address(PROMETHEUS.port)),
            ("alertmanager", other.address(ALERTMANAGER.port)),
        ] {
            if self.scraper(&address).is_none() {
                self.others.set(job, &other.name, &address);
            }
        }
    }
}
