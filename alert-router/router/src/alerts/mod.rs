//! The alert settings of a user, and the rule files that follow from them.

use std::path::Path;

use anyhow::{Context, Result};
use gjallarhorn_service::config::{config_file, load};
use include_dir::{Dir, include_dir};
use serde::Deserialize;

/// The file with the alert settings.
pub const SETTINGS: &str = "/etc/gjallarhorn/alerts.yaml";
/// The folder of the rule files. Everybody may read it, and Prometheus loads `*.yaml` from it.
pub const FOLDER: &str = "/var/lib/gjallarhorn-rules";
/// The label of all alerts of these files, by which Alertmanager tells them from other people's.
pub const LABEL: (&str, &str) = ("rules", "gjallarhorn");

static ESSENTIAL: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../../rules/essential");

/// A rule file for Prometheus.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleFile {
    /// Its name in the folder, such as `zfs.yaml`.
    pub name: String,
    /// Its content.
    pub text: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Settings {}

/// The rule files for the settings in this file. Without the file, the defaults apply.
///
/// # Errors
/// The file cannot be read, or is invalid.
pub fn rule_files(settings: &Path) -> Result<Vec<RuleFile>> {
    config_file(None, settings).map(|file| load::<Settings>(&file)).transpose()?;
    let file = |file: &include_dir::File<'_>| {
        let text = file.contents_utf8().context("a rule file is not text")?;
        let label = format!("\n    labels:\n      {}: {}\n", LABEL.0, LABEL.1);
        let mut parts = text.split("\n  - alert: ").map(str::to_owned).collect::<Vec<_>>();
        parts.iter_mut().skip(1).for_each(|rule| *rule = rule.replacen("\n    labels:\n", &label, 1));
        let text = parts.join("\n  - alert: ");
        Ok(RuleFile { name: file.path().display().to_string(), text })
    };
    ESSENTIAL.files().map(file).collect()
}
