//! The nodes that an alert is about, for a maintenance and for inhibit rules.

use gjallarhorn_text::host::short;
use std::time::Duration;

use super::TrackedAlert;
use crate::labels::affected_object::host;
use crate::traits::{self, AlertKind};

/// More nodes than an alert of a small cluster names.
const MAX_NODES: usize = 16;

/// The hosts whose absence explains an alert: those in its annotation `nodes`, or else its own.
pub(crate) fn of(alert: &TrackedAlert) -> Vec<String> {
    match alert.annotations.get("nodes") {
        Some(nodes) if !nodes.is_empty() => nodes.split_whitespace().map(str::to_owned).collect(),
        _ => Vec::from_iter(host(&alert.labels)),
    }
}

/// The same in a form on which all reporters agree: `Odin.home.arpa` is `odin`.
pub(crate) fn short_names(alert: &TrackedAlert) -> Vec<String> {
    of(alert)
        .iter()
        .take(MAX_NODES)
        .map(|name| short(name).to_ascii_lowercase())
        .collect()
}

/// Whether an alert says that its host does not answer.
pub(crate) fn is_host_down(alert: &TrackedAlert) -> bool {
    AlertKind::HostDown.fits(&alert.labels)
}

/// By how much an alert may fire before the one that says best what is wrong. One about a node
/// comes within 15 minutes.
pub(crate) fn head_start(alert: &TrackedAlert) -> Duration {
    traits::wait_for_cause(&alert.labels, || of(alert).len() > 1).unwrap_or_default()
}
