//! Reads the events that earlier releases have stored in another form.

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Decision, Engine, Event as Released, Format1Event, Timestamp};

/// Reads the JSON of an event as 0.3.0 has written it.
pub(crate) fn read(json: &[u8]) -> Option<Event> {
    let event: Released = serde_json::from_slice(json).ok()?;
    Some(event.into())
}

/// Whether events of format 1 may follow this checkpoint.
pub(crate) fn may_be_format_1(checkpoint: &[u8]) -> bool {
    Format1Event::may_follow(checkpoint)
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
        Some(event) => Format1Event::Current(event.into()),
        None => Format1Event::read(json)?,
    };
    let decisions = engine.apply_format_1(at, &old);
    let event = match old {
        Format1Event::Current(event) => event.into(),
        Format1Event::Silent { .. } => Event::Clock,
    };
    Some((event, decisions))
}
