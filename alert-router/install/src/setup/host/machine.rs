//! What depends on the machine: its address, and its own exporter. Each run looks at these again,
//! because DHCP may give another address, and the files may have been restored on a new machine.

use std::path::Path;

use anyhow::Result;
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::names::{is_ip, port_of, without_port};

use super::alertmanager::Configuration;
use super::daemon::Daemon;
use super::hosts::{self, Host};
use super::program::{ALERTMANAGER, PROMETHEUS};
use super::router_down::Direct;
use super::targets::Targets;
use super::{File, Reader, Record, listen, network, prometheus, record_file};
use crate::alerts::FOLDER;
use crate::flags::SetupOptions;
use crate::stack::receiver;
use crate::stack::system::hostname;

/// The note with the `external_url` that `setup` has chosen. It is empty if a person has.
const OWN_URL: &str = "external_url";
/// The note that a person has removed this machine from the hosts.
const UNWATCHED: &str = "own_host_removed";

/// Forgets what a record that was restored from another machine says about the servers there.
/// Returns whether it is such a record.
pub(super) fn adopt(record: &mut Record) -> bool {
    // Nobody saves the rules, and each run writes them.
    let mut paths = record.files.iter().map(|entry| &entry.path);
    let is_restored = record.is_loaded
        && paths.any(|path| path.starts_with(FOLDER))
        && !Path::new(FOLDER).exists();
    if is_restored {
        let saved = [Reader::Router, Reader::Discovery];
        record.files.retain(|entry| saved.contains(&entry.reader));
        record.is_loaded = false;
        record.is_proven = false;
    }
    is_restored
}

/// The `external_url` for a run: a new one if there is none, or if ours leads to another machine.
pub(super) fn external_url(
    config: &Config,
    flags: &SetupOptions,
    record: &mut Record,
) -> Option<String> {
    let is_own = match &config.external_url {
        Some(url) => flags.external_url.is_none() && has_chosen(config, url, record),
        None => true,
    };
    let mut url = config.external_url.clone();
    if is_own && config.is_open() && !url.as_deref().is_some_and(network::leads_here) {
        url = Some(receiver::url(config).replace("//127.0.0.1:", &format!("//{}:", hostname())));
    }
    let note = if is_own { url.clone() } else { None };
    record
        .notes
        .insert(OWN_URL.to_owned(), note.unwrap_or_default());
    url
}

/// Whether `setup` has chosen this URL.
fn has_chosen(config: &Config, url: &str, record: &Record) -> bool {
    if let Some(own) = record.notes.get(OWN_URL) {
        return own == url;
    }
    // Earlier releases kept no note. They wrote the address and the port of the router.
    let address = url.strip_prefix("http://").unwrap_or_default();
    let has_port = |own: &String| port_of(own) == port_of(address);
    !record.files.is_empty() && is_ip(without_port(address)) && config.listen.iter().any(has_port)
}

/// This machine as a host to add: unless it is one, or a person has removed it.
pub(super) fn own_host(
    targets: &Targets,
    named: &[Host],
    removed: &[String],
    record: &mut Record,
) -> Option<Host> {
    if named.iter().any(|host| network::is_local(&host.address)) {
        record.notes.remove(UNWATCHED);
        return None;
    }
    if removed.iter().any(|text| targets.is_this_machine(text)) {
        record.notes.insert(UNWATCHED.to_owned(), String::new());
    }
    // A restored list may have it under the name of the old machine.
    let is_listed = record.is_loaded
        && targets
            .hosts()
            .any(|(_, address)| network::is_local(address));
    if is_listed || record.notes.contains_key(UNWATCHED) {
        return None;
    }
    hosts::if_it_answers("127.0.0.1").map(|host| Host {
        is_name_given: true,
        ..host
    })
}

/// What another run would correct in a Prometheus that runs.
fn of_prometheus(daemon: &Daemon, record: &Record) -> Result<Vec<String>> {
    let mut sentences = Vec::new();
    if !listen::longer_retention(daemon, record)?.is_empty() {
        sentences.push(
            "Prometheus keeps only 15 days, but the history and the dashboards show 30".to_owned(),
        );
    }
    // `check` says elsewhere that it does not answer.
    let Ok(scraping) = prometheus::Configuration::read(daemon) else {
        return Ok(sentences);
    };
    if scraping.has_dead_example() {
        sentences.push(
            "the job `node` of Debian's example scrapes a node_exporter that is not installed"
                .to_owned(),
        );
    }
    let mut targets = Targets::read(daemon)?;
    if let Ok(foreign) = scraping.foreign_targets(&targets) {
        targets.foreign = foreign;
        let hosts = targets.hosts().collect();
        let found = network::at_once(hosts, |(name, address)| {
            let sentence = format!("nobody scrapes the ipmi_exporter of {name}");
            targets.new_ipmi(address).map(|_| sentence)
        });
        sentences.extend(found);
    }
    Ok(sentences)
}

/// What another run would correct, in sentences for `check`.
pub(crate) fn outdated(config_file: &Path, config: &Config) -> Result<Vec<String>> {
    let record = Record::load(&record_file(config_file))?;
    let mut sentences = Vec::new();
    if let Some(url) = &config.external_url
        && has_chosen(config, url, &record)
        && !network::leads_here(url)
    {
        sentences.push(format!(
            "this machine no longer has the address in `external_url`, {url}, so the buttons of messages lead nowhere"
        ));
    }
    let prometheus = Daemon::find(&PROMETHEUS, config);
    if !record.notes.contains_key(UNWATCHED) && hosts::is_unscraped(&prometheus, "127.0.0.1") {
        sentences
            .push("this machine does not watch itself: its exporter is not scraped".to_owned());
    }
    if prometheus.unit.pid.is_some() {
        sentences.extend(of_prometheus(&prometheus, &record)?);
    }
    let alertmanager = Daemon::find(&ALERTMANAGER, config);
    // Only its process shows where its files are, and which group must be able to read them.
    if alertmanager.unit.pid.is_none() {
        return Ok(sentences);
    }
    let routing = Configuration::read(&alertmanager)?;
    let direct = Direct::of(config, None, &alertmanager)?;
    if routing.has_old_receiver(&direct, &record)? {
        sentences.push(
            "Alertmanager's receiver `without-router` is out of date, so it may not be able to tell you when the router is down"
                .to_owned(),
        );
    }
    let copies = direct.files(routing.file.text(), &alertmanager)?;
    if copies.iter().any(File::is_needed) {
        sentences.push(
            "Alertmanager has an old webhook or password, so it cannot tell you when the router is down".to_owned(),
        );
    }
    Ok(sentences)
}
