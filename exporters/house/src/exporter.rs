//! The interface of the role for the program. `exporters/exporter/src/registry.rs` lists
//! [`HouseExporter`].

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use gjallarhorn_host::root::Root;
use gjallarhorn_metrics::Definition;
use gjallarhorn_service::exporter::Exporter;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::results::Results;
use gjallarhorn_service::role::{Poll, Propose, Role};
use gjallarhorn_service::setup::{ConfigFile, Edit, Setup, SetupError};
use gjallarhorn_service::{Failure, FailureKind, Timestamp};

use crate::config::{Config, Scheme, Website};
use crate::explain;
use crate::families::TABLE;
use crate::role::{ECC, EXT4, House, NETWORK, UPS, WEBSITES};
use crate::source::{filesystems, memory, network};

/// How often files of the kernel are read. None of them can block.
const KERNEL_INTERVAL: Duration = Duration::from_secs(60);
/// The deadline for servers. Names are resolved by the system, which may take longer than the
/// question itself.
const DEADLINE: Duration = Duration::from_secs(30);

/// The role `house`, for the list of roles.
#[derive(Clone, Copy, Debug)]
pub struct HouseExporter;

impl Exporter for HouseExporter {
    type Config = Config;

    const ABOUT: &str =
        "Disks with errors, ECC memory, power cuts, the internet connection and websites.";
    const PORT: u16 = 19139;
    const TABLE: &[&Definition] = TABLE;
    /// The role is never missed: a disk that is unplugged or a section that is deleted is no
    /// failure.
    const IS_CONFIGURED: bool = true;
    /// What `discover house` prints: a section of the configuration for the UPS and the network of
    /// this host.
    const PROPOSE: Propose<Config> =
        Some(|config, root, _state| crate::discover::text(config, root));

    /// What there is to monitor on the machine below `root`, in words.
    ///
    /// # Errors
    /// `absent` if there is nothing.
    fn look(config: &Config, root: &Path) -> Result<String, Failure> {
        let root = Root::new(root);
        let counted = |count: usize, one: &str, many: &str| match count {
            0 => None,
            1 => Some(format!("1 {one}")),
            count => Some(format!("{count} {many}")),
        };
        let is_port = |website: &&Website| website.scheme == Scheme::Tcp;
        let ports = config.websites.iter().filter(is_port).count();
        let found = [
            counted(
                filesystems::devices(&root)?.len(),
                "ext4 file system",
                "ext4 file systems",
            ),
            memory::is_ecc_reported(&root)?.map(|_| "ECC memory".to_owned()),
            counted(config.ups.len(), "UPS", "UPSes"),
            config
                .network
                .as_ref()
                .map(|_| "the internet connection".to_owned()),
            counted(config.websites.len() - ports, "website", "websites"),
            counted(ports, "port", "ports"),
        ];
        let found: Vec<String> = found.into_iter().flatten().collect();
        if found.is_empty() {
            return Err(Failure::new(
                FailureKind::Absent,
                "find",
                "an ext4 file system, ECC memory, or a section `house:`",
            ));
        }
        Ok(found.join(", "))
    }

    /// Creates the role. It keeps no data over a restart.
    fn build(
        config: &Config,
        root: &Path,
        _state: &Path,
        health: &Health,
    ) -> Result<Arc<dyn Role>, Failure> {
        Ok(Arc::new(House::new(config, root, health)))
    }

    fn configure(
        file: &ConfigFile<'_, Config>,
        setup: &mut Setup<'_>,
    ) -> Result<Option<Edit>, SetupError> {
        crate::setup::configure(file, setup)
    }
}

impl Role for House {
    fn table(&self) -> &'static [&'static Definition] {
        TABLE
    }

    fn results(&self) -> &Results {
        &self.results
    }

    fn polls(self: Arc<Self>) -> Vec<Poll> {
        let interval = self.config.interval.get();
        let house = Arc::clone(&self);
        let kernel = Poll::every(KERNEL_INTERVAL, EXT4, move |now| house.read_kernel(now));
        let mut polls = vec![kernel.also_reads(ECC, KERNEL_INTERVAL)];
        for ups in self.config.ups.clone() {
            let (house, name) = (Arc::clone(&self), ups.written.clone());
            let server = format!("{}:{}", ups.host, ups.port);
            let poll = Poll::every(interval, UPS, move |now| house.read_ups(&ups, now));
            polls.push(poll.item(name).place(server).deadline(DEADLINE));
        }
        if let Some(network) = self.config.network.clone() {
            let house = Arc::clone(&self);
            let count = network.internet.len() + network.dns.len();
            polls.push(of_probes(
                Poll::every(interval, NETWORK, move |now| {
                    house.probe_network(&network, now)
                }),
                count,
            ));
        }
        if !self.config.websites.is_empty() {
            let count = self.config.websites.len();
            polls.push(of_probes(
                Poll::every(interval, WEBSITES, move |now| self.probe_websites(now)),
                count,
            ));
        }
        polls
    }

    fn explain(&self, now: Timestamp) -> String {
        explain::text(self, now)
    }
}

/// Gives a poll the time for `count` probes of which none gets an answer. Its samples last until
/// the next such round has ended.
fn of_probes(poll: Poll, count: usize) -> Poll {
    let turns = u32::try_from(count.div_ceil(network::AT_ONCE).max(1)).unwrap_or(u32::MAX);
    let poll = poll.deadline(DEADLINE * turns);
    if turns > 1 {
        poll.stale_after(2 * DEADLINE * turns)
    } else {
        poll
    }
}
