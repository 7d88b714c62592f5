//! Commands, and waiting.

use std::ffi::OsStr;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use gjallarhorn_service::Timestamp;

/// Between two looks while waiting.
const PAUSE: Duration = Duration::from_millis(500);
/// How many lines of a failed command are shown.
const LAST_LINES: usize = 15;

/// Runs a command without input, for at most so many seconds, and returns its output.
///
/// # Errors
/// It fails; the error has the end of what it printed.
pub fn run(seconds: u32, words: &[impl AsRef<OsStr>]) -> Result<String> {
    let shown = words
        .iter()
        .map(|word| word.as_ref().to_string_lossy())
        .collect::<Vec<_>>()
        .join(" ");
    let mut command = Command::new("timeout");
    // In the foreground, it gets Ctrl-C too.
    command
        .args(["--foreground", &seconds.to_string()])
        .args(words)
        .stdin(Stdio::null());
    let output = command
        .env("DEBIAN_FRONTEND", "noninteractive")
        .output()
        .with_context(|| format!("run {shown}"))?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    if output.status.code() == Some(124) {
        bail!("`{shown}` did not end within {seconds} s");
    } else if !output.status.success() {
        let all = format!("{text}\n{}", String::from_utf8_lossy(&output.stderr));
        let lines: Vec<&str> = all.lines().filter(|line| !line.trim().is_empty()).collect();
        bail!(
            "`{shown}` failed:\n    {}",
            lines[lines.len().saturating_sub(LAST_LINES)..].join("\n    ")
        );
    }
    Ok(text)
}

/// Runs `systemctl`.
pub fn systemctl(words: &[&str]) -> Result<String> {
    run(300, &[&["systemctl"], words].concat())
}

/// Restarts a service. The error says where its log is.
pub fn restart(unit: &str) -> Result<()> {
    // Several runs in a row must not count as a service that keeps failing.
    let _ = systemctl(&["reset-failed", unit]);
    let failed = || format!("{unit} does not start; its log: journalctl -u {unit} -n 20");
    systemctl(&["restart", unit]).map(drop).with_context(failed)
}

/// Looks until there is something to see; `None` after so many seconds.
pub fn until<T>(seconds: u64, mut look: impl FnMut() -> Option<T>) -> Option<T> {
    let began = Timestamp::now();
    loop {
        let found = look();
        if found.is_some() || began.elapsed().as_secs() >= seconds {
            return found;
        }
        #[expect(clippy::disallowed_methods, reason = "this is the wait for a state")]
        std::thread::sleep(PAUSE);
    }
}
