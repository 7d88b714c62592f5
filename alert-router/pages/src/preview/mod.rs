//! The page `/preview`: each message as a lock screen, Discord and a mail reader show it.
//!
//! Whoever reads the page may not act on its alerts, so the links for that are left out.

use askama::Template;
use gjallarhorn_engine::Timestamp;
use gjallarhorn_service::http::Head;

pub use super::markdown::html;
use crate::frame::{AGAIN, ago, frame, without_signatures};
use crate::previews::Message;
use crate::shared::Shared;
use crate::time::local;

#[derive(Template)]
#[template(path = "targets/preview/page.html")]
struct Page {
    messages: Vec<Message>,
    /// The page is not refreshed.
    still: bool,
    now: Timestamp,
}

impl Page {
    fn ago(&self, at: &Timestamp) -> String {
        ago(self.now.since(*at))
    }
}

/// The page.
#[must_use]
pub fn page(shared: &Shared, head: &Head) -> String {
    let still = head.query("still").is_some();
    let body = Page {
        messages: shared.previews.all(),
        still,
        now: shared.clock.now(),
    }
    .to_string();
    frame(
        "What your phone would show",
        "/preview",
        AGAIN.filter(|_| !still),
        &without_signatures(&body),
    )
}
