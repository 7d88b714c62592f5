//! `discover house`: proposes the section of the configuration.

use std::path::Path;

use gjallarhorn_host::root::Root;
use gjallarhorn_service::text::listed;

use crate::config::{Config, NUT_PORT, Network};
use crate::source::{network, ups};

/// The lines below `house:` for the UPS of this host; empty if it has none, or `config` names one.
/// Blocks for a few seconds at most.
pub(crate) fn ups_lines(config: &Config) -> String {
    let upses = ups::names("localhost", NUT_PORT).unwrap_or_default();
    if upses.is_empty() || !config.ups.is_empty() {
        return String::new();
    }
    format!(
        "  # Reported by the UPS server (NUT) of this host.\n  ups: [{}]\n",
        upses.join(", ")
    )
}

/// The lines below `house:` for the network; empty without a gateway, or if `config` has them.
pub(crate) fn network_lines(config: &Config, root: &Path) -> String {
    let gateway = network::gateway(&Root::new(root)).ok().flatten();
    let Some(gateway) = gateway.filter(|_| config.network.is_none()) else {
        return String::new();
    };

    let internet: Vec<String> = Network::default()
        .internet
        .iter()
        .map(ToString::to_string)
        .collect();
    let internet = listed(internet.iter().map(String::as_str));
    format!(
        "  # Probes the gateway ({gateway}), the internet ({internet}) and the DNS servers of this host.\n  network: {{}}\n"
    )
}

/// The section `house:` with these lines; empty if there are none.
pub(crate) fn section(lines: &str) -> String {
    if lines.is_empty() {
        return String::new();
    }
    format!("house:\n{lines}")
}

/// What `discover house` prints: the section, with a line for websites, which nobody can guess.
#[must_use]
pub(crate) fn text(config: &Config, root: &Path) -> String {
    let section = section(&(ups_lines(config) + &network_lines(config, root)));
    let websites = "  # Your websites, such as https://cloud.example.org\n  # websites: []\n";
    match (section.is_empty(), config.websites.is_empty()) {
        (true, true) => {
            format!("# Nothing else was found. To watch your websites as well:\nhouse:\n{websites}")
        }
        (true, false) => "# Everything that was found is watched already.\n".to_owned(),
        (false, true) => {
            format!("# Not watched yet. One host of the house is enough.\n{section}{websites}")
        }
        (false, false) => format!("# Not watched yet. One host of the house is enough.\n{section}"),
    }
}
