//! The key `restic` of a target.

use std::path::PathBuf;

use gjallarhorn_service::config::Size;
use gjallarhorn_service::secret::SecretFile;
use schemars::JsonSchema;
use serde::Deserialize;

use super::Restic;
use super::parse::GroupBy;
use super::snapshots::Origin;
use crate::stores::{Access, Address};
use crate::tools::{Method, Open, Paths, Source};

/// The defaults of `read-back-per-day`. A provider may charge for what is read from a server.
const FROM_FOLDER: u64 = 4 << 30;
const FROM_SERVER: u64 = 512 << 20;

type PerDay = Size<0, { 1 << 40 }>;

/// The key `restic` of a target.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "Keys")]
#[schemars(with = "Keys")]
pub struct Config {
    pub(super) keys: Keys,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(super) struct Keys {
    pub(super) repository: Address,
    credentials_file: Option<SecretFile>,
    ca_file: Option<PathBuf>,
    region: Option<String>,
    pub(super) password_file: Option<SecretFile>,
    host: Option<String>,
    #[serde(default)]
    paths: Vec<String>,
    #[serde(default)]
    tags: Vec<String>,
    // Without it: by host and paths, with what the modules `hosts` and `tags` find.
    pub(super) group_by: Option<GroupBy>,
    /// The most that is read of indexes, trees and files in a day. 0 switches reading back off.
    read_back_per_day: Option<PerDay>,
}

impl TryFrom<Keys> for Config {
    type Error = &'static str;

    fn try_from(keys: Keys) -> Result<Config, Self::Error> {
        let is_filtered = keys.host.is_some() || !keys.paths.is_empty() || !keys.tags.is_empty();
        if keys.password_file.is_none() && (is_filtered || keys.group_by.is_some()) {
            return Err(
                "`host`, `paths`, `tags` and `group-by` need `password-file`: snapshots are encrypted. \
                        For a repository without a password, write `password-file: /dev/null`",
            );
        }
        Ok(Config { keys })
    }
}

impl Config {
    pub(super) fn is_on_server(&self) -> bool {
        !matches!(self.keys.repository, Address::Folder(_))
    }

    pub(super) fn read_back_per_day(&self) -> u64 {
        self.keys.read_back_per_day.map_or(
            if self.is_on_server() {
                FROM_SERVER
            } else {
                FROM_FOLDER
            },
            Size::get,
        )
    }

    /// Whether such snapshots count: those of the host that have all of the paths and all of the
    /// tags.
    pub(super) fn wants(&self, origin: &Origin) -> bool {
        let Keys {
            host, paths, tags, ..
        } = &self.keys;
        host.as_ref().is_none_or(|host| **host == *origin.host)
            && paths.iter().all(|path| origin.paths.contains(path))
            && tags.iter().all(|tag| origin.tags.contains(tag))
    }
}

impl Open for Config {
    fn open(&self, paths: &Paths) -> Box<dyn Source> {
        let keys = self.keys.clone();
        let access = Access {
            credentials_file: keys.credentials_file,
            ca_file: keys.ca_file,
            region: keys.region,
        };
        let store = keys.repository.open(&paths.root, access);
        Box::new(Restic::new(self.clone(), store, paths))
    }

    fn secrets(&self) -> Vec<&SecretFile> {
        let files = [&self.keys.password_file, &self.keys.credentials_file];
        files.into_iter().flatten().collect()
    }

    fn is_billed(&self) -> bool {
        matches!(self.keys.repository, Address::S3(_))
    }

    fn location(&self) -> String {
        self.keys.repository.to_string()
    }

    fn method(&self) -> Method {
        if self.keys.password_file.is_some() {
            Method::Recorded
        } else {
            Method::FileTime
        }
    }
}
