//! Commands, systemd, and waiting.

use std::ffi::OsStr;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use gjallarhorn_service::{Timestamp, runtime};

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
