//! Faults on real clusters of dqlite and etcd: each exporter must report the fault, and a node that
//! it calls safe to stop must be.

mod at_once;
mod behind;
mod damaged;
mod etcd;
mod installed;
mod phone;
mod procedures;
mod promotion;
mod random;
mod story;

use std::path::Path;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::process::Program;
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use gjallarhorn_suite::quorum::play::play;
use gjallarhorn_suite::quorum::report;
use gjallarhorn_suite::quorum::scenarios::SCENARIOS;
use gjallarhorn_suite::tree;

/// Which scenarios run: `all` as in `make prove`, or those whose name contains the text. Without
/// it, those of `make test`.
const SELECTED: &str = "GJALLARHORN_QUORUM";
/// A scenario with its own code, by name.
type Special = (&'static str, fn() -> Result<()>);
/// These take minutes. They are selected in the same way, and are not part of `make test-system`.
const SPECIAL: [Special; 2] = [
    ("a voter that stays behind", behind::play),
    ("a standby that is promoted", promotion::play),
];
/// The page into which the results are written, if any.
const RESULTS: &str = "GJALLARHORN_QUORUM_RESULTS";

#[test]
#[ignore = "needs root and dqlite"]
fn every_fault_is_reported_and_every_safe_stop_is_safe() -> Result<()> {
    let selected = selected();
    let wanted = SCENARIOS
        .iter()
        .filter(|scenario| match selected.as_deref() {
            None => scenario.short,
            Some("all") => true,
            Some(part) => scenario.name.contains(part),
        });
    let outcomes: Vec<_> = wanted
        .map(|scenario| play(scenario, &|line| println!("{line}")))
        .collect();
    let special = SPECIAL.iter().filter(|(name, _)| {
        selected
            .as_deref()
            .is_some_and(|part| part == "all" || name.contains(part))
    });
    let special: Vec<_> = special.collect();
    ensure!(
        !outcomes.is_empty() || !special.is_empty(),
        "no scenario is called {selected:?}"
    );
    let text = report::markdown(&outcomes);
    println!("\n{text}");
    if let Some(path) = std::env::var_os(RESULTS) {
        write(Path::new(&path), &text)?;
    }
    for (name, play) in special {
        play().context(*name)?;
    }
    let errors = report::errors(&outcomes);
    ensure!(errors.is_empty(), "{}", errors.join("\n"));
    Ok(())
}

fn selected() -> Option<String> {
    std::env::var_os(SELECTED).and_then(|text| text.into_string().ok())
}

/// Each version of dqlite has its own section in the page.
fn write(path: &Path, text: &str) -> Result<()> {
    let suite = std::env::var_os("GJALLARHORN_DQLITE").unwrap_or_else(|| "host".into());
    let section = format!("states-{}", suite.to_string_lossy());
    let commit = Program::new("git", "git")
        .args(["log", "-1", "--format=%cs, commit %h"])
        .within(&checkout());
    let text = format!("{}\n{text}", commit.run(DEFAULT_TIMEOUT)?);
    std::fs::write(
        path,
        report::replace_section(&tree::read(path)?, &section, &text),
    )?;
    Ok(())
}
