//! Polls that run in the background.
//!
//! Each has a thread of its own. When a source hangs, only the thread of its poll is stuck; all others and the page `/metrics`
//! go on. No other thread waits for the round, so [`crate::health`] notices that it has exceeded its deadline when the health
//! of the sources is next read.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use tokio::sync::watch;

use crate::clock::Timestamp;
use crate::failure::{Failure, FailureKind};
use crate::health::SourceHandle;
use crate::results::Results;
use crate::role::{Nudge, Poll};

/// A running poll. When it is dropped, its thread ends after the current round. A thread that is stuck in the kernel ends when
/// that call returns.
pub(super) struct Background {
    begun: Timestamp,
    deadline: Duration,
    settled: watch::Receiver<bool>,
    ended: Arc<AtomicBool>,
    nudge: Nudge,
}

impl Background {
    /// Starts the poll's thread, which begins its first round at once.
    ///
    /// # Errors
    /// `refused`: the thread cannot be started.
    pub(super) fn start(poll: Poll, results: &Results) -> Result<Background, Failure> {
        let (settle, settled) = watch::channel(false);
        let ended = Arc::new(AtomicBool::new(false));
        let started = Background {
            begun: Timestamp::now(),
            deadline: poll.deadline,
            settled,
            ended: Arc::clone(&ended),
            nudge: poll.nudge.clone(),
        };
        let _ = results.row(poll.source, &poll.item);
        let thread = thread::Builder::new().name(poll.source.to_owned());
        let outcomes = Outcomes { results: results.clone(), source: poll.source, item: poll.item.clone(), settle };
        thread
            .spawn(move || run(poll, &outcomes, &ended))
            .map_err(|error| Failure::new(FailureKind::Refused, "start", "the thread of a poll").because(error))?;
        Ok(started)
    }

    /// Whether the first round has ended or exceeded its deadline. A source that hangs does not delay the start.
    pub(super) fn is_settled(&self) -> bool {
        *self.settled.borrow() || self.left().is_zero()
    }

    /// Waits until the first round has ended or exceeded its deadline.
    pub(super) async fn settled(&self) {
        let mut settled = self.settled.clone();
        let _ = tokio::time::timeout(self.left(), settled.wait_for(|settled| *settled)).await;
    }

    fn left(&self) -> Duration {
        self.deadline.saturating_sub(self.begun.elapsed())
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        self.ended.store(true, Ordering::Release);
        self.nudge.give();
    }
}

/// The loop of a poll's thread.
fn run(mut poll: Poll, outcomes: &Outcomes, ended: &AtomicBool) {
    while !ended.load(Ordering::Acquire) {
        let started = Timestamp::now();
        let row = outcomes.row();
        row.began(started, poll.deadline);
        let outcome = (poll.run)(started);
        report(&row, &outcome, started, poll.deadline);
        outcomes.results.ended(poll.source, poll.interval(), started);
        outcomes.settle();
        let interval = poll.interval().unwrap_or_default();
        poll.nudge.wait(interval.saturating_sub(started.elapsed()));
    }
}

fn report(row: &SourceHandle, outcome: &Result<(), Failure>, started: Timestamp, deadline: Duration) {
    let took = started.elapsed();
    match outcome {
        // Data that came after the deadline counts as a timeout.
        _ if took > deadline => row.failed(FailureKind::Timeout, started, took),
        Ok(()) => row.succeeded(started, took),
        Err(failure) => row.failed_with(failure, started, took),
    }
}

/// What the thread of a poll needs to report its rounds.
struct Outcomes {
    results: Results,
    source: &'static str,
    item: String,
    settle: watch::Sender<bool>,
}

impl Outcomes {
    /// The row of what the poll reads in the table of sources.
    fn row(&self) -> SourceHandle {
        self.results.row(self.source, &self.item)
    }

    fn settle(&self) {
        self.settle.send_if_modified(|settled| !std::mem::replace(settled, true));
    }
}

impl Drop for Outcomes {
    /// The thread ends. If a round panicked, its source is reported as `lost`.
    fn drop(&mut self) {
        if thread::panicking() {
            self.row().failed(FailureKind::Lost, Timestamp::now(), Duration::ZERO);
            self.settle();
        }
    }
}
