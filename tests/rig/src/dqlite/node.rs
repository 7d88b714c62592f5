//! One dqlite node on its host, and the faults that a test can cause there.

#![expect(clippy::disallowed_methods, reason = "reads the node's own files")]

use std::fs::OpenOptions;
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use nix::sys::signal::Signal;

use super::layout::{self, KeyPair};
use crate::namespaces::Namespaces;
use crate::process::Running;
use crate::wait::DEFAULT_TIMEOUT;

/// The file system of the data folder. It is small, so that it can be filled quickly.
const DISK_OPTIONS: &str = "size=160m";

/// A node may need ten seconds to hand over its role, and a few more to stop.
const STOP_TIMEOUT: Duration = Duration::from_secs(60);

/// What MicroK8s does to the data folder `$0` every five seconds, whether dqlite runs or not
/// (`microk8s-resources/wrappers/apiservice-kicker`). 4242 stands for its group.
const OPEN_TO_GROUP: &str = r#"
while setpriv --pdeathsig KILL sleep 5; do
    chmod -fR ug+rwX "$0"
    chgrp -fR 4242 "$0"
done"#;

/// A host with a dqlite node.
#[derive(Debug)]
pub struct Node {
    number: u8,
    program: PathBuf,
    /// How often the leader adjusts the roles.
    pub(super) roles_interval: &'static str,
    root: PathBuf,
    running: Option<Running>,
    frozen: bool,
    _open_to_group: Running,
    namespaces: Namespaces,
}

impl Node {
    /// Creates a host without a network link. Its node is not started.
    pub(super) fn create(
        number: u8,
        program: &Path,
        folder: &Path,
        key_pair: &KeyPair,
    ) -> Result<Self> {
        let namespaces = Namespaces::new(&layout::host_name(number))?;
        let root = folder.join(layout::host_name(number));
        layout::create(&root, number)?;
        let backend = layout::backend(&root);
        namespaces.shell(&format!(
            "mount -t tmpfs -o {DISK_OPTIONS} tmpfs {}",
            backend.display()
        ))?;
        let shell = namespaces.program("apiservice-kicker", "sh");
        let node = Self {
            number,
            program: program.to_path_buf(),
            roles_interval: super::FAST.roles,
            root,
            running: None,
            frozen: false,
            _open_to_group: shell.args(["-c", OPEN_TO_GROUP]).arg(backend).start()?,
            namespaces,
        };
        layout::prepare(&node.data_folder(), number, key_pair)?;
        Ok(node)
    }

    /// Its number, from 1.
    #[must_use]
    pub fn number(&self) -> u8 {
        self.number
    }

    /// The name of its host.
    #[must_use]
    pub fn name(&self) -> String {
        layout::host_name(self.number)
    }

    /// Its address and port. They are reachable only from the hosts.
    #[must_use]
    pub fn address(&self) -> String {
        format!("{}:{}", super::network::address(self.number), layout::PORT)
    }

    /// The namespaces of its host.
    #[must_use]
    pub fn namespaces(&self) -> &Namespaces {
        &self.namespaces
    }

    /// The id of the process that keeps its host's namespaces open, for
    /// `nsenter --target PID --net --mount`.
    #[must_use]
    pub fn host_pid(&self) -> u32 {
        self.namespaces.pid()
    }

    /// The process id of the node, if it is running.
    #[must_use]
    pub fn pid(&self) -> Option<u32> {
        self.running.as_ref().map(Running::pid)
    }

    /// The folder that programs on the host use as their root.
    #[must_use]
    pub fn root(&self) -> &Path {
        &self.root
    }

    /// The path of its data folder outside its namespaces.
    #[must_use]
    pub fn data_folder(&self) -> PathBuf {
        self.namespaces.outside_path(&layout::backend(&self.root))
    }

    /// Starts it. It joins the cluster later; see [`Node::ready`].
    ///
    /// # Errors
    /// When the program cannot be started.
    pub fn start(&mut self) -> Result<()> {
        let program = self.namespaces.program(&self.name(), &self.program).args([
            "serve",
            "--roles-every",
            self.roles_interval,
        ]);
        self.running = Some(
            program
                .arg("--storage-dir")
                .arg(layout::backend(&self.root))
                .start()?,
        );
        Ok(())
    }

    /// Waits until it is a part of the cluster.
    ///
    /// # Errors
    /// When it ends or is not ready in time; its log is in the error.
    pub fn ready(&mut self) -> Result<()> {
        self.running()?
            .wait_for_line(" ready", DEFAULT_TIMEOUT)
            .map(drop)
    }

    /// Kills it, as in a crash (SIGKILL).
    ///
    /// # Errors
    /// When it was not running.
    pub fn kill(&mut self) -> Result<()> {
        self.running()?.kill()?;
        self.running = None;
        self.frozen = false;
        Ok(())
    }

    /// Stops it cleanly, as `snap stop` does: it hands over its role first, if another node can
    /// take it. A node that does not end is killed, as systemd does after its timeout. That happens
    /// to a frozen node, and sometimes to one that is cut off.
    ///
    /// # Errors
    /// When it was not running.
    pub fn stop(&mut self) -> Result<()> {
        if self.frozen {
            return self.kill();
        }
        self.running()?.signal(Signal::SIGTERM)?;
        if self.running()?.ended(STOP_TIMEOUT).is_err() {
            return self.kill();
        }
        self.running = None;
        Ok(())
    }

    /// Lets a node of [`super::Cluster::add_alone`] join the first node as a worker: its dqlite is
    /// stopped for good.
    ///
    /// # Errors
    /// When it was not running.
    pub fn join_as_worker(&mut self) -> Result<()> {
        layout::mark_worker(&self.root)?;
        self.stop()
    }

    /// Gives its host the address of host `number` instead of its own.
    ///
    /// # Errors
    /// When `ip` fails.
    pub fn change_address(&self, number: u8) -> Result<()> {
        let address = super::network::address(number);
        self.namespaces
            .shell(&format!(
                "ip address flush dev eth0 && ip address add {address}/24 dev eth0"
            ))
            .map(drop)
    }

    /// Freezes it (SIGSTOP): its port stays open, but it does not answer.
    ///
    /// # Errors
    /// When it was not running.
    pub fn freeze(&mut self) -> Result<()> {
        self.running()?.signal(Signal::SIGSTOP)?;
        self.frozen = true;
        Ok(())
    }

    /// Lets a frozen node continue (SIGCONT).
    ///
    /// # Errors
    /// When it was not running.
    pub fn thaw(&mut self) -> Result<()> {
        self.running()?.signal(Signal::SIGCONT)?;
        self.frozen = false;
        Ok(())
    }

    /// Whether it was started, and not stopped by the test.
    #[must_use]
    pub fn is_started(&self) -> bool {
        self.running.is_some()
    }

    /// Whether it was started and has ended by itself.
    pub fn has_died(&mut self) -> bool {
        self.running.as_mut().is_some_and(Running::has_ended)
    }

    /// Its log since the last start.
    #[must_use]
    pub fn log(&self) -> String {
        self.running.as_ref().map(Running::log).unwrap_or_default()
    }

    /// Fills the file system of its data folder completely.
    ///
    /// # Errors
    /// When there is no such folder.
    pub fn fill_disk(&self) -> Result<()> {
        let filler = layout::backend(&self.root).join("filler");
        let line = format!(
            "cat /dev/zero >{0} 2>/dev/null; test -s {0}",
            filler.display()
        );
        self.namespaces.shell(&line).map(drop)
    }

    /// Frees the space again.
    ///
    /// # Errors
    /// When it was not filled.
    pub fn empty_disk(&self) -> Result<()> {
        std::fs::remove_file(self.data_folder().join("filler"))
            .context("remove the file that fills the disk")
    }

    /// Inverts one byte in the middle of its newest closed segment. The node must not be running.
    ///
    /// # Errors
    /// When it has no closed segment.
    pub fn corrupt_segment(&self) -> Result<PathBuf> {
        let Some(newest) = self.closed_segments()?.pop() else {
            bail!("{} has no closed segment", self.name())
        };
        let file = OpenOptions::new().read(true).write(true).open(&newest)?;
        let middle = file.metadata()?.len() / 2;
        let mut byte = [0];
        file.read_exact_at(&mut byte, middle)?;
        file.write_all_at(&[!byte[0]], middle)?;
        Ok(newest)
    }

    /// Closed segments, oldest first. Their names are the first and last index.
    fn closed_segments(&self) -> Result<Vec<PathBuf>> {
        let mut found = Vec::new();
        for entry in std::fs::read_dir(self.data_folder())? {
            let path = entry?.path();
            let name = path
                .file_name()
                .and_then(|name| name.to_str())
                .unwrap_or_default();
            if name.len() == 33
                && name
                    .bytes()
                    .all(|byte| byte.is_ascii_digit() || byte == b'-')
            {
                found.push(path);
            }
        }
        found.sort();
        Ok(found)
    }

    /// The number of members in its `cluster.yaml`, which it needs to find the others after a
    /// restart. The file is written whenever roles are adjusted.
    ///
    /// # Errors
    /// When the file does not exist yet.
    pub fn known_members(&self) -> Result<usize> {
        let path = self.data_folder().join("cluster.yaml");
        let text =
            std::fs::read_to_string(&path).with_context(|| format!("read {}", path.display()))?;
        Ok(text
            .lines()
            .filter(|line| line.contains("Address:"))
            .count())
    }

    /// Replaces its certificate and key with new ones, which the others do not trust. They are used
    /// after the next start.
    ///
    /// # Errors
    /// When openssl fails.
    pub fn replace_certificate(&self) -> Result<()> {
        KeyPair::new()?.write(&self.data_folder())
    }

    /// Restores the certificate and key of the cluster.
    ///
    /// # Errors
    /// When the files cannot be written.
    pub fn restore_certificate(&self) -> Result<()> {
        KeyPair::of_cluster()?.write(&self.data_folder())
    }

    fn running(&mut self) -> Result<&mut Running> {
        let name = layout::host_name(self.number);
        self.running
            .as_mut()
            .with_context(|| format!("{name} is not running"))
    }
}
