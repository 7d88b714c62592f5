//! Renders the content as a Discord message. Its text (`content` in Discord's API) is the only part
//! that a push notification shows; an embed contains the rest.
//!
//! Limits: discord-api-docs, "Message Object" and "Embed Limits". Lengths are counted in UTF-16
//! units, which are never fewer than characters, after escaping. The limits of the parts add up to
//! less than the 6000 of a whole embed.

use super::content::{AlertList, Content};
use super::line::MAX_LINE;
use super::message::{Attachment, DiscordMessage, Embed, Field, Link};
use super::{action, escape, links};
use crate::notification::{Digest, Kind, Notification};
use crate::policy::{Mentions, Policy, Severity};
use crate::text::{cut, fitting, units};
use crate::time::Timestamp;

/// Limits of the parts; `title + description + fields + footer` ≤ 256 + 3400 + 7·(60 + 240) + 200 <
/// 6000.
const MAX_TITLE: usize = 256;
const MAX_DESCRIPTION: usize = 3400;
const MAX_FIELD_NAME: usize = 60;
const MAX_FIELD_VALUE: usize = 240;
const MAX_FOOTER: usize = 200;
/// The longest sentence of the rule within the description.
const MAX_SENTENCE: usize = 700;
const MAX_TIMELINE: usize = 900;
const MAX_TEXT: usize = 2000;
/// The longest list of alerts in the text.
const MAX_TEXT_LIST: usize = 1700;
/// Bytes of an attachment. Discord takes 10 MiB; postfix takes mails of 10,240,000 bytes by
/// default, and base64 adds 37 %.
const MAX_FILE: usize = 7 << 20;
/// The most roles, and the most users, that one message mentions.
const MAX_MENTIONS: usize = 20;
/// The way to an alert that needs no connection to the router.
const COMMAND: &str = "Away from home: /alert";

/// Renders the message.
pub(super) fn render(
    content: &Content,
    mentions: Mentions,
    notification: &Notification,
) -> DiscordMessage {
    let has_embed = shows_all(notification) && !notification.plain;
    let text = text(content, notification, &mentions, has_embed);
    if !has_embed {
        let silent = is_silent(content, notification) || content.resolved;
        // The links of the main message may have expired, and it is far up in the channel.
        let is_reminder = notification.kind == Kind::Reminder && !notification.plain;
        let links = if is_reminder {
            buttons(&content.links)
        } else {
            Vec::new()
        };
        return DiscordMessage {
            content: text,
            links,
            mentions,
            silent,
            ..DiscordMessage::default()
        };
    }
    let (description, is_complete) = description(content);
    let mut embed = embed(content, description);
    // The text stands right above the embed.
    if text.contains(&embed.title) {
        embed.title.clear();
    }
    DiscordMessage {
        content: text,
        embed: Some(embed),
        links: buttons(&content.links),
        mentions,
        silent: is_silent(content, notification),
        attachment: if content.attach_list || !is_complete {
            Some(attachment(content))
        } else {
            None
        },
    }
}

/// Whether the message shows everything about its groups, and not only what is new.
pub(super) fn shows_all(notification: &Notification) -> bool {
    let has_unsent = notification
        .groups
        .iter()
        .any(|notified| !notified.alerts.is_empty());
    notification.main_message
        || matches!(notification.kind, Kind::Digest(_))
        || (notification.kind == Kind::Resolved && has_unsent)
}

/// Whether a new message makes no sound. An edit never does.
pub(super) fn is_silent(content: &Content, notification: &Notification) -> bool {
    match notification.kind {
        _ if notification.quiet => true,
        Kind::Repost | Kind::Data | Kind::Resolved => true,
        Kind::Digest(Digest::Resolved | Digest::Changes | Digest::Infos) => true,
        Kind::ResolvedLate => notification.severity < Severity::Critical,
        _ => content.resolved && notification.announces(),
    }
}

/// Who is mentioned. Only new messages about firing alerts mention anybody.
pub(super) fn mentions(policy: &Policy, notification: &Notification) -> Mentions {
    if !notification.announces() || notification.quiet || notification.severity == Severity::Info {
        return Mentions::default();
    }
    let target = policy.targets.get(&notification.attempt.target);
    let configured = target.and_then(|target| target.mentions.get(&notification.severity));
    let mut mentions = configured.cloned().unwrap_or_default();
    mentions.roles.truncate(MAX_MENTIONS);
    mentions.users.truncate(MAX_MENTIONS);
    mentions
}

/// The text of the message. Without an embed it also contains new alerts, the action and a link to
/// the main message.
fn text(
    content: &Content,
    notification: &Notification,
    mentions: &Mentions,
    has_embed: bool,
) -> String {
    let mut lines = vec![escape_and_cut(&content.line, MAX_LINE, escape::discord)];
    if !has_embed {
        lines.extend(alert_lines(&content.new_alerts, MAX_TEXT_LIST / 2));
        // An end needs no action.
        if notification.kind != Kind::Resolved
            && let Some(action) = &content.action
        {
            lines.push(what_to_do(action));
        }
        // The main message needs no link to itself.
        if notification.kind != Kind::Edit {
            lines.extend(content.main_message_link.clone());
        }
    }
    lines.extend(content.note.iter().map(|note| escape::discord(note)));
    let roles = mentions.roles.iter().map(|id| format!("<@&{id}>"));
    let mentioned: Vec<String> = roles
        .chain(mentions.users.iter().map(|id| format!("<@{id}>")))
        .collect();
    if !mentioned.is_empty() {
        lines.push(mentioned.join(" "));
    }
    if notification.plain {
        let used = |lines: &[String]| lines.iter().map(|line| units(line) + 1).sum::<usize>();
        let room = MAX_TEXT_LIST.saturating_sub(used(&lines));
        lines.extend(
            content
                .omissions
                .iter()
                .map(|text| escape_and_cut(text, room / 3, escape::discord)),
        );
        let used = used(&lines);
        lines.extend(alert_lines(
            &content.alerts,
            MAX_TEXT_LIST.saturating_sub(used),
        ));
    }
    let mut text = lines.join("\n");
    if content.points_to_command && !has_embed && units(&text) + 2 * units(COMMAND) < MAX_TEXT {
        text = format!("{text}\n-# {COMMAND}");
    }
    match content.hint {
        // Small print. The router replaces this line to confirm a reaction, so there must be room
        // for a longer one.
        Some(hint) if !has_embed && units(&text) + 2 * units(hint) < MAX_TEXT => {
            format!("{text}\n-# {hint}")
        }
        _ => text,
    }
}

pub(super) fn embed(content: &Content, description: String) -> Embed {
    let footer = [Some(content.footer.clone()), content.note.clone()];
    Embed {
        title: escape_and_cut(&content.title, MAX_TITLE, escape::discord),
        description,
        color: color(content),
        fields: fields(content),
        // Discord does not parse markup in a footer, so it needs no escapes.
        footer: cut(
            &footer.into_iter().flatten().collect::<Vec<_>>().join(" · "),
            MAX_FOOTER,
        ),
        timestamp: content.since,
    }
}

/// The colour as 0xRRGGBB. Mails use it, too.
pub(super) const fn color(content: &Content) -> u32 {
    match (content.resolved, content.severity) {
        _ if content.is_grey => 0x75_7575,
        (true, _) => 0x2e_7d32,
        (_, Severity::Critical) => 0xd3_2f2f,
        (_, Severity::Warning) => 0xf5_7c00,
        (_, Severity::Info) => 0x19_76d2,
    }
}

/// Description, action, alerts, omissions and timeline; and whether there was room for every alert.
fn description(content: &Content) -> (String, bool) {
    let mut parts: Vec<String> = Vec::new();
    parts.extend(content.description.as_ref().map(|text| sentence(text)));
    parts.extend(content.action.as_deref().map(what_to_do));
    let timeline = timeline(content);
    let omissions = content
        .omissions
        .iter()
        .map(|text| escape::discord(text))
        .collect::<Vec<_>>()
        .join("\n");
    let hints = [content.hint, content.points_to_command.then_some(COMMAND)];
    let hint = Vec::from_iter(hints.into_iter().flatten()).join("\n");
    let used: usize = parts
        .iter()
        .chain([&timeline, &omissions, &hint])
        .map(|part| units(part) + 2)
        .sum();
    let mut alerts = alert_lines(&content.alerts, MAX_DESCRIPTION.saturating_sub(used + 40));
    let left_out = content.alerts.len() - alerts.len();
    if left_out > 0 {
        alerts.push(format!("… and {left_out} more, all in the file"));
    }
    parts.extend([alerts.join("\n"), omissions, timeline, hint]);
    parts.retain(|part| !part.is_empty());
    (parts.join("\n\n"), left_out == 0)
}

/// A sentence of the rule, with its commands in code spans.
fn sentence(text: &str) -> String {
    escape_and_cut(text, MAX_SENTENCE, escape::discord_with_code)
}

/// The action, with each command on a line of its own.
fn what_to_do(text: &str) -> String {
    // Each line is escaped by itself, because some markup counts only at the start of a line.
    let in_lines = |text: &str| {
        let lines = action::lines(text);
        let escaped = lines.iter().map(|line| escape::discord_with_code(line));
        escaped.collect::<Vec<_>>().join("\n")
    };
    format!("**Do:** {}", escape_and_cut(text, MAX_SENTENCE, in_lines))
}

/// The lines of the alerts, as many as fit into `room`.
fn alert_lines(alerts: &AlertList, room: usize) -> Vec<String> {
    fitting(alerts.lines().map(escape::discord), room, units)
}

/// `02:10 disk gone · 02:12 spare in`. Discord shows the times in the time zone of each reader.
fn timeline(content: &Content) -> String {
    if content.timeline.is_empty() {
        return String::new();
    }

    let entry = |at: Timestamp, text| {
        format!(
            "<t:{}:t> {}",
            at.secs(),
            escape_and_cut(text, 70, escape::discord)
        )
    };
    let mut entries = Vec::new();
    if content.older_entries > 0 {
        entries.push(format!("{} older", content.older_entries));
    }
    entries.extend(
        content
            .timeline
            .iter()
            .map(|shown| entry(shown.at, &shown.text)),
    );
    while entries.iter().map(|entry| units(entry) + 3).sum::<usize>() > MAX_TIMELINE {
        entries.remove(0);
    }
    entries.join(" · ")
}

fn fields(content: &Content) -> Vec<Field> {
    let field = |name: &str, value: String| Field {
        name: name.to_owned(),
        value,
        inline: true,
    };
    let mut fields = Vec::new();
    fields.extend(
        content
            .since
            .map(|since| field("Since", format!("<t:{}:R>", since.secs()))),
    );
    fields.extend(
        content
            .duration
            .as_ref()
            .map(|duration| field("Lasted", duration.clone())),
    );
    fields.extend(content.facts.iter().map(|(name, value)| {
        let name = escape_and_cut(name, MAX_FIELD_NAME, escape::discord);
        field(
            &name,
            escape_and_cut(value, MAX_FIELD_VALUE, escape::discord),
        )
    }));
    fields
}

/// One row of link buttons. Discord accepts only URLs whose host contains a dot; the mail contains
/// the others.
fn buttons(links: &[Link]) -> Vec<Link> {
    let accepted = links.iter().filter(|link| links::host_has_dot(link));
    accepted.take(5).cloned().collect()
}

/// The list of all alerts as a file. Mails use it, too.
pub(super) fn attachment(content: &Content) -> Attachment {
    let mut text = content.alerts.file(&content.title);
    text.truncate(text.floor_char_boundary(MAX_FILE));
    Attachment {
        name: "alerts.txt".to_owned(),
        text,
    }
}

/// Escapes a text so that the result has at most `room` units. It is cut before it is escaped, so
/// that no escape is cut in half.
pub(super) fn escape_and_cut(text: &str, room: usize, escape: fn(&str) -> String) -> String {
    let mut length = room;
    loop {
        let escaped = escape(&cut(text, length));
        let excess = units(&escaped).saturating_sub(room);
        if excess == 0 || length == 0 {
            return escaped;
        }
        length = length.saturating_sub(excess.div_ceil(2).max(1));
    }
}
