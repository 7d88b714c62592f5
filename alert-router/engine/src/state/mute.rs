//! What a 🔕 mutes: the alerts that its message showed, while they last or keep returning.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::history::alert_hash;
use super::{Group, TrackedAlert};
use crate::policy::Severity;
use crate::reaction::{Firings, Mute, MutedAlert, Stage};
use crate::time::Timestamp;

/// An alert that stays away for this long is fixed.
const FIXED_AFTER: Duration = Duration::from_secs(24 * 3600);

impl Group {
    /// The mute for alerts that a person has seen; `None` if none of them can ring again.
    pub(crate) fn new_mute(&self, seen: &Firings, until: Timestamp) -> Option<Mute> {
        let history = self.history_by_alert();
        let firing = self.firing_hashes();
        let mut alerts = BTreeMap::new();
        for (alert, _) in seen {
            let stage = if history.count(*alert) > 1 {
                Stage::Returning
            } else {
                Stage::First
            };
            // The person reacts to what is still wrong, and not to what ended beside it.
            if firing.contains(alert) || stage == Stage::Returning {
                let ended_at = None;
                alerts.insert(*alert, MutedAlert { stage, ended_at });
            }
        }
        if alerts.is_empty() {
            return None;
        }
        Some(Mute { until, alerts })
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
        let covers = |mute: &&Mute| {
            let muted = mute.alerts.get(&alert_hash(&alert.key.fingerprint));
            muted.is_some_and(|muted| muted.stage != Stage::Back)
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

    /// Records that an alert fires again. Returns whether a 🔕 covers that.
    pub(crate) fn return_under_mute(&mut self, fingerprint: &str, severity: Severity) -> bool {
        let mut is_covered = false;
        for mute in self.mutes_mut() {
            let Some(muted) = mute.alerts.get_mut(&alert_hash(fingerprint)) else {
                continue;
            };
            // Without an end, the sender has only given the same fault another start.
            if muted.ended_at.take().is_some() {
                // The person saw its ✅, and believes that it is fixed.
                let is_news = muted.stage == Stage::First && severity == Severity::Critical;
                muted.stage = if is_news {
                    Stage::Back
                } else {
                    Stage::Returning
                };
            }
            is_covered |= muted.stage != Stage::Back;
        }
        is_covered
    }

    /// Records which muted alerts have ended.
    pub(crate) fn record_muted_ends(&mut self) {
        if self.mutes().next().is_none() {
            return;
        }
        let firing = self.firing_hashes();
        let at = self.changed_at;
        for (alert, muted) in self.mutes_mut().flat_map(|mute| &mut mute.alerts) {
            if firing.contains(alert) {
                muted.ended_at = None;
            } else {
                muted.ended_at.get_or_insert(at);
            }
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
            self.record_state_change(at);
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
            .is_some_and(|ended_at| at.since(ended_at) >= FIXED_AFTER)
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
