//! Pure: what reading back has shown of some data over time.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::holdings::Holder;
use super::matching::Matches;
use crate::model::coverage::Reason;

/// Fewer bytes are not missed.
const SMALL: u64 = 1 << 20;

/// By target. Times are seconds since 1970.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub(super) struct Proven {
    /// When its copy was last read, and was intact.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    read_back: BTreeMap<String, i64>,
    /// The time of the last snapshot that lacked nothing of it, and its bytes there.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    whole: BTreeMap<String, (i64, u64)>,
}

impl Proven {
    /// Takes over what was found. A copy that has lost most of its bytes becomes a doubt.
    pub(super) fn update(&mut self, found: &mut Matches<'_>, holders: &BTreeMap<String, Holder>) {
        self.whole
            .retain(|target, (time, _)| holders.get(target).is_some_and(|one| !one.accepts(*time)));
        for (target, checked) in found.checked.clone() {
            let Some((time, bytes)) = checked.copy.zip(checked.bytes) else {
                continue;
            };
            let before = self.whole.get(target).map_or(0, |(_, bytes)| *bytes);
            // If the original has no more either, nothing was left out. Then only a loss of almost
            // everything is told, as for the volumes of Velero.
            let least = before / if checked.is_compared() { 100 } else { 2 };
            if before >= SMALL && bytes < least {
                found.versions.retain(|(of, ..)| *of != target);
                found.read_back.remove(target);
                found.doubts.push((Reason::Part, Some(target)));
            } else {
                self.whole.insert(target.to_owned(), (time, bytes));
            }
        }
        // A disk that is away keeps its proof.
        self.read_back
            .retain(|target, _| holders.get(target).is_some_and(|one| one.read.is_none()));
        let times = found.read_back.iter();
        self.read_back
            .extend(times.map(|(target, time)| ((*target).to_owned(), *time)));
    }

    pub(super) fn last_read_back(&self) -> Option<i64> {
        self.read_back.values().copied().max()
    }

    /// A target that had all of it, and now has only a part.
    pub(super) fn lost_in<'a>(&self, found: &Matches<'a>) -> Option<&'a str> {
        let parts = found.doubts.iter().filter(|why| why.0 == Reason::Part);
        let mut targets = parts.filter_map(|(_, target)| *target);
        targets.find(|target| self.whole.contains_key(*target))
    }
}
