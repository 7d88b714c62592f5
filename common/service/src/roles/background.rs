//! Polls that run in the background.
//!
//! The poll of a whole source has a thread of its own; those of items share [`super::workers`].
//! When a source hangs, only the thread of its round is stuck; all others and the page `/metrics`
//! go on. No other thread waits for the round, so [`crate::health`] notices that it has exceeded
//! its deadline when the health of the sources is next read.

use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use tokio::runtime::Handle;
use tokio::sync::watch;
use tokio::task::AbortHandle;

use super::item::{Item, LONGEST_WAIT};
use super::rounds::Rounds;
use super::workers::Workers;
use crate::clock::Timestamp;
use crate::failure::{Failure, FailureKind};
use crate::lock;
use crate::results::Results;
use crate::role::{Nudge, Poll};

/// A running poll. When it is dropped, no further round begins. A thread that is stuck in the
/// kernel ends when that call returns.
pub(super) struct Background {
    begun: Timestamp,
    deadline: Duration,
    settled: watch::Receiver<bool>,
    nudge: Nudge,
    /// Held by nothing else but a running round. `None` only while this is dropped.
    rounds: Option<Arc<Mutex<Rounds>>>,
    /// The task that begins the rounds of an item.
    task: Option<AbortHandle>,
}

impl Background {
    /// Starts the poll on a thread of its own, which begins its first round at once.
    ///
    /// # Errors
    /// `refused`: the thread cannot be started.
    pub(super) fn on_thread(poll: Poll, results: &Results) -> Result<Background, Failure> {
        let source = poll.source;
        let (started, rounds) = Background::new(poll, results);
        let (rounds, nudge) = (Arc::downgrade(&rounds), started.nudge.clone());
        let run = move || {
            while let Some(round) = rounds.upgrade().map(|rounds| lock(&rounds).run()) {
                nudge.wait(round.pause);
            }
        };
        thread::Builder::new()
            .name(source.to_owned())
            .spawn(run)
            .map_err(|error| {
                Failure::new(FailureKind::Refused, "start", "the thread of a poll").because(error)
            })?;
        Ok(started)
    }

    /// Starts the poll of an item, whose first round begins as soon as it has a worker.
    pub(super) fn on_workers(
        poll: Poll,
        results: &Results,
        workers: &Arc<Workers>,
        runtime: &Handle,
    ) -> Background {
        let (source, row) = (poll.source, poll.row(results));
        let place = poll.place.clone().unwrap_or_else(|| poll.item.clone());
        let queue = workers.queue(
            &format!("{}\n{source}\n{}", results.role(), poll.item),
            &place,
        );
        let (mut started, rounds) = Background::new(poll, results);
        let (rounds, nudge) = (Arc::downgrade(&rounds), started.nudge.clone());
        let item = Item {
            rounds,
            source,
            place,
            row,
            queue,
            nudge,
            longest_wait: started.deadline.min(LONGEST_WAIT),
        };
        started.task = Some(runtime.spawn(item.run()).abort_handle());
        started
    }

    fn new(poll: Poll, results: &Results) -> (Background, Arc<Mutex<Rounds>>) {
        let (settle, settled) = watch::channel(false);
        let (deadline, nudge) = (poll.deadline, poll.nudge.clone());
        let rounds = Arc::new(Mutex::new(Rounds {
            row: poll.row(results),
            poll,
            results: results.clone(),
            settle,
        }));
        let (begun, kept) = (Timestamp::now(), Some(Arc::clone(&rounds)));
        (
            Background {
                begun,
                deadline,
                settled,
                nudge,
                rounds: kept,
                task: None,
            },
            rounds,
        )
    }

    /// Whether the first round has ended or exceeded its deadline. A source that hangs does not
    /// delay the start.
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
        self.task.iter().for_each(AbortHandle::abort);
        // Before the nudge, so that the thread finds its poll gone.
        self.rounds = None;
        self.nudge.give();
    }
}
