//! A message as the JSON of Telegram, with the parse mode HTML.
//! <https://core.telegram.org/bots/api#html-style>

use gjallarhorn_engine::{ChatMessage, Link, Span};
use serde_json::{Value, json};
use url::Url;

use crate::targets::chat::escape;

/// Buttons in a row. With more, a phone cuts their labels.
const ROW: usize = 2;

/// The keys of a new or edited message, without its chat. An edit without buttons removes the old
/// ones.
pub(super) fn payload(message: &ChatMessage) -> Value {
    let mut parts = vec![html(&Span::Bold(message.line.clone()))];
    parts.extend(
        message
            .paragraphs
            .iter()
            .map(|spans| spans.iter().map(html).collect()),
    );
    parts.extend(
        (!message.footer.is_empty()).then(|| format!("<i>{}</i>", escape(&message.footer))),
    );
    let button = |link: &Link| json!({"text": link.label, "url": link.url});
    let buttons: Vec<Value> = message
        .links
        .iter()
        .filter(|link| is_accepted(&link.url))
        .map(button)
        .collect();
    json!({
        "text": parts.join("\n\n"), "parse_mode": "HTML", "link_preview_options": {"is_disabled": true},
        "reply_markup": {"inline_keyboard": buttons.chunks(ROW).collect::<Vec<_>>()},
    })
}

/// Telegram refuses the whole message if the host of a button has no dot.
fn is_accepted(url: &str) -> bool {
    Url::parse(url).is_ok_and(|url| {
        url.host_str()
            .is_some_and(|host| host.trim_matches('.').contains('.'))
    })
}

fn html(span: &Span) -> String {
    match span {
        Span::Plain(text) => escape(text),
        Span::Bold(text) => format!("<b>{}</b>", escape(text)),
        Span::Code(text) => format!("<code>{}</code>", escape(text)),
    }
}
