//! The metrics of the node role: name, help, type, unit and labels of every metric.
//!
//! If a check does not apply or its source could not be read, there is no sample; it is never
//! written as 0 or 1. `gjallarhorn_source_state{role="node"}` shows which source failed and why.

use gjallarhorn_metrics::families;

use crate::labels::{Check, Kind, Restorer};

/// The possible causes of a swap device, and [`UNKNOWN`].
const BROUGHT_BY: &[&str] = &const {
    let mut words = [UNKNOWN; Restorer::WORDS.len() + 1];
    let mut at = 0;
    while at < Restorer::WORDS.len() {
        words[at] = Restorer::WORDS[at];
        at += 1;
    }
    words
};

/// The swap device was turned on by hand, or by something that is not known here.
pub(crate) const UNKNOWN: &str = "unknown";

families! {
    /// 1 if the host passes the check, 0 if not. No sample if the check does not apply, is ignored
    /// in the configuration, or its source could not be read.
    pub OK = gauge "node_conformity_ok" None [check: Check::WORDS];
    /// Values of the checks: the kernel's hostname, the one in /etc/hostname, the name of the
    /// Kubernetes node, the size of a memory page, and a hash of the machine-id to find cloned
    /// systems. An empty value is unknown.
    pub INFO = gauge "node_conformity_info" None [hostname, etc_hostname, node, page_size, machine_id_hash];
    /// When the kernel started, by the clock of the host.
    pub BOOT_TIMESTAMP = gauge "node_conformity_boot_timestamp_seconds" Seconds [];

    /// Size of a swap device that is on. No series while none is.
    pub SWAP_SIZE_BYTES = gauge "node_conformity_swap_size_bytes" Bytes [device, kind: Kind::WORDS];
    /// Used part of a swap device that is on.
    pub SWAP_USED_BYTES = gauge "node_conformity_swap_used_bytes" Bytes [device, kind: Kind::WORDS];
    /// 1 for each swap device that is on, with what turned it on; `unknown` if no cause was found.
    /// No series if the causes could not be read.
    pub SWAP_DEVICE_INFO = gauge "node_conformity_swap_device_info" None [device, kind: Kind::WORDS, by: BROUGHT_BY];
    /// How often swap was turned on since the exporter started: from no device to at least one.
    pub SWAP_ACTIVATIONS = counter "node_conformity_swap_activations_total" None [];
    /// 1 for each cause that turns swap on at the next boot, with its configuration file and the
    /// device; the device is empty if it is unknown.
    pub SWAP_AT_BOOT = gauge "node_conformity_swap_at_boot" None [by: Restorer::WORDS, device, file];
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_is_good() {
        let findings = gjallarhorn_metrics::lint::tables(&[TABLE]);
        assert!(
            findings.is_empty(),
            "{}",
            findings
                .iter()
                .map(|finding| format!("{finding}\n"))
                .collect::<String>()
        );
    }

    #[test]
    fn every_restorer_can_be_the_cause_of_a_device() {
        assert!(Restorer::WORDS.iter().all(|word| BROUGHT_BY.contains(word)));
        assert_eq!(BROUGHT_BY.last(), Some(&UNKNOWN));
    }
}
