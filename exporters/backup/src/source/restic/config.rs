//! The key `restic` of a target.

use std::path::PathBuf;

use gjallarhorn_service::config::Size;
use gjallarhorn_service::secret::SecretFile;
use schemars::JsonSchema;
use serde::Deserialize;

use super::Restic;
use super::snapshots::Origin;
use crate::parse::restic::GroupBy;
use crate::source::store::{Access, Address};
use crate::source::{Method, Open, Paths, Source};

/// The defaults of `read-back-per-day`. A provider may charge for what is read from a server.
const FROM_FOLDER: u64 = 4 << 30;
const FROM_SERVER: u64 = 512 << 20;

type PerDay = Size<0, { 1 << 40 }>;

/// The key `restic` of a target.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "Keys")]
#[schemars(with = "Keys")]
pub struct Config {
    pub(super) repository: Address,
    access: Access,
    pub(super) password_file: Option<SecretFile>,
    filter: Filter,
    /// Without it: by host and paths, with what [`super::hosts`] and [`super::tags`] find.
    pub(super) group_by: Option<GroupBy>,
    read_back_per_day: Option<PerDay>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Keys {
    repository: Address,
    credentials_file: Option<SecretFile>,
    ca_file: Option<PathBuf>,
    region: Option<String>,
    password_file: Option<SecretFile>,
    host: Option<String>,
    #[serde(default)]
    paths: Vec<String>,
    #[serde(default)]
    tags: Vec<String>,
    group_by: Option<GroupBy>,
    /// The most that is read of indexes, trees and files in a day. 0 switches reading back off.
    read_back_per_day: Option<PerDay>,
}

/// Which snapshots count: those of the host that have all of the paths and all of the tags.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Filter {
    host: Option<String>,
    paths: Vec<String>,
    tags: Vec<String>,
}

impl TryFrom<Keys> for Config {
    type Error = &'static str;

    fn try_from(keys: Keys) -> Result<Config, Self::Error> {
        let filter = Filter {
            host: keys.host,
            paths: keys.paths,
            tags: keys.tags,
        };
        if keys.password_file.is_none() && (filter != Filter::default() || keys.group_by.is_some())
        {
            return Err(
                "`host`, `paths`, `tags` and `group-by` need `password-file`: snapshots are encrypted. \
                        For a repository without a password, write `password-file: /dev/null`",
            );
        }
        Ok(Config {
            repository: keys.repository,
            access: Access {
                credentials_file: keys.credentials_file,
                ca_file: keys.ca_file,
                region: keys.region,
            },
            password_file: keys.password_file,
            filter,
            group_by: keys.group_by,
            read_back_per_day: keys.read_back_per_day,
        })
    }
}

impl Config {
    pub(super) fn is_on_server(&self) -> bool {
        !matches!(self.repository, Address::Folder(_))
    }

    pub(super) fn read_back_per_day(&self) -> u64 {
        self.read_back_per_day.map_or(
            if self.is_on_server() {
                FROM_SERVER
            } else {
                FROM_FOLDER
            },
            Size::get,
        )
    }

    /// Whether such snapshots count.
    pub(super) fn wants(&self, origin: &Origin) -> bool {
        let Filter { host, paths, tags } = &self.filter;
        host.as_ref().is_none_or(|host| **host == *origin.host)
            && paths.iter().all(|path| origin.paths.contains(path))
            && tags.iter().all(|tag| origin.tags.contains(tag))
    }
}

impl Open for Config {
    fn open(&self, paths: &Paths) -> Box<dyn Source> {
        let store = self.repository.open(&paths.root, self.access.clone());
        Box::new(Restic::new(self.clone(), store, paths))
    }

    fn location(&self) -> String {
        self.repository.to_string()
    }

    fn method(&self) -> Method {
        if self.password_file.is_some() {
            Method::Recorded
        } else {
            Method::FileTime
        }
    }
}
