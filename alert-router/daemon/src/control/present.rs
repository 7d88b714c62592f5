//! The body of `GET /v1/explain`: what only the running router knows of the alerts that a person
//! asks about. The pages make it, and `explain` reads it.

use gjallarhorn_engine::{Engine, FiringGroup, GroupDetails, GroupId};
use serde::{Deserialize, Serialize};

use super::overview::Hold;
use crate::accept;
use crate::explain::{Words, short_id};

/// The path. `?what=odin+tank` has the words, and `&ids=A+B` further groups.
pub const PATH: &str = "/v1/explain";
/// The most alerts whose story is told.
pub(crate) const MAX_TOLD: usize = 5;

/// The open groups that are asked about, the most severe first.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Present {
    /// The first of them.
    pub(crate) first: Vec<Live>,
    /// The ids of the others.
    pub(crate) others: Vec<String>,
}

impl Present {
    /// The groups that have one of these ids, or all words in their line and labels.
    pub fn of(engine: &Engine, words: &Words, ids: &[&str]) -> Present {
        let mut present = Present::default();
        for group in engine.firing_groups() {
            if !ids.contains(&group.id.0.as_str()) && !is_named(engine, &group, words) {
                continue;
            }
            if present.first.len() == MAX_TOLD {
                present.others.push(group.id.0);
            } else if let Some(details) = engine.details(&group.id) {
                let live = Live::of(&group.id, &details, Some(&group));
                present.first.push(live);
            }
        }
        present
    }

    /// The same for a reader who cannot edit the alert settings.
    #[must_use]
    pub fn without_settings(mut self) -> Present {
        for live in &mut self.first {
            live.accept = None;
        }
        self
    }
}

fn is_named(engine: &Engine, group: &FiringGroup, words: &Words) -> bool {
    let alerts = engine.firing_labels(&group.id);
    let values = alerts.iter().flat_map(|labels| labels.values());
    words.are_in(values.chain([&group.line, &group.id.0, &short_id(&group.id.0)]))
}

/// An episode as the engine has it. The ledger may be ten seconds behind.
#[derive(Debug, Serialize, Deserialize)]
pub struct Live {
    pub(crate) group: String,
    pub(crate) text: String,
    pub(crate) since_ms: i64,
    pub(crate) is_open: bool,
    pub(crate) hold: Option<Hold>,
    /// Which of its alerts began or ended when, and what people did. The oldest first.
    pub(crate) timeline: Vec<(i64, String)>,
    /// The lines of the settings that accept the faults of its alerts.
    #[serde(default)]
    pub(crate) accept: Option<String>,
}

impl Live {
    /// `firing` is its group, while that fires.
    pub fn of(id: &GroupId, details: &GroupDetails, firing: Option<&FiringGroup>) -> Live {
        // Earlier entries belong to an episode that shares its message with this one.
        let own = details.timeline.iter();
        let own = own.filter(|(at, _)| *at >= details.since);
        Live {
            group: id.0.clone(),
            text: details.text.clone(),
            since_ms: details.since.0,
            is_open: firing.is_some(),
            hold: firing.and_then(|group| group.hold.as_ref()).map(Hold::of),
            timeline: own.map(|(at, text)| (at.0, text.clone())).collect(),
            accept: accept::lines(&details.alerts),
        }
    }
}
