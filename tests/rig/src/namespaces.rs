//! The network and mount namespace of a host. A sleeping process keeps them open.
//!
//! They have no name: when the last process in them ends, the kernel removes them with all
//! addresses and mounts. It also kills each process that is started here when the thread that
//! started it ends, for whatever reason.

#![expect(clippy::disallowed_methods, reason = "a namespace is a file")]

use std::ffi::OsStr;
use std::fs::File;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow};
use nix::sched::{CloneFlags, setns};

use crate::process::{Program, Running};
use crate::wait::DEFAULT_TIMEOUT;

/// The namespaces of one host.
#[derive(Debug)]
pub struct Namespaces {
    holder: Running,
}

impl Namespaces {
    /// Creates both. The network has only the loopback interface.
    ///
    /// # Errors
    /// When this is not root, or `unshare` or `ip` is missing.
    pub fn new(name: &str) -> Result<Self> {
        let line = "ip link set lo up && echo open && exec sleep infinity";
        let program = killed_with_parent(name).args([
            "unshare",
            "--net",
            "--mount",
            "--propagation",
            "private",
            "sh",
            "-c",
            line,
        ]);
        let mut holder = program.start()?;
        holder
            .wait_for_line("open", DEFAULT_TIMEOUT)
            .context("creating namespaces needs root, unshare and ip")?;
        Ok(Self { holder })
    }

    /// The id of the process that keeps them open.
    #[must_use]
    pub fn pid(&self) -> u32 {
        self.holder.pid()
    }

    /// A program that runs in them. Its process id is that of the program itself.
    #[must_use]
    pub fn program(&self, name: &str, path: impl AsRef<OsStr>) -> Program {
        let pid = self.pid().to_string();
        killed_with_parent(name)
            .args(["nsenter", "--target", &pid, "--net", "--mount", "--"])
            .arg(path)
    }

    /// Runs a shell command in them and returns its output.
    ///
    /// # Errors
    /// When it fails; the error has its output.
    pub fn shell(&self, line: &str) -> Result<String> {
        self.program("sh", "sh")
            .args(["-c", line])
            .run(DEFAULT_TIMEOUT)
            .with_context(|| line.to_owned())
    }

    /// The path from outside for a path in them; it includes their mounts.
    #[must_use]
    pub fn outside_path(&self, path: &Path) -> PathBuf {
        let relative = path.strip_prefix("/").unwrap_or(path);
        Path::new("/proc")
            .join(self.pid().to_string())
            .join("root")
            .join(relative)
    }

    /// Starts a server of the test in their network.
    ///
    /// # Errors
    /// When `start` fails.
    pub fn beside<T: Send>(&self, start: impl FnOnce() -> Result<T> + Send) -> Result<T> {
        let pid = self.pid();
        let entered = move || Namespaces::enter_network(pid).and_then(|()| start());
        std::thread::scope(|scope| scope.spawn(entered).join())
            .map_err(|_| anyhow!("the server panicked"))?
    }

    /// Moves the calling thread into the network namespace of a process. It cannot return.
    ///
    /// # Errors
    /// When the process has ended, or this is not root.
    pub fn enter_network(pid: u32) -> Result<()> {
        let path = format!("/proc/{pid}/ns/net");
        let file = File::open(&path).with_context(|| format!("open {path}"))?;
        setns(file, CloneFlags::CLONE_NEWNET).with_context(|| format!("enter {path}"))
    }
}

/// A program that the kernel kills when the thread that started it ends.
fn killed_with_parent(name: &str) -> Program {
    Program::new(name, "setpriv").args(["--pdeathsig", "KILL"])
}
