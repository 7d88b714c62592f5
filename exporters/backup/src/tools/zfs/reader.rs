//! Reads a target, and often while its pool comes and goes.

use std::time::Duration;

use gjallarhorn_service::Failure;
use gjallarhorn_service::state::StateFile;
use gjallarhorn_zfs::source::datasets::Datasets;
use jiff::Timestamp;

use super::scrub::Scrubs;
use super::target::Known;
use super::{Config, tree};
use crate::memory::warn_unless_stored;
use crate::model::read_back::Wanted;
use crate::model::{Disk, Reading};
use crate::tools::Source;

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
    file: StateFile,
    /// `None` until the file was read.
    scrubs: Option<Scrubs>,
}

impl Reader {
    pub(super) fn new(
        config: Config,
        datasets: Result<Datasets, Failure>,
        file: StateFile,
    ) -> Reader {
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
            file,
            scrubs: None,
        }
    }

    /// Adds which pool the snapshots are on, and what its scrubs have read back.
    fn add_pool(&mut self, reading: &mut Reading, now: Timestamp) -> Result<(), Failure> {
        let datasets = self.datasets.as_mut().map_err(|failure| failure.again())?;
        let Some(pool) = datasets.pool(self.config.dataset.pool())? else {
            return Ok(());
        };
        reading.disk = pool.guid.map(|id| Disk { id, depth: 0 });

        let before = match self.scrubs.take() {
            Some(scrubs) => scrubs,
            None => self.file.load_or_default("scrubs")?,
        };
        let scrubs = self.scrubs.insert(before.clone());
        reading.read_back = Some(scrubs.update(&pool, &self.known.held, now));
        if *scrubs != before {
            warn_unless_stored(self.file.store(scrubs), "which snapshots were scrubbed");
        }
        Ok(())
    }
}

impl Source for Reader {
    fn read(&mut self, now: Timestamp, _: &dyn Fn() -> Wanted) -> Result<Reading, Failure> {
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

        let mut reading = reading?;
        self.add_pool(&mut reading, now)?;
        Ok(reading)
    }

    fn next_in(&self) -> Option<Duration> {
        self.next_in
    }
}
