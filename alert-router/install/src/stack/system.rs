//! The services of this machine.

use std::path::PathBuf;

use gjallarhorn_service::bounded;
pub(super) use gjallarhorn_setup::system::{restart, run, systemctl, until};

pub(super) use crate::names::hostname;
use crate::names::{is_this_machine, without_port};

/// The names that the services of the three servers usually have, Debian's first.
pub(super) const PROMETHEUS_UNITS: &[&str] = &["prometheus.service"];
pub(super) const ALERTMANAGER_UNITS: &[&str] =
    &["prometheus-alertmanager.service", "alertmanager.service"];
pub(super) const NODE_EXPORTER_UNITS: &[&str] = &[
    "prometheus-node-exporter.service",
    "node_exporter.service",
    "node-exporter.service",
];

/// A service that is installed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Unit {
    pub(super) name: &'static str,
    /// Its main process, if it runs.
    pub(super) pid: Option<i32>,
}

impl Unit {
    /// The one of these that runs, otherwise the first that is installed.
    pub(super) fn find(names: &[&'static str]) -> Option<Unit> {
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
    pub(super) fn property(self, name: &str) -> Option<String> {
        Some(
            systemctl(&["show", "--value", "--property", name, self.name])
                .ok()?
                .trim()
                .to_owned(),
        )
    }

    /// Whether systemd does not start it at boot.
    pub(super) fn is_disabled(self) -> bool {
        matches!(
            self.property("UnitFileState").as_deref(),
            Some("disabled" | "enabled-runtime")
        )
    }

    /// The folder of its main process in `/proc`.
    pub(super) fn process(self) -> PathBuf {
        PathBuf::from(format!("/proc/{}", self.pid.unwrap_or(0)))
    }

    /// Empty if it does not run.
    pub(super) fn command_line(self) -> CommandLine {
        let line = bounded::read_text(&self.process().join("cmdline"), 1 << 20).unwrap_or_default();
        CommandLine(line.split('\0').map(str::to_owned).collect())
    }
}

/// The words of a command, the program first.
#[derive(Clone, Debug, Default)]
pub(super) struct CommandLine(pub(super) Vec<String>);

impl CommandLine {
    /// The values of `--flag=VALUE` and `--flag VALUE`.
    pub(super) fn values<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        self.0
            .iter()
            .enumerate()
            .filter_map(move |(at, word)| match word.strip_prefix(name)? {
                "" => self.0.get(at + 1).map(String::as_str),
                rest => rest.strip_prefix('='),
            })
    }

    /// The first of them.
    pub(super) fn value<'a>(&'a self, name: &'a str) -> Option<&'a str> {
        self.values(name).next()
    }

    /// Whether the API of this server can be reached from its own machine only.
    pub(super) fn is_on_loopback(&self) -> bool {
        let mut addresses = self.values("--web.listen-address").peekable();
        addresses.peek().is_some()
            && addresses.all(|address| is_this_machine(without_port(address)))
    }
}
