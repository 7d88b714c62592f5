//! Reads the checkpoints of format 4. They have the end of each wait, where the state now has what
//! has happened, and some fields of a group that are one now. All else has its present form.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::Deserialize;

use crate::ending::Ending;
use crate::hold::rules::LATE_COPY_ENDS;
use crate::names::{AlertRef, GroupId};
use crate::partner_news::{Acknowledgement, End};
use crate::policy::Policy;
use crate::state::waiting::{Cause, Returned, Wait};
use crate::state::{State, TrackedAlert};
use crate::time::Timestamp;

pub(crate) const VERSION: u32 = 4;

#[derive(Deserialize)]
struct Checkpoint {
    state: OldState,
}

#[derive(Deserialize)]
struct OldState {
    groups: BTreeMap<GroupId, OldGroup>,
}

#[derive(Deserialize)]
struct OldGroup {
    alerts: Vec<OldAlert>,
    acknowledged_at: Option<Timestamp>,
    #[serde(default)]
    acknowledgement_version: i64,
    last_ending: Option<Ending>,
    /// Only with a partner.
    end: Option<End>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct OldAlert {
    held_until: Option<Timestamp>,
    is_quiet_return: bool,
    inhibition: Inhibition,
}

#[derive(Default, Deserialize)]
enum Inhibition {
    #[default]
    None,
    Possible(Timestamp),
    By {
        source: Box<AlertRef>,
        announced: bool,
    },
    Over(Timestamp),
}

/// Adds these to the state that was read from the same bytes. Each wait ends when it would have.
pub(crate) fn complete(state: &mut State, bytes: &[u8], policy: &Policy) -> serde_json::Result<()> {
    let Checkpoint { state: old } = serde_json::from_slice(bytes)?;
    let started_at = state.started_at;

    for (group, old) in state.groups.values_mut().zip(old.groups.into_values()) {
        group.muting.acknowledgement = Acknowledgement {
            version: old.acknowledgement_version,
            since: old.acknowledged_at,
        };
        if group.alerts.is_empty() && !group.episode.open {
            let without_partner = old.last_ending.zip(group.episode.closed_at);
            group.episode.last_end = old
                .end
                .or(without_partner.map(|(ending, at)| End { ending, at }));
        }

        let interval = group.routing.warning_interval(policy);
        let is_own = group.is_own();
        for (alert, old) in group.alerts.iter_mut().zip(old.alerts) {
            alert.returned = returned(alert, &old, interval);
            alert.cause = match old.inhibition {
                Inhibition::None => Cause::None,
                Inhibition::By { source, announced } => Cause::Fires { source, announced },
                Inhibition::Possible(until) => ending_at(Wait::Arrived, until, alert),
                Inhibition::Over(until) if is_own => ending_at(Wait::ClusterSilent, until, alert),
                Inhibition::Over(until) => ending_at(wait(alert, until, started_at), until, alert),
            };
        }
    }
    Ok(())
}

fn returned(alert: &TrackedAlert, old: &OldAlert, interval: Duration) -> Option<Returned> {
    Some(match (old.is_quiet_return, old.held_until) {
        (false, None) => return None,
        (false, Some(until)) if until.since(alert.changed_at) <= LATE_COPY_ENDS => {
            Returned::SameStart
        }
        (false, Some(_)) => Returned::Flapping,
        (true, Some(until)) => Returned::Often(before(until, interval)),
        (true, None) => Returned::Muted,
    })
}

/// The wait of minutes whose length leads to this end.
fn wait(alert: &TrackedAlert, until: Timestamp, started_at: Timestamp) -> Wait {
    let began = alert.key.starts_at.min(alert.changed_at);
    let waits = [
        (Wait::BeforeNode, began),
        (Wait::RouterBack, started_at),
        (Wait::NodeBack, started_at),
    ];
    let ends_then = |(wait, since): &(Wait, Timestamp)| since.after(wait.length(alert)) == until;
    let found = waits.into_iter().find(ends_then);
    found.map_or(Wait::CauseEnded, |(wait, _)| wait)
}

fn ending_at(wait: Wait, until: Timestamp, alert: &TrackedAlert) -> Cause {
    Cause::Wait(wait, before(until, wait.length(alert)))
}

fn before(time: Timestamp, by: Duration) -> Timestamp {
    time.shifted(-Timestamp::default().after(by).0)
}
