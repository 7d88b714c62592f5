//! A virtual machine with a real OpenZFS, controlled through `tests/rig/zfs/rig.sh`.

#![expect(clippy::disallowed_methods, reason = "the guest's console is a file")]

use std::path::Path;
use std::time::Duration;

use anyhow::{Result, ensure};
use tempfile::TempDir;

use crate::place::{checkout, temporary};
use crate::process::Program;

/// Building the image for the first time takes minutes; booting a cached one seconds.
const BUILD_AND_BOOT: Duration = Duration::from_secs(1800);

/// The limit for a command. A guest is slow on a busy machine without hardware virtualisation.
const COMMAND: Duration = Duration::from_secs(600);

/// A running guest, switched off when dropped.
#[derive(Debug)]
pub struct Guest {
    folder: TempDir,
}

/// A command that runs in the background of the guest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job(String);

impl Guest {
    /// Boots the guest, and builds its image first if it is not in the cache. Each of `ports` is a
    /// port of 127.0.0.1 here and the port in the guest to which it is forwarded.
    ///
    /// # Errors
    /// When qemu is missing, the image cannot be built, or the guest does not get ready.
    pub fn start(ports: &[(u16, u16)]) -> Result<Self> {
        Self::boot(rig("start"), ports)
    }

    /// The same with systemd and its services, like an installed Debian.
    ///
    /// # Errors
    /// As [`Guest::start`].
    pub fn start_with_systemd(ports: &[(u16, u16)]) -> Result<Self> {
        Self::boot(rig("start").args(["--init", "systemd"]), ports)
    }

    /// The same with the disks of `rig.sh start --smart` instead of the usual ones.
    ///
    /// # Errors
    /// As [`Guest::start`].
    pub fn start_with_smart_disks(ports: &[(u16, u16)]) -> Result<Self> {
        Self::boot(
            rig("start").args(["--init", "systemd", "--disks", "1", "--smart"]),
            ports,
        )
    }

    fn boot(mut program: Program, ports: &[(u16, u16)]) -> Result<Self> {
        let guest = Self {
            folder: temporary()?,
        };
        for (here, there) in ports {
            program = program.arg("--port").arg(format!("{here}:{there}"));
        }
        program.arg(guest.folder.path()).run(BUILD_AND_BOOT)?;
        Ok(guest)
    }

    /// Restarts a guest with systemd, and returns when it runs commands again.
    ///
    /// # Errors
    /// When it does not come back.
    pub fn reboot(&self) -> Result<()> {
        rig("reboot")
            .arg(self.folder.path())
            .run(BUILD_AND_BOOT)
            .map(drop)
    }

    /// Restarts a guest with systemd without a shutdown, as after a power cut.
    ///
    /// # Errors
    /// When it does not come back.
    pub fn reset(&self) -> Result<()> {
        rig("reset")
            .arg(self.folder.path())
            .run(BUILD_AND_BOOT)
            .map(drop)
    }

    /// Runs a command to its end and returns its output.
    ///
    /// # Errors
    /// When it fails, with its output, or takes too long.
    pub fn run(&self, command: &[&str]) -> Result<String> {
        rig("exec")
            .arg("--timeout")
            .arg(COMMAND.as_secs().to_string())
            .arg(self.folder.path())
            .arg("--")
            .args(command)
            .run(COMMAND * 2)
    }

    /// Runs a shell command.
    ///
    /// # Errors
    /// As [`Guest::run`].
    pub fn shell(&self, line: &str) -> Result<String> {
        self.run(&["sh", "-c", line])
    }

    /// Runs a step of the script `scenario` in the guest.
    ///
    /// # Errors
    /// As [`Guest::run`].
    pub fn scenario(&self, step: &[&str]) -> Result<()> {
        let mut command = vec!["/rig/scenario"];
        command.extend_from_slice(step);
        self.run(&command).map(drop)
    }

    /// Starts a command without waiting for its end.
    ///
    /// # Errors
    /// When it cannot be started.
    pub fn spawn(&self, command: &[&str]) -> Result<Job> {
        let name = rig("spawn")
            .arg(self.folder.path())
            .arg("--")
            .args(command)
            .run(COMMAND)?;
        Ok(Job(name.trim().to_owned()))
    }

    /// Waits for the end of a command.
    ///
    /// # Errors
    /// When it fails, with its output, or takes longer than `timeout`.
    pub fn wait(&self, job: &Job, timeout: Duration) -> Result<String> {
        let limit = timeout.as_secs().to_string();
        rig("wait")
            .arg("--timeout")
            .arg(limit)
            .arg(self.folder.path())
            .arg(&job.0)
            .run(timeout * 2)
    }

    /// Copies a file into the guest with its permissions.
    ///
    /// # Errors
    /// When it cannot be read here or written in the guest.
    pub fn put(&self, file: &Path, there: &str) -> Result<()> {
        rig("put")
            .arg(self.folder.path())
            .arg(file)
            .arg(there)
            .run(COMMAND)
            .map(drop)
    }

    /// Checks that the guest's kernel had no oops, failed assertion or lock-up.
    ///
    /// # Errors
    /// With the lines of the kernel log.
    pub fn no_kernel_fault(&self) -> Result<()> {
        let found = rig("faults").arg(self.folder.path()).run(COMMAND)?;
        ensure!(
            found.trim().is_empty(),
            "the guest's kernel failed:\n{found}"
        );
        Ok(())
    }

    /// The output of the guest's console.
    #[must_use]
    pub fn console(&self) -> String {
        std::fs::read_to_string(self.folder.path().join("console")).unwrap_or_default()
    }
}

impl Drop for Guest {
    fn drop(&mut self) {
        drop(rig("stop").arg(self.folder.path()).run(COMMAND));
    }
}

fn rig(verb: &str) -> Program {
    Program::new("rig.sh", checkout().join("tests/rig/zfs/rig.sh")).arg(verb)
}
