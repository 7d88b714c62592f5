//! What Prometheus knows of faults whose alerts wait for their `for`.
//!
//! A plain rule is then in the state `pending`. The rules of this project count the seconds in a
//! series instead (rules/source/README.md).

use gjallarhorn_engine::{AlertKind, Labels};

use super::{Record, Words, about};
use crate::api::Api;
use crate::api::prometheus::{Series, query, range};
use crate::api::prometheus_pages::AlertingRules;
use crate::time::span;

/// For how many seconds a fault was seen.
const LASTED: &str = "gjallarhorn:alert:lasted";
/// Its label `alert_state` says whether an alert ends in this evaluation.
const STATE: &str = "gjallarhorn:alert:state";
/// When a plain rule became pending.
const ACTIVE_AT: &str = "ALERTS_FOR_STATE";
/// Labels that the series of an alert do not share with it.
const OWN_LABELS: [&str; 4] = ["__name__", "alert_group", "alert_id", "alertstate"];
/// An alert whose severity is set by the owner has that of its series in this label.
const DEFAULT_SEVERITY: &str = "default_severity";
/// The most faults that are looked at for one question.
const MAX_NAMED: usize = 200;

/// For how long the fault of an episode had been seen when its alert fired. `None` if it fired at
/// once, or if Prometheus does not say.
pub async fn pending_ms(prometheus: &Api, record: &Record) -> Option<i64> {
    let alert = record.first_alert()?;
    let name = serde_json::to_string(alert.labels.get("alertname")?).ok()?;
    let [lasted, active_at] = [LASTED, ACTIVE_AT].map(|one| format!("{one}{{alertname={name}}}"));
    let began = format!("timestamp({lasted}) - {lasted} or {active_at}");

    let fired_ms = alert.starts_at.0;
    let found = range(prometheus, &began, fired_ms / 1000 + 1, 1, 0).await;
    let found = found.ok()?.into_iter();
    let own = found.filter(|series| is_of(&series.metric, &alert.labels));
    let began_ms = own.filter_map(|one| ms(&one.values.first()?.1)).min()?;
    // Prometheus keeps the start of a plain rule in whole seconds.
    Some(fired_ms.saturating_sub(began_ms)).filter(|pending_ms| *pending_ms >= 2000)
}

/// The alerts of Prometheus that some words name, as lines.
#[derive(Debug, Default)]
pub(super) struct Named {
    pub(super) pending: Vec<String>,
    pub(super) firing: Vec<String>,
    /// Those that are pending, and that the words do not name.
    pub(super) others: Vec<String>,
}

/// Asks for them. The error says why they are not known.
pub(super) async fn named(prometheus: &Api, words: &Words) -> Result<Named, String> {
    let unreachable = |why| format!("Prometheus cannot be reached ({why})");
    // A sample may be a minute old, so this asks when each fault began.
    let began = query(prometheus, &format!("timestamp({LASTED}) - {LASTED}")).await;
    let began = began.map_err(unreachable)?;
    let names = format!("{{__name__=~\"{STATE}|{ACTIVE_AT}|ALERTS\"}}");
    let all = query(prometheus, &names).await.map_err(unreachable)?;
    // The Watchdog alert always fires.
    if all.is_empty() {
        return Err("Prometheus has just started, or runs no alert rules".to_owned());
    }

    let (mut firing, mut ending, mut seen) = (Vec::new(), Vec::new(), Vec::from_iter(&began));
    for series in &all {
        match (series.label("alertstate"), series.label("alert_state")) {
            ("firing", _) => firing.push(series),
            (_, "healthy" | "removed" | "unproven" | "expired") => ending.push(series),
            ("", "") => seen.push(series),
            _ => {}
        }
    }
    let (mut seen, mut others): (Vec<&Series>, Vec<_>) = seen
        .into_iter()
        .partition(|one| words.are_in(shown(&one.metric).values()));
    others.retain(|one| is_for_a_person(&one.metric));
    for list in [&mut seen, &mut others] {
        list.truncate(MAX_NAMED);
        list.retain(|one| {
            let mut not_pending = firing.iter().chain(&ending);
            !not_pending.any(|alert| is_of(&one.metric, &alert.metric))
        });
    }

    let rules = match seen.is_empty() && others.is_empty() {
        true => AlertingRules::default(),
        false => prometheus.ask().await.unwrap_or_default(),
    };
    // After its start, Prometheus writes no `ALERTS` in the first two evaluations of a group.
    firing.extend(seen.extract_if(.., |one| rules.is_due(one)));
    others.retain(|one| !rules.is_due(one));

    let firing = firing.into_iter().map(|one| shown(&one.metric));
    let firing = firing.filter(|labels| words.are_in(labels.values()));
    let others = others.into_iter().map(|one| about(&shown(&one.metric)));
    Ok(Named {
        pending: seen.into_iter().map(|one| line(one, &rules)).collect(),
        firing: firing.map(|labels| about(&labels)).collect(),
        others: others.map(|text| text + " (pending)").collect(),
    })
}

/// The value of the series is the time at which its fault began.
fn seen_ms(series: &Series) -> Option<i64> {
    Some(seconds_in_ms(series.value.0).saturating_sub(ms(&series.value.1)?))
}

fn line(series: &Series, rules: &AlertingRules) -> String {
    let about = about(&shown(&series.metric));
    let Some(seen_ms) = seen_ms(series) else {
        return about;
    };

    let seen = format!("{about}: seen for {}", span(seen_ms));
    match rules.wait_ms(series) {
        Some(wait_ms) => {
            let rest = span(wait_ms.saturating_sub(seen_ms));
            format!("{seen}, fires in {rest} if it stays")
        }
        None => seen,
    }
}

/// The labels of a series that its alert has too.
pub(super) fn shown(series: &Labels) -> Labels {
    let mut labels = series.clone();
    labels.retain(|name, _| !OWN_LABELS.contains(&name.as_str()));
    labels
}

pub(crate) fn is_for_a_person(series: &Labels) -> bool {
    let name = series.get("alertname").map_or("", String::as_str);
    name != "Watchdog" && !AlertKind::ForNobody.includes(name)
}

/// Whether a series belongs to an alert, which may have further labels.
fn is_of(series: &Labels, alert: &Labels) -> bool {
    series.iter().all(|(name, value)| {
        alert.get(name) == Some(value)
            || OWN_LABELS.contains(&name.as_str())
            || (name == "severity" && alert.get(DEFAULT_SEVERITY) == Some(value))
    })
}

fn ms(seconds: &str) -> Option<i64> {
    let seconds: f64 = seconds.parse().ok()?;
    seconds.is_finite().then(|| seconds_in_ms(seconds))
}

#[expect(clippy::cast_possible_truncation, reason = "the cast saturates")]
pub(super) fn seconds_in_ms(seconds: f64) -> i64 {
    (seconds * 1000.0) as i64
}

impl AlertingRules {
    /// Whether the fault of a series has lasted as long as its alert waits.
    fn is_due(&self, series: &Series) -> bool {
        let times = seen_ms(series).zip(self.wait_ms(series));
        times.is_some_and(|(seen_ms, wait_ms)| seen_ms >= wait_ms)
    }

    /// How long the alert of a series waits, if that is the same for all hosts.
    fn wait_ms(&self, series: &Series) -> Option<i64> {
        let groups = self.groups.iter();
        let rules = groups.flat_map(|group| group.rules.iter().map(|rule| (rule, group.interval)));
        let mut own = rules.filter(|(rule, _)| {
            let severity = rule.labels.get(DEFAULT_SEVERITY);
            let severity = severity.or(rule.labels.get("severity"));
            rule.name == series.label("alertname")
                && severity.is_none_or(|severity| severity == series.label("severity"))
        });
        let (rule, interval) = own.next().filter(|_| own.next().is_none())?;

        let seconds: f64 = match series.label("__name__") {
            ACTIVE_AT => rule.duration,
            _ if !rule.query.contains(LASTED) => 0.0,
            _ => rule.query.rsplit_once(" >= ")?.1.parse().ok()?,
        };
        // It fires in an evaluation.
        let interval = interval.max(1.0);
        Some(seconds_in_ms((seconds / interval).ceil() * interval))
    }
}
