//! Text in Discord's markup, for the answers to commands. It is escaped as in a message.

use super::content::Content;
use super::discord::{self, escape_and_cut};
use super::message::Link;
use super::{escape, line, links};
use crate::policy::Severity;
use crate::text::{self, clean};

/// A line of any text, which then has no mention, link or formatting, and at most `room` units.
pub fn plain(line: &str, room: usize) -> String {
    escape_and_cut(&cleaned(line), room, escape::discord)
}

/// The same for a sentence with commands in backticks, which can be copied.
pub fn with_code(line: &str, room: usize) -> String {
    escape_and_cut(&cleaned(line), room, escape::discord_with_code)
}

/// The mark of the `worst` fault that is seen. Without one, it is ✅ only if `is_healthy`.
pub const fn mark(worst: Option<Severity>, is_healthy: bool) -> &'static str {
    match worst {
        Some(severity) => line::mark(severity),
        None if is_healthy => line::RESOLVED,
        None => line::UNKNOWN,
    }
}

/// The colour that goes with that mark, as 0xRRGGBB.
pub fn color(worst: Option<Severity>, is_healthy: bool) -> u32 {
    discord::color(&Content {
        resolved: worst.is_none(),
        is_grey: worst.is_none() && !is_healthy,
        severity: worst.unwrap_or_default(),
        ..Content::default()
    })
}

/// A part of a line of our own Markdown, with the spaces around it.
pub fn fragment(text: &str) -> String {
    escape::discord(text)
}

/// A text for a place without markup, such as a button, with at most `room` units.
pub fn label(text: &str, room: usize) -> String {
    text::cut(&cleaned(text), room)
}

/// Whether Discord takes a link as a button. It refuses the whole answer for one that it does not.
pub fn takes(link: &Link) -> bool {
    links::host_has_dot(link)
}

/// The length of a text as Discord counts it at most.
pub fn units(text: &str) -> usize {
    text::units(text)
}

/// Cleaning removes the character that makes the mark of a silence an emoji.
fn cleaned(text: &str) -> String {
    clean(text).replace('⏸', line::SUPPRESSED)
}
