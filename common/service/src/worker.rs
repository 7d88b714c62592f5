//! A thread for blocking work that the event loop can wait for with a deadline.
//!
//! A worker runs one round at a time and has no queue. Callers that ask while a round is running
//! share its result. When the deadline of a caller passes, the round continues without it. A thread
//! that hangs is left alone: it cannot be killed, and a second one would hang in the same place.

use std::io;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::Instant;

use crate::clock::Timestamp;
use crate::lock;

/// A worker whose rounds return a `T`.
#[derive(Debug)]
pub struct Worker<T> {
    state: Arc<Mutex<State>>,
    wake: SyncSender<()>,
    finished: watch::Receiver<Option<Arc<Round<T>>>>,
}

/// A finished round.
#[derive(Debug)]
pub struct Round<T> {
    /// Its result.
    pub value: T,
    /// When it began.
    pub started: Timestamp,
    /// How long it took.
    pub took: Duration,
    number: u64,
}

/// Why there is no result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Missed {
    /// The round that began at this moment has not ended within the caller's deadline.
    Late(Timestamp),
    /// The thread has ended.
    Gone,
}

/// A round that was begun.
#[derive(Clone, Copy, Debug)]
pub struct Ticket {
    /// When it began.
    pub since: Timestamp,
    begun: Instant,
    number: u64,
}

#[derive(Clone, Copy, Debug, Default)]
struct State {
    /// The number of the last round.
    last: u64,
    running: Option<Ticket>,
}

impl<T: Send + Sync + 'static> Worker<T> {
    /// Starts the thread `name` (`ps` shows the first 15 characters), which calls `work` for each
    /// round.
    ///
    /// # Errors
    /// The thread cannot be started.
    pub fn start(
        name: &str,
        mut work: impl FnMut(Timestamp) -> T + Send + 'static,
    ) -> io::Result<Worker<T>> {
        let state = Arc::new(Mutex::new(State::default()));
        let (wake, asked) = sync_channel(1);
        let (finish, finished) = watch::channel(None);
        let shared = Arc::clone(&state);
        thread::Builder::new()
            .name(name.to_owned())
            .spawn(move || run(&asked, &shared, &finish, &mut work))?;
        Ok(Worker {
            state,
            wake,
            finished,
        })
    }

    /// Joins the running round, or begins one if none is running. Never waits.
    ///
    /// # Errors
    /// [`Missed::Gone`].
    pub fn begin(&self) -> Result<Ticket, Missed> {
        let mut state = lock(&self.state);
        if let Some(ticket) = state.running {
            return Ok(ticket);
        }
        let number = state.last + 1;
        let ticket = Ticket {
            number,
            since: Timestamp::now(),
            begun: Instant::now(),
        };
        self.wake.try_send(()).map_err(|_| Missed::Gone)?;
        *state = State {
            last: number,
            running: Some(ticket),
        };
        Ok(ticket)
    }

    /// Waits for the result of a round until `deadline` after its beginning. A caller that joins a
    /// round which is late already does not wait.
    ///
    /// # Errors
    /// [`Missed`].
    pub async fn finished_within(
        &self,
        ticket: Ticket,
        deadline: Duration,
    ) -> Result<Arc<Round<T>>, Missed> {
        let finishing = tokio::time::timeout_at(ticket.begun + deadline, self.finished(ticket));
        finishing.await.map_err(|_| Missed::Late(ticket.since))?
    }

    /// Waits for the result of a round, without a deadline.
    ///
    /// # Errors
    /// [`Missed::Gone`].
    pub async fn finished(&self, ticket: Ticket) -> Result<Arc<Round<T>>, Missed> {
        let mut finished = self.finished.clone();
        let there = |round: &Option<Arc<Round<T>>>| {
            round
                .as_ref()
                .is_some_and(|round| round.number >= ticket.number)
        };
        let round = finished.wait_for(there).await.map_err(|_| Missed::Gone)?;
        round.clone().ok_or(Missed::Gone)
    }

    /// The result of a round that begins after this call, however long it takes. One that is
    /// running may have missed what has just changed.
    ///
    /// # Errors
    /// [`Missed::Gone`].
    pub async fn fresh(&self) -> Result<Arc<Round<T>>, Missed> {
        if let Some(running) = self.running() {
            let _ = self.finished(running).await;
        }
        self.finished(self.begin()?).await
    }

    /// The round that is running, if one is.
    #[must_use]
    pub fn running(&self) -> Option<Ticket> {
        lock(&self.state).running
    }
}

/// The loop of the thread, which ends when the worker is dropped.
fn run<T>(
    asked: &Receiver<()>,
    state: &Mutex<State>,
    finish: &watch::Sender<Option<Arc<Round<T>>>>,
    work: &mut impl FnMut(Timestamp) -> T,
) {
    while asked.recv().is_ok() {
        let started = Timestamp::now();
        let value = work(started);
        let mut state = lock(state);
        state.running = None;
        let round = Round {
            value,
            started,
            took: started.elapsed(),
            number: state.last,
        };
        drop(state);
        finish.send_replace(Some(Arc::new(round)));
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc::channel;

    use super::*;

    #[tokio::test]
    async fn a_fresh_round_begins_after_the_one_that_is_running() {
        let (end, ended) = channel::<()>();
        let mut count = 0;
        let work = move |_now| {
            ended.recv().unwrap();
            count += 1;
            count
        };
        let worker = Worker::start("count", work).unwrap();
        let running = worker.begin().unwrap();
        (0..2).for_each(|_| end.send(()).unwrap());
        assert_eq!(worker.fresh().await.unwrap().value, 2);
        assert!(worker.finished(running).await.is_ok());
    }
}
