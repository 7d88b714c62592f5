//! Snapshots of ZFS datasets, and their replication to another pool.
//!
//! - [`reader`]: when a target is read. [`target`]: all its datasets as one reading. [`dataset`]:
//!   one of them.
//! - [`snapshots`]: what is kept of a long list of snapshots, and the item that it makes. [`pace`]:
//!   when the next one is due.
//! - [`received`]: whether a dataset is a copy.
//! - [`replica`]: which snapshots of a copy came from the original. [`scrub`]: when they were read
//!   back.
//! - [`tree`], [`mounts`], [`data`], [`survey`]: which datasets there are, where they are mounted,
//!   whether something is in them, and which are copies. The list of all datasets and `discover`
//!   use them too.
//! - [`child`]: the child process that asks the kernel, shared by all. [`check`]: what the verb
//!   `check` asks it.
//! - [`datasets`]: the list of all datasets, for the coverage. [`parse`]: names and mount tables.

use schemars::JsonSchema;
use serde::Deserialize;

use super::{Open, Paths, Source};

pub(crate) mod check;
pub(crate) mod child;
pub(crate) mod data;
mod dataset;
pub(crate) mod datasets;
pub(crate) mod mounts;
mod pace;
pub(crate) mod parse;
mod reader;
mod received;
mod replica;
mod scrub;
pub(crate) mod snapshots;
pub(crate) mod survey;
mod target;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod tree;

use reader::Reader;

/// The key `zfs` of a target.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    dataset: Name,
    /// Whether the datasets below it are read too.
    #[serde(default)]
    recursive: bool,
    /// Only snapshots with such names count, as one series.
    series: Option<String>,
    /// The dataset of which this one is a copy.
    replica_of: Option<Name>,
    /// Datasets that are left out, with all below them.
    #[serde(default)]
    exclude: Vec<Name>,
}

/// The name of a dataset.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
struct Name(String);

impl TryFrom<String> for Name {
    type Error = String;

    fn try_from(name: String) -> Result<Name, String> {
        if name.is_empty() || name.starts_with('/') || name.ends_with('/') || name.contains('@') {
            return Err(format!(
                "`{name}` is not a dataset name; expected a name such as `tank/data`, as `zfs list` shows it"
            ));
        }
        Ok(Name(name))
    }
}

impl Name {
    fn pool(&self) -> &str {
        tree::pool(&self.0)
    }

    /// The dataset at `path` below this one; this one if `path` is empty.
    fn below(&self, path: &str) -> String {
        if path.is_empty() {
            self.0.clone()
        } else {
            format!("{}/{path}", self.0)
        }
    }
}

impl Config {
    /// Whether it is the copy of a dataset on another pool.
    fn is_elsewhere(&self) -> bool {
        self.replica_of
            .as_ref()
            .is_some_and(|original| original.pool() != self.dataset.pool())
    }

    /// Whether the dataset at this path is left out, by its own name or that of its original, or is
    /// below such a one.
    fn excludes(&self, path: &str) -> bool {
        let roots = || std::iter::once(&self.dataset).chain(&self.replica_of);
        let mut paths = self
            .exclude
            .iter()
            .flat_map(|name| roots().filter_map(|root| tree::path_below(&name.0, &root.0)));
        paths.any(|excluded| !excluded.is_empty() && tree::path_below(path, excluded).is_some())
    }
}

impl Open for Config {
    fn open(&self, paths: &Paths) -> Box<dyn Source> {
        let file = crate::memory::read_back_file(&paths.state, &paths.target);
        Box::new(Reader::new(self.clone(), child::datasets(paths), file))
    }

    fn open_scheduled(&self, paths: &Paths) -> Box<dyn Source> {
        // Its schedule cannot be that of an hourly and of a monthly series: any snapshot counts.
        let series = self.series.clone().or_else(|| Some("*".to_owned()));
        Config {
            series,
            ..self.clone()
        }
        .open(paths)
    }

    fn replica(&self) -> Option<&str> {
        self.replica_of.as_ref().map(|_| self.dataset.0.as_str())
    }

    fn location(&self) -> String {
        match &self.replica_of {
            Some(original) => format!("{}, copy of {}", self.dataset.0, original.0),
            None => self.dataset.0.clone(),
        }
    }

    fn note(&self) -> Option<String> {
        let pool = self.dataset.pool();
        let note = || {
            format!(
                "snapshots are lost if pool {pool} is lost; a backup needs a copy on another pool"
            )
        };
        (!self.is_elsewhere()).then(note)
    }
}
