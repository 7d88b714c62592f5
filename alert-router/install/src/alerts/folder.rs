//! The folder from which Prometheus loads the rules.

use std::collections::BTreeSet;
use std::fs;
use std::io::ErrorKind;
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, anyhow, bail};
use gjallarhorn_service::bounded;
use gjallarhorn_service::whole_file::{self, Access, Draft};

use super::source::{RuleFile, file_name};

/// The folder of the rule files. Everybody may read it, and Prometheus loads `*.yaml` from it.
pub(crate) const FOLDER: &str = "/var/lib/gjallarhorn-rules";
/// How the names of the copies of a person's own rules begin.
pub(crate) const OWN_PREFIX: &str = "own-";
/// An empty file that says that the rule files beside it are not a person's own.
pub(super) const MARK: &str = ".gjallarhorn-alerts";
/// How a file begins that was made for this installation.
pub(super) const HEADER: &str = "# Written by `gjallarhorn-router alerts apply`";
pub(super) const MAX_FILES: usize = 1000;
const MAX_BYTES: usize = 16 << 20;

/// The files of a folder that were written on request, also by a release with other names for them.
pub(super) fn written(folder: &Path) -> Vec<RuleFile> {
    let is_added = |name: &String| {
        let mut starts = [OWN_PREFIX, "house-", "optional-"].into_iter();
        starts.any(|start| name.starts_with(start))
            && Path::new(name).extension().is_some_and(|end| end == "yaml")
    };
    let read = |name: String| {
        let text = bounded::read_text(&folder.join(&name), MAX_BYTES).ok()?;
        text.starts_with(HEADER).then_some(RuleFile { name, text })
    };
    let names = bounded::list(folder, MAX_FILES).unwrap_or_default();
    names
        .into_iter()
        .filter(is_added)
        .filter_map(read)
        .collect()
}

/// The files that differ in a folder, and the names of ours that are no longer wanted.
pub(crate) fn differences<'a>(
    folder: &Path,
    files: &'a [RuleFile],
) -> (Vec<&'a RuleFile>, Vec<String>) {
    let is_there = |file: &RuleFile| {
        bounded::read_text(&folder.join(&file.name), file.text.len())
            .is_ok_and(|old| old == file.text)
    };
    let ours = gjallarhorn_release::rule_files().map(|(set, file, _)| file_name(set, file));
    let ours = BTreeSet::from_iter(ours.chain(written(folder).into_iter().map(|file| file.name)));
    let unwanted = ours
        .into_iter()
        .filter(|name| files.iter().all(|file| file.name != *name) && folder.join(name).exists());
    (
        files.iter().filter(|file| !is_there(file)).collect(),
        unwanted.collect(),
    )
}

/// Writes the files that differ, if promtool accepts them, and deletes those that are no longer
/// wanted. Returns what was done.
///
/// # Errors
/// A file cannot be written, promtool refuses one, or without `force` a file of somebody else would
/// be lost.
pub(super) fn write(folder: &Path, files: &[RuleFile], force: bool) -> Result<String> {
    let (changed, unwanted) = differences(folder, files);
    let is_ours = force || folder == Path::new(FOLDER) || folder.join(MARK).exists();
    let mut lost = changed
        .iter()
        .map(|file| &file.name)
        .chain(&unwanted)
        .map(|name| folder.join(name));
    if let Some(path) = lost.find(|path| !is_ours && path.exists()) {
        bail!(
            "{} was not written by this command, so nothing was changed. --force replaces it",
            path.display()
        );
    }
    let written = replace(folder, &changed, &unwanted);
    let checked = written.map_err(|error| {
        match error
            .downcast_ref::<std::io::Error>()
            .map(std::io::Error::kind)
        {
            Some(ErrorKind::PermissionDenied) => {
                anyhow!(
                    "no permission to write to {}. Run it with sudo",
                    folder.display()
                )
            }
            Some(_) => error.context(format!("cannot write to {}", folder.display())),
            None => error,
        }
    })?;
    Ok(match (changed.len(), unwanted.len()) {
        (0, 0) => format!("{} has these rules already\n", folder.display()),
        (written, 0) => format!(
            "{checked}{}: {written} of {} rule files written\n",
            folder.display(),
            files.len()
        ),
        (written, deleted) => {
            format!(
                "{checked}{}: {written} of {} rule files written, {deleted} deleted\n",
                folder.display(),
                files.len()
            )
        }
    })
}

/// Replaces no file before all are on the disk and checked. Prometheus runs as another user, so
/// everybody may read new ones.
fn replace(folder: &Path, changed: &[&RuleFile], unwanted: &[String]) -> Result<&'static str> {
    whole_file::create_public_folders(folder)?;
    let drafts = changed
        .iter()
        .map(|file| Draft::new(&folder.join(&file.name), &file.text, Access::Public));
    let drafts = drafts.collect::<Result<Vec<Draft>, _>>()?;
    let checked = validate(&drafts)?;
    if folder != Path::new(FOLDER) && !folder.join(MARK).exists() {
        whole_file::replace(&folder.join(MARK), "", Access::Usual)?;
    }
    drafts
        .into_iter()
        .try_for_each(|draft| draft.commit().map(drop))?;
    unwanted
        .iter()
        .try_for_each(|name| fs::remove_file(folder.join(name)))?;
    Ok(checked)
}

/// Has promtool check the files, and returns a line about it.
fn validate(drafts: &[Draft]) -> Result<&'static str> {
    if drafts.is_empty() {
        return Ok("");
    }
    let checked = promtool(drafts.iter().map(Draft::path));
    match checked.context("promtool refuses the new rules, so nothing was changed")? {
        Some(()) => Ok("promtool accepts the new rules\n"),
        None => Ok("promtool is not installed, so it has not checked the new rules\n"),
    }
}

/// Has promtool check rule files. `None` if it is not installed.
pub(super) fn promtool<'a>(files: impl IntoIterator<Item = &'a Path>) -> Result<Option<()>> {
    outcome(
        limited("promtool")
            .args(["check", "rules", "--"])
            .args(files),
    )
}

/// A program that is ended after two minutes.
pub(super) fn limited(program: &str) -> Command {
    let mut command = Command::new("timeout");
    command.args(["120", program]).stdin(Stdio::null());
    command
}

/// Runs a [`limited`] program. `None` if it is not installed.
pub(super) fn outcome(command: &mut Command) -> Result<Option<()>> {
    const NOT_FOUND: i32 = 127;
    match command.output() {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        Err(error) => bail!("it cannot be started: {error}"),
        Ok(output) if output.status.code() == Some(NOT_FOUND) => Ok(None),
        Ok(output) if output.status.success() => Ok(Some(())),
        Ok(output) => bail!(
            "{} ({})",
            String::from_utf8_lossy(&output.stderr).trim(),
            output.status
        ),
    }
}
