//! Alerts that return without a new message: a 🔕 covers them, or they are warnings that keep
//! returning. Their episode goes on, so that its message is edited. An alert with another subject
//! is no return.

use std::collections::BTreeMap;
use std::num::NonZeroU64;

use super::Context;
use super::merge::Effect;
use crate::names::AlertKey;
use crate::policy::Severity;
use crate::state::Group;
use crate::state::history::{DAY, HistoryByAlert};
use crate::state::mute::Return;
use crate::state::tracked_alert::alert_key;
use crate::state::waiting::Returned;
use crate::subject::Subject;
use crate::webhook::Alert;

/// A warning is announced at once so many times within a day.
const DAILY_RINGS: usize = 2;

/// Such alerts of one webhook.
#[derive(Debug, Default)]
pub(super) struct QuietReturns(BTreeMap<AlertKey, Returned>);

impl QuietReturns {
    /// Finds them among the alerts that begin to fire.
    pub(super) fn find(
        context: &Context<'_>,
        group: &mut Group,
        history: &HistoryByAlert,
        beginning: &[(&Alert, Effect)],
    ) -> Self {
        let at = context.at;
        let interval = group.routing.warning_interval(context.policy);
        let last_message_at = group.last_message_at();
        let mut found = BTreeMap::new();
        for (alert, effect) in beginning {
            let key = alert_key(alert);
            let subject = Subject::of(alert);
            let how = match effect {
                Effect::Supersede(_) => Return::WithAnotherStart,
                Effect::NewSubject(_) if context.policy.is_pair() && !history.knows(alert) => {
                    Return::AfterPartner
                }
                Effect::NewSubject(_) => Return::WithNewSubject,
                _ => Return::AfterEnd,
            };
            if group.return_under_mute(&alert.fingerprint, subject, how) {
                found.insert(key, Returned::Muted);
            } else if Severity::of(&alert.labels) == Severity::Warning
                && history.within(DAY, &key, subject, at) >= DAILY_RINGS
                && let Some(last_message_at) = last_message_at
                && at.since(last_message_at) < interval
            {
                found.insert(key, Returned::Often(last_message_at));
            }
        }
        Self(found)
    }

    pub(super) fn contains(&self, alert: &Alert) -> bool {
        self.0.contains_key(&alert_key(alert))
    }

    /// Marks them in the group, once the webhook is merged.
    pub(super) fn mark(&self, group: &mut Group) {
        // Its message then counts the returns.
        group.episode.flapping |= !self.0.is_empty();
        for alert in &mut group.alerts {
            let Some(returned) = self.0.get(&alert.key) else {
                continue;
            };
            alert.returned = Some(*returned);
            if *returned == Returned::Muted {
                alert.continues = Some(NonZeroU64::MIN);
            }
        }
    }
}
