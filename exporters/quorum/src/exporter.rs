//! The interface of the role for the program. `exporters/exporter/src/registry.rs` lists
//! [`QuorumExporter`].

use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;

use gjallarhorn_metrics::Definition;
use gjallarhorn_service::exporter::Exporter;
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::http::{Reply, Request};
use gjallarhorn_service::results::Results;
use gjallarhorn_service::role::{Poll, Role};
use gjallarhorn_service::secret::environment;
use gjallarhorn_service::setup::Right;
use gjallarhorn_service::{Failure, FailureKind, Timestamp};

use crate::config::Config;
use crate::explain;
use crate::families::TABLE;
use crate::model::NodeKind;
use crate::role::{Quorum, polls};
use crate::source::etcd::access::Settings;
use crate::source::identity::IdentityFiles;
use crate::source::microk8s::Microk8s;
use crate::source::peer_exporters::Discovery;

/// The role `quorum`, for the list of roles.
#[derive(Clone, Copy, Debug)]
pub struct QuorumExporter;

impl Exporter for QuorumExporter {
    type Config = Config;

    const ABOUT: &str =
        "Whether the MicroK8s cluster survives one more failure, and which node is safe to stop.";
    const PORT: u16 = crate::config::PORT;
    const TABLE: &[&Definition] = TABLE;

    /// Describes the MicroK8s or etcd on the machine below `root`.
    ///
    /// # Errors
    /// `absent` if there is none; `denied` with the command that grants it.
    fn look(config: &Config, root: &Path) -> Result<String, Failure> {
        let microk8s = Microk8s::new(root);
        if let Err(failure) = microk8s.check_installed() {
            return if failure.is_absent() {
                look_for_etcd(config, root)
            } else {
                Err(failure)
            };
        }
        let version = microk8s
            .snap()
            .map_or_else(|_| "of unknown version".to_owned(), |snap| snap.version);
        match NodeKind::of(microk8s.locks().ok().as_ref()) {
            NodeKind::Dqlite => {}
            NodeKind::Worker => return Ok(format!("MicroK8s {version}, a worker")),
            NodeKind::Etcd => return Ok(format!("MicroK8s {version} with etcd")),
        }
        let info = microk8s.info()?;
        Ok(
            match microk8s.cluster_yaml().map(|file| file.members.len()) {
                Ok(count) => format!(
                    "MicroK8s {version}, member {} of a cluster of {count}",
                    info.address
                ),
                Err(_) => format!("MicroK8s {version}, member {}", info.address),
            },
        )
    }

    /// The role, ready to run. Its state file is in the folder `state`.
    ///
    /// # Errors
    /// A state file of a newer version of the exporter.
    fn build(
        config: &Config,
        root: &Path,
        state: &Path,
        health: &Health,
    ) -> Result<Arc<dyn Role>, Failure> {
        Ok(Arc::new(Quorum::new(config, root, state, health)?))
    }

    fn rights(config: &Config, root: &Path) -> Vec<Right> {
        crate::setup::rights(config, root)
    }
}

/// The files of k3s and kubeadm are closed to this user until `setup` has run, and may be those of
/// a k3s without etcd. That is no reason to run the role and raise an alarm.
fn look_for_etcd(config: &Config, root: &Path) -> Result<String, Failure> {
    match Settings::find(config.etcd.as_ref(), root, &environment) {
        Ok(_) if config.etcd.is_some() => Ok("etcd, as configured".to_owned()),
        Ok(settings) => Ok(format!("{} with etcd", settings.name)),
        Err(failure) if config.etcd.is_some() => {
            Err(
                Failure::new(FailureKind::Refused, "read", "the files of `etcd`")
                    .because(chain(&failure)),
            )
        }
        Err(failure) if failure.kind == FailureKind::Denied => {
            Err(
                Failure::new(FailureKind::Absent, "find", "MicroK8s or etcd")
                    .because(chain(&failure)),
            )
        }
        Err(failure) if failure.is_absent() => {
            Err(Failure::new(failure.kind, "find", "MicroK8s or etcd"))
        }
        Err(failure) => Err(failure),
    }
}

/// The JSON response of the exporter at `address` to the query of `safe-to-stop`, which is signed
/// with the cluster's key below `root`. So that exporter may use TLS and passwords. `None` if the
/// key cannot be read, or if there is no response. Blocks.
#[must_use]
pub fn ask_as_member(
    config: &Config,
    root: &Path,
    address: SocketAddr,
    query: &str,
) -> Option<Vec<u8>> {
    let microk8s = Microk8s::configured(config, root);
    let mut discovery = Discovery::new(10 * config.deadline.get()).ok()?;
    discovery.set_secret(
        IdentityFiles::new(&microk8s.backend())
            .current()
            .ok()?
            .secret
            .clone(),
    );
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .ok()?;
    runtime.block_on(discovery.ask(&address.ip().to_string(), address.port(), query))
}

impl Role for Quorum {
    fn table(&self) -> &'static [&'static Definition] {
        TABLE
    }

    fn results(&self) -> &Results {
        &self.shared.results
    }

    fn polls(self: Arc<Self>) -> Vec<Poll> {
        polls::all(&self.shared)
    }

    fn explain(&self, now: Timestamp) -> String {
        explain::text(&self.shared, now)
    }

    fn answer(&self, request: &Request, now: Timestamp) -> Option<Reply> {
        self.shared.answer(&request.head, now)
    }
}
