//! A real `MinIO`: an S3 server with users, policies, and a trace of every request.

use std::time::Duration;

use anyhow::{Context, Result};
use serde::Deserialize;
use tempfile::TempDir;

use crate::place::{checkout, free_port, temporary};
use crate::process::{Program, Running};
use crate::wait::{DEFAULT_TIMEOUT, until};

/// The first run downloads the programs.
const DOWNLOAD: Duration = Duration::from_secs(600);
const SCRIPT: &str = "tests/rig/peers/conda.sh";
/// The administrator's name and password.
pub const ADMINISTRATOR: (&str, &str) = ("administrator", "admin-secret");

/// A running server on loopback; it stops when dropped.
#[derive(Debug)]
pub struct Minio {
    running: Running,
    folder: TempDir,
    port: u16,
}

/// A request as the server saw it.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Request {
    /// What was asked for, such as `s3.GetObject`.
    pub api: String,
    /// The bucket and the object.
    pub path: String,
    /// The status of the response.
    pub status_code: u16,
}

impl Minio {
    /// Starts it and waits until it is ready.
    ///
    /// # Errors
    /// When the program cannot be had or does not get ready.
    pub fn start() -> Result<Self> {
        let (folder, port) = (temporary()?, free_port()?);
        Ok(Self {
            running: Self::serve(&folder, port)?,
            folder,
            port,
        })
    }

    fn serve(folder: &TempDir, port: u16) -> Result<Running> {
        let program =
            Program::new("minio", checkout().join(SCRIPT)).args(["minio", "server", "--address"]);
        let program = program
            .arg(format!("127.0.0.1:{port}"))
            .arg(folder.path().join("data"));
        let program = program
            .env("MINIO_ROOT_USER", ADMINISTRATOR.0)
            .env("MINIO_ROOT_PASSWORD", ADMINISTRATOR.1);
        let mut running = program
            .env("MINIO_UPDATE", "off")
            .env("MINIO_BROWSER", "off")
            .start()?;
        running.wait_for_http(
            &format!("http://127.0.0.1:{port}/minio/health/ready"),
            200,
            DOWNLOAD,
        )?;
        Ok(running)
    }

    /// Kills the server.
    ///
    /// # Errors
    /// When it does not run.
    pub fn stop(&mut self) -> Result<()> {
        self.running.kill()
    }

    /// Starts it again, with the same data and address.
    ///
    /// # Errors
    /// When it does not get ready.
    pub fn restart(&mut self) -> Result<()> {
        self.running = Self::serve(&self.folder, self.port)?;
        Ok(())
    }

    /// Its address.
    #[must_use]
    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }

    /// Runs shell commands in a folder of their own, with the client `mc` and its alias `minio` for
    /// the administrator.
    ///
    /// # Errors
    /// When one fails, with the output.
    pub fn shell(&self, commands: &str) -> Result<String> {
        self.client(commands).run(DOWNLOAD)
    }

    fn client(&self, commands: &str) -> Program {
        let mc = format!(
            "mc() {{ '{}' mc --config-dir mc \"$@\"; }}\n",
            checkout().join(SCRIPT).display()
        );
        let alias = format!(
            "http://{}:{}@127.0.0.1:{}",
            ADMINISTRATOR.0, ADMINISTRATOR.1, self.port
        );
        let shell = Program::new("mc", "bash").args(["-euc", &(mc + commands)]);
        shell.env("MC_HOST_minio", alias).within(self.folder.path())
    }

    /// The requests that come while `work` is done.
    ///
    /// # Errors
    /// Those of `work`, and when the server does not show its requests.
    pub fn requests(&self, work: impl FnOnce() -> Result<()>) -> Result<Vec<Request>> {
        let script = checkout().join(SCRIPT).display().to_string();
        // In place of the shell, so that it ends with this value.
        let mut trace = self
            .client(&format!(
                "exec '{script}' mc --config-dir mc admin trace --json minio"
            ))
            .start()?;
        // These buckets do not exist: a request for one marks a place in the trace.
        let mark = |bucket: &str| self.shell(&format!("mc ls minio/{bucket} || true"));
        until("the trace of the requests", DEFAULT_TIMEOUT, || {
            mark("begin")
                .ok()
                .filter(|_| trace.log().contains("/begin/"))
        })?;
        work()?;
        mark("end")?;
        trace.wait_for_line("/end/", DEFAULT_TIMEOUT)?;
        let log = trace.log();
        let lines = log
            .lines()
            .take_while(|line| !line.contains("/end/"))
            .filter(|line| !line.contains("/begin/"));
        lines
            .map(|line| {
                serde_json::from_str(line).with_context(|| format!("read the request {line}"))
            })
            .collect()
    }
}
