//! `POST /v1/maintenance?host=odin&time=30m`: holds the messages about a host while a person works
//! on it.

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_daemon::control::MAINTENANCE_PATH;
use gjallarhorn_engine::event::Event;
use gjallarhorn_service::config::Span;
use gjallarhorn_service::http::{Answer, Head, Route};
use serde::Deserialize as _;
use serde::de::IntoDeserializer as _;
use serde::de::value::{Error, StrDeserializer};

use super::hosts::is_name;
use crate::Controls;

const USAGE: &str = "write the host and the time, such as ?host=odin&time=30m. `time=0s` ends a maintenance, `7d` is the longest\n";

/// The HTTP route.
#[must_use]
pub(crate) fn route(controls: &Arc<Controls>) -> Route {
    let guard = controls.access.guard();
    let controls = controls.clone();
    Route::post(MAINTENANCE_PATH, move |request| {
        answer(controls.clone(), request.head)
    })
    .guard(guard)
}

async fn answer(controls: Arc<Controls>, head: Head) -> Answer {
    let Some((host, time)) = parse(&head) else {
        return Answer::text(400, USAGE);
    };
    // It begins all the same: a script may name a host that Prometheus does not scrape.
    let warning = if time.is_zero() {
        None
    } else {
        controls.hosts().await.warning(&host)
    };
    let warning = warning
        .map(|text| format!("Warning: {text}\n"))
        .unwrap_or_default();
    let until = controls.shared.clock.now().after(time);
    let event = Event::Maintenance {
        host: host.clone(),
        until,
    };
    match controls.events.apply(event).await {
        Ok(()) if time.is_zero() => {
            Answer::text(200, format!("The maintenance of {host} has ended.\n"))
        }
        Ok(()) => Answer::text(
            200,
            format!(
                "{warning}No messages about {host} for {}. If something is wrong then, you get one message.\n",
                head.query_decoded("time").unwrap_or_default()
            ),
        ),
        Err(error) => Answer::text(503, format!("{error}\n")),
    }
}

fn parse(head: &Head) -> Option<(String, Duration)> {
    let host = head.query_decoded("host").filter(|host| is_name(host))?;
    let time = head.query_decoded("time")?;
    let text: StrDeserializer<'_, Error> = time.as_str().into_deserializer();
    Some((
        host,
        Span::<0, { 7 * 86_400 }>::deserialize(text).ok()?.get(),
    ))
}
