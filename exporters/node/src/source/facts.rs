//! Operating system, memory and temperature of this machine, for the first line of `explain node`.
//!
//! They come from the crate sysinfo, which always reads below `/` and has no limits or timeouts. So
//! they are only read for `explain`, on its own thread, and not used for metrics.

use gjallarhorn_host::root::Root;
use sysinfo::{Components, MemoryRefreshKind, RefreshKind, System};

/// Plausible temperatures. Other values mean that a sensor has no reading.
const PLAUSIBLE: std::ops::RangeInclusive<f32> = 1.0..=150.0;

/// Facts about this machine.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Facts {
    /// `Debian GNU/Linux 12`.
    pub system: String,
    /// `6.1.0-45-amd64`.
    pub kernel: String,
    /// Bytes of memory.
    pub memory: Option<u64>,
    /// The warmest sensor and its temperature in °C.
    pub warmest: Option<(String, f32)>,
}

/// The facts about this machine; `None` for a recording or in a container.
#[must_use]
pub(crate) fn facts(root: &Root) -> Option<Facts> {
    if !root.is_own() || root.is_of_host().is_err() {
        return None;
    }
    let words = [System::name().ok(), System::os_version().ok()];
    Some(Facts {
        system: words.into_iter().flatten().collect::<Vec<_>>().join(" "),
        kernel: System::kernel_version().unwrap_or_default(),
        memory: memory(),
        warmest: warmest(),
    })
}

fn memory() -> Option<u64> {
    let memory = MemoryRefreshKind::nothing().with_ram();
    let system = System::new_with_specifics(RefreshKind::nothing().with_memory(memory)).ok()?;
    Some(system.total_memory()).filter(|bytes| *bytes > 0)
}

fn warmest() -> Option<(String, f32)> {
    let sensors = Components::new_with_refreshed_list().ok()?;
    let temperatures = sensors
        .iter()
        .filter_map(|one| Some((one.label().to_owned(), one.temperature()?)));
    temperatures
        .filter(|(_, celsius)| PLAUSIBLE.contains(celsius))
        .max_by(|(_, one), (_, other)| one.total_cmp(other))
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::tests::recorded;

    #[test]
    fn of_a_recording_there_are_none() {
        assert_eq!(facts(&Root::new(&recorded("ubuntu"))), None);
    }

    #[test]
    fn of_this_machine_there_are_unless_it_is_a_container() {
        let root = Root::new(Path::new("/"));
        let facts = facts(&root);
        assert_eq!(facts.is_some(), root.is_of_host().is_ok());
        assert!(facts.is_none_or(|facts| !facts.kernel.is_empty() && facts.memory.is_some()));
    }
}
