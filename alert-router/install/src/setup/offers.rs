//! The questions about reactions and the weekly report.

use std::io::{IsTerminal as _, stdin};
use std::path::Path;

use anyhow::Result;
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::terminal::{ask_yes, print};
use gjallarhorn_service::config::parse;
use gjallarhorn_setup::{disk, yaml};

const ABOUT_REACTIONS: &str = "\
Away from home, you can react to an alert in Discord: 👀 pauses its reminders for a day, and 🔕 mutes it until it is fixed.
Everybody who can react in the channel can then mute alerts. Turn reactions on?";
const ABOUT_WEEKLY: &str = "\
A weekly report says what is open or muted, what rang, and whether everything was watched. It does not ring.
Send the weekly report?";

/// Asks about each key that the file lacks.
pub(super) fn ask(path: &Path, config: &mut Config) -> Result<()> {
    // Answers from a pipe were written without these questions.
    if !stdin().is_terminal() {
        return Ok(());
    }
    let text = disk::read(path)?.unwrap_or_default();
    // The parser refuses a key that is given twice, and a file whose layout takes no new line.
    let can_add = |line| {
        yaml::with_keys(&text, &[], line).is_some_and(|added| parse::<Config>("", &added).is_ok())
    };
    if !config.discord.is_empty()
        && can_add("reactions: true\n")
        && ask_yes(ABOUT_REACTIONS, false)?
    {
        print("After the setup, try them with: sudo gjallarhorn-router send-test\n");
        config.reactions = true;
    }
    let recipients = config.mail.iter().flat_map(|mail| mail.to.keys());
    if let Some(target) = config.discord.keys().chain(recipients).next()
        && can_add("weekly_report: []\n")
        && ask_yes(ABOUT_WEEKLY, true)?
    {
        config.weekly_report = vec![target.clone()];
    }
    Ok(())
}

/// The text without the line of the weekly report. Even one that a person wrote must go with the
/// targets that it names.
pub(super) fn remove(text: &str) -> String {
    let is_report = |line: &str| line.starts_with("weekly_report: [") && line.ends_with(']');
    text.split_inclusive('\n')
        .filter(|line| !is_report(line.trim_end()))
        .collect()
}
