//! Reads a target, and often while its pool comes and goes.

use std::time::Duration;

use gjallarhorn_service::Failure;
use gjallarhorn_zfs::source::datasets::Datasets;
use jiff::Timestamp;

use super::target::Known;
use super::{Config, tree};
use crate::model::Reading;
use crate::source::Source;

/// A pool that is imported for its backup may be there for a minute. While it is away, a reading
/// only looks for one file.
const OFTEN: Duration = Duration::from_secs(10);
/// A large target is read less often: so much time for each dataset.
const PER_DATASET: Duration = Duration::from_millis(50);
/// A pool that has been there for so long stays.
const VISIT: Duration = Duration::from_secs(12 * 3600);
/// The exporter may have been started during a backup. A copy is read often for so long after the
/// start.
const AFTER_START: Duration = Duration::from_secs(3600);

/// Reads the snapshots of a target.
pub(super) struct Reader {
    config: Config,
    /// Or why the kernel cannot be asked.
    datasets: Result<Datasets, Failure>,
    known: Known,
    /// For how much longer the pool is read often. It counts the pauses between readings, because
    /// the clock may be set meanwhile.
    often_for: Duration,
    next_in: Option<Duration>,
}

impl Reader {
    pub(super) fn new(config: Config, datasets: Result<Datasets, Failure>) -> Reader {
        let often_for = if config.is_elsewhere() {
            AFTER_START
        } else {
            Duration::ZERO
        };
        Reader {
            config,
            datasets,
            known: Known::default(),
            often_for,
            next_in: None,
        }
    }
}

impl Source for Reader {
    fn read(&mut self, now: Timestamp) -> Result<Reading, Failure> {
        let datasets = self.datasets.as_mut().map_err(|failure| failure.again())?;
        let reading = self.known.read(datasets, &self.config, now);
        if let Err(failure) = tree::check_pool(datasets, &self.config.dataset.0) {
            if datasets
                .machine()
                .state(self.config.dataset.pool())
                .is_err()
            {
                // What was read while it left may be incomplete.
                self.known = Known::default();
                self.often_for = VISIT;
            }
            self.next_in = Some(OFTEN);
            return Err(failure);
        }
        let large = PER_DATASET.saturating_mul(u32::try_from(self.known.len()).unwrap_or(u32::MAX));
        let pause = OFTEN.max(large);
        self.next_in = (!self.often_for.is_zero()).then_some(pause);
        self.often_for = self.often_for.saturating_sub(pause);
        reading
    }

    fn next_in(&self) -> Option<Duration> {
        self.next_in
    }
}
