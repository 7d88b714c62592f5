//! Whom Alertmanager notifies by itself.

use std::collections::BTreeSet;

use super::answer::USUAL_RECEIVER;

/// A part of the name of the receiver for RouterDown. The operator puts more before it.
pub(crate) const WITHOUT_ROUTER: &str = "without-router";

/// The receivers that send something.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Receivers {
    /// Those of the owner.
    pub own: BTreeSet<String>,
    /// Whether ours for RouterDown is there.
    pub has_router_down: bool,
}

impl Receivers {
    /// Reads the configuration as Alertmanager prints it, which leaves empty lists out.
    pub fn of(configuration: &str) -> Receivers {
        let (mut receivers, mut name) = (Receivers::default(), "");
        for line in configuration.lines() {
            if let Some(next) = line.strip_prefix("- name: ") {
                name = next.trim_matches(['"', '\'']);
            } else if !line.ends_with("_configs:") {
                continue;
            } else if name.contains(WITHOUT_ROUTER) {
                receivers.has_router_down = true;
            } else if !name.to_lowercase().contains(USUAL_RECEIVER) {
                receivers.own.insert(name.to_owned());
            }
        }
        receivers
    }
}
