//! Where the servers listen. Whoever reaches Alertmanager can silence and send alerts, so those
//! that `setup` installs listen on loopback. Servers that were there before keep their addresses,
//! and `check` warns of them.
//!
//! A partner needs three ports: Alertmanager's API and cluster, which get the secrets of
//! [`pair_secrets`], and Prometheus, whose API only reads.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail, ensure};
use gjallarhorn_daemon::config::Config;
use gjallarhorn_setup::disk;

use super::cluster::Other;
use super::daemon::Daemon;
use super::flags::{self, Change};
use super::program::{ALERTMANAGER, PROMETHEUS};
use super::{
    File, Kind, Reader, Record, alertmanager, network, pair_access, pair_secrets, ports,
    prometheus, retention,
};

/// By this line a later run knows the servers that `setup` has installed.
const MARK: &str = "# `gjallarhorn-router setup` has installed this server.";
const HINT: &str = "# To reach it from other machines, change the address in --web.listen-address.";
const GOSSIP_PORT: u16 = 9094;
const NO_CLUSTER: &str = "--cluster.listen-address=";

fn defaults(package: &str) -> PathBuf {
    Path::new("/etc/default").join(package)
}

fn loopback(port: u16) -> String {
    format!("--web.listen-address=127.0.0.1:{port}")
}

/// Without this flag, the links in alerts would lead to the name of this machine, where nothing
/// listens.
fn local_links(port: u16) -> String {
    format!("--web.external-url=http://127.0.0.1:{port}")
}

/// Writes the flags of a server that apt is about to install, so that it never listens on other
/// addresses.
pub(super) fn before_install(package: &str, port: u16) -> Result<()> {
    let path = defaults(package);
    // A package that was removed has left its file. An address in it stays.
    let old = disk::read(&path)?.unwrap_or_else(|| "ARGS=\"\"\n".into());
    let (mut changes, first) = if package == PROMETHEUS.package {
        (retention::of_new(&old), local_links(port))
    } else {
        (Vec::new(), NO_CLUSTER.into())
    };
    changes.extend([first, loopback(port)].map(Change::Add));
    let Some(new) = flags::changed(&old, &changes).filter(|_| !old.contains(MARK)) else {
        return Ok(());
    };
    disk::replace(
        &path,
        &format!("{MARK}\n{HINT}\n{new}"),
        disk::rights(&path).unwrap_or(disk::PUBLIC),
    )
}

/// The files with the flags of both servers, as far as those have to change.
///
/// # Errors
/// A person has to change the flags.
pub(super) fn files(
    prometheus: &Daemon,
    alertmanager: &Daemon,
    config: &Config,
    record: &Record,
) -> Result<Vec<File>> {
    let other = Other::of(config);
    let own_alertmanager =
        is_marked(alertmanager)? || record.has_edit(alertmanager::REPLACES_EXAMPLE);
    let mut of_prometheus = match (is_own_prometheus(prometheus, record)?, &other) {
        (false, _) => Vec::new(),
        (true, None) => close_prometheus(prometheus),
        (true, Some(_)) if prometheus.command.0.contains(&loopback(ports::SPARE)) => {
            bail!(
                "{}. Free that port, write it into /etc/default/prometheus, and restart Prometheus",
                ports::PAIR
            )
        }
        (true, Some(_)) => {
            vec![
                Change::Remove(loopback(PROMETHEUS.port)),
                Change::Remove(local_links(PROMETHEUS.port)),
            ]
        }
    };
    of_prometheus.extend(longer_retention(prometheus, record)?);
    let of_alertmanager = match &other {
        Some(other) => {
            let has_password = pair_access::is_used(&config.alertmanager_access);
            [
                open_api(alertmanager, own_alertmanager, has_password),
                join(alertmanager, other)?,
            ]
            .concat()
        }
        None if own_alertmanager => close_alertmanager(alertmanager),
        None => Vec::new(),
    };
    let files = [
        file(prometheus, Reader::PrometheusFlags, of_prometheus)?,
        file(alertmanager, Reader::AlertmanagerFlags, of_alertmanager)?,
    ];
    Ok(files.into_iter().flatten().collect())
}

/// The flags that a Prometheus of an earlier `setup` lacks to keep its data for a year.
pub(super) fn longer_retention(prometheus: &Daemon, record: &Record) -> Result<Vec<Change>> {
    let is_running = prometheus.unit.pid.is_some() && is_debians(prometheus);
    if !is_running || !is_own_prometheus(prometheus, record)? {
        return Ok(Vec::new());
    }
    let text = disk::read(&defaults(PROMETHEUS.package))?.unwrap_or_default();
    Ok(retention::of_running(&text, prometheus))
}

/// Version 0.2.0 wrote no mark, but its record shows which servers were new.
fn is_own_prometheus(daemon: &Daemon, record: &Record) -> Result<bool> {
    Ok(is_marked(daemon)? || record.has_edit(prometheus::NAMES_MACHINE))
}

fn is_marked(daemon: &Daemon) -> Result<bool> {
    Ok(disk::read(&defaults(daemon.program.package))?.is_some_and(|text| text.contains(MARK)))
}

/// Adds a flag, unless a person has given it a value.
fn unless_set(daemon: &Daemon, flag: String) -> Option<Change> {
    let is_set = daemon.command.value(flag.split('=').next()?).is_some();
    (!is_set).then_some(Change::Add(flag))
}

fn close_prometheus(daemon: &Daemon) -> Vec<Change> {
    let Some(address) = unless_set(daemon, loopback(PROMETHEUS.port)) else {
        return Vec::new();
    };
    unless_set(daemon, local_links(PROMETHEUS.port))
        .into_iter()
        .chain([address])
        .collect()
}

fn close_alertmanager(daemon: &Daemon) -> Vec<Change> {
    let is_alone = daemon.command.value("--cluster.peer").is_none();
    let cluster = unless_set(daemon, NO_CLUSTER.into()).filter(|_| is_alone);
    cluster
        .into_iter()
        .chain(unless_set(daemon, loopback(ALERTMANAGER.port)))
        .collect()
}

/// Lets the partner reach Alertmanager's API. One that others could reach before gets no password,
/// because they would be locked out.
fn open_api(daemon: &Daemon, is_own: bool, has_password: bool) -> Vec<Change> {
    let mut changes = Vec::new();
    if has_password && (is_own || daemon.command.is_on_loopback()) {
        let users = daemon.beside(pair_secrets::USERS);
        changes.extend(unless_set(
            daemon,
            format!("--web.config.file={}", users.display()),
        ));
    }
    if !changes.is_empty() || daemon.command.value("--web.config.file").is_some() {
        changes.push(Change::Remove(loopback(ALERTMANAGER.port)));
    }
    changes
}

/// Makes both Alertmanagers one cluster.
fn join(daemon: &Daemon, other: &Other) -> Result<Vec<Change>> {
    let peer = other.address(GOSSIP_PORT);
    ensure!(
        network::resolves(&peer),
        "this machine does not know the name {}",
        other.host
    );
    let (known, strangers): (Vec<&str>, Vec<&str>) = daemon
        .command
        .values("--cluster.peer")
        .partition(|known| network::is_same(known, &peer));
    let mut changes = Vec::new();
    // Other members would not have the certificate. A service of a person's own that has joined
    // already is left as it is.
    if strangers.is_empty() && (known.is_empty() || is_debians(daemon)) {
        let tls = daemon.beside(pair_secrets::CLUSTER_TLS);
        changes.extend(unless_set(
            daemon,
            format!("--cluster.tls-config={}", tls.display()),
        ));
    }
    if known.is_empty() {
        changes.push(Change::Add(format!("--cluster.peer={peer}")));
    }
    if daemon
        .command
        .value("--cluster.listen-address")
        .is_none_or(str::is_empty)
    {
        changes.push(Change::Remove(NO_CLUSTER.into()));
        changes.extend(
            known
                .is_empty()
                .then(|| Change::Add(format!("{NO_CLUSTER}0.0.0.0:{GOSSIP_PORT}"))),
        );
    }
    Ok(changes)
}

fn is_debians(daemon: &Daemon) -> bool {
    daemon.unit.name == daemon.program.units[0]
}

/// `None` if the server runs with these changes already, or is not installed yet.
fn file(daemon: &Daemon, reader: Reader, mut changes: Vec<Change>) -> Result<Option<File>> {
    changes.retain(
        |change| !matches!(change, Change::Remove(flag) if !daemon.command.0.contains(flag)),
    );
    if changes.is_empty() || daemon.unit.pid.is_none() {
        return Ok(None);
    }
    let file = File::new(
        &defaults(daemon.program.package),
        Kind::Shared,
        reader,
        "the flags of the server",
        None,
    )?;
    let new = file
        .old
        .as_deref()
        .filter(|_| is_debians(daemon))
        .and_then(|old| flags::changed(old, &changes));
    let new = new.with_context(|| by_hand(daemon, &changes))?;
    Ok(Some(file.with_text(new)))
}

/// What a person has to change. The flags that name our files are left out, because those files do
/// not exist yet.
fn by_hand(daemon: &Daemon, changes: &[Change]) -> String {
    let step = |change: &Change| match change {
        Change::Add(flag) if flag.contains("/gjallarhorn-") => None,
        Change::Add(flag) => Some(format!("add `{flag}`")),
        Change::Remove(flag) => Some(format!("remove `{flag}`")),
    };
    let steps: Vec<String> = changes.iter().filter_map(step).collect();
    let (name, path) = (daemon.program.name, defaults(daemon.program.package));
    if steps.is_empty() {
        return format!(
            "write the flags of {name} as ARGS=\"…\" into {}, and run this again",
            path.display()
        );
    }
    format!(
        "in the flags of {name}, {}. Then restart it, and run this again",
        steps.join(", ")
    )
}
