//! What the [`Certainty`] of an alert means for the alert and for its group.

use std::sync::LazyLock;

use super::certainty::{Certainty, Doubt, END_ARRIVES, Ending, Reason, Scraped};
use super::{Group, TrackedAlert};
use crate::time::Timestamp;
use crate::webhook::grafana;

impl TrackedAlert {
    /// What is known besides its status; the default if nothing is stored.
    pub(crate) fn certainty(&self) -> &Certainty {
        static NOTHING: LazyLock<Certainty> = LazyLock::new(Certainty::default);
        self.certainty.as_deref().unwrap_or(&NOTHING)
    }

    pub(crate) fn certainty_mut(&mut self) -> &mut Certainty {
        self.certainty.get_or_insert_default()
    }

    /// Whether more is known of it than its status and how it ended.
    pub(crate) fn was_followed(&self) -> bool {
        let only_ending = Certainty {
            ending: self.ending(),
            ..Certainty::default()
        };
        *self.certainty() != only_ending
    }

    /// The id in its evidence.
    pub(crate) fn evidence_id(&self) -> Option<&str> {
        self.certainty().id.as_deref()
    }

    /// The time of its own newest evidence.
    pub(crate) fn evaluated(&self) -> Timestamp {
        self.certainty().evaluated
    }

    /// The time of the newest evidence about it, its own or that of a Watchdog alert.
    pub(crate) fn newest_evidence(&self) -> Timestamp {
        self.evaluated().max(self.certainty().reported)
    }

    /// The `startsAt` that the sender's webhooks have now.
    pub(crate) fn senders_start(&self) -> Timestamp {
        self.certainty().restarted_at.unwrap_or(self.key.starts_at)
    }

    pub(crate) fn doubt(&self) -> Option<Doubt> {
        // An alert keeps its last doubt after its end, for `end_reported_at`.
        if !self.firing {
            return None;
        }
        self.certainty().doubt
    }

    pub(crate) fn is_lost(&self) -> bool {
        self.doubt()
            .is_some_and(|doubt| doubt.reason == Reason::Lost)
    }

    pub(crate) fn is_grafanas_test(&self) -> bool {
        grafana::is_test(|name| self.labels.get(name))
    }

    /// When its sender reported its end, by the router's clock. The end of another project's alert
    /// may be confirmed only minutes later, and it counts as firing until then.
    pub(crate) fn end_reported_at(&self) -> Option<Timestamp> {
        match self.certainty().doubt {
            // It is lost from its beginning, so that it ends by itself.
            _ if self.firing && self.is_grafanas_test() => None,
            // An alert with evidence is lost only if it has expired, which is no end.
            Some(doubt) if doubt.reason == Reason::Lost && self.evidence_id().is_none() => {
                Some(doubt.noticed_at)
            }
            _ if self.firing => None,
            // Alertmanager's API has shown the end before its webhook.
            Some(doubt)
                if doubt.reason == Reason::Lost
                    && self.changed_at.since(doubt.noticed_at) <= END_ARRIVES =>
            {
                Some(doubt.noticed_at)
            }
            _ => Some(self.changed_at),
        }
    }

    /// Whether Alertmanager has dropped it, without evidence of its end.
    pub(crate) fn was_dropped(&self) -> bool {
        self.certainty().dropped_at.is_some()
    }

    /// What Prometheus has said about its scrape target since it was lost.
    pub(crate) fn scraped(&self) -> Option<Scraped> {
        if !self.is_lost() {
            return None;
        }
        self.certainty().scraped
    }

    pub(crate) fn is_unknown(&self) -> bool {
        self.doubt().is_some_and(|doubt| doubt.is_shown)
    }

    /// How it ended, if it has.
    pub(crate) fn ending(&self) -> Ending {
        self.certainty().ending
    }
}

impl Group {
    /// The alerts that are unknown.
    pub(crate) fn unknown(&self) -> impl Iterator<Item = &TrackedAlert> {
        self.alerts.iter().filter(|alert| alert.is_unknown())
    }

    /// Since when there is no data, if that is so for all alerts that decide the severity of the
    /// group.
    pub(crate) fn unknown_since(&self) -> Option<Timestamp> {
        if !self.episode.open || self.unknown().next().is_none() {
            return None;
        }
        let severity = self.severity();
        let all_inhibited = self.uninhibited().next().is_none();
        let deciding = self
            .firing()
            .filter(|alert| alert.severity == severity && (all_inhibited || !alert.is_inhibited()));
        let since = deciding.map(|alert| {
            alert
                .doubt()
                .filter(|doubt| doubt.is_shown)
                .map(|doubt| doubt.since)
        });
        since.collect::<Option<Vec<Timestamp>>>()?.into_iter().max()
    }
}
