//! Which datasets could be used, kept over a reboot.
//!
//! The kernel never unmounts a dataset or unloads a key by itself. So a dataset that is closed
//! while the machine runs was closed on purpose, and is forgotten. One that was still usable when
//! the machine went down, and has not been since, is missed.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gjallarhorn_service::Timestamp;
use serde::{Deserialize, Serialize};

use super::model::{Dataset, Reason, Usability};

/// The layout of the state file.
pub(super) const VERSION: u32 = 1;

/// A shutdown unmounts datasets and exports pools while the exporter may still run. What stays
/// closed for longer was no shutdown.
const SHUTDOWN: Duration = Duration::from_secs(600);

/// What is stored, by the name of the pool.
pub(super) type Stored = BTreeMap<String, Pool>;

/// The guids of the datasets of a pool.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) struct Pool {
    /// The boot in which it was last listed.
    boot: String,
    /// Those that could be used in that boot.
    usable: BTreeSet<u64>,
    /// Those that could be used in an earlier boot, and not since.
    usable_before: BTreeSet<u64>,
}

/// What is remembered of all pools.
#[derive(Debug)]
pub(super) struct Memory {
    pools: Stored,
    /// Since when each dataset of `usable` has been closed, by pool and guid.
    closed: BTreeMap<String, BTreeMap<u64, Timestamp>>,
    /// Since when each pool that was listed in this boot has been away.
    away: BTreeMap<String, Timestamp>,
    is_changed: bool,
}

impl Memory {
    pub(super) fn new(pools: Stored) -> Memory {
        Memory {
            pools,
            closed: BTreeMap::new(),
            away: BTreeMap::new(),
            is_changed: false,
        }
    }

    /// Notes a complete listing of a pool. Returns the datasets that could be used before this
    /// boot, and not since.
    pub(super) fn update<'a>(
        &mut self,
        pool: &str,
        datasets: &'a [Dataset],
        boot: &str,
        now: Timestamp,
    ) -> Vec<(&'a Dataset, Reason)> {
        let old = self.pools.remove(pool).unwrap_or_default();
        let was_closed = self.closed.remove(pool).unwrap_or_default();
        let mut new = Pool {
            boot: boot.to_owned(),
            ..Pool::default()
        };
        let (mut missed, mut closed) = (Vec::new(), BTreeMap::new());
        for (dataset, guid) in datasets
            .iter()
            .filter_map(|one| Some((one, one.properties.guid?)))
        {
            let in_this_boot = old.boot == boot && old.usable.contains(&guid);
            let before =
                !in_this_boot && (old.usable.contains(&guid) || old.usable_before.contains(&guid));
            match dataset.usability() {
                Usability::Usable => drop(new.usable.insert(guid)),
                Usability::Not(_) | Usability::Unknown if in_this_boot => {
                    let since = was_closed.get(&guid).copied().unwrap_or(now);
                    if now.since(since) < SHUTDOWN {
                        new.usable.insert(guid);
                        closed.insert(guid, since);
                    }
                }
                Usability::Not(reason) if before => {
                    new.usable_before.insert(guid);
                    missed.push((dataset, reason));
                }
                Usability::Unknown if before => drop(new.usable_before.insert(guid)),
                _ => {}
            }
        }
        self.is_changed |= new != old;
        self.pools.insert(pool.to_owned(), new);
        self.closed.insert(pool.to_owned(), closed);
        missed
    }

    /// Notes which pools are imported. One that was listed in this boot and stays away was exported
    /// on purpose, and is forgotten.
    pub(super) fn present(&mut self, present: &BTreeSet<String>, boot: &str, now: Timestamp) {
        let gone = self
            .pools
            .iter()
            .filter(|(name, pool)| pool.boot == boot && !present.contains(*name));
        self.away = gone
            .map(|(name, _)| (name.clone(), self.away.get(name).copied().unwrap_or(now)))
            .collect();
        for (name, _) in self
            .away
            .iter()
            .filter(|(_, since)| now.since(**since) >= SHUTDOWN)
        {
            self.pools.remove(name);
            self.closed.remove(name);
            self.is_changed = true;
        }
    }

    /// Hands what is remembered to `store` if it has changed since that last succeeded.
    pub(super) fn store<E>(
        &mut self,
        store: impl FnOnce(&Stored) -> Result<(), E>,
    ) -> Result<(), E> {
        if self.is_changed {
            store(&self.pools)?;
            self.is_changed = false;
        }
        Ok(())
    }
}
