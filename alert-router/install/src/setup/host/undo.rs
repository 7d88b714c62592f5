//! `--undo`: gives each file its old bytes. From a file that a person has edited since, only our
//! lines are removed.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Result;
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::terminal::{ask_yes, print};
use gjallarhorn_service::bounded;
use gjallarhorn_setup::{disk, show};

use super::grafana::DASHBOARDS;
use super::reload::Services;
use super::{File, Kind, QUESTION, Reader, Record, record_file, retention, test_alert};
use crate::alerts::{FOLDER, OWN_PREFIX};
use crate::flags::SetupOptions;

pub(super) fn run(config_file: &Path, config: &Config, flags: &SetupOptions) -> Result<()> {
    let record_file = record_file(config_file);
    let mut record = Record::load(&record_file)?;
    let mut files = record.undo(&staying(&record, config_file, config)?)?;
    for file in &mut files {
        if let (Reader::PrometheusFlags, Some(earlier), Some(now)) =
            (file.reader, &file.new, &file.old)
            && let Some(text) = retention::kept(earlier, now)
        {
            file.new = Some(text);
        }
    }
    files.push(test_alert::leftover()?);
    let rules = [
        "house-",
        "optional-",
        OWN_PREFIX,
        "host-health.yaml",
        ".gjallarhorn-alerts",
    ];
    files.extend(added_later(&record, FOLDER, &rules, Reader::Prometheus)?);
    files.extend(added_later(
        &record,
        DASHBOARDS,
        &["gjallarhorn-"],
        Reader::Grafana,
    )?);
    files.retain(File::is_needed);
    print(&show::changes(&files, false));
    if !show::is_agreed(flags.dry_run, flags.yes, || ask_yes(QUESTION, true))? {
        return Ok(());
    }
    // A second run goes on where a killed one was.
    (record.is_loaded, record.is_proven) = (false, false);
    record.store(&record_file)?;
    let readers: BTreeSet<Reader> = record.files.iter().map(|entry| entry.reader).collect();
    Services { config_file }
        .change(&files, &readers)
        .map_err(|failed| failed.error)?;
    record
        .files
        .iter()
        .map(|entry| &entry.path)
        .chain([&record_file])
        .for_each(|path| disk::remove_drafts(path));
    record
        .folders
        .iter()
        .rev()
        .for_each(|folder| drop(fs::remove_dir(folder)));
    disk::remove(&record_file)?;
    print("The setup is undone. Packages that it has installed are still there.\n");
    Ok(())
}

/// What `alerts apply` or an upgrade has added to a folder, if `setup` has made that. The names of
/// those files begin with one of `starts`.
fn added_later(
    record: &Record,
    folder: &str,
    starts: &[&str],
    reader: Reader,
) -> Result<Vec<File>> {
    let Some(folder) = record
        .folders
        .iter()
        .find(|made| *made == Path::new(folder))
    else {
        return Ok(Vec::new());
    };
    let is_generated = |name: &String| starts.iter().any(|start| name.starts_with(start));
    let paths = bounded::list(folder, 1000)
        .unwrap_or_default()
        .into_iter()
        .filter(is_generated)
        .map(|name| folder.join(name));
    let later = paths.filter(|path| record.files.iter().all(|entry| entry.path != *path));
    later
        .map(|path| File::new(&path, Kind::Generated, reader, "", None))
        .collect()
}

/// The router's file and its secrets, if a person has edited it.
fn staying(record: &Record, config_file: &Path, config: &Config) -> Result<Vec<PathBuf>> {
    let now = disk::read(config_file)?;
    if now.is_none()
        || !record
            .files
            .iter()
            .any(|entry| entry.path == config_file && entry.is_edited(now.as_deref()))
    {
        return Ok(Vec::new());
    }
    print(&format!(
        "{} was changed after the setup, so it stays, with its secrets. A second --undo removes the sections that are as `setup` \
         writes them.\n",
        config_file.display()
    ));
    Ok(config
        .all_secret_files()
        .iter()
        .map(|secret| secret.to_string().into())
        .chain([config_file.into()])
        .collect())
}
