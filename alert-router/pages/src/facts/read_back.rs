//! How many claims and datasets were read back lately, for the wall and the weekly report.

use std::collections::BTreeMap;

use gjallarhorn_daemon::api::prometheus::Series;
use gjallarhorn_daemon::names::without_port;
use gjallarhorn_daemon::text::first_names;

/// A monthly scrub fits into 35 days.
pub(crate) const QUERY: &str = "backup_data_read_back_timestamp_seconds > bool time() - 35 * 86400";

/// The data that an exporter knows.
#[derive(Clone, Debug, Default)]
pub(crate) struct Share {
    read: usize,
    /// The names of the others, sorted.
    pub(crate) unread: Vec<String>,
}

impl Share {
    /// By host, from the response to [`QUERY`].
    pub(crate) fn of(response: &[Series]) -> BTreeMap<String, Share> {
        let mut shares: BTreeMap<String, Share> = BTreeMap::new();
        for Series { metric, value } in response {
            let Some((instance, name)) = metric.get("instance").zip(metric.get("data")) else {
                continue;
            };
            let share = shares.entry(without_port(instance).to_owned()).or_default();
            if value.1 == "1" {
                share.read += 1;
            } else {
                share.unread.push(name.clone());
            }
        }
        shares.values_mut().for_each(|share| share.unread.sort());
        shares
    }

    /// `9 of 12 read back`.
    pub(crate) fn count(&self) -> String {
        let all = self.read + self.unread.len();
        format!("{} of {all} read back", self.read)
    }

    /// `not home/photos, tank/vms and 1 more`, with at most so many names.
    pub(crate) fn others(&self, most: usize) -> Option<String> {
        if self.unread.is_empty() {
            return None;
        }
        let names = first_names(self.unread.iter().cloned(), most);
        Some(format!("not {names}"))
    }
}
