//! The page `/preview`: each message as a lock screen, Discord and a mail reader show it.
//!
//! Discord's markdown is converted to HTML, as far as the engine uses it. Every character goes through [`escape`], so no part
//! of a label can become markup. Whoever reads the page may not act on its alerts, so the links for that are left out.

use std::fmt::Write as _;

use gjallarhorn_engine::{DiscordMessage, Embed, MailMessage, Timestamp};
use gjallarhorn_service::http::Head;

use super::messages::Message;
use crate::pages::{AGAIN, actions, ago, escape, frame};
use crate::shared::Shared;
use crate::time::{local, span};

/// The page.
#[must_use]
pub fn page(shared: &Shared, head: &Head) -> String {
    let still = head.query("still").is_some();
    let now = shared.clock.now();
    let messages = shared.previews.all();
    let mut body = format!("<h1>What your phone would show</h1>{}", pace(still));
    if messages.is_empty() {
        body.push_str(
            "<p class=\"empty\">Nothing has been sent yet. Once an alert fires, it appears here as a lock screen, \
             Discord and a mail reader would show it.</p>",
        );
    }
    for message in &messages {
        let edited = message.edited.map(|at| format!(", edited {} ago", ago(now.since(at)))).unwrap_or_default();
        let _ = write!(
            body,
            "<section class=\"event\"><h2>{} · {} ago{edited}</h2><div class=\"three\">{}{}{}</div></section>",
            escape(message.kind),
            ago(now.since(message.posted)),
            lock_screen(message, now),
            discord(message, now),
            mails(&message.mails),
        );
    }
    frame("What your phone would show", "/preview", AGAIN.filter(|_| !still), &actions::without_signatures(&body))
}

/// A refresh closes the mail that one is reading, so it can be stopped.
fn pace(still: bool) -> &'static str {
    if still {
        "<p class=\"soft\">Not refreshed. <a href=\"/preview\">Refresh</a></p>"
    } else {
        "<p class=\"soft\">Shows new messages as they are sent. <a href=\"/preview?still=1\">Stop refreshing</a></p>"
    }
}

/// A push notification shows the message's text only; an edit sends none.
fn lock_screen(message: &Message, now: Timestamp) -> String {
    let note = if message.discord.silent {
        "<p><small>Silent: no sound, no vibration.</small></p>"
    } else if message.edited.is_some() && message.notification != message.discord.content {
        "<p><small>The message was edited since. An edit makes no sound, so the phone keeps this line.</small></p>"
    } else {
        ""
    };
    let line = message.notification.lines().next().unwrap_or_default();
    format!(
        "<div><h3>Lock screen</h3><div class=\"lock\"><div class=\"push\"><b>Discord<small>now</small></b>\
         <span>{}</span></div></div>{note}</div>",
        html(line, now)
    )
}

fn discord(message: &Message, now: Timestamp) -> String {
    let DiscordMessage { content, embed, links, attachment, .. } = &message.discord;
    let edited = if message.edited.is_some() { " <small>(edited)</small>" } else { "" };
    let buttons: String = links
        .iter()
        .map(|link| format!("<a href=\"{}\" rel=\"noreferrer\">{} ↗</a>", escape(&link.url), escape(&link.label)))
        .collect();
    let buttons = if buttons.is_empty() { buttons } else { format!("<div class=\"buttons\">{buttons}</div>") };
    let file = attachment.as_ref().map(|file| {
        let (name, text) = (escape(&file.name), escape(&file.text));
        format!("<details class=\"file\"><summary>{name}</summary><pre>{text}</pre></details>")
    });
    format!(
        "<div><h3>Discord</h3><div class=\"discord\"><div class=\"who\">Gjallarhorn<small>{}</small></div>\
         <div>{}{edited}</div>{}{}{buttons}</div></div>",
        local(message.posted.0),
        html(content, now),
        embed.as_ref().map(|embed| self::embed(embed, now)).unwrap_or_default(),
        file.unwrap_or_default(),
    )
}

fn embed(embed: &Embed, now: Timestamp) -> String {
    let fields: String = embed
        .fields
        .iter()
        .map(|field| {
            let class = if field.inline { "" } else { " class=\"full\"" };
            format!("<div{class}><dt>{}</dt><dd>{}</dd></div>", html(&field.name, now), html(&field.value, now))
        })
        .collect();
    let fields = if fields.is_empty() { fields } else { format!("<dl>{fields}</dl>") };
    let time = embed.timestamp.map(|at| format!(" · {}", local(at.0))).unwrap_or_default();
    format!(
        "<div class=\"embed\" style=\"border-color:#{:06x}\"><h4>{}</h4><div>{}</div>{fields}<footer>{}{time}</footer></div>",
        embed.color & 0xff_ffff,
        html(&embed.title, now),
        html(&embed.description, now),
        html(&embed.footer, now),
    )
}

fn mails(mails: &[MailMessage]) -> String {
    let shown: String = mails.iter().rev().map(mail).collect();
    format!("<div class=\"wide\"><h3>Mail</h3>{shown}</div>")
}

/// The HTML part is shown in a sandboxed frame, because it contains labels.
fn mail(mail: &MailMessage) -> String {
    format!(
        "<details class=\"mail\"><summary><b>{}</b><br><small>{}</small></summary>\
         <iframe sandbox srcdoc=\"{}\" title=\"the mail\" loading=\"lazy\"></iframe></details>",
        escape(&mail.subject),
        escape(mail.text.lines().next().unwrap_or_default()),
        escape(&mail.html),
    )
}

/// Renders one text of a message as it looks at `now`.
#[must_use]
pub fn html(text: &str, now: Timestamp) -> String {
    let mut out = String::with_capacity(text.len() * 2);
    let mut bold = false;
    let mut rest = text;
    while let Some(letter) = rest.chars().next() {
        let (html, used) = piece(rest, letter, &mut bold, now);
        out.push_str(&html);
        rest = &rest[used..];
    }
    if bold {
        out.push_str("</b>");
    }
    out
}

/// The HTML of the first piece of `rest`, and the bytes it takes.
fn piece(rest: &str, letter: char, bold: &mut bool, now: Timestamp) -> (String, usize) {
    let one = letter.len_utf8();
    match letter {
        '\\' => match rest[one..].chars().next() {
            Some(next) if next.is_ascii_punctuation() => (escape(&next.to_string()), one + 1),
            _ => ("\\".into(), one),
        },
        '*' if rest.starts_with("**") => {
            *bold = !*bold;
            (if *bold { "<b>" } else { "</b>" }.into(), 2)
        }
        '`' => code(rest).unwrap_or_else(|| ("`".into(), one)),
        '<' => tag(rest, now).unwrap_or_else(|| ("&lt;".into(), one)),
        '\n' => ("<br>".into(), one),
        other => (escape(&other.to_string()), one),
    }
}

fn code(rest: &str) -> Option<(String, usize)> {
    let fence = if rest.starts_with("```") { 3 } else { rest.bytes().take_while(|byte| *byte == b'`').count() };
    let inner = &rest[fence..];
    let end = inner.find(&rest[..fence])?;
    let shown = escape(inner[..end].trim_matches('\n')).replace('\n', "<br>");
    Some((format!("<code>{shown}</code>"), fence + end + fence))
}

/// `<t:1790000000:R>` and mentions; anything else in angle brackets is text.
fn tag(rest: &str, now: Timestamp) -> Option<(String, usize)> {
    let end = rest.find('>')?;
    let inner = &rest[1..end];
    if let Some(time) = inner.strip_prefix("t:") {
        return Some((escape(&moment(time, now)?), end + 1));
    }
    let (kind, id) =
        inner.strip_prefix("@&").map(|id| ("role", id)).or_else(|| Some(("user", inner.strip_prefix('@')?)))?;
    let is_id = !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_digit());
    is_id.then(|| (format!("<span class=\"at\">@{kind} {id}</span>"), end + 1))
}

/// `1790000000:R` is how long ago, `:t` the time of day, anything else the whole date.
fn moment(time: &str, now: Timestamp) -> Option<String> {
    let (seconds, style) = time.split_once(':').unwrap_or((time, "f"));
    let at_ms = seconds.parse::<i64>().ok()?.saturating_mul(1000);
    let whole = local(at_ms);
    Some(match style {
        "R" if at_ms <= now.0 => format!("{} ago", span(now.0 - at_ms)),
        "R" => format!("in {}", span(at_ms.saturating_sub(now.0))),
        "t" => whole.get(11..16).unwrap_or(&whole).to_owned(),
        _ => whole,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn html(text: &str) -> String {
        super::html(text, Timestamp::from_secs(1_790_000_120))
    }

    #[test]
    fn what_the_engine_writes_is_shown() {
        assert_eq!(html("**Do:** run `zpool status`\nnow"), "<b>Do:</b> run <code>zpool status</code><br>now");
        assert_eq!(html(r"a \*star\* \<b>"), "a *star* &lt;b&gt;");
        assert_eq!(html("<@&12>"), "<span class=\"at\">@role 12</span>");
        assert_eq!(html("<t:1790000000:R>"), "2 min ago");
        assert!(html("<t:1790000000:f>").starts_with("2026-09-2"));
        assert_eq!(html("<t:1790000000:t>").len(), 5);
    }

    #[test]
    fn hostile_text_stays_text() {
        for hostile in
            ["<script>", "<img src=x>", "`<b>`", "**<i>**", "<@x><b>", "<t:<b>:R>", "\\<b>", "``` <b>", "<é>", "\\é"]
        {
            let shown = html(hostile);
            assert!(
                !shown.contains("<script") && !shown.contains("<i") && !shown.replace("<b></b>", "").contains("<b>x"),
                "{shown}"
            );
            assert!(!shown.replace("<b>", "").replace("<br>", "").contains("<b"), "{shown}");
        }
    }
}
