//! The folder from which Prometheus loads the rules.

use std::fs::{self, Permissions};
use std::io::{ErrorKind, Write as _};
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, anyhow, bail};
use gjallarhorn_service::bounded;

use super::source::{RuleFile, file_name};

/// The folder of the rule files. Everybody may read it, and Prometheus loads `*.yaml` from it.
pub const FOLDER: &str = "/var/lib/gjallarhorn-rules";
/// An empty file that says that the rule files beside it are not a person's own.
const MARK: &str = ".gjallarhorn-alerts";
/// The folder below it in which new files wait for promtool.
const NEW: &str = ".gjallarhorn-new";

/// The files that differ in a folder, and the names of ours that are no longer wanted.
pub(super) fn differences<'a>(folder: &Path, files: &'a [RuleFile]) -> (Vec<&'a RuleFile>, Vec<String>) {
    let is_there = |file: &RuleFile| {
        bounded::read_text(&folder.join(&file.name), file.text.len()).is_ok_and(|old| old == file.text)
    };
    let ours = gjallarhorn_release::rule_files().map(|(set, file, _)| file_name(set, file));
    let unwanted = ours.filter(|name| files.iter().all(|file| file.name != *name) && folder.join(name).exists());
    (files.iter().filter(|file| !is_there(file)).collect(), unwanted.collect())
}

/// Writes the files that differ, if promtool accepts them, and deletes those that are no longer wanted. Returns what was done.
///
/// # Errors
/// A file cannot be written, promtool refuses one, or without `force` a file of somebody else would be lost.
pub fn write(folder: &Path, files: &[RuleFile], force: bool) -> Result<String> {
    let (changed, unwanted) = differences(folder, files);
    let is_ours = force || folder == Path::new(FOLDER) || folder.join(MARK).exists();
    let mut lost = changed.iter().map(|file| &file.name).chain(&unwanted).map(|name| folder.join(name));
    if let Some(path) = lost.find(|path| !is_ours && path.exists()) {
        bail!("{} was not written by this command, so nothing was changed. --force replaces it", path.display());
    }
    let new = folder.join(NEW);
    let written = stage(folder, &changed).and_then(|()| validate(&new, &changed)).and_then(|checked| {
        if folder != Path::new(FOLDER) {
            fs::write(folder.join(MARK), "")?;
        }
        changed.iter().try_for_each(|file| fs::rename(new.join(&file.name), folder.join(&file.name)))?;
        unwanted.iter().try_for_each(|name| fs::remove_file(folder.join(name)))?;
        Ok(checked)
    });
    let _ = fs::remove_dir_all(&new);
    let checked = written.map_err(|error| match error.downcast_ref::<std::io::Error>().map(std::io::Error::kind) {
        Some(ErrorKind::PermissionDenied) => {
            anyhow!("no permission to write to {}. Run it with sudo", folder.display())
        }
        Some(_) => error.context(format!("cannot write to {}", folder.display())),
        None => error,
    })?;
    Ok(match (changed.len(), unwanted.len()) {
        (0, 0) => format!("{} has these rules already\n", folder.display()),
        (written, 0) => format!("{checked}{}: {written} of {} rule files written\n", folder.display(), files.len()),
        (written, deleted) => {
            format!(
                "{checked}{}: {written} of {} rule files written, {deleted} deleted\n",
                folder.display(),
                files.len()
            )
        }
    })
}

/// Writes the files where Prometheus does not look. It runs as another user, so they are readable whatever the umask is.
fn stage(folder: &Path, files: &[&RuleFile]) -> Result<()> {
    let missing: Vec<&Path> = folder.ancestors().take_while(|path| !path.exists()).collect();
    fs::create_dir_all(folder.join(NEW))?;
    missing.into_iter().try_for_each(|path| fs::set_permissions(path, Permissions::from_mode(0o755)))?;
    for RuleFile { name, text } in files {
        let mut file = fs::File::create(folder.join(NEW).join(name))?;
        file.write_all(text.as_bytes())?;
        file.set_permissions(Permissions::from_mode(0o644))?;
        file.sync_all()?;
    }
    Ok(())
}

/// Has promtool check the files, and returns a line about it.
fn validate(folder: &Path, files: &[&RuleFile]) -> Result<&'static str> {
    if files.is_empty() {
        return Ok("");
    }
    let mut command = limited("promtool");
    command.args(["check", "rules"]).args(files.iter().map(|file| &file.name)).current_dir(folder);
    match outcome(&mut command).context("promtool refuses the new rules, so nothing was changed")? {
        Some(()) => Ok("promtool accepts the new rules\n"),
        None => Ok("promtool is not installed, so it has not checked the new rules\n"),
    }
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
        Ok(output) => bail!("{} ({})", String::from_utf8_lossy(&output.stderr).trim(), output.status),
    }
}
