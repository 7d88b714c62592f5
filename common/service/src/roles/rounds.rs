//! Runs the rounds of a background poll, and reports each to the health of its source.

use std::thread;
use std::time::Duration;

use tokio::sync::watch;

use crate::clock::Timestamp;
use crate::failure::FailureKind;
use crate::health::SourceHandle;
use crate::results::Results;
use crate::role::Poll;

/// A round that fails after so long has waited for an answer, whatever its error says.
const UNANSWERED: Duration = Duration::from_secs(5);

/// A poll, and where its rounds are reported.
pub(super) struct Rounds {
    pub(super) poll: Poll,
    pub(super) results: Results,
    pub(super) row: SourceHandle,
    pub(super) settle: watch::Sender<bool>,
}

/// A round that has ended.
pub(super) struct Ended {
    /// The time until the next one.
    pub(super) pause: Duration,
    /// Whether it has waited for its source in vain.
    pub(super) is_unanswered: bool,
}

impl Rounds {
    /// Runs one round and reports it. Blocks.
    pub(super) fn run(&mut self) -> Ended {
        let Rounds {
            poll,
            results,
            row,
            settle,
        } = self;
        let _last = Last { row, settle };
        let started = Timestamp::now();
        row.began(started, poll.deadline);
        let outcome = (poll.run)(started);
        let took = started.elapsed();
        match &outcome {
            // Data that came after the deadline counts as a timeout.
            _ if took > poll.deadline => row.failed(FailureKind::Timeout, started, took),
            Ok(()) => row.succeeded(started, took),
            Err(failure) => row.failed_with(failure, started, took),
        }
        poll.ended(results, row, started);
        Ended {
            pause: poll.interval().unwrap_or_default().saturating_sub(took),
            is_unanswered: outcome
                .is_err_and(|failure| failure.kind == FailureKind::Timeout || took > UNANSWERED),
        }
    }
}

/// What is done at the end of a round, also of one that panics: its source is then reported as
/// `lost`.
struct Last<'a> {
    row: &'a SourceHandle,
    settle: &'a watch::Sender<bool>,
}

impl Drop for Last<'_> {
    fn drop(&mut self) {
        if thread::panicking() {
            self.row
                .failed(FailureKind::Lost, Timestamp::now(), Duration::ZERO);
        }
        self.settle
            .send_if_modified(|settled| !std::mem::replace(settled, true));
    }
}
