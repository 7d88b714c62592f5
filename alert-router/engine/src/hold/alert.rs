//! All that holds one alert for one target at the present time. The longest hold counts.

use super::{Hold, NO_END, Reason, end, rules};
use crate::names::TargetName;
use crate::policy::{Policy, Severity};
use crate::state::{DeliveryState, Group, TargetState, TrackedAlert};
use crate::time::Timestamp;

/// One group and one of its targets, at one time.
#[derive(Clone, Copy)]
pub(crate) struct Recipient<'a> {
    pub(crate) group: &'a Group,
    pub(crate) target: &'a TargetName,
    pub(crate) target_state: &'a TargetState,
    /// What the target was sent about the group's episode.
    pub(crate) delivery: &'a DeliveryState,
    pub(crate) policy: &'a Policy,
    pub(crate) now: Timestamp,
}

/// Why an alert needs a notification with a sound.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Occasion {
    /// The target has had no message about its group.
    First,
    /// The alert is new to a target that has had a message about its group.
    Joins,
    /// The alert is not new, but its group has become more severe, or fires again after its end.
    Rises,
    /// A reminder of its group is due.
    Reminder,
}

/// When an alert may make a sound.
#[derive(Clone, Debug)]
pub(crate) struct Due {
    /// Since when it would be due if nothing held it.
    pub(crate) since: Timestamp,
    /// Its longest hold. That may be over.
    pub(crate) hold: Option<Hold>,
    /// Until when a person or a route keeps it out of the messages about other alerts too.
    pub(crate) left_out_until: Timestamp,
}

impl Due {
    /// When nothing holds the alert any more.
    pub(crate) fn at(&self) -> Timestamp {
        self.since.max(end(self.hold.as_ref()))
    }
}

/// Answers for the alerts of one group and one occasion.
pub(crate) struct Holds<'a> {
    to: Recipient<'a>,
    occasion: Occasion,
    /// Messages of this target, or about this group, make no sound, so no person has to be spared.
    is_silent: bool,
    /// What holds each warning of the group, so that warnings make few sounds.
    of_warnings: Option<Hold>,
    /// What holds each reminder of the group.
    of_reminders: Option<Hold>,
}

impl<'a> Holds<'a> {
    pub(crate) fn new(to: Recipient<'a>, occasion: Occasion) -> Self {
        let Recipient {
            group,
            delivery,
            policy,
            ..
        } = to;
        let mut holds = Self {
            to,
            occasion,
            is_silent: !policy.is_audible(to.target) || group.is_notice(),
            of_warnings: None,
            of_reminders: None,
        };

        match occasion {
            Occasion::First => {
                holds.of_warnings = rules::of_new_target(group, to.target_state, policy);
            }
            Occasion::Joins => {
                let has_had_warning = delivery.sent_severity >= Some(Severity::Warning);
                if has_had_warning && group.revisions.reopened <= delivery.announced_revision {
                    holds.of_warnings = rules::of_joining(delivery);
                }
            }
            Occasion::Rises => {}
            Occasion::Reminder => {
                holds.of_reminders = rules::of_reminders(group, to.now, policy);
                holds.of_warnings = rules::of_warning_reminder(group, delivery, policy);
            }
        }
        holds
    }

    /// When an alert may make a sound, and what holds it until then.
    pub(crate) fn of(&self, alert: &TrackedAlert) -> Due {
        let group = self.to.group;
        let since = match self.occasion {
            Occasion::First => group.episode.opened_at,
            Occasion::Joins => alert.changed_at,
            Occasion::Rises => group.revisions.changed_at,
            Occasion::Reminder => (group.reminder.due_since).unwrap_or(group.revisions.changed_at),
        };
        let since = since.max(alert.released_at);

        // Only a route keeps an alert from a message that makes no sound.
        let by_person = self.by_person(alert);
        let by_person = by_person.filter(|hold| !self.is_silent || hold.reason == Reason::NoRoute);
        let left_out_until = end(by_person.as_ref());
        let hold = by_person.max(self.waits(alert));
        Due {
            since,
            hold: self.with_quiet_hours(hold, alert.severity, since),
            left_out_until,
        }
    }

    /// When a message without a firing alert may be sent. Its alerts were resolved, or are known
    /// only by their number.
    pub(crate) fn of_group(&self, severity: Severity, since: Timestamp) -> Due {
        let group = self.to.group;
        let mut hold = None;
        if !self.is_silent {
            hold = rules::of_maintenance(None, group).max(rules::of_silence(None, group));
        }
        if severity == Severity::Warning && group.episode.open {
            hold = hold.max(self.of_warnings.clone());
        }
        Due {
            since,
            hold: self.with_quiet_hours(hold, severity, since),
            left_out_until: Timestamp::default(),
        }
    }

    /// What a person has ordered: by a route, a maintenance, a silence, a 👀 or a 🔕.
    pub(crate) fn by_person(&self, alert: &TrackedAlert) -> Option<Hold> {
        let group = self.to.group;
        if !group.routing.leads_to(self.to.target, alert) {
            return Some(Hold::new(Reason::NoRoute, NO_END));
        }
        if group.is_notice() {
            return None;
        }

        // A 🔕 covers only what has made a sound before.
        let muted_until = if self.occasion == Occasion::Reminder {
            group.mute_of(alert)
        } else {
            group.mute_of_return(alert)
        };
        rules::of_maintenance(Some(alert), group)
            .max(rules::of_silence(Some(alert), group))
            .max(muted_until.map(|until| Hold::new(Reason::Muted, until)))
            .max(self.of_reminders.clone())
    }

    /// What the router waits for by itself: a cause, the end of flapping, or other warnings.
    fn waits(&self, alert: &TrackedAlert) -> Option<Hold> {
        let mut hold = match self.occasion {
            // A warning that keeps returning is no news, also for a target that was added since.
            Occasion::First if !alert.is_quiet_return() => rules::of_cause(alert),
            Occasion::First | Occasion::Joins => {
                let of_return = rules::of_return(alert, self.to.group, self.to.policy);
                rules::of_cause(alert).max(of_return)
            }
            Occasion::Rises | Occasion::Reminder => None,
        };
        if alert.severity == Severity::Warning {
            hold = hold.max(self.of_warnings.clone());
        }
        hold
    }

    /// Adds the quiet hours to the other holds of what is due from `since` on.
    fn with_quiet_hours(
        &self,
        hold: Option<Hold>,
        severity: Severity,
        since: Timestamp,
    ) -> Option<Hold> {
        let Recipient { policy, now, .. } = self.to;
        let hold = hold.filter(|hold| hold.until > since);
        let due_at = since.max(end(hold.as_ref()));
        if self.is_silent || severity == Severity::Critical || due_at == NO_END {
            return hold;
        }

        // A notification that is late must not make a sound in the night either.
        let hours = self.to.group.routing.quiet_hours(policy);
        let has_failed = self.to.delivery.failures.count > 0;
        let mut until = hours.end(due_at, &policy.zone);
        if now > due_at {
            // After the night it is late only if its target has failed.
            let latest = hours.latest_end(now, &policy.zone);
            until = until.max(latest.filter(|end| *end > now || (*end > due_at && !has_failed)));
        }
        hold.max(until.map(|until| Hold::new(Reason::QuietHours, until)))
    }
}
