//! The interface of the role for the program. `exporters/exporter/src/registry.rs` lists
//! [`HostExporter`].

use std::path::Path;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gjallarhorn_host::root::Root;
use gjallarhorn_metrics::Definition;
use gjallarhorn_service::exporter::Exporter;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::results::Results;
use gjallarhorn_service::role::{Poll, Role};
use gjallarhorn_service::{Failure, Timestamp, lock};
use schemars::JsonSchema;
use serde::Deserialize;

use super::arrays;
use super::clock;
use super::disks;
use super::explain::{self, CLOCK, Readings, UNITS};
use super::families::TABLE;
use super::filesystems::{self, Part};
use super::kernel;
use super::memory_errors;
use super::network;
use super::temperature;
use super::units::{self, Troubled};

const KERNEL: &str = "kernel";
const NETWORK: &str = "network";
const DISK_IO: &str = "disk_io";
const TEMPERATURE: &str = "temperature";
const MEMORY_ERRORS: &str = "memory_errors";
const INTERVAL: Duration = Duration::from_secs(30);
const UNITS_INTERVAL: Duration = Duration::from_secs(60);

/// The role `host`, for the list of roles.
#[derive(Clone, Copy, Debug)]
pub struct HostExporter;

/// The host role has no settings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct HostConfig {}

impl Exporter for HostExporter {
    type Config = HostConfig;

    const ABOUT: &str = "Space of file systems, memory, load and network traffic.";
    const PORT: u16 = 19141;
    const TABLE: &[&Definition] = TABLE;

    fn look(_config: &HostConfig, root: &Path) -> Result<String, Failure> {
        kernel::load(&Root::new(root)).map(|_| "file systems, memory, load and network".to_owned())
    }

    /// Creates the role. It remembers in the folder `state` which units have failed.
    fn build(
        _config: &HostConfig,
        root: &Path,
        state: &Path,
        health: &Health,
    ) -> Result<Arc<dyn Role>, Failure> {
        Ok(Arc::new(Host::new(root, state, health)))
    }
}

pub(super) struct Host {
    root: Root,
    results: Results,
    readings: Mutex<Readings>,
    troubled: Mutex<Troubled>,
}

impl Host {
    pub(super) fn new(root: &Path, state: &Path, health: &Health) -> Host {
        Host {
            root: Root::new(root),
            results: Results::new("host", health),
            readings: Mutex::default(),
            troubled: Mutex::new(Troubled::load(state)),
        }
    }

    fn read_kernel(&self, now: Timestamp) -> Result<(), Failure> {
        let earlier = lock(&self.readings)
            .kernel
            .as_ref()
            .and_then(|(_, kernel)| kernel.cpu_ticks);
        let kernel = kernel::read(&self.root, earlier)?;
        self.results.put(KERNEL, "", now, kernel.samples());
        lock(&self.readings).kernel = Some((now, kernel));
        Ok(())
    }

    fn read_network(&self, now: Timestamp) -> Result<(), Failure> {
        let cards = network::read(&self.root)?;
        self.results.put(NETWORK, "", now, network::samples(&cards));
        lock(&self.readings).cards = Some((now, cards));
        Ok(())
    }

    fn read_disks(&self, now: Timestamp) -> Result<(), Failure> {
        let disks = disks::read(&self.root)?;
        self.results.put(DISK_IO, "", now, disks::samples(&disks));
        lock(&self.readings).disks = Some((now, disks));

        let arrays = arrays::read(&self.root)?;
        self.results
            .put(DISK_IO, "arrays", now, arrays::samples(&arrays));
        lock(&self.readings).arrays = Some((now, arrays));
        Ok(())
    }

    fn read_temperature(&self, now: Timestamp) -> Result<(), Failure> {
        let chips = temperature::read(&self.root)?;
        self.results
            .put(TEMPERATURE, "", now, temperature::samples(&chips));
        lock(&self.readings).chips = Some((now, chips));
        Ok(())
    }

    fn read_memory_errors(&self, now: Timestamp) -> Result<(), Failure> {
        let outcome = memory_errors::read(&self.root);
        let errors = outcome.as_ref().ok().copied().flatten();
        self.results
            .put(MEMORY_ERRORS, "", now, memory_errors::samples(errors));
        lock(&self.readings).memory_errors = errors.map(|errors| (now, errors));
        outcome.map(drop)
    }

    fn read_clock(&self, now: Timestamp) -> Result<(), Failure> {
        let is_synchronised = clock::read(&self.root)?;
        self.results
            .put(CLOCK, "", now, clock::samples(is_synchronised));
        lock(&self.readings).is_synchronised = Some((now, is_synchronised));
        Ok(())
    }

    fn read_units(&self, now: Timestamp) -> Result<(), Failure> {
        let units = units::read(&self.root, &mut lock(&self.troubled), units::DEADLINE, now)?;
        self.results.put(UNITS, "", now, units::samples(&units));
        lock(&self.readings).units = Some((now, units));
        Ok(())
    }

    fn read_filesystems(&self, part: Part, now: Timestamp) -> Result<(), Failure> {
        let before = lock(&self.readings)
            .filesystems
            .get(&part)
            .map(|(_, before)| before.clone());
        let (found, failure) = filesystems::read(&self.root, part, &before.unwrap_or_default())?;
        self.results.put(part.source(), "", now, found.samples());
        lock(&self.readings).filesystems.insert(part, (now, found));
        failure.map_or(Ok(()), Err)
    }
}

impl Role for Host {
    fn table(&self) -> &'static [&'static Definition] {
        TABLE
    }

    fn results(&self) -> &Results {
        &self.results
    }

    fn polls(self: Arc<Self>) -> Vec<Poll> {
        let poll = |source, read: fn(&Host, Timestamp) -> Result<(), Failure>| {
            let host = Arc::clone(&self);
            Poll::every(INTERVAL, source, move |now| read(&host, now))
        };
        let host = Arc::clone(&self);
        vec![
            poll(KERNEL, Host::read_kernel),
            poll(NETWORK, Host::read_network),
            poll(DISK_IO, Host::read_disks),
            poll(TEMPERATURE, Host::read_temperature),
            poll(MEMORY_ERRORS, Host::read_memory_errors),
            poll(CLOCK, Host::read_clock),
            Poll::every(UNITS_INTERVAL, UNITS, move |now| host.read_units(now)),
            poll(Part::System.source(), |host, now| {
                host.read_filesystems(Part::System, now)
            }),
            poll(Part::Others.source(), |host, now| {
                host.read_filesystems(Part::Others, now)
            }),
        ]
    }

    fn explain(&self, now: Timestamp) -> String {
        explain::text(&lock(&self.readings), &self.results.health(now), now)
    }
}
