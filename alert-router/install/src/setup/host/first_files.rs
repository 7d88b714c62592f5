//! The short files with which a new Prometheus and a new Alertmanager start, in place of Debian's
//! long examples.

use std::path::Path;

use anyhow::Result;
use gjallarhorn_setup::disk;

use super::program::{ALERTMANAGER, PROMETHEUS};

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
    disk::replace(Path::new(path), text, disk::PUBLIC)
}

/// Whether a text is one of these, with no line of a person.
pub(super) fn is_one(text: &str) -> bool {
    [OF_PROMETHEUS, OF_ALERTMANAGER].contains(&text)
}
