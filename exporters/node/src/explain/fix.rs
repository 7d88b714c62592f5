//! What corrects the problems in `explain node`. The runbooks in `rules/runbooks` have the steps.

use crate::labels::Restorer;

/// If the name of the node cannot be read.
pub(super) const NODE_NAME: &str = "Let the service read the files of MicroK8s: sudo gjallarhorn-exporter setup\n    \
                                    Or name the node in the configuration (node: node-name: NAME).";

/// If the kernel has no memory control groups.
pub(super) const CGROUPS: &str = "Follow \"Change the kernel's command line\" in docs/procedures/hosts.md. \
                                  On a Raspberry Pi add these words, elsewhere remove cgroup_disable=memory:\n    \
                                  cgroup_enable=memory cgroup_memory=1";

/// The usual name of a restorer.
pub(super) fn name(by: Restorer) -> &'static str {
    match by {
        Restorer::DphysSwapfile => "dphys-swapfile",
        Restorer::RpiSwap => "rpi-swap",
        Restorer::ZramConfig => "zram-config",
        Restorer::ZramTools => "zram-tools",
        Restorer::ZramGenerator => "zram-generator",
        Restorer::Fstab => "fstab",
        Restorer::SwapUnit => "a swap unit",
        Restorer::GptAuto => "systemd-gpt-auto-generator",
        Restorer::Swapspace => "swapspace",
        Restorer::Service => "a service of this host",
    }
}

/// Where the commands are that turn swap off and keep it off.
pub(super) fn steps(by: Restorer) -> String {
    // No command: without swap the node can run out of memory, and the page checks that first.
    format!(
        "follow \"{}\" in the runbook NodeSwapOn, or in docs/procedures/hosts.md",
        by.word()
    )
}
