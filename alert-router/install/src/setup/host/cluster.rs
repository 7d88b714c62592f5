//! The second machine of a pair.

use gjallarhorn_daemon::config::{Config, PartnerRole};
use gjallarhorn_daemon::names::{host_of, short};

use super::network;

/// The other machine. Its servers are expected at their usual ports.
#[derive(Clone, Debug)]
pub(super) struct Other {
    pub(super) host: String,
    /// Its label `instance`.
    pub(super) name: String,
    /// `HOST:PORT` of its router.
    pub(super) router: String,
    pub(super) is_primary: bool,
}

impl Other {
    /// `None` for a router without a partner.
    pub(super) fn of(config: &Config) -> Option<Other> {
        let partner = config.pair()?;
        let host = host_of(&partner.url)?;
        let name = partner
            .name
            .clone()
            .unwrap_or_else(|| short(&host).to_owned());
        Some(Other {
            router: network::address(&partner.url)?,
            is_primary: partner.role == PartnerRole::Standby,
            name,
            host,
        })
    }

    pub(super) fn address(&self, port: u16) -> String {
        format!("{}:{port}", self.host)
    }
}
