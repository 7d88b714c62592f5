//! The event loop: one task that processes all events in order, and the only one that changes the
//! engine.
//!
//! It numbers the events, applies them to the engine while the journal's thread writes them, and
//! then answers whoever waits. Events that arrive during a commit form the next one (group commit).
//! No message can be sent about an event that is not written yet, because its attempt is a later
//! event.
//!
//! If the journal cannot be written, for example because the disk is full, events are applied all
//! the same and their senders learn that nothing is on the disk. The rows wait in the
//! [`write_backlog`], and the first commit that succeeds contains a checkpoint of the whole state.
//!
//! While the journal cannot be written, alerts are delivered from memory, and their rows wait in
//! `write_backlog`. Other tasks submit events through `event_sender`.

mod checkpoint;
mod event_sender;
mod journal_alerts;
mod timer;
mod write_backlog;

use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{Admission, Timestamp};
use gjallarhorn_service::failure::chain;
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, sleep_until};
use tracing::{error, info};

use crate::journal::entry::limits_of_accepted;
use crate::journal::retention::Keep;
use crate::journal::writer::{Committed, DEADLINE, Note};
use crate::journal::{Entry, JournalError, Loss, Writer, rows};
use crate::shared::Shared;
use checkpoint::BackgroundCheckpoint;
use event_sender::Queued;
use timer::Timer;
use write_backlog::{StartupBuffer, WriteBacklog};

pub(crate) use event_sender::Stored;
pub(crate) use event_sender::event_of;
pub use event_sender::{EventSender, SubmitError};

/// The most events of one commit.
const BATCH: usize = 64;
/// The most events that wait for the next commit; further webhooks are refused.
const QUEUE: usize = 1024;
/// How often a failing journal is tried again when nothing happens.
const RETRY: Duration = Duration::from_secs(5);
/// How long the router's own alerts wait.
const OWN_ALERTS: Duration = Duration::from_secs(1);
/// The longest time between two ticks.
const IDLE: Duration = Duration::from_secs(60);

/// The event loop.
pub(crate) struct EventLoop {
    queue: mpsc::Receiver<Queued>,
    writer: Writer,
    shared: Arc<Shared>,
    seq: u64,
    backlog: WriteBacklog,
    timer: Timer,
    checkpoint: BackgroundCheckpoint,
    /// The last commit failed, so the next one contains a checkpoint.
    failing: bool,
    /// The journal could not be read at the start, so its content is not known yet.
    startup_buffer: Option<StartupBuffer>,
    /// The router's own alerts, for the next tick.
    own_alerts: Vec<Queued>,
}

/// A commit that has begun.
struct Commit<F> {
    began: Instant,
    entries: Arc<Vec<Entry>>,
    /// `None` while the journal could not be read.
    writing: Option<F>,
}

impl EventLoop {
    /// An event loop that continues after event `seq`, and the sender for its queue.
    #[must_use]
    pub(crate) fn new(
        shared: Arc<Shared>,
        writer: Writer,
        seq: u64,
        keep: watch::Receiver<Keep>,
    ) -> (Self, EventSender) {
        let (sender, queue) = mpsc::channel(QUEUE);
        let event_loop = EventLoop {
            queue,
            writer,
            shared,
            seq,
            backlog: WriteBacklog::default(),
            timer: Timer::new(keep),
            checkpoint: BackgroundCheckpoint::default(),
            failing: false,
            startup_buffer: None,
            own_alerts: Vec::new(),
        };
        (event_loop, EventSender::new(sender))
    }

    /// Processes what must come first: rows of the replay, events about interrupted attempts, and
    /// whether the journal could be read.
    pub(crate) async fn start(
        &mut self,
        rows: Vec<Entry>,
        first: Vec<Event>,
        opened: Result<Note, JournalError>,
    ) {
        self.backlog.add(rows);
        match opened {
            Ok(note) => self.noted(note),
            Err(error) => {
                self.failed(&error);
                self.own_alerts
                    .extend(journal_alerts::not_opened(self.shared.clock.now(), &error));
                self.startup_buffer = Some(StartupBuffer::default());
            }
        }
        if !first.is_empty() {
            self.process(first.into_iter().map(Queued::of).collect())
                .await;
        }
    }

    /// Runs until `stop` turns true, then writes what is left.
    pub(crate) async fn run(mut self, mut stop: watch::Receiver<bool>) {
        loop {
            let due = self.due();
            tokio::select! {
                first = self.queue.recv() => match first {
                    Some(first) => self.batch(first).await,
                    None => break,
                },
                () = sleep_until(due) => self.tick().await,
                row = self.checkpoint.finished() => self.write_checkpoint(row).await,
                () = stop_requested(&mut stop) => break,
            }
        }
        self.queue.close();
        while let Some(event) = self.queue.recv().await {
            self.batch(event).await;
        }
        let entries = self.whole_state(self.shared.clock.now());
        self.commit(entries).await;
        if let Err(error) = self.writer.close().await {
            info!(%error, "cannot close the journal, the next start replays it");
        }
    }

    async fn batch(&mut self, first: Queued) {
        let mut events = vec![first];
        while events.len() < BATCH
            && let Ok(next) = self.queue.try_recv()
        {
            events.push(next);
        }

        let (mut accepted, mut promised) = (Vec::new(), 0);
        for queued in events {
            let room = match &queued.event {
                Event::Received {
                    source, webhook, ..
                } => self.shared.engine().room_for(source, webhook, promised),
                _ => Some(0),
            };
            if let Some(bytes) = room {
                promised += bytes;
                accepted.push(queued);
                continue;
            }

            // What fits of this webhook depends on those before it.
            self.process_any(std::mem::take(&mut accepted)).await;
            promised = 0;
            let admitted = self.admit(queued);
            self.process_any(admitted).await;
        }
        self.process_any(accepted).await;

        if self.timer.is_log_large() {
            self.checkpoint_now().await;
        }
    }

    /// Writes a checkpoint, unless the journal fails. Then the next commit has one.
    async fn checkpoint_now(&mut self) {
        if !self.failing {
            let entries = self.whole_state(self.shared.clock.now());
            self.commit(entries).await;
            self.timer.checkpointed();
        }
    }

    /// The events for what fits of a webhook. What is not stored must not be acknowledged. The
    /// first refusal is an event, so that a person is told.
    fn admit(&self, mut queued: Queued) -> Vec<Queued> {
        let (Event::Received { source, .. }, Some(raw)) = (&queued.event, &queued.raw) else {
            return vec![queued];
        };
        let engine = self.shared.engine();
        let admission = engine.admit(source, raw, &limits_of_accepted());

        let is_refused = matches!(admission, Admission::Part(_) | Admission::Nothing);
        let mut events = Vec::new();
        if is_refused && !engine.is_full() {
            events.push(Queued::of(Event::TableFull));
        }

        queued.is_partly_refused = is_refused;
        match admission {
            Admission::Whole => events.push(queued),
            Admission::WithoutUnknownEnds(body) | Admission::Part(body) => {
                queued.replace_body(body);
                events.push(queued);
            }
            Admission::Nothing => queued.answer(Stored::Refused),
        }
        events
    }

    async fn process_any(&mut self, events: Vec<Queued>) {
        if !events.is_empty() {
            self.process(events).await;
        }
    }

    /// Writes events to the journal, applies them, and answers whoever waits.
    async fn process(&mut self, events: Vec<Queued>) {
        self.load_late().await;
        let clock_change = events.iter().find_map(|queued| match queued.event {
            Event::ClockSet { by_ms } => Some(by_ms),
            _ => None,
        });
        let at = Timestamp(
            self.shared
                .clock
                .now()
                .0
                .saturating_add(clock_change.unwrap_or(0)),
        );
        let first = self.seq + 1;
        let mut entries = self.due_rows(at);
        for (seq, queued) in (first..).zip(&events) {
            entries.extend(rows::event_rows(
                seq,
                at,
                &queued.event,
                queued.raw.as_ref(),
            ));
            entries.extend(queued.extra.iter().cloned());
        }
        let commit = self.begin_commit(entries);
        self.apply(&events, at, clock_change);
        let stored = self.end_commit(commit).await;
        self.timer
            .events(events.len(), events.iter().map(Queued::bytes).sum());

        // A start replays the events after the checkpoint by the configuration that it has then.
        let is_reload = |queued: &Queued| matches!(queued.event, Event::Reloaded { .. });
        if events.iter().any(is_reload) {
            self.checkpoint_now().await;
        }

        events.into_iter().for_each(|queued| queued.answer(stored));
        self.shared.announce(self.seq);
    }

    fn apply(&mut self, events: &[Queued], at: Timestamp, clock_change: Option<i64>) {
        let mut engine = self.shared.engine();
        // The clock and the times in the engine change in one step, under the lock.
        clock_change
            .into_iter()
            .for_each(|by_ms| self.shared.clock.follow(by_ms));
        for (seq, queued) in (self.seq + 1..).zip(events) {
            let rows = rows::apply_event(&mut engine, seq, at, &queued.event);
            self.startup_buffer
                .iter_mut()
                .for_each(|buffer| buffer.add(at, &queued.event, queued.bytes()));
            self.shared.metrics.count_event(&queued.event);
            self.shared
                .metrics
                .dead_letters(rows.iter().filter(|row| row.is_dead_letter()).count());
            self.backlog.add(rows);
            self.seq = seq;
        }
    }

    /// The rows that have waited long enough; after a failed commit the whole state.
    fn due_rows(&mut self, at: Timestamp) -> Vec<Entry> {
        match self.backlog.due_in() {
            _ if self.failing => self.whole_state(at),
            Some(Duration::ZERO) => self.backlog.take(),
            _ => Vec::new(),
        }
    }

    /// The backlog and a checkpoint.
    fn whole_state(&mut self, at: Timestamp) -> Vec<Entry> {
        self.checkpoint.cancel();
        let mut entries = self.backlog.take();
        let snapshot = self.shared.engine().snapshot();
        // Writing into memory cannot fail.
        entries.extend(Entry::packed_checkpoint(self.seq, at.0, |to| {
            snapshot.write(to)
        }));
        entries
    }

    /// If the journal could not be read at the start: tries again, and applies what happened since
    /// then after it.
    async fn load_late(&mut self) {
        let Some(buffer) = &mut self.startup_buffer else {
            return;
        };
        let Ok((stored, note)) = self.writer.load(DEADLINE).await else {
            return;
        };
        let policy = self.shared.engine().policy().clone();
        self.own_alerts.clear();
        if let Some(event) = journal_alerts::opened(&self.shared.engine()) {
            buffer.add(self.shared.clock.now(), &event, 0);
        }
        let (replay, seq) = buffer.append_to(policy, &stored);
        let note = replay.noted(note);
        info!(
            events = stored.events.len(),
            "journal read and replayed after earlier errors"
        );
        *self.shared.engine() = replay.engine;
        self.seq = seq;
        // Only rate limits have no event number. The numbers of the other rows now belong to events
        // of the old journal.
        let limits = self
            .backlog
            .take()
            .into_iter()
            .filter(|row| matches!(row, Entry::Bucket { .. }));
        self.backlog
            .add(replay.rows.into_iter().chain(limits).collect());
        self.startup_buffer = None;
        self.noted(note);
        self.shared.announce(self.seq);
    }

    async fn commit(&mut self, entries: Vec<Entry>) -> Stored {
        let commit = self.begin_commit(entries);
        self.end_commit(commit).await
    }

    fn begin_commit(
        &mut self,
        entries: Vec<Entry>,
    ) -> Commit<impl Future<Output = Committed> + use<>> {
        let entries = Arc::new(entries);
        let writing = self
            .startup_buffer
            .is_none()
            .then(|| self.writer.begin_commit(entries.clone()));
        Commit {
            began: Instant::now(),
            entries,
            writing,
        }
    }

    async fn end_commit(&mut self, commit: Commit<impl Future<Output = Committed>>) -> Stored {
        let Commit {
            began,
            mut entries,
            writing,
        } = commit;
        let Some(writing) = writing else {
            self.backlog.put_back(Arc::unwrap_or_clone(entries));
            return Stored::InMemory;
        };
        let mut committed = writing.await;
        if let Err(error @ JournalError::Deleted) = &committed {
            error!(%error, "creating a new journal with the whole state");
            let now = self.shared.clock.now();
            self.own_alerts.push(journal_alerts::deleted(now));
            entries = Arc::new([self.whole_state(now), Arc::unwrap_or_clone(entries)].concat());
            committed = self.writer.commit(entries.clone()).await;
        }
        if !entries.is_empty() || committed.is_err() {
            self.shared
                .metrics
                .committed(began.elapsed(), committed.as_ref().err());
        }
        match committed {
            Ok(note) => {
                self.succeeded(note);
                Stored::OnDisk
            }
            Err(error) => {
                self.backlog.put_back(Arc::unwrap_or_clone(entries));
                self.failed(&error);
                Stored::InMemory
            }
        }
    }

    fn succeeded(&mut self, note: Note) {
        if std::mem::take(&mut self.failing) {
            info!(
                rows_lost = self.backlog.lost(),
                "the journal can be written again"
            );
            self.timer.checkpointed();
            self.shared.set_journal(|state| state.failing = None);
        }
        self.noted(note);
    }

    fn noted(&mut self, note: Note) {
        if let Some(lost) = note.lost {
            error!(?lost, "the journal or a part of it was lost");
            if lost == Loss::Unreadable {
                self.writer.keep_copy();
            }
            self.failing = true;
            self.own_alerts
                .push(journal_alerts::lost(self.shared.clock.now(), &lost));
        }
        if let Some(bytes) = note.bytes {
            self.shared.set_journal(|state| state.bytes = Some(bytes));
        }
    }

    fn failed(&mut self, error: &JournalError) {
        if !std::mem::replace(&mut self.failing, true) {
            error!(
                error = chain(error),
                "cannot write the journal, alerts are delivered from memory and their senders get status 503"
            );
        }
        self.shared
            .set_journal(|state| state.failing = Some(error.to_string()));
    }

    fn due(&mut self) -> Instant {
        let longest = match (self.own_alerts.is_empty(), self.failing) {
            (false, _) => OWN_ALERTS,
            (true, true) => RETRY,
            (true, false) => self.backlog.due_in().unwrap_or(IDLE),
        };
        self.timer
            .due(&self.shared.engine(), self.shared.clock.now(), longest)
    }

    /// Does what is due because time has passed: the engine's timers, the backlog, checkpoints,
    /// retention.
    async fn tick(&mut self) {
        if let Some(by_ms) = self.shared.clock.jump() {
            info!(seconds = by_ms / 1000, "the machine's clock was changed");
            self.process(vec![Queued::of(Event::ClockSet { by_ms })])
                .await;
        }
        let mut events = std::mem::take(&mut self.own_alerts);
        let event = self
            .timer
            .fall_due(&self.shared.engine(), self.shared.clock.now());
        events.extend(event.map(Queued::of));
        self.process_any(events).await;
        if self.timer.checkpoint_due() && !self.failing {
            // The rows that wait are written with it.
            self.checkpoint.begin(
                self.seq,
                self.shared.clock.now(),
                self.shared.engine().snapshot(),
            );
            self.timer.checkpointed();
        } else {
            self.load_late().await;
            let entries = self.due_rows(self.shared.clock.now());
            // Even without rows, because this is how a deleted journal is noticed.
            self.commit(entries).await;
        }
        if let Some(keep) = self.timer.prune_due()
            && let Ok(note) = self.writer.prune(self.shared.clock.now().0, keep).await
        {
            self.noted(note);
            let ended = journal_alerts::ended(&self.shared.engine(), self.shared.clock.now());
            if let Some(event) = ended {
                self.process(vec![Queued::of(event)]).await;
            }
        }
    }

    /// Writes a checkpoint that is ready. The events since its snapshot stay in the log, unless one
    /// of them could not be written.
    async fn write_checkpoint(&mut self, row: Option<Entry>) {
        if let Some(row) = row.filter(|_| !self.failing) {
            let mut entries = self.backlog.take();
            entries.push(row);
            self.commit(entries).await;
        }
    }
}

/// A function of its own, so that no guard of the watched value lives on in the caller.
pub(crate) async fn stop_requested(stop: &mut watch::Receiver<bool>) {
    let _ = stop.wait_for(|stop| *stop).await;
}

#[cfg(test)]
mod tests;
