//! The page `/maintenance`: holds the messages about a host while a person works on it.
//!
//! It lists the hosts with links for the usual times. Each leads to a page with one button, which
//! does it. The daemon's `access` guards them.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use askama::Template;
use gjallarhorn_daemon::access::redirect;
use gjallarhorn_daemon::text::natural_order;
use gjallarhorn_engine::{Timestamp, WHOLE_HOUSE};
use gjallarhorn_service::address::encoded_path;
use gjallarhorn_service::http::{Answer, Head, Request, Route};
use gjallarhorn_text::duration::exact;

use super::name::{self, is_name};
use crate::frame::is_from_wall;
use crate::frame::notice::Notice;
use crate::{Controls, answer_with_form};

/// The path of the list. The host and the minutes follow it.
pub(crate) const PATH: &str = "/maintenance";
/// The times to choose from, in minutes.
const TIMES: [u64; 3] = [30, 60, 120];

/// What a link asks for.
struct Wish {
    host: String,
    /// Zero ends the maintenance.
    minutes: u64,
}

/// The routes: GET shows the list or the button, POST does it.
#[must_use]
pub(crate) fn routes(controls: &Arc<Controls>) -> [Route; 2] {
    let (shown, posted) = (controls.clone(), controls.clone());
    [
        Route::get(PATH, move |request| show(shown.clone(), request.head)).and_below(),
        Route::post(PATH, move |request| run(posted.clone(), request)).and_below(),
    ]
}

async fn show(controls: Arc<Controls>, head: Head) -> Answer {
    if let Err(login) = controls.access.page(&head) {
        return login;
    }
    match parse(head.path()) {
        Some(wish) => confirm(&controls, &wish).await,
        None if head.path().trim_end_matches('/') == PATH => list(&controls, &head).await,
        None => expired(&head),
    }
}

async fn run(controls: Arc<Controls>, request: Request) -> Answer {
    let head = &request.head;
    let Some(Wish { host, minutes }) =
        parse(head.path()).filter(|_| controls.access.is_pressed(&request))
    else {
        return expired(head);
    };
    let time = Duration::from_secs(minutes * 60);
    match controls.maintain(host, time).await {
        // The page that follows shows it.
        Ok(()) => redirect(if is_from_wall(head) { "/wall" } else { PATH }),
        Err(error) => answer(503, &Notice::new(&error.to_string(), "")),
    }
}

/// All hosts that are known, and the one that a person has typed.
async fn list(controls: &Controls, head: &Head) -> Answer {
    let known = controls.hosts().await;
    let typed = head.query_decoded("host").map(|host| name::meant_by(&host));
    let is_typed_wrong = typed == Some(None);
    let mut hosts: BTreeMap<String, Option<Timestamp>> = known
        .names
        .into_iter()
        .chain(typed.flatten())
        .chain([WHOLE_HOUSE.to_owned()])
        .map(|host| (host, None))
        .collect();
    let now = controls.shared.clock.now();
    hosts.extend(
        controls
            .shared
            .engine()
            .maintenance(now)
            .map(|(host, until)| (host.to_owned(), Some(until))),
    );
    let mut hosts = Vec::from_iter(hosts.into_iter().filter(|(host, _)| is_name(host)));
    hosts.sort_by_cached_key(|(host, _)| (host == WHOLE_HOUSE, natural_order(host)));
    answer(
        200,
        &List {
            hosts,
            is_typed_wrong,
            now,
            from: from(head),
        },
    )
}

#[derive(Template)]
#[template(path = "mute/maintenance.html")]
struct List {
    /// With the end of their maintenance.
    hosts: Vec<(String, Option<Timestamp>)>,
    is_typed_wrong: bool,
    now: Timestamp,
    from: &'static str,
}

/// The path of a name. The minutes follow it.
pub(crate) fn path_of(name: &str) -> String {
    format!("{PATH}/{}", encoded_path(name))
}

/// What a path asks for: `/maintenance/HOST/MINUTES`.
fn parse(path: &str) -> Option<Wish> {
    let (host, minutes) = path
        .strip_prefix(PATH)?
        .strip_prefix('/')?
        .rsplit_once('/')?;
    let minutes = minutes
        .parse()
        .ok()
        .filter(|minutes| *minutes == 0 || TIMES.contains(minutes))?;

    let pair = format!("host={host}");
    let (_, host) = url::form_urlencoded::parse(pair.as_bytes()).next()?;
    is_name(&host).then(|| Wish {
        host: host.into_owned(),
        minutes,
    })
}

async fn confirm(controls: &Controls, wish: &Wish) -> Answer {
    let Wish { host, minutes } = wish;
    let hosts = controls.hosts().await;

    let (question, warning, button) = match *minutes {
        0 => (format!("End the maintenance of {host}?"), None, "End it"),
        _ => (
            format!(
                "No messages about {} for {}?",
                name::in_words(host),
                exact(minutes * 60)
            ),
            hosts.warning(host),
            "Start",
        ),
    };
    let ticket = Some(controls.access.form_ticket());
    answer(
        200,
        &Notice {
            warning,
            button: Some(button),
            ticket,
            ..Notice::new(&question, "")
        },
    )
}

fn expired(head: &Head) -> Answer {
    let list = format!("{PATH}{}", from(head));
    answer(
        403,
        &Notice {
            link: Some((&list, "Choose again")),
            ..Notice::new("This page is not valid any more", "")
        },
    )
}

/// The query with which the button leads back to the wall.
fn from(head: &Head) -> &'static str {
    if is_from_wall(head) { "?from=wall" } else { "" }
}

fn answer(status: u16, body: &impl Template) -> Answer {
    answer_with_form(status, "Maintenance", PATH, &body.to_string())
}
