//! What the polls of the house role read, and the last readings, which `explain` shows.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::path::Path;
use std::sync::Mutex;

use gjallarhorn_host::root::Root;
use gjallarhorn_service::health::Health;
use gjallarhorn_service::results::Results;
use gjallarhorn_service::{Failure, FailureKind, Timestamp, lock};

use crate::config::{Config, Network, UpsAddress};
use crate::labels::Layer;
use crate::observe;
use crate::parse::nut::Ups;
use crate::source::filesystems::{self, Filesystem};
use crate::source::network::{self, Probe};
use crate::source::{memory, ups, website};

#[cfg(test)]
pub(crate) mod tests;

/// The role's name.
pub(crate) const NAME: &str = "house";
/// The source of the errors of file systems.
pub(crate) const EXT4: &str = "ext4";
/// The source of the state of ECC memory.
pub(crate) const ECC: &str = "ecc";
/// The source of the state of UPSes. Each is an item.
pub(crate) const UPS: &str = "ups";
/// The source of the probes of the network.
pub(crate) const NETWORK: &str = "network";
/// The source of the probes of websites.
pub(crate) const WEBSITES: &str = "websites";

/// The house role.
pub(crate) struct House {
    pub(crate) config: Config,
    pub(crate) root: Root,
    pub(crate) results: Results,
    pub(crate) readings: Mutex<Readings>,
}

/// The last readings. Each is replaced by the next round of its poll, whatever its outcome.
#[derive(Default)]
pub(crate) struct Readings {
    pub(crate) filesystems: Option<(Timestamp, Vec<Filesystem>)>,
    pub(crate) ecc: Option<(Timestamp, Option<bool>)>,
    pub(crate) upses: BTreeMap<String, (Timestamp, Ups)>,
    pub(crate) network: Option<(Timestamp, Vec<Probe>)>,
    pub(crate) websites: Option<(Timestamp, Vec<Probe>)>,
    /// The last gateway in the routes of the host. When its cable is unplugged, the route is gone
    /// too.
    gateway: Option<IpAddr>,
    /// Whether that gateway has answered since the start.
    has_answered: bool,
}

impl House {
    /// The role for the machine below `root`.
    pub(crate) fn new(config: &Config, root: &Path, health: &Health) -> House {
        let (config, root, results) = (config.clone(), Root::new(root), Results::new(NAME, health));
        House {
            config,
            root,
            results,
            readings: Mutex::default(),
        }
    }

    /// Reads the errors of file systems, and whether those of the memory are reported.
    pub(crate) fn read_kernel(&self, now: Timestamp) -> Result<(), Failure> {
        let ecc = self
            .results
            .read(ECC, "", || memory::is_ecc_reported(&self.root));
        if let Ok(is_reported) = &ecc {
            self.results
                .put(ECC, "", now, observe::memory(*is_reported));
        }
        lock(&self.readings).ecc = ecc.ok().map(|is_reported| (now, is_reported));
        let filesystems = filesystems::read(&self.root)?;
        let mount_points = filesystems::mount_points(&self.root, &filesystems);
        self.results.put(
            EXT4,
            "",
            now,
            observe::filesystems(&filesystems, &mount_points),
        );
        lock(&self.readings).filesystems = Some((now, filesystems));
        Ok(())
    }

    /// Reads a UPS. One that does not answer has no status: it may be on battery.
    pub(crate) fn read_ups(&self, address: &UpsAddress, now: Timestamp) -> Result<(), Failure> {
        let name = &address.written;
        let outcome = ups::read(address);
        self.results
            .put(UPS, name, now, observe::ups(name, outcome.as_ref().ok()));
        lock(&self.readings).upses.remove(name);
        lock(&self.readings)
            .upses
            .insert(name.clone(), (now, outcome?));
        Ok(())
    }

    /// Probes the gateway, addresses outside and the DNS servers.
    pub(crate) fn probe_network(&self, network: &Network, now: Timestamp) -> Result<(), Failure> {
        let gateway = self.gateway(network);
        let dns = if network.dns.is_empty() {
            network::resolvers(&self.root)
        } else {
            Ok(network.dns.clone())
        };
        let mut targets: Vec<_> = gateway
            .iter()
            .map(|address| (Layer::Gateway, *address))
            .collect();
        targets.extend(
            network
                .internet
                .iter()
                .map(|address| (Layer::Internet, *address)),
        );
        targets.extend(dns.iter().flatten().map(|address| (Layer::Dns, *address)));
        targets.sort_unstable();
        targets.dedup();
        let mut probes = network::all(&targets, |(layer, address)| {
            network::probe(*layer, *address, network)
        })?;
        let silent = self.never_answered(&probes);
        if silent.is_some() {
            probes.retain(|probe| probe.layer != Layer::Gateway);
        }
        self.results.put(NETWORK, "", now, observe::probes(&probes));
        lock(&self.readings).network = Some((now, probes));
        gateway.and(dns)?;
        silent.map_or(Ok(()), Err)
    }

    /// The gateway: the configured one, else the one in the routes, else the last one there.
    fn gateway(&self, network: &Network) -> Result<IpAddr, Failure> {
        let found = match network.gateway {
            Some(address) => Some(address),
            None => network::gateway(&self.root)?,
        };
        let mut readings = lock(&self.readings);
        if found.is_some() && found != readings.gateway {
            (readings.gateway, readings.has_answered) = (found, false);
        }
        readings.gateway.ok_or_else(|| {
            Failure::new(
                FailureKind::Absent,
                "find",
                "the default route of this host",
            )
        })
    }

    /// The failure if the gateway cannot be pinged, and has never accepted or refused a connection:
    /// it may ignore them.
    fn never_answered(&self, probes: &[Probe]) -> Option<Failure> {
        let gateway = probes.iter().find(|probe| probe.layer == Layer::Gateway)?;
        let mut readings = lock(&self.readings);
        readings.has_answered |= gateway.outcome.is_ok();
        let why = "this user may not ping, and the gateway ignores other connections. To allow it: \
                   `echo net.ipv4.ping_group_range=0 2147483647 | sudo tee /etc/sysctl.d/ping.conf && sudo sysctl --system`";
        let is_unknown = gateway.how == "TCP" && !readings.has_answered;
        is_unknown.then(|| Failure::new(FailureKind::Denied, "ping", &gateway.target).because(why))
    }

    /// Probes the websites and the ports.
    pub(crate) fn probe_websites(&self, now: Timestamp) -> Result<(), Failure> {
        let probes = network::all(&self.config.websites, website::ask)?;
        self.results
            .put(WEBSITES, "", now, observe::probes(&probes));
        lock(&self.readings).websites = Some((now, probes));
        Ok(())
    }
}
