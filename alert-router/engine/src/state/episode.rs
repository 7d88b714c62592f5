//! When the latest episode of a group began and ended.

use super::Group;
use super::period::{Period, Times};
use crate::names::hash_number;
use crate::time::Timestamp;

impl Group {
    /// When its latest episode began. Every page shows this time.
    pub(crate) fn episode_start(&self) -> Timestamp {
        let started_at = self.episode.period.latest.started_at;
        started_at.unwrap_or_else(|| self.started_at())
    }

    /// When its latest episode ended.
    pub(crate) fn episode_end(&self) -> Option<Timestamp> {
        if self.episode.open {
            return None;
        }
        let ended_at = self
            .episode
            .period
            .latest
            .ended_at
            .or_else(|| self.ended_at());
        Some(ended_at.unwrap_or(self.revisions.changed_at))
    }

    /// Call this before a closed group is opened.
    pub(crate) fn begin_period(&mut self, at: Timestamp) {
        let earlier = Times {
            started_at: Some(self.episode_start()),
            ended_at: self.episode_end(),
            ..self.episode.period.latest
        };
        // The revision alone is not enough: it begins anew when a group is forgotten.
        let key = hash_number([
            at.0.to_string().as_str(),
            &self.revisions.latest.to_string(),
        ]);

        self.episode.period = Period {
            latest: Times {
                key: (key >> 32) as u32 | 1,
                ..Times::default()
            },
            earlier: Some(earlier).filter(|_| self.episode.number > 0),
            first_revision: self.revisions.latest + 1,
            recorded_revision: 0,
        };
    }
}
