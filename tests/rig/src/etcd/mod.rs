//! Real etcd clusters with TLS, with the files and flags of a distribution. Each member has a host
//! of its own, as in [`crate::dqlite`], with an exporter that has no configuration. Needs root.

mod host;
mod layout;

pub use host::Host;
pub use layout::Distribution;

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use tempfile::TempDir;

use crate::dqlite::network::{self, Network};
use crate::namespaces::Namespaces;
use crate::place::temporary;
use crate::process::Program;
use crate::wait::{DEFAULT_TIMEOUT, until};

/// Hosts with a member each, and clients that write constantly. Everything ends when this is
/// dropped.
#[derive(Debug)]
pub struct Cluster {
    hosts: Vec<Host>,
    network: Network,
    distribution: Distribution,
    etcdctl: PathBuf,
    folder: TempDir,
}

impl Cluster {
    /// Starts `voters` members and their exporters, and waits until the cluster commits.
    ///
    /// # Errors
    /// When etcd cannot be had, namespaces cannot be created, or a program is not ready in time.
    pub fn start(distribution: Distribution, voters: u8) -> Result<Self> {
        let folder = temporary()?;
        layout::create_certificates(folder.path())?;
        let etcdctl = Distribution::Kubeadm.etcd()?.with_file_name("etcdctl");
        let mut cluster = Self {
            hosts: Vec::new(),
            network: Network::new()?,
            distribution,
            etcdctl,
            folder,
        };
        (1..=voters).try_for_each(|_| cluster.add_host(voters, "new"))?;
        ensure!(
            cluster.commits(DEFAULT_TIMEOUT),
            "the cluster does not commit:\n{}",
            cluster.hosts[0].log()
        );
        Ok(cluster)
    }

    fn add_host(&mut self, size: u8, state: &str) -> Result<()> {
        let number = u8::try_from(self.hosts.len() + 1)?;
        let flags = self
            .distribution
            .flags(number, size, state, self.folder.path());
        self.hosts.push(Host::start(
            number,
            self.distribution,
            flags,
            self.folder.path(),
            &self.network,
        )?);
        Ok(())
    }

    /// Adds a host whose member is a learner.
    ///
    /// # Errors
    /// When the cluster does not accept it.
    pub fn add_learner(&mut self) -> Result<()> {
        let number = u8::try_from(self.hosts.len() + 1)?;
        let (name, url) = (
            self.distribution.member_name(number),
            layout::peer_url(number),
        );
        self.until_done(&format!(
            "etcdctl member list | grep -F {url} || etcdctl member add {name} --learner --peer-urls {url}"
        ))?;
        self.add_host(number, "existing")
    }

    /// Makes the learner a voter.
    ///
    /// # Errors
    /// When there is none, it is behind, or there is no quorum.
    pub fn promote(&self) -> Result<()> {
        self.shell("etcdctl member promote $(etcdctl member list | grep 'true$' | cut -d, -f1)")
            .map(drop)
    }

    /// All hosts, sorted by number.
    #[must_use]
    pub fn hosts(&self) -> &[Host] {
        &self.hosts
    }

    /// The host with a number, counted from 1.
    ///
    /// # Errors
    /// When it does not exist.
    pub fn host(&mut self, number: u8) -> Result<&mut Host> {
        self.hosts
            .get_mut(usize::from(number).wrapping_sub(1))
            .with_context(|| format!("no host {number}"))
    }

    /// Runs shell commands in which `etcdctl` asks the first member.
    ///
    /// # Errors
    /// When one fails.
    pub fn shell(&self, commands: &str) -> Result<String> {
        self.shell_at(1, commands)
    }

    fn shell_at(&self, number: u8, commands: &str) -> Result<String> {
        let folder = self.etcdctl.parent().context("etcdctl has no folder")?;
        let shell = within(self.network.namespaces(), "etcdctl", self.folder.path()).arg("sh");
        let shell = shell.env("PATH", format!("{}:/usr/bin:/bin", folder.display()));
        let shell = shell
            .env("ETCDCTL_CACERT", "ca.crt")
            .env("ETCDCTL_CERT", "client.crt")
            .env("ETCDCTL_KEY", "client.key");
        shell
            .env("ETCDCTL_ENDPOINTS", self.distribution.client_url(number))
            .args(["-ec", commands])
            .run(DEFAULT_TIMEOUT)
    }

    /// Repeats shell commands until they succeed: a member may still be starting.
    ///
    /// # Errors
    /// When they never do.
    pub fn until_done(&self, commands: &str) -> Result<()> {
        let mut last = String::new();
        let done = until(commands, DEFAULT_TIMEOUT, || {
            self.shell(commands)
                .map_err(|error| last = format!("{error:#}"))
                .ok()
        });
        done.map(drop).context(last)
    }

    /// Whether any member commits a write before `deadline`.
    #[must_use]
    pub fn commits(&self, deadline: Duration) -> bool {
        let put = |host: &Host| {
            self.shell_at(
                host.number(),
                "etcdctl --dial-timeout=1s --command-timeout=2s put check 1",
            )
            .ok()
        };
        until("a commit", deadline, || {
            self.hosts
                .iter()
                .filter(|host| host.is_started())
                .find_map(put)
        })
        .is_ok()
    }

    /// Writes until etcd raises the alarm NOSPACE.
    ///
    /// # Errors
    /// When it does not.
    pub fn fill_quota(&self) -> Result<()> {
        let put = "yes | head -c 1000000 | etcdctl put large";
        self.until_done(&format!(
            "while {put}; do :; done; etcdctl alarm list | grep NOSPACE"
        ))
    }

    /// Disconnects a host from the network, or connects it again.
    ///
    /// # Errors
    /// When there is no such host.
    pub fn set_connected(&self, number: u8, is_connected: bool) -> Result<()> {
        if is_connected {
            self.network.connect(number)
        } else {
            self.network.disconnect(number)
        }
    }

    /// Drops all packets from host `from` to host `to`, or ends that.
    ///
    /// # Errors
    /// When there is no host `from`.
    pub fn set_blocked(&mut self, from: u8, to: u8, is_blocked: bool) -> Result<()> {
        [to, layout::peer_number(to)]
            .into_iter()
            .try_for_each(|to| self.set_address_blocked(from, to, is_blocked))
    }

    /// Blocks the traffic between a member and the other members, or ends that. Clients and
    /// exporters still reach all.
    ///
    /// # Errors
    /// When there is no such host.
    pub fn set_peers_blocked(&mut self, number: u8, is_blocked: bool) -> Result<()> {
        for other in (1..=u8::try_from(self.hosts.len())?).filter(|other| *other != number) {
            self.set_address_blocked(number, layout::peer_number(other), is_blocked)?;
            self.set_address_blocked(other, layout::peer_number(number), is_blocked)?;
        }
        Ok(())
    }

    fn set_address_blocked(&mut self, from: u8, to: u8, is_blocked: bool) -> Result<()> {
        let host = self.host(from)?.namespaces();
        if is_blocked {
            network::block(host, to)
        } else {
            network::unblock(host, to)
        }
    }
}

/// Runs its arguments in a folder. Entering a mount namespace changes to the root folder.
fn within(namespaces: &Namespaces, name: &str, folder: &Path) -> Program {
    namespaces.program(name, "env").arg("--chdir").arg(folder)
}
