//! Host names that Kubernetes and Docker make up. A job in a pod has another at each run, and is
//! one job all the same.

use std::collections::BTreeMap;

use super::parse::{Group, GroupBy};
use super::snapshots::{Groups, Series};
use crate::kubernetes::parse::is_random;

/// Kubernetes cuts a name before its random end, so that it has no more characters.
const LONGEST: usize = 63;

/// A host name that looks made up.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Generated {
    /// With `*` for what changes.
    pub(super) pattern: String,
    /// Whether it is the pod of a CronJob. Other names may be those of machines, or stay for
    /// months.
    is_one_run: bool,
}

pub(super) fn generated(host: &str) -> Option<Generated> {
    let pod = |name: &str, is_one_run| {
        Some(Generated {
            pattern: format!("{name}-*"),
            is_one_run,
        })
    };
    if [12, 64].contains(&host.len())
        && host
            .bytes()
            .all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
    {
        return Some(Generated {
            pattern: "*".to_owned(),
            is_one_run: false,
        });
    }
    let (rest, end) = host.split_at_checked(host.len().checked_sub(5)?)?;
    let Some(owner) = rest.strip_suffix('-') else {
        let name = rest
            .trim_end_matches(|letter: char| letter.is_ascii_digit())
            .trim_end_matches('-');
        return pod(name, false).filter(|_| host.len() == LONGEST && is_random(end));
    };
    match owner.rsplit_once('-') {
        // A CronJob names its Jobs by the minutes since 1970. A date of eight digits is a smaller
        // number.
        Some((name, minutes))
            if minutes
                .parse()
                .is_ok_and(|minutes: u32| (25_000_000..100_000_000).contains(&minutes)) =>
        {
            pod(name, true)
        }
        _ if !is_random(end) => None,
        // The hash of a Deployment's template.
        Some((name, hash)) if (8..=10).contains(&hash.len()) && is_random(hash) => pod(name, false),
        _ => pod(owner, false),
    }
}

/// Joins the groups of such hosts that have the same paths and followed each other.
pub(super) fn join(groups: Groups<'_>) -> Groups<'_> {
    let (mut joined, mut similar) = (
        Groups::new(),
        BTreeMap::<Group, Vec<(Group, Series)>>::new(),
    );
    for (group, series) in groups {
        match generated(group.host()) {
            Some(host) => {
                similar
                    .entry(GroupBy::USUAL.group(&host.pattern, group.paths(), &[]))
                    .or_default()
                    .push((group, series));
            }
            None => drop(joined.insert(group, series)),
        }
    }
    for (common, hosts) in similar {
        let all = in_order(&hosts);
        let is_one_run =
            |group: &Group| generated(group.host()).is_some_and(|host| host.is_one_run);
        // A host that made backups before and after those of another runs beside it, and has its
        // own data.
        let (mut apart, mut together): (Vec<_>, Vec<_>) = hosts
            .into_iter()
            .partition(|(group, series)| !is_one_run(group) && has_others_between(series, &all));
        if together.len() > 1 || together.iter().any(|(group, _)| is_one_run(group)) {
            joined
                .entry(common)
                .or_default()
                .extend(in_order(&together));
        } else {
            apart.append(&mut together);
        }
        joined.extend(apart);
    }
    joined
}

fn in_order<'a>(hosts: &[(Group, Series<'a>)]) -> Series<'a> {
    let mut all: Series = hosts
        .iter()
        .flat_map(|(_, series)| series)
        .copied()
        .collect();
    all.sort_by_key(|stored| stored.started);
    all
}

/// `all` includes `series`.
fn has_others_between(series: &Series, all: &Series) -> bool {
    let (Some(first), Some(last)) = (series.first(), series.last()) else {
        return false;
    };
    let from = all.partition_point(|stored| stored.started < first.started);
    series.len() > 1
        && all.partition_point(|stored| stored.started <= last.started) - from > series.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_names_of_pods_and_containers_are_known() {
        let long = "a".repeat(52);
        for (host, pattern) in [
            ("backup-db-29971380-x7k2p", Some("backup-db-*")),
            ("restic-7d9c5b6f48-x7k2p", Some("restic-*")),
            ("volsync-src-x7k2p", Some("volsync-src-*")),
            (&format!("{long}-29971x7k2p"), Some(&format!("{long}-*"))),
            ("3f2a9c01be47", Some("*")),
            ("odin", None),
            ("pi-node1", None),
            ("nas-20240101-alpha", None),
            ("postgres-0", None),
            ("größe", None),
        ] {
            assert_eq!(
                generated(host).map(|host| host.pattern).as_deref(),
                pattern,
                "{host}"
            );
        }
    }
}
