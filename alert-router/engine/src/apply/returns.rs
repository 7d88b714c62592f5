//! Alerts that return without a new message: a 🔕 covers them, or they are warnings that keep
//! returning. Their episode goes on, so that its message is edited. An alert with another subject
//! is no return.

use std::collections::BTreeMap;
use std::num::NonZeroU64;
use std::time::Duration;

use super::Context;
use super::merge::Effect;
use crate::decision::DecisionKind;
use crate::names::{AlertKey, GroupId};
use crate::policy::Severity;
use crate::state::Group;
use crate::state::history::{DAY, HistoryByAlert};
use crate::state::mute::Return;
use crate::state::subject::Subject;
use crate::state::tracked_alert::alert_key;
use crate::time::Timestamp;
use crate::webhook::Alert;

/// A warning is announced at once so many times within a day.
const DAILY_RINGS: usize = 2;
/// After that, a warning that fires for this long no longer comes and goes.
const STAYS: Duration = Duration::from_secs(4 * 3600);

/// Why a return causes no message.
#[derive(Clone, Copy, Debug)]
enum Reason {
    Muted,
    /// It causes one if it still fires then.
    HeldUntil(Timestamp),
}

/// Such alerts of one webhook.
#[derive(Debug, Default)]
pub(super) struct QuietReturns(BTreeMap<AlertKey, Reason>);

impl QuietReturns {
    /// Finds them among the alerts that begin to fire.
    pub(super) fn find(
        context: &Context<'_>,
        group: &mut Group,
        history: &HistoryByAlert,
        beginning: &[(&Alert, Effect)],
    ) -> Self {
        let at = context.at;
        let interval = group
            .reminder_interval
            .unwrap_or(context.policy.reminders.warning);
        // It rings as often as a warning that lasts.
        let next_ring = group.last_message_at().map(|last| last.after(interval));
        let mut found = BTreeMap::new();
        for (alert, effect) in beginning {
            let key = alert_key(alert);
            let subject = Subject::of(alert);
            let how = match effect {
                Effect::Supersede(_) => Return::WithAnotherStart,
                Effect::NewSubject(_) => Return::WithNewSubject,
                _ => Return::AfterEnd,
            };
            if group.return_under_mute(&alert.fingerprint, subject, how) {
                found.insert(key, Reason::Muted);
            } else if Severity::of(&alert.labels) == Severity::Warning
                && history.within(DAY, &key, subject, at) >= DAILY_RINGS
                && let Some(next_ring) = next_ring
                && next_ring > at
            {
                let until = next_ring.min(at.after(STAYS));
                found.insert(key, Reason::HeldUntil(until));
            }
        }
        Self(found)
    }

    pub(super) fn contains(&self, alert: &Alert) -> bool {
        self.0.contains_key(&alert_key(alert))
    }

    /// Marks them in the group, once the webhook is merged.
    pub(super) fn mark(&self, context: &mut Context<'_>, id: &GroupId, group: &mut Group) {
        if self.0.is_empty() {
            return;
        }
        // Its message then counts the returns.
        group.flapping = true;
        for alert in &mut group.alerts {
            match self.0.get(&alert.key) {
                Some(Reason::Muted) => {
                    alert.continues = Some(NonZeroU64::MIN);
                    alert.held_until = None;
                }
                Some(Reason::HeldUntil(until)) => alert.held_until = Some(*until),
                None => continue,
            }
            alert.is_quiet_return = true;
        }
        let reason = "it is back without a new message: it is muted, or keeps returning";
        let decision = context.log.record(DecisionKind::Suppressed, reason);
        decision.group(id).alerts(self.0.keys().cloned());
    }
}
