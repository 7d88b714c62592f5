//! The poll of an item: it waits on the event loop, and borrows one of the [`super::workers`] for
//! each round.

use std::sync::{Mutex, Weak};
use std::thread;
use std::time::Duration;

use tokio::sync::oneshot;
use tokio::time::{sleep, timeout};

use super::rounds::{Ended, Rounds};
use super::workers::{Queue, Worker};
use crate::health::SourceHandle;
use crate::lock;
use crate::role::Nudge;

/// An item that has had no worker for so long is reported as `waiting`.
pub(super) const LONGEST_WAIT: Duration = Duration::from_secs(60);
/// The time until the next attempt to start a thread.
const PAUSE: Duration = Duration::from_secs(1);

/// What the event loop needs to begin the rounds of an item.
pub(super) struct Item {
    /// Weak, so that a source is not closed on the event loop.
    pub(super) rounds: Weak<Mutex<Rounds>>,
    pub(super) source: &'static str,
    pub(super) place: String,
    pub(super) row: SourceHandle,
    pub(super) queue: Queue,
    pub(super) nudge: Nudge,
    pub(super) longest_wait: Duration,
}

impl Item {
    /// Begins round after round, until the poll is dropped or a round panics.
    pub(super) async fn run(self) {
        let mut is_retry = false;
        loop {
            let worker = self.worker(is_retry).await;
            match self.start(worker) {
                Ok(round) => {
                    let Ok(ended) = round.await else { return };
                    is_retry = ended.is_unanswered;
                    let _ = timeout(ended.pause, self.nudge.given()).await;
                }
                Err(error) => {
                    let why = "the limit of tasks may be too low (TasksMax= of the unit)";
                    self.row
                        .waiting(format!("cannot start a thread to read it: {error}; {why}"));
                    sleep(PAUSE).await;
                }
            }
        }
    }

    /// Waits for a worker, and reports if that takes long.
    async fn worker(&self, is_retry: bool) -> Worker {
        let mut worker = std::pin::pin!(self.queue.worker(is_retry));
        if let Ok(worker) = timeout(self.longest_wait, &mut worker).await {
            return worker;
        }
        let place = &self.place;
        self.row.waiting(format!(
            "it waits for its turn: other readings hang or are slow, probably those of {place}"
        ));
        worker.await
    }

    /// Starts a round on a thread, which keeps the worker for as long as it runs.
    fn start(&self, worker: Worker) -> std::io::Result<oneshot::Receiver<Ended>> {
        let (end, ended) = oneshot::channel();
        let rounds = self.rounds.clone();
        thread::Builder::new()
            .name(self.source.to_owned())
            .spawn(move || {
                let _worker = worker;
                if let Some(rounds) = rounds.upgrade() {
                    let _ = end.send(lock(&rounds).run());
                }
            })?;
        Ok(ended)
    }
}
