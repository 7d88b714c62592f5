//! Renders the content as a push notification: a title, plain text and links. A kind of target lays these out in its own format.

use super::content::Content;
use super::message::{Importance, Link, PushMessage};
use super::{discord, links, mail};
use crate::notification::Notification;

/// The longest text, in bytes. An ntfy server takes 4,096 by default.
const MAX_TEXT: usize = 3500;

/// Renders the push notification. What to do comes first, because a phone shows only the first lines.
pub(super) fn render(content: &Content, notification: &Notification) -> PushMessage {
    let action = content.action.as_ref().map(|action| format!("Do: {action}"));
    let mut parts: Vec<String> = content.note.iter().cloned().chain(action).collect();
    parts.extend(content.description.clone());
    parts.extend(content.omissions.iter().cloned());
    let used: usize = parts.iter().map(|part| part.len() + 2).sum();
    parts.extend(alerts(content, MAX_TEXT.saturating_sub(used)));
    if parts.is_empty() {
        parts.push(content.footer.clone());
    }
    let mut text = parts.join("\n\n");
    text.truncate(text.floor_char_boundary(MAX_TEXT));
    let link = |link: &links::Link| Link { label: link.label.clone(), url: link.url.clone() };
    PushMessage {
        title: content.line.clone(),
        text,
        links: content.links.iter().map(link).collect(),
        importance: if discord::is_silent(content, notification) {
            Importance::Low
        } else {
            mail::importance(notification, content)
        },
    }
}

/// The lines of the alerts that fit into `room` bytes, and how many are left out.
fn alerts(content: &Content, room: usize) -> Option<String> {
    let mut left = room.saturating_sub(40);
    let fits = |line: &&str| {
        let fits = line.len() < left;
        left = left.saturating_sub(line.len() + 1);
        fits
    };
    let mut lines: Vec<String> = content.alerts.lines().take_while(fits).map(str::to_owned).collect();
    let left_out = content.alerts.len() - lines.len();
    lines.extend((left_out > 0).then(|| format!("… and {left_out} more")));
    (!lines.is_empty()).then(|| lines.join("\n"))
}
