//! The last reading of each source, for checks that compare several sources and for `explain`.

use std::sync::Arc;

use gjallarhorn_service::Timestamp;

use super::{KERNEL, NAMES, RESTORERS, SWAP_WATCH};
use crate::activations::ActivationCounter;
use crate::observe::{Causes, HostState};
use crate::parse::swaps::Swaps;
use crate::source::kernel::Kernel;
use crate::source::names::Names;
use crate::source::restorers::Finding;

/// The last reading of each source.
#[derive(Clone, Default)]
pub(crate) struct Readings {
    pub(crate) swaps: Option<Reading<Swaps>>,
    pub(crate) activations: ActivationCounter,
    pub(crate) kernel: Option<Reading<Kernel>>,
    pub(crate) names: Option<Reading<Names>>,
    pub(crate) restorers: Option<Reading<Restorers>>,
    /// Whether the host is a Kubernetes node. This rarely changes, so it does not expire.
    pub(crate) is_node: Option<bool>,
}

/// A value and the time at which it was read.
pub(crate) struct Reading<T> {
    pub(crate) taken: Timestamp,
    pub(crate) value: Arc<T>,
}

/// The result of checking what turns swap on at boot.
pub(crate) struct Restorers {
    pub(crate) findings: Vec<Finding>,
    pub(crate) causes: Causes,
}

impl<T> Reading<T> {
    pub(super) fn new(taken: Timestamp, value: T) -> Reading<T> {
        Reading {
            taken,
            value: Arc::new(value),
        }
    }
}

impl<T> Clone for Reading<T> {
    fn clone(&self) -> Self {
        Reading {
            taken: self.taken,
            value: Arc::clone(&self.value),
        }
    }
}

impl Readings {
    /// The readings for which `is_current` returns true, given their source and time.
    pub(super) fn current(&self, is_current: impl Fn(&str, Timestamp) -> bool) -> Readings {
        fn keep<T>(
            reading: &Option<Reading<T>>,
            is_current: impl Fn(Timestamp) -> bool,
        ) -> Option<Reading<T>> {
            reading
                .as_ref()
                .filter(|reading| is_current(reading.taken))
                .cloned()
        }
        Readings {
            swaps: keep(&self.swaps, |taken| is_current(SWAP_WATCH, taken)),
            kernel: keep(&self.kernel, |taken| is_current(KERNEL, taken)),
            names: keep(&self.names, |taken| is_current(NAMES, taken)),
            restorers: keep(&self.restorers, |taken| is_current(RESTORERS, taken)),
            ..self.clone()
        }
    }

    /// The time of the oldest reading, except that of the swap devices.
    pub(super) fn oldest(&self) -> Option<Timestamp> {
        let taken = [
            self.kernel.as_ref().map(|reading| reading.taken),
            self.names.as_ref().map(|reading| reading.taken),
            self.restorers.as_ref().map(|reading| reading.taken),
        ];
        taken
            .into_iter()
            .flatten()
            .min_by_key(|taken| taken.monotonic)
    }

    /// The values for the checks.
    pub(crate) fn seen(&self, expected_page_size: Option<u64>) -> HostState<'_> {
        let kernel = self.kernel.as_ref().map(|reading| reading.value.as_ref());
        let names = self.names.as_ref().map(|reading| reading.value.as_ref());
        HostState {
            swaps: self.swaps.as_ref().map(|reading| reading.value.as_ref()),
            causes: self.restorers.as_ref().map(|reading| &reading.value.causes),
            hostname: kernel.and_then(|kernel| kernel.hostname.as_deref().ok()),
            etc_hostname: names.and_then(|names| names.file.as_deref().ok()),
            node: names.and_then(|names| names.node.as_ref().ok()?.as_ref()),
            is_node: self.is_node,
            memory_cgroup: kernel.and_then(|kernel| kernel.memory_cgroup.as_ref().ok().copied()),
            page_size: kernel.and_then(|kernel| Some(kernel.auxv.as_ref().ok()?.page_size)),
            expected_page_size,
            is_64bit: kernel.and_then(|kernel| kernel.is_64bit),
            boot_time: kernel.and_then(|kernel| kernel.boot_time.as_ref().ok().copied()),
            machine_id_hash: names.and_then(|names| names.machine_id.as_deref().ok()),
        }
    }
}
