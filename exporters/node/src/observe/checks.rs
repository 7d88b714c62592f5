//! Evaluates the checks of a host.

use crate::labels::Check;
use crate::parse::names;
use crate::parse::swaps::Swaps;
use crate::source::names::Node;

use super::Causes;

/// The values that were read from the host; `None` is unknown.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct HostState<'a> {
    /// Which swap is on.
    pub swaps: Option<&'a Swaps>,
    /// What turns swap on at boot.
    pub causes: Option<&'a Causes>,
    /// The kernel's hostname.
    pub hostname: Option<&'a str>,
    /// The name in `/etc/hostname`.
    pub etc_hostname: Option<&'a str>,
    /// Where the name of the Kubernetes node comes from; also `None` if the host is not a node.
    pub node: Option<&'a Node>,
    /// Whether the host is a Kubernetes node.
    pub is_node: Option<bool>,
    /// Whether memory of control groups can be limited.
    pub memory_cgroup: Option<bool>,
    /// Bytes of a page of memory.
    pub page_size: Option<u64>,
    /// The configured size of a page.
    pub expected_page_size: Option<u64>,
    /// Whether the kernel is a 64-bit one.
    pub is_64bit: Option<bool>,
    /// Seconds since 1970 at which the kernel started.
    pub boot_time: Option<u64>,
    /// The short hash of the machine-id.
    pub machine_id_hash: Option<&'a str>,
}

impl HostState<'_> {
    /// The name of the Kubernetes node.
    #[must_use]
    pub(crate) fn node_name(&self) -> Option<String> {
        match self.node? {
            Node::Configured(name)
            | Node::Overridden(name)
            | Node::Joined(name)
            | Node::Intended(name) => Some(name.clone()),
            Node::Hostname => self.host_name().map(str::to_lowercase),
        }
    }

    /// The name of the host: that of the kernel, or the one in `/etc/hostname` if that is unknown.
    #[must_use]
    pub(crate) fn host_name(&self) -> Option<&str> {
        self.hostname.or(self.etc_hostname)
    }
}

/// The result of every check, in the order of [`Check`].
#[must_use]
pub(crate) fn evaluate(seen: &HostState<'_>) -> Vec<(Check, Option<bool>)> {
    Check::ALL
        .iter()
        .map(|check| (*check, outcome(*check, seen)))
        .collect()
}

fn outcome(check: Check, seen: &HostState<'_>) -> Option<bool> {
    match check {
        // Swap is only a problem on Kubernetes nodes.
        Check::SwapOff | Check::SwapStaysOff if seen.is_node != Some(true) => None,
        Check::SwapOff => seen.swaps.map(Swaps::is_off),
        Check::SwapStaysOff => seen.causes.and_then(stays_off),
        Check::HostnameFile => Some(seen.hostname? == seen.etc_hostname?),
        // The name of the host does not matter to a kubelet that has another one on purpose.
        Check::HostnameNode if matches!(seen.node, Some(Node::Intended(_))) => Some(true),
        Check::HostnameValid if let Some(Node::Intended(name)) = seen.node => {
            Some(names::problem(name).is_none())
        }
        Check::HostnameNode => Some(seen.host_name()? == seen.node_name()?),
        Check::HostnameValid => seen.host_name().map(|name| names::problem(name).is_none()),
        Check::CgroupMemory => seen.memory_cgroup,
        Check::PageSizeExpected => Some(seen.page_size? == seen.expected_page_size?),
        Check::Kernel64bit => seen.is_64bit,
    }
}

/// One cause is enough to know that swap will be on. That it stays off is only known if all
/// possible causes could be checked.
fn stays_off(causes: &Causes) -> Option<bool> {
    match (causes.found.is_empty(), causes.complete) {
        (false, _) => Some(false),
        (true, true) => Some(true),
        (true, false) => None,
    }
}
