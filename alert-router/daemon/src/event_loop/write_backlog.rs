//! What waits for the journal: rows to be written, and events that arrive before it could be read.
//!
//! Rows of the ledger are written many at a time, and all rows wait while the disk cannot be
//! written. The backlog is bounded, so that a full disk does not fill the memory.
//!
//! A journal that cannot be read at the start may contain alerts that were acknowledged and never
//! sent. Until it can be read, events are buffered here; then the journal is replayed, and they are
//! applied after it. Attempts are left out, because their numbers may already be used in the
//! journal. What was sent in the meantime is therefore sent once more.

use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Policy, Timestamp};
use tokio::time::Instant;

use crate::journal::replay::Replay;
use crate::journal::{Entry, StoredState, rows};

/// How long a row may wait; `explain` does not show what is younger. Each write costs an SD card
/// about 12 KiB.
const WAIT: Duration = Duration::from_secs(10);
/// From this many bytes on the rows do not wait, so that no commit becomes too long. With fewer,
/// nearly each row would write a page of each of the ledger's indexes.
const MANY: usize = 1 << 20;
/// The most bytes that are kept.
const MOST: usize = 4 << 20;

/// The rows, the oldest first.
#[derive(Debug, Default)]
pub(super) struct WriteBacklog {
    rows: Vec<Entry>,
    weight: usize,
    lost: usize,
    /// When the first of the rows was added.
    since: Option<Instant>,
}

impl WriteBacklog {
    /// Adds rows. Those without room are counted and dropped: the ledger has a gap then, but no
    /// alert is lost.
    pub(super) fn add(&mut self, rows: Vec<Entry>) {
        for row in rows {
            let weight = row.weight();
            if self.weight + weight > MOST {
                self.lost += 1;
                continue;
            }
            self.weight += weight;
            self.since.get_or_insert_with(Instant::now);
            self.rows.push(row);
        }
    }

    /// Adds the rows of a failed commit. Events and checkpoints are left out, because the next
    /// checkpoint contains them.
    pub(super) fn put_back(&mut self, mut rows: Vec<Entry>) {
        rows.retain(|row| !matches!(row, Entry::Event { .. } | Entry::Checkpoint { .. }));
        let newer = self.take();
        self.add(rows);
        self.add(newer);
    }

    /// Takes all rows, to be written.
    pub(super) fn take(&mut self) -> Vec<Entry> {
        (self.weight, self.since) = (0, None);
        std::mem::take(&mut self.rows)
    }

    /// How soon the rows should be written; `None` if there are none.
    #[must_use]
    pub(super) fn due_in(&self) -> Option<Duration> {
        let wait = if self.weight < MANY {
            WAIT
        } else {
            Duration::ZERO
        };
        self.since.map(|since| wait.saturating_sub(since.elapsed()))
    }

    /// How many rows were dropped.
    #[must_use]
    pub(super) fn lost(&self) -> usize {
        self.lost
    }
}

/// The most events that are buffered.
const MOST_EVENTS: usize = 10_000;

/// The buffered events.
#[derive(Debug, Default)]
pub(super) struct StartupBuffer {
    events: Vec<(Timestamp, Event)>,
    bytes: usize,
}

impl StartupBuffer {
    /// Adds an event, whose webhook had so many bytes. One without room is left out: its sender
    /// was told to send it again.
    pub(super) fn add(&mut self, at: Timestamp, event: &Event, bytes: usize) {
        let attempt = matches!(
            event,
            Event::Started { .. } | Event::Answered { .. } | Event::Interrupted { .. }
        );
        if !attempt && self.events.len() < MOST_EVENTS && self.bytes + bytes <= MOST {
            self.bytes += bytes;
            self.events.push((at, event.clone()));
        }
    }

    /// Replays the journal and applies the buffered events after it. The second value is the number
    /// of the last event.
    pub(super) fn append_to(&self, policy: Policy, stored: &StoredState) -> (Replay, u64) {
        let mut replay = Replay::of(policy, stored);
        let mut seq = stored.last_seq();
        let first = self
            .events
            .first()
            .map_or(Timestamp(stored.newest_ms), |(at, _)| *at);
        let interrupted = replay
            .engine
            .in_flight()
            .into_iter()
            .map(|attempt| (first, Event::Interrupted { attempt }));
        let interrupted: Vec<_> = interrupted.collect();
        for (at, event) in interrupted.iter().chain(&self.events) {
            seq += 1;
            replay
                .rows
                .extend(rows::apply_event(&mut replay.engine, seq, *at, event));
        }
        (replay, seq)
    }
}

#[cfg(test)]
mod tests {
    use gjallarhorn_engine::{DeliveryId, Engine, Webhook};

    use super::*;

    fn webhook(seq: u64, size: usize) -> Entry {
        Entry::Webhook {
            seq,
            at_ms: 0,
            delivery: String::new(),
            source: String::new(),
            body: vec![0; size],
        }
    }

    #[test]
    fn a_failed_commit_comes_back_before_what_followed_without_its_events() {
        let mut backlog = WriteBacklog::default();
        backlog.add(vec![webhook(2, 1)]);
        let event = Entry::Event {
            seq: 1,
            at_ms: 0,
            kind: "clock",
            body: vec![],
        };
        backlog.put_back(vec![event, webhook(1, 1)]);
        assert_eq!(backlog.take(), [webhook(1, 1), webhook(2, 1)]);
    }

    #[tokio::test(start_paused = true)]
    async fn rows_wait_for_more_but_not_for_long_and_not_when_they_are_many() {
        let mut backlog = WriteBacklog::default();
        assert_eq!(backlog.due_in(), None);
        backlog.add(vec![webhook(1, 1)]);
        tokio::time::advance(WAIT / 2).await;
        backlog.add(vec![webhook(2, 1)]);
        assert_eq!(backlog.due_in(), Some(WAIT / 2), "the oldest counts");
        backlog.add(vec![webhook(3, MANY)]);
        assert_eq!(backlog.due_in(), Some(Duration::ZERO));
        backlog.take();
        assert_eq!(backlog.due_in(), None);
    }

    #[test]
    fn what_does_not_fit_is_counted() {
        let mut backlog = WriteBacklog::default();
        (0..10).for_each(|seq| backlog.add(vec![webhook(seq, MOST / 4)]));
        assert_eq!((backlog.take().len(), backlog.lost()), (3, 7));
    }

    fn received(delivery: &str) -> Event {
        Event::Received {
            source: delivery.into(),
            delivery: DeliveryId(delivery.into()),
            webhook: Box::new(Webhook::default()),
        }
    }

    #[test]
    fn the_old_log_comes_first_and_what_happened_since_follows() {
        let mut old = Engine::new(Policy::default());
        old.apply_event(Timestamp(1), &received("old"));
        let stored = StoredState {
            checkpoint: Some((1, old.checkpoint())),
            ..StoredState::default()
        };
        let mut buffer = StartupBuffer::default();
        buffer.add(Timestamp(5), &received("new"), 0);
        let (Replay { engine, .. }, seq) = buffer.append_to(Policy::default(), &stored);
        assert_eq!(seq, 2);
        assert_eq!(
            engine.senders().map(|(name, _)| name).collect::<Vec<_>>(),
            ["new", "old"]
        );
    }
}
