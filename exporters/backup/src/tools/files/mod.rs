//! Files that a job writes or copies. One of:
//!
//! - a `marker` that the job touches at its end,
//! - a `canary`: a file with the time in it, written at the origin and read at the copy, which says
//!   how old the copied data is,
//! - the files of a folder (`newest-in`), each of them a backup, or all of them together the copy
//!   of a tree.
//!
//! This file reads markers and canaries, [`folder`] and [`tree`] the rest. Which files are one
//! backup is decided in [`crate::dumps`]. [`read_back`] looks into the newest dumps.

use std::fs::{self, Metadata};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use gjallarhorn_service::config::Size;
use gjallarhorn_service::{Failure, FailureKind, bounded};
use jiff::Timestamp;
use nix::sys::statvfs::statvfs;
use schemars::JsonSchema;
use serde::Deserialize;

use super::{Method, Open, Paths, Source};
use crate::dumps::ONE_RUN;
use crate::dumps::parse::dated_name::DatedName;
use crate::model::read_back::Wanted;
use crate::model::{Backup, Item, Outcome, Reading};
use crate::stores::permissions;

mod contents;
mod examine;
mod folder;
mod mount;
pub(crate) mod parse;
mod read_back;
mod tree;
mod unpack;
mod walk;

use folder::{Filter, Folder};
use mount::Mount;
use walk::{Budget, Closed};

/// What is looked at in one reading.
const BUDGET: Budget = Budget {
    entries: 500_000,
    time: super::time_limit(60),
};
/// A folder that takes this long to read is read at most for one part in [`REST`] of the time, so
/// that the disk is free for others.
const SLOW: Duration = super::time_limit(1);
const REST: u32 = 20;
/// A canary holds a time.
const CANARY_BYTES: usize = 256;

/// The key `files` of a target.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "Keys")]
#[schemars(with = "Keys")]
pub struct Config {
    kind: Kind,
    /// The file or folder.
    path: PathBuf,
    filter: Filter,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Kind {
    Marker,
    Canary,
    /// Each file of a folder is a backup, if its name has the format.
    Folder,
    /// All files below a folder are one copy.
    Tree,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Keys {
    marker: Option<PathBuf>,
    canary: Option<PathBuf>,
    newest_in: Option<PathBuf>,
    #[serde(default)]
    recursive: bool,
    name: Option<String>,
    min_size: Option<Size<0, { u64::MAX }>>,
}

impl TryFrom<Keys> for Config {
    type Error = String;

    fn try_from(keys: Keys) -> Result<Config, String> {
        let is_filtered = keys.recursive || keys.name.is_some() || keys.min_size.is_some();
        let name = keys.name.as_deref().map(DatedName::new).transpose()?;
        let (kind, path) = match (keys.marker, keys.canary, keys.newest_in) {
            (None, None, Some(_)) if keys.recursive && name.is_some() => {
                return Err(
                    "`name` chooses among the files of one directory, it cannot be used with `recursive`".to_owned()
                );
            }
            (None, None, Some(folder)) => (
                if keys.recursive {
                    Kind::Tree
                } else {
                    Kind::Folder
                },
                folder,
            ),
            (Some(_), None, None) | (None, Some(_), None) if is_filtered => {
                return Err("`recursive`, `name` and `min-size` belong to `newest-in`".to_owned());
            }
            (Some(file), None, None) => (Kind::Marker, file),
            (None, Some(file), None) => (Kind::Canary, file),
            _ => {
                return Err(
                    "expected one of `marker` (a file), `canary` (a file) and `newest-in` (a directory)".to_owned()
                );
            }
        };
        Ok(Config {
            kind,
            path,
            filter: Filter {
                name,
                min_size: keys.min_size.map_or(0, Size::get),
            },
        })
    }
}

impl Config {
    /// Whether it shows how old the copy in `folder` is.
    pub(crate) fn has_copy(&self, folder: &Path) -> bool {
        match self.kind {
            Kind::Folder | Kind::Tree => self.path == folder,
            Kind::Marker | Kind::Canary => self.path.starts_with(folder),
        }
    }

    /// Whether it reads the dumps in `folder` with this pattern, in which `*` is mostly a date.
    pub(crate) fn has_dumps(&self, folder: &Path, pattern: &str) -> bool {
        let has_name = |name: &DatedName| {
            let names = ["2026-12-18", "20261218", "2026-12-18_0230"]
                .map(|date| pattern.replace('*', date));
            names
                .iter()
                .any(|sample| name.read(sample, &jiff::tz::TimeZone::UTC).is_some())
        };
        match self.kind {
            Kind::Folder => self.path == folder && self.filter.name.as_ref().is_none_or(has_name),
            Kind::Marker => self.path == folder.join(pattern),
            Kind::Canary | Kind::Tree => false,
        }
    }
}

impl Open for Config {
    fn open(&self, paths: &Paths) -> Box<dyn Source> {
        Box::new(Files::new(self, paths))
    }

    fn location(&self) -> String {
        self.path.display().to_string()
    }

    fn method(&self) -> Method {
        Method::FileTime
    }
}

/// The files of a target.
struct Files {
    config: Config,
    budget: Budget,
    folder: Folder,
    mount: Mount,
    /// A part of the folder that may not be read.
    denied: Option<Closed>,
    /// When a tree was last seen with nothing closed, in seconds since 1970.
    last_open: Option<i64>,
    /// What a folder held when it was last read, when that was, and how long it took.
    last: Option<(Reading, gjallarhorn_service::Timestamp, Duration)>,
}

impl Source for Files {
    fn read(&mut self, now: Timestamp, _: &dyn Fn() -> Wanted) -> Result<Reading, Failure> {
        let reading = match self.config.kind {
            Kind::Marker => marker(&self.config.path).map(one),
            Kind::Canary => canary(&self.config.path).map(one),
            Kind::Folder | Kind::Tree => self.folder(now),
        };
        let mut reading = reading.map_err(|failure| self.with_advice(failure))?;

        let path = &self.config.path;
        let disk = if path.is_dir() {
            path
        } else {
            path.parent().unwrap_or(path)
        };
        let has_backups = reading
            .items
            .values()
            .flat_map(|item| &item.backups)
            .any(Backup::is_good);
        reading.is_blank = self.mount.is_away(disk, has_backups, reading.is_blank);

        reading.disk = crate::stores::disk::of_folder(disk);

        // Below a bare mount point lies another disk.
        let disk = statvfs(disk).ok().filter(|_| !reading.is_blank);
        let free_bytes =
            disk.and_then(|disk| disk.blocks_available().checked_mul(disk.fragment_size()));

        let denied = self.denied.as_ref().map(|closed| match closed {
            Closed::Data(part) => format!("{part}; {}", permissions::for_listing(path)),
            Closed::Settings(part) => format!("{part}; {}", permissions::for_listing_all(path)),
        });
        // rsync closes a mirror while it runs, and its job may open it at its end.
        if self.config.kind == Kind::Tree {
            let now = now.as_second();
            self.last_open = denied.is_none().then_some(now).or(self.last_open);
            reading.may_open = self.last_open.is_some_and(|open| now - open < ONE_RUN);
        }
        Ok(Reading {
            free_bytes,
            denied,
            ..reading
        })
    }

    fn next_in(&self) -> Option<Duration> {
        self.folder.next_in()
    }
}

fn one(backup: Option<Backup>) -> Reading {
    Reading::of_one(Item {
        backups: backup.into_iter().collect(),
        ..Item::default()
    })
}

/// A marker is made to be empty: its size says nothing of the backup.
fn marker(file: &Path) -> Result<Option<Backup>, Failure> {
    if_there(
        file,
        fs::metadata(file).map_err(|error| Failure::io("read", file, error)),
    )?
    .map(|metadata| Ok(Backup::new(modified(&metadata), Outcome::Ok)))
    .transpose()
}

/// The time in a canary is that of the data: the copy was made later.
fn canary(file: &Path) -> Result<Option<Backup>, Failure> {
    let Some(bytes) = if_there(file, bounded::read(file, CANARY_BYTES))? else {
        return Ok(None);
    };
    let expected = "expected the time, as `date +%s` or `date -Is` writes it";
    let malformed = || Failure::malformed(file).because(expected);
    Ok(Some(Backup::new(
        parse::canary_time(&bytes).ok_or_else(malformed)?,
        Outcome::Ok,
    )))
}

/// `None` for a file that does not exist: there was no backup yet. Without its folder nothing is
/// known: a disk is not mounted.
fn if_there<T>(file: &Path, read: Result<T, Failure>) -> Result<Option<T>, Failure> {
    match read {
        Err(failure) if failure.is_absent() && file.parent().is_some_and(Path::is_dir) => Ok(None),
        read => read.map(Some),
    }
}

impl Files {
    fn new(config: &Config, paths: &Paths) -> Files {
        let path = paths
            .root
            .join(config.path.strip_prefix("/").unwrap_or(&config.path));
        let (config, folder) = (
            Config {
                path,
                ..config.clone()
            },
            Folder::new(paths),
        );
        Files {
            config,
            budget: BUDGET,
            folder,
            mount: Mount::default(),
            denied: None,
            last_open: None,
            last: None,
        }
    }

    /// What a folder holds, or held a moment ago if reading it takes long.
    fn folder(&mut self, now: Timestamp) -> Result<Reading, Failure> {
        if let Some((reading, read, took)) = &self.last
            && *took >= SLOW
            && read.elapsed() < *took * REST
        {
            return Ok(reading.clone());
        }
        let began = gjallarhorn_service::Timestamp::now();
        let Config { kind, path, filter } = &self.config;
        let (reading, denied) = match kind {
            Kind::Folder => self.folder.read(path, filter, self.budget, now)?,
            _ => tree::read(path, filter.min_size, self.budget, now)?,
        };
        self.denied = denied;
        // Dumps are read back only once, so their time asks for no rest.
        let took = began.elapsed().saturating_sub(self.folder.reader.took);
        self.last =
            (took >= SLOW).then(|| (reading.clone(), gjallarhorn_service::Timestamp::now(), took));
        Ok(reading)
    }

    fn with_advice(&self, failure: Failure) -> Failure {
        let path = &self.config.path;
        let is_folder = matches!(self.config.kind, Kind::Folder | Kind::Tree);
        let has_pattern = self.config.location().contains(['*', '%']);
        match failure.kind {
            FailureKind::Denied if is_folder => failure.because(permissions::for_listing(path)),
            FailureKind::Denied => failure.because(permissions::for_file(path)),
            FailureKind::Absent if is_folder && has_pattern => failure.because(
                "`newest-in` is the directory itself; write the pattern for its files as `name`",
            ),
            _ => failure,
        }
    }
}

/// A time that no calendar has is taken for the oldest.
fn modified(metadata: &Metadata) -> Timestamp {
    Timestamp::from_second(metadata.mtime()).unwrap_or_default()
}

#[cfg(test)]
mod tests;
