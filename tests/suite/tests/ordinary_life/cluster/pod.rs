//! Runs a pod of the chart with its own arguments, environment and volumes, in a root folder of its
//! own. It runs as root, with the libraries of this machine.

use std::fmt::Write as _;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use gjallarhorn_engine::Labels;
use gjallarhorn_rig::debian::TIMEOUT;
use gjallarhorn_rig::dqlite::Cluster;
use gjallarhorn_rig::namespaces::Namespaces;
use gjallarhorn_rig::place::{program, temporary};
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use tempfile::TempDir;

use crate::home_cluster::installation::{Installation, Pod};
use crate::home_cluster::{items, name, text};

/// `bind FROM TO` mounts a file or a folder of the host in the pod.
const ROOT: &str = r#"
mount -t tmpfs tmpfs root
bind() {
  if [ -f "$1" ]; then install -D /dev/null "root$2"; else mkdir -p "$1" "root$2"; fi
  mount --rbind "$1" "root$2"
}
for path in /usr /lib /lib64 /proc /dev /etc/hosts; do bind $path $path; done
echo 'hosts: files' >root/etc/nsswitch.conf
mkdir root/backups; echo done >root/backups/marker
"#;

pub(super) struct Container {
    running: Option<Running>,
    pub(super) pod: Pod,
    /// It has the volumes that are not on the node, which outlast a pod.
    _folder: TempDir,
    script: String,
}

impl Container {
    /// Each Secret has all the `secrets`.
    pub(super) fn new(
        pod: Pod,
        installation: &Installation,
        cluster: &Cluster,
        secrets: &Labels,
    ) -> Result<Container> {
        let folder = temporary()?;
        std::fs::create_dir(folder.path().join("root"))?;
        let host = cluster.nodes()[usize::from(pod.node) - 1].root();
        let container = &pod.spec["containers"][0];
        let mut script = format!("cd {}{ROOT}", folder.path().display());
        for mount in items(&container["volumeMounts"]) {
            let volume = items(&pod.spec["volumes"]).find(|one| one["name"] == mount["name"]);
            // The router's claim comes from a template.
            let volume = volume.unwrap_or(&serde_json::Value::Null);
            let from = match volume["hostPath"]["path"].as_str() {
                Some(path) => host.join(path.trim_start_matches('/')),
                None => folder.path().join(text(&mount["name"])),
            };
            let files = match volume["configMap"].get("name") {
                Some(name) => serde_json::from_value(installation.config_map(name)?.clone())?,
                None if volume.get("secret").is_some() => secrets.clone(),
                None => Labels::new(),
            };
            for (file, content) in files {
                std::fs::create_dir_all(&from)?;
                std::fs::write(from.join(file), content)?;
            }
            let from = from.join(text(&mount["subPath"]));
            writeln!(script, "bind {} {}", from.display(), mount["mountPath"])?;
        }
        writeln!(script, "bind {} /program", pod.program()?.display())?;
        script.push_str("exec /usr/sbin/chroot root env -i \"$@\"");
        Ok(Container {
            running: None,
            pod,
            _folder: folder,
            script,
        })
    }

    /// Starts it, unless it runs.
    pub(super) fn keep_running(&mut self, cluster: &Cluster) -> Result<()> {
        if let Some(running) = &mut self.running {
            ensure!(!running.has_ended(), "a pod has ended:\n{}", running.log());
            return Ok(());
        }
        let unshare = self
            .network(cluster)
            .program(&self.pod.component, "unshare");
        let program = unshare.args(["--mount", "bash", "-ec", &self.script, "bash"]);
        let container = &self.pod.spec["containers"][0];
        let program = program.args(self.environment()).arg("/program");
        self.running = Some(program.args(items(&container["args"]).map(text)).start()?);
        Ok(())
    }

    fn environment(&self) -> Vec<String> {
        // The variables without a value are about the node. Its name is no address, so messages
        // get no buttons.
        let node = name(self.pod.node);
        let variables = items(&self.pod.spec["containers"][0]["env"]).map(|variable| {
            let value = variable["value"].as_str().unwrap_or(&node);
            format!("{}={value}", text(&variable["name"]))
        });
        variables.collect()
    }

    pub(super) fn wait_until_it_listens(&mut self) -> Result<()> {
        let running = self.running.as_mut().context("it does not run")?;
        running.wait_for_line("listening", TIMEOUT).map(drop)
    }

    pub(super) fn kill(&mut self) {
        self.running = None;
    }

    /// Ends it as Kubernetes does before it starts the next pod.
    pub(super) fn terminate(&mut self) -> Result<()> {
        if let Some(mut running) = self.running.take() {
            running.terminate(DEFAULT_TIMEOUT)?;
        }
        Ok(())
    }

    /// `kubectl exec`.
    pub(super) fn exec(&self, arguments: &str) -> Result<String> {
        let pid = self.running.as_ref().map(Running::pid).unwrap_or_default();
        Program::new("exec", "nsenter")
            .args(["--target", &pid.to_string(), "--net", "--mount", "--root"])
            .args(["env", "-i"])
            .args(self.environment())
            .arg("/program")
            .args(arguments.split(' '))
            .run(DEFAULT_TIMEOUT)
    }

    /// Where Prometheus reaches it.
    pub(super) fn address(&self) -> String {
        let port = &self.pod.spec["containers"][0]["ports"][0]["containerPort"];
        match self.pod.component.as_str() {
            "router" => format!("127.0.0.1:{port}"),
            _ => format!("{}:{port}", name(self.pod.node)),
        }
    }

    /// The router shares the network of Prometheus and Alertmanager.
    fn network<'a>(&self, cluster: &'a Cluster) -> &'a Namespaces {
        match self.pod.component.as_str() {
            "router" => cluster.switch(),
            _ => cluster.nodes()[usize::from(self.pod.node) - 1].namespaces(),
        }
    }
}

impl Pod {
    fn program(&self) -> Result<PathBuf> {
        match self.component.as_str() {
            "router" => program("gjallarhorn-router"),
            _ => program("gjallarhorn-exporter"),
        }
    }
}
