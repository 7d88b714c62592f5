//! What all HTML pages share: the style, the menu, and the frame around a page.
//!
//! `notice` is a page that says one thing, and `macros.html` has the parts of several templates.

pub(crate) mod notice;

use askama::Template;
use gjallarhorn_daemon::access::key::ACTIONS_PATH;
use gjallarhorn_engine::{Action, ActionLinks};

/// The style of all pages; a test keeps it free of anything that would load.
const STYLE: &str = include_str!("style.css");

/// Loads a page again after ten seconds.
pub(crate) const AGAIN: Option<&str> = Some("10");

/// The pages in the menu.
const MENU: [(&str, &str); 5] = [
    ("/", "Status"),
    ("/wall", "Wall"),
    ("/history", "History"),
    ("/preview", "Preview"),
    ("/runbooks", "Runbooks"),
];

/// Where the links on the preview page lead.
pub(crate) const EXAMPLE: &str = "/act/example";

#[derive(Template)]
#[template(path = "frame/frame.html")]
struct Frame<'a> {
    title: &'a str,
    here: &'a str,
    refresh: Option<&'a str>,
    body: &'a str,
}

/// A whole page around `body`, the HTML of a template. `here` is the path, to mark it in the menu.
/// `refresh` is the content of the tag of this name, and is not escaped.
#[must_use]
pub(crate) fn frame(title: &str, here: &str, refresh: Option<&str>, body: &str) -> String {
    Frame {
        title,
        here,
        refresh,
        body,
    }
    .to_string()
}

/// `html` with links that do nothing in place of the signed ones.
#[must_use]
pub(crate) fn without_signatures(html: &str) -> String {
    let unsigned = |html: String, word: &str| {
        let start = format!("{ACTIONS_PATH}/{word}/");
        let mut parts = html.split(&start);
        let first = parts.next().unwrap_or_default();
        let rest = parts.map(|part| {
            part.trim_start_matches(|letter: char| letter.is_ascii_alphanumeric() || letter == '/')
        });
        std::iter::once(first)
            .chain(rest)
            .collect::<Vec<_>>()
            .join(EXAMPLE)
    };
    Action::ALL
        .map(Action::word)
        .into_iter()
        .chain([ActionLinks::PAGE_WORD])
        .fold(html.to_owned(), unsigned)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_loads_nothing() {
        let page = frame("x", "/", AGAIN, "");
        for word in ["url(", "@import", "src=", "<script", "http:"] {
            assert!(!page.contains(word), "{word}");
        }
    }
}
