//! Gjallarhorn's exporter on a host of the cluster.

use std::ffi::OsString;
use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result};
use tempfile::TempDir;

use super::Cluster;
use super::node::Node;
use crate::chain::Page;
use crate::place::{program, temporary};
use crate::port_forward::PortForward;
use crate::process::{Program, Running};
use crate::wait::DEFAULT_TIMEOUT;

/// How an exporter is installed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Installation {
    /// As the package does it: without a configuration, on port 19134.
    Package,
    /// The same with the roles `node` and `host` too.
    PackageWithNodeRole,
    /// The package with a `web.yaml` as in `docs/tls.md`: a certificate of its own for the host's
    /// name, and a user.
    PackageWithTls,
    /// As the chart does it: on port 19137, which its configuration names.
    Chart,
}

impl Installation {
    fn port(self) -> u16 {
        if self == Installation::Chart {
            19137
        } else {
            19134
        }
    }

    fn write(self, folder: &Path, host: &str) -> Result<()> {
        let config = if self == Installation::Chart {
            "quorum: {exporters: {port: 19137}}\n"
        } else {
            "{}\n"
        };
        std::fs::write(folder.join("exporter.yml"), config)?;
        if self == Installation::PackageWithTls {
            let options = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out cert.pem -subj";
            let openssl = Program::new("openssl", "openssl")
                .args(options.split(' '))
                .arg(format!("/CN={host}"));
            openssl.within(folder).run(DEFAULT_TIMEOUT)?;
            let tls = "tls_server_config: {cert_file: cert.pem, key_file: key.pem}";
            std::fs::write(
                folder.join(WEB_CONFIG),
                format!("{tls}\nbasic_auth_users: {{prometheus: '{HASH}'}}\n"),
            )?;
        }
        Ok(())
    }
}

/// The file of `--web.config.file`, if there is one.
const WEB_CONFIG: &str = "web.yaml";
/// The hash of a password that no test knows.
const HASH: &str = "$2b$10$IvI0hG4e6OgPDYVPb8nqUuNPoQaCk2RIkVOoW6GY6jmM/7Gm52Tl6";

/// Longer than any timeout of the exporter itself.
const COMMAND_TIMEOUT: Duration = Duration::from_secs(60);

/// The file that the fake `microk8s start` creates.
const START_REQUESTED: &str = "start-requested";

/// A running exporter with the role `quorum`.
#[derive(Debug)]
pub struct HostExporter {
    number: u8,
    host: String,
    installation: Installation,
    port_forward: PortForward,
    running: Running,
    program: PathBuf,
    folder: TempDir,
}

impl HostExporter {
    /// Starts an exporter on each host of a cluster, as the package installs it.
    ///
    /// # Errors
    /// When the exporter cannot be built or does not answer; its log is in the error.
    pub fn all(cluster: &Cluster) -> Result<Vec<Self>> {
        cluster
            .nodes()
            .iter()
            .map(|node| Self::start(node, Installation::Package))
            .collect()
    }

    /// Starts an exporter on one host.
    ///
    /// # Errors
    /// Those of [`HostExporter::all`].
    pub fn start(node: &Node, installation: Installation) -> Result<Self> {
        let folder = temporary()?;
        installation.write(folder.path(), &node.name())?;
        let program = program("gjallarhorn-exporter")?;
        let port_forward = PortForward::start(node.namespaces(), installation.port())?;
        let running = serve(node, &program, folder.path(), installation, &port_forward)?;
        Ok(Self {
            number: node.number(),
            host: node.name(),
            installation,
            port_forward,
            running,
            program,
            folder,
        })
    }

    /// Restarts the exporter. It keeps its state file.
    ///
    /// # Errors
    /// When it does not stop, or does not answer afterwards; its log is in the error.
    pub fn restart(&mut self, cluster: &Cluster) -> Result<()> {
        self.running.terminate(DEFAULT_TIMEOUT)?;
        self.serve(cluster)
    }

    fn serve(&mut self, cluster: &Cluster) -> Result<()> {
        self.running = serve(
            self.node(cluster)?,
            &self.program,
            self.folder.path(),
            self.installation,
            &self.port_forward,
        )?;
        Ok(())
    }

    /// Restarts it without its state file, so that it forgets the stops that it has approved.
    ///
    /// # Errors
    /// Those of [`HostExporter::restart`].
    pub fn restart_without_state(&mut self, cluster: &Cluster) -> Result<()> {
        self.running.terminate(DEFAULT_TIMEOUT)?;
        std::fs::remove_file(self.folder.path().join("quorum.yaml"))?;
        self.serve(cluster)
    }

    /// Restarts it as another release.
    ///
    /// # Errors
    /// Those of [`HostExporter::restart`].
    pub fn restart_as(&mut self, program: PathBuf, cluster: &Cluster) -> Result<()> {
        self.program = program;
        self.restart(cluster)
    }

    /// Its state folder.
    #[must_use]
    pub fn state(&self) -> &Path {
        self.folder.path()
    }

    fn node<'a>(&self, cluster: &'a Cluster) -> Result<&'a Node> {
        cluster
            .nodes()
            .iter()
            .find(|node| node.number() == self.number)
            .context("its host does not exist")
    }

    /// The number of its node.
    #[must_use]
    pub fn number(&self) -> u8 {
        self.number
    }

    /// The name of its host.
    #[must_use]
    pub fn host(&self) -> &str {
        &self.host
    }

    /// The port on this machine that is forwarded to it.
    #[must_use]
    pub fn port(&self) -> u16 {
        self.port_forward.port()
    }

    /// The process id of the exporter.
    #[must_use]
    pub fn pid(&self) -> u32 {
        self.running.pid()
    }

    /// Scrapes its metrics.
    ///
    /// # Errors
    /// When it does not answer.
    pub fn page(&self) -> Result<Page> {
        Page::scrape(self.port())
    }

    /// Its log so far.
    #[must_use]
    pub fn log(&self) -> String {
        self.running.log()
    }

    /// Runs shell commands on its host as a person would, and starts the node if they contain
    /// `microk8s start`. Returns the exit code and the output.
    ///
    /// # Errors
    /// When it does not end, or was ended by a signal.
    pub fn run_commands(&self, cluster: &mut Cluster, commands: &str) -> Result<(i32, String)> {
        let result = finish(self.start_commands(cluster, commands)?)?;
        let requested = self.folder.path().join(START_REQUESTED);
        if requested.exists() {
            std::fs::remove_file(requested)?;
            cluster.node(self.number)?.start()?;
        }
        Ok(result)
    }

    /// Starts shell commands on its host.
    ///
    /// # Errors
    /// When the shell cannot be started.
    pub fn start_commands(&self, cluster: &Cluster, commands: &str) -> Result<Running> {
        let (folder, node) = (self.folder.path(), self.node(cluster)?);
        let mut flags = flags(node, folder).to_vec();
        // With another root than `/`, only this makes a command ask the running service.
        flags.push(format!("--web.listen-address=:{}", self.installation.port()).into());
        let flags: Vec<_> = flags.iter().map(|flag| flag.to_string_lossy()).collect();
        let bin = create_commands(
            folder,
            &format!("{} {}", self.program.display(), flags.join(" ")),
        )?;
        let path = format!("{}:/usr/bin:/bin", bin.display());
        node.namespaces()
            .program("commands", "sh")
            .env("PATH", path)
            .args(["-ec", commands])
            .start()
    }

    /// Runs a command of the exporter on its host. Returns the exit code and the output.
    ///
    /// # Errors
    /// When it does not end, or was ended by a signal.
    pub fn command(&self, cluster: &Cluster, arguments: &[&str]) -> Result<(i32, String)> {
        run(exporter(self.node(cluster)?, &self.program, self.folder.path()).args(arguments))
    }

    /// Runs a command of the exporter that asks the running service. Returns the exit code and the
    /// output.
    ///
    /// # Errors
    /// When it does not end, or was ended by a signal.
    pub fn command_to_service(&self, arguments: &[&str]) -> Result<(i32, String)> {
        let address = format!("--web.listen-address=127.0.0.1:{}", self.port());
        run(Program::new("exporter", &self.program)
            .args(arguments)
            .arg(address))
    }
}

/// Starts the exporter on its host and waits until it is ready.
fn serve(
    node: &Node,
    program: &Path,
    folder: &Path,
    how: Installation,
    port_forward: &PortForward,
) -> Result<Running> {
    let address = format!("0.0.0.0:{}", how.port());
    let roles: &[&str] = match how {
        Installation::PackageWithNodeRole => &["--role=node", "--role=host"],
        _ => &[],
    };
    let serve = exporter(node, program, folder).args(roles).args([
        "serve",
        "--web.listen-address",
        &address,
    ]);
    // A port with TLS answers 400 to plain HTTP.
    let (serve, status) = match how {
        Installation::PackageWithTls => (
            serve.arg("--web.config.file").arg(folder.join(WEB_CONFIG)),
            400,
        ),
        Installation::Package | Installation::PackageWithNodeRole | Installation::Chart => {
            (serve, 200)
        }
    };
    let mut running = serve.start()?;
    running.wait_for_http(
        &format!("http://127.0.0.1:{}/-/ready", port_forward.port()),
        status,
        DEFAULT_TIMEOUT,
    )?;
    Ok(running)
}

/// Creates a folder with the commands that a person has on the host: a fake `microk8s`, and the
/// exporter with the flags for this host.
fn create_commands(folder: &Path, exporter: &str) -> Result<PathBuf> {
    let bin = folder.join("bin");
    std::fs::create_dir_all(&bin)?;
    let microk8s = format!(
        "[ \"$*\" = start ] && touch {}",
        folder.join(START_REQUESTED).display()
    );
    for (name, line) in [
        ("microk8s", microk8s),
        ("gjallarhorn-exporter", format!("exec {exporter} \"$@\"")),
    ] {
        let path = bin.join(name);
        std::fs::write(&path, format!("#!/bin/sh\n{line}\n"))?;
        std::fs::set_permissions(&path, Permissions::from_mode(0o755))?;
    }
    Ok(bin)
}

/// Runs a program. Returns its exit code and its output.
fn run(program: Program) -> Result<(i32, String)> {
    finish(program.start()?)
}

fn finish(mut running: Running) -> Result<(i32, String)> {
    let status = running.ended(COMMAND_TIMEOUT)?;
    let log = running.log();
    let code = status
        .code()
        .with_context(|| format!("ended with {status}:\n{log}"))?;
    Ok((code, log))
}

/// The exporter program on the host of `node`.
fn exporter(node: &Node, program: &Path, folder: &Path) -> Program {
    node.namespaces()
        .program("exporter", program)
        .args(flags(node, folder))
}

/// The flags of the exporter: the host's files are its root.
fn flags(node: &Node, folder: &Path) -> [OsString; 8] {
    let config = folder.join("exporter.yml");
    let flags = [
        "--role",
        "quorum",
        "--root",
        "",
        "--config",
        "",
        "--state-dir",
        "",
    ];
    let mut flags = flags.map(OsString::from);
    (flags[3], flags[5], flags[7]) = (node.root().into(), config.into(), folder.into());
    flags
}
