//! What the polls of the node role read, and the data that they share.
//!
//! The list of swap devices is read at each scrape, and whenever the kernel reports that it has
//! changed, so that swap between two scrapes is noticed. For a recording it is read every second.
//! Three polls read everything else: files of the kernel cannot block, files on a disk can.

use std::path::Path;
use std::sync::{Mutex, OnceLock};

use gjallarhorn_host::root::Root;
use gjallarhorn_service::failure::chain;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::results::Results;
use gjallarhorn_service::role::Nudge;
use gjallarhorn_service::secret::Environment;
use gjallarhorn_service::{Failure, Timestamp, lock};

use crate::config::Config;
use crate::labels::Check;
use crate::observe::{self, Causes};
use crate::parse::swaps::Swaps;
use crate::source::kernel::{self, Kernel};
use crate::source::names::Names;
use crate::source::restorers;
use crate::source::swap_monitor::SwapMonitor;

mod readings;

pub(crate) use readings::{Reading, Readings, Restorers};

#[cfg(test)]
pub(crate) mod tests;

/// The role's name.
pub(crate) const NAME: &str = "node";
/// The source of the swap devices at each scrape.
pub(crate) const SWAPS: &str = "swaps";
/// The source of the swap devices when they have changed.
pub(crate) const SWAP_WATCH: &str = "swap_watch";
/// The source of the kernel's properties. Its items are those that could not be read.
pub(crate) const KERNEL: &str = "kernel";
/// The source of the names of the host. Its items are those that could not be read.
pub(crate) const NAMES: &str = "names";
/// The source of what turns swap on at boot. Its items are those that could not be checked.
pub(crate) const RESTORERS: &str = "restorers";

/// The node role.
pub(crate) struct Node {
    pub(crate) config: Config,
    pub(crate) root: Root,
    pub(crate) results: Results,
    /// The name of the Kubernetes node, if the configuration gives it.
    node_name: Option<String>,
    ignored: Vec<Check>,
    /// The last readings, because most checks compare values of several sources.
    readings: Mutex<Readings>,
    /// Locked while the list of swap devices is read and stored. Otherwise an older reading could
    /// replace a newer one, and swap would seem to have been turned on again.
    reading_swaps: Mutex<()>,
    /// Starts a round of the poll of the swap devices when the list has changed.
    pub(crate) swaps_changed: Nudge,
    /// Starts a round of the poll of the restorers when another device is on.
    pub(crate) device_changed: Nudge,
    /// Waits for changes of the list of swap devices; started with the polls.
    swap_monitor: OnceLock<SwapMonitor>,
}

impl Node {
    /// The role for the machine below `root`.
    pub(crate) fn new(
        config: &Config,
        root: &Path,
        health: &Health,
        environment: Environment<'_>,
    ) -> Node {
        Node {
            config: config.clone(),
            root: Root::new(root),
            results: Results::new(NAME, health),
            node_name: config.node_name(environment),
            ignored: config.ignored(),
            readings: Mutex::default(),
            reading_swaps: Mutex::default(),
            swaps_changed: Nudge::default(),
            device_changed: Nudge::default(),
            swap_monitor: OnceLock::new(),
        }
    }

    /// Starts to wait for changes of the list of swap devices. Returns whether the kernel reports
    /// them.
    pub(crate) fn is_notified(&self) -> bool {
        match SwapMonitor::start(&self.root, &self.swaps_changed) {
            Ok(Some(swap_monitor)) => self.swap_monitor.set(swap_monitor).is_ok(),
            Ok(None) => false,
            Err(failure) => {
                tracing::warn!(
                    error = chain(&failure),
                    "cannot watch /proc/swaps, polling instead"
                );
                false
            }
        }
    }

    /// Reads the swap devices and puts the samples of all sources.
    pub(crate) fn scrape(&self, now: Timestamp) -> Result<(), Failure> {
        let outcome = self.read_swaps(now);
        let readings = self.readings(now);
        let samples = observe::swap(
            &readings.seen(None),
            readings.activations.count(),
            &self.ignored,
        );
        self.results.put(SWAPS, "", now, samples);
        self.put_host(now);
        outcome
    }

    /// Reads the swap devices. After a failure the last reading is dropped.
    pub(crate) fn read_swaps(&self, now: Timestamp) -> Result<(), Failure> {
        let _only_one = lock(&self.reading_swaps);
        let swaps = kernel::swaps(&self.root);
        let mut readings = lock(&self.readings);
        let before = readings.swaps.take();
        let swaps = swaps?;
        readings.activations.add(!swaps.is_off());
        if before.is_none_or(|before| !are_the_same(&before.value, &swaps)) {
            self.device_changed.give();
        }
        let first = swaps.problems.first().cloned();
        readings.swaps = Some(Reading::new(now, swaps));
        first.map_or(Ok(()), |problem| {
            Err(kernel::malformed("proc/swaps", problem))
        })
    }

    /// Reads the properties of the kernel.
    pub(crate) fn read_kernel(&self, now: Timestamp) -> Result<(), Failure> {
        let kernel = Kernel::read(&self.root);
        let parts = [
            ("hostname", kernel.hostname.as_ref().err()),
            ("memory_cgroup", kernel.memory_cgroup.as_ref().err()),
            ("auxv", kernel.auxv.as_ref().err()),
            ("boot_time", kernel.boot_time.as_ref().err()),
        ];
        let outcome = self.results.report_parts(KERNEL, now, &parts);
        lock(&self.readings).kernel = Some(Reading::new(now, kernel));
        self.put_host(now);
        outcome
    }

    /// Reads the names of the host.
    pub(crate) fn read_names(&self, now: Timestamp) -> Result<(), Failure> {
        let names = Names::read(&self.root, self.node_name.as_deref());
        let parts = [
            ("etc_hostname", names.file.as_ref().err()),
            ("node", names.node.as_ref().err()),
            ("machine_id", names.machine_id.as_ref().err()),
        ];
        let outcome = self.results.report_parts(NAMES, now, &parts);
        let mut readings = lock(&self.readings);
        readings.is_node = names.is_node.as_ref().ok().copied().or(readings.is_node);
        readings.names = Some(Reading::new(now, names));
        drop(readings);
        self.put_host(now);
        outcome
    }

    /// Finds out what turns swap on at boot.
    pub(crate) fn find_restorers(&self, now: Timestamp) -> Result<(), Failure> {
        let findings = restorers::find(&self.root);
        let parts: Vec<_> = findings
            .iter()
            .map(|one| (one.by.word(), one.causes.as_ref().err()))
            .collect();
        let outcome = self.results.report_parts(RESTORERS, now, &parts);
        let found = findings
            .iter()
            .filter_map(|finding| finding.causes.as_ref().ok())
            .flatten()
            .cloned()
            .collect();
        let causes = Causes {
            found,
            complete: outcome.is_ok(),
        };
        lock(&self.readings).restorers = Some(Reading::new(now, Restorers { findings, causes }));
        self.put_host(now);
        outcome
    }

    /// Puts the samples that need readings of several sources. Their time is that of the oldest
    /// reading.
    fn put_host(&self, now: Timestamp) {
        let readings = self.readings(now);
        let page_size = self.config.page_size.map(|size| size.get());
        let samples = observe::host(&readings.seen(page_size), &self.ignored);
        self.results
            .put(KERNEL, "", readings.oldest().unwrap_or(now), samples);
    }

    /// The last reading of each source, if it is not too old at `now`.
    pub(crate) fn readings(&self, now: Timestamp) -> Readings {
        lock(&self.readings).current(|source, taken| self.results.is_current(source, taken, now))
    }
}

/// Whether two lists have the same devices, whatever their usage.
fn are_the_same(one: &Swaps, other: &Swaps) -> bool {
    let paths = |swaps: &Swaps| {
        swaps
            .devices
            .iter()
            .map(|device| device.path.clone())
            .collect::<Vec<_>>()
    };
    paths(one) == paths(other)
}
