//! Reads what earlier releases have stored in the state directory.
//!
//! The functions here let a replay follow the release that wrote each event, and [`last_good`]
//! reads a copy of the configuration with keys that were removed since. The engine's module of the
//! same name reads old checkpoints and events. The tables are migrated in `journal/store.rs`, and
//! [`episodes`] fills that of the episodes.

pub(crate) mod episodes;
pub(crate) mod last_good;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Behaviour, Decision, Engine, Format1Event, Timestamp};

use crate::journal::load::StoredEvent;
use crate::journal::rows::{CONFIGURED, EDITING_CONFIGURED, OLD_CONFIGURED, REPEATING_CONFIGURED};

/// The events of format 1, and those after them. That format had no event for a start, so it ends
/// at the first one.
pub(crate) fn split_after_format_1<'a>(
    checkpoint: Option<&[u8]>,
    events: &'a [StoredEvent],
) -> (&'a [StoredEvent], &'a [StoredEvent]) {
    const STARTS: [&str; 4] = [
        CONFIGURED,
        REPEATING_CONFIGURED,
        EDITING_CONFIGURED,
        OLD_CONFIGURED,
    ];
    if !checkpoint.is_none_or(Format1Event::may_follow) {
        return (&[], events);
    }

    let start = events
        .iter()
        .position(|row| STARTS.contains(&row.kind.as_str()));
    events.split_at(start.unwrap_or(events.len()))
}

/// Applies an event of a journal of format 1: `current` if it still has that form, or else its
/// JSON. Returns it with its decisions.
pub(crate) fn apply_format_1(
    engine: &mut Engine,
    at: Timestamp,
    current: Option<Event>,
    json: &[u8],
) -> Option<(Event, Vec<Decision>)> {
    let old = match current {
        Some(event) => Format1Event::Current(event),
        None => Format1Event::read(json)?,
    };
    let decisions = engine.apply_format_1(at, &old);
    let event = match old {
        Format1Event::Current(event) => event,
        Format1Event::Silent { .. } => Event::Clock,
    };
    Some((event, decisions))
}

/// If `row` is the start of an earlier release, the engine decides the next events as that did.
pub(crate) fn decide_as_its_release(engine: &mut Engine, row: &StoredEvent) {
    let behaviour = match row.kind.as_str() {
        OLD_CONFIGURED => Behaviour::BelievesEveryEnd,
        EDITING_CONFIGURED => Behaviour::EditsForWarnings,
        REPEATING_CONFIGURED => Behaviour::NotifiesOfEveryReturn,
        _ => return,
    };
    engine.replay_with(behaviour);
}
