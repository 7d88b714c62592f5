//! What follows the manual of the last release keeps working, and what any release stored opens
//! whole.
//! `fixtures/releases/README.md` describes the recordings.

#![expect(
    clippy::disallowed_methods,
    reason = "the recordings are files of this checkout"
)]

mod behaviour;
mod defaults;
mod history;
mod incident;
mod interface;
mod journal;
mod last_good;
mod live;
mod packages;
mod publishing;
mod state;
mod storage;
mod subjects;
mod undo;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::{checkout, free_port, program, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::{LAST_RELEASE, tree};

/// The commits of all releases, the oldest first.
const RELEASES: [&str; 8] = [
    FIRST,
    "79700ba5",
    "f97d868a",
    "e8e38c68",
    "e6493dbe",
    "1e0acaff",
    WITHOUT_EPISODES,
    LAST_RELEASE,
];
const FIRST: &str = "d73b1ff";
/// The last release whose journal has no table of episodes.
const WITHOUT_EPISODES: &str = "076cba85";
const EXPORTER: &str = "gjallarhorn-exporter";
const ROUTER: &str = "gjallarhorn-router";

type Lines = BTreeSet<String>;

/// The releases whose recordings have more than names, a journal and a state folder: all since
/// 0.2.0.
fn fully_recorded() -> impl Iterator<Item = &'static str> {
    RELEASES.into_iter().skip(2)
}

/// The releases that store mutes and the router's last good file.
fn since_0_4() -> impl Iterator<Item = &'static str> {
    RELEASES.into_iter().skip(4)
}

/// The releases that store subjects, when a disk joined its volume, and the exporter's last good
/// file.
fn since_0_5() -> impl Iterator<Item = &'static str> {
    RELEASES.into_iter().skip(5)
}

fn recording(release: &str, name: &str) -> PathBuf {
    checkout()
        .join("tests/suite/fixtures/releases")
        .join(release)
        .join(name)
}

/// Fails if a line in a file of a recording is not true now, unless `corrected.txt` names it.
fn ensure_kept(release: &str, file: &str, now: &Lines) -> Result<()> {
    let then = tree::read(&recording(release, file))?;
    let corrected = tree::read(&recording(release, "corrected.txt")).unwrap_or_default();
    let is_kept = |line: &str| now.contains(line) || corrected.lines().any(|other| other == line);
    let lost: Vec<_> = then.lines().filter(|line| !is_kept(line)).collect();
    ensure!(
        lost.is_empty(),
        "{file} of {release} has lines that are no longer true:\n{}",
        lost.join("\n")
    );
    Ok(())
}

/// The folder with the programs of this checkout.
fn programs() -> Result<PathBuf> {
    Ok(program(ROUTER)?.with_file_name(""))
}

fn short(program: &str) -> &str {
    program.trim_start_matches("gjallarhorn-")
}

fn output(command: &mut Command) -> Result<String> {
    let output = command.output()?;
    Ok(String::from_utf8([output.stdout, output.stderr].concat())?)
}

fn yaml(file: &Path) -> Result<serde_json::Value> {
    yaml_serde::from_str(&tree::read(file)?).with_context(|| file.display().to_string())
}

/// Writes a file, and the folders above it.
fn write(file: &Path, text: &str) -> Result<()> {
    fs::create_dir_all(file.parent().context("no folder")?)?;
    Ok(fs::write(file, text)?)
}

fn text_of(lines: &Lines) -> String {
    lines.iter().map(|line| format!("{line}\n")).collect()
}

/// Copies what is in a folder into another one.
fn copy(from: &Path, to: &Path) -> Result<()> {
    Program::new("cp", "cp")
        .arg("-r")
        .arg(from.join("."))
        .arg(to)
        .run(DEFAULT_TIMEOUT)
        .map(drop)
}
