//! The end of a run: whether the hosts are scraped, and what to do next.

use anyhow::{Result, bail};
use gjallarhorn_daemon::api::prometheus_pages::{ActiveTargets, Target};
use gjallarhorn_daemon::clock::machine_time;
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::names::{is_ip, short};
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_daemon::time::formatted;
use gjallarhorn_text::shell;

use super::cluster::Other;
use super::daemon::Daemon;
use super::hosts::Host;
use super::network;
use super::targets::Targets;
use crate::alerts::SETTINGS;
use crate::stack::system::{hostname, until};

/// How many seconds the first scrape may take: the longest interval, and some more.
const FIRST_SCRAPE: u64 = 140;

/// Waits until Prometheus has scraped the hosts that have answered us, and names them with the
/// other hosts that are not down.
///
/// # Errors
/// It cannot.
pub(super) fn scraped(prometheus: &Daemon, hosts: &[Host]) -> Result<()> {
    let hosts: Vec<&Host> = hosts
        .iter()
        .filter(|host| !host.answering().is_empty())
        .collect();
    let mut targets = Vec::new();
    let problem_at = |targets: &[Target], address: &str| {
        let is_host = |target: &&Target| network::leads_to(&target.scrape_url, address);
        match targets.iter().find(is_host) {
            Some(target) if target.health == "up" => None,
            Some(target) if target.health == "down" => {
                Some((true, target.last_error.replace(char::is_control, "")))
            }
            _ => Some((false, format!("it has not tried. {}", prometheus.log()))),
        }
    };
    let problem = |targets: &[Target], host: &Host| {
        let addresses = host.answering();
        addresses
            .iter()
            .find_map(|address| problem_at(targets, address))
    };
    until(FIRST_SCRAPE, || {
        targets = prometheus.ask::<ActiveTargets>().ok()?.active_targets;
        hosts
            .iter()
            .all(|host| problem(&targets, host).is_none_or(|(is_final, _)| is_final))
            .then_some(())
    });
    if let Some((host, (_, why))) = hosts
        .iter()
        .find_map(|host| Some((host, problem(&targets, host)?)))
    {
        bail!("Prometheus does not scrape {}: {why}", host.name);
    }
    if !hosts.is_empty() {
        let listed = Targets::read(prometheus)?;
        let mut names = Vec::from_iter(hosts.iter().map(|host| host.name.as_str()));
        for (name, address) in listed.hosts() {
            let is_down = matches!(problem_at(&targets, address), Some((true, _)));
            if !is_down && !names.contains(&name) {
                names.push(name);
            }
        }
        print(&format!("\nPrometheus scrapes {}.\n", names.join(", ")));
    }
    Ok(())
}

/// What to do on the second machine of a pair.
pub(super) fn second_machine(standby: &Other, targets: &Targets) -> String {
    let (own, other) = (hostname(), &standby.name);
    let hosts = targets
        .hosts()
        .filter(|(name, _)| *name != own && name != other)
        .map(|(name, address)| {
            let address = address.trim_end_matches(":19134");
            if short(address) == name && !is_ip(address) {
                format!(" {address}")
            } else {
                format!(" {}={}", shell::argument(name), shell::argument(address))
            }
        });
    format!(
        "\nThis machine is ready. Unless {other} is set up already, do that within five minutes, or its router is reported as down. There, \
         with the same target for alerts:\n\n    sudo gjallarhorn-router setup{} --partner {own} --standby\n",
        hosts.collect::<String>()
    )
}

/// When warnings wait. A server often has the time zone UTC, whose night is somebody else's.
pub(super) fn quiet_hours(config: &Config) -> String {
    let hours = config.timing.quiet_hours.0;
    if hours.from == hours.until {
        return String::new();
    }
    let now = machine_time().0;
    let clock = |seconds: u32| format!("{:02}:{:02}", seconds / 3600, seconds / 60 % 60);
    format!(
        "
Warnings wait from {} to {} in the time zone {}, where it is {} now. If your clock differs:
    sudo timedatectl set-timezone Europe/Berlin && sudo systemctl restart gjallarhorn-router
For other hours, or `off`, write a line such as `quiet_hours: 23:00-06:00` into the section `timing` of router.yaml.
",
        clock(hours.from),
        clock(hours.until),
        formatted(now, "%:Q"),
        formatted(now, "%H:%M")
    )
}

/// Where the pages are, and the commands that follow.
pub(super) fn next_steps(config: &Config) -> String {
    let mut rows = Vec::new();
    if let Some(url) = config
        .external_url
        .as_deref()
        .map(|url| url.trim_end_matches('/'))
    {
        rows.extend([
            ("What is wrong now", format!("{url}/")),
            ("For a display on the wall", format!("{url}/wall")),
        ]);
    }
    rows.extend([
        (
            "Add a host",
            "sudo gjallarhorn-router setup HOST".to_owned(),
        ),
        (
            "Remove one",
            "sudo gjallarhorn-router setup --remove HOST".to_owned(),
        ),
        ("More targets", "sudo gjallarhorn-router setup".to_owned()),
        ("Thresholds, alerts on or off", SETTINGS.to_owned()),
        (
            "Hosts and open alerts",
            "sudo gjallarhorn-router status".to_owned(),
        ),
        (
            "Check everything",
            "sudo gjallarhorn-router check".to_owned(),
        ),
    ]);
    let rows: String = rows
        .iter()
        .map(|(what, how)| format!("  {what:30}{how}\n"))
        .collect();
    let alone = "\nIf this machine fails, nobody is told. `setup` without hosts asks for a heartbeat service, which would tell you.\n";
    format!(
        "\n{rows}{}",
        if config.heartbeat.is_none() && config.partner.is_none() {
            alone
        } else {
            ""
        }
    )
}
