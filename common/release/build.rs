//! Sets `GJALLARHORN_VERSION` to the version and the commit, for `--version`. Compresses the rules
//! and dashboards.

use std::fs;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::process::Command;

use flate2::Compression;
use flate2::write::GzEncoder;

/// The commit and its time in a source archive; a placeholder that begins with `$` in a clone.
const ARCHIVED: &str = include_str!("commit");

fn main() -> io::Result<()> {
    let commit = if ARCHIVED.starts_with('$') {
        checked_out()
    } else {
        Some(ARCHIVED.to_owned())
    };
    let commit = commit
        .as_deref()
        .and_then(|commit| commit.get(..8))
        .unwrap_or("unknown commit");
    println!(
        "cargo::rustc-env=GJALLARHORN_VERSION={} ({commit})",
        env!("CARGO_PKG_VERSION")
    );
    let sets = ["essential", "house", "optional"];
    for top in ["rules", "rules/plain", "rules/source"] {
        pack(top, &sets, "yaml")?;
    }
    pack("dashboards", &["."], "json")
}

/// Writes `TOP.gz` for `src/packed.rs`: the directory, name and text of each file, with a zero byte
/// after each of the three.
#[expect(clippy::disallowed_methods, reason = "a build reads its own sources")]
fn pack(top: &str, directories: &[&str], ending: &str) -> io::Result<()> {
    let out = std::env::var("OUT_DIR").map_err(io::Error::other)?;
    let mut packed = GzEncoder::new(
        fs::File::create(format!("{out}/{}.gz", top.replace('/', "-")))?,
        Compression::default(),
    );
    for directory in directories {
        let source = format!("../../{top}/{directory}");
        println!("cargo::rerun-if-changed={source}");
        let mut paths: Vec<PathBuf> = fs::read_dir(source)?
            .map(|entry| Ok(entry?.path()))
            .collect::<io::Result<_>>()?;
        paths.retain(|path| path.extension().is_some_and(|found| found == ending));
        paths.sort();
        for path in paths {
            let name = path.file_stem().unwrap_or_default().display();
            write!(
                packed,
                "{directory}\0{name}\0{}\0",
                fs::read_to_string(&path)?
            )?;
        }
    }
    packed.finish().map(drop)
}

fn checked_out() -> Option<String> {
    for name in ["HEAD", "logs/HEAD"] {
        if let Some(file) = git(&["--git-path", name]).filter(|file| Path::new(file).exists()) {
            println!("cargo::rerun-if-changed={file}");
        }
    }
    git(&["HEAD"])
}

/// `git rev-parse` in this project's own repository, never in one that a copy of the sources lies
/// in.
fn git(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git")
        .args(["--git-dir", "../../.git", "rev-parse"])
        .args(arguments)
        .output()
        .ok()?;
    output
        .status
        .success()
        .then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}
