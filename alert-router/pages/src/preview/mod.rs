//! The page `/preview`: each message as a lock screen, Discord and a mail reader show it.
//!
//! Whoever reads the page may not act on its alerts, so each signed link becomes one to the
//! alert's page, which everybody may read.

mod markdown;

use std::sync::Arc;

use askama::Template;
use gjallarhorn_daemon::access::key::ACTIONS_PATH;
use gjallarhorn_daemon::secrets::Secrets;
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_daemon::targets::preview::messages::Message;
use gjallarhorn_daemon::time::{ago, local};
use gjallarhorn_engine::{Action, ActionLinks, FiringGroup, Timestamp};
use gjallarhorn_service::http::{Head, Route};

use crate::facts::problems::{ALERT_PATH, page_path, problems};
use crate::frame::frame;
use markdown::html;

/// The most open alerts that are listed in place of messages.
const LISTED: usize = 20;

#[derive(Template)]
#[template(path = "preview/page.html")]
struct Page {
    messages: Vec<Message>,
    /// The messages about these are lost in a restart.
    open: Vec<FiringGroup>,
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
    let problems = problems(shared.engine().firing_groups());
    let open = problems.into_iter().take(LISTED);
    let body = Page {
        messages: shared.previews.all(),
        open: open.map(|problem| problem.cause).collect(),
        still,
        now: shared.clock.now(),
    }
    .to_string();
    frame(
        "What your phone would show",
        "/preview",
        !still,
        &without_signatures(&body),
    )
}

/// `html` with `/alert/GROUP/EPISODE` in place of each `/act/WORD/GROUP/EPISODE/TIME/SIGNATURE`.
fn without_signatures(html: &str) -> String {
    let mut html = html.to_owned();
    let words = Action::ALL.map(Action::word);
    for word in words.into_iter().chain([ActionLinks::PAGE_WORD]) {
        let start = format!("{ACTIONS_PATH}/{word}/");
        let mut parts = html.split(&start);
        let mut unsigned = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let is_in_link = |letter: char| letter.is_ascii_alphanumeric() || letter == '/';
            let rest = part.trim_start_matches(is_in_link);
            let link = &part[..part.len() - rest.len()];
            let episode = Vec::from_iter(link.split('/').take(2)).join("/");
            unsigned.extend([ALERT_PATH, "/", &episode, rest]);
        }
        html = unsigned;
    }
    html
}
