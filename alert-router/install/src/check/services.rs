//! The services of this machine: whether they come back after a reboot, and what other machines can
//! do with them.

use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::names::{host_of, is_this_machine, port_of, short, without_port};

use super::finding::{Finding, Kind};
use crate::stack::system::{
    ALERTMANAGER_UNITS, CommandLine, NODE_EXPORTER_UNITS, PROMETHEUS_UNITS, Unit, hostname,
};

const RESTART_ALWAYS: &str =
    "[Unit]\nStartLimitIntervalSec=0\n[Service]\nRestart=always\nRestartSec=5";
const THEN_SETUP: &str =
    "\nThen run `sudo gjallarhorn-router setup`, which opens it for the partner with a password.";

/// Nothing about servers that are on another machine, or no services of systemd.
pub(super) fn look(config: &Config) -> Vec<Finding> {
    let has_partner = config.pair().is_some();
    let prometheus = if config.prometheus.as_deref().is_some_and(is_here) {
        Unit::find(PROMETHEUS_UNITS)
    } else {
        None
    };
    let alertmanager = if config.alertmanagers.iter().any(|url| is_here(url)) {
        Unit::find(ALERTMANAGER_UNITS)
    } else {
        None
    };
    if prometheus.is_none() && alertmanager.is_none() {
        return Vec::new();
    }
    let units = [
        Unit::find(&["gjallarhorn-router.service"]),
        prometheus,
        alertmanager,
    ];
    let mut findings: Vec<Finding> = units.into_iter().flatten().filter_map(disabled).collect();
    if let Some(unit) = prometheus {
        findings.extend(of_prometheus(unit, has_partner));
    }
    if let Some(unit) = alertmanager {
        findings.extend(of_alertmanager(unit, has_partner));
    }
    findings
}

fn of_prometheus(unit: Unit, has_partner: bool) -> Vec<Finding> {
    let mut findings = Vec::from_iter(stopped(unit));
    findings.extend(gives_up(
        unit,
        "if it fails, such as before its disk is mounted",
    ));
    // A partner scrapes it, so its port has to be open then.
    if !has_partner {
        findings.extend(readable(unit, 9090));
    }
    if let Some(node_exporter) = Unit::find(NODE_EXPORTER_UNITS) {
        findings.extend(readable(node_exporter, 9100));
    }
    findings
}

fn of_alertmanager(unit: Unit, has_partner: bool) -> Vec<Finding> {
    let command = unit.command_line();
    let mut findings = Vec::from_iter(stopped(unit));
    if cluster_address(&command).is_some() {
        findings.extend(gives_up(
            unit,
            "if this machine gets its address late, as with DHCP",
        ));
    }
    // A service that does not run has no open port.
    if unit.pid.is_none() {
        return findings;
    }
    if let Some((what, flag)) = open_api(&command) {
        let change = if has_partner { flag + THEN_SETUP } else { flag };
        findings.push(with_flag(unit, what, &change));
    }
    if let Some((what, flag)) = open_cluster(&command) {
        findings.push(with_flag(unit, what, &flag));
    }
    findings
}

fn is_here(url: &str) -> bool {
    host_of(url).is_some_and(|host| {
        is_this_machine(&host) || short(&host).eq_ignore_ascii_case(&hostname())
    })
}

fn warning(what: String, change: impl Into<String>) -> Finding {
    Finding {
        kind: Kind::Warning,
        ..Finding::new(what, change)
    }
}

fn disabled(unit: Unit) -> Option<Finding> {
    let what = format!("{} does not start after a reboot. Enable it:", unit.name);
    unit.is_disabled()
        .then(|| warning(what, format!("sudo systemctl enable {}", unit.name)))
}

fn stopped(unit: Unit) -> Option<Finding> {
    let what = format!("{} does not run. See why, and start it:", unit.name);
    let change = format!(
        "sudo journalctl -u {0} -n 20\nsudo systemctl restart {0}",
        unit.name
    );
    unit.pid.is_none().then(|| warning(what, change))
}

fn gives_up(unit: Unit, when: &str) -> Option<Finding> {
    let restarts = matches!(unit.property("Restart")?.as_str(), "always" | "on-failure");
    if restarts && unit.property("StartLimitIntervalUSec")? == "0" {
        return None;
    }
    let what = format!("{} stays dead after a reboot {when}", unit.name);
    let advice = format!("Add this with `sudo systemctl edit {}`:", unit.name);
    Some(Finding {
        kind: Kind::Warning,
        ..Finding::of_setup(&what, "", &advice, RESTART_ALWAYS)
    })
}

fn with_flag(unit: Unit, what: &str, flag: &str) -> Finding {
    let place = match unit.name.strip_suffix(".service") {
        Some(package) if package.starts_with("prometheus") => {
            format!("ARGS in /etc/default/{package}")
        }
        _ => "its flags".into(),
    };
    warning(
        format!(
            "{} {what}. Unless they need that, add this to {place}, and restart it:",
            unit.name
        ),
        flag,
    )
}

/// A server that only shows data is left alone once a person has chosen its address.
fn readable(unit: Unit, port: u16) -> Option<Finding> {
    let command = unit.command_line();
    let is_chosen = ["--web.listen-address", "--web.config.file"]
        .iter()
        .any(|flag| command.value(flag).is_some());
    let what = "shows its data to other machines without a password";
    (unit.pid.is_some() && !is_chosen).then(|| {
        with_flag(
            unit,
            what,
            &format!("--web.listen-address=127.0.0.1:{port}"),
        )
    })
}

/// What others can do through Alertmanager's API, and the flag against it.
fn open_api(command: &CommandLine) -> Option<(&'static str, String)> {
    if command.is_on_loopback() || command.value("--web.config.file").is_some() {
        return None;
    }
    let port = command.value("--web.listen-address").map(port_of);
    let what = "lets other machines silence and send alerts without a password";
    Some((
        what,
        format!("--web.listen-address=127.0.0.1:{}", port.unwrap_or("9093")),
    ))
}

/// The same for its cluster.
fn open_cluster(command: &CommandLine) -> Option<(&'static str, String)> {
    if is_this_machine(without_port(cluster_address(command)?))
        || command.value("--cluster.tls-config").is_some()
    {
        return None;
    }
    let flag = match command.value("--cluster.peer") {
        Some(_) => "--cluster.tls-config=FILE",
        None => "--cluster.listen-address=",
    };
    Some((
        "lets other machines join its cluster, through which they can silence alerts",
        flag.into(),
    ))
}

/// `None` if the cluster is switched off.
fn cluster_address(command: &CommandLine) -> Option<&str> {
    Some(
        command
            .value("--cluster.listen-address")
            .unwrap_or("0.0.0.0:9094"),
    )
    .filter(|address| !address.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_open_port_of_alertmanager_gets_its_flag() {
        for (flags, wanted) in [
            (
                "",
                "--web.listen-address=127.0.0.1:9093 --cluster.listen-address=",
            ),
            (
                "--web.listen-address :9193 --cluster.listen-address=",
                "--web.listen-address=127.0.0.1:9193",
            ),
            (
                "--web.listen-address=[::1]:9093 --cluster.peer=a:9094",
                "--cluster.tls-config=FILE",
            ),
            (
                "--web.listen-address=localhost:9093 --cluster.listen-address=127.0.0.1:9094",
                "",
            ),
            ("--web.config.file=/a --cluster.tls-config=/b", ""),
        ] {
            let command = CommandLine(flags.split(' ').map(str::to_owned).collect());
            let found = [open_api(&command), open_cluster(&command)]
                .into_iter()
                .flatten();
            assert_eq!(
                found.map(|(_, flag)| flag).collect::<Vec<_>>().join(" "),
                wanted,
                "{flags}"
            );
        }
    }
}
