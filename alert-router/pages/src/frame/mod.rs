//! What all HTML pages share: the style, the menu, and the frame around a page.
//!
//! `notice` is a page that says one thing, and `macros.html` has the parts of several templates.
//! `frame.js` brings a display back to the wall from every page, and has the keys of the login.

pub(crate) mod notice;

use std::sync::LazyLock;

use askama::Template;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use gjallarhorn_service::http::{Answer, Head, HeaderValue, header};
use sha2::{Digest, Sha256};

/// The style of all pages; a test keeps it free of anything that would load.
const STYLE: &str = include_str!("style.css");
const SCRIPT: &str = concat!(include_str!("common.js"), include_str!("frame.js"));
static SCRIPT_HASH: LazyLock<String> = LazyLock::new(|| hash(SCRIPT));

/// The pages in the menu.
const MENU: [(&str, &str); 6] = [
    ("/", "Status"),
    ("/wall", "Wall"),
    ("/history", "History"),
    ("/preview", "Preview"),
    ("/runbooks", "Runbooks"),
    ("/manual", "Manual"),
];

#[derive(Template)]
#[template(path = "frame/frame.html")]
struct Frame<'a> {
    title: &'a str,
    here: &'a str,
    is_refreshed: bool,
    body: &'a str,
}

/// A whole page around `body`, the HTML of a template. `here` is the path, to mark it in the menu.
/// A page that `is_refreshed` loads itself again every ten seconds.
#[must_use]
pub(crate) fn frame(title: &str, here: &str, is_refreshed: bool, body: &str) -> String {
    Frame {
        title,
        here,
        is_refreshed,
        body,
    }
    .to_string()
}

/// The answer for a page of [`frame`]. `policy` is its Content-Security-Policy without scripts.
pub(crate) fn with_policy(status: u16, html: String, policy: &str) -> Answer {
    let policy = format!("{policy}; script-src {}; connect-src 'self'", *SCRIPT_HASH);
    guarded(status, html, &policy)
}

/// The answer for a page with exactly this Content-Security-Policy.
pub(crate) fn guarded(status: u16, html: String, policy: &str) -> Answer {
    let nothing = HeaderValue::from_static("default-src 'none'");
    let policy = HeaderValue::try_from(policy).unwrap_or(nothing);
    Answer::html(status, html).with(header::CONTENT_SECURITY_POLICY, policy)
}

/// How a policy names a script or a style.
pub(crate) fn hash(text: &str) -> String {
    format!("'sha256-{}'", STANDARD.encode(Sha256::digest(text)))
}

/// Whether a link of the wall has led to this page.
pub(crate) fn is_from_wall(head: &Head) -> bool {
    head.query("from") == Some("wall")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_loads_nothing() {
        let page = frame("x", "/", true, "");
        for word in ["url(", "@import", "src=", "http:"] {
            assert!(!page.contains(word), "{word}");
        }
    }
}
