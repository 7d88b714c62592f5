//! A host with a member of etcd, an exporter, and a client that writes twice a second.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result};
use nix::sys::signal::Signal;

use super::layout::{self, Distribution};
use super::within;
use crate::chain::Page;
use crate::dqlite::network::{self, Network};
use crate::namespaces::Namespaces;
use crate::place::program;
use crate::port_forward::PortForward;
use crate::process::{Program, Running};
use crate::wait::DEFAULT_TIMEOUT;

/// The port of the package.
const PORT: u16 = 19134;

/// After this time a member that does not end is killed, as systemd and the kubelet do.
const STOP_TIMEOUT: Duration = Duration::from_secs(20);

/// A host. Its programs end before its namespaces.
#[derive(Debug)]
pub struct Host {
    number: u8,
    etcd: PathBuf,
    flags: Vec<String>,
    root: PathBuf,
    member: Option<Running>,
    is_frozen: bool,
    exporter: Option<Running>,
    _writer: Running,
    port_forward: PortForward,
    namespaces: Namespaces,
}

impl Host {
    pub(super) fn start(
        number: u8,
        distribution: Distribution,
        flags: Vec<String>,
        folder: &Path,
        network: &Network,
    ) -> Result<Self> {
        let name = format!("pi-{number}");
        let (namespaces, root) = (Namespaces::new(&name)?, folder.join(name));
        network.add_host(number, &namespaces)?;
        namespaces.shell(&format!(
            "ip address add {}/24 dev eth0",
            network::address(layout::peer_number(number))
        ))?;
        distribution.create(number, &root, folder)?;
        let options = "--silent --rate 2/s --max-time 1 --noproxy * --cacert ca.crt --cert client.crt --key client.key";
        let writer = within(&namespaces, "writer", folder)
            .arg("curl")
            .args(options.split(' '));
        let put = format!("{}/v3/kv/put?[1-1000000]", distribution.gateway());
        let mut host = Self {
            _writer: writer
                .args(["--data", r#"{"key":"YQ==","value":"YQ=="}"#, &put])
                .start()?,
            port_forward: PortForward::start(&namespaces, PORT)?,
            etcd: distribution.etcd()?,
            member: None,
            is_frozen: false,
            exporter: None,
            number,
            flags,
            root,
            namespaces,
        };
        host.start_member()?;
        host.restart_exporter()?;
        Ok(host)
    }

    /// Its number, from 1.
    #[must_use]
    pub fn number(&self) -> u8 {
        self.number
    }

    pub(super) fn namespaces(&self) -> &Namespaces {
        &self.namespaces
    }

    /// The folder that the exporter uses as its root.
    #[must_use]
    pub fn root(&self) -> &Path {
        &self.root
    }

    /// Starts its member.
    ///
    /// # Errors
    /// When the program cannot be started.
    pub fn start_member(&mut self) -> Result<()> {
        self.member = Some(
            self.namespaces
                .program("etcd", &self.etcd)
                .args(&self.flags)
                .start()?,
        );
        Ok(())
    }

    /// Kills its member, or stops it cleanly. A frozen one is killed.
    ///
    /// # Errors
    /// When it was not running.
    pub fn stop_member(&mut self, is_crash: bool) -> Result<()> {
        let mut member = self.member.take().context("the member is not running")?;
        if std::mem::take(&mut self.is_frozen) || is_crash {
            member.kill()
        } else {
            member
                .terminate(STOP_TIMEOUT)
                .map(drop)
                .or_else(|_| member.kill())
        }
    }

    /// Freezes its member, or lets it continue.
    ///
    /// # Errors
    /// When it was not running.
    pub fn set_frozen(&mut self, is_frozen: bool) -> Result<()> {
        self.is_frozen = is_frozen;
        let member = self.member.as_ref().context("the member is not running")?;
        member.signal(if is_frozen {
            Signal::SIGSTOP
        } else {
            Signal::SIGCONT
        })
    }

    /// Whether its member was started, and not stopped by the test.
    #[must_use]
    pub fn is_started(&self) -> bool {
        self.member.is_some()
    }

    /// Whether its member has ended by itself.
    pub fn has_died(&mut self) -> bool {
        self.member.as_mut().is_some_and(Running::has_ended)
    }

    /// The log of its member since the last start.
    #[must_use]
    pub fn log(&self) -> String {
        self.member.as_ref().map(Running::log).unwrap_or_default()
    }

    /// The exporter with the flags for this host, after the variables and command in `wrapper`.
    ///
    /// # Errors
    /// When it cannot be built.
    pub fn exporter(&self, wrapper: &[&str]) -> Result<Program> {
        let wrapper = within(&self.namespaces, "exporter", &self.root).args(wrapper);
        let flags = ["--config", "exporter.yml", "--root"];
        Ok(wrapper
            .arg(program("gjallarhorn-exporter")?)
            .args(flags)
            .arg(&self.root))
    }

    /// Starts its exporter again. It keeps its state file.
    ///
    /// # Errors
    /// When it does not stop, or does not answer afterwards.
    pub fn restart_exporter(&mut self) -> Result<()> {
        self.exporter
            .take()
            .map(|mut exporter| exporter.terminate(DEFAULT_TIMEOUT))
            .transpose()?;
        let address = format!("--web.listen-address=0.0.0.0:{PORT}");
        let mut exporter = self
            .exporter(&[])?
            .args([
                "serve",
                "--role",
                "quorum",
                "--state-dir",
                "state",
                &address,
            ])
            .start()?;
        exporter.wait_for_http(
            &format!("http://127.0.0.1:{}/-/ready", self.port()),
            200,
            DEFAULT_TIMEOUT,
        )?;
        self.exporter = Some(exporter);
        Ok(())
    }

    /// The port on this machine that is forwarded to its exporter.
    #[must_use]
    pub fn port(&self) -> u16 {
        self.port_forward.port()
    }

    /// The metrics of its exporter.
    ///
    /// # Errors
    /// When it does not answer.
    pub fn page(&self) -> Result<Page> {
        Page::scrape(self.port())
    }
}
