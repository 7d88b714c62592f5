//! Whether the partner has sent a notification that is pending here. Whatever is not certain counts
//! as not sent.

use std::collections::BTreeSet;
use std::time::Duration;

use super::report::{KnownDelivery, KnownGroup};
use super::view::PartnerView;
use crate::names::TargetName;
use crate::names::alert_hash;
use crate::notification::{Digest, Kind, MainMessage};
use crate::partner_news::{Told, What};
use crate::plan::Candidate;
use crate::policy::Policy;
use crate::state::certainty::{Ending, Reason};
use crate::state::{DeliveryState, Group, TrackedAlert};
use crate::time::Timestamp;

/// One router may notice the same thing so much later than the other.
const SLACK: Duration = Duration::from_secs(10);

/// What the partner has sent in the place of a notification.
pub(super) fn told(
    view: &PartnerView,
    policy: &Policy,
    target: &TargetName,
    candidate: &Candidate<'_>,
) -> Option<Told> {
    let nothing_sent = DeliveryState::default();
    let own = candidate
        .group
        .delivery_state(target)
        .unwrap_or(&nothing_sent);
    view.groups(candidate.id, candidate.group)
        .find_map(|known| {
            let theirs = known.targets.get(target)?;
            let both = Both {
                group: candidate.group,
                own,
                known,
                theirs,
                answers: view.targets.is_some(),
            };
            let what = both.what(candidate, policy)?;
            // Without a message to edit, the end is complete.
            let message = if what == What::End {
                None
            } else {
                both.usable_message().cloned()
            };
            Some(Told {
                target: target.clone(),
                what,
                sent_at: theirs.sent_at,
                message,
                thread_root: theirs.thread_root.clone(),
                left_out: candidate.pending.left_out.clone(),
            })
        })
}

/// Whether the partner's episode, which is over, contained this firing.
pub(super) fn has_ended(known: &KnownGroup, group: &Group, alert: &TrackedAlert) -> bool {
    let Some(closed_at) = known.closed_at else {
        return false;
    };
    let Some((starts_at, _)) = known.firing_of(alert) else {
        return false;
    };
    // The Prometheus of a machine that returns may send its old alert before its router has asked
    // the partner.
    if let Some(doubt) = alert.doubt()
        && let Some(end) = known.end
        && doubt.reason == Reason::NoData
        && end.ending == Ending::Recovered
        && doubt.since < end.at
    {
        return true;
    }
    let began_before = starts_at == alert.senders_start()
        || known.end.is_some_and(|end| alert.senders_start() < end.at);
    // An alert can fire again with the same start.
    began_before && (!alert.firing || group.origin.last_webhook_at < closed_at)
}

/// The alerts that a message with a sound would name.
fn named<'a>(candidate: &'a Candidate<'_>) -> impl Iterator<Item = &'a TrackedAlert> {
    let left_out = BTreeSet::from_iter(&candidate.pending.left_out);
    let alerts = candidate.group.uninhibited();
    alerts.filter(move |alert| !left_out.contains(&alert.key))
}

/// One group and one target, as the two routers have them.
struct Both<'a> {
    group: &'a Group,
    own: &'a DeliveryState,
    known: &'a KnownGroup,
    theirs: &'a KnownDelivery,
    /// Otherwise `known` may be old.
    answers: bool,
}

impl Both<'_> {
    fn what(&self, candidate: &Candidate<'_>, policy: &Policy) -> Option<What> {
        let severity = candidate.pending.severity;
        let announcement = || {
            Some(What::Announcement {
                severity,
                is_outdated: !self.has_same_alerts(),
            })
        };
        // The partner's warning does not announce a critical alert.
        let is_as_severe = self.theirs.severity >= Some(severity);
        match candidate.pending.kind {
            Kind::Resolved | Kind::ResolvedLate | Kind::Digest(Digest::Infos)
                if self.has_sent_end() =>
            {
                Some(What::End)
            }
            Kind::Firing | Kind::Escalated | Kind::Joined
                if is_as_severe && self.knows_unannounced(candidate) =>
            {
                announcement()
            }
            Kind::ResolvedLate | Kind::Digest(Digest::Infos)
                if is_as_severe && self.knows_unsent() =>
            {
                announcement()
            }
            Kind::Reminder if self.has_reminded(candidate, policy) => announcement(),
            Kind::Repost
                if self.usable_message().is_some() && self.knows_all(self.group.uninhibited()) =>
            {
                Some(What::Message)
            }
            Kind::Repost if self.theirs.message.is_none() && self.has_edited(policy) => {
                Some(What::Content)
            }
            Kind::Edit if self.has_same_message() && self.has_edited(policy) => Some(What::Content),
            Kind::Data if self.has_reported_data() => Some(What::Data {
                unknown: self.theirs.shows_unknown,
            }),
            _ => None,
        }
    }

    /// Whether the partner has announced the alerts that this router has not. If none is new, it
    /// must have announced all.
    fn knows_unannounced(&self, candidate: &Candidate<'_>) -> bool {
        let is_new = |alert: &&TrackedAlert| {
            alert.fired_revision > self.own.announced_revision
                || self.own.withheld.contains(&alert.key)
        };
        let mut new = named(candidate).filter(is_new).peekable();
        if new.peek().is_some() {
            self.knows_all(new)
        } else {
            self.knows_all(named(candidate))
        }
    }

    /// Whether it has announced the alerts that fired since this router's last message, also those
    /// that have ended.
    fn knows_unsent(&self) -> bool {
        let new = self
            .group
            .alerts
            .iter()
            .filter(|alert| alert.fired_revision > self.own.sent_revision);
        self.knows_all(new.filter(|alert| !alert.is_inhibited() && !alert.superseded))
    }

    /// The reminders of two routers are not due at the same time, so any message in the second half
    /// of the interval counts.
    fn has_reminded(&self, candidate: &Candidate<'_>, policy: &Policy) -> bool {
        let Some(sent_at) = self.theirs.sent_at else {
            return false;
        };
        let interval = self
            .group
            .routing
            .reminder_interval
            .unwrap_or(policy.reminders.interval(candidate.pending.severity));
        candidate.pending.since.since(sent_at) < interval / 2 && self.knows_all(named(candidate))
    }

    /// Only the standby leaves an edit to the other. If both did, each might rely on the other.
    fn has_edited(&self, policy: &Policy) -> bool {
        policy.is_standby() && self.answers && self.theirs.is_current && self.shows_the_same()
    }

    fn has_same_message(&self) -> bool {
        self.own.main_message.as_ref().map(|own| &own.id)
            == self.theirs.message.as_ref().map(|theirs| &theirs.id)
    }

    /// Whether it has said that data is missing or back, later than this router did.
    fn has_reported_data(&self) -> bool {
        self.theirs.data_sent_at > self.own.data_sent_at.map(|at| at.after(SLACK))
            && self.shows_the_same()
    }

    /// The partner's main message, unless it was seen to be deleted.
    fn usable_message(&self) -> Option<&MainMessage> {
        self.theirs
            .message
            .as_ref()
            .filter(|message| self.own.deleted_message.as_ref() != Some(&message.id))
    }

    /// Whether there are alerts, and the partner's messages have told a person of each.
    fn knows_all<'a>(&self, alerts: impl Iterator<Item = &'a TrackedAlert>) -> bool {
        let mut alerts = alerts.peekable();
        alerts.peek().is_some() && alerts.all(|alert| self.knows(alert))
    }

    fn knows(&self, alert: &TrackedAlert) -> bool {
        let Some(sent_at) = self.theirs.sent_at else {
            return false;
        };
        let Some((starts_at, lasts)) = self.known.firing_of(alert) else {
            return false;
        };
        let is_sent_since = |at: Timestamp| sent_at.after(SLACK) >= at;
        let is_same_start = starts_at == alert.senders_start() || starts_at == alert.key.starts_at;
        let is_same_firing = match self.known.closed_at {
            Some(_) => has_ended(self.known, self.group, alert),
            None if alert.firing && !lasts => false,
            // Each router learns of another disk by itself, up to a minute apart.
            None if alert.has_new_subject => {
                self.known.new_subjects.get(&alert.firing_id().0) == Some(&alert.subject())
            }
            // The partner may have missed the end before it.
            None if alert.announced_before => is_sent_since(alert.changed_at),
            // Two Prometheus give the same firing different starts. A notice begins when its router
            // learns of it.
            None => {
                is_same_start
                    || is_sent_since(alert.started_at())
                    || (self.answers && self.group.is_notice())
            }
        };
        is_same_firing
            && self
                .theirs
                .untold
                .binary_search(&alert_hash(&alert.key.fingerprint))
                .is_err()
    }

    /// Whether both episodes are over, and the partner has sent all that it had to. That may be
    /// nothing, as after a maintenance.
    fn has_sent_end(&self) -> bool {
        let last_message = self.theirs.sent_at.max(
            self.theirs
                .message
                .as_ref()
                .map(|message| message.updated_at),
        );
        let is_after_own = self.own.sent_at <= last_message.map(|at| at.after(SLACK));
        let mut alerts = self.group.alerts.iter().filter(|alert| !alert.superseded);
        let is_over =
            !self.group.episode.open && self.known.closed_at.is_some() && self.theirs.is_done;
        is_over && is_after_own && alerts.all(|alert| has_ended(self.known, self.group, alert))
    }

    fn has_same_alerts(&self) -> bool {
        let firing = self
            .known
            .alerts
            .iter()
            .filter(|(.., lasts)| *lasts)
            .count();
        let fires_there =
            |alert: &TrackedAlert| self.known.firing_of(alert).is_some_and(|(_, lasts)| lasts);
        self.group.episode.open == self.known.closed_at.is_none()
            && self.group.firing().count() == firing
            && self.group.firing().all(fires_there)
    }

    fn shows_the_same(&self) -> bool {
        self.has_same_alerts() && self.theirs.shows_unknown == self.group.unknown_since().is_some()
    }
}
