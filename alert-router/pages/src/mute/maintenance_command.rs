//! `POST /v1/maintenance?host=odin&time=30m`: holds the messages about a host while a person works
//! on it.

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_daemon::control::MAINTENANCE_PATH;
use gjallarhorn_daemon::event_loop::SubmitError;
use gjallarhorn_daemon::text::first_names;
use gjallarhorn_engine::WHOLE_HOUSE;
use gjallarhorn_service::config::Span;
use gjallarhorn_service::http::{Answer, Head, Route};
use gjallarhorn_text::host::is_same;
use serde::Deserialize as _;
use serde::de::IntoDeserializer as _;
use serde::de::value::{Error, StrDeserializer};

use super::name;
use crate::Controls;

/// Only a script gets this. The command always sends both, so the other answers fit both.
const USAGE: &str = "write the host and the time, such as ?host=odin&time=30m";
const TIME_REFUSED: &str =
    "This is not a time. Write one such as 30m or 2h. 0s ends a maintenance, and 7d is the longest";

/// One that is forgotten must not hide a dead disk for days.
const LONGEST_FOR_ALL: Duration = Duration::from_secs(12 * 3600);

/// What a person asks for.
pub(crate) struct Wish {
    pub(crate) host: String,
    /// Zero ends the maintenance.
    pub(crate) time: Duration,
    /// The time as it was typed.
    pub(crate) written: String,
}

impl Wish {
    /// The error is a sentence without its full stop.
    pub(crate) fn parse(host: &str, written: &str) -> Result<Wish, &'static str> {
        let host = name::meant_by(host).ok_or(name::REFUSED)?;

        let text: StrDeserializer<'_, Error> = written.into_deserializer();
        let time = Span::<0, { 7 * 86_400 }>::deserialize(text).map_err(|_| TIME_REFUSED)?;
        if host == WHOLE_HOUSE && time.get() > LONGEST_FOR_ALL {
            return Err("A maintenance of the whole house lasts at most 12h");
        }
        Ok(Wish {
            host,
            time: time.get(),
            written: written.to_owned(),
        })
    }
}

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
    let [host, time] = ["host", "time"].map(|key| head.query_decoded(key));
    let wish = host.zip(time).ok_or(USAGE);
    match wish.and_then(|(host, time)| Wish::parse(&host, &time)) {
        Ok(wish) => match carry_out(&controls, &wish).await {
            Ok(text) => Answer::text(200, text),
            Err(error) => Answer::text(503, format!("{error}\n")),
        },
        Err(why) => Answer::text(400, format!("{why}.\n")),
    }
}

/// Begins or ends a maintenance. Returns the lines that say so.
pub(crate) async fn carry_out(controls: &Controls, wish: &Wish) -> Result<String, SubmitError> {
    let Wish {
        host,
        time,
        written,
    } = wish;

    // It begins all the same: a script may name a host that Prometheus does not scrape.
    let mut warning = None;
    if !time.is_zero() {
        warning = controls.hosts().await.warning(host);
    }
    let warning = warning
        .map(|text| format!("Warning: {text}\n"))
        .unwrap_or_default();

    // An end is applied even if nothing stands here: the partner may know of a maintenance.
    let now = controls.shared.clock.now();
    let standing: Vec<String> = {
        let engine = controls.shared.engine();
        let names = engine.maintenance(now).map(|(name, _)| name.to_owned());
        names.collect()
    };
    controls.maintain(host.clone(), *time).await?;
    if time.is_zero() {
        return Ok(ended(host, &standing));
    }
    Ok(format!(
        "{warning}No messages about {} for {written}. If something is wrong then, you get one message.\n",
        name::in_words(host)
    ))
}

/// What the end of a maintenance has done, if these stood before.
fn ended(host: &str, standing: &[String]) -> String {
    if standing.iter().any(|name| is_same(name, host)) {
        return format!("The maintenance of {host} has ended.\n");
    }
    let none = format!("There is no maintenance of {host}.");
    if standing.is_empty() {
        return none + "\n";
    }
    let others = first_names(standing.iter().cloned(), 10);
    format!("{none} Under maintenance: {others}.\n")
}
