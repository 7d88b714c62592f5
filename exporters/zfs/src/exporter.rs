//! The interface of the role for the program. `exporters/exporter/src/registry.rs` lists
//! [`ZfsExporter`].

use std::path::Path;
use std::sync::Arc;

use gjallarhorn_metrics::Definition;
use gjallarhorn_service::exporter::Exporter;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::results::Results;
use gjallarhorn_service::role::{ChildMain, Poll, Role};
use gjallarhorn_service::{Failure, Timestamp, child, lock};
use gjallarhorn_zfs::source::kernel::{self, Kernel};
use gjallarhorn_zfs::source::machine::Machine;

use crate::polls::Poller;
use crate::role::{KSTAT, POOL_STATS, Zfs};
use crate::{arc, explain};

use crate::config::Config;
use crate::families::TABLE;

/// The verb with which the program runs the child process.
pub(crate) const CHILD_VERB: &str = "zfs-child";

/// The role `zfs`, for the list of roles.
#[derive(Clone, Copy, Debug)]
pub struct ZfsExporter;

impl Exporter for ZfsExporter {
    type Config = Config;

    const ABOUT: &str = "State of ZFS pools, their disks and their scrubs.";
    /// Other ZFS exporters use the same port.
    const PORT: u16 = 9134;
    const TABLE: &[&Definition] = TABLE;
    /// The main function of the child process, which asks the kernel.
    const CHILD: Option<ChildMain> = Some(kernel::run_child);

    /// Finds out whether the machine below `root` has ZFS. Returns the version and the pools as
    /// text.
    ///
    /// # Errors
    /// `absent` if no module is loaded.
    fn look(_config: &Config, root: &Path) -> Result<String, Failure> {
        let machine = Machine::new(root);
        let pools = machine.pools()?;
        let version = machine
            .version()
            .unwrap_or_else(|_| "of unknown version".into());
        Ok(match pools.len() {
            0 => format!("OpenZFS {version}, no pool"),
            1 => format!("OpenZFS {version}, 1 pool ({})", pools.join(", ")),
            count => format!("OpenZFS {version}, {count} pools ({})", pools.join(", ")),
        })
    }

    /// Creates the role and starts its child processes, which ask the kernel.
    ///
    /// # Errors
    /// The child process cannot be started.
    fn build(
        config: &Config,
        root: &Path,
        state: &Path,
        health: &Health,
    ) -> Result<Arc<dyn Role>, Failure> {
        let kernel = Kernel::start(&child::arguments(CHILD_VERB, root, state)?)?;
        let zfs = Zfs::new(config, root, state, health, Box::new(kernel))?;
        zfs.datasets.start(CHILD_VERB, root, state)?;
        Ok(Arc::new(zfs))
    }
}

impl Role for Zfs {
    fn table(&self) -> &'static [&'static Definition] {
        TABLE
    }

    fn results(&self) -> &Results {
        &self.results
    }

    fn polls(self: Arc<Self>) -> Vec<Poll> {
        let Some(kernel) = lock(&self.kernel).take() else {
            return Vec::new();
        };
        let (zfs, mut poller) = (Arc::clone(&self), Poller::new(Arc::clone(&self), kernel));
        let mut polls = vec![
            Poll::on_scrape(KSTAT, move |now| zfs.scrape(now)),
            Poll::every(self.config.interval.get(), POOL_STATS, move |now| {
                poller.round(now)
            })
            // A round ends within its deadline by itself. This one is only reached if that fails.
            .deadline(self.config.deadline.get() * 2)
            .stale_after(self.config.stale_after.get())
            .also_reads(arc::COUNTERS, self.config.interval.get())
            .nudged_by(&self.nudge)
            .paced_by(&self.pace),
        ];
        polls.extend(crate::datasets::poll(&self, Zfs::for_datasets));
        polls
    }

    fn explain(&self, now: Timestamp) -> String {
        explain::text(self, now)
    }
}
