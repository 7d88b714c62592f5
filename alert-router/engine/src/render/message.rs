//! Rendered messages for the transports. Every part is escaped and within the limits of its target.

use serde::Serialize;

use crate::policy::{Mentions, Severity};
use crate::time::Timestamp;

/// A Discord message, every part within Discord's limits (counted in UTF-16 units) and escaped.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct DiscordMessage {
    /// The text, whose first line a phone shows. At most 2000, never empty.
    pub content: String,
    /// `None` for a short message.
    pub embed: Option<Embed>,
    /// Link buttons, at most 5 in one row. Needs `with_components=true`.
    pub links: Vec<Link>,
    /// The ids that are mentioned, for `allowed_mentions`. An edit mentions nobody.
    pub mentions: Mentions,
    /// Whether a new message makes no sound: the flag SUPPRESS_NOTIFICATIONS (4096).
    pub silent: bool,
    /// The list of all alerts, if the message has no room for it.
    pub attachment: Option<Attachment>,
}

/// An embed. All its texts together have at most 6000 units.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Embed {
    /// At most 256.
    pub title: String,
    /// At most 4096.
    pub description: String,
    /// 0xRRGGBB.
    pub color: u32,
    /// At most 25.
    pub fields: Vec<Field>,
    /// At most 2048.
    pub footer: String,
    /// When the alerts began to fire.
    pub timestamp: Option<Timestamp>,
}

/// A field of an embed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Field {
    /// At most 256, never empty.
    pub name: String,
    /// At most 1024, never empty.
    pub value: String,
    /// Whether it may be shown beside other fields.
    pub inline: bool,
}

/// A link button.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Link {
    /// At most 80.
    pub label: String,
    /// http or https, at most 512.
    pub url: String,
}

/// A text file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Attachment {
    /// `alerts.txt`.
    pub name: String,
    /// UTF-8, at most 7 MiB.
    pub text: String,
}

/// A mail to one recipient. The transport adds the addresses, the date and the domain of the ids.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct MailMessage {
    /// One line without control characters, the same for all mails of an episode.
    pub subject: String,
    /// The plain text.
    pub text: String,
    /// The same content as HTML.
    pub html: String,
    /// The local part of the Message-ID. All retries have the same.
    pub message_id_seed: String,
    /// The local parts of the Message-IDs for `References`; empty for the first mail of a thread.
    pub references_seed: Vec<String>,
    /// How urgent.
    pub importance: Importance,
    /// The list of all alerts, if the text contains only the first ones.
    pub attachment: Option<Attachment>,
}

/// A push notification: plain text without markup.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct PushMessage {
    /// The first line.
    pub title: String,
    /// What to do, what it means, and the alerts. At most 3,500 bytes, never empty.
    pub text: String,
    /// Runbook, graph, dashboard and silence, as far as they are known.
    pub links: Vec<Link>,
    /// `High` for new critical alerts, `Low` if it makes no sound.
    pub importance: Importance,
}

/// A message for a chat service, without markup. Line, paragraphs and footer together have at most
/// 3,600 UTF-16 units.
///
/// Outside [`Span::Code`] there is no URL and no `@name`, which such services turn into links and
/// mentions by themselves.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct ChatMessage {
    /// The first line, which a phone shows. Never empty.
    pub line: String,
    /// What to do, what it means, the alerts and the facts. No paragraph and no span is empty.
    pub paragraphs: Vec<Vec<Span>>,
    /// The ids for `explain`; empty in a short message.
    pub footer: String,
    /// The page of the alert, the actions, runbook, graph and dashboard, as far as they are known.
    pub links: Vec<Link>,
    /// Whether a new message should make no sound.
    pub silent: bool,
    /// The severity of the alerts that it announces, to mention people for. `None` if it mentions
    /// nobody.
    pub announces: Option<Severity>,
    /// The id of the main message, for a short message.
    pub reply_to: Option<String>,
    /// The list of all alerts, to be sent after the message.
    pub attachment: Option<Attachment>,
}

/// A part of a paragraph with one style.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Span {
    /// Text without a style.
    Plain(String),
    /// Bold text.
    Bold(String),
    /// A command.
    Code(String),
}

impl Span {
    /// Its text.
    pub fn text(&self) -> &str {
        let (Self::Plain(text) | Self::Bold(text) | Self::Code(text)) = self;
        text
    }
}

/// How urgent a message is: the `Importance` header of a mail.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum Importance {
    /// For critical alerts.
    High,
    /// For warnings and resolved alerts.
    #[default]
    Normal,
    /// For info alerts.
    Low,
}
