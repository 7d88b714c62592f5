//! Fresh Debian hosts with a real systemd, as containers in a network of their own.
//! `tests/rig/debian` has the scripts.

#![expect(
    clippy::disallowed_methods,
    reason = "the first process of a container is found in /proc"
)]

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result};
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

/// The root folder of a fresh Debian (bookworm or trixie), which is built first if it is not in the
/// cache.
///
/// # Errors
/// When it cannot be built.
pub fn root(suite: &str) -> Result<PathBuf> {
    let built = Program::new("build.sh", checkout().join("tests/rig/debian/build.sh"))
        .arg(suite)
        .run(4 * TIMEOUT)?;
    Ok(built
        .lines()
        .last()
        .context("build.sh printed no path")?
        .into())
}

/// One host, switched off when dropped. Its disk is in memory, so a power cut ends its programs but
/// loses nothing that they wrote.
#[derive(Debug)]
pub struct Debian {
    /// `None` while it is switched off.
    container: Option<Running>,
    /// Its network and its disk, which outlast a reboot.
    machine: Namespaces,
    folder: TempDir,
    root: PathBuf,
    name: String,
    number: u8,
    init: u32,
}

impl Debian {
    /// Boots `suite` (bookworm or trixie) with this number in the network.
    ///
    /// # Errors
    /// When the root folder cannot be built, or systemd does not start.
    pub fn boot(suite: &str, name: &str, number: u8, switch: &Namespaces) -> Result<Debian> {
        let root = root(suite)?;
        let (machine, folder) = (Namespaces::new(name)?, temporary()?);
        machine.shell(&format!(
            "cd {} && mkdir disk && mount -t tmpfs tmpfs disk",
            folder.path().display()
        ))?;
        let (pid, port) = (machine.pid(), format!("port{number}"));
        switch.shell(&format!(
            "ip link add {port} type veth peer name eth0 netns {pid} && ip link set {port} master lan up"
        ))?;
        let mut host = Debian {
            container: None,
            machine,
            folder,
            root,
            name: name.to_owned(),
            number,
            init: 0,
        };
        host.connect()?;
        host.switch_on()?;
        Ok(host)
    }

    /// Boots it, and waits until systemd has started its services. It has no address until
    /// [`Debian::connect`].
    ///
    /// # Errors
    /// When systemd does not start.
    pub fn switch_on(&mut self) -> Result<()> {
        let boot = self
            .machine
            .program(&self.name, checkout().join("tests/rig/debian/boot.sh"));
        let container = self.container.insert(
            boot.arg(&self.root)
                .arg(self.folder.path())
                .arg(&self.name)
                .start()?,
        );
        container.wait_for_line("booting", DEFAULT_TIMEOUT)?;
        let pid = container.pid();
        self.init = std::fs::read_to_string(format!("/proc/{pid}/task/{pid}/children"))?
            .trim()
            .parse()?;
        let state = || {
            self.shell("sleep 0.3; systemctl is-system-running --wait; true")
                .unwrap_or_default()
        };
        until("systemd", 2 * DEFAULT_TIMEOUT, || {
            matches!(state().trim(), "running" | "degraded").then_some(())
        })
    }

    /// Gives it its address and its default route, as DHCP does. The switch forwards nothing.
    ///
    /// # Errors
    /// When it has them already.
    pub fn connect(&self) -> Result<()> {
        let address = format!("ip address add {NETWORK}.{}/24 dev eth0", self.number);
        self.machine
            .shell(&format!(
                "{address} && ip link set eth0 up && ip route add default via {NETWORK}.1"
            ))
            .map(drop)
    }

    /// Lets systemd stop the services, and switches it off.
    ///
    /// # Errors
    /// When systemd does not end.
    pub fn shut_down(&mut self) -> Result<()> {
        // The command is ended with all other processes.
        drop(self.shell("systemctl poweroff"));
        self.container
            .as_mut()
            .context("it is switched off")?
            .ended(3 * DEFAULT_TIMEOUT)?;
        self.cut_power()
    }

    /// Kills all its processes at once. No connection is closed towards other hosts.
    ///
    /// # Errors
    /// When they cannot be killed.
    pub fn cut_power(&mut self) -> Result<()> {
        self.machine
            .shell("ip link set eth0 down && ip address flush dev eth0")?;
        // All processes of the control group that `boot.sh` made, and then the group.
        let script = "cd -P \"$1/cgroup\" && echo 1 >cgroup.kill && until find \"$PWD\" -depth -type d -delete; do sleep 0.1; done";
        if let Some(_container) = self.container.take() {
            Program::new("clean", "sh")
                .args(["-c", script, "sh"])
                .arg(self.folder.path())
                .run(DEFAULT_TIMEOUT)?;
        }
        Ok(())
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
        Program::new(line, "env")
            .args(self.enter().split(' '))
            .args(["bash", "-ec", line])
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
        self.machine.beside(start)
    }
}

impl Drop for Debian {
    fn drop(&mut self) {
        drop(self.cut_power());
    }
}
