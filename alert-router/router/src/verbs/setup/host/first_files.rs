//! The short files with which a new Prometheus and a new Alertmanager start, in place of Debian's
//! long examples.

use std::path::Path;

use anyhow::Result;
use gjallarhorn_setup::disk;

use super::program::{ALERTMANAGER, PROMETHEUS};
use crate::alerts::SETTINGS;

const OF_PROMETHEUS: &str = "\
# Written by `gjallarhorn-router setup`, which keeps what you change here.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
  # As in Debian's file. Both machines of a pair need the same labels.
  external_labels: {monitor: example}
";
const OF_ALERTMANAGER: &str = "\
# Written by `gjallarhorn-router setup`, which keeps what you change here.
route:
  receiver: nobody
receivers:
  - name: nobody
";

/// Writes the file of a package that apt is about to install, unless an earlier installation has
/// left one.
pub(super) fn before_install(package: &str) -> Result<()> {
    let (path, text) = match package {
        _ if package == PROMETHEUS.package => ("/etc/prometheus/prometheus.yml", OF_PROMETHEUS),
        _ if package == ALERTMANAGER.package => {
            ("/etc/prometheus/alertmanager.yml", OF_ALERTMANAGER)
        }
        _ => return Ok(()),
    };
    if Path::new(path).exists() {
        return Ok(());
    }
    if package == PROMETHEUS.package {
        switch_on_host_rules()?;
    }
    disk::replace(Path::new(path), text, disk::PUBLIC)
}

/// A new Prometheus has no rules about hosts that ours could repeat. Settings that a person has
/// edited stay as they are.
fn switch_on_host_rules() -> Result<()> {
    const SHIPPED: &str = include_str!("../../../../../../deploy/debian/alerts.yaml");
    let text = disk::read(Path::new(SETTINGS))?.unwrap_or_default();
    // Until 0.3.0 the file came with the older name of the key.
    let text = text.replace("\n# house: ", "\n# other_exporters: ");
    // Until 0.5.0 it had another sentence about its examples.
    let text = text.replace(
        r##"To use an example, remove the "# " before it and before `alerts:`."##,
        "The manual has the examples below as a block that you can paste here.",
    );
    if text != SHIPPED {
        return Ok(());
    }
    disk::replace(
        Path::new(SETTINGS),
        &SHIPPED.replace("\n# other_exporters: ", "\nother_exporters: "),
        disk::PUBLIC,
    )
}

/// Whether a text is one of these, with no line of a person.
pub(super) fn is_one(text: &str) -> bool {
    [OF_PROMETHEUS, OF_ALERTMANAGER].contains(&text)
}
