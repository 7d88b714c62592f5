//! Commands, systemd, and waiting.

use std::ffi::OsStr;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use gjallarhorn_service::{Timestamp, bounded, runtime};

use crate::names::{is_this_machine, without_port};

/// The names that the services of the three servers usually have, Debian's first.
pub(super) const PROMETHEUS_UNITS: &[&str] = &["prometheus.service"];
pub(super) const ALERTMANAGER_UNITS: &[&str] = &["prometheus-alertmanager.service", "alertmanager.service"];
pub(super) const NODE_EXPORTER_UNITS: &[&str] =
    &["prometheus-node-exporter.service", "node_exporter.service", "node-exporter.service"];

/// Between two looks while waiting.
const PAUSE: Duration = Duration::from_millis(500);
/// How many lines of a failed command are shown.
const LAST_LINES: usize = 15;

/// Runs a command without input, for at most so many seconds, and returns its output.
///
/// # Errors
/// It fails; the error has the end of what it printed.
pub(super) fn run(seconds: u32, words: &[impl AsRef<OsStr>]) -> Result<String> {
    let shown = words.iter().map(|word| word.as_ref().to_string_lossy()).collect::<Vec<_>>().join(" ");
    let mut command = Command::new("timeout");
    // In the foreground, it gets Ctrl-C too.
    command.args(["--foreground", &seconds.to_string()]).args(words).stdin(Stdio::null());
    let output = command.env("DEBIAN_FRONTEND", "noninteractive").output().with_context(|| format!("run {shown}"))?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    if output.status.code() == Some(124) {
        bail!("`{shown}` did not end within {seconds} s");
    } else if !output.status.success() {
        let all = format!("{text}\n{}", String::from_utf8_lossy(&output.stderr));
        let lines: Vec<&str> = all.lines().filter(|line| !line.trim().is_empty()).collect();
        bail!("`{shown}` failed:\n    {}", lines[lines.len().saturating_sub(LAST_LINES)..].join("\n    "));
    }
    Ok(text)
}

/// Runs `systemctl`.
pub(super) fn systemctl(words: &[&str]) -> Result<String> {
    run(300, &[&["systemctl"], words].concat())
}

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
            let pid = text.lines().find_map(|line| line.strip_prefix("MainPID=")?.parse().ok()).filter(|pid| *pid > 0);
            text.contains("LoadState=loaded").then_some(Unit { name, pid })
        };
        names.iter().filter_map(show).min_by_key(|unit| unit.pid.is_none())
    }

    /// The value of one of its properties in systemd.
    pub(super) fn property(self, name: &str) -> Option<String> {
        Some(systemctl(&["show", "--value", "--property", name, self.name]).ok()?.trim().to_owned())
    }

    /// Whether systemd does not start it at boot.
    pub(super) fn is_disabled(self) -> bool {
        matches!(self.property("UnitFileState").as_deref(), Some("disabled" | "enabled-runtime"))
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
        self.0.iter().enumerate().filter_map(move |(at, word)| match word.strip_prefix(name)? {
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
        addresses.peek().is_some() && addresses.all(|address| is_this_machine(without_port(address)))
    }
}

/// Looks until there is something to see; `None` after so many seconds.
pub(super) fn until<T>(seconds: u64, mut look: impl FnMut() -> Option<T>) -> Option<T> {
    let began = Timestamp::now();
    loop {
        let found = look();
        if found.is_some() || began.elapsed().as_secs() >= seconds {
            return found;
        }
        let pause = async {
            tokio::time::sleep(PAUSE).await;
            anyhow::Ok(())
        };
        runtime::block_on(pause).ok()?;
    }
}

/// The name of this machine, without its domain.
pub(super) fn hostname() -> String {
    let name = nix::unistd::gethostname().ok().and_then(|name| name.into_string().ok()).unwrap_or_default();
    name.split('.').next().filter(|name| !name.is_empty()).unwrap_or("localhost").to_owned()
}
