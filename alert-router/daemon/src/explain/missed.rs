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

/// A time in which an alert fired.
pub(crate) struct Firing {
    pub(crate) labels: Labels,
    pub(crate) from_ms: i64,
    pub(crate) until_ms: i64,
}

impl Firing {
    /// `MainsLost, ups rack: from 14:02 to 14:03`.
    pub(crate) fn line(&self, now: Timestamp) -> String {
        let times = [self.from_ms, self.until_ms];
        let [from, until] = times.map(|at_ms| day_and_time(&Timestamp(at_ms), &now));
        format!("{}: from {from} to {until}", about(&self.labels))
    }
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
    let each = named.map(|labels| first_sights(&matchers(labels), STEP));
    let each = Vec::from_iter(each.take(MAX_ASKED));
    if each.is_empty() {
        return Ok(Vec::new());
    }

    let start = now.secs() - STEP * STEPS_OF_A_DAY;
    let found = range(prometheus, &each.join(" or "), start, STEP, STEPS_OF_A_DAY).await?;
    let mut firings = Vec::from_iter(found.iter().flat_map(|series| times(series, STEP)));
    firings.sort_by_key(|firing| std::cmp::Reverse(firing.until_ms));
    Ok(firings)
}

/// Without the labels whose names need quotes, which Prometheus 2 does not take.
fn matchers(labels: &Labels) -> String {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    let plain = labels.iter().filter(|(name, _)| name.chars().all(is_plain));
    Vec::from_iter(plain.map(|(name, value)| format!("{name}={}", json!(value)))).join(",")
}

/// The query whose value is the time at which an alert was first seen within the last `step`.
pub(crate) fn first_sights(matchers: &str, step: i64) -> String {
    let look = (step / 4).min(30);
    format!("min_over_time(timestamp(ALERTS{{{matchers}}})[{step}s:{look}s])")
}

/// The times of an alert in the answer to [`first_sights`].
pub(crate) fn times(series: &Range, step: i64) -> Vec<Firing> {
    let mut firings: Vec<Firing> = Vec::new();
    for (at, first) in &series.values {
        let seen_ms = seconds_in_ms(first.parse().unwrap_or(*at));
        match firings.last_mut() {
            Some(last) if seen_ms.saturating_sub(last.until_ms) <= 3000 * step.max(STEP) => {
                last.until_ms = seen_ms;
            }
            _ => firings.push(Firing {
                labels: shown(&series.metric),
                from_ms: seen_ms,
                until_ms: seen_ms,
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
        let goes_on = one.until_ms >= now.0 - 3 * STEP_MS && firing.contains(&about);
        if !goes_on
            && !ledger.may_have_received(
                &one.labels,
                one.from_ms - STEP_MS,
                one.until_ms + STEP_MS,
            )?
        {
            lines.push(one.line(now));
        }
    }
    Ok(lines)
}
