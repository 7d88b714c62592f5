//! Reads a target, and often while its pool comes and goes.

use std::time::Duration;

use gjallarhorn_service::Failure;
use gjallarhorn_zfs::source::datasets::Datasets;
use jiff::{SignedDuration, Timestamp};

use super::target::Known;
use super::{Config, tree};
use crate::model::Reading;
use crate::source::Source;

/// A pool that is imported for its backup may be there for a minute. While it is away, a reading only looks for one file.
const OFTEN: Duration = Duration::from_secs(10);
/// A large target is read less often: so much time for each dataset.
const PER_DATASET: Duration = Duration::from_millis(50);
/// A pool that has been there for so long stays.
const VISIT: SignedDuration = SignedDuration::from_hours(12);
/// The exporter may have been started during a backup. A copy is read often for so long after the start.
const AFTER_START: SignedDuration = SignedDuration::from_hours(1);

/// Reads the snapshots of a target.
pub(super) struct Reader {
    config: Config,
    /// Or why the kernel cannot be asked.
    datasets: Result<Datasets, Failure>,
    known: Known,
    /// Until when the pool may be about to leave; `None` before the first reading.
    often_until: Option<Timestamp>,
    /// The pool was seen to be away, and has not been read since.
    was_away: bool,
    next_in: Option<Duration>,
}

impl Reader {
    pub(super) fn new(config: Config, datasets: Result<Datasets, Failure>) -> Reader {
        Reader { config, datasets, known: Known::default(), often_until: None, was_away: false, next_in: None }
    }
}

impl Source for Reader {
    fn read(&mut self, now: Timestamp) -> Result<Reading, Failure> {
        let datasets = self.datasets.as_mut().map_err(|failure| failure.again())?;
        let after = |time| now.saturating_add(time).unwrap_or(now);
        let reading = self.known.read(datasets, &self.config, now);
        if let Err(failure) = tree::check_pool(datasets, &self.config.dataset.0) {
            if datasets.machine().state(self.config.dataset.pool()).is_err() {
                // What was read while it left may be incomplete.
                self.known = Known::default();
                self.was_away = true;
            }
            self.next_in = Some(OFTEN);
            return Err(failure);
        }
        // The time counts from its return, because the machine may have slept since the last reading, or its clock was set.
        if std::mem::take(&mut self.was_away) {
            self.often_until = Some(after(VISIT));
        }
        let at_first = if self.config.is_elsewhere() { after(AFTER_START) } else { now };
        let is_often = now < *self.often_until.get_or_insert(at_first);
        let large = PER_DATASET.saturating_mul(u32::try_from(self.known.len()).unwrap_or(u32::MAX));
        self.next_in = is_often.then_some(OFTEN.max(large));
        reading
    }

    fn next_in(&self) -> Option<Duration> {
        self.next_in
    }
}
