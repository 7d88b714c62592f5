//! The workers whose exporters have named themselves here. dqlite does not know workers.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::time::Duration;

use gjallarhorn_service::Timestamp;

/// A worker is known this long after its exporter's last request: longer than a reboot.
const REMEMBERED: Duration = Duration::from_secs(600);
/// More workers than a cluster at home has. Further ones are ignored.
const MAX_WORKERS: usize = 100;

/// Address and time of the last request of each worker, by name.
#[derive(Debug, Default)]
pub(crate) struct Workers(BTreeMap<String, (IpAddr, Timestamp)>);

impl Workers {
    /// Notes a request. Text that is no host name is ignored.
    pub(crate) fn add(&mut self, name: &str, address: IpAddr, now: Timestamp) {
        self.0.retain(|_, (_, seen)| now.since(*seen) < REMEMBERED);
        let name = name.to_ascii_lowercase();
        if is_host_name(&name) && (self.0.len() < MAX_WORKERS || self.0.contains_key(&name)) {
            self.0.insert(name, (address.to_canonical(), now));
        }
    }

    /// The workers that are known at `now`, with their addresses.
    pub(super) fn current(&self, now: Timestamp) -> impl Iterator<Item = (String, Option<IpAddr>)> {
        let current = self
            .0
            .iter()
            .filter(move |(_, (_, seen))| now.since(*seen) < REMEMBERED);
        current.map(|(name, (address, _))| (name.clone(), Some(*address)))
    }
}

/// Whether the text can be the name of a host. Such a name needs no escapes in a URL.
pub(crate) fn is_host_name(text: &str) -> bool {
    (1..=64).contains(&text.len())
        && text
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"-._".contains(&byte))
}
