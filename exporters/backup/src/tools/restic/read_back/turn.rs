//! One repository is read back at a time, because its index takes memory.

use std::sync::{Condvar, Mutex, PoisonError};
use std::time::Duration;

use gjallarhorn_service::{Timestamp, lock};

use crate::tools::time_limit;

/// After this time a target is shown without reading back, and tries again at its next reading.
const LONGEST_WAIT: Duration = time_limit(45);
/// A longer turn hangs on a disk, and must not stop the others.
const LONGEST_TURN: Duration = time_limit(300);

/// When the current turn began.
static TAKEN: Mutex<Option<Timestamp>> = Mutex::new(None);
static RETURNED: Condvar = Condvar::new();

/// The right to read back, until it is dropped.
pub(super) struct Turn(Timestamp);

impl Turn {
    pub(super) fn take() -> Option<Turn> {
        let is_taken = |taken: &mut Option<Timestamp>| {
            taken.is_some_and(|since| since.elapsed() < LONGEST_TURN)
        };
        let (mut taken, waited) = RETURNED
            .wait_timeout_while(lock(&TAKEN), LONGEST_WAIT, is_taken)
            .unwrap_or_else(PoisonError::into_inner);
        (!waited.timed_out()).then(|| Turn(*taken.insert(Timestamp::now())))
    }
}

impl Drop for Turn {
    fn drop(&mut self) {
        lock(&TAKEN).take_if(|since| *since == self.0);
        RETURNED.notify_all();
    }
}
