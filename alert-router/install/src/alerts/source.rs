//! The file with the settings.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use gjallarhorn_daemon::catalogue::{LABEL, catalogue};
use gjallarhorn_daemon::installation::CHART;
use gjallarhorn_rules::settings::Settings;
use gjallarhorn_rules::{SETS, joined, plain};
use gjallarhorn_service::config::{self, ConfigError};

use super::file::File;

/// The file with the alert settings.
pub const SETTINGS: &str = "/etc/gjallarhorn/alerts.yaml";

/// A rule file for Prometheus.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleFile {
    /// Its name in the folder, such as `zfs.yaml` or `house-hosts.yaml`.
    pub name: String,
    /// Its content.
    pub text: String,
}

/// Valid settings.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Source {
    /// The file that has them; `None` for the defaults.
    pub file: Option<PathBuf>,
    /// What it says.
    pub settings: Settings,
}

/// The settings that belong to a configuration file of the router, or to the usual one.
#[must_use]
pub(crate) fn beside(configuration: Option<&Path>) -> PathBuf {
    // In a pod, only a mounted folder changes without a restart of the router.
    let name = match *CHART {
        Some(_) => "chart/alerts.yaml",
        None => "alerts.yaml",
    };
    configuration
        .unwrap_or(Path::new(SETTINGS))
        .with_file_name(name)
}

/// The rule files for the settings in this file. Without the file, the defaults apply.
///
/// # Errors
/// The file cannot be read, or is invalid.
pub fn rule_files(settings: &Path) -> Result<Vec<RuleFile>> {
    Source::find(settings)?.rule_files()
}

/// The name in the folder for a file of a set.
pub(super) fn file_name(set: &str, file: &str) -> String {
    if set == "essential" {
        format!("{file}.yaml")
    } else {
        format!("{set}-{file}.yaml")
    }
}

impl Source {
    /// Reads a file if it exists.
    ///
    /// # Errors
    /// As [`Source::read`], or it was saved with the ending `.yml`.
    pub fn find(file: &Path) -> Result<Source> {
        if config::config_file(None, file).is_some() {
            return Source::read(file);
        }
        let other = file.with_extension("yml");
        ensure!(
            !other.exists(),
            "{} is not read: rename it to {}",
            other.display(),
            file.display()
        );
        Ok(Source::default())
    }

    /// Reads a file.
    ///
    /// # Errors
    /// It cannot be read, or is invalid.
    pub fn read(file: &Path) -> Result<Source> {
        let settings = config::load::<File>(file)
            .map_err(without_path)?
            .checked()
            .context(file.display().to_string())?;
        Ok(Source {
            file: Some(file.to_owned()),
            settings,
        })
    }

    /// Reads the text of a file.
    ///
    /// # Errors
    /// It is invalid.
    pub fn parse(text: &str) -> Result<Source> {
        let settings = config::parse::<File>("alerts.yaml", text)
            .map_err(without_path)?
            .checked()?;
        Ok(Source {
            file: Some("alerts.yaml".into()),
            settings,
        })
    }

    /// The rule files, with [`LABEL`]. Each set is one group, in one of its files.
    ///
    /// # Errors
    /// The program was built with damaged files.
    pub fn rule_files(&self) -> Result<Vec<RuleFile>> {
        let mut files = Vec::new();
        for set in SETS {
            let of_set = gjallarhorn_release::rule_files().filter(|(its_set, ..)| its_set == set);
            let shipped: Vec<_> = of_set.map(|(_, file, text)| (file, text)).collect();
            for (file, text) in joined::rule_files(catalogue()?, &self.settings, set, &shipped)? {
                files.push(RuleFile {
                    name: file_name(set, file),
                    text: labelled(&text),
                });
            }
        }
        Ok(files)
    }

    /// The name of each file of plain rules, with its text unless all its alerts are off.
    pub(crate) fn plain_rule_files(&self) -> Result<Vec<(String, Option<String>)>> {
        let mut files = Vec::new();
        for (set, file, source) in gjallarhorn_release::rule_sources() {
            let text = plain::rule_file(catalogue()?, &self.settings, source)?;
            files.push((file_name(set, file), text.as_deref().map(labelled)));
        }
        Ok(files)
    }
}

/// Adds [`LABEL`] to the alerting rules of a generated file.
fn labelled(text: &str) -> String {
    let (mut labelled, mut is_alert) = (String::new(), false);
    for line in text.split_inclusive('\n') {
        labelled.push_str(line);
        if let Some(rule) = line.strip_prefix("  - ") {
            is_alert = rule.starts_with("alert: ");
        } else if is_alert && line == "    labels:\n" {
            labelled.push_str(&format!("      {}: {}\n", LABEL.0, LABEL.1));
        }
    }
    labelled
}

/// The reader adds the path of the key. Our messages are whole sentences, and name the alert.
fn without_path(mut error: ConfigError) -> ConfigError {
    if let ConfigError::Wrong { message, .. } = &mut error
        && let Some((sentence, _)) = message
            .rsplit_once(" in `")
            .filter(|(start, _)| start.ends_with(['.', '?']))
    {
        message.truncate(sentence.len());
    }
    error
}
