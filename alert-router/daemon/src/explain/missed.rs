//! The alerts that fired in Prometheus within the last day, have ended, and never reached the
//! router.

use gjallarhorn_engine::{Labels, Timestamp};
use serde_json::json;

use super::pending::{is_for_a_person, seconds_in_ms, shown};
use super::{Words, about};
use crate::api::Api;
use crate::api::prometheus::{Range, query, range};
use crate::ledger::LedgerError;
use crate::ledger::episodes::Episodes;
use crate::time::day_and_time;

/// The seconds between two looks at an alert, each of which covers the time since the last.
const STEP: i64 = 60;
const STEP_MS: i64 = STEP * 1000;
const STEPS_OF_A_DAY: i64 = 24 * 60;
/// The most alerts whose times are asked for.
const MAX_ASKED: usize = 20;

/// A time in which an alert fired, exact to a step.
pub(super) struct Firing {
    labels: Labels,
    from_ms: i64,
    until_ms: i64,
}

/// The times of the alerts that the words name, the last first. The error says why they are not
/// known.
pub(super) async fn firings(
    prometheus: &Api,
    words: &Words,
    now: Timestamp,
) -> Result<Vec<Firing>, String> {
    let all = r#"max_over_time(ALERTS{alertstate="firing"}[1d])"#;
    let all = query(prometheus, all).await?;
    let named = all.iter().map(|series| &series.metric);
    let named = named.filter(|one| is_for_a_person(one) && words.are_in(shown(one).values()));
    let each = named.map(|labels| format!("max_over_time(ALERTS{{{}}}[1m])", matchers(labels)));
    let each = Vec::from_iter(each.take(MAX_ASKED));
    if each.is_empty() {
        return Ok(Vec::new());
    }

    let start = now.secs() - STEP * STEPS_OF_A_DAY;
    let found = range(prometheus, &each.join(" or "), start, STEP, STEPS_OF_A_DAY).await?;
    let mut firings = Vec::from_iter(found.iter().flat_map(times));
    firings.sort_by_key(|firing| std::cmp::Reverse(firing.until_ms));
    Ok(firings)
}

/// Without the labels whose names need quotes, which Prometheus 2 does not take.
fn matchers(labels: &Labels) -> String {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    let plain = labels.iter().filter(|(name, _)| name.chars().all(is_plain));
    Vec::from_iter(plain.map(|(name, value)| format!("{name}={}", json!(value)))).join(",")
}

fn times(series: &Range) -> Vec<Firing> {
    let mut firings: Vec<Firing> = Vec::new();
    for at_ms in series.values.iter().map(|(at, _)| seconds_in_ms(*at)) {
        match firings.last_mut() {
            // A step may fall between two evaluations.
            Some(last) if at_ms.saturating_sub(last.until_ms) <= 2 * STEP_MS => {
                last.until_ms = at_ms;
            }
            _ => firings.push(Firing {
                labels: shown(&series.metric),
                from_ms: at_ms.saturating_sub(STEP_MS),
                until_ms: at_ms,
            }),
        }
    }
    firings
}

/// A line for each that no webhook has brought. `firing` has the lines of the alerts that fire now,
/// which have a list of their own.
pub(super) fn lines(
    firings: &[Firing],
    firing: &[String],
    ledger: &Episodes,
    now: Timestamp,
) -> Result<Vec<String>, LedgerError> {
    let mut lines = Vec::new();
    for one in firings {
        let about = about(&one.labels);
        let goes_on = one.until_ms >= now.0 - 2 * STEP_MS && firing.contains(&about);
        if !goes_on && !ledger.may_have_received(&one.labels, one.from_ms, one.until_ms)? {
            let times = [one.from_ms, one.until_ms];
            let [from, until] = times.map(|at_ms| day_and_time(&Timestamp(at_ms), &now));
            lines.push(format!("{about}: from {from} to {until}"));
        }
    }
    Ok(lines)
}
