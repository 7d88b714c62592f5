//! A message as the JSON of Slack: a `rich_text` block, in which text is never read as markup, and
//! the first line for the lock screen.
//!
//! The links are text. A button would make Slack call a server of the app, and show a warning
//! because there is none.

use gjallarhorn_engine::{ChatMessage, Span};
use serde_json::{Value, json};

use super::mention::Mention;
use crate::targets::chat::escape;

/// The keys of a new or edited message, without its channel.
pub(super) fn payload(message: &ChatMessage, mentions: &[Mention]) -> Value {
    let mut elements = vec![element(&Span::Bold(message.line.clone()))];
    for mention in mentions {
        elements.extend([text(" "), mention.element()]);
    }
    for spans in &message.paragraphs {
        elements.push(text("\n\n"));
        elements.extend(spans.iter().map(element));
    }
    for (at, link) in message.links.iter().enumerate() {
        elements.push(text(if at == 0 { "\n\n" } else { " · " }));
        elements.push(json!({"type": "link", "url": link.url, "text": link.label}));
    }
    let mut blocks = vec![
        json!({"type": "rich_text", "elements": [{"type": "rich_text_section", "elements": elements}]}),
    ];
    if !message.footer.is_empty() {
        let footer = json!({"type": "plain_text", "text": escape(&message.footer), "emoji": false});
        blocks.push(json!({"type": "context", "elements": [footer]}));
    }
    json!({"text": escape(&message.line), "blocks": blocks, "parse": "none"})
}

/// The keys of a new message. Slack does not request its links for a preview.
pub(super) fn new_message(message: &ChatMessage, mentions: &[Mention]) -> Value {
    let mut payload = payload(message, mentions);
    for key in ["mrkdwn", "unfurl_links", "unfurl_media"] {
        payload[key] = false.into();
    }
    payload
}

fn element(span: &Span) -> Value {
    match span {
        Span::Plain(plain) => text(plain),
        Span::Bold(text) => json!({"type": "text", "text": text, "style": {"bold": true}}),
        Span::Code(text) => json!({"type": "text", "text": text, "style": {"code": true}}),
    }
}

fn text(text: &str) -> Value {
    json!({"type": "text", "text": text})
}
