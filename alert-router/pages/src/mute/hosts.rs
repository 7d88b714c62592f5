//! The hosts that the router has heard of, to offer them for maintenance and to notice a typing
//! error.

use std::collections::BTreeSet;

use gjallarhorn_daemon::names::{is_host, short};
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_text::host::is_same;

use crate::wall::prometheus::Prometheus;

/// How alike two names must be for one to be suggested, from 0 to 1.
const MIN_SIMILARITY: f64 = 0.7;

/// The names of hosts.
#[derive(Clone, Debug, Default)]
pub(crate) struct Hosts {
    /// Those that Prometheus scrapes, and those with an alert.
    pub names: BTreeSet<String>,
    /// Whether Prometheus has named any. Otherwise healthy hosts are missing.
    is_complete: bool,
}

impl Hosts {
    /// Asks Prometheus and the engine.
    pub(crate) async fn known(shared: &Shared, prometheus: Option<&Prometheus>) -> Hosts {
        let mut names = BTreeSet::new();
        if let Some(prometheus) = prometheus {
            names.extend(
                prometheus
                    .numbers()
                    .await
                    .tiles
                    .iter()
                    .filter_map(|tile| tile.machine().map(str::to_owned)),
            );
        }
        let is_complete = !names.is_empty();
        names.extend(
            shared
                .engine()
                .firing_groups()
                .into_iter()
                .filter_map(|group| group.host),
        );
        names.retain(|name| is_host(name));
        Hosts { names, is_complete }
    }

    /// A sentence if `host` is not among them.
    #[must_use]
    pub(crate) fn warning(&self, host: &str) -> Option<String> {
        if self.names.iter().any(|name| is_same(name, host)) {
            return None;
        }
        let likeness = |name: &str| {
            strsim::jaro_winkler(&short(name).to_lowercase(), &short(host).to_lowercase())
        };
        let nearest = self
            .names
            .iter()
            .max_by(|one, other| likeness(one).total_cmp(&likeness(other)));
        Some(
            match nearest.filter(|name| likeness(name) >= MIN_SIMILARITY) {
                Some(name) => format!("No host is known as {host}. Did you mean {name}?"),
                None if self.is_complete => {
                    let some: Vec<&str> = self.names.iter().take(10).map(String::as_str).collect();
                    format!(
                        "No host is known as {host}. Known hosts include {}.",
                        some.join(", ")
                    )
                }
                None => format!(
                    "The name {host} was not checked: the router has no list of hosts from Prometheus."
                ),
            },
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typing_error_gets_the_nearest_name() {
        let hosts = Hosts {
            names: ["odin.home.arpa", "pi-2"].map(String::from).into(),
            is_complete: true,
        };
        assert_eq!(
            (hosts.warning("Odin"), hosts.warning("pi-2.lan")),
            (None, None)
        );
        assert_eq!(
            hosts.warning("oddin").unwrap(),
            "No host is known as oddin. Did you mean odin.home.arpa?"
        );
        assert_eq!(
            hosts.warning("pi").unwrap(),
            "No host is known as pi. Did you mean pi-2?"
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
