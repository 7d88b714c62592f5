//! What was written for a release keeps working, and what a release stored opens whole. `fixtures/releases/README.md` describes the
//! recordings.

#![expect(clippy::disallowed_methods, reason = "the recordings are files of this checkout")]

mod incident;
mod interface;
mod journal;
mod live;
mod state;

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::{checkout, program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::tree;

/// The commits of all releases, the oldest first.
const RELEASES: [&str; 2] = [FIRST, "79700ba5"];
const FIRST: &str = "d73b1ff";
const EXPORTER: &str = "gjallarhorn-exporter";
const ROUTER: &str = "gjallarhorn-router";

fn recording(release: &str, name: &str) -> PathBuf {
    checkout().join("tests/suite/fixtures/releases").join(release).join(name)
}

/// Copies what is in a folder into another one.
fn copy(from: &Path, to: &Path) -> Result<()> {
    Program::new("cp", "cp").arg("-r").arg(from.join(".")).arg(to).run(DEFAULT_TIMEOUT).map(drop)
}
