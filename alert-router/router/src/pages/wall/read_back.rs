//! When each backup was last read back. It is a line on its tile, and does not change its colour.

use std::collections::BTreeMap;

use super::tile::{Kind, Tile};
use crate::api::prometheus::Series;

/// Of the items with a schedule, the one that has waited longest.
pub(super) const QUERY: &str = "min by (instance, target) (backup_read_back_timestamp_seconds \
                                and on (job, instance, target, item) backup_expected_interval_seconds)";

/// Seconds since then, by the name and the host of a tile. Infinite for never.
#[derive(Clone, Debug, Default)]
pub(super) struct ReadBack(BTreeMap<(String, String), f64>);

impl ReadBack {
    /// From the response to [`QUERY`].
    pub(super) fn of(response: &[Series]) -> ReadBack {
        let age = |Series {
                       metric,
                       value: (now, time),
                   }: &Series| {
            let time: f64 = time.parse().ok()?;
            Some((
                Kind::Backup.place(metric)?,
                if time > 0.0 {
                    (now - time).max(0.0)
                } else {
                    f64::INFINITY
                },
            ))
        };
        ReadBack(response.iter().filter_map(age).collect())
    }

    pub(super) fn age(&self, tile: &Tile) -> Option<f64> {
        self.0
            .get(&(tile.name.clone(), tile.host.clone()))
            .copied()
            .filter(|_| tile.kind == Kind::Backup)
    }
}
