//! Sets `GJALLARHORN_VERSION` to the version and the commit, for `--version`.

use std::path::Path;
use std::process::Command;

/// The commit and its time in a source archive; a placeholder that begins with `$` in a clone.
const ARCHIVED: &str = include_str!("commit");

fn main() {
    let commit = if ARCHIVED.starts_with('$') { checked_out() } else { Some(ARCHIVED.to_owned()) };
    let commit = commit.as_deref().and_then(|commit| commit.get(..8)).unwrap_or("unknown commit");
    println!("cargo::rustc-env=GJALLARHORN_VERSION={} ({commit})", env!("CARGO_PKG_VERSION"));
    // This crate includes these folders, and the compiler does not notice a new file in them.
    for folder in ["rules", "dashboards"] {
        println!("cargo::rerun-if-changed=../../{folder}");
    }
}

fn checked_out() -> Option<String> {
    for name in ["HEAD", "logs/HEAD"] {
        if let Some(file) = git(&["--git-path", name]).filter(|file| Path::new(file).exists()) {
            println!("cargo::rerun-if-changed={file}");
        }
    }
    git(&["HEAD"])
}

/// `git rev-parse` in this project's own repository, never in one that a copy of the sources lies in.
fn git(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(["--git-dir", "../../.git", "rev-parse"]).args(arguments).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}
