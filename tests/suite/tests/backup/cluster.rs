//! A real API server with the real definitions of Velero's objects and of VolumeSnapshots, and an
//! exporter that has exactly the rights of `deploy/kubernetes/backup-rbac.yaml`.

use gjallarhorn_rig::kubernetes::ApiServer;
use gjallarhorn_rig::wait::unix_now;

use super::*;

/// Where an administrator's kubeconfig is on a node of k3s. The test has that of the service
/// account there.
pub(super) const KUBECONFIG: &str = "etc/rancher/k3s/k3s.yaml";

/// A node of a cluster. The exporter looks at `root` instead of this machine.
pub(super) struct Node {
    pub(super) server: ApiServer,
    pub(super) root: PathBuf,
    pub(super) now: u64,
}

impl Node {
    /// A cluster with the empty namespaces `velero` and `home`.
    pub(super) fn start() -> Result<Self> {
        let (server, now) = (ApiServer::start()?, unix_now());
        server.define_backups()?;
        server.apply(&rights()?)?;
        server.shell(&kubeconfig_as_documented()?.replace("~/", ""))?;
        let root = server.folder().join("root");
        for folder in [
            "etc/rancher/k3s",
            "etc/systemd",
            "usr/lib/systemd",
            "run/systemd",
        ] {
            fs::create_dir_all(root.join(folder))?;
        }
        fs::rename(server.folder().join("kubeconfig"), root.join(KUBECONFIG))?;
        let node = Self { server, root, now };
        node.run("{ namespace velero; namespace home; } | apply")?;
        Ok(node)
    }

    /// Runs commands of the administrator, who has the functions of `cluster-objects.sh`.
    pub(super) fn run(&self, commands: &str) -> Result<String> {
        self.server.shell(&format!(
            "NOW={}\n{}\n{commands}",
            self.now,
            include_str!("cluster-objects.sh")
        ))
    }

    /// Writes the configuration. `KUBECONFIG` in it stands for the file of the service account.
    pub(super) fn configure(&self, text: &str) -> Result<()> {
        let text = text.replace(
            "KUBECONFIG",
            &self.root.join(KUBECONFIG).display().to_string(),
        );
        Ok(fs::write(self.root.join("exporter.yaml"), text)?)
    }

    /// Runs the exporter to its end. What it remembers is kept from one run to the next.
    pub(super) fn exporter(&self, verb: &[&str]) -> Result<String> {
        let program = Program::new("exporter", program("gjallarhorn-exporter")?)
            .args(verb)
            .arg("--root")
            .arg(&self.root);
        let program = program.arg("--config").arg(self.root.join("exporter.yaml"));
        program
            .arg("--state-dir")
            .arg(self.root.join("state"))
            .run(DEFAULT_TIMEOUT)
    }
}

/// The shipped manifest with the service account and its rights.
pub(super) fn rights() -> Result<String> {
    Ok(fs::read_to_string(
        checkout().join("deploy/kubernetes/backup-rbac.yaml"),
    )?)
}

/// The commands of the manual that make a kubeconfig for the service account.
fn kubeconfig_as_documented() -> Result<String> {
    let page = fs::read_to_string(checkout().join("docs/backup/kubernetes.md"))?;
    runbook::block_with(&page, "create token gjallarhorn-backup")
}
