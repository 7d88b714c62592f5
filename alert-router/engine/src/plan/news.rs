//! Which alerts of a group are new to a target, so that the first line of a new message must name
//! them.

use std::collections::BTreeSet;

use crate::describe;
use crate::names::AlertKey;
use crate::policy::Severity;
use crate::state::{Group, TrackedAlert};

/// The firing alerts that no message up to the revision `announced` has named, or that the last one
/// has `withheld`. An info alert counts only if it opens the group again.
pub(crate) fn news<'a>(
    group: &'a Group,
    announced: u64,
    withheld: &BTreeSet<AlertKey>,
) -> Vec<&'a TrackedAlert> {
    let is_reopened = group.revisions.reopened > announced;
    let is_new = |alert: &&TrackedAlert| match is_reopened {
        _ if withheld.contains(&alert.key) => true,
        true => alert.fired_revision > announced,
        false => alert.severity > Severity::Info && alert.news_revision() > announced,
    };
    let mut new: Vec<&TrackedAlert> = group.uninhibited().filter(is_new).collect();
    if !new.is_empty() {
        let known = group
            .firing()
            .filter(|alert| alert.fired_revision <= announced && !withheld.contains(&alert.key));
        let known: BTreeSet<u64> = known.filter_map(describe::replica_id).collect();
        new.retain(|alert| describe::replica_id(alert).is_none_or(|id| !known.contains(&id)));
    }
    new
}
