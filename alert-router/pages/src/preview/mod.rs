//! The page `/preview`: each message as a lock screen, Discord and a mail reader show it.
//!
//! Whoever reads the page may not act on its alerts, so the links for that are left out.

mod markdown;

use std::sync::Arc;

use askama::Template;
use gjallarhorn_daemon::secrets::Secrets;
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_daemon::targets::preview::messages::Message;
use gjallarhorn_daemon::time::{ago, local};
use gjallarhorn_engine::Timestamp;
use gjallarhorn_service::http::{Head, Route};

use crate::frame::{AGAIN, frame, without_signatures};
use markdown::html;

#[derive(Template)]
#[template(path = "preview/page.html")]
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

pub(crate) fn route(shared: &Arc<Shared>, secrets: &Arc<Secrets>) -> Route {
    let (shared, secrets) = (shared.clone(), secrets.clone());
    Route::get("/preview", move |request| {
        let page = secrets.scrub(&page(&shared, &request.head));
        std::future::ready(crate::answer(page))
    })
}

fn page(shared: &Shared, head: &Head) -> String {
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
