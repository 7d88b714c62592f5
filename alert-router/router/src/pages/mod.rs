//! The router's HTML pages, for phones and small displays (800×480). They load nothing, and only the wall page has a script.
//!
//! Each module fills the template of its name, which escapes every value. `safe` is only for markup of this program.
//!
//! They link to each other by paths that begin with `/`. The server puts the path of `external_url` before these.

pub mod access;
pub mod actions;
pub mod close;
pub mod history;
pub mod hosts;
pub mod login;
pub mod maintenance;
mod notice;
pub mod problems;
pub mod runbooks;
mod senders;
pub mod signed;
pub mod status;
pub mod wall;

use std::borrow::Cow;
use std::sync::Arc;

use askama::Template;
use gjallarhorn_service::http::{Answer, Head, HeaderValue, Request, header};
use url::form_urlencoded;

use crate::endpoint::auth::Authentication;
use crate::event_loop::EventSender;
use crate::shared::Shared;
use access::Access;
use hosts::Hosts;
use wall::prometheus::Prometheus;

/// The style of all pages; a test keeps it free of anything that would load.
const STYLE: &str = include_str!("style.css");

/// Loads a page again after ten seconds.
pub const AGAIN: Option<&str> = Some("10");

/// The pages in the menu.
const MENU: [(&str, &str); 5] =
    [("/", "Status"), ("/wall", "Wall"), ("/history", "History"), ("/preview", "Preview"), ("/runbooks", "Runbooks")];

/// What the pages and commands need that mute alerts.
#[derive(Debug)]
pub struct Controls {
    /// Who may use them.
    pub access: Arc<Access>,
    /// The engine.
    pub shared: Arc<Shared>,
    /// The event loop.
    pub events: EventSender,
    /// Knows the hosts.
    pub prometheus: Arc<Option<Prometheus>>,
}

impl Controls {
    /// Controls with only the token for commands, and no list of hosts.
    pub(crate) fn plain(
        shared: &Arc<Shared>,
        events: &EventSender,
        authentication: Authentication,
        key: Option<signed::Key>,
    ) -> Controls {
        let access = Arc::new(Access { needs_login: false, key, authentication, shared: shared.clone() });
        Controls { access, shared: shared.clone(), events: events.clone(), prometheus: Arc::default() }
    }

    /// The hosts that are known.
    pub async fn hosts(&self) -> Hosts {
        Hosts::known(&self.shared, self.prometheus.as_ref().as_ref()).await
    }
}

/// Sends the browser on to another path.
fn redirect(path: &str) -> Answer {
    Answer::text(303, "").with(header::LOCATION, path.try_into().unwrap_or(HeaderValue::from_static("/")))
}

/// A field of a form.
fn field<'a>(request: &'a Request, name: &str) -> Option<Cow<'a, str>> {
    form_urlencoded::parse(&request.body).find(|(key, _)| key == name).map(|(_, value)| value)
}

/// The refresh of a page that was opened on the display on the wall, which returns to the alerts by itself.
fn back_to_wall(head: &Head) -> Option<&'static str> {
    (head.query("from") == Some("wall")).then_some(runbooks::BACK)
}

/// The answer that carries a page.
#[must_use]
pub fn answer(page: String) -> Answer {
    const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; frame-src 'self'; base-uri 'none'; \
                          form-action 'none'; frame-ancestors 'none'";
    Answer::html(200, page).with(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(POLICY))
}

#[derive(Template)]
#[template(path = "pages/frame.html")]
struct Frame<'a> {
    title: &'a str,
    here: &'a str,
    refresh: Option<&'a str>,
    body: &'a str,
}

/// A whole page around `body`, the HTML of a template. `here` is the path, to mark it in the menu. `refresh` is the content of the tag
/// of this name, and is not escaped.
#[must_use]
pub fn frame(title: &str, here: &str, refresh: Option<&str>, body: &str) -> String {
    Frame { title, here, refresh, body }.to_string()
}

/// Escapes text for HTML.
#[deprecated(since = "0.2.0", note = "use a template, which escapes its values")]
#[must_use]
pub fn escape(text: &str) -> String {
    let Ok(escaped) = askama::filters::escape(text, askama::filters::Html);
    escaped.to_string()
}

/// A length of time in the fewest words: `4 s`, `12 min`, `3 h`.
#[must_use]
pub fn ago(duration: std::time::Duration) -> String {
    crate::time::span(i64::try_from(duration.as_millis()).unwrap_or(i64::MAX))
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
