//! Whether a newer job holds the data of an older one, so that nobody needs to miss the older.
//!
//! Paths alone do not tell: restic does not note `--exclude-file`, `--one-file-system` and the
//! like. The newer job's tree does.

use std::collections::BTreeMap;

use super::parse::Group;
use super::parse::group::root_of;
use super::read_back::Proofs;
use super::snapshots::{Groups, Stored, last_start};

/// Whether newer snapshots hold the data of an older one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Holds {
    No,
    /// Its data, or most of it, is not there. It was left out, or was deleted since.
    NotNow,
    /// They were not read back.
    Maybe,
    Yes,
}

/// The groups whose paths are in a newer one, with that one and whether it holds their data.
/// `groups` has only good snapshots.
pub(super) fn find<'a>(
    groups: &'a Groups,
    proofs: &Proofs,
) -> BTreeMap<&'a Group, (Holds, &'a Group)> {
    let mut replaced = BTreeMap::new();
    for (group, old) in groups {
        let mut successors = Vec::new();
        for (other, new) in groups {
            if last_start(old) < last_start(new) && other.covers(group) {
                successors.push((holds(old, group.paths(), new, proofs), other));
            }
        }
        // One newer job that holds the data is enough, so the most certain answer counts.
        if let Some(best) = successors.into_iter().max() {
            replaced.insert(group, best);
        }
    }
    replaced
}

/// Whether `new` holds the `paths` of `old`. Both are good snapshots, oldest first.
pub(super) fn holds(old: &[&Stored], paths: &[String], new: &[&Stored], proofs: &Proofs) -> Holds {
    let Some(last) = old.last() else {
        return Holds::No;
    };
    let new = &new[new.partition_point(|stored| stored.started <= last.started)..];
    let (Some(next), Some(newest)) = (new.first(), new.last()) else {
        return Holds::No;
    };
    if last.origin.is_stream || newest.origin.is_stream {
        return Holds::No;
    }
    let excludes = newest.origin.excludes();
    let of_path = |path: &String| {
        let Some(root) = root_of(path, &newest.origin.paths) else {
            return Holds::No;
        };
        match (proofs.has_data(new, path), excludes.leave_out(root, path)) {
            (Some(true), _) => Holds::Yes,
            // The older job had nothing there either.
            _ if proofs.has_data(old, path) == Some(false) => Holds::Yes,
            (_, Some(true)) => Holds::No,
            (Some(false), _) => Holds::NotNow,
            (None, Some(false)) if root == path => Holds::Yes,
            (None, _) => Holds::Maybe,
        }
    };
    let holds = paths.iter().map(of_path).min().unwrap_or(Holds::No);
    // Some files of each path are not all of them.
    let is_small = next
        .size()
        .zip(last.size())
        .is_some_and(|(now, before)| now < before / 2);
    if is_small {
        holds.min(Holds::NotNow)
    } else {
        holds
    }
}
