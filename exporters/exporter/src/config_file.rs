//! The configuration file as the service reads it, and the copy of the last good one.
//!
//! One rule holds at the start and while the service runs: in place of a file that is refused, the
//! last good one runs.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::{Path, PathBuf};

use anyhow::anyhow;
use gjallarhorn_service::bounded;
use gjallarhorn_service::config::{self, ConfigError};
use gjallarhorn_service::whole_file::{self, Access};
use serde::Deserialize;
use serde::de::IgnoredAny;

use crate::cli::{DEFAULT_FILE, Options};
use crate::refusal::Refusal;
use crate::registry::{Settings, StoredSettings};

/// The name of the copy in the state folder.
const COPY: &str = "last-good.yaml";
const LIMIT_BYTES: usize = 1024 * 1024;

/// The file of one command line. All functions that read or write block.
#[derive(Clone, Debug)]
pub(crate) struct ConfigFile {
    named: Option<PathBuf>,
    state: PathBuf,
    /// Whether a change that ends the watching of backups is refused.
    guards_backups: bool,
}

/// A valid configuration.
#[derive(Clone, Debug, Default)]
pub(crate) struct Content {
    pub(crate) settings: Settings,
    /// `None` if there is no file.
    text: Option<String>,
}

/// The keys of a map; `None` if the map is not written, or has nothing after its colon.
type Keys = Option<BTreeMap<String, IgnoredAny>>;

/// A file as it is written. [`Settings`] cannot tell `targets: {}` from a missing key.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Written {
    backup: WrittenBackup,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct WrittenBackup {
    targets: Keys,
}

impl Content {
    fn has_backups(&self) -> bool {
        !self.settings.backup.targets.is_empty()
    }

    /// Whether the backups' `targets`, or the whole file, is `{}`. `backup: {}` does not count: the
    /// chart writes that when its value is missing.
    pub(crate) fn drops_backups(&self) -> bool {
        let file = config::parse::<Keys>("", self.text());
        let targets = config::parse("", self.text()).map(|file: Written| file.backup.targets);
        let mut both = [file, targets].into_iter();
        both.any(|keys| matches!(keys, Ok(Some(keys)) if keys.is_empty()))
    }

    /// Whether no key has a value. `{}` is a value: a person writes it on purpose.
    fn is_empty(&self) -> bool {
        let has_value = |line: &str| {
            let line = line.split('#').next().unwrap_or_default().trim();
            !matches!(line, "" | "---") && !line.ends_with(':')
        };
        self.settings == Settings::default() && !self.text().lines().any(has_value)
    }

    fn text(&self) -> &str {
        self.text.as_deref().unwrap_or_default()
    }

    /// Whether `text` is the start of this text, and ends within one of its lines.
    fn is_cut_to(&self, text: &str) -> bool {
        let rest = self.text().strip_prefix(text).unwrap_or_default();
        let is_in_line = |letter: char| !matches!(letter, '\n' | '\r');
        text.ends_with(is_in_line) && rest.starts_with(is_in_line)
    }

    /// As [`ConfigFile::hash`].
    pub(crate) fn hash(&self) -> u64 {
        hash(self.text.as_deref())
    }
}

impl ConfigFile {
    pub(crate) fn new(options: &Options, state: &Path) -> ConfigFile {
        ConfigFile {
            named: options.config.clone(),
            state: state.to_owned(),
            guards_backups: true,
        }
    }

    /// For a command that watches no backups, and runs too seldom to see each `targets: {}`.
    pub(crate) fn without_backups(self) -> ConfigFile {
        ConfigFile {
            guards_backups: false,
            ..self
        }
    }

    /// Where the file is, or would be.
    pub(crate) fn path(&self) -> PathBuf {
        std::path::absolute(self.name()).unwrap_or_else(|_| self.name().to_owned())
    }

    /// Tells two texts apart; `None` if the file cannot be read. Only equal versions of the program
    /// are sure to agree on it.
    pub(crate) fn hash(&self) -> Option<u64> {
        Some(hash(self.text().ok()?.as_deref()))
    }

    /// The file, if it may replace `last`.
    pub(crate) fn after(&self, last: &Content) -> Result<Content, Refusal> {
        let content = self.parse(self.text()?)?;
        self.check_whole(&content, last)?;
        if self.guards_backups {
            self.check_backups(&content, last)?;
        }
        Ok(content)
    }

    /// What is left of a damaged file may be valid, and would end all that it had configured.
    fn check_whole(&self, content: &Content, last: &Content) -> Result<(), Refusal> {
        let (mistake, what) = match content.text {
            _ if last.settings == Settings::default() => return Ok(()),
            None => ("gone", "is gone"),
            Some(_) if content.is_empty() => ("empty", "has become empty"),
            Some(_) if last.is_cut_to(content.text()) => ("cut off", "ends within a line"),
            Some(_) => return Ok(()),
        };
        let error = anyhow!(
            "{} {what}. Restore it from {}. To run without settings, write `{{}}` into it",
            self.path().display(),
            self.copy().display()
        );
        Err(Refusal::new(mistake, error))
    }

    /// Refuses a valid file with which no backup would be watched any more.
    fn check_backups(&self, content: &Content, last: &Content) -> Result<(), Refusal> {
        if last.has_backups() && !content.has_backups() && !content.drops_backups() {
            let error = anyhow!(
                "{} has lost its last backup target. Restore the targets from {}. To drop all \
                 backups on purpose, write `targets: {{}}` below `backup:`",
                self.path().display(),
                self.copy().display()
            );
            return Err(Refusal::new("no backup left", error));
        }

        // The role would not start.
        if content.has_backups()
            && let Err(error) = content.settings.backup.zone()
        {
            let error = anyhow!("{}: backup.timezone: {error}", self.path().display());
            return Err(Refusal::new("unknown time zone", error));
        }
        Ok(())
    }

    /// The file, if the service would start with it.
    pub(crate) fn read(&self) -> anyhow::Result<Content> {
        let last = self.last_good().unwrap_or_default();
        self.after(&last).map_err(|refusal| refusal.error)
    }

    /// The file, or else the copy.
    pub(crate) fn for_start(&self) -> anyhow::Result<Content> {
        self.read().or_else(|error| self.last_good().ok_or(error))
    }

    /// Makes the copy. Also of a file without settings, which the next typing error replaces too.
    pub(crate) fn keep(&self, content: &Content) {
        let header = self.header();
        // A file that was restored from the copy has the header already.
        let text = content.text();
        let text = text.strip_prefix(&header).unwrap_or(text);
        if self.copied_text().as_deref() == Some(text) {
            return;
        }
        let kept = std::fs::create_dir_all(&self.state)
            .and_then(|()| whole_file::replace(&self.copy(), header + text, Access::Private));
        if let Err(error) = kept {
            tracing::warn!(%error, "cannot keep a copy of the configuration");
        }
    }

    /// Deletes the copy, so that a file that is empty or has no backups is accepted.
    pub(crate) fn forget(&self) {
        if self.copied_text().is_some() {
            let _ = std::fs::remove_file(self.copy());
        }
    }

    fn name(&self) -> &Path {
        self.named.as_deref().unwrap_or(Path::new(DEFAULT_FILE))
    }

    /// `None` if no file is named, and the usual one does not exist.
    fn text(&self) -> Result<Option<String>, ConfigError> {
        let file = config::config_file(self.named.as_deref(), Path::new(DEFAULT_FILE));
        let text = file.map(|file| bounded::read_text(&file, LIMIT_BYTES));
        text.transpose().map_err(ConfigError::Unreadable)
    }

    fn parse(&self, text: Option<String>) -> Result<Content, ConfigError> {
        let name = self.name().display().to_string();
        let settings = config::parse(&name, text.as_deref().unwrap_or_default())?;
        Ok(Content { settings, text })
    }

    fn copy(&self) -> PathBuf {
        self.state.join(COPY)
    }

    /// Exporters with different files may share a state folder.
    fn header(&self) -> String {
        format!("# The last good {}\n", self.path().display())
    }

    fn copied_text(&self) -> Option<String> {
        let header = self.header();
        let text = bounded::read_text(&self.copy(), LIMIT_BYTES + header.len()).ok()?;
        text.strip_prefix(&header).map(str::to_owned)
    }

    fn last_good(&self) -> Option<Content> {
        let text = self.copied_text()?;
        let stored: StoredSettings = config::parse(COPY, &text).ok()?;
        let mut settings = Settings::from(stored);

        // The copy must start, also if an earlier release has kept it with a wrong time zone.
        if settings.backup.zone().is_err() {
            settings.backup.timezone = None;
        }
        Some(Content {
            settings,
            text: Some(text),
        })
    }
}

fn hash(text: Option<&str>) -> u64 {
    let mut hasher = DefaultHasher::new();
    text.hash(&mut hasher);
    hasher.finish()
}
