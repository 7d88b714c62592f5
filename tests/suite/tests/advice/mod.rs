//! What the manual and the runbooks tell people to do weakens no backup, and loses no secret.

mod news;
mod own_jobs;
mod saved_secrets;

use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::house::commands;
use gjallarhorn_suite::tree;
use regex_lite::Regex;

/// The commands of a page that contain a word, as one script.
pub(crate) fn documented(page: &str, word: &str) -> Result<String> {
    let lines = commands::lines(Path::new(page), &tree::read(&checkout().join(page))?);
    let texts = lines.into_iter().map(|line| line.text);
    let found = Vec::from_iter(texts.filter(|text| text.contains(word)));
    ensure!(!found.is_empty(), "no command of {page} has `{word}`");
    Ok(found.join("\n"))
}

/// The pages, runbooks and sources of messages that match a pattern.
fn places_with(pattern: &str) -> Result<Vec<PathBuf>> {
    let pattern = Regex::new(pattern)?;
    let mut found = Vec::new();
    for (folder, ending) in [("docs", ".md"), ("rules", ".md"), ("rules/source", ".yaml")] {
        for file in tree::files(&checkout().join(folder), ending)? {
            let file = Path::new(folder).join(file);
            if pattern.is_match(&tree::read(&checkout().join(&file))?) {
                found.push(file);
            }
        }
    }
    Ok(found)
}

/// The page with the command that marks a dataset. `guest::read_back` runs it.
pub(crate) const MARKING: &str = "docs/procedures/backups.md";

#[test]
fn only_the_page_with_the_guard_marks_a_dataset_as_needing_no_backup() -> Result<()> {
    let places = places_with(r"zfs\s+set\s+gjallarhorn:backup")?;
    assert_eq!(places, [Path::new(MARKING)]);
    Ok(())
}

#[test]
fn no_example_has_a_retention_of_its_own() -> Result<()> {
    // restic, borg and kopia; MinIO; Velero; sanoid.
    let retention = r"--keep-[a-z-]+[ =]\d|expire-days[ =]\d|--ttl[ =]\d|autoprune";
    assert_eq!(places_with(retention)?, Vec::<PathBuf>::new());
    Ok(())
}
