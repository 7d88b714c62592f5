//! Real S3 and restic REST servers: rclone serves a folder of this machine.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result};

use crate::place::checkout;
use crate::process::{Program, Running};

/// The first run downloads the program.
const DOWNLOAD: Duration = Duration::from_secs(300);

/// A running server on loopback; it stops when dropped.
#[derive(Debug)]
pub struct Rclone {
    running: Running,
    /// Its address, such as `http://127.0.0.1:40123`.
    pub url: String,
}

impl Rclone {
    /// Serves `folder` with the protocol `s3` (its folders are the buckets) or `restic`. `options`
    /// are those of `rclone serve`.
    ///
    /// # Errors
    /// When the program cannot be had or does not start.
    pub fn serve(protocol: &str, folder: &Path, options: &[&str]) -> Result<Self> {
        let program = Program::new("rclone", checkout().join("tests/rig/peers/conda.sh")).args([
            "rclone",
            "--config",
            "/dev/null",
        ]);
        // What a test writes into the folder is seen at once.
        let program = program.env("RCLONE_DIR_CACHE_TIME", "0");
        let program = program.args(["serve", protocol, "-vv", "--addr", "127.0.0.1:0"]);
        let mut running = program.args(options).arg(folder).start()?;
        let line = running.wait_for_line(" on [http", DOWNLOAD)?;
        let (_, url) = line
            .split_once(" on [")
            .context("rclone names no address")?;
        Ok(Self {
            running,
            url: url.trim_end_matches(['/', ']']).to_owned(),
        })
    }

    /// How many lines of its log contain `part` so far. Each request has one, written before the
    /// response is sent.
    #[must_use]
    pub fn count(&self, part: &str) -> usize {
        self.running
            .log()
            .lines()
            .filter(|line| line.contains(part))
            .count()
    }
}
