//! The configuration file as the service reads it. A file that has become empty is valid, and would
//! end all that it had configured. So the service keeps a copy of the last good one.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::{Path, PathBuf};

use gjallarhorn_service::bounded;
use gjallarhorn_service::config::{self, ConfigError};
use gjallarhorn_service::whole_file::{self, Access};

use crate::cli::{DEFAULT_FILE, Options};
use crate::registry::Settings;

/// The name of the copy in the state folder.
const COPY: &str = "last-good.yaml";
const LIMIT_BYTES: usize = 1024 * 1024;

/// The file of one command line.
#[derive(Clone, Debug)]
pub(crate) struct ConfigFile {
    named: Option<PathBuf>,
    copy: PathBuf,
}

/// A valid configuration.
#[derive(Clone, Debug)]
pub(crate) struct Content {
    pub(crate) settings: Settings,
    /// `None` if there is no file.
    pub(crate) text: Option<String>,
}

impl Content {
    /// Whether there is no file, or not even a comment in it.
    pub(crate) fn is_blank(&self) -> bool {
        let text = self.text.as_deref().unwrap_or_default();
        text.trim_start_matches('\u{feff}').trim().is_empty()
    }

    /// Tells two texts apart. Only equal versions of the program are sure to agree on it.
    pub(crate) fn hash(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        self.text.hash(&mut hasher);
        hasher.finish()
    }
}

impl ConfigFile {
    pub(crate) fn new(options: &Options, state: &Path) -> ConfigFile {
        ConfigFile {
            named: options.config.clone(),
            copy: state.join(COPY),
        }
    }

    /// Where the file is, or would be.
    pub(crate) fn path(&self) -> PathBuf {
        let path = self.named.as_deref().unwrap_or(Path::new(DEFAULT_FILE));
        std::path::absolute(path).unwrap_or_else(|_| path.to_owned())
    }

    /// `None` if no file is named, and the usual one does not exist. Blocks.
    pub(crate) fn text(&self) -> Result<Option<String>, ConfigError> {
        let file = config::config_file(self.named.as_deref(), Path::new(DEFAULT_FILE));
        let text = file.map(|file| bounded::read_text(&file, LIMIT_BYTES));
        text.transpose().map_err(ConfigError::Unreadable)
    }

    pub(crate) fn parse(&self, text: Option<String>) -> Result<Content, ConfigError> {
        let name = self.named.as_deref().unwrap_or(Path::new(DEFAULT_FILE));
        let name = name.display().to_string();
        let settings = config::parse(&name, text.as_deref().unwrap_or_default())?;
        Ok(Content { settings, text })
    }

    /// The configuration with which the service starts. If that is the copy, also why. Blocks.
    pub(crate) fn for_start(&self) -> Result<(Content, Option<String>), ConfigError> {
        let content = self.parse(self.text()?)?;
        // A power cut empties a file, but does not delete it.
        if content.text.is_some()
            && content.is_blank()
            && let Some(copy) = self.copied_text()
            && let Ok(last) = self.parse(Some(copy))
        {
            return Ok((last, Some(self.why_refused(&content))));
        }
        Ok((content, None))
    }

    /// What to tell a person about a blank file that had settings.
    pub(crate) fn why_refused(&self, blank: &Content) -> String {
        let what = match blank.text {
            Some(_) => "has become empty",
            None => "is gone",
        };
        format!(
            "{} {what}. Restore it from {}. To run without settings, write a comment into it",
            self.path().display(),
            self.copy.display()
        )
    }

    /// Makes the copy. Without settings there is nothing to lose. Blocks.
    pub(crate) fn keep(&self, content: &Content) {
        if content.settings == Settings::default() {
            return self.forget();
        }
        let header = self.header();
        // A file that was restored from the copy has the header already.
        let text = content.text.as_deref().unwrap_or_default();
        let text = text.trim_start_matches('\u{feff}');
        let text = text.strip_prefix(&header).unwrap_or(text);
        if self.copied_text().as_deref() == Some(text) {
            return;
        }
        if let Err(error) = whole_file::replace(&self.copy, header + text, Access::Private) {
            tracing::warn!(%error, "cannot keep a copy of the configuration");
        }
    }

    /// Deletes the copy, so that an empty file is accepted. Blocks.
    pub(crate) fn forget(&self) {
        if self.copied_text().is_some() {
            let _ = std::fs::remove_file(&self.copy);
        }
    }

    /// Exporters with different files may share a state folder.
    fn header(&self) -> String {
        format!("# The last good {}\n", self.path().display())
    }

    fn copied_text(&self) -> Option<String> {
        let header = self.header();
        let text = bounded::read_text(&self.copy, LIMIT_BYTES + header.len()).ok()?;
        text.strip_prefix(&header).map(str::to_owned)
    }
}
