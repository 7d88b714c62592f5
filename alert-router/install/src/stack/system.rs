//! The services of this machine.

use std::path::PathBuf;

use gjallarhorn_service::bounded;
pub(crate) use gjallarhorn_setup::system::{restart, run, systemctl, until};

pub(crate) use gjallarhorn_daemon::names::hostname;
use gjallarhorn_daemon::names::{is_this_machine, without_port};

/// The names that the services of the three servers usually have, Debian's first.
pub(crate) const PROMETHEUS_UNITS: &[&str] = &["prometheus.service"];
pub(crate) const ALERTMANAGER_UNITS: &[&str] =
    &["prometheus-alertmanager.service", "alertmanager.service"];
pub(crate) const NODE_EXPORTER_UNITS: &[&str] = &[
    "prometheus-node-exporter.service",
    "node_exporter.service",
    "node-exporter.service",
];

/// A service that is installed.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Unit {
    pub(crate) name: &'static str,
    /// Its main process, if it runs.
    pub(crate) pid: Option<i32>,
}

impl Unit {
    /// The one of these that runs, otherwise the first that is installed.
    pub(crate) fn find(names: &[&'static str]) -> Option<Unit> {
        let show = |name: &&'static str| {
            let text = systemctl(&["show", "--property=LoadState,MainPID", name]).ok()?;
            let pid = text
                .lines()
                .find_map(|line| line.strip_prefix("MainPID=")?.parse().ok())
                .filter(|pid| *pid > 0);
            text.contains("LoadState=loaded")
                .then_some(Unit { name, pid })
        };
        names
            .iter()
            .filter_map(show)
            .min_by_key(|unit| unit.pid.is_none())
    }

    /// The value of one of its properties in systemd.
    pub(crate) fn property(self, name: &str) -> Option<String> {
        Some(
            systemctl(&["show", "--value", "--property", name, self.name])
                .ok()?
                .trim()
                .to_owned(),
        )
    }

    /// Whether systemd does not start it at boot.
    pub(crate) fn is_disabled(self) -> bool {
        matches!(
            self.property("UnitFileState").as_deref(),
            Some("disabled" | "enabled-runtime")
        )
    }

    /// The folder of its main process in `/proc`.
    pub(crate) fn process(self) -> PathBuf {
        PathBuf::from(format!("/proc/{}", self.pid.unwrap_or(0)))
    }

    /// Empty if it does not run.
    pub(crate) fn command_line(self) -> CommandLine {
        let line = bounded::read_text(&self.process().join("cmdline"), 1 << 20).unwrap_or_default();
        CommandLine(line.split('\0').map(str::to_owned).collect())
    }
}

/// The words of a command, the program first.
#[derive(Clone, Debug, Default)]
pub(crate) struct CommandLine(pub(crate) Vec<String>);

impl CommandLine {
    /// The values of `--flag=VALUE` and `--flag VALUE`.
    pub(crate) fn values<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        self.0
            .iter()
            .enumerate()
            .filter_map(move |(at, word)| match word.strip_prefix(name)? {
                "" => self.0.get(at + 1).map(String::as_str),
                rest => rest.strip_prefix('='),
            })
    }

    /// The first of them.
    pub(crate) fn value<'a>(&'a self, name: &'a str) -> Option<&'a str> {
        self.values(name).next()
    }

    /// Whether the API of this server can be reached from its own machine only.
    pub(crate) fn is_on_loopback(&self) -> bool {
        let mut addresses = self.values("--web.listen-address").peekable();
        addresses.peek().is_some()
            && addresses.all(|address| is_this_machine(without_port(address)))
    }
}
