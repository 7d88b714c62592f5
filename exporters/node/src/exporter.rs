//! The interface of the role for the program. `exporters/exporter/src/registry.rs` lists
//! [`NodeExporter`].

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_host::root::Root;
use gjallarhorn_metrics::Definition;
use gjallarhorn_service::exporter::Exporter;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::results::Results;
use gjallarhorn_service::role::{Poll, Role};
use gjallarhorn_service::{Failure, Timestamp, secret};

use crate::config::Config;
use crate::explain;
use crate::families::TABLE;
use crate::role::{KERNEL, NAMES, Node, RESTORERS, SWAP_WATCH, SWAPS};
use crate::source::kernel;

/// The deadline for files of the kernel.
const KERNEL_DEADLINE: Duration = Duration::from_secs(5);
/// The deadline for some hundred small files on a slow SD card.
const DISK_DEADLINE: Duration = Duration::from_secs(30);

/// The role `node`, for the list of roles.
#[derive(Clone, Copy, Debug)]
pub struct NodeExporter;

impl Exporter for NodeExporter {
    type Config = Config;

    const ABOUT: &str =
        "Whether a host is configured as Kubernetes needs it: swap, names, control groups.";
    const PORT: u16 = 19136;
    const TABLE: &[&Definition] = TABLE;

    /// Describes the swap of the machine below `root`.
    ///
    /// # Errors
    /// `absent` if this is not a Linux machine.
    fn look(_config: &Config, root: &Path) -> Result<String, Failure> {
        let swaps = kernel::swaps(&Root::new(root))?;
        Ok(match swaps.devices.as_slice() {
            _ if swaps.is_off() => "swap is off".into(),
            [device] => format!("swap is on ({})", device.path),
            devices => format!("swap is on ({} devices)", devices.len()),
        })
    }

    /// Creates the role. It keeps no data over a restart.
    fn build(
        config: &Config,
        root: &Path,
        _state: &Path,
        health: &Health,
    ) -> Result<Arc<dyn Role>, Failure> {
        Ok(Arc::new(Node::new(
            config,
            root,
            health,
            &secret::environment,
        )))
    }
}

impl Role for Node {
    fn table(&self) -> &'static [&'static Definition] {
        TABLE
    }

    fn results(&self) -> &Results {
        &self.results
    }

    fn polls(self: Arc<Self>) -> Vec<Poll> {
        let (interval, stale_after) = (self.config.interval.get(), self.config.stale_after.get());
        let swap_interval = if self.is_notified() {
            interval
        } else {
            self.config.swap_interval.get()
        };
        let round = |read: fn(&Node, Timestamp) -> Result<(), Failure>| {
            let node = Arc::clone(&self);
            move |now| read(&node, now)
        };
        let polls = vec![
            Poll::on_scrape(SWAPS, round(Node::scrape)),
            Poll::every(swap_interval, SWAP_WATCH, round(Node::read_swaps))
                .deadline(KERNEL_DEADLINE)
                .nudged_by(&self.swaps_changed),
            Poll::every(interval, KERNEL, round(Node::read_kernel)).deadline(KERNEL_DEADLINE),
            Poll::every(interval, NAMES, round(Node::read_names)).deadline(DISK_DEADLINE),
            Poll::every(interval, RESTORERS, round(Node::find_restorers))
                .deadline(DISK_DEADLINE)
                .nudged_by(&self.device_changed),
        ];
        polls
            .into_iter()
            .map(|poll| poll.stale_after(stale_after))
            .collect()
    }

    fn explain(&self, now: Timestamp) -> String {
        explain::text(self, now)
    }
}
