//! Controls and observes the cluster through the official Go client, so that a bug in our own
//! client cannot hide.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result};
use serde::Deserialize;

use super::layout::{KeyPair, PORT};
use super::network::address;
use crate::namespaces::Namespaces;
use crate::place::checkout;
use crate::process::{Program, Running};
use crate::wait::DEFAULT_TIMEOUT;

/// The build takes a minute with the system's Go and dqlite, and five with those of another Debian
/// release.
const BUILD_TIMEOUT: Duration = Duration::from_secs(1800);

/// The timeout for the answer of one node.
const ANSWER_TIMEOUT: &str = "3s";

/// An entry of a member list.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Member {
    /// Its id, which may be above 2^53.
    #[serde(rename = "ID")]
    pub id: u64,
    /// Its address and port.
    #[serde(rename = "Address")]
    pub address: String,
    /// Its role.
    #[serde(rename = "Role")]
    pub role: Role,
}

/// The role of a member (go-dqlite, client/protocol).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "u8")]
pub enum Role {
    /// Votes and stores the log.
    Voter,
    /// Stores the log and can be promoted.
    StandBy,
    /// Does neither.
    Spare,
}

impl TryFrom<u8> for Role {
    type Error = String;

    fn try_from(code: u8) -> Result<Self, String> {
        [Self::Voter, Self::StandBy, Self::Spare]
            .get(usize::from(code))
            .copied()
            .ok_or(format!("no role {code}"))
    }
}

/// The answer of one node.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Answer {
    /// The node's address.
    pub asked: String,
    /// Why it did not answer; empty if it did.
    #[serde(default)]
    pub error: String,
    /// The address of the leader that it names; empty if it names none.
    pub leader: String,
    /// Its member list.
    #[serde(default, deserialize_with = "null_is_empty")]
    pub members: Vec<Member>,
}

impl Answer {
    /// Whether the node names itself as the leader.
    #[must_use]
    pub fn leads(&self) -> bool {
        self.error.is_empty() && self.leader == self.asked
    }

    /// The number of the node.
    #[must_use]
    pub fn number(&self) -> Option<u8> {
        self.asked
            .rsplit_once(':')?
            .0
            .rsplit_once('.')?
            .1
            .parse()
            .ok()
    }
}

fn null_is_empty<'de, D: serde::Deserializer<'de>>(from: D) -> Result<Vec<Member>, D::Error> {
    Ok(Option::<Vec<Member>>::deserialize(from)?.unwrap_or_default())
}

/// The path of the node's program, which is built if necessary. `GJALLARHORN_DQLITE=trixie` uses
/// the dqlite of Debian 13.
pub(super) fn program() -> Result<PathBuf> {
    let suite = std::env::var_os("GJALLARHORN_DQLITE").unwrap_or_else(|| "host".into());
    let build = Program::new("build.sh", checkout().join("tests/rig/dqlite/build.sh")).arg(suite);
    let log = build.run(BUILD_TIMEOUT)?;
    Ok(PathBuf::from(log.trim().lines().last().unwrap_or_default()))
}

/// The Go client, with the cluster's certificate and the addresses of all nodes.
#[derive(Debug)]
pub(super) struct Client {
    program: PathBuf,
    certificates: PathBuf,
    nodes: Vec<String>,
}

impl Client {
    /// A client without nodes. It keeps a copy of the certificate and key below `folder`.
    pub(super) fn new(program: &Path, key_pair: &KeyPair, folder: &Path) -> Result<Self> {
        let certificates = folder.join("client");
        std::fs::create_dir_all(&certificates)?;
        key_pair.write(&certificates)?;
        Ok(Self {
            program: program.to_path_buf(),
            certificates,
            nodes: Vec::new(),
        })
    }

    /// Sets the addresses of nodes 1 to `size`.
    pub(super) fn set_size(&mut self, size: u8) {
        self.nodes = (1..=size).map(address_and_port).collect();
    }

    /// The same client for a node that has not joined. It must run on that node's host.
    pub(super) fn alone(self) -> Self {
        Self {
            nodes: vec![format!("127.0.0.1:{PORT}")],
            ..self
        }
    }

    /// The command that [`Client::answers`] runs.
    pub(super) fn status_command(&self) -> Vec<String> {
        let program = [&self.program, &self.certificates].map(|path| path.display().to_string());
        let command = [
            &program[0],
            "status",
            "--deadline",
            ANSWER_TIMEOUT,
            "--certs",
            &program[1],
        ]
        .map(str::to_owned);
        command
            .into_iter()
            .chain(self.nodes.iter().cloned())
            .collect()
    }

    fn command(&self, network: &Namespaces, verb: &str) -> Program {
        network
            .program("dqnode", &self.program)
            .args([verb, "--certs"])
            .arg(&self.certificates)
    }

    /// Whether one row is committed before `deadline`.
    pub(super) fn commits(&self, network: &Namespaces, deadline: Duration) -> Result<bool> {
        let limit = format!("{}s", deadline.as_secs());
        let program = self
            .command(network, "commit")
            .args(["--deadline", &limit])
            .args(&self.nodes);
        let mut running = program.start()?;
        let status = running.ended(deadline + DEFAULT_TIMEOUT)?;
        let log = running.log();
        anyhow::ensure!(
            status.success() || log.contains("not committed"),
            "dqnode commit: {status}:\n{log}"
        );
        Ok(status.success())
    }

    pub(super) fn burst(&self, network: &Namespaces) -> Result<()> {
        let program = self.command(network, "commit").args([
            "--deadline",
            "60s",
            "--count",
            "48",
            "--bytes",
            "524288",
        ]);
        program.args(&self.nodes).run(DEFAULT_TIMEOUT * 2).map(drop)
    }

    /// Writes a row every 200 ms until it is dropped.
    pub(super) fn writer(&self, network: &Namespaces, every: &str) -> Result<Running> {
        let program = self.command(network, "write").args(["--every", every]);
        program.args(&self.nodes).start()
    }

    pub(super) fn answers(&self, network: &Namespaces) -> Result<Vec<Answer>> {
        let printed = self
            .command(network, "status")
            .args(["--deadline", ANSWER_TIMEOUT])
            .args(&self.nodes)
            .run(DEFAULT_TIMEOUT)?;
        let lines = printed.lines().filter(|line| line.starts_with('{'));
        lines
            .map(|line| serde_json::from_str(line).with_context(|| line.to_owned()))
            .collect()
    }

    pub(super) fn remove(&self, network: &Namespaces, number: u8) -> Result<()> {
        self.command(network, "remove")
            .args(["--member", &address_and_port(number)])
            .args(&self.nodes)
            .run(DEFAULT_TIMEOUT)
            .map(drop)
    }

    pub(super) fn add(&self, network: &Namespaces, number: u8) -> Result<()> {
        self.command(network, "add")
            .args(["--member", &address_and_port(number)])
            .args(&self.nodes)
            .run(DEFAULT_TIMEOUT)
            .map(drop)
    }
}

fn address_and_port(number: u8) -> String {
    format!("{}:{PORT}", address(number))
}
