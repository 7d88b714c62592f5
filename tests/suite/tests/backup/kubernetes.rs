//! The backups of a cluster, with a real API server, the real definitions of Velero's objects and of VolumeSnapshots, and exactly the
//! rights of `deploy/kubernetes/backup-rbac.yaml`. Only `make prove` runs this.

use std::fmt::Write as _;

use gjallarhorn_rig::kubernetes::ApiServer;
use gjallarhorn_rig::wait::{unix_now, until};
use gjallarhorn_suite::contract::golden;

use super::*;

const RIGHTS: &str = "deploy/kubernetes/backup-rbac.yaml";
/// Where an administrator's kubeconfig is on a node of k3s. The test has that of the service account there.
const KUBECONFIG: &str = "etc/rancher/k3s/k3s.yaml";

/// A node of a cluster with backups of every kind. The exporter looks at `root` instead of this machine.
struct Node {
    server: ApiServer,
    root: PathBuf,
    now: u64,
}

impl Node {
    fn start() -> Result<Self> {
        let (server, now) = (ApiServer::start()?, unix_now());
        server.define_backups()?;
        server.shell(&format!("NOW={now}\n{}", include_str!("cluster.sh")))?;
        server.apply(&fs::read_to_string(checkout().join(RIGHTS))?)?;
        server.shell(&kubeconfig_as_documented()?)?;
        let root = server.folder().join("root");
        for folder in ["etc/rancher/k3s", "etc/systemd", "usr/lib/systemd", "run/systemd"] {
            fs::create_dir_all(root.join(folder))?;
        }
        fs::rename(server.folder().join("kubeconfig"), root.join(KUBECONFIG))?;
        Ok(Self { server, root, now })
    }

    /// Runs the exporter to its end.
    fn exporter(&self, verb: &[&str]) -> Result<String> {
        let program =
            Program::new("exporter", program("gjallarhorn-exporter")?).args(verb).arg("--root").arg(&self.root);
        let program = program.arg("--config").arg(self.root.join("exporter.yaml"));
        program.arg("--state-dir").arg(self.root.join("state")).run(DEFAULT_TIMEOUT)
    }

    /// Puts into the configuration what `discover backup` prints, and does what it says there.
    fn configure_as_proposed(&self) -> Result<()> {
        fs::write(self.root.join("exporter.yaml"), "{}")?;
        let found = self.exporter(&["discover", "backup"])?;
        let commands: Vec<&str> = found
            .lines()
            .filter_map(|line| line.trim_start().strip_prefix("#   ").filter(|line| line.starts_with("kubectl")))
            .collect();
        assert_eq!(commands, ["kubectl -n home label cronjob postgres-dump backup=yes"], "{found}");
        self.server.shell(&commands.join("\n"))?;
        // The exporter reads this file on the machine itself.
        let found = found.replace(&format!("/{KUBECONFIG}"), &self.root.join(KUBECONFIG).display().to_string());
        Ok(fs::write(self.root.join("exporter.yaml"), found)?)
    }

    /// The page of the exporter with times as whole hours before or after now.
    fn page(&self) -> Result<String> {
        let mut out = String::new();
        let text = self.exporter(&["once", "--role", "backup"])?;
        // Of the four outcomes of a backup, the one that it had.
        let is_shown = |line: &&str| line.starts_with("backup_") && !(line.contains("result=") && line.ends_with(" 0"));
        for line in text.lines().filter(is_shown) {
            let (series, value) = line.rsplit_once(' ').context("a sample has a value")?;
            let value: f64 = value.parse()?;
            // Added to zero, so that there is no negative one.
            let hours = ((value - self.now as f64) / 3600.0).round() + 0.0;
            let _ = match series.contains("_timestamp_seconds{") && value > 0.0 {
                true => writeln!(out, "{series} now {hours:+} h"),
                false => writeln!(out, "{line}"),
            };
        }
        Ok(out)
    }
}

/// The commands of the manual that make a kubeconfig for the service account.
fn kubeconfig_as_documented() -> Result<String> {
    let page = fs::read_to_string(checkout().join("docs/backup/kubernetes.md"))?;
    let (_, page) = page.split_once("**A kubeconfig for the service account**").context("the manual names it")?;
    let lines = page.lines().skip_while(|line| !line.starts_with("      "));
    Ok(lines.map_while(|line| line.strip_prefix("      ")).collect::<Vec<_>>().join("\n"))
}

#[test]
#[ignore = "needs a Kubernetes API server"]
fn the_backups_of_a_cluster_are_read_with_exactly_the_documented_rights() -> Result<()> {
    let node = Node::start()?;
    node.configure_as_proposed()?;
    let write = std::env::var_os("GJALLARHORN_GOLDEN").is_some_and(|word| word == "write");
    let folder = checkout().join("tests/suite/tests/backup");
    let page = node.page()?;
    assert_eq!(golden::compare(&folder, "cluster.txt", &page, write)?, None, "{page}");

    let rights = fs::read_to_string(checkout().join(RIGHTS))?;
    let lists = rights.lines().filter_map(|line| line.trim().strip_prefix("resources: [")?.strip_suffix(']'));
    let resources: Vec<&str> = lists.flat_map(|list| list.split(", ")).collect();
    assert!(resources.len() > 7, "{resources:?}");
    for resource in resources {
        // As if this one had been forgotten.
        let fewer = ["[", " "].iter().fold(rights.clone(), |text, before| {
            text.replace(&format!("{before}{resource}"), &format!("{before}nothing"))
        });
        node.server.apply(&fewer)?;
        let advice = format!("resources: [{resource}], verbs: [get, list]");
        until(&advice, DEFAULT_TIMEOUT, || {
            node.exporter(&["explain", "backup"]).ok()?.contains(&advice).then_some(())
        })?;
    }
    node.server.apply(&rights)?;
    until("the same page as before", DEFAULT_TIMEOUT, || node.page().ok().filter(|now| *now == page)).map(drop)
}
