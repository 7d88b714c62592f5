//! The page `/wall`, for a small display: all alerts, and the numbers that matter.
//!
//! [`tiles`] has the queries and makes tiles of their answers, `judge` colours them, [`prometheus`]
//! asks, `row` has the words of a tile, `sheet` what a tap on it opens, and [`view`] makes the
//! HTML. The script of the page keeps the clock, replaces the part that changes, and leaves out
//! details until it fits the screen.
//!
//! `numbers`, `figures`, `disks` and `supply` have the queries of each kind of tile. `verdict`
//! judges a disk, and `reasons.txt` has the words for each alert.

mod basics;
mod disks;
mod figures;
mod judge;
mod marks;
mod named;
mod numbers;
pub(crate) mod prometheus;
mod reasons;
mod row;
mod sections;
mod sheet;
mod supply;
mod tile;
pub mod tiles;
mod verdict;
mod view;
mod words;

use std::sync::{Arc, LazyLock};

use askama::Template;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use gjallarhorn_daemon::secrets::Secrets;
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_service::http::Route;
use sha2::{Digest, Sha256};

use crate::facts::muted::Mutes;
use crate::status;
use prometheus::{Numbers, Prometheus};
use tiles::Details;
use view::View;

const STYLE: &str = include_str!("wall.css");
const SCRIPT: &str = include_str!("wall.js");
/// The symbols of the states, of maintenance and of a mute. They need no font.
const SYMBOLS: &str = include_str!("symbols.svg");

/// The browser runs this script and no other, and connects only to the router.
static POLICY: LazyLock<String> = LazyLock::new(|| {
    let hash = |text: &str| STANDARD.encode(Sha256::digest(text));
    format!(
        "default-src 'none'; script-src 'sha256-{}'; style-src 'sha256-{}'; connect-src 'self'; base-uri 'none'; \
         form-action 'none'; frame-ancestors 'none'",
        hash(SCRIPT),
        hash(STYLE)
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
            let numbers = async {
                match &*prometheus {
                    Some(prometheus) => prometheus.everything().await,
                    None => (Numbers::default(), Details::default()),
                }
            };
            let ((numbers, details), muted) = tokio::join!(numbers, mutes.list());
            let opened = request.head.query("tile");
            let part = view::render(look(&shared, numbers), &details, &muted, opened);
            let part = secrets.scrub(&part);
            let html = if request.head.query("part").is_some() {
                part
            } else {
                Page { part: &part }.to_string()
            };
            crate::with_policy(200, html, &POLICY)
        }
    })
}

fn look(shared: &Shared, numbers: Numbers) -> View {
    let delivery = status::problems(shared);
    let engine = shared.engine();
    let (alerts, now) = (engine.firing_groups(), shared.clock.now());
    let maintenance = engine
        .maintenance(now)
        .map(|(host, until)| (host.to_owned(), until))
        .collect();
    View {
        alerts,
        delivery,
        maintenance,
        numbers: numbers.problem,
        tiles: numbers.tiles,
        now,
    }
}

#[derive(Template)]
#[template(path = "wall/page.html")]
struct Page<'a> {
    /// The HTML of [`view::render`].
    part: &'a str,
}

#[cfg(test)]
mod tests;
