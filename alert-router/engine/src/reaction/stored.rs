//! A mute as checkpoints and partners have it. A checkpoint of 0.4.0 has no `subject`.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::subject::Subject;
use crate::time::Timestamp;

#[derive(Serialize, Deserialize)]
pub(super) struct Mute {
    until: Timestamp,
    alerts: BTreeMap<u64, MutedAlert>,
}

#[derive(Serialize, Deserialize)]
struct MutedAlert {
    stage: Stage,
    ended_at: Option<Timestamp>,
    #[serde(default)]
    subject: Subject,
}

#[derive(PartialEq, Serialize, Deserialize)]
enum Stage {
    First,
    /// Only 0.4.0 writes this, for an alert that is back and rings.
    Back,
    Returning,
}

impl From<Mute> for super::Mute {
    fn from(Mute { until, mut alerts }: Mute) -> Self {
        alerts.retain(|_, muted| muted.stage != Stage::Back);
        let convert = |(alert, muted): (u64, MutedAlert)| {
            let muted = super::MutedAlert {
                subject: muted.subject,
                covers_returns: muted.stage == Stage::Returning,
                ended_at: muted.ended_at,
            };
            (alert, muted)
        };
        let alerts = alerts.into_iter().map(convert).collect();
        Self { until, alerts }
    }
}

impl From<super::Mute> for Mute {
    fn from(super::Mute { until, alerts }: super::Mute) -> Self {
        let convert = |(alert, muted): (u64, super::MutedAlert)| {
            let stage = if muted.covers_returns {
                Stage::Returning
            } else {
                Stage::First
            };
            let muted = MutedAlert {
                stage,
                ended_at: muted.ended_at,
                subject: muted.subject,
            };
            (alert, muted)
        };
        let alerts = alerts.into_iter().map(convert).collect();
        Self { until, alerts }
    }
}
