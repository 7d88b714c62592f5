//! Pure: a target that is proposed, and its name and values as YAML.

use super::jobs::Times;

/// Longer names do not fit on a phone.
const LONGEST_NAME: usize = 40;

/// A target that would watch a backup.
#[derive(Clone, Debug)]
pub(crate) struct Proposal {
    /// Its name. It gets a number if another one has it.
    pub(crate) name: String,
    /// What it is, and what else there is to do, a line each. `{name}` stands for its name.
    pub(crate) about: Vec<String>,
    /// The kind of its source.
    pub(crate) kind: &'static str,
    /// The settings of its source, as YAML.
    pub(crate) keys: Vec<(&'static str, String)>,
    /// When it is made; `None` if the source itself says it.
    pub(crate) times: Option<Times>,
    /// More lines of its settings.
    pub(crate) settings: Vec<String>,
}

/// A name of letters, digits, `-`, `_` and `.`.
pub(super) fn clean(name: &str) -> String {
    let is_good =
        |letter: char| letter.is_ascii_alphanumeric() || ['-', '_', '.'].contains(&letter);
    let name: String = name
        .chars()
        .map(|letter| if is_good(letter) { letter } else { '-' })
        .take(LONGEST_NAME)
        .collect();
    if name.is_empty() {
        "backup".to_owned()
    } else {
        name
    }
}

/// A text as YAML has it on one line.
pub(super) fn scalar(text: &str) -> String {
    match yaml_serde::to_string(text) {
        Ok(yaml) if yaml.lines().count() == 1 => yaml.trim_end().to_owned(),
        _ => serde_json::Value::from(text).to_string(),
    }
}

/// The settings of a target for these times.
pub(super) fn schedule_lines(times: &Times) -> Vec<String> {
    match times {
        Times::Cron(expression, zone) => {
            let mut lines = vec![format!("cron: {}", scalar(expression))];
            lines.extend(
                zone.iter()
                    .map(|zone| format!("timezone: {}", scalar(zone))),
            );
            lines
        }
        Times::Every(every) => vec![format!("every: {every}")],
        Times::Unknown => vec!["every: 24h  # a guess: how often is it made?".to_owned()],
    }
}
