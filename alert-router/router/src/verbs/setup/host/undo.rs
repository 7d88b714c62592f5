//! `--undo`: gives each file its old bytes. From a file that a person has edited since, only our lines are removed.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::Result;
use gjallarhorn_service::bounded;

use super::apply::Services;
use super::plan::{File, Kind, Reader};
use super::record::{self, Entry, Record};
use super::{show, test_alert};
use crate::alerts::FOLDER;
use crate::config::Config;
use crate::terminal::{ask_yes, print};
use crate::verbs::cli::SetupOptions;
use crate::verbs::setup::disk;

pub(super) fn run(config_file: &Path, config: &Config, flags: &SetupOptions) -> Result<()> {
    let record_file = record::path(config_file);
    let mut record = Record::load(&record_file)?;
    let mut files = plan(&record, config_file, config)?;
    files.push(test_alert::leftover()?);
    files.extend(later_rules(&record)?);
    files.retain(File::is_needed);
    print(&show::changes(&files, false));
    if flags.dry_run || (!flags.yes && !ask_yes("Make these changes, and reload the services?", true)?) {
        print("Nothing was changed.\n");
        return Ok(());
    }
    // A second run goes on where a killed one was.
    (record.is_loaded, record.is_proven) = (false, false);
    record.store(&record_file)?;
    let readers: BTreeSet<Reader> = record.files.iter().map(|entry| entry.reader).collect();
    Services { config_file }.change(&files, &readers).map_err(|failed| failed.error)?;
    record.files.iter().map(|entry| &entry.path).chain([&record_file]).for_each(|path| disk::remove_drafts(path));
    record.folders.iter().rev().for_each(|folder| drop(fs::remove_dir(folder)));
    disk::remove(&record_file)?;
    print("The setup is undone. Packages that it has installed are still there.\n");
    Ok(())
}

/// What `alerts apply` has added to the folder of rules, if `setup` has made that.
fn later_rules(record: &Record) -> Result<Vec<File>> {
    let Some(folder) = record.folders.iter().find(|folder| *folder == Path::new(FOLDER)) else { return Ok(Vec::new()) };
    let is_generated =
        |name: &String| ["house-", "optional-", ".gjallarhorn-alerts"].iter().any(|start| name.starts_with(start));
    let paths =
        bounded::list(folder, 1000).unwrap_or_default().into_iter().filter(is_generated).map(|name| folder.join(name));
    let later = paths.filter(|path| record.files.iter().all(|entry| entry.path != *path));
    later.map(|path| File::new(&path, Kind::Generated, Reader::Prometheus, "", None)).collect()
}

/// Configurations come first, so that none names a file that is gone.
fn plan(record: &Record, config_file: &Path, config: &Config) -> Result<Vec<File>> {
    let mut entries: Vec<&Entry> = record.files.iter().rev().collect();
    entries.sort_by_key(|entry| std::cmp::Reverse(entry.kind));
    let (mut files, mut stays) = (Vec::new(), false);
    for entry in entries {
        let mut file = File::new(&entry.path, entry.kind, entry.reader, "", entry.before.clone())?;
        file.check.clone_from(&entry.check);
        let path = entry.path.display();
        let is_in_use =
            stays && config.secret_files().iter().any(|secret| entry.path == Path::new(&secret.to_string()));
        // A file that a person has deleted stays deleted.
        let Some(now) = file.old.clone().filter(|_| !is_in_use) else { continue };
        if !entry.is_edited(Some(&now)) {
            files.push(file);
        } else if entry.path == config_file {
            print(&format!(
                "{path} was changed after the setup, so it stays, with its secrets. A second --undo removes the sections that are as \
                 `setup` writes them.\n"
            ));
            stays = true;
        } else {
            if entry.has_edits() {
                file.new = Some(entry.reverted(&now)?);
            }
            if file.is_needed() {
                let copy = entry.path.with_added_extension("before-undo");
                let what = if entry.has_edits() {
                    "only the items that it added are removed"
                } else {
                    "these changes are undone too"
                };
                print(&format!("{path} was changed after the setup: {what}. A copy is kept.\n"));
                let copy = File::new(&copy, Kind::Secret, entry.reader, "the copy", Some(now))?;
                files.extend([File { rights: file.rights, ..copy }, file]);
            }
        }
    }
    Ok(files)
}
