//! Reads settings like systemd: a main file from the first folder that has one, and drop-ins from
//! all folders, sorted by name. Of two drop-ins with the same name, the one in the first folder
//! counts. systemd.conf(5), "configuration directories and precedence".

use std::collections::BTreeMap;

use gjallarhorn_service::{Failure, FailureKind};

use crate::ini::Ini;
use crate::root::{Entry, Root, absent_is};

/// The largest settings file.
pub const SETTINGS_LIMIT: usize = 64 * 1024;

/// The files, in the order in which they are applied.
#[derive(Debug, Default)]
pub struct Settings {
    files: Vec<File>,
}

impl Settings {
    /// Reads the main file `name` and its drop-ins. The first of `folders` has priority. Files for
    /// which `is_left_out` returns true are treated as if they did not exist, so they do not
    /// replace a file in a later folder.
    ///
    /// # Errors
    /// As [`Root::text`], except `absent`.
    pub fn read(
        root: &Root,
        folders: &[&str],
        name: &str,
        is_left_out: fn(&str) -> bool,
    ) -> Result<Settings, Failure> {
        let mut settings = Settings::default();
        for folder in folders {
            let path = format!("{folder}/{name}");
            if root.entry(&path)? != Entry::Absent {
                settings.files.push(read(root, &path)?.0);
                break;
            }
        }
        settings
            .files
            .extend(drop_ins(root, folders, name, is_left_out)?);
        Ok(settings)
    }

    /// The settings of all files.
    #[must_use]
    pub fn merged(&self) -> Ini {
        let mut merged = Ini::default();
        self.files
            .iter()
            .for_each(|(_, ini)| merged.append(ini.clone()));
        merged
    }

    /// The last file for which `says` holds.
    pub fn file_that(&self, says: impl Fn(&Ini) -> bool) -> Option<&str> {
        self.files
            .iter()
            .rev()
            .find(|(_, ini)| says(ini))
            .map(|(path, _)| path.as_str())
    }
}

type File = (String, Ini);

fn drop_ins(
    root: &Root,
    folders: &[&str],
    name: &str,
    is_left_out: fn(&str) -> bool,
) -> Result<Vec<File>, Failure> {
    let mut found = BTreeMap::new();
    for folder in folders {
        let folder = format!("{folder}/{name}.d");
        for file in list(root, &folder)?
            .into_iter()
            .filter(|file| file.ends_with(".conf"))
        {
            let (read, text) = read(root, &format!("{folder}/{file}"))?;
            if !is_left_out(&text) {
                found.entry(file).or_insert(read);
            }
        }
    }
    Ok(found.into_values().collect())
}

/// Reads a file. A link to `/dev/null` disables a file. Without `/dev`, as in a container, the link
/// has no target.
fn read(root: &Root, path: &str) -> Result<(File, String), Failure> {
    let text = absent_is(String::new(), root.text(path, SETTINGS_LIMIT))?;
    Ok(((format!("/{path}"), Ini::parse(&text)), text))
}

/// Lists a folder. One in `/run` that only root can read is ignored, because generators create it
/// at boot.
fn list(root: &Root, folder: &str) -> Result<Vec<String>, Failure> {
    match root.list(folder) {
        Err(failure) if failure.kind == FailureKind::Denied && folder.starts_with("run/") => {
            Ok(Vec::new())
        }
        listed => listed,
    }
}
