//! The next message with a sound about a group. Each alert is held by itself, and the first that is
//! free brings the message.

use std::time::Duration;

use super::news::news;
use crate::hold::{Due, Holds, NO_END, Occasion, Recipient};
use crate::names::AlertKey;
use crate::notification::Kind;
use crate::policy::Severity;
use crate::state::TrackedAlert;

/// A message waits this long for a more severe alert that is about to be free, so that one sound is
/// enough. The main message is not edited before a message that waits no longer.
pub(super) const SHORT_WAIT: Duration = Duration::from_secs(10);

/// A message with a sound that a target must still be sent.
pub(super) struct Announcement {
    pub(super) kind: Kind,
    /// The highest severity of the alerts that are free when it is sent.
    pub(super) severity: Severity,
    /// When the alert that brings the message is free.
    pub(super) due: Due,
    /// The alerts that are still held then, and that it must not name.
    pub(super) left_out: Vec<AlertKey>,
}

/// An alert that needs a message with a sound.
pub(super) struct Waiting<'a> {
    pub(super) alert: &'a TrackedAlert,
    pub(super) occasion: Occasion,
    pub(super) due: Due,
}

impl Waiting<'_> {
    /// Of two alerts that are free, the greater decides what kind of message it is.
    fn rank(&self) -> (Severity, bool) {
        (self.alert.severity, self.occasion != Occasion::Reminder)
    }
}

/// The alerts of an open group that need a message with a sound, each with its hold.
pub(super) fn waiting(to: Recipient<'_>) -> Vec<Waiting<'_>> {
    let Recipient {
        group, delivery, ..
    } = to;
    let may_ring = || {
        let alerts = group.uninhibited();
        alerts.filter(|alert| alert.severity > Severity::Info || group.is_notice())
    };
    let mut waiting = Vec::new();

    if delivery.sent_revision == 0 {
        add(&mut waiting, to, Occasion::First, may_ring().collect());
        return waiting;
    }

    let news = news(group, delivery.announced_revision, &delivery.withheld);
    let severity = group.severity();
    let has_risen = Some(severity) > delivery.sent_severity;
    let is_reopened = group.revisions.reopened > delivery.announced_revision;
    let lacks_news = (has_risen && news.iter().all(|alert| alert.severity < severity))
        || (is_reopened && news.is_empty());
    add(&mut waiting, to, Occasion::Joins, news);
    if lacks_news {
        let most_severe = group.uninhibited().filter(|one| one.severity == severity);
        add(&mut waiting, to, Occasion::Rises, most_severe.collect());
    }

    // A reminder stays due until a message with a sound has followed it.
    if group.reminder.revision > delivery.announced_revision {
        let mut new = Vec::from_iter(waiting.iter().map(|one| &one.alert.key));
        new.sort_unstable();
        let others = may_ring().filter(|alert| new.binary_search(&&alert.key).is_err());
        let others = others.collect();
        add(&mut waiting, to, Occasion::Reminder, others);
    }
    waiting
}

fn add<'a>(
    waiting: &mut Vec<Waiting<'a>>,
    to: Recipient<'a>,
    occasion: Occasion,
    alerts: Vec<&'a TrackedAlert>,
) {
    if alerts.is_empty() {
        return;
    }
    let holds = Holds::new(to, occasion);
    waiting.extend(alerts.into_iter().map(|alert| Waiting {
        alert,
        occasion,
        due: holds.of(alert),
    }));
}

/// The next message with a sound about an open group; `None` if no alert will be free by itself.
pub(super) fn next(to: Recipient<'_>) -> Option<Announcement> {
    let waiting = waiting(to);
    if waiting.is_empty() {
        return without_known_alert(to);
    }

    // The first alert that is free, and a more severe one that is about to be.
    let first_at = waiting.iter().map(|one| one.due.at()).min()?;
    if first_at == NO_END {
        return None;
    }
    let latest = first_at.max(to.now).after(SHORT_WAIT);
    let soon = waiting.iter().filter(|one| one.due.at() <= latest);
    let leader = soon.min_by_key(|one| (std::cmp::Reverse(one.rank()), one.due.at()))?;
    let severity = leader.alert.severity;
    let sent_at = leader.due.at().max(to.now);

    // An alert that only waits shares the message, unless that would make its sound louder.
    let mut left_out = Vec::new();
    for one in &waiting {
        let is_kept_out = one.occasion != Occasion::Reminder && one.due.left_out_until > sent_at;
        if is_kept_out || one.alert.severity > severity {
            left_out.push(one.alert.key.clone());
        }
    }

    let kind = match leader.occasion {
        Occasion::First => Kind::Firing,
        Occasion::Reminder => Kind::Reminder,
        _ if Some(severity) > to.delivery.sent_severity => Kind::Escalated,
        _ => Kind::Joined,
    };
    Some(Announcement {
        kind,
        severity,
        due: leader.due.clone(),
        left_out,
    })
}

/// The message about a group whose firing alerts are known only by their number.
fn without_known_alert(to: Recipient<'_>) -> Option<Announcement> {
    let Recipient {
        group, delivery, ..
    } = to;
    let severity = group.severity();
    let changed_at = group.revisions.changed_at;

    let (kind, occasion, since) = if delivery.sent_revision == 0 {
        (Kind::Firing, Occasion::First, group.episode.opened_at)
    } else if Some(severity) > delivery.sent_severity {
        (Kind::Escalated, Occasion::Rises, changed_at)
    } else if group.revisions.reopened > delivery.announced_revision {
        (Kind::Joined, Occasion::Rises, changed_at)
    } else {
        return None;
    };
    Some(Announcement {
        kind,
        severity,
        due: Holds::new(to, occasion).of_group(severity, since),
        left_out: Vec::new(),
    })
}
