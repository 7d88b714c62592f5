//! The question whether reactions in Discord may mute alerts, and the line that a yes adds to the
//! configuration.

use std::io::{IsTerminal as _, stdin};
use std::path::Path;

use anyhow::{Context as _, Result};
use gjallarhorn_service::config::parse;
use gjallarhorn_setup::{disk, yaml};

use crate::config::Config;
use crate::terminal::{ask_yes, print};

const LINE: &str = "reactions: true\n";
const QUESTION: &str = "\
Away from home, you can react to an alert in Discord: 👀 pauses its reminders, and 🔕 silences it for a day.
Everybody who can react in the channel can then mute alerts. Turn reactions on?";

/// Asks, unless the file has the key. Answers from a pipe were written without this question.
pub(super) fn ask(path: &Path, config: &Config) -> Result<bool> {
    let text = disk::read(path)?.unwrap_or_default();
    let is_on = !config.discord.is_empty()
        && stdin().is_terminal()
        && add(&text).is_ok()
        && ask_yes(QUESTION, false)?;
    if is_on {
        print("After the setup, try them with: sudo gjallarhorn-router send-test\n");
    }
    Ok(is_on)
}

/// The text with the line. The parser refuses a key that is given twice.
pub(super) fn add(text: &str) -> Result<String> {
    let added = yaml::with_keys(text, &[], LINE).filter(|added| parse::<Config>("", added).is_ok());
    added.context("`reactions: true` cannot be added to the configuration")
}

/// The text without the line.
pub(super) fn remove(text: &str) -> String {
    text.split_inclusive('\n')
        .filter(|line| line.trim_end() != LINE.trim_end())
        .collect()
}
