//! How the episode of a group ended. Replicas of an alert are told by their text, so this is not a
//! part of `state`.

use std::collections::BTreeSet;

use super::replica_id;
use crate::partner_news::End;
use crate::state::certainty::Ending;
use crate::state::{Group, TrackedAlert};

impl Group {
    /// How the episode ended: like the alert of which the least is known. Of the replicas of an
    /// alert, one that saw health is enough.
    pub(crate) fn ending(&self) -> Ending {
        let last_firings = || {
            self.alerts
                .iter()
                .filter(|alert| !alert.firing && !alert.superseded)
        };
        let recovered = last_firings().filter(|alert| alert.ending() == Ending::Recovered);
        let recovered: BTreeSet<u64> = recovered.filter_map(replica_id).collect();
        let counts =
            |alert: &&TrackedAlert| replica_id(alert).is_none_or(|id| !recovered.contains(&id));
        last_firings()
            .filter(counts)
            .map(TrackedAlert::ending)
            .max()
            .or(self.episode.last_end.map(|end| end.ending))
            .unwrap_or_default()
    }

    /// How and when the episode ended, if it has.
    pub(crate) fn end(&self) -> Option<End> {
        if self.episode.open || self.episode.stale {
            return None;
        }
        self.episode.last_end.or_else(|| {
            let (ending, at) = (self.ending(), self.ended_at()?);
            Some(End { ending, at })
        })
    }

    /// Whether the episode is over, and fresh data showed health.
    pub(crate) fn has_recovered(&self) -> bool {
        !self.episode.open
            && !self.episode.stale
            && !self.is_notice()
            && self.ending() == Ending::Recovered
    }
}
