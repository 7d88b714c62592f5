//! Closes unknown alerts about a thing that was removed on purpose: the page
//! `/close/GROUP/EPISODE`, and `POST /v1/close` for the command. An alert whose fault is seen
//! cannot be closed. The daemon's `access` guards both.

use std::fmt::Write as _;
use std::sync::Arc;

use gjallarhorn_daemon::access::redirect;
use gjallarhorn_daemon::control::CLOSE_PATH;
use gjallarhorn_daemon::event_loop::SubmitError;
use gjallarhorn_engine::FiringGroup;
use gjallarhorn_engine::event::Event;
use gjallarhorn_service::http::{Answer, Head, Request, Route};

use crate::facts::problems::without_mark;
use crate::frame::is_from_wall;
use crate::frame::notice::Notice;
use crate::{Controls, answer_with_form};

/// The path of the page.
pub(crate) const PATH: &str = "/close";
/// The text of the button that does it.
pub(super) const BUTTON: &str = "Close: it was removed";
/// The most alerts that the command lists.
const MAX_LISTED: usize = 50;

/// The routes.
#[must_use]
pub(crate) fn routes(controls: &Arc<Controls>) -> [Route; 3] {
    let shown = controls.clone();
    let posted = controls.clone();
    let asked = controls.clone();
    [
        Route::get(PATH, move |request| {
            std::future::ready(show(&shown, &request.head))
        })
        .and_below(),
        Route::post(PATH, move |request| press(posted.clone(), request)).and_below(),
        Route::post(CLOSE_PATH, move |request| {
            command(asked.clone(), request.head)
        })
        .guard(controls.access.guard()),
    ]
}

/// The path of the page of a group, if it has unknown alerts.
#[must_use]
pub(crate) fn path(group: &FiringGroup) -> Option<String> {
    (group.unknown_alerts > 0).then(|| format!("{PATH}/{}/{}", group.id.0, group.episode))
}

/// What closing does to a group.
pub(super) fn effect(group: &FiringGroup) -> String {
    let which = if is_partly_known(group) {
        " Only the alerts without data are closed; the others keep firing."
    } else {
        ""
    };
    format!(
        "Close it only if its subject, such as a pool, was removed on purpose. The message will say \"removed\", not that it is healthy. If the fault is \
         seen again, the alert fires again.{which}"
    )
}

/// Whether some of its alerts go on. The alert about a silent sender is closed as a whole.
fn is_partly_known(group: &FiringGroup) -> bool {
    group.unknown_since.is_none()
        && group
            .shared_labels
            .get("alertname")
            .is_none_or(|name| name != "SenderSilent")
}

fn find(controls: &Controls, head: &Head) -> Result<FiringGroup, Answer> {
    let groups = controls.shared.engine().firing_groups();
    let found = groups
        .into_iter()
        .find(|group| path(group).is_some_and(|path| path == head.path()));
    found.ok_or_else(|| answer(409, &nothing()))
}

/// The page for a group without unknown alerts.
pub(super) fn nothing() -> Notice<'static> {
    Notice::new(
        "There is nothing to close",
        "The alert has ended, or its data is back.",
    )
}

fn show(controls: &Controls, head: &Head) -> Answer {
    match controls
        .access
        .page(head)
        .and_then(|()| find(controls, head))
    {
        Ok(group) => {
            let (button, ticket) = (Some(BUTTON), Some(controls.access.form_ticket()));
            answer(
                200,
                &Notice {
                    button,
                    ticket,
                    ..Notice::new(without_mark(&group), &effect(&group))
                },
            )
        }
        Err(answer) => answer,
    }
}

async fn press(controls: Arc<Controls>, request: Request) -> Answer {
    let head = &request.head;
    if !controls.access.is_pressed(&request) {
        return answer(
            403,
            &Notice::new("This page is not valid any more", "Open it again."),
        );
    }
    let group = match find(&controls, head) {
        Ok(group) => group,
        Err(answer) => return answer,
    };
    match close(&controls, &group).await {
        Ok(()) => redirect(if is_from_wall(head) { "/wall" } else { "/" }),
        Err(error) => answer(503, &Notice::new(&error.to_string(), "")),
    }
}

async fn close(controls: &Controls, group: &FiringGroup) -> Result<(), SubmitError> {
    let group = group.id.clone();
    controls.events.apply(Event::Removed { group }).await
}

async fn command(controls: Arc<Controls>, head: Head) -> Answer {
    let what = head.query_decoded("what").unwrap_or_default();
    let groups = controls.shared.engine().firing_groups();
    let chosen = match choose(&groups, &what, head.query("all") == Some("1")) {
        Ok(chosen) => chosen,
        Err(answer) => return answer,
    };
    for group in &chosen {
        if let Err(reason) = close(&controls, group).await {
            return Answer::text(503, format!("{reason}\n"));
        }
    }
    Answer::text(200, format!("Closed as removed:\n{}", list(&chosen)))
}

/// The groups to close, or the answer that lists those to choose from.
fn choose<'a>(
    groups: &'a [FiringGroup],
    what: &str,
    all: bool,
) -> Result<Vec<&'a FiringGroup>, Answer> {
    let is_named = |group: &&FiringGroup| {
        let names = || {
            group
                .shared_labels
                .values()
                .chain(&group.host)
                .chain([&group.id.0])
        };
        what.split_whitespace()
            .all(|word| names().any(|name| name.eq_ignore_ascii_case(word)))
    };
    let unknown: Vec<&FiringGroup> = groups
        .iter()
        .filter(|group| group.unknown_alerts > 0)
        .collect();
    let named: Vec<&FiringGroup> = unknown.iter().copied().filter(is_named).collect();
    let offer = match unknown.as_slice() {
        [] => "No alert is unknown.\n".to_owned(),
        _ => format!(
            "Unknown alerts; name one by its id, or by its host and labels:\n{}",
            list(&unknown)
        ),
    };
    Err(match named.len() {
        _ if what.trim().is_empty() => Answer::text(200, offer),
        0 if groups.iter().any(|group| is_named(&group)) => Answer::text(
            409,
            "this alert fires, and only an unknown one can be closed. Repair the fault, or silence it\n",
        ),
        0 => Answer::text(409, format!("no unknown alert matches. {offer}")),
        2.. if !all => Answer::text(
            409,
            format!(
                "several alerts match; name one, or add --all:\n{}",
                list(&named)
            ),
        ),
        _ => return Ok(named),
    })
}

fn list(groups: &[&FiringGroup]) -> String {
    let mut text = String::new();
    for group in groups.iter().take(MAX_LISTED) {
        let part = if is_partly_known(group) {
            " (only its alerts without data)"
        } else {
            ""
        };
        let _ = writeln!(text, "  {}  {}{part}", group.id.0, group.line);
    }
    if groups.len() > MAX_LISTED {
        let _ = writeln!(text, "  and {} more", groups.len() - MAX_LISTED);
    }
    text
}

fn answer(status: u16, notice: &Notice<'_>) -> Answer {
    answer_with_form(status, "Close an alert", PATH, &notice.to_string())
}
