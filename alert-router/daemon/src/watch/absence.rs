//! Adds the time before a start to the history, with the alerts that Prometheus saw meanwhile.
//! Alertmanager does not keep an alert that has ended, so these may never arrive.

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Absence, Severity, Timestamp};
use tokio::time::sleep;

use crate::api::Api;
use crate::api::prometheus::range;
use crate::clock::ms;
use crate::event_loop::EventSender;
use crate::explain::is_for_a_person;
use crate::explain::missed::{Firing, first_sights, times};
use crate::shared::Shared;

/// A shorter absence loses no alert, because Alertmanager repeats its webhooks.
const SHORTEST: Duration = Duration::from_secs(60);
/// After a power cut, Prometheus may need so long to start, and the clock to be set.
const PATIENCE: Duration = Duration::from_secs(600);
const PAUSE: Duration = Duration::from_secs(10);
/// The seconds between two looks at the alerts, unless that makes more than [`MAX_STEPS`].
const STEP: i64 = 20;
const MAX_STEPS: i64 = 300;
/// The most alerts that are listed.
const MAX_LISTED: usize = 20;

/// Records the absence at once, and again with the answer of Prometheus.
pub(crate) async fn record(prometheus: Option<Api>, shared: Arc<Shared>, events: EventSender) {
    let Some(last) = *shared.last_run() else {
        return;
    };
    let mut recorded_until: Option<Timestamp> = None;
    let mut has_lines = false;

    // A machine without a battery boots with an old time, so the end may move.
    while last.followed_at.elapsed() < PATIENCE + 2 * PAUSE {
        let running = last.followed_at.elapsed();
        let mut absence = Absence {
            from: last.until,
            until: Timestamp(shared.clock.now().0 - ms(running)),
            was_stopped: last.was_stopped,
            meanwhile: Vec::new(),
            severity: None,
        };
        let has_moved = recorded_until.is_none_or(|known| absence.until.since(known) >= SHORTEST);

        if absence.until.since(absence.from) >= SHORTEST && (has_moved || !has_lines) {
            if let Some(prometheus) = prometheus.as_ref().filter(|_| !has_lines) {
                match firings(prometheus, &absence).await {
                    Ok(firings) => describe(&mut absence, firings),
                    Err(why) if running >= PATIENCE => {
                        let line = format!("what Prometheus saw meanwhile is not known ({why})");
                        absence.meanwhile.push(line);
                    }
                    Err(_) => {}
                }
            }
            has_lines |= !absence.meanwhile.is_empty();
            if has_moved || has_lines {
                recorded_until = Some(absence.until);
                let absence = Box::new(absence);
                let _ = events.apply(Event::WasAway { absence }).await;
            }
            if has_lines {
                *shared.last_run() = None;
            }
        }
        sleep(PAUSE).await;
    }
    *shared.last_run() = None;
}

/// The times in which alerts fired during an absence, and shortly before it.
async fn firings(prometheus: &Api, absence: &Absence) -> Result<Vec<Firing>, String> {
    let (from, until) = (absence.from.secs(), absence.until.secs());
    let step = STEP.max((until - from) / MAX_STEPS);
    let query = first_sights(r#"alertstate="firing",severity!="info""#, step)
        + " or "
        + &first_sights(r#"alertname="Watchdog""#, step);

    let found = range(prometheus, &query, from, step, (until - from) / step + 1).await?;
    Ok(found
        .iter()
        .flat_map(|series| times(series, step))
        .collect())
}

/// Adds a line for each alert that began, the most severe first. The Watchdog alert always fires,
/// so it shows whether Prometheus ran.
fn describe(absence: &mut Absence, firings: Vec<Firing>) {
    let (mut alerts, watchdogs): (Vec<_>, Vec<_>) =
        (firings.into_iter()).partition(|one| is_for_a_person(&one.labels));
    alerts.retain(|one| (absence.from.0..=absence.until.0).contains(&one.from_ms));
    alerts.sort_by_key(|one| (std::cmp::Reverse(Severity::of(&one.labels)), one.from_ms));
    absence.severity = alerts.first().map(|worst| Severity::of(&worst.labels));

    let lines = &mut absence.meanwhile;
    for alert in alerts.iter().take(MAX_LISTED) {
        lines.push(format!(
            "meanwhile in Prometheus: {}",
            alert.line(absence.until)
        ));
    }
    if alerts.len() > MAX_LISTED {
        let more = alerts.len() - MAX_LISTED;
        lines.push(format!(
            "and {more} more, which `explain` finds by their host for a day"
        ));
    }

    // The last look covers a step, and an evaluation may be a minute old.
    let slack_ms = 60_000 + ms(absence.until.since(absence.from)) / MAX_STEPS * 2;
    let covers_all =
        |one: &Firing| one.from_ms <= absence.from.0 && one.until_ms + slack_ms >= absence.until.0;
    if !watchdogs.iter().any(covers_all) {
        lines.push("Prometheus has a gap in that time too, so not every fault was seen".to_owned());
    } else if lines.is_empty() {
        lines.push("meanwhile no warning or critical alert began in Prometheus".to_owned());
    }
}
