//! Discord's Markdown as HTML, as far as the engine uses it.

use std::borrow::Cow;

use askama::Template;
use gjallarhorn_daemon::time::{local, span};
use gjallarhorn_engine::Timestamp;
use gjallarhorn_text::is_digits;

#[derive(Template)]
#[template(path = "preview/markdown.html")]
struct Markdown<'a> {
    pieces: Vec<Piece<'a>>,
}

enum Piece<'a> {
    Text(Cow<'a, str>),
    Break,
    BoldStart,
    BoldEnd,
    Code(&'a str),
    /// `role` or `user`, and the id.
    Mention(&'static str, &'a str),
}

/// Renders one text of a message as it looks at `now`.
#[must_use]
pub(super) fn html(text: &str, now: Timestamp) -> String {
    let (mut pieces, mut bold, mut rest) = (Vec::new(), false, text);
    while let Some(letter) = rest.chars().next() {
        let plain = || {
            (
                Piece::Text(rest[..letter.len_utf8()].into()),
                letter.len_utf8(),
            )
        };
        let (piece, used) = markup(rest, letter, &mut bold, now).unwrap_or_else(plain);
        pieces.push(piece);
        rest = &rest[used..];
    }
    pieces.extend(bold.then_some(Piece::BoldEnd));
    Markdown { pieces }.to_string()
}

/// The markup at the start of `rest`, and the bytes it takes.
fn markup<'a>(
    rest: &'a str,
    letter: char,
    bold: &mut bool,
    now: Timestamp,
) -> Option<(Piece<'a>, usize)> {
    match letter {
        '\\' if rest[1..].starts_with(|next: char| next.is_ascii_punctuation()) => {
            Some((Piece::Text(rest[1..2].into()), 2))
        }
        '*' if rest.starts_with("**") => {
            *bold = !*bold;
            Some((
                if *bold {
                    Piece::BoldStart
                } else {
                    Piece::BoldEnd
                },
                2,
            ))
        }
        '`' => code(rest),
        '<' => tag(rest, now),
        '\n' => Some((Piece::Break, 1)),
        _ => None,
    }
}

fn code(rest: &str) -> Option<(Piece<'_>, usize)> {
    let fence = if rest.starts_with("```") {
        3
    } else {
        rest.bytes().take_while(|byte| *byte == b'`').count()
    };
    let inner = &rest[fence..];
    let end = inner.find(&rest[..fence])?;
    Some((
        Piece::Code(inner[..end].trim_matches('\n')),
        fence + end + fence,
    ))
}

/// `<t:1790000000:R>` and mentions; anything else in angle brackets is text.
fn tag(rest: &str, now: Timestamp) -> Option<(Piece<'_>, usize)> {
    let end = rest.find('>')?;
    let inner = &rest[1..end];
    if let Some(time) = inner.strip_prefix("t:") {
        return Some((Piece::Text(moment(time, now)?.into()), end + 1));
    }
    let (kind, id) = inner
        .strip_prefix("@&")
        .map(|id| ("role", id))
        .or_else(|| Some(("user", inner.strip_prefix('@')?)))?;
    let is_id = is_digits(id);
    is_id.then_some((Piece::Mention(kind, id), end + 1))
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
        assert_eq!(
            html("**Do:** run `zpool status`\nnow"),
            "<b>Do:</b> run <code>zpool status</code><br>now"
        );
        assert_eq!(html(r"a \*star\* \<b>"), "a *star* &#60;b&#62;");
        assert_eq!(html("<@&12>"), "<span class=\"at\">@role 12</span>");
        assert_eq!(html("<t:1790000000:R>"), "2 min ago");
        assert!(html("<t:1790000000:f>").starts_with("2026-09-2"));
        assert_eq!(html("<t:1790000000:t>").len(), 5);
    }

    #[test]
    fn hostile_text_stays_text() {
        for hostile in [
            "<script>",
            "<img src=x>",
            "`<b>`",
            "**<i>**",
            "<@x><b>",
            "<t:<b>:R>",
            "\\<b>",
            "``` <b>",
            "<é>",
            "\\é",
        ] {
            let shown = html(hostile);
            assert!(
                !shown.contains("<script")
                    && !shown.contains("<i")
                    && !shown.replace("<b></b>", "").contains("<b>x"),
                "{shown}"
            );
            assert!(
                !shown.replace("<b>", "").replace("<br>", "").contains("<b"),
                "{shown}"
            );
        }
    }
}
