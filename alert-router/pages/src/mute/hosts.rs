//! The hosts and other things that the router has heard of, to offer them for maintenance and to
//! notice a typing error.

use std::collections::BTreeSet;

use gjallarhorn_daemon::names::short;
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_engine::{FiringGroup, Labels, WHOLE_HOUSE};
use gjallarhorn_text::host::is_same;

use super::name::is_name;
use crate::verdicts;
use crate::wall::prometheus::Prometheus;
use crate::wall::tiles::Kind;

/// How alike two names must be for one to be suggested, from 0 to 1.
const MIN_SIMILARITY: f64 = 0.7;
/// The first word of the messages about the gateway, the internet and DNS.
const NETWORK: &str = "home";

/// The names that a maintenance can have.
#[derive(Clone, Debug, Default)]
pub(crate) struct Hosts {
    /// The hosts that Prometheus scrapes, and those with an alert.
    pub names: BTreeSet<String>,
    /// The backups, websites, UPS and clusters of Prometheus, and what else has an alert.
    pub others: BTreeSet<String>,
    /// Whether Prometheus has named any. Otherwise healthy hosts are missing.
    is_complete: bool,
}

impl Hosts {
    /// Asks Prometheus and the engine.
    pub(crate) async fn known(shared: &Shared, prometheus: Option<&Prometheus>) -> Hosts {
        let mut known = Hosts::default();
        if let Some(prometheus) = prometheus {
            let (numbers, details) = prometheus.everything().await;
            for tile in numbers.tiles {
                known.names.extend(tile.machine().map(str::to_owned));
                if matches!(tile.kind, Kind::Backup | Kind::Cluster) {
                    known.others.insert(tile.name);
                }
            }
            for (kind, name, _) in &details.supply.subjects {
                let (label, name) = match kind {
                    verdicts::Kind::Network => ("name", NETWORK),
                    verdicts::Kind::Ups => ("ups", name.as_str()),
                    _ => ("target", name.as_str()),
                };
                known.add(&Labels::from([(label.to_owned(), name.to_owned())]));
            }
            for alert in &details.alerts {
                known.add(&alert.labels);
            }
        }
        known.is_complete = !known.names.is_empty();

        let engine = shared.engine();
        for group in engine.firing_groups() {
            for labels in engine.firing_labels(&group.id) {
                known.add(&labels);
            }
            known.names.extend(group.host);
        }
        known.names.retain(|name| is_name(name));
        known.others.retain(|name| is_name(name));
        known
    }

    fn add(&mut self, labels: &Labels) {
        self.others.extend(FiringGroup::other_names(labels));
    }

    /// Whether Prometheus has named the hosts, and nothing has this name.
    pub(crate) fn lacks(&self, wanted: &str) -> bool {
        let is_host = self.names.iter().any(|name| is_same(name, wanted));
        let is_other = self
            .others
            .iter()
            .any(|name| name.eq_ignore_ascii_case(wanted));
        self.is_complete && !is_host && !is_other && wanted != WHOLE_HOUSE
    }

    /// A sentence if nothing has this name, or if it is also that of a host.
    #[must_use]
    pub(crate) fn warning(&self, wanted: &str) -> Option<String> {
        let host = self.names.iter().find(|name| is_same(name, wanted));
        let mut others = self.others.iter();
        match (host, others.any(|name| name.eq_ignore_ascii_case(wanted))) {
            _ if wanted == WHOLE_HOUSE => None,
            (Some(host), true) => Some(format!(
                "{wanted} names a backup, website or other thing, and also the host {host}. The alerts of both are held."
            )),
            (None, false) => Some(self.unknown(wanted)),
            _ => None,
        }
    }

    fn unknown(&self, wanted: &str) -> String {
        let likeness = |name: &str| {
            strsim::jaro_winkler(&short(name).to_lowercase(), &short(wanted).to_lowercase())
        };
        let all = self.others.iter().chain(&self.names);
        let nearest = all.max_by(|one, other| likeness(one).total_cmp(&likeness(other)));

        let unknown = format!("Nothing is known as {wanted}.");
        match nearest.filter(|name| likeness(name) >= MIN_SIMILARITY) {
            Some(name) => format!("{unknown} Did you mean {name}?"),
            None if self.is_complete => {
                let some: Vec<&str> = self.names.iter().take(10).map(String::as_str).collect();
                format!("{unknown} Known hosts include {}.", some.join(", "))
            }
            None => format!(
                "The name {wanted} was not checked: the router has no list of hosts from Prometheus."
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typing_error_gets_the_nearest_name() {
        let hosts = Hosts {
            names: ["odin.home.arpa", "pi-2"].map(String::from).into(),
            others: ["wiki.example.org", "odin.home.arpa"]
                .map(String::from)
                .into(),
            is_complete: true,
        };
        assert_eq!(
            (hosts.warning("Odin"), hosts.warning("pi-2.lan")),
            (None, None)
        );
        assert_eq!(
            hosts.warning("oddin").unwrap(),
            "Nothing is known as oddin. Did you mean odin.home.arpa?"
        );
        assert_eq!(
            hosts.warning("pi").unwrap(),
            "Nothing is known as pi. Did you mean pi-2?"
        );
        assert_eq!(hosts.warning("wiki.example.org"), None);
        assert!(
            hosts
                .warning("wiki")
                .unwrap()
                .ends_with("mean wiki.example.org?")
        );
        assert!(
            hosts
                .warning("odin.home.arpa")
                .unwrap()
                .contains("also the host")
        );
        assert!(
            hosts
                .warning("nas")
                .unwrap()
                .ends_with("include odin.home.arpa, pi-2.")
        );
        assert!(
            Hosts::default()
                .warning("nas")
                .unwrap()
                .contains("was not checked")
        );
    }
}
