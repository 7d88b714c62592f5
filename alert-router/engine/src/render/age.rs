//! Says how old the text of a message is that has waited. Alertmanager sends no webhook when only a
//! text changes, so "the battery lasts 24 min" may be an hour old.

use std::time::Duration;

use gjallarhorn_text::words::without_amounts;

use super::delay::{CLOCK_SET, delay};
use crate::describe;
use crate::names::AlertKey;
use crate::notification::{Kind, Notification};
use crate::policy::Policy;
use crate::state::{Group, State, TrackedAlert};
use crate::text::duration;
use crate::time::Timestamp;

/// A text with an amount is old after this time. With Alertmanager's API it is renewed before.
const OLD: Duration = Duration::from_secs(5 * 60);
/// The same for a text such as "exporter is not responding", whose end a webhook would bring.
const OLD_WITHOUT_AMOUNT: Duration = Duration::from_secs(30 * 60);

/// The sentence about their age for a digest that announces alerts with old texts.
pub(super) fn of_digest(state: &State, notification: &Notification) -> Option<String> {
    if !notification.announces() || !matches!(notification.kind, Kind::Digest(_)) {
        return None;
    }
    let ages = notification.groups.iter().filter_map(|notified| {
        age_if_old(
            state.groups.get(&notified.group)?,
            &notified.news,
            notification.at,
        )
    });
    Some(format!(
        "These texts are up to {} old",
        duration(ages.max()?)
    ))
}

/// The end of the line that announces the alerts of one group; empty unless their texts are old.
pub(super) fn ending(group: &Group, policy: &Policy, notification: &Notification) -> String {
    let announces = matches!(
        notification.kind,
        Kind::Firing | Kind::Escalated | Kind::Joined
    );
    if !announces {
        return String::new();
    }
    let news = notification.groups.first().map_or(&[][..], |one| &one.news);
    let Some(age) = age_if_old(group, news, notification.at) else {
        return String::new();
    };

    // "14 min late" says it already.
    let late_by = notification.at.since(notification.since);
    if !delay(policy, notification).is_empty() && age < late_by + OLD {
        return String::new();
    }
    as_of(age)
}

/// The same for an alert that a message lists, because its own alerts explain it.
pub(super) fn ending_of_listed(group: &Group, alert: &TrackedAlert, now: Timestamp) -> String {
    let age = age_of_alerts(group, vec![alert], now);
    age.map(as_of).unwrap_or_default()
}

fn as_of(age: Duration) -> String {
    format!(" (as of {} ago)", duration(age))
}

/// How long ago the texts of a group were last known to be true, if they are old.
pub(super) fn age_if_old(group: &Group, news: &[AlertKey], now: Timestamp) -> Option<Duration> {
    // The line of an unknown group has its time.
    if !group.episode.open || group.unknown_since().is_some() {
        return None;
    }

    let mut alerts = group.firing_among(news);
    if alerts.is_empty() {
        alerts.extend(group.uninhibited());
    }
    age_of_alerts(group, alerts, now)
}

fn age_of_alerts(group: &Group, alerts: Vec<&TrackedAlert>, now: Timestamp) -> Option<Duration> {
    // The router's own texts are current.
    if group.is_own() {
        return None;
    }

    // Without data, a webhook leaves the text as it was.
    let last_seen = alerts.iter().filter_map(|alert| Some(alert.doubt()?.since));
    let oldest = last_seen.chain([group.origin.last_webhook_at]).min();
    let age = now.since(oldest.filter(|at| *at >= CLOCK_SET)?);

    let is_old = age >= OLD_WITHOUT_AMOUNT || (age >= OLD && alerts.into_iter().any(has_amount));
    is_old.then_some(age)
}

fn has_amount(alert: &TrackedAlert) -> bool {
    let text = describe::full_text(alert);
    without_amounts(&text).count() < text.split_whitespace().count()
}
