//! The files of MicroK8s 1.32 around dqlite's data folder, and what each of its commands changes in
//! them. The script that does so is named with each.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use rcgen::{KeyPair, date_time_ymd};

use super::fake_cluster::FakeCluster;
use crate::source::fake_peer::ClusterCertificate;

/// The certificates that last 365 days, and those that last 3650 (`actions/common/utils.sh`).
const ONE_YEAR: [&str; 2] = ["server.crt", "front-proxy-client.crt"];
const TEN_YEARS: [&str; 8] = [
    "ca.crt",
    "front-proxy-ca.crt",
    "kubelet.crt",
    "client.crt",
    "proxy.crt",
    "scheduler.crt",
    "controller.crt",
    "apiserver-kubelet-client.crt",
];

/// The snap on the first node of a cluster.
pub(super) struct Snap(pub(super) PathBuf);

impl Snap {
    /// `snap install microk8s --classic` on the first day of 2026 (`snap/hooks/install`).
    pub(super) fn install(cluster: &FakeCluster) -> Snap {
        let snap = Snap(cluster.root().to_owned());
        for folder in ["var/snap/microk8s", "snap/microk8s"].map(|folder| snap.0.join(folder)) {
            fs::rename(folder.join("current"), folder.join("8596")).unwrap();
            symlink("8596", folder.join("current")).unwrap();
        }
        snap.lock(&["ha-cluster", "no-etcd", "no-flanneld", "no-apiserver-proxy"]);
        snap.write(
            "args/k8s-dqlite",
            "--storage-dir=${SNAP_DATA}/var/kubernetes/backend/\n",
        );
        ONE_YEAR.iter().for_each(|file| snap.issue(file, 2027));
        TEN_YEARS.iter().for_each(|file| snap.issue(file, 2036));
        snap
    }

    /// The snap of the channel `1.32-strict` has the same folders. Only their group differs,
    /// `snap_microk8s`.
    pub(super) fn strict(&self) {
        let text = "name: microk8s\nversion: v1.32.3\nconfinement: strict\n";
        fs::write(self.0.join("snap/microk8s/current/meta/snap.yaml"), text).unwrap();
    }

    /// `microk8s join`: the folder of the node's own cluster is moved aside
    /// (`scripts/wrappers/join.py`).
    pub(super) fn join(&self) {
        self.write(
            "var/kubernetes/backend.backup/info.yaml",
            "Address: 127.0.0.1:19001\nID: 3297041220608546238\nRole: 0\n",
        );
        self.lock(&["no-cert-reissue"]);
    }

    /// `microk8s join --worker`: the data folder and the certificates of the control plane stay,
    /// unused (`join.py`).
    pub(super) fn join_as_worker(&self, api_server: &str) {
        self.lock(&["clustered.lock", "no-k8s-dqlite", "no-cert-reissue"]);
        self.unlock(&["no-apiserver-proxy"]);
        ["ca.remote.crt", "kubelet.crt", "proxy.crt"]
            .iter()
            .for_each(|file| self.issue(file, 2036));
        let servers = format!("{{loadBalancer: {{servers: [{{address: '{api_server}'}}]}}}}");
        self.write(
            "args/traefik/provider.yaml",
            &format!("tcp: {{services: {{kube-apiserver: {servers}}}}}\n"),
        );
    }

    /// `microk8s leave` on a worker: it is a cluster of its own again
    /// (`scripts/wrappers/leave.py`).
    pub(super) fn leave_as_worker(&self) {
        self.unlock(&["clustered.lock", "no-k8s-dqlite", "no-cert-reissue"]);
        self.lock(&["no-apiserver-proxy"]);
        fs::remove_file(self.data("certs/ca.remote.crt")).unwrap();
    }

    /// `microk8s disable ha-cluster`: the data folder stays, unused
    /// (`upgrade-scripts/002-switch-to-flannel-etcd`).
    pub(super) fn disable_ha(&self) {
        self.unlock(&["ha-cluster", "no-etcd", "no-flanneld"]);
        self.lock(&["no-k8s-dqlite"]);
    }

    /// `microk8s stop` (`microk8s-stop.wrapper`).
    pub(super) fn stop(&self) {
        self.lock(&["stopped.lock"]);
    }

    /// `snap refresh`, as a pod sees it that was started before: the new revision is mounted only
    /// on the host.
    pub(super) fn refresh_outside_the_pod(&self) {
        let (data, snap) = (
            self.0.join("var/snap/microk8s"),
            self.0.join("snap/microk8s"),
        );
        fs::rename(data.join("8596"), data.join("8612")).unwrap();
        fs::create_dir(snap.join("8612")).unwrap();
        for current in [data.join("current"), snap.join("current")] {
            fs::remove_file(&current).unwrap();
            symlink("8612", &current).unwrap();
        }
    }

    fn issue(&self, file: &str, until: i32) {
        let end =
            |params: &mut rcgen::CertificateParams| params.not_after = date_time_ymd(until, 1, 1);
        let pair = ClusterCertificate::with_params(KeyPair::generate().unwrap(), "pi-1", end);
        self.write(&format!("certs/{file}"), &pair.certificate.pem());
    }

    fn lock(&self, names: &[&str]) {
        names
            .iter()
            .for_each(|name| self.write(&format!("var/lock/{name}"), ""));
    }

    fn unlock(&self, names: &[&str]) {
        names
            .iter()
            .for_each(|name| fs::remove_file(self.data("var/lock").join(name)).unwrap());
    }

    pub(super) fn write(&self, file: &str, text: &str) {
        let path = self.data(file);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    fn data(&self, path: impl AsRef<Path>) -> PathBuf {
        self.0.join("var/snap/microk8s/current").join(path)
    }
}
