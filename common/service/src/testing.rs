//! Runs the polls of a role in a test: without threads, and at the times that the test gives.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use crate::clock::Timestamp;
use crate::failure::{Failure, FailureKind};
use crate::role::{Poll, Role};
use crate::roles::write;
use crate::setup::Setup;

/// A role whose polls run when the test calls them.
pub struct Stage<R> {
    /// The role.
    pub role: Arc<R>,
    polls: RefCell<Vec<Poll>>,
}

impl<R: Role> Stage<R> {
    /// A role before the first round of its polls.
    #[must_use]
    pub fn new(role: R) -> Stage<R> {
        let role = Arc::new(role);
        let polls = Arc::clone(&role).polls();
        polls
            .iter()
            .for_each(|poll| poll.declare_in(role.results()));
        Stage {
            role,
            polls: RefCell::new(polls),
        }
    }

    /// Runs one round of the poll of a source, or of each poll that reads an item of it, and
    /// reports the results to the health of the source.
    ///
    /// # Errors
    /// The error of the first round that failed; `absent` if the role has no such poll.
    pub fn round(&self, source: &str, now: Timestamp) -> Result<(), Failure> {
        let mut polls = self.polls.borrow_mut();
        let mut outcomes = Vec::new();
        for poll in polls.iter_mut().filter(|poll| poll.source == source) {
            let (outcome, results) = ((poll.run)(now), self.role.results());
            let row = poll.row(results);
            match &outcome {
                Ok(()) => row.succeeded(now, Duration::ZERO),
                Err(failure) => row.failed_with(failure, now, Duration::ZERO),
            }
            poll.ended(results, &row, now);
            outcomes.push(outcome);
        }
        if outcomes.is_empty() {
            return Err(Failure::new(FailureKind::Absent, "find", source));
        }
        outcomes.into_iter().collect()
    }

    /// Runs one round of every poll that runs in the background.
    pub fn rounds(&self, now: Timestamp) {
        self.sources(false)
            .into_iter()
            .for_each(|source| drop(self.round(source, now)));
    }

    /// The metrics of the role at `now`, after a round of the polls that run at each scrape.
    ///
    /// # Panics
    /// Samples were dropped.
    pub fn page(&self, now: Timestamp) -> String {
        self.sources(true)
            .into_iter()
            .for_each(|source| drop(self.round(source, now)));
        let mut page = String::new();
        let dropped = write(self.role.as_ref(), now, &[], &mut page).all;
        assert_eq!(dropped, 0, "samples were dropped from the page:\n{page}");
        page
    }

    /// The state of an item of a source after the last round; `None` if it was never read or no
    /// longer exists.
    #[must_use]
    pub fn state_of(&self, source: &str, item: &str) -> Option<&'static str> {
        let rows = self.role.results().health(Timestamp::default());
        rows.into_iter()
            .find(|row| row.source == source && row.item == item)
            .map(|row| row.state)
    }

    /// How often the poll of a source runs now.
    #[must_use]
    pub fn interval(&self, source: &str) -> Option<Duration> {
        self.polls
            .borrow()
            .iter()
            .find(|poll| poll.source == source)?
            .interval()
    }

    /// Whether the poll of a source was nudged since the last call.
    #[must_use]
    pub fn is_nudged(&self, source: &str) -> bool {
        self.polls
            .borrow()
            .iter()
            .any(|poll| poll.source == source && poll.nudge.wait(Duration::ZERO))
    }

    fn sources(&self, on_scrape: bool) -> BTreeSet<&'static str> {
        let polls = self.polls.borrow();
        polls
            .iter()
            .filter(|poll| poll.interval().is_none() == on_scrape)
            .map(|poll| poll.source)
            .collect()
    }
}

/// Runs a role's part of `setup` on the host below `root`, with `answers` as what the user types.
/// Also returns what was printed.
pub fn with_setup<T>(
    root: &Path,
    answers: &str,
    part: impl FnOnce(&mut Setup<'_>) -> T,
) -> (T, String) {
    let (input, mut printed) = (&mut answers.as_bytes(), Vec::new());
    let output = &mut printed;
    let outcome = part(&mut Setup {
        root,
        state: root,
        may_ask: true,
        is_undo: false,
        requested: &[],
        input,
        output,
    });
    (outcome, String::from_utf8_lossy(&printed).into_owned())
}
