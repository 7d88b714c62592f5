//! The section `zfs: datasets:` of the configuration file.

use std::num::NonZeroU16;

use schemars::JsonSchema;
use serde::Deserialize;

use gjallarhorn_service::config::Span;
use gjallarhorn_text::wildcard::matches;

/// How many datasets of a pool get series unless the file says otherwise.
const LIMIT: usize = 1000;

/// Which datasets are watched.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub struct Config {
    /// If it is not empty, only these datasets are watched.
    pub include: Vec<Pattern>,
    /// Datasets that are not read at all.
    pub exclude: Vec<Pattern>,
    /// Datasets that are meant to fill their quota.
    pub ignore_quota: Vec<Pattern>,
    /// Whether the layers of container images are watched like other datasets.
    pub container_layers: bool,
    /// How many datasets of a pool get series.
    pub limit: Option<NonZeroU16>,
    /// How often they are read; without it, as often as the status of a healthy pool.
    pub interval: Option<Span<1, 3600>>,
}

impl Config {
    /// How many datasets of a pool get series.
    pub(crate) fn limit(&self) -> usize {
        self.limit.map_or(LIMIT, |limit| limit.get().into())
    }

    /// Whether a dataset has to be read: it is watched, or one below it may be.
    pub(crate) fn reads(&self, name: &str) -> bool {
        let leads_to_one = || {
            self.include
                .iter()
                .any(|pattern| pattern.may_be_below(name))
        };
        !covers(&self.exclude, name) && (self.includes(name) || leads_to_one())
    }

    /// Whether a dataset that was read is watched.
    pub(crate) fn includes(&self, name: &str) -> bool {
        self.include.is_empty() || covers(&self.include, name)
    }

    /// Whether it is a fault if the quota of a dataset is nearly full.
    pub(crate) fn watches_quota(&self, name: &str) -> bool {
        !covers(&self.ignore_quota, name)
    }
}

fn covers(patterns: &[Pattern], name: &str) -> bool {
    patterns.iter().any(|pattern| pattern.covers(name))
}

/// The name of a dataset, in which `*` stands for any text. It also means every dataset below.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
pub struct Pattern(String);

impl TryFrom<String> for Pattern {
    type Error = String;

    fn try_from(text: String) -> Result<Pattern, String> {
        // `valid_char` in OpenZFS `module/zcommon/zfs_namecheck.c`.
        let is_allowed =
            |letter: char| letter.is_ascii_alphanumeric() || "-_.: /*".contains(letter);
        let why = match text.chars().find(|letter| !is_allowed(*letter)) {
            Some(letter) => {
                format!("no dataset has {letter:?} in its name, and the only wildcard is `*`")
            }
            None if text.split('/').any(str::is_empty) => {
                "write it as `zfs list` shows it, such as tank/data".to_owned()
            }
            None => return Ok(Pattern(text)),
        };
        Err(format!("{text:?} is not the name of a dataset: {why}"))
    }
}

impl Pattern {
    /// Whether it matches a dataset or one above it.
    fn covers(&self, name: &str) -> bool {
        name.match_indices('/')
            .map(|(at, _)| &name[..at])
            .chain([name])
            .any(|name| matches(&self.0, name))
    }

    /// Whether it may match a dataset below this one.
    fn may_be_below(&self, name: &str) -> bool {
        let is_below = |text: &str| {
            text.strip_prefix(name)
                .is_some_and(|rest| rest.starts_with('/'))
        };
        match self.0.split_once('*') {
            Some((first, _)) => name.starts_with(first) || is_below(first),
            None => is_below(&self.0),
        }
    }
}
