//! The questions about reactions and the weekly report, and the lines that a yes adds to the
//! configuration.

use std::io::{IsTerminal as _, stdin};
use std::path::Path;

use anyhow::{Result, bail};
use gjallarhorn_service::config::parse;
use gjallarhorn_setup::{disk, yaml};

use crate::config::Config;
use crate::terminal::{ask_yes, print};

const REACTIONS: &str = "reactions: true\n";
const ABOUT_REACTIONS: &str = "\
Away from home, you can react to an alert in Discord: 👀 pauses its reminders for a day, and 🔕 mutes it until it is fixed.
Everybody who can react in the channel can then mute alerts. Turn reactions on?";
/// How the line of the weekly report begins.
const WEEKLY: &str = "weekly_report: [";
const ABOUT_WEEKLY: &str = "\
A weekly report says what is open or muted, what rang, and whether everything was watched. It does not ring.
Send the weekly report?";

/// Asks about each key that the file lacks, and returns the lines to add.
pub(super) fn ask(path: &Path, config: &Config) -> Result<Vec<String>> {
    let mut lines = Vec::new();
    // Answers from a pipe were written without these questions.
    if !stdin().is_terminal() {
        return Ok(lines);
    }
    let text = disk::read(path)?.unwrap_or_default();
    if !config.discord.is_empty()
        && add(&text, REACTIONS).is_ok()
        && ask_yes(ABOUT_REACTIONS, false)?
    {
        print("After the setup, try them with: sudo gjallarhorn-router send-test\n");
        lines.push(REACTIONS.to_owned());
    }
    let recipients = config.mail.iter().flat_map(|mail| mail.to.keys());
    if let Some(target) = config.discord.keys().chain(recipients).next() {
        let line = format!("{WEEKLY}{}]\n", yaml::quoted(target));
        if add(&text, &line).is_ok() && ask_yes(ABOUT_WEEKLY, true)? {
            lines.push(line);
        }
    }
    Ok(lines)
}

/// The text with a line. The parser refuses a key that is given twice.
pub(super) fn add(text: &str, line: &str) -> Result<String> {
    if let Some(added) = yaml::with_keys(text, &[], line)
        && parse::<Config>("", &added).is_ok()
    {
        return Ok(added);
    }
    bail!("`{}` cannot be added to the configuration", line.trim_end())
}

/// The text without these lines.
pub(super) fn remove(text: &str) -> String {
    let is_added = |line: &str| {
        line == REACTIONS.trim_end() || (line.starts_with(WEEKLY) && line.ends_with(']'))
    };
    text.split_inclusive('\n')
        .filter(|line| !is_added(line.trim_end()))
        .collect()
}
