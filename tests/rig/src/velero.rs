//! A real Velero with its object store. Its cluster has no nodes, so it backs up objects but no
//! files of volumes.

use std::time::Duration;

use anyhow::{Context as _, Result};

use crate::kubernetes::ApiServer;
use crate::minio::{ADMINISTRATOR, Minio};
use crate::place::{checkout, free_port};
use crate::process::{Program, Running};
use crate::wait::{DEFAULT_TIMEOUT, until};

const SCRIPT: &str = "tests/rig/peers/velero.sh";
/// The first run builds the program.
const BUILD: Duration = Duration::from_secs(3600);

/// A running Velero server on loopback; it stops when dropped.
#[derive(Debug)]
pub struct Velero {
    server: Running,
    _controllers: Running,
    /// Where its backups are.
    pub store: Minio,
    /// The cluster that it backs up.
    pub cluster: ApiServer,
}

impl Velero {
    /// Starts it and waits until it can use its object store.
    ///
    /// # Errors
    /// When the programs cannot be had or do not get ready.
    pub fn start() -> Result<Self> {
        let (cluster, store) = (ApiServer::start()?, Minio::start()?);
        let controllers = cluster.start_controllers()?;
        cluster.define_backups()?;
        // To restore a pod, Velero looks at its own Deployment.
        cluster.shell(
            "kubectl create namespace velero\nkubectl -n velero create deployment velero --image=velero --replicas=0",
        )?;
        store.shell("mc mb minio/velero")?;
        let server = start_server(&cluster)?;
        let velero = Self {
            server,
            _controllers: controllers,
            store,
            cluster,
        };
        velero.shell(&format!(
            "velero backup-location create default --default --validation-frequency 10s --provider aws --bucket velero \
             --config region=minio,s3ForcePathStyle=true,s3Url={}",
            velero.store.url()
        ))?;
        until("the object store to be available", DEFAULT_TIMEOUT, || {
            velero
                .shell("velero backup-location get")
                .ok()?
                .contains("Available")
                .then_some(())
        })
        .with_context(|| format!("output of the server:\n{}", velero.server.log()))?;
        Ok(velero)
    }

    /// Runs shell commands as the administrator of the cluster does, with `velero` and `kubectl`,
    /// and returns their output.
    ///
    /// # Errors
    /// When one fails, with the output.
    pub fn shell(&self, commands: &str) -> Result<String> {
        let script = checkout().join(SCRIPT);
        self.cluster.shell(&format!(
            "velero() {{ '{}' \"$@\"; }}\n{commands}",
            script.display()
        ))
    }
}

fn start_server(cluster: &ApiServer) -> Result<Running> {
    let credentials = cluster.folder().join("aws");
    let (user, password) = ADMINISTRATOR;
    std::fs::write(
        &credentials,
        format!("[default]\naws_access_key_id={user}\naws_secret_access_key={password}\n"),
    )?;
    let server =
        Program::new("velero", checkout().join(SCRIPT)).args(["server", "--profiler-address="]);
    let server = server.arg(format!("--metrics-address=127.0.0.1:{}", free_port()?));
    let server = server
        .env("KUBECONFIG", cluster.kubeconfig())
        .env("AWS_SHARED_CREDENTIALS_FILE", credentials);
    let mut server = server.env("TMPDIR", cluster.folder()).start()?;
    server.wait_for_line("Server starting", BUILD)?;
    Ok(server)
}
