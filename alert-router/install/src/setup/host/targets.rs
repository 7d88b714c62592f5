//! What Prometheus scrapes: lists in files of our own, which it reads by `file_sd_configs`. Its own
//! file is not touched to add a host.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use gjallarhorn_daemon::names::{is_ip, is_this_machine, port_of, short, without_port};
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_service::bounded::without_mark;
use gjallarhorn_setup::disk;
use gjallarhorn_setup::yaml::{self, quoted};
use serde::Deserialize;

use super::applications::{Application, USUAL_PATH, is_application};
use super::cluster::Other;
use super::daemon::Daemon;
use super::hosts::{self, Host};
use super::program::{ALERTMANAGER, PROMETHEUS};
use super::{File, Kind, Reader, network};
use crate::stack::pods::{PODS, Pod};
use crate::stack::system::hostname;

const HEADER: &str = "# Targets of Prometheus. `gjallarhorn-router setup` writes this file again, and keeps the labels that you add.\n";
/// The rules find these jobs by their names.
pub(super) const EXPORTERS: &str = "gjallarhorn-exporter";
pub(super) const ROUTER: &str = "gjallarhorn-router";
/// The job that has the password of a pair.
pub(super) const ALERTMANAGERS: &str = "gjallarhorn-alertmanagers";
/// The job that gives an ipmi_exporter its time.
pub(super) const BMCS: &str = "gjallarhorn-ipmi";
const NODE: &str = "node";
const IPMI: &str = "ipmi";
const PATH_LABEL: &str = "__metrics_path__";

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

    fn is_pod(&self) -> bool {
        Pod::of_job(self.label("job")).is_some()
    }

    /// Whether it is the exporter of another project on one of the hosts.
    fn is_companion(&self) -> bool {
        [NODE, IPMI].contains(&self.label("job"))
    }

    fn is_called(&self, name: &str) -> bool {
        self.label("instance").eq_ignore_ascii_case(name)
    }

    fn is_at(&self, address: &str) -> bool {
        let mut targets = self.targets.iter();
        targets.any(|target| network::is_same(target, address))
    }

    /// Whether a person means it by a name or an address.
    fn is_meant(&self, text: &str) -> bool {
        let is_address = |target: &String| target == text || without_port(target) == text;
        self.is_called(text) || self.targets.iter().any(is_address)
    }

    /// Whether it is a further exporter of a host that a person means by `HOST:PORT`. The host may
    /// be its name.
    fn is_further_meant(&self, text: &str) -> bool {
        let has_port = |target: &String| port_of(target) == port_of(text);
        (self.is_pod() || self.is_companion())
            && self.targets.iter().any(has_port)
            && self.is_meant(without_port(text))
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
        let groups: Option<Vec<Group>> = yaml_serde::from_str(without_mark(&text))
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
        let is_named = |group: &Group| group.label("job") == job && group.is_called(instance);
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
    bmcs: List,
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
                "Alertmanager, node_exporters and applications",
            )?,
            alertmanagers: List::read(
                &folder,
                "alertmanagers.yml",
                ALERTMANAGERS,
                "the Alertmanagers of the pair",
            )?,
            bmcs: List::read(&folder, "ipmi.yml", BMCS, "the ipmi_exporters")?,
            foreign: Vec::new(),
        })
    }

    pub(super) fn lists(&self) -> [&List; 5] {
        [
            &self.exporters,
            &self.router,
            &self.others,
            &self.alertmanagers,
            &self.bmcs,
        ]
    }

    /// The exporters of a host, also those of other projects.
    fn of_host<'a>(&'a mut self, name: &'a str) -> impl Iterator<Item = &'a mut Group> {
        let others = self.others.groups.iter_mut().chain(&mut self.bmcs.groups);
        let all = self.exporters.groups.iter_mut();
        all.chain(others.filter(|group| group.is_companion()))
            .filter(move |group| group.is_called(name))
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
            .filter(|group| !group.is_pod())
            .filter_map(|group| Some((group.label("instance"), group.targets.first()?.as_str())))
    }

    /// Whether a person means this machine by the argument of `--remove`.
    pub(super) fn is_this_machine(&self, text: &str) -> bool {
        let mut meant = self
            .exporters
            .groups
            .iter()
            .filter(|group| !group.is_pod() && group.is_meant(name_in(text)));
        meant.any(|group| {
            group
                .targets
                .iter()
                .any(|address| network::is_local(address))
        })
    }

    /// The listed hosts that report another name, or on which a further exporter answers. `named`
    /// were asked already, and `removed` are about to leave.
    pub(super) fn with_news(&self, named: &[Host], removed: &[String]) -> Vec<Host> {
        let is_asked = |group: &&Group| {
            group.label("job") == EXPORTERS
                && !removed.iter().any(|text| group.is_meant(name_in(text)))
                && !named.iter().any(|host| group.is_at(&host.address))
        };
        let groups = self.exporters.groups.iter().filter(is_asked).collect();
        network::at_once(groups, |group| self.news_of(group))
    }

    fn news_of(&self, group: &Group) -> Option<Host> {
        // A person has written a group with several targets, which are not one host.
        let [address] = &group.targets[..] else {
            return None;
        };
        let listed = group.label("instance");
        let is_new = |pod: &Pod| {
            let mut groups = self.exporters.groups.iter();
            !groups.any(|known| known.is_at(&pod.beside(address)))
                && hosts::has_pod(listed, address, *pod)
        };
        let mut host = Host {
            name: listed.to_owned(),
            address: address.clone(),
            ipmi: self.new_ipmi(address),
            pods: PODS.into_iter().filter(is_new).collect(),
            ..Host::default()
        };

        // The name of another listed machine means that the two have swapped their addresses.
        let is_free = |new: &String| {
            let mut same = self
                .hosts()
                .filter(|(name, _)| name.eq_ignore_ascii_case(new));
            !short(listed).eq_ignore_ascii_case(new)
                && same.all(|(_, other)| hosts::is_one_exporter(other, address))
        };
        let Some(new) = hosts::reported_name(address).filter(is_free) else {
            return (host.ipmi.is_some() || !host.pods.is_empty()).then_some(host);
        };
        // The network will soon forget the old name.
        let by_name = format!("{new}:{}", port_of(address));
        let place = without_port(address);
        if !is_ip(place) && !is_this_machine(place) && network::is_same(&by_name, address) {
            host.address = by_name;
        }
        Some(Host { name: new, ..host })
    }

    /// The address of an ipmi_exporter that nobody scrapes, on the host with this address.
    pub(super) fn new_ipmi(&self, address: &str) -> Option<String> {
        let own = network::with_port(address, hosts::IPMI_PORT);
        let is_listed = self.bmcs.groups.iter().any(|group| group.is_at(&own));
        if is_listed || self.scraper(&own).is_some() {
            return None;
        }
        hosts::ipmi(address)
    }

    /// The job of somebody else that scrapes this address. Scraped twice, every alert would come
    /// twice.
    fn scraper(&self, address: &str) -> Option<&str> {
        self.foreign
            .iter()
            .find(|(_, other)| network::is_same(address, other))
            .map(|(job, _)| job.as_str())
    }

    /// Adds hosts, or changes their names and addresses.
    ///
    /// # Errors
    /// One has the name of another host that still answers.
    pub(super) fn add_all(&mut self, hosts: &[Host]) -> Result<()> {
        for host in hosts {
            if let Some(old) = &host.replaces {
                self.rename(old, &host.name);
            }
            // That address stays in the list, under the name that it gets in this run.
            let is_renamed = |old: &str| {
                let mut others = hosts
                    .iter()
                    .filter(|one| !one.name.eq_ignore_ascii_case(&host.name));
                others.any(|other| network::is_same(&other.address, old))
            };
            let job = self.job_of(host);
            let groups = self.exporters.groups.iter();
            let named = groups.filter(|one| one.label("job") == job && one.is_called(&host.name));
            for old in named.flat_map(|group| &group.targets) {
                if !is_renamed(old) {
                    host.may_replace(old)?;
                }
            }
            self.add(host);
        }
        Ok(())
    }

    /// The labels that a person has added stay.
    fn rename(&mut self, old: &str, new: &str) {
        if self.hosts().any(|(name, _)| name.eq_ignore_ascii_case(new)) {
            self.forget(old);
        }
        for group in self.of_host(old) {
            group.labels.insert("instance".into(), new.into());
        }
    }

    fn add(&mut self, host: &Host) {
        // One that is down follows its host too. On this machine it may listen on loopback only.
        for group in self.of_host(&host.name) {
            if group.is_companion()
                && let [target] = &mut group.targets[..]
                && !network::is_local(target)
            {
                *target = format!("{}:{}", without_port(&host.address), port_of(target));
            }
        }
        match self.scraper(&host.address) {
            Some(job) => print(&format!(
                "{}: your job `{job}` scrapes it already, so it is not added\n",
                host.name
            )),
            None => drop(
                self.exporters
                    .set(self.job_of(host), &host.name, &host.address),
            ),
        }
        for pod in PODS {
            self.add_pod(host, pod);
        }
        let is_free = |address: &&String| self.scraper(address).is_none();
        let [node, ipmi] =
            [&host.node_exporter, &host.ipmi].map(|one| one.as_ref().filter(is_free));
        if let Some(address) = node {
            self.others.set(NODE, &host.name, address);
        }
        if let Some(address) = ipmi {
            self.bmcs.set(IPMI, &host.name, address);
        }
    }

    /// The job for the address that a person has named. The port of a pod does not replace the
    /// exporter that its host has already.
    fn job_of(&self, host: &Host) -> &'static str {
        let has_other = self.exporters.groups.iter().any(|group| {
            !group.is_pod() && group.is_called(&host.name) && !group.is_at(&host.address)
        });
        let pod = PODS
            .iter()
            .find(|pod| pod.beside(&host.address) == host.address);
        match pod {
            Some(pod) if has_other => pod.job,
            _ => EXPORTERS,
        }
    }

    /// Adds a pod that has answered. One that is in the list stays although it is down, and follows
    /// a new name or address of its host.
    fn add_pod(&mut self, host: &Host, pod: Pod) {
        let address = pod.beside(&host.address);
        let groups = || self.exporters.groups.iter();
        let is_listed = groups().any(|group| {
            group.label("job") == pod.job && (group.is_called(&host.name) || group.is_at(&address))
        });
        // A person has added it as a host. With other labels, its open alerts would ring again.
        let is_host = groups().any(|group| !group.is_pod() && group.is_at(&address));
        if (is_listed || host.pods.contains(&pod)) && !is_host && self.scraper(&address).is_none() {
            self.exporters.set(pod.job, &host.name, &address);
        }
    }

    /// Adds an application, under the name of its host.
    ///
    /// # Errors
    /// One of our lists has its address for an exporter or a server.
    pub(super) fn add_application(&mut self, one: &Application) -> Result<()> {
        let Application {
            name,
            address,
            path,
            ..
        } = one;
        if let Some(job) = self.scraper(address) {
            print(&format!(
                "{name}: your job `{job}` scrapes it already, so it is not added. A rebuild would lose that job\n"
            ));
            return Ok(());
        }
        if let Some(group) = self
            .lists()
            .into_iter()
            .flat_map(|list| &list.groups)
            .find(|group| group.is_at(address) && !is_application(group.label("job")))
        {
            bail!("{address} is scraped already, as `{}`", group.label("job"));
        }

        let (place, port) = (without_port(address), port_of(address));
        let is_its_host = |(_, own): &(&str, &str)| {
            network::is_same(&format!("{}:{port}", without_port(own)), address)
        };
        let listed = self
            .hosts()
            .find(is_its_host)
            .map(|(host, _)| host.to_owned());
        let host = match listed {
            Some(host) => host,
            None if network::is_local(address) => hostname(),
            None if is_ip(place) => place.to_owned(),
            None => short(place).to_owned(),
        };

        let labels = &mut self.others.set(name, &host, address).labels;
        labels.remove(PATH_LABEL);
        if path != USUAL_PATH {
            labels.insert(PATH_LABEL.to_owned(), path.clone());
        }
        Ok(())
    }

    /// Removes a host or an application by its name or its address, or a further exporter of a host
    /// by `HOST:PORT`.
    pub(super) fn remove(&mut self, text: &str) -> Result<()> {
        let text = name_in(text);
        for list in [&mut self.exporters, &mut self.others, &mut self.bmcs] {
            if let Some(at) = list
                .groups
                .iter()
                .position(|one| one.is_further_meant(text))
            {
                list.groups.remove(at);
                return Ok(());
            }
        }
        // A machine may be called like the application that it runs.
        let is_host = self
            .exporters
            .groups
            .iter()
            .any(|group| group.is_called(text));
        let is_meant = |group: &mut Group| {
            let job = group.label("job");
            is_application(job)
                && ((job == text && !is_host) || group.targets.iter().any(|one| one == text))
        };
        if self.others.groups.extract_if(.., is_meant).count() > 0 {
            return Ok(());
        }

        let Some(name) = self
            .exporters
            .groups
            .iter()
            .find(|group| group.is_meant(text))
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
        self.forget(&name);
        Ok(())
    }

    fn forget(&mut self, name: &str) {
        self.exporters
            .groups
            .retain(|group| group.label("instance") != name);
        for list in [&mut self.others, &mut self.bmcs] {
            list.groups
                .retain(|group| group.label("instance") != name || !group.is_companion());
        }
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
                group
                    .labels
                    .extend(path.map(|path| (PATH_LABEL.to_owned(), format!("{path}/metrics"))));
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

/// What a person has written before `=`, or else all of it.
fn name_in(text: &str) -> &str {
    text.split('=').next().unwrap_or_default()
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::stack::pods::{BACKUP, QUORUM, answer};

    pub(crate) fn empty() -> Targets {
        let list = || List {
            job: EXPORTERS,
            about: "",
            path: PathBuf::new(),
            groups: Vec::new(),
        };
        Targets {
            exporters: list(),
            router: list(),
            others: list(),
            alertmanagers: list(),
            bmcs: list(),
            foreign: Vec::new(),
        }
    }

    pub(crate) fn host(name: &str, address: &str, pods: &[Pod]) -> Host {
        Host {
            name: name.to_owned(),
            address: address.to_owned(),
            pods: pods.to_vec(),
            answers: true,
            ..Host::default()
        }
    }

    pub(crate) fn listed(targets: &Targets) -> Vec<String> {
        let line = |group: &Group| {
            let [job, instance] = ["job", "instance"].map(|name| group.label(name));
            format!("{job} {instance} {}", group.targets.join(" "))
        };
        let lists = targets.lists().into_iter();
        lists.flat_map(|list| &list.groups).map(line).collect()
    }

    #[test]
    fn an_application_has_the_name_of_its_host_and_leaves_by_its_own() {
        let application = |name: &str, address: &str| Application {
            name: name.to_owned(),
            address: address.to_owned(),
            path: USUAL_PATH.to_owned(),
            answers: true,
        };
        let mut targets = empty();
        targets
            .add_all(&[host("odin", "192.0.2.1:19134", &[])])
            .unwrap();
        for _ in 0..2 {
            targets
                .add_application(&application("loki", "192.0.2.1:3100"))
                .unwrap();
        }
        assert_eq!(listed(&targets)[1..], ["loki odin 192.0.2.1:3100"]);
        assert!(
            targets
                .add_application(&application("a", "192.0.2.1:19134"))
                .is_err()
        );

        targets.remove("loki").unwrap();
        assert_eq!(
            listed(&targets),
            ["gjallarhorn-exporter odin 192.0.2.1:19134"]
        );
    }

    #[test]
    fn pods_that_are_down_stay_and_follow_their_host_until_they_are_removed() {
        let mut targets = empty();
        targets.add(&host("pi", "192.0.2.1:19134", &PODS));
        targets.add(&host("pi", "192.0.2.5:19134", &[]));
        targets.add(&host("pi-5", "192.0.2.5:19134", &[]));
        let all = [
            "gjallarhorn-exporter pi-5 192.0.2.5:19134",
            "gjallarhorn-exporter-quorum pi-5 192.0.2.5:19137",
            "gjallarhorn-exporter-backup pi-5 192.0.2.5:19138",
        ];
        assert_eq!(listed(&targets), all);
        assert_eq!(targets.hosts().count(), 1);
        targets.remove("pi-5:19138").unwrap();
        assert_eq!(listed(&targets), all[..2]);
        assert!(targets.remove("pi-5:19138").is_err());
        targets.add(&host("pi-5", "192.0.2.5:19138", &[]));
        assert_eq!(listed(&targets), all);
        targets.remove("pi-5").unwrap();
        assert!(targets.exporters.is_empty());
    }

    #[test]
    fn a_pod_that_is_scraped_already_is_left_as_it_is() {
        let mut targets = empty();
        targets
            .foreign
            .push(("mine".into(), "192.0.2.1:19138".into()));
        targets.add(&host("votes", "192.0.2.1:19137", &[]));
        targets.add(&host("pi-1", "192.0.2.1:19134", &PODS));
        assert_eq!(
            listed(&targets),
            [
                "gjallarhorn-exporter votes 192.0.2.1:19137",
                "gjallarhorn-exporter pi-1 192.0.2.1:19134"
            ]
        );
    }

    #[test]
    fn new_pods_of_a_listed_host_are_found_once() {
        QUORUM.answer_at("127.83.0.1", "quorum", false);
        BACKUP.answer_at("127.83.0.1", "pi", true);
        let mut targets = empty();
        targets.add(&host("pi-1", "127.83.0.1:1", &[]));
        assert_eq!(targets.with_news(&[], &["pi-1".into()]), []);
        let found = targets.with_news(&[], &[]);
        assert_eq!(found[0].answering(), ["127.83.0.1:19137"]);
        targets.add(&found[0]);
        assert_eq!(targets.with_news(&[], &[]), []);
    }

    #[test]
    fn an_ipmi_exporter_is_found_once_and_follows_its_host() {
        answer(
            "127.83.0.6:9290",
            "#\nipmi_up{collector=\"ipmi\"} 1\n".into(),
        );
        let mut targets = empty();
        targets.add(&host("dell", "127.83.0.6:1", &[]));
        targets.add_all(&targets.with_news(&[], &[])).unwrap();
        assert_eq!(listed(&targets)[1], "ipmi dell 127.83.0.6:9290");
        assert_eq!(targets.with_news(&[], &[]), []);
        let renamed = Host {
            replaces: Some("dell".into()),
            ..host("odin", "127.83.0.6:1", &[])
        };
        targets.add_all(&[renamed]).unwrap();
        assert_eq!(listed(&targets)[1..], ["ipmi odin 127.83.0.6:9290"]);
        targets.remove("odin:9290").unwrap();
        assert_eq!(listed(&targets).len(), 1);
        targets.add_all(&targets.with_news(&[], &[])).unwrap();
        targets.remove("odin").unwrap();
        assert_eq!(listed(&targets), [""; 0]);
    }

    #[test]
    fn a_name_stays_with_the_host_that_answers_unless_it_gets_another() {
        BACKUP.answer_at("127.83.0.3", "backup", true);
        let (old, mut targets) = ("127.83.0.3:19138", empty());
        let (first, second) = (host("pi", old, &[]), host("PI", "127.83.0.4:1", &[]));
        // The monitoring host adds itself behind the hosts that were named.
        let error = targets.add_all(&[first, second.clone()]).unwrap_err();
        assert!(error.to_string().contains("NAME=127.83.0.4:1."), "{error}");
        assert_eq!(listed(&targets), [format!("{EXPORTERS} pi {old}")]);
        targets.add_all(&[second, host("pi-7", old, &[])]).unwrap();
        // Nothing answers at its old address.
        targets.add_all(&[host("pi", "127.83.0.5:1", &[])]).unwrap();
        assert_eq!(
            Vec::from_iter(targets.hosts()),
            [("pi", "127.83.0.5:1"), ("pi-7", old)]
        );
    }

    #[test]
    fn the_quorum_of_a_host_is_not_scraped_twice() {
        QUORUM.answer_at("127.83.0.2", "quorum", true);
        // In place of the host's exporter, on a port that the test can name.
        BACKUP.answer_at("127.83.0.2", "quorum", true);
        assert!(!hosts::has_pod("pi-2", "127.83.0.2:19138", QUORUM));
    }
}
