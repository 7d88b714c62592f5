//! `GET /v1/explain`: the open alerts that the command `explain` asks about.

use std::sync::Arc;

use gjallarhorn_daemon::control::present::{PATH, Present};
use gjallarhorn_daemon::explain::Words;
use gjallarhorn_service::http::{Answer, Head, Route};

use super::Status;

pub(crate) fn route(status: &Arc<Status>) -> Route {
    let guard = status.controls.access.guard();
    let status = status.clone();
    Route::get(PATH, move |request| {
        std::future::ready(answer(&status, &request.head))
    })
    .guard(guard)
}

fn answer(status: &Status, head: &Head) -> Answer {
    let [what, ids] = ["what", "ids"].map(|key| head.query_decoded(key).unwrap_or_default());
    let ids: Vec<&str> = ids.split_whitespace().collect();
    let present = Present::of(&status.controls.shared.engine(), &Words::new(&what), &ids);

    match serde_json::to_string(&present) {
        Ok(body) => Answer::json(200, status.secrets.scrub(&body)),
        Err(error) => Answer::text(500, format!("{error}\n")),
    }
}
