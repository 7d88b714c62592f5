//! The functions that take or return the released [`Event`].

use bytes::Bytes;
use gjallarhorn_engine::{DeliveryId, Engine, Event, Limits, Policy, Timestamp};

use crate::event_loop::EventLoop;
use crate::journal::load::StoredEvent;
use crate::journal::rows::{apply_event, event_rows, read_event};
use crate::journal::writer::Note;
use crate::journal::{Entry, JournalError, StoredState};
use crate::metrics::Metrics;
use crate::replay::Replay;

/// An event in the queue. No function takes or returns one.
#[derive(Debug)]
#[non_exhaustive]
pub struct QueuedEvent {
    /// The event.
    pub event: Event,
    /// The webhook's body, to be stored with it.
    pub raw: Option<Bytes>,
    /// Further rows of the same commit.
    pub extra: Vec<Entry>,
}

/// The event of a body: a webhook, or bytes that cannot be parsed.
#[must_use]
pub fn event(source: &str, delivery: &DeliveryId, body: &[u8], limits: &Limits) -> Event {
    crate::event_loop::event_of(source, delivery, body, limits).into()
}

/// The rows that must be on the disk before the event is applied.
#[must_use]
pub fn rows(seq: u64, at: Timestamp, event: &Event, raw: Option<&Bytes>) -> Vec<Entry> {
    event_rows(seq, at, &event.clone().into(), raw)
}

/// Applies event number `seq` to the engine and returns the ledger's rows about it.
pub fn apply(engine: &mut Engine, seq: u64, at: Timestamp, event: &Event) -> Vec<Entry> {
    apply_event(engine, seq, at, &event.clone().into())
}

/// Reads an event back. `None` if the row cannot be understood any more.
#[must_use]
pub fn read(stored: &StoredEvent, limits: &Limits) -> Option<Event> {
    read_event(stored, limits).map(Event::from)
}

/// The engine as it was, and the ledger rows that the last process did not write any more.
/// [`Replay::of`] also says whether everything was readable.
#[must_use]
pub fn replay(policy: Policy, stored: &StoredState) -> (Engine, Vec<Entry>) {
    let replay = Replay::of(policy, stored);
    (replay.engine, replay.rows)
}

impl EventLoop {
    /// Processes what must come first: rows of the replay, events about interrupted attempts, and
    /// whether the journal could be read.
    pub async fn begin(
        &mut self,
        rows: Vec<Entry>,
        first: Vec<Event>,
        opened: Result<Note, JournalError>,
    ) {
        let first = first.into_iter().map(Into::into).collect();
        self.start(rows, first, opened).await;
    }
}

impl Metrics {
    /// An event was applied.
    pub fn saw(&self, event: &Event) {
        self.count_event(&event.clone().into());
    }
}
