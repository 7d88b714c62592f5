//! A copy of the last configuration with which the router ran, in its state directory. It has no
//! comments, because people keep secrets in those. The values only name files with secrets.

use std::path::{Path, PathBuf};

use gjallarhorn_service::secret::environment;
use gjallarhorn_service::whole_file::{self, Access};
use gjallarhorn_service::{bounded, config};
use tracing::warn;

use crate::config::Config;
use crate::config::source::{Content, Source};
use crate::old_journals::last_good::with_todays_keys;

const NAME: &str = "last-good.yaml";
/// More than a configuration may have.
const LIMIT_BYTES: usize = 4 << 20;

/// Writes the copy, unless it is up to date. Blocks.
pub(crate) fn store(source: &Source, content: &Content) {
    let state_dir = &content.config.state_dir;
    write(state_dir, header(source) + &content.text);
    // A file that is empty or gone no longer names its `state_dir`, so the service notes that in
    // the usual one. Only systemd sets this variable.
    let usual = Config::default().state_dir;
    if environment("STATE_DIRECTORY").is_some() && !is_same(state_dir, &usual) {
        let note = format!("state_dir: {}\n", serde_json::json!(state_dir.to_str()));
        write(&usual, header(source) + &note);
    }
}

fn is_same(one: &Path, other: &Path) -> bool {
    one.canonicalize().ok() == other.canonicalize().ok()
}

fn write(folder: &Path, text: String) {
    let path = folder.join(NAME);
    if bounded::read_text(&path, LIMIT_BYTES).is_ok_and(|old| old == text) {
        return;
    }
    if let Err(error) = whole_file::replace(&path, text, Access::Private) {
        warn!(%error, "cannot keep a copy of the configuration");
    }
}

/// The copy of this source's file. It has passed the checks of the release that stored it, and
/// neither a newer check nor a removed key must keep it from running. Blocks.
pub fn load(source: &Source) -> Option<Content> {
    let path = state_dirs(source)
        .into_iter()
        .map(|folder| folder.join(NAME))
        .find(|path| {
            // Several files may name the same directory.
            bounded::read_text(path, LIMIT_BYTES)
                .is_ok_and(|text| text.starts_with(&header(source)))
        })?;
    let copy = Source {
        path: Some(path),
        ..source.clone()
    };
    let text = copy.text()?;
    let config = config::parse(NAME, &with_todays_keys(&text)).ok()?;
    let content = copy.with_flags(config, text);

    // The flags are not part of the copy, and may have changed.
    let is_unprotected = content.config.is_open() && !content.config.endpoint.has_secret();
    if is_unprotected && !source.allow_unauthenticated {
        return None;
    }
    Some(content)
}

/// What is wrong if a configuration reaches nobody, and the copy reaches somebody. An empty or cut
/// file is valid, and so is a route with one dash too many. Both would end all alerts. Blocks.
pub fn lost_targets(source: &Source, config: &Config) -> Option<String> {
    let has_target = config.remote_targets().next().is_some();
    if has_target && config.routes.may_send_critical(true) {
        return None;
    }
    let last = load(source)?.config;
    last.remote_targets().next()?;
    // Routes that already reached nobody are intended, and must keep working.
    if has_target && !last.routes.may_send_critical(true) {
        return None;
    }
    let what = match source.file() {
        Some(_) if has_target => "sends critical alerts to nobody, because of its `routes`",
        Some(_) => "has lost its last target",
        None => "is gone",
    };
    let path = source.usual_path().display();
    let copy = last.state_dir.join(NAME);
    let copy = copy.display();
    Some(format!(
        "{path} {what}. Restore it from {copy}. If this is intended, delete that copy"
    ))
}

/// Deletes the copy, so that the next start has only the file.
pub fn forget(config: &Config) {
    let _ = std::fs::remove_file(config.state_dir.join(NAME));
}

/// Whether a directory refuses to be written, although nothing is. Blocks.
pub(crate) fn is_read_only(state_dir: &Path) -> bool {
    let opened = std::fs::OpenOptions::new()
        .write(true)
        .open(state_dir.join(NAME));
    opened.is_err_and(|error| error.kind() == std::io::ErrorKind::ReadOnlyFilesystem)
}

fn header(source: &Source) -> String {
    let path = source.usual_path();
    let path = std::path::absolute(path).unwrap_or_else(|_| path.to_owned());
    let path = path.display().to_string();
    format!("# The last good content of {}\n", path.escape_debug())
}

/// Where the copy may be. The file that says so may have a mistake, so only its line is read.
fn state_dirs(source: &Source) -> Vec<PathBuf> {
    if let Some(folder) = &source.overrides.state_dir {
        return vec![folder.clone()];
    }
    let usual = Config::default().state_dir;
    let mut folders = Vec::new();
    for file in [source.usual_path(), &usual.join(NAME)] {
        let text = bounded::read(file, LIMIT_BYTES).unwrap_or_default();
        let text = String::from_utf8_lossy(&text);
        let lines = text.lines().filter(|line| line.contains("state_dir"));
        let named = lines.filter_map(|line| config::parse::<Config>("", line.trim()).ok());
        // A line in a comment gives the default, which is tried last.
        folders.extend(named.map(|one| one.state_dir).filter(|one| *one != usual));
    }
    folders.push(usual);
    folders
}
