//! An emulated Raspberry Pi with Debian's kernel and a fake firmware, controlled through
//! `tests/rig/pi/rig.sh`.

#![expect(clippy::disallowed_methods, reason = "the board's console is a file")]

use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use tempfile::TempDir;

use crate::http;
use crate::place::{checkout, temporary};
use crate::process::Program;
use crate::wait::until;

/// Downloading the kernel and building the fake firmware takes minutes the first time; booting
/// takes seconds.
const BUILD_AND_BOOT: Duration = Duration::from_secs(900);

/// A running board, switched off when dropped.
#[derive(Debug)]
pub struct Pi {
    folder: TempDir,
    agent: String,
}

/// A question to the fake firmware, from its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The device: `vcio` or `vcio_gencmd`.
    pub node: String,
    /// The tag's number; 0 for a call that failed before its tags were read.
    pub tag: u32,
    /// `answered`, `unanswered`, `refused`, `forbidden`, `hung`, `timeout` or `errno=N`.
    pub outcome: String,
    /// The text command, or the words of another tag in hex.
    pub question: String,
}

impl Pi {
    /// Boots a board with the hostname `name`. Each of `ports` is a port of 127.0.0.1 here and the
    /// port on the board to which it is forwarded. Each of `files` is a file of this machine and
    /// its path on the board.
    ///
    /// # Errors
    /// When qemu or Rust's target is missing, the kernel cannot be downloaded, or the board does
    /// not get ready.
    pub fn start(name: &str, ports: &[(u16, u16)], files: &[(&Path, &str)]) -> Result<Self> {
        Self::boot(rig("start"), name, ports, files)
    }

    /// The same with a Debian in the folder `/debian`, which has systemd and apt. Returns when it
    /// has booted.
    ///
    /// # Errors
    /// As [`Pi::start`]; when the Debian cannot be built or does not boot.
    pub fn start_with_systemd(
        name: &str,
        ports: &[(u16, u16)],
        files: &[(&Path, &str)],
    ) -> Result<Self> {
        let board = Self::boot(rig("start").args(["--init", "systemd"]), name, ports, files)?;
        let booted = || {
            board
                .debian("systemctl is-system-running --wait")
                .ok()
                .map(drop)
        };
        until("systemd on the board", BUILD_AND_BOOT, booted).with_context(|| board.console())?;
        Ok(board)
    }

    fn boot(
        mut program: Program,
        name: &str,
        ports: &[(u16, u16)],
        files: &[(&Path, &str)],
    ) -> Result<Self> {
        let mut board = Self {
            folder: temporary()?,
            agent: String::new(),
        };
        program = program.args(["--name", name]);
        for (here, there) in ports {
            program = program.arg("--port").arg(format!("{here}:{there}"));
        }
        for (here, there) in files {
            program = program
                .arg("--file")
                .arg(format!("{}:{there}", here.display()));
        }
        program.arg(board.folder.path()).run(BUILD_AND_BOOT)?;
        let port = std::fs::read_to_string(board.folder.path().join("agent"))
            .context("read the agent's port")?;
        board.agent = format!("http://127.0.0.1:{}/cgi-bin/run", port.trim());
        Ok(board)
    }

    /// Runs a script as root and returns its output.
    ///
    /// # Errors
    /// When it fails, with its output, or takes longer than the timeout of a request.
    pub fn shell(&self, script: &str) -> Result<String> {
        let reply = http::post(&self.agent, &[], script.as_bytes())?;
        let output = reply.text();
        ensure!(
            reply.header("x-exit") == Some("0"),
            "on the board, `{script}` failed ({reply:?}):\n{output}"
        );
        Ok(output)
    }

    /// Runs a shell command in the Debian of the board and returns its output. It may take minutes.
    ///
    /// # Errors
    /// When it fails, with its output.
    pub fn debian(&self, line: &str) -> Result<String> {
        rig("exec")
            .arg(self.folder.path())
            .args(["--", "debian", "sh", "-c", line])
            .run(BUILD_AND_BOOT)
    }

    /// Changes a state or an answer of the fake firmware. `tests/rig/pi/firmware/src/state/mod.rs`
    /// lists the files.
    ///
    /// # Errors
    /// As [`Pi::shell`].
    pub fn set_firmware(&self, file: &str, text: &str) -> Result<()> {
        let quoted = text.replace('\'', r"'\''");
        self.shell(&format!(
            "cd /run/firmware && printf '%s\\n' '{quoted}' >'{file}.new' && mv '{file}.new' '{file}'"
        ))?;
        Ok(())
    }

    /// All questions to the firmware so far.
    ///
    /// # Errors
    /// As [`Pi::shell`]; when a line of the log cannot be parsed.
    pub fn asked(&self) -> Result<Vec<Question>> {
        let log = self.shell("cat /run/firmware/asked 2>/dev/null || true")?;
        log.lines()
            .map(|line| {
                parse(line)
                    .with_context(|| format!("cannot parse a line of the firmware's log: `{line}`"))
            })
            .collect()
    }

    /// The output of the board's console.
    #[must_use]
    pub fn console(&self) -> String {
        std::fs::read_to_string(self.folder.path().join("console")).unwrap_or_default()
    }
}

impl Drop for Pi {
    fn drop(&mut self) {
        drop(rig("stop").arg(self.folder.path()).run(BUILD_AND_BOOT));
    }
}

impl Question {
    /// Whether it could change something on a real board: a tag that writes, a mask that clears
    /// since-boot bits, or a text command that is not known to be read-only.
    #[must_use]
    pub fn writes(&self) -> bool {
        const TEXT: u32 = 0x0003_0080;
        const THROTTLED: u32 = 0x0003_0046;
        /// Tags with this bit write the value that the tag without it reads.
        const SETS: u32 = 0x0000_8000;
        let reads = |command: &str| {
            ["get_throttled", "pmic_read_adc", "version"].contains(&command)
                || ["measure_", "get_config "]
                    .iter()
                    .any(|kind| command.starts_with(kind))
        };
        match self.tag {
            TEXT => !reads(&self.question),
            THROTTLED => self.question != "0",
            tag => tag & SETS != 0,
        }
    }
}

fn parse(line: &str) -> Option<Question> {
    let mut words = line.splitn(4, ' ');
    let node = words.next()?.to_owned();
    let tag = u32::from_str_radix(words.next()?, 16).ok()?;
    Some(Question {
        node,
        tag,
        outcome: words.next()?.to_owned(),
        question: words.next()?.to_owned(),
    })
}

fn rig(verb: &str) -> Program {
    Program::new("rig.sh", checkout().join("tests/rig/pi/rig.sh")).arg(verb)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_question_can_have_spaces() {
        let asked = parse("vcio_gencmd 00030080 answered measure_clock arm").unwrap();
        assert_eq!(
            (asked.tag, asked.question.as_str()),
            (0x0003_0080, "measure_clock arm")
        );
        assert!(parse("vcio nonsense").is_none());
    }

    #[test]
    fn questions_that_could_write_are_recognized() {
        for (line, writes) in [
            ("vcio 00030046 answered 0", false),
            ("vcio 00030046 answered ffff", true),
            ("vcio 00038002 refused 3,0", true),
            ("vcio 00030047 answered 3,0", false),
            ("vcio_gencmd 00030080 answered get_throttled", false),
            ("vcio_gencmd 00030080 answered get_throttled 1", true),
            ("vcio 00030080 answered otp_dump", true),
        ] {
            assert_eq!(parse(line).unwrap().writes(), writes, "{line}");
        }
    }
}
