//! Renders the content as a mail: plain text and HTML with the same facts in the same order.

use super::content::Content;
use super::discord;
use super::escape::html as escape;
use super::message::{Importance, MailMessage};
use crate::notification::{Digest, Kind, Notification};
use crate::policy::Severity;
use crate::text::{cut, day_and_time, time_of_day};
use crate::time::Timestamp;

/// The longest subject, in UTF-16 units: one line of a header.
const MAX_SUBJECT: usize = 78;

/// The most alerts in the text. A mail reader on a phone cannot show thousands of list items; the attached file contains all.
const MAX_ALERTS: usize = 50;

/// Mail readers without support for `prefers-color-scheme` show the light colours.
const STYLE: &str = "body{margin:0;padding:12px;font:16px/1.45 -apple-system,'Segoe UI',Roboto,sans-serif;\
color:#1c1c1e;background:#ffffff;word-break:break-word}\
main{max-width:600px;margin:0 auto}h1{font-size:18px;margin:0 0 12px;padding-left:10px}\
p,ul,table{margin:0 0 12px}ul{padding-left:18px}td{padding:0 10px 4px 0;vertical-align:top}\
code{font:14px monospace;background:#f0f0f2;padding:1px 4px}a{color:#0b57d0}footer,td:first-child{color:#6b6b70}\
@media(prefers-color-scheme:dark){body{color:#f2f2f7;background:#1c1c1e}code{background:#2c2c2e}a{color:#8ab4f8}\
footer,td:first-child{color:#a0a0a6}}";

/// Renders the mail.
pub(super) fn render(content: &Content, notification: &Notification) -> MailMessage {
    let thread_root = content.thread_root.iter().filter(|root| **root != notification.seed);
    MailMessage {
        subject: cut(&content.subject, MAX_SUBJECT),
        text: text(content),
        html: html(content),
        message_id_seed: notification.seed.clone(),
        references_seed: thread_root.cloned().collect(),
        importance: importance(notification, content),
        attachment: (content.attach_list || unlisted(content).is_some()).then(|| discord::attachment(content)),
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

/// The plain text.
fn text(content: &Content) -> String {
    let mut parts = vec![content.line.clone()];
    parts.extend(content.note.clone());
    parts.extend(content.description.clone());
    parts.extend(content.action.as_ref().map(|action| format!("Do: {action}")));
    parts.extend(paragraph(listed(content).map(str::to_owned).chain(unlisted(content))));
    parts.extend(paragraph(content.omissions.iter().cloned()));
    parts.extend(paragraph(facts(content).into_iter().map(|(name, value)| format!("{name}: {value}"))));
    parts.extend(paragraph(timeline(content).into_iter().map(|(time, text)| format!("{time} {text}"))));
    parts.extend(paragraph(content.links.iter().map(|link| format!("{}: {}", link.label, link.url))));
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
    (unlisted > 0).then(|| format!("… and {unlisted} more, all in the file"))
}

/// Joins lines; `None` if there are none.
fn paragraph(lines: impl Iterator<Item = String>) -> Option<String> {
    let lines: Vec<String> = lines.collect();
    (!lines.is_empty()).then(|| lines.join("\n"))
}

/// When the alert began to fire, how long it fired, and its labels.
fn facts(content: &Content) -> Vec<(String, String)> {
    let since = content.since.map(|since| ("since".to_owned(), local_date_and_time(content, since)));
    let duration = content.duration.as_ref().map(|duration| ("lasted".to_owned(), duration.clone()));
    since.into_iter().chain(duration).chain(content.facts.iter().cloned()).collect()
}

/// Date and time in the configured time zone. `UTC` is added if none is configured.
fn local_date_and_time(content: &Content, at: Timestamp) -> String {
    // The date is left out only for the day of the second argument.
    let another_day = Timestamp(i64::MIN / 2);
    let zone = if content.zone.offsets.is_empty() { " UTC" } else { "" };
    format!("{}{zone}", day_and_time(at, another_day, &content.zone))
}

/// The times and texts of the timeline, and how many older entries there are.
fn timeline(content: &Content) -> Vec<(String, String)> {
    if content.timeline.is_empty() {
        return Vec::new();
    }
    let older = (content.older_entries > 0).then(|| ("…".to_owned(), format!("{} older", content.older_entries)));
    let entries = content.timeline.iter().map(|entry| (time_of_day(entry.at, &content.zone), entry.text.clone()));
    older.into_iter().chain(entries).collect()
}

/// The HTML part: one column without images or scripts, readable at a width of 320 px and in dark mode.
fn html(content: &Content) -> String {
    let mut page = format!(
        "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\
         <meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\
         <meta name=\"color-scheme\" content=\"light dark\"><title>{}</title><style>{STYLE}</style></head>\n<body>\n",
        escape(&content.subject)
    );
    page.push_str(&preheader(content));
    page.push_str(&format!(
        "<main>\n<h1 style=\"border-left:6px solid {}\">{}</h1>\n",
        color(content),
        escape(&content.line)
    ));
    for part in [sentences(content), alerts(content), table(&facts(content)), table(&timeline(content)), links(content)]
    {
        page.push_str(&part);
    }
    page.push_str(&format!("<footer>{}</footer>\n</main>\n</body></html>\n", escape(&content.footer)));
    page
}

/// The text that mail readers show beside the subject in their list. It has the severity and state, which the subject leaves out
/// so that it stays the same.
fn preheader(content: &Content) -> String {
    format!("<div style=\"display:none;max-height:0;overflow:hidden\">{}</div>\n", escape(&content.line))
}

const fn color(content: &Content) -> &'static str {
    match (content.resolved, content.severity) {
        _ if content.is_grey => "#757575",
        (true, _) => "#2e7d32",
        (_, Severity::Critical) => "#d32f2f",
        (_, Severity::Warning) => "#f57c00",
        (_, Severity::Info) => "#1976d2",
    }
}

fn sentences(content: &Content) -> String {
    let mut text = String::new();
    for sentence in content.note.iter().chain(&content.description) {
        text.push_str(&format!("<p>{}</p>\n", with_code(sentence)));
    }
    if let Some(action) = &content.action {
        text.push_str(&format!("<p><strong>Do:</strong> {}</p>\n", with_code(action)));
    }
    text
}

/// Turns text in backticks into code elements. A backtick without a partner is shown as it is.
fn with_code(text: &str) -> String {
    let parts: Vec<&str> = text.split('`').collect();
    let closed = parts.len() % 2 == 1;
    let part = |(at, part): (usize, &&str)| match at % 2 {
        1 if closed => format!("<code>{}</code>", escape(part)),
        1 => format!("`{}", escape(part)),
        _ if at > 0 && !closed => format!("`{}", escape(part)),
        _ => escape(part),
    };
    parts.iter().enumerate().map(part).collect()
}

fn alerts(content: &Content) -> String {
    let mut text = String::new();
    if content.alerts.len() > 0 {
        text.push_str("<ul>\n");
        for line in listed(content) {
            text.push_str(&format!("<li>{}</li>\n", escape(line)));
        }
        text.push_str("</ul>\n");
    }
    for sentence in unlisted(content).iter().chain(&content.omissions) {
        text.push_str(&format!("<p>{}</p>\n", escape(sentence)));
    }
    text
}

fn table(rows: &[(String, String)]) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let row =
        |(name, value): &(String, String)| format!("<tr><td>{}</td><td>{}</td></tr>\n", escape(name), escape(value));
    format!("<table role=\"presentation\">\n{}</table>\n", rows.iter().map(row).collect::<String>())
}

fn links(content: &Content) -> String {
    if content.links.is_empty() {
        return String::new();
    }
    let links = content.links.iter().map(|link| format!("<a href=\"{}\">{}</a>", escape(&link.url), link.label));
    format!("<p>{}</p>\n", links.collect::<Vec<_>>().join(" · "))
}
