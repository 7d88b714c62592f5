//! Renders the content as a push notification: a title, plain text and links. A kind of target lays
//! these out in its own format.

use super::content::Content;
use super::message::{Attachment, Importance, PushMessage};
use super::{action, discord, mail};
use crate::notification::{Kind, Notification};
use crate::text::fitting;

/// The longest text, in bytes. An ntfy server takes 4,096 by default.
const MAX_TEXT: usize = 3500;

/// Renders the push notification. What to do comes first, because a phone shows only the first
/// lines.
pub(super) fn render(content: &Content, notification: &Notification) -> PushMessage {
    let mut parts = sentences(content);
    let (mut lines, left_out) = alerts(content, &parts);
    if left_out > 0 {
        lines.push(format!("… and {left_out} more"));
    }
    if !lines.is_empty() {
        parts.push(lines.join("\n"));
    }
    if parts.is_empty() {
        parts.push(content.footer.clone());
    }
    let mut text = parts.join("\n\n");
    text.truncate(text.floor_char_boundary(MAX_TEXT));

    PushMessage {
        title: content.line.clone(),
        text,
        links: content.links.clone(),
        importance: if discord::is_silent(content, notification) {
            Importance::Low
        } else {
            mail::importance(notification, content)
        },
    }
}

/// The list of all alerts, if the text does not name them all.
pub(super) fn attachment(content: &Content, notification: &Notification) -> Option<Attachment> {
    let has_consequences_in_file =
        content.attach_list && !matches!(notification.kind, Kind::Digest(_));
    let (_, left_out) = alerts(content, &sentences(content));
    if !has_consequences_in_file && left_out == 0 {
        return None;
    }
    Some(discord::attachment(content))
}

/// The paragraphs before the alerts.
fn sentences(content: &Content) -> Vec<String> {
    let action = content
        .action
        .as_ref()
        .map(|action| format!("Do: {}", action::plain(action)));
    let texts = content
        .description
        .iter()
        .chain(&content.omissions)
        .cloned();
    content
        .note
        .iter()
        .cloned()
        .chain(action)
        .chain(texts)
        .collect()
}

/// The lines of the alerts that fit after the sentences, and how many are left out.
fn alerts(content: &Content, sentences: &[String]) -> (Vec<String>, usize) {
    let used: usize = sentences.iter().map(|part| part.len() + 2).sum();
    let room = MAX_TEXT.saturating_sub(used + 40);
    let lines = fitting(content.alerts.lines(), room, str::len);
    let left_out = content.alerts.len() - lines.len();
    (lines, left_out)
}
