//! Runs smartctl, with a deadline and a limit for its output.

use std::io::{self, Read as _};
use std::process::{Command, Stdio};
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

use crate::smart::readings::NO_SMARTCTL;

/// A disk that is failing can take long to answer.
const DEADLINE: Duration = Duration::from_secs(60);
const PAUSE: Duration = Duration::from_secs(1);
/// The largest output. The usual one has 10 KiB.
const LIMIT: u64 = 64 * 1024;

/// What the timer does besides reading files. Tests use a fake.
pub(in crate::smart) trait Tools: Sync {
    /// Runs smartctl, and returns its output whatever its exit status is, or why there is none.
    fn smartctl(&self, arguments: &[&str]) -> Result<String, String>;

    /// Waits a second, between two looks at the counters of a disk.
    fn pause(&self);
}

/// The programs of the host.
pub(super) struct Installed;

impl Tools for Installed {
    fn smartctl(&self, arguments: &[&str]) -> Result<String, String> {
        run(Command::new("smartctl").args(arguments), DEADLINE)
    }

    #[expect(
        clippy::disallowed_methods,
        reason = "the kernel does not announce the reads and writes of a disk"
    )]
    fn pause(&self) {
        thread::sleep(PAUSE);
    }
}

fn run(command: &mut Command, deadline: Duration) -> Result<String, String> {
    let started = command.stdin(Stdio::null()).stdout(Stdio::piped()).spawn();
    let mut child = started.map_err(|error| match error.kind() {
        io::ErrorKind::NotFound => NO_SMARTCTL.to_owned(),
        _ => format!("cannot start smartctl: {error}"),
    })?;
    let (sender, receiver) = mpsc::channel();
    let pipe = child.stdout.take();
    thread::spawn(move || {
        let mut bytes = Vec::new();
        let read = pipe.map_or(Ok(0), |pipe| pipe.take(LIMIT + 1).read_to_end(&mut bytes));
        let _ = sender.send(read.map(|_| bytes));
    });
    let output = receiver.recv_timeout(deadline);
    let _ = child.kill();
    // A process that waits for a dead disk ends only when the kernel lets it go.
    thread::spawn(move || child.wait());
    match output {
        Ok(Ok(bytes)) if bytes.len() as u64 > LIMIT => {
            Err(format!("smartctl wrote more than {LIMIT} bytes"))
        }
        Ok(Ok(bytes)) => Ok(String::from_utf8_lossy(&bytes).into_owned()),
        Ok(Err(error)) => Err(format!("cannot read the output of smartctl: {error}")),
        Err(_) => Err(format!(
            "smartctl gave no answer within {} s",
            deadline.as_secs()
        )),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_that_is_missing_or_hangs_or_writes_without_end_gives_an_error() {
        let shell = |script: &str, deadline| run(Command::new("sh").args(["-c", script]), deadline);
        assert_eq!(shell("echo {}; exit 8", DEADLINE).unwrap(), "{}\n");
        assert_eq!(
            shell("exec sleep 600", Duration::ZERO).unwrap_err(),
            "smartctl gave no answer within 0 s"
        );
        assert_eq!(
            shell("exec yes 2>/dev/null", DEADLINE).unwrap_err(),
            "smartctl wrote more than 65536 bytes"
        );
        assert!(
            run(&mut Command::new("/no/smartctl"), DEADLINE)
                .unwrap_err()
                .ends_with("apt install smartmontools")
        );
    }
}
