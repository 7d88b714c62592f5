//! `discover house`: proposes the section of the configuration.

use std::fmt::Write as _;
use std::path::Path;

use gjallarhorn_host::root::Root;
use gjallarhorn_service::text::listed;

use crate::config::{Config, NUT_PORT, Network};
use crate::source::{network, ups};

/// The lines of the section `house:` for what this host has and `config` does not name; empty if
/// there is nothing. Blocks for a few seconds at most.
#[must_use]
pub(crate) fn section(config: &Config, root: &Path) -> String {
    let mut lines = String::new();
    let upses = ups::names("localhost", NUT_PORT).unwrap_or_default();
    if config.ups.is_empty() && !upses.is_empty() {
        let _ = writeln!(
            lines,
            "  # Reported by the UPS server (NUT) of this host.\n  ups: [{}]",
            upses.join(", ")
        );
    }
    let gateway = network::gateway(&Root::new(root))
        .ok()
        .flatten()
        .filter(|_| config.network.is_none());
    if let Some(gateway) = gateway {
        let internet: Vec<String> = Network::default()
            .internet
            .iter()
            .map(ToString::to_string)
            .collect();
        let internet = listed(internet.iter().map(String::as_str));
        let _ = writeln!(
            lines,
            "  # Probes the gateway ({gateway}), the internet ({internet}) and the DNS servers of this host."
        );
        lines.push_str("  network: {}\n");
    }
    if lines.is_empty() {
        lines
    } else {
        format!("house:\n{lines}")
    }
}

/// What `discover house` prints: the section, with a line for websites, which nobody can guess.
#[must_use]
pub(crate) fn text(config: &Config, root: &Path) -> String {
    let section = section(config, root);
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
