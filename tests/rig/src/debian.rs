//! Fresh Debian hosts with a real systemd, as containers in a network of their own. `tests/rig/debian` has the scripts.

#![expect(clippy::disallowed_methods, reason = "the first process of a container is found in /proc")]

use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, anyhow};
use tempfile::TempDir;

use crate::namespaces::Namespaces;
use crate::place::{checkout, temporary};
use crate::process::{Program, Running};
use crate::wait::{DEFAULT_TIMEOUT, until};

/// For one command, which may install packages on a busy machine.
pub const TIMEOUT: Duration = Duration::from_secs(900);
/// The first three parts of all addresses. The switch has the number 1.
pub const NETWORK: &str = "10.77.0";

/// A switch that leads nowhere else.
///
/// # Errors
/// When this is not root.
pub fn switch() -> Result<Namespaces> {
    let switch = Namespaces::new("switch")?;
    switch.shell(&format!(
        "ip link add lan type bridge && ip address add {NETWORK}.1/24 dev lan && ip link set lan up"
    ))?;
    Ok(switch)
}

/// One host, switched off when dropped.
#[derive(Debug)]
pub struct Debian {
    container: Running,
    folder: TempDir,
    init: u32,
}

impl Debian {
    /// Boots `suite` (bookworm or trixie) with this number in the network. It has no default route.
    ///
    /// # Errors
    /// When the root folder cannot be built, or systemd does not start.
    pub fn boot(suite: &str, name: &str, number: u8, switch: &Namespaces) -> Result<Debian> {
        let scripts = checkout().join("tests/rig/debian");
        let built = Program::new("build.sh", scripts.join("build.sh")).arg(suite).run(4 * TIMEOUT)?;
        let (root, folder) = (built.lines().last().context("build.sh printed no path")?, temporary()?);
        let boot = Program::new(name, "setpriv").args(["--pdeathsig", "KILL"]).arg(scripts.join("boot.sh"));
        let container = boot.arg(root).arg(folder.path()).arg(name).start()?;
        let mut host = Debian { container, folder, init: 0 };
        host.container.wait_for_line("booting", DEFAULT_TIMEOUT)?;
        let pid = host.container.pid();
        host.init = std::fs::read_to_string(format!("/proc/{pid}/task/{pid}/children"))?.trim().parse()?;
        let (init, port) = (host.init, format!("port{number}"));
        switch.shell(&format!(
            "ip link add {port} type veth peer name eth0 netns {init} && ip link set {port} master lan up"
        ))?;
        host.shell(&format!("ip address add {NETWORK}.{number}/24 dev eth0 && ip link set eth0 up"))?;
        let state = || host.shell("sleep 0.3; systemctl is-system-running --wait; true").unwrap_or_default();
        until("systemd", 2 * DEFAULT_TIMEOUT, || matches!(state().trim(), "running" | "degraded").then_some(()))?;
        Ok(host)
    }

    /// The words before a command that is to run on the host, as root in `/root`.
    #[must_use]
    pub fn enter(&self) -> String {
        format!(
            "nsenter --target {} --mount --net --uts --ipc --pid env -i -C /root HOME=/root TERM=dumb PATH=/usr/sbin:/usr/bin",
            self.init
        )
    }

    /// A line of shell on the host.
    #[must_use]
    pub fn program(&self, line: &str) -> Program {
        Program::new(line, "env").args(self.enter().split(' ')).args(["bash", "-ec", line])
    }

    /// Runs a line of shell, and returns its output.
    ///
    /// # Errors
    /// When it fails; the error has its output.
    pub fn shell(&self, line: &str) -> Result<String> {
        self.program(line).run(TIMEOUT)
    }

    /// Copies a file or a folder into a folder of the host.
    ///
    /// # Errors
    /// When it cannot be read or written.
    pub fn put(&self, from: &Path, folder: &str) -> Result<()> {
        self.shell(&format!("mkdir -p {folder}"))?;
        Program::new("cp", "cp")
            .arg("-r")
            .arg(from)
            .arg(format!("/proc/{}/root{folder}/", self.init))
            .run(TIMEOUT)
            .map(drop)
    }

    /// Starts a server of the test in the network namespace of the host.
    ///
    /// # Errors
    /// When `start` fails.
    pub fn beside<T: Send>(&self, start: impl FnOnce() -> Result<T> + Send) -> Result<T> {
        let init = self.init;
        let entered = move || Namespaces::enter_network(init).and_then(|()| start());
        std::thread::scope(|scope| scope.spawn(entered).join()).map_err(|_| anyhow!("the server panicked"))?
    }
}

impl Drop for Debian {
    fn drop(&mut self) {
        // All processes of the control group that `boot.sh` made, and then the group.
        let script = "cd -P \"$1/cgroup\" && echo 1 >cgroup.kill && until find \"$PWD\" -depth -type d -delete; do sleep 0.1; done";
        drop(Program::new("clean", "sh").args(["-c", script, "sh"]).arg(self.folder.path()).run(DEFAULT_TIMEOUT));
    }
}
