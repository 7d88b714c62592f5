//! The router's HTML pages, for phones and small displays (800×480). They load nothing, and only
//! the wall page has a script.
//!
//! Each module fills the template of its name, which escapes every value. `safe` is only for markup
//! of this program.
//!
//! They link to each other by paths that begin with `/`. The server puts the path of `external_url`
//! before these.

pub mod access;
pub mod actions;
pub mod alert;
pub mod close;
pub mod history;
pub mod hosts;
pub mod login;
pub mod maintenance;
pub(crate) mod muted;
mod notice;
pub(crate) mod overview;
pub mod problems;
pub(crate) mod read_back;
pub mod runbooks;
mod senders;
pub mod signed;
pub(crate) mod silences;
pub mod status;
pub mod wall;
pub(crate) mod without_backup;

use std::borrow::Cow;
use std::sync::Arc;

use gjallarhorn_service::http::{Answer, Head, HeaderValue, Request, header};
use url::form_urlencoded;

use crate::event_loop::EventSender;
use crate::shared::Shared;
use access::Access;
use hosts::Hosts;
use wall::prometheus::Prometheus;

pub use crate::frame::{AGAIN, ago, frame};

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
    /// The hosts that are known.
    pub async fn hosts(&self) -> Hosts {
        Hosts::known(&self.shared, self.prometheus.as_ref().as_ref()).await
    }
}

/// Sends the browser on to another path.
fn redirect(path: &str) -> Answer {
    Answer::text(303, "").with(
        header::LOCATION,
        path.try_into().unwrap_or(HeaderValue::from_static("/")),
    )
}

/// A field of a form.
fn field<'a>(request: &'a Request, name: &str) -> Option<Cow<'a, str>> {
    form_urlencoded::parse(&request.body)
        .find(|(key, _)| key == name)
        .map(|(_, value)| value)
}

/// The refresh of a page that was opened on the display on the wall, which returns to the alerts by
/// itself.
fn back_to_wall(head: &Head) -> Option<&'static str> {
    (head.query("from") == Some("wall")).then_some(runbooks::BACK)
}

/// The answer that carries a page.
#[must_use]
pub fn answer(page: String) -> Answer {
    const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; frame-src 'self'; base-uri 'none'; \
                          form-action 'none'; frame-ancestors 'none'";
    with_policy(200, page, POLICY)
}

/// A page with its Content-Security-Policy.
fn with_policy(status: u16, html: String, policy: &'static str) -> Answer {
    Answer::html(status, html).with(
        header::CONTENT_SECURITY_POLICY,
        HeaderValue::from_static(policy),
    )
}
