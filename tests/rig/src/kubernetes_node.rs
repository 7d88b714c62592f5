//! A real node of Kubernetes that runs pods, started by `tests/rig/kubernetes/node.sh`. It has a
//! network of its own.

#![expect(clippy::disallowed_methods, reason = "the node's files are here")]

use std::net::{IpAddr, Ipv4Addr};
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use tempfile::TempDir;

use crate::namespaces::Namespaces;
use crate::place::{checkout, temporary};
use crate::process::{Program, Running};
use crate::wait::DEFAULT_TIMEOUT;

const SCRIPT: &str = "tests/rig/kubernetes/node.sh";
/// The first run downloads the programs.
const START: Duration = Duration::from_secs(600);
/// For commands that wait for pods on a busy machine.
const COMMAND: Duration = Duration::from_secs(300);

/// A running node called `odin`; it ends with everything in it when dropped.
#[derive(Debug)]
pub struct Node {
    running: Running,
    folder: TempDir,
}

impl Node {
    /// Its address, which pods reach too.
    pub const ADDRESS: IpAddr = IpAddr::V4(Ipv4Addr::new(10, 90, 0, 1));

    /// Starts it and waits until it is ready.
    ///
    /// # Errors
    /// When the programs cannot be had, this is not root, or the node does not get ready.
    pub fn start() -> Result<Self> {
        let folder = temporary()?;
        // Even if the test is killed, the node ends and removes its control groups.
        let program = Program::new("node.sh", "setpriv")
            .args(["--pdeathsig", "TERM"])
            .arg(checkout().join(SCRIPT));
        let mut running = program.arg("start").arg(folder.path()).start()?;
        running.wait_for_line("ready", START)?;
        Ok(Self { running, folder })
    }

    /// A program that runs in the node, beside its pods.
    #[must_use]
    pub fn program(&self, name: &str) -> Program {
        script().arg("run").arg(self.folder.path()).arg(name)
    }

    /// Runs shell commands in the node, with `kubectl`, `helm` and `ctr`, and returns their output.
    ///
    /// # Errors
    /// When one fails, with the output.
    pub fn shell(&self, commands: &str) -> Result<String> {
        self.program("bash")
            .args(["-euo", "pipefail", "-c", commands])
            .within(&checkout())
            .run(COMMAND)
    }

    /// Creates or changes objects, written as YAML.
    ///
    /// # Errors
    /// When the API server refuses one, with its reason.
    pub fn apply(&self, objects: &str) -> Result<String> {
        let file = self.folder.path().join("objects.yaml");
        std::fs::write(&file, objects)?;
        self.shell(&format!(
            "kubectl apply --server-side --force-conflicts -f '{}'",
            file.display()
        ))
    }

    /// Makes an image of a program with its libraries, and the content of the folder `files`.
    ///
    /// # Errors
    /// When a file is missing.
    pub fn add_image(&self, name: &str, program: &Path, files: Option<&Path>) -> Result<()> {
        let script = script()
            .arg("image")
            .arg(self.folder.path())
            .arg(name)
            .arg(program);
        script.args(files).run(COMMAND).map(drop)
    }

    /// Imports the images that `make package` has made, as `microk8s images import` does.
    ///
    /// # Errors
    /// When there are none.
    pub fn add_our_images(&self) -> Result<()> {
        let version = env!("CARGO_PKG_VERSION");
        for program in ["gjallarhorn-exporter", "gjallarhorn-router"] {
            let file = checkout().join(format!("dist/{program}_{version}.oci.tar"));
            ensure!(
                file.is_file(),
                "{} is missing; run: make package",
                file.display()
            );
            self.shell(&format!(
                "ctr --namespace k8s.io images import '{}'",
                file.display()
            ))?;
        }
        Ok(())
    }

    /// Calls a function in the network of the node. Sockets that it opens stay there.
    ///
    /// # Errors
    /// That of the function.
    pub fn in_network<T: Send + 'static>(
        &self,
        function: impl FnOnce() -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let pid = std::fs::read_to_string(self.folder.path().join("pid"))?
            .trim()
            .parse()?;
        let thread =
            std::thread::spawn(move || Namespaces::enter_network(pid).and_then(|()| function()));
        thread.join().ok().context("the function panicked")?
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        drop(self.running.terminate(DEFAULT_TIMEOUT));
    }
}

fn script() -> Program {
    Program::new("node.sh", checkout().join(SCRIPT))
}
