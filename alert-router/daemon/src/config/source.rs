//! Where the configuration comes from: a file, and the flags above it.

use std::error::Error;
use std::path::{Path, PathBuf};

use gjallarhorn_service::config::{ConfigError, config_file, load, load_with_text};

use crate::config::{Config, complaints, warnings};
use crate::installation::CHART;

/// The configuration file that is read when none is named.
pub const DEFAULT_FILE: &str = "/etc/gjallarhorn/router.yaml";

/// Where the configuration comes from.
#[derive(Clone, Debug, Default)]
pub struct Source {
    /// The file named by `--config`.
    pub path: Option<PathBuf>,
    /// Flags that override the file.
    pub overrides: Overrides,
    /// `--allow-unauthenticated` is set.
    pub allow_unauthenticated: bool,
}

/// Flags that override the file.
#[derive(Clone, Debug, Default)]
pub struct Overrides {
    /// Addresses.
    pub listen: Vec<String>,
    /// The state directory.
    pub state_dir: Option<PathBuf>,
}

/// A configuration that was checked.
#[derive(Clone, Debug, Default)]
pub struct Content {
    /// That of the file, with the flags above it.
    pub config: Config,
    /// The keys and values of its file, without comments.
    pub(crate) text: String,
    /// One sentence for each key that does not mean what it seems to.
    pub(crate) warnings: Vec<String>,
}

impl Source {
    /// The file that is read if it exists.
    pub(crate) fn usual_path(&self) -> &Path {
        self.path.as_deref().unwrap_or(Path::new(DEFAULT_FILE))
    }

    /// The file that is read: the named one, else [`DEFAULT_FILE`] if there is one. Without a file
    /// the defaults apply.
    #[must_use]
    pub fn file(&self) -> Option<PathBuf> {
        config_file(self.path.as_deref(), Path::new(DEFAULT_FILE))
    }

    /// One sentence for each key of the file that does not mean what it seems to.
    #[must_use]
    pub fn warnings(&self) -> Vec<String> {
        self.file()
            .and_then(|path| load(&path).ok())
            .map(|file| warnings::of(&file))
            .unwrap_or_default()
    }

    /// Reads and checks the configuration.
    ///
    /// # Errors
    /// In whole sentences: what is wrong and where.
    pub fn content(&self) -> Result<Content, Box<dyn Error + Send + Sync>> {
        let content = self.unchecked()?;
        let wrong = complaints(&content.config, self.allow_unauthenticated);
        if wrong.is_empty() {
            return Ok(content);
        }

        let place = self
            .file()
            .map_or_else(String::new, |path| format!("{}: ", path.display()));
        Err(wrong
            .iter()
            .map(|complaint| format!("{place}{complaint}"))
            .collect::<Vec<_>>()
            .join("\n")
            .into())
    }

    /// Reads the configuration, and checks only its keys and the types of their values.
    pub(super) fn unchecked(&self) -> Result<Content, ConfigError> {
        let (config, text) = match self.file() {
            Some(path) => load_with_text::<Config>(&path)?,
            None => Default::default(),
        };
        Ok(self.with_flags(config, text))
    }

    /// The keys and values of the file, whether or not this release knows them.
    pub(crate) fn text(&self) -> Option<String> {
        let (_, text) = load_with_text::<serde_json::Value>(&self.file()?).ok()?;
        Some(text)
    }

    /// The content of the file, with the flags above it, and what the chart adds.
    pub(super) fn with_flags(&self, mut config: Config, text: String) -> Content {
        if !self.overrides.listen.is_empty() {
            config.listen.clone_from(&self.overrides.listen);
        }
        if let Some(directory) = &self.overrides.state_dir {
            config.state_dir.clone_from(directory);
        }
        if let Some(chart) = &*CHART {
            let pages = chart.pages_port.map(|port| format!(":{port}"));
            config.listen.extend(pages);
            config.external_url = config.external_url.or_else(|| chart.external_url());
        }
        Content {
            config,
            text,
            warnings: self.warnings(),
        }
    }

    /// Only the keys of [`Source::content`].
    pub fn config(&self) -> Result<Config, Box<dyn Error + Send + Sync>> {
        Ok(self.content()?.config)
    }
}
