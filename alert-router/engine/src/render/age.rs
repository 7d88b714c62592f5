//! Says how old the text of a message is that has waited. Alertmanager sends no webhook when only a
//! text changes, so "the battery lasts 24 min" may be an hour old.

use std::time::Duration;

use gjallarhorn_text::words::without_amounts;

use super::content::Content;
use super::line::{self, CLOCK_SET, MAX_LINE};
use crate::describe;
use crate::notification::{Kind, Notification, NotifiedGroup};
use crate::policy::Policy;
use crate::state::{State, TrackedAlert};
use crate::text::{cut, duration, units};
use crate::time::Timestamp;

/// A text with an amount is old after this time. With Alertmanager's API it is renewed before.
const OLD: Duration = Duration::from_secs(5 * 60);
/// The same for a text such as "exporter is not responding", whose end a webhook would bring.
const OLD_WITHOUT_AMOUNT: Duration = Duration::from_secs(30 * 60);

/// Adds the age to a message that announces alerts with old texts.
pub(super) fn add(
    content: &mut Content,
    state: &State,
    policy: &Policy,
    notification: &Notification,
) {
    if !notification.announces() || notification.kind == Kind::Reminder {
        return;
    }
    let groups = notification.groups.iter();
    let ages = groups.filter_map(|one| age_if_old(state, one, notification.at));
    let Some(age) = ages.max() else {
        return;
    };

    if matches!(notification.kind, Kind::Digest(_)) {
        let sentence = format!("These texts are up to {} old", duration(age));
        return content.omissions.push(sentence);
    }

    // "14 min late" says it already.
    let late_by = notification.at.since(notification.since);
    if line::delay(policy, notification).is_empty() || age >= late_by + OLD {
        let ending = format!(" (as of {} ago)", duration(age));
        content.line = cut(&content.line, MAX_LINE - units(&ending)) + &ending;
    }
}

/// How long ago the texts of a group were last known to be true, if they are old.
fn age_if_old(state: &State, notified: &NotifiedGroup, now: Timestamp) -> Option<Duration> {
    let group = state.groups.get(&notified.group)?;
    // The router's own texts are current, and the line of an unknown group has its time.
    if !group.open || group.is_own() || group.unknown_since().is_some() {
        return None;
    }

    let mut alerts = group.firing_among(&notified.news);
    if alerts.is_empty() {
        alerts.extend(group.uninhibited());
    }
    // Without data, a webhook leaves the text as it was.
    let last_seen = alerts.iter().filter_map(|alert| Some(alert.doubt()?.since));
    let oldest = last_seen.chain([group.last_webhook_at]).min();
    let age = now.since(oldest.filter(|at| *at >= CLOCK_SET)?);

    let is_old = age >= OLD_WITHOUT_AMOUNT || (age >= OLD && alerts.into_iter().any(has_amount));
    is_old.then_some(age)
}

fn has_amount(alert: &TrackedAlert) -> bool {
    let text = describe::full_text(alert);
    without_amounts(&text).count() < text.split_whitespace().count()
}
