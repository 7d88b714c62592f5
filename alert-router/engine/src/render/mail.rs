//! Renders the content as a mail: plain text and HTML with the same facts in the same order.

use askama::Template;

use super::content::Content;
use super::message::{Importance, MailMessage};
use super::{action, discord};
use crate::notification::{Digest, Kind, Notification};
use crate::policy::Severity;
use crate::text::{cut, day_and_time, time_of_day};
use crate::time::Timestamp;

/// The longest subject, in UTF-16 units: one line of a header.
const MAX_SUBJECT: usize = 78;

/// The most alerts in the text. A mail reader on a phone cannot show thousands of list items; the
/// attached file contains all.
const MAX_ALERTS: usize = 50;

/// Renders the mail.
pub(super) fn render(content: &Content, notification: &Notification) -> MailMessage {
    let thread_root = content
        .thread_root
        .iter()
        .filter(|root| **root != notification.seed);
    let references_seed: Vec<String> = thread_root.cloned().collect();
    // An inbox without threads would show the end as a second alarm.
    let subject = cut(&content.subject, MAX_SUBJECT);
    let subject = match (content.resolved, references_seed.is_empty()) {
        (false, _) => subject,
        (true, false) => format!("Re: {subject}"),
        (true, true) => {
            let mark = content.line.split(' ').next().unwrap_or_default();
            cut(&format!("{mark} {subject}"), MAX_SUBJECT)
        }
    };
    MailMessage {
        subject,
        references_seed,
        importance: importance(notification, content),
        attachment: if content.attach_list || unlisted(content).is_some() {
            Some(discord::attachment(content))
        } else {
            None
        },
        ..report(content, notification.seed.clone())
    }
}

pub(super) fn importance(notification: &Notification, content: &Content) -> Importance {
    match (notification.severity, notification.kind) {
        (Severity::Info, _) | (_, Kind::Data | Kind::Digest(Digest::Changes)) => Importance::Low,
        _ if notification.quiet => Importance::Normal,
        (_, Kind::Resolved | Kind::ResolvedLate) => Importance::Normal,
        (Severity::Critical, _) if !content.resolved => Importance::High,
        _ => Importance::Normal,
    }
}

/// Renders the mail without what a notification adds: thread, importance and attachment.
pub(super) fn report(content: &Content, message_id_seed: String) -> MailMessage {
    MailMessage {
        subject: cut(&content.subject, MAX_SUBJECT),
        text: text(content),
        html: Html { content }.to_string(),
        message_id_seed,
        importance: Importance::Low,
        ..Default::default()
    }
}

/// The plain text.
fn text(content: &Content) -> String {
    let mut parts = vec![content.line.clone()];
    parts.extend(content.note.clone());
    parts.extend(content.description.clone());
    parts.extend(
        content
            .action
            .as_ref()
            .map(|action| format!("Do: {}", action::plain(action))),
    );
    parts.extend(
        content
            .sections
            .iter()
            .map(|(heading, lines)| format!("{heading}\n{}", lines.join("\n"))),
    );
    parts.extend(paragraph(
        listed(content).map(str::to_owned).chain(unlisted(content)),
    ));
    parts.extend(paragraph(content.omissions.iter().cloned()));
    parts.extend(paragraph(
        facts(content)
            .into_iter()
            .map(|(name, value)| format!("{name}: {value}")),
    ));
    parts.extend(paragraph(
        timeline(content)
            .into_iter()
            .map(|(time, text)| format!("{time} {text}")),
    ));
    parts.extend(paragraph(
        content
            .links
            .iter()
            .map(|link| format!("{}: {}", link.label, link.url)),
    ));
    parts.push(format!("-- \n{}", content.footer));
    parts.join("\n\n") + "\n"
}

/// The lines of the first alerts.
fn listed(content: &Content) -> impl Iterator<Item = &str> {
    content.alerts.lines().take(MAX_ALERTS)
}

/// How many more alerts there are, if any.
fn unlisted(content: &Content) -> Option<String> {
    let unlisted = content.alerts.len().saturating_sub(MAX_ALERTS);
    if unlisted == 0 {
        return None;
    }
    Some(format!("… and {unlisted} more, all in the file"))
}

/// Joins lines; `None` if there are none.
fn paragraph(lines: impl Iterator<Item = String>) -> Option<String> {
    let lines: Vec<String> = lines.collect();
    if lines.is_empty() {
        return None;
    }
    Some(lines.join("\n"))
}

/// When the alert began to fire, how long it fired, and its labels.
pub(super) fn facts(content: &Content) -> Vec<(String, String)> {
    let since = content
        .since
        .map(|since| ("since".to_owned(), local_date_and_time(content, since)));
    let duration = content
        .duration
        .as_ref()
        .map(|duration| ("lasted".to_owned(), duration.clone()));
    since
        .into_iter()
        .chain(duration)
        .chain(content.facts.iter().cloned())
        .collect()
}

/// Date and time in the configured time zone. `UTC` is added if none is configured.
fn local_date_and_time(content: &Content, at: Timestamp) -> String {
    // The date is left out only for the day of the second argument.
    let another_day = Timestamp(i64::MIN / 2);
    let zone = if content.zone.offsets.is_empty() {
        " UTC"
    } else {
        ""
    };
    format!("{}{zone}", day_and_time(at, another_day, &content.zone))
}

/// The times and texts of the timeline, and how many older entries there are.
pub(super) fn timeline(content: &Content) -> Vec<(String, String)> {
    if content.timeline.is_empty() {
        return Vec::new();
    }
    let mut rows = Vec::new();
    if content.older_entries > 0 {
        rows.push(("…".to_owned(), format!("{} older", content.older_entries)));
    }
    let entries = content
        .timeline
        .iter()
        .map(|entry| (time_of_day(entry.at, &content.zone), entry.text.clone()));
    rows.extend(entries);
    rows
}

/// The HTML part: one column without images or scripts, readable at a width of 320 px and in dark
/// mode.
#[derive(Template)]
#[template(path = "render/mail.html")]
struct Html<'a> {
    content: &'a Content,
}

fn color(content: &Content) -> String {
    format!("#{:06x}", discord::color(content))
}
