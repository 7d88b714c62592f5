//! The first line of a message, which a phone shows on its lock screen: a mark, perhaps why the
//! message is late, the place, and what is wrong there.

use std::collections::BTreeSet;

use super::delay::{delay, delay_reason};
use super::{age, unknown};
use crate::describe;
use crate::names::AlertKey;
use crate::notification::{Kind, Notification};
use crate::policy::{Policy, Severity};
use crate::state::certainty::Ending;
use crate::state::history::Repeats;
use crate::state::{Group, TrackedAlert};
use crate::text::{cut, day_and_time, duration, ordinal, units};
use crate::time::Timestamp;

/// The longest line with its mark, in UTF-16 units. A push notification shows about this much.
pub(super) const MAX_LINE: usize = 110;

/// The mark of a severity.
pub(super) const fn mark(severity: Severity) -> &'static str {
    match severity {
        Severity::Critical => "🔴",
        Severity::Warning => "🟠",
        Severity::Info => "🔵",
    }
}

/// The mark of alerts that are silenced or muted.
pub(super) const SUPPRESSED: &str = "⏸️";
/// The mark of a resolved alert.
pub(super) const RESOLVED: &str = "✅";
/// The mark of an alert without fresh data.
pub(super) const UNKNOWN: &str = "❔";
/// The mark of an alert that ended, although no data showed health.
pub(super) const CLOSED: &str = "⚪";
/// The mark of the notice of a maintenance.
const MAINTENANCE: &str = "🔧";
/// The mark of a test, whatever its severity.
const TEST: &str = "🧪";
/// The label that marks an alert as a test.
const TEST_LABEL: &str = "gjallarhorn_test";

fn is_test(group: &Group) -> bool {
    group.alerts.iter().any(|alert| {
        alert
            .labels
            .get(TEST_LABEL)
            .is_some_and(|value| !value.is_empty())
    })
}

/// The mark of a group.
pub(super) fn group_mark(group: &Group) -> &'static str {
    if is_test(group) {
        return TEST;
    }
    match (group.episode.open, group.episode.stale) {
        _ if group.is_notice() => MAINTENANCE,
        (true, _) if group.unknown_since().is_some() => UNKNOWN,
        (true, _) if group.muting.suppression.is_some() || group.muted_until().is_some() => {
            SUPPRESSED
        }
        (true, _) => mark(group.severity()),
        (false, true) => mark(Severity::Warning),
        (false, false) if group.has_recovered() => RESOLVED,
        (false, false) => CLOSED,
    }
}

/// The mark of one alert in a list.
pub(super) fn alert_mark(alert: &TrackedAlert) -> &'static str {
    match (alert.firing, alert.ending()) {
        (true, _) if alert.is_unknown() => UNKNOWN,
        (true, _) => mark(alert.severity),
        (false, Ending::Recovered) => RESOLVED,
        (false, _) => CLOSED,
    }
}

/// What is wrong in a group that is open, or was when there last was data.
pub(super) fn open_text(group: &Group, policy: &Policy, now: Timestamp) -> String {
    let text = describe::group_text(group);
    match group.unknown_since() {
        Some(since) => unknown::no_data(&text, since, now, &policy.zone, false),
        None => text,
    }
}

/// The line of a notification about one group.
pub(super) fn for_group(group: &Group, policy: &Policy, notification: &Notification) -> String {
    let now = notification.at;
    let delay = delay(policy, notification);
    let age = age::ending(group, policy, notification);
    let news = group.firing_among(notification.news());
    if is_about_news(group, notification, &news) {
        let mark = if is_test(group) {
            TEST
        } else {
            mark(notification.severity)
        };
        return with_mark(mark, &naming(before(delay, group, &news, now), news, &age));
    }
    let text = match notification.kind {
        _ if group.episode.stale => stale(group, now),
        Kind::Reminder if group.episode.open && !news.is_empty() => {
            reminder_with_news(group, news, policy, now)
        }
        kind if group.unknown_since().is_some() => {
            let since = group.unknown_since().unwrap_or(now);
            let text = if news.is_empty() {
                describe::group_text(group)
            } else {
                describe::alerts_text(news)
            };
            unknown::no_data(&text, since, now, &policy.zone, kind == Kind::Reminder)
        }
        _ if group.is_notice() && group.episode.open => describe::group_text(group),
        _ if !group.episode.open && group.ending() != Ending::Recovered => {
            describe::end_text(group, now)
        }
        _ if !group.episode.open && notification.kind == Kind::ResolvedLate => {
            resolved_before_sent(group, policy, notification)
        }
        _ if !group.episode.open => format!("{delay}{}", describe::end_text(group, now)),
        Kind::Reminder => naming(
            still_after(group, now),
            describe::relevant_alerts(group),
            "",
        ),
        Kind::Data => format!("data is back: {}", describe::group_text(group)),
        Kind::Edit | Kind::Repost if !group.episode.flapping => describe::group_text(group),
        _ => {
            let alerts: Vec<&TrackedAlert> = group.firing().collect();
            naming(
                before(delay, group, &alerts, now),
                describe::relevant_alerts(group),
                &age,
            )
        }
    };
    with_mark(group_mark(group), &text)
}

/// The alert that the line of [`for_group`] begins with. The message has its texts and links.
pub(super) fn first_alert<'a>(
    group: &'a Group,
    notification: &Notification,
) -> Option<&'a TrackedAlert> {
    let news = group.firing_among(notification.news());
    let alerts = match group.unknown_since() {
        _ if is_about_news(group, notification, &news) => news,
        _ if group.episode.stale || !group.episode.open || news.is_empty() => {
            describe::relevant_alerts(group)
        }
        _ if notification.kind == Kind::Reminder => {
            let old = old_alerts(group, &news);
            if old.is_empty() { news } else { old }
        }
        Some(_) => news,
        None => describe::relevant_alerts(group),
    };
    describe::first_in_line(alerts)
}

/// The alerts that a reminder is about, beside the new ones.
fn old_alerts<'a>(group: &'a Group, news: &[&TrackedAlert]) -> Vec<&'a TrackedAlert> {
    let new: BTreeSet<&AlertKey> = news.iter().map(|alert| &alert.key).collect();
    let mut old = describe::relevant_alerts(group);
    old.retain(|alert| !new.contains(&alert.key));
    old
}

/// Whether a message is about its new alerts, and not about the whole group.
pub(super) fn is_about_news(
    group: &Group,
    notification: &Notification,
    news: &[&TrackedAlert],
) -> bool {
    let is_known = |alert: &&TrackedAlert| !alert.is_unknown() || group.unknown_since().is_none();
    group.episode.open
        && !group.is_notice()
        && notification.kind != Kind::Reminder
        && news.iter().any(is_known)
}

/// The beginning of a line, followed by alerts in the room that it leaves.
fn naming(beginning: String, alerts: Vec<&TrackedAlert>, ending: &str) -> String {
    let room = describe::MAX_TEXT.saturating_sub(units(&beginning) + units(ending));
    beginning + &describe::text_within(alerts, room) + ending
}

fn still_after(group: &Group, now: Timestamp) -> String {
    format!("still after {}: ", duration(group.duration(now)))
}

/// `still after 4 h: odin: pool tank DEGRADED. New: odin: pool usb lost a disk`.
fn reminder_with_news(
    group: &Group,
    news: Vec<&TrackedAlert>,
    policy: &Policy,
    now: Timestamp,
) -> String {
    let old = old_alerts(group, &news);
    if old.is_empty() {
        return describe::alerts_text(news);
    }
    let ending = format!(
        ". New: {}",
        describe::headline(news, describe::MAX_TEXT / 2)
    );
    let room = describe::MAX_TEXT.saturating_sub(units(&ending));
    let text = match group.unknown_since() {
        Some(since) => unknown::no_data(
            &describe::headline(old, room),
            since,
            now,
            &policy.zone,
            true,
        ),
        None => still_after(group, now) + &describe::headline(old, room),
    };
    cut(&text, room) + &ending
}

/// A mark and a text, cut to the length of a line.
pub(super) fn with_mark(mark: &str, text: &str) -> String {
    format!("{mark} {}", cut(text, MAX_LINE - units(mark) - 1))
}

/// Why the message is late, or else how often the alerts have fired. Both together would leave no
/// room for the alert.
fn before(delay: String, group: &Group, alerts: &[&TrackedAlert], now: Timestamp) -> String {
    if delay.is_empty() {
        repeats(group, alerts, now)
    } else {
        delay
    }
}

/// `again: `, `again (3rd time in 5 h): ` or `flapping (4 times in 12 min): ` if all of these
/// alerts have fired before.
fn repeats(group: &Group, alerts: &[&TrackedAlert], now: Timestamp) -> String {
    let history = group.history_by_alert();
    let repeats = alerts.iter().map(|alert| history.repeats(&alert.key));
    match repeats.min_by_key(|repeats| repeats.count) {
        None | Some(Repeats { count: 0 | 1, .. }) => String::new(),
        Some(repeats) if group.episode.flapping => {
            format!("{}: ", describe::flapping(repeats, now))
        }
        Some(Repeats { count: 2, .. }) => "again: ".to_owned(),
        Some(Repeats {
            count,
            first_received_at,
        }) => {
            format!(
                "again ({} time in {}): ",
                ordinal(count),
                duration(now.since(first_received_at))
            )
        }
    }
}

/// `odin: no news for 6 days about "pool tank DEGRADED". Alertmanager may have lost it`.
fn stale(group: &Group, now: Timestamp) -> String {
    let subject = describe::subject(group);
    let (place, what) = subject.split_once(": ").unwrap_or(("", &subject));
    let place = if place.is_empty() {
        String::new()
    } else {
        format!("{place}: ")
    };
    let before = format!(
        "{place}no news for {} about \"",
        duration(now.since(group.origin.last_webhook_at))
    );
    let after = "\". Alertmanager may have lost it";
    let room = MAX_LINE.saturating_sub(units("🟠 ") + units(&before) + units(after));
    format!("{before}{}{after}", cut(what, room))
}

/// The title of a group that no longer fires.
pub(super) fn closed_title(group: &Group) -> String {
    if group.episode.stale {
        return format!("No news: {}", describe::subject(group));
    }
    match group.ending() {
        Ending::Recovered => {
            describe::rule_text(group).unwrap_or_else(|| format!("Over: {}", subject(group)))
        }
        Ending::Removed => format!("Removed: {}", subject(group)),
        Ending::SwitchedOff => format!("Switched off: {}", subject(group)),
        Ending::Unproven => format!("Not seen repaired: {}", subject(group)),
        Ending::NoLongerReported => format!("No longer reported: {}", subject(group)),
    }
}

/// What a group is about. A finished one has forgotten its alerts.
pub(super) fn subject(group: &Group) -> String {
    if group.alerts.is_empty() && !group.episode.subject.is_empty() {
        return group.episode.subject.clone();
    }
    describe::subject(group)
}

/// `told late: odin: pool tank DEGRADED, from 02:09 to 02:24 (Discord 503)`.
fn resolved_before_sent(group: &Group, policy: &Policy, notification: &Notification) -> String {
    let time = |at: Timestamp| day_and_time(at, notification.at, &policy.zone);
    let from = time(group.started_at());
    let to = time(group.ended_at().unwrap_or(notification.at));
    let times = format!(", from {from} to {to}{}", delay_reason(notification));
    let room = MAX_LINE.saturating_sub(units("✅ told late: ") + units(&times));
    let what = describe::headline(describe::relevant_alerts(group), room);
    format!("told late: {what}{times}")
}

/// `137 alerts in 2 min, 12 critical. First: odin: unreachable. Full list attached`.
pub(super) fn first_of_many(delay: &str, count: &str, first: &str, attached: bool) -> String {
    let before = format!("{delay}{count}. First: ");
    let after = if attached { ". Full list attached" } else { "" };
    let room = describe::MAX_TEXT.saturating_sub(units(&before) + units(after));
    format!("{before}{}{after}", cut(first, room.max(20)))
}
