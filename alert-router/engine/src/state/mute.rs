//! What a 🔕 mutes: the alerts that its message showed, with the subjects that it named. It ends
//! with them, unless the message said that they had returned.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::{Group, TrackedAlert};
use crate::names::{alert_hash, hash};
use crate::policy::Severity;
use crate::reaction::{Firings, Mute, MutedAlert};
use crate::subject::Subject;
use crate::time::Timestamp;

/// An alert that keeps returning is fixed once it has stayed away for this long.
const FIXED_AFTER: Duration = Duration::from_secs(24 * 3600);

/// How an alert fires again.
#[derive(Clone, Copy)]
pub(crate) enum Return {
    AfterEnd,
    /// The same fault goes on.
    WithAnotherStart,
    /// It has not ended, and has got another disk or node.
    WithNewSubject,
    /// The same, and the partner may have found and told that first.
    AfterPartner,
}

impl Group {
    /// The mute for alerts that a person has seen; `None` if none of them can ring again.
    pub(crate) fn new_mute(&self, seen: &Firings, until: Timestamp) -> Option<Mute> {
        let history = self.history_by_alert();
        let firing: BTreeMap<u64, &TrackedAlert> = self
            .firing()
            .map(|alert| (alert.firing_id().0, alert))
            .collect();
        let mut alerts = BTreeMap::new();
        for (alert, starts_at) in seen.iter().copied() {
            // The history has only the firings of a day.
            let now = firing.get(&alert).map(|firing| {
                let recorded = history.subject_of(firing.firing_id());
                recorded.unwrap_or_else(|| firing.subject())
            });
            let Some(subject) = history.subject_of((alert, starts_at)).or(now) else {
                continue;
            };
            let covers_returns = history.repeats_about(alert, subject).count > 1;
            let is_meant = match now {
                // It may fire about another disk than the one that the message showed.
                Some(now) => subject.is_same(now),
                // The person reacts to what is still wrong, and not to what ended beside it.
                None => covers_returns,
            };
            if is_meant {
                let muted = MutedAlert {
                    subject,
                    covers_returns,
                    ended_at: None,
                };
                alerts.insert(alert, muted);
            }
        }
        if alerts.is_empty() {
            return None;
        }
        Some(Mute { until, alerts })
    }

    /// Changes whenever another set of alerts fires, or one of them names another disk or node.
    pub(crate) fn firing_digest(&self) -> String {
        let part = |alert: &TrackedAlert| format!("{} {}", alert.key.fingerprint, alert.subject());
        let parts: BTreeSet<String> = self.firing().map(part).collect();
        hash(parts.iter().map(String::as_str))
    }

    pub(crate) fn mutes(&self) -> impl Iterator<Item = &Mute> {
        self.watched.iter().flat_map(|message| &message.mute)
    }

    pub(crate) fn mutes_mut(&mut self) -> impl Iterator<Item = &mut Mute> {
        let messages = self.watched.iter_mut();
        messages.flat_map(|message| &mut message.mute)
    }

    /// Until when a 🔕 covers an alert.
    pub(crate) fn mute_of(&self, alert: &TrackedAlert) -> Option<Timestamp> {
        self.mutes().next()?;
        let alert = alert_hash(&alert.key.fingerprint);
        let covers = |mute: &&Mute| mute.alerts.contains_key(&alert);
        self.mutes().filter(covers).map(|mute| mute.until).max()
    }

    /// Until when a 🔕 covers the return of an alert, because its message said "again".
    pub(crate) fn mute_of_return(&self, alert: &TrackedAlert) -> Option<Timestamp> {
        self.mutes().next()?;
        let alert = alert_hash(&alert.key.fingerprint);
        let covers = |mute: &&Mute| {
            mute.alerts
                .get(&alert)
                .is_some_and(|one| one.covers_returns)
        };
        self.mutes().filter(covers).map(|mute| mute.until).max()
    }

    /// Until when a 🔕 covers all alerts that could ring.
    pub(crate) fn muted_until(&self) -> Option<Timestamp> {
        self.mutes().next()?;
        let ringing = self
            .uninhibited()
            .filter(|alert| alert.severity > Severity::Info);
        ringing.map(|alert| self.mute_of(alert)).min().flatten()
    }

    /// Records that an alert fires again. Returns whether a 🔕 covers that. Those that do not, end
    /// for this alert.
    pub(crate) fn return_under_mute(
        &mut self,
        fingerprint: &str,
        subject: Subject,
        how: Return,
    ) -> bool {
        let alert = alert_hash(fingerprint);
        let covers = |muted: &MutedAlert| match how {
            Return::AfterEnd => muted.covers_returns && muted.subject.is_same(subject),
            Return::WithAnotherStart => muted.subject.is_same(subject),
            // It may be the same list again, after a repair.
            Return::WithNewSubject => false,
            Return::AfterPartner => muted.subject == subject,
        };
        let mut is_covered = false;
        for mute in self.mutes_mut() {
            if let Some(muted) = mute.alerts.get_mut(&alert).filter(|muted| covers(muted)) {
                muted.subject.learn(subject);
                is_covered = true;
            } else {
                mute.alerts.remove(&alert);
            }
        }
        is_covered
    }

    /// Gives the names that a firing alert has now to the records of it that have none.
    pub(crate) fn learn_subject(&mut self, index: usize) {
        let (alert, starts_at) = self.alerts[index].firing_id();
        let subject = self.alerts[index].subject();
        if !subject.is_named() {
            return;
        }

        for firing in &mut self.history.0 {
            if (firing.alert, firing.starts_at) == (alert, starts_at) {
                firing.subject.learn(subject);
            }
        }
        for mute in self.mutes_mut() {
            if let Some(muted) = mute.alerts.get_mut(&alert) {
                muted.subject.learn(subject);
            }
        }
    }

    /// Records which muted alerts have ended, and ends the mutes that cover nothing any more.
    pub(crate) fn record_muted_ends(&mut self) {
        if self.mutes().next().is_none() {
            return;
        }
        let firing = self.firing_hashes();
        let at = self.revisions.changed_at;
        for mute in self.mutes_mut() {
            mute.alerts.retain(|alert, muted| {
                if firing.contains(alert) {
                    muted.ended_at = None;
                    return true;
                }
                muted.ended_at.get_or_insert(at);
                muted.covers_returns
            });
        }
        for message in &mut self.watched {
            message.mute.take_if(|mute| mute.alerts.is_empty());
        }
    }

    /// Ends the mutes whose time is over, or whose alerts are fixed.
    pub(crate) fn expire_mutes(&mut self, at: Timestamp) {
        let was_muted = self.muted_until().is_some();
        for mute in self.mutes_mut() {
            mute.alerts.retain(|_, muted| !muted.is_fixed(at));
        }
        for message in &mut self.watched {
            message.mute.take_if(|mute| !mute.lasts(at));
        }
        // Its message shows the mute.
        if was_muted && self.muted_until().is_none() {
            self.revisions.record_state_change(at);
        }
    }

    fn firing_hashes(&self) -> BTreeSet<u64> {
        self.firing()
            .map(|alert| alert_hash(&alert.key.fingerprint))
            .collect()
    }
}

impl MutedAlert {
    fn is_fixed(&self, at: Timestamp) -> bool {
        self.ended_at
            .is_some_and(|ended_at| !self.covers_returns || at.since(ended_at) >= FIXED_AFTER)
    }
}

impl Mute {
    pub(crate) fn lasts(&self, at: Timestamp) -> bool {
        self.until > at && self.alerts.values().any(|muted| !muted.is_fixed(at))
    }

    /// Moves the times by the router's clock.
    pub(crate) fn shift(&mut self, by_ms: i64) {
        self.until = self.until.shifted(by_ms);
        let ends = self.alerts.values_mut();
        for ended_at in ends.flat_map(|muted| &mut muted.ended_at) {
            *ended_at = ended_at.shifted(by_ms);
        }
    }
}
