//! Kubernetes on the hosts of a cluster. One real API server answers on the port 16443 of each host
//! whose Kubernetes runs, and the test writes the Nodes in place of kubelets. It has an etcd of its
//! own, so it does not notice the state of dqlite.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::Result;
use serde_json::json;

use super::layout::{self, host_name};
use super::network::address;
use super::node::Node;
use crate::kubernetes::ApiServer;
use crate::port_forward::HostPort;
use crate::process::Program;
use crate::wait::DEFAULT_TIMEOUT;

/// The port of MicroK8s' API servers.
const PORT: u16 = 16443;

/// Certificates like those of MicroK8s' `actions/common/utils.sh`: that of kube-proxy has no
/// extensions, and the server's lacks the addresses of the hosts.
const CERTIFICATES: &str = r#"
openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=10.152.183.1 -keyout ca.key -out ca.crt
sign() { openssl x509 -req -CA ca.crt -CAkey ca.key -CAcreateserial "$@"; }
openssl req -newkey rsa:2048 -nodes -subj /CN=system:kube-proxy -keyout proxy.key | sign -days 3650 >proxy.crt
mkdir certificates
openssl req -newkey rsa:2048 -nodes -subj /CN=127.0.0.1 -keyout certificates/apiserver.key |
  sign -days 365 -extfile <(echo subjectAltName=DNS:kubernetes,IP:127.0.0.1) | cat - ca.crt >certificates/apiserver.crt
"#;

/// The API server, with RBAC, and the hosts on which it answers.
#[derive(Debug)]
pub struct Kubernetes {
    ports: BTreeMap<u8, HostPort>,
    registered: BTreeSet<String>,
    server: ApiServer,
}

impl Kubernetes {
    /// Starts it without Nodes.
    ///
    /// # Errors
    /// Those of [`ApiServer::start`].
    pub fn start() -> Result<Self> {
        let server = ApiServer::start_with(|folder| {
            bash(folder, CERTIFICATES)?;
            Ok(vec![format!(
                "--client-ca-file={}",
                folder.join("ca.crt").display()
            )])
        })?;
        Ok(Self {
            ports: BTreeMap::new(),
            registered: BTreeSet::new(),
            server,
        })
    }

    /// Lets a host join: it gets the files of Kubernetes and a Node. Unless it is a worker, its API
    /// server runs.
    ///
    /// # Errors
    /// When a file cannot be written, or the Node is refused.
    pub fn join(&mut self, node: &Node, version: &str, is_worker: bool) -> Result<()> {
        let (data, name) = (node.root().join("var/snap/microk8s/current"), node.name());
        let script = format!(
            "mkdir -p '{0}/certs' && cp ca.crt proxy.crt proxy.key '{0}/certs'
             openssl req -new -key proxy.key -subj /CN=system:node:{name}/O=system:nodes |
               openssl x509 -req -CA ca.crt -CAkey ca.key -days 3650 >'{0}/certs/kubelet.crt'
             echo '--cert-dir=${{SNAP_DATA}}/certs' >'{0}/args/kubelet'
             echo --secure-port={PORT} >'{0}/args/kube-apiserver'",
            data.display()
        );
        bash(self.server.folder(), &script)?;
        node.set_version(version)?;
        if !is_worker {
            self.run_on(node)?;
        }
        self.register(&name, node.number(), is_worker)?;
        self.report(&name, version, true)
    }

    /// Creates a Node with the address of a host and the label of MicroK8s, in place of one with
    /// that name.
    ///
    /// # Errors
    /// When it is refused.
    pub fn register(&mut self, name: &str, host: u8, is_worker: bool) -> Result<()> {
        let role = if is_worker {
            "microk8s-worker"
        } else {
            "microk8s-controlplane"
        };
        let node = json!({
            "apiVersion": "v1",
            "kind": "Node",
            "metadata": {"name": name, "labels": {format!("node.kubernetes.io/{role}"): role}},
            "status": {"addresses": [{"type": "InternalIP", "address": address(host)}, {"type": "Hostname", "address": name}]},
        });
        let verb = if self.registered.insert(name.to_owned()) {
            "create"
        } else {
            "replace --force"
        };
        self.shell(&format!(
            "echo '{node}' | kubectl {verb} --validate=false -f -"
        ))
        .map(drop)
    }

    /// Writes the status of a Node, as its kubelet does, or the node controller when the kubelet is
    /// silent.
    ///
    /// # Errors
    /// When there is no such Node.
    pub fn report(&self, name: &str, version: &str, is_ready: bool) -> Result<()> {
        let ready = json!({"type": "Ready", "status": if is_ready { "True" } else { "Unknown" }, "lastTransitionTime": "NOW"});
        let patch =
            json!({"status": {"conditions": [ready], "nodeInfo": {"kubeletVersion": version}}})
                .to_string();
        let patch = patch.replace("NOW", "'$(date -u +%FT%TZ)'");
        self.shell(&format!(
            "kubectl patch node {name} --subresource=status --type=merge -p '{patch}'"
        ))
        .map(drop)
    }

    /// Starts the API server of a host.
    ///
    /// # Errors
    /// When it runs already.
    pub fn run_on(&mut self, node: &Node) -> Result<()> {
        self.ports.insert(
            node.number(),
            HostPort::open(node.namespaces(), PORT, self.server.port())?,
        );
        Ok(())
    }

    /// Ends the API server of a host.
    pub fn stop_on(&mut self, number: u8) {
        self.ports.remove(&number);
    }

    /// Gives the API server a certificate that ends in so many days, or has ended. It reads the
    /// file again by itself.
    ///
    /// # Errors
    /// When openssl fails.
    pub fn renew_certificate(&self, days: i32) -> Result<()> {
        let script = format!(
            "end=$(date -ud '{days} days' +%y%m%d%H%M%SZ); : >issued
             printf '%s\\n' '[ca]' database=issued serial=serial policy=any copy_extensions=copy '[any]' CN=supplied >ca.conf
             openssl req -new -key certificates/apiserver.key -subj /CN=127.0.0.1 -addext subjectAltName=DNS:kubernetes,IP:127.0.0.1 >request
             openssl ca -batch -notext -config ca.conf -name ca -cert ca.crt -keyfile ca.key -md sha256 -rand_serial -outdir . \
               -startdate 200101000000Z -enddate $end -in request | cat - ca.crt >renewed
             mv renewed certificates/apiserver.crt"
        );
        bash(self.server.folder(), &script)
    }

    /// Runs shell commands as the administrator, and returns their output.
    ///
    /// # Errors
    /// When one fails.
    pub fn shell(&self, commands: &str) -> Result<String> {
        self.server.shell(commands)
    }
}

impl Node {
    /// Changes the version of its snap, as a refresh does.
    ///
    /// # Errors
    /// When the file cannot be written.
    pub fn set_version(&self, version: &str) -> Result<()> {
        let text = format!("name: microk8s\nversion: {version}\n");
        layout::write(self.root(), "snap/microk8s/current/meta/snap.yaml", &text)
    }

    /// Gives its host another name, as `hostnamectl` does. Without one, its own again.
    ///
    /// # Errors
    /// When a file cannot be written.
    pub fn rename(&self, name: Option<&str>) -> Result<()> {
        let line = format!(
            "{}\n",
            name.map_or_else(|| host_name(self.number()), str::to_owned)
        );
        ["proc/sys/kernel/hostname", "etc/hostname"]
            .iter()
            .try_for_each(|file| layout::write(self.root(), file, &line))
    }
}

fn bash(folder: &Path, script: &str) -> Result<()> {
    Program::new("openssl", "bash")
        .args(["-eo", "pipefail", "-c", script])
        .within(folder)
        .run(DEFAULT_TIMEOUT)
        .map(drop)
}
