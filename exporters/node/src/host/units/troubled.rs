//! The units that have failed or were restarted lately. systemd forgets that at a boot, and only
//! these units are asked whether they have recovered.

use std::collections::BTreeMap;
use std::path::Path;

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::state::StateFile;

use super::Unit;

/// A unit is forgotten when it has had no trouble for so many seconds. The alerts outlast an outage
/// of Prometheus of the same length.
const REMEMBERED: u64 = 86_400;

/// By name, since when it has had no trouble, in seconds since 1970. `None` while it has.
type Names = BTreeMap<String, Option<u64>>;

pub(in crate::host) struct Troubled {
    file: StateFile,
    names: Names,
}

impl Troubled {
    /// Without its file, no unit is seen to recover until it fails again.
    pub(in crate::host) fn load(state: &Path) -> Troubled {
        let file = StateFile::new(state, "units.yaml", 1);
        let names = file.load_or_default("failed units").unwrap_or_default();
        Troubled { file, names }
    }

    pub(super) fn names(&self) -> Vec<&str> {
        self.names.keys().map(String::as_str).collect()
    }

    /// Takes over a reading. The file is written only when a unit's trouble begins or ends.
    pub(super) fn update(&mut self, units: &[Unit], now: u64) {
        let mut names = Names::new();
        for (name, since) in &self.names {
            let since = since.unwrap_or(now);
            if now.saturating_sub(since) < REMEMBERED {
                names.insert(name.clone(), Some(since));
            }
        }
        for unit in units {
            let is_attempt = unit.state == "activating" && self.names.contains_key(&unit.name);
            if unit.state == "failed" || unit.restarts > 0 || is_attempt {
                names.insert(unit.name.clone(), None);
            }
        }

        if names != self.names
            && let Err(failure) = self.file.store(&names)
        {
            tracing::warn!(
                error = chain(&failure),
                "cannot store which units have failed"
            );
        }
        self.names = names;
    }
}
