//! The page `/wall`, for a small display: all alerts, and the numbers that matter.
//!
//! [`tiles`] has the queries and makes tiles of their answers, with their `alerts`. [`prometheus`]
//! asks, `row` has the words of a tile, `sheet` what a tap on it opens, and [`view`] makes the
//! HTML. The script of the page keeps the clock, replaces the part that changes, and leaves out
//! details until it fits the screen.
//!
//! `figures`, `basics`, `disks` and `supply` have the numbers of each kind of tile, and `reasons`
//! finds the words for each alert. The colours are those of [`crate::verdicts`].

mod accepted;
mod alerts;
mod basics;
mod disks;
pub(crate) mod figures;
mod marks;
pub(crate) mod named;
pub(crate) mod prometheus;
mod reasons;
mod row;
mod sections;
mod sheet;
pub(crate) mod supply;
mod tile;
pub mod tiles;
mod view;
pub(crate) mod words;

use std::sync::{Arc, LazyLock};

use askama::Template;
use gjallarhorn_daemon::secrets::Secrets;
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_daemon::text::printable;
use gjallarhorn_daemon::time::formatted;
use gjallarhorn_engine::Timestamp;
use gjallarhorn_service::http::Route;

use crate::facts::delivery;
use crate::facts::muted::{Listing, Mutes};
use crate::frame;
use prometheus::{Numbers, Prometheus};
use view::View;

/// The most characters of the line of an alert.
const LONGEST_LINE: usize = 200;
const STYLE: &str = include_str!("wall.css");
const SCRIPT: &str = concat!(include_str!("../frame/common.js"), include_str!("wall.js"));
/// The symbols of the states, of maintenance and of a mute. They need no font.
const SYMBOLS: &str = include_str!("symbols.svg");

/// The browser runs this script and no other, and connects only to the router.
static POLICY: LazyLock<String> = LazyLock::new(|| {
    format!(
        "default-src 'none'; script-src {}; style-src {}; connect-src 'self'; base-uri 'none'; \
         form-action 'none'; frame-ancestors 'none'",
        frame::hash(SCRIPT),
        frame::hash(STYLE)
    )
});

/// `/wall` is the page, `/wall?part=1` the part of it that changes. With `tile=ID`, that tile is
/// opened.
pub(crate) fn route(
    shared: &Arc<Shared>,
    secrets: &Arc<Secrets>,
    prometheus: &Arc<Option<Prometheus>>,
    mutes: &Arc<Mutes>,
) -> Route {
    let parts = (
        shared.clone(),
        secrets.clone(),
        prometheus.clone(),
        mutes.clone(),
    );
    Route::get("/wall", move |request| {
        let (shared, secrets, prometheus, mutes) = parts.clone();
        async move {
            let numbers = prometheus::numbers(prometheus.as_ref().as_ref());
            let ((numbers, details), muted) = tokio::join!(numbers, mutes.list());
            let opened = request.head.query("tile");
            let part = view::render(look(&shared, numbers, &muted), &details, &muted, opened);
            let part = secrets.scrub(&part) + &zone(shared.clock.now());
            let html = if request.head.query("part").is_some() {
                part
            } else {
                Page { part: &part }.to_string()
            };
            frame::guarded(200, html, &POLICY)
        }
    })
}

fn look(shared: &Shared, numbers: Numbers, muted: &Listing) -> View {
    let delivery = delivery::problems(shared, muted);
    let engine = shared.engine();
    let (mut alerts, now) = (engine.firing_groups(), shared.clock.now());

    // The line is cut for a lock screen, and the wall has more room.
    for alert in alerts.iter_mut().take(view::SHOWN) {
        if alert.line.ends_with('…')
            && let Some((mark, _)) = alert.line.split_once(' ')
            && let Some(whole) = engine.details(&alert.id)
        {
            alert.line = format!("{mark} {}", printable(&whole.text, LONGEST_LINE));
        }
    }

    View {
        alerts,
        delivery,
        numbers: numbers.problem,
        tiles: numbers.tiles,
        now,
    }
}

/// The router's time zone, for the clock. All other times of the page are in that zone too.
fn zone(now: Timestamp) -> String {
    let (offset, name) = (formatted(now.0, "%:z"), formatted(now.0, "%Z"));
    Zone { offset, name }.to_string()
}

#[derive(Template)]
#[template(
    source = r#"<data value="{{ offset }}" hidden>{{ name }}</data>"#,
    ext = "html"
)]
struct Zone {
    offset: String,
    name: String,
}

#[derive(Template)]
#[template(path = "wall/page.html")]
struct Page<'a> {
    /// The HTML of [`view::render`].
    part: &'a str,
}

#[cfg(test)]
pub(crate) mod tests;
