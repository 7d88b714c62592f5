//! What is known of Prometheus and Alertmanager before they are found.

use crate::stack::system::{ALERTMANAGER_UNITS, PROMETHEUS_UNITS};

/// What differs between the two.
#[derive(Debug)]
pub(super) struct Program {
    pub(super) name: &'static str,
    /// The names of its service, Debian's first.
    pub(super) units: &'static [&'static str],
    pub(super) package: &'static str,
    pub(super) port: u16,
    /// How its metrics, its file and its keys in `router.yaml` begin.
    pub(super) prefix: &'static str,
    /// The command that checks its file.
    pub(super) check: &'static [&'static str],
}

pub(super) static PROMETHEUS: Program = Program {
    name: "Prometheus",
    units: PROMETHEUS_UNITS,
    package: "prometheus",
    port: 9090,
    prefix: "prometheus",
    check: &["promtool", "check", "config"],
};

pub(super) static ALERTMANAGER: Program = Program {
    name: "Alertmanager",
    units: ALERTMANAGER_UNITS,
    package: "prometheus-alertmanager",
    port: 9093,
    prefix: "alertmanager",
    check: &["amtool", "check-config"],
};
