//! A real API server of Kubernetes with its etcd. No controller changes what a test writes, unless
//! the test starts them.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Result;
use serde_json::json;
use tempfile::TempDir;

use crate::place::{checkout, free_port, temporary};
use crate::process::{Program, Running};
use crate::wait::{DEFAULT_TIMEOUT, until};

/// The first run downloads the programs, and a busy machine needs minutes to start them.
const DOWNLOAD: Duration = Duration::from_secs(600);
/// Who may do everything, as `--token-auth-file` names it.
const ADMINISTRATOR: &str = "admin-token,admin,admin,system:masters\n";
/// The API server accepts objects of a new kind a moment after its definition.
const DEFINED: &str = "kubectl wait --for condition=established --timeout=60s crd --all";

/// A running API server on loopback; it stops when dropped.
#[derive(Debug)]
pub struct ApiServer {
    _server: Running,
    _etcd: Running,
    folder: TempDir,
    port: u16,
}

impl ApiServer {
    /// Starts it and waits until it is ready.
    ///
    /// # Errors
    /// When the programs cannot be had or do not get ready.
    pub fn start() -> Result<Self> {
        Self::start_with(|_| Ok(Vec::new()))
    }

    /// The same with further flags. `prepare` returns them, and may write files into the server's
    /// folder.
    ///
    /// # Errors
    /// Those of [`ApiServer::start`] and of `prepare`.
    pub fn start_with(prepare: impl FnOnce(&Path) -> Result<Vec<String>>) -> Result<Self> {
        let folder = temporary()?;
        let flags = prepare(folder.path())?;
        let port = free_port()?;
        let (etcd, store) = start_etcd(folder.path())?;
        let server = start_server(folder.path(), port, &store, &flags)?;
        let started = Self {
            _server: server,
            _etcd: etcd,
            folder,
            port,
        };
        std::fs::write(started.kubeconfig(), kubeconfig(started.folder(), port))?;
        until("the API server to be ready", DOWNLOAD, || {
            started.shell("kubectl get --raw /readyz").ok()
        })?;
        Ok(started)
    }

    /// The folder in which commands run, removed with the server.
    #[must_use]
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Its port on loopback.
    #[must_use]
    pub fn port(&self) -> u16 {
        self.port
    }

    /// The kubeconfig of the administrator.
    #[must_use]
    pub fn kubeconfig(&self) -> PathBuf {
        self.folder().join("admin")
    }

    /// Starts the controllers. They make a service account in each namespace, and delete a
    /// namespace with everything in it.
    ///
    /// # Errors
    /// When the program cannot be had or does not get ready.
    pub fn start_controllers(&self) -> Result<Running> {
        let controllers =
            program("kube-controller-manager").args(["--leader-elect=false", "--secure-port=0"]);
        let mut controllers = controllers
            .arg("--kubeconfig")
            .arg(self.kubeconfig())
            .start()?;
        controllers.wait_for_line("all resource monitors have synced", DEFAULT_TIMEOUT)?;
        Ok(controllers)
    }

    /// A program that finds this server as it would in a pod, with the rights of the administrator.
    #[must_use]
    pub fn like_a_pod(&self, name: &str, path: &str) -> Program {
        let script = "mount -t tmpfs tmpfs /run && account=/run/secrets/kubernetes.io/serviceaccount && mkdir -p $account &&
                      cp certificates/apiserver.crt $account/ca.crt && printf admin-token >$account/token && exec \"$0\" \"$@\"";
        let program = Program::new(name, "unshare")
            .args(["--mount", "sh", "-c", script, path])
            .within(self.folder());
        program
            .env("KUBERNETES_SERVICE_HOST", "127.0.0.1")
            .env("KUBERNETES_SERVICE_PORT", self.port.to_string())
    }

    /// Runs shell commands as the administrator of the cluster does, and returns their output.
    ///
    /// # Errors
    /// When one fails, with the output.
    pub fn shell(&self, commands: &str) -> Result<String> {
        let kubectl = format!(
            "kubectl() {{ '{}' kubectl \"$@\"; }}\n",
            checkout().join(CONDA).display()
        );
        let shell = Program::new("kubectl", "bash").args(["-euc", &(kubectl + commands)]);
        shell
            .env("KUBECONFIG", self.kubeconfig())
            .within(self.folder())
            .run(DOWNLOAD)
    }

    /// Creates or changes objects, written as YAML.
    ///
    /// # Errors
    /// When the API server refuses one, with its reason.
    pub fn apply(&self, objects: &str) -> Result<()> {
        std::fs::write(self.folder().join("objects.yaml"), objects)?;
        self.shell("kubectl apply --server-side --force-conflicts -f objects.yaml")
            .map(drop)
    }

    /// Defines the kinds of objects of Velero and of the CSI snapshot controller, as these projects
    /// do.
    ///
    /// # Errors
    /// When their definitions cannot be had.
    pub fn define_backups(&self) -> Result<()> {
        let folder = crate::peer::provide("manifests.sh", &[])?;
        self.shell(&format!(
            "kubectl apply --server-side -f '{folder}/backups'\n{DEFINED}"
        ))
        .map(drop)
    }
}

const CONDA: &str = "tests/rig/peers/conda.sh";

fn program(name: &str) -> Program {
    Program::new(name, checkout().join(CONDA)).arg(name)
}

/// An etcd that keeps its data in `folder`, and its address.
fn start_etcd(folder: &Path) -> Result<(Running, String)> {
    let [address, peer] =
        [free_port()?, free_port()?].map(|port| format!("http://127.0.0.1:{port}"));
    let etcd = program("etcd")
        .arg("--unsafe-no-fsync")
        .arg("--data-dir")
        .arg(folder.join("etcd"));
    let etcd = etcd.args([
        "--listen-client-urls",
        &address,
        "--advertise-client-urls",
        &address,
    ]);
    let etcd = etcd.args([
        "--listen-peer-urls",
        &peer,
        "--initial-advertise-peer-urls",
        &peer,
    ]);
    let mut etcd = etcd
        .args(["--initial-cluster", &format!("default={peer}")])
        .start()?;
    etcd.wait_for_http(&format!("{address}/health"), 200, DOWNLOAD)?;
    Ok((etcd, address))
}

fn start_server(folder: &Path, port: u16, store: &str, flags: &[String]) -> Result<Running> {
    let path = |name: &str| folder.join(name).display().to_string();
    let key = path("tokens.key");
    let openssl = Program::new("openssl", "openssl").args([
        "ecparam",
        "-name",
        "prime256v1",
        "-genkey",
        "-noout",
    ]);
    openssl.args(["-out", &key]).run(DEFAULT_TIMEOUT)?;
    std::fs::write(folder.join("users.csv"), ADMINISTRATOR)?;
    let server = program("kube-apiserver").args([
        "--bind-address=127.0.0.1".to_owned(),
        "--advertise-address=127.0.0.1".to_owned(),
        format!("--secure-port={port}"),
        format!("--etcd-servers={store}"),
        format!("--cert-dir={}", path("certificates")),
        "--authorization-mode=RBAC".to_owned(),
        "--allow-privileged=true".to_owned(),
        format!("--token-auth-file={}", path("users.csv")),
        "--service-account-issuer=https://kubernetes.default.svc".to_owned(),
        format!("--service-account-key-file={key}"),
        format!("--service-account-signing-key-file={key}"),
        "--service-cluster-ip-range=10.0.0.0/24".to_owned(),
        "--endpoint-reconciler-type=none".to_owned(),
    ]);
    let mut server = server.args(flags).start()?;
    server.wait_for_line("Serving securely", DOWNLOAD)?;
    Ok(server)
}

/// The kubeconfig of the administrator.
fn kubeconfig(folder: &Path, port: u16) -> String {
    let certificate = folder.join("certificates/apiserver.crt");
    let server = format!("https://127.0.0.1:{port}");
    json!({
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "test",
        "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}],
        "clusters": [{"name": "test", "cluster": {"server": server, "certificate-authority": certificate}}],
        "users": [{"name": "admin", "user": {"token": "admin-token"}}],
    })
    .to_string()
}
