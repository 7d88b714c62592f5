//! The second machine of a pair, and the flags that make both Alertmanagers one cluster.

use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::daemon::{ALERTMANAGER, Daemon};
use super::network;
use super::plan::{File, Kind, Reader};
use crate::config::{Config, PartnerRole};
use crate::verbs::setup::partner::host_of;

/// Where Debian's service gets its flags.
const DEFAULTS: &str = "/etc/default/prometheus-alertmanager";
const GOSSIP_PORT: u16 = 9094;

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
        let partner = config.partner.as_ref().filter(|partner| partner.role != PartnerRole::Witness)?;
        let host = host_of(partner)?;
        let is_address = host.parse::<std::net::IpAddr>().is_ok();
        let short = host.split('.').next().filter(|_| !is_address).unwrap_or(&host);
        let name = partner.name.clone().unwrap_or_else(|| short.to_owned());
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

    /// The file with the flags of Alertmanager, unless it runs with this peer already.
    ///
    /// # Errors
    /// A person has to change its flags.
    pub(super) fn flags(&self, alertmanager: &Daemon) -> Result<Option<File>> {
        let peer = self.address(GOSSIP_PORT);
        ensure!(network::resolves(&peer), "this machine does not know the name {}", self.host);
        let listen = alertmanager.flags("--cluster.listen-address").next();
        ensure!(
            listen != Some(""),
            "Alertmanager's cluster is switched off. Remove --cluster.listen-address= from its flags, restart it, and run this again"
        );
        if alertmanager.unit.pid.is_none()
            || alertmanager.flags("--cluster.peer").any(|known| network::is_same(known, &peer))
        {
            return Ok(None);
        }
        let listen =
            if listen.is_some() { String::new() } else { format!("--cluster.listen-address=0.0.0.0:{GOSSIP_PORT} ") };
        let flags = format!("{listen}--cluster.peer={peer}");
        let file =
            File::new(Path::new(DEFAULTS), Kind::Shared, Reader::AlertmanagerFlags, "the flags of Alertmanager", None)?;
        let old = file.old.as_deref().filter(|_| alertmanager.unit.name == ALERTMANAGER.units[0]);
        let new = old.and_then(|old| with_flags(old, &flags));
        let new =
            new.with_context(|| format!("add `{flags}` to the flags of Alertmanager, restart it, and run this again"))?;
        Ok(Some(File { new: Some(new), ..file }))
    }
}

/// The text with more flags in its last `ARGS`; `None` unless that is in quotes.
fn with_flags(text: &str, flags: &str) -> Option<String> {
    // A run was killed before the restart.
    if text.lines().any(|line| !line.trim_start().starts_with('#') && line.contains(flags)) {
        return Some(text.to_owned());
    }
    let is_line_start = |at: &usize| text[..*at].rsplit('\n').next().is_some_and(|before| before.trim().is_empty());
    let value = text.rmatch_indices("ARGS=").map(|(at, _)| at).find(is_line_start)? + "ARGS=".len();
    let quote = text[value..].chars().next().filter(|letter| matches!(letter, '"' | '\''))?;
    let (before, after) = text.split_at(value + 1);
    Some(format!("{before}{flags}{}{after}", if after.starts_with(quote) { "" } else { " " }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flags_are_added_to_the_line_that_counts() {
        for (old, new) in [
            ("ARGS=\"\"\n# ARGS=\"x\"\n", Some("ARGS=\"--peer\"\n# ARGS=\"x\"\n")),
            ("ARGS=\"--a\"\r\nARGS='--b \\\r\n --c'", Some("ARGS=\"--a\"\r\nARGS='--peer --b \\\r\n --c'")),
            ("ARGS=\"--peer\"\n", Some("ARGS=\"--peer\"\n")),
            ("ARGS=--a\n", None),
            ("OTHER_ARGS=\"\"\n", None),
        ] {
            assert_eq!(with_flags(old, "--peer").as_deref(), new);
        }
    }
}
