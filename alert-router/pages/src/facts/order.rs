//! The order of the problems on the status page and on the wall, where the first has the band.

use std::cmp::Reverse;

use gjallarhorn_engine::{FiringGroup, Suppression, Timestamp};
use gjallarhorn_release::essential_rules;

use crate::facts::problems::Problem;
use crate::runbooks;

/// How the names of the metrics begin in which a rule finds its fault, the greatest risk for data
/// first. A pool that lacks a disk still needs the others, so it comes before a disk with errors.
const RISKS: [&[&str]; 3] = [
    &[
        "zfs_pool_state",
        "zfs_pool_imported",
        "zfs_pool_stalled",
        "zfs_vdev_redundancy",
    ],
    &[
        "zfs_vdev_errors",
        "zfs_vdev_state",
        "zfs_disk_drops",
        "smart_disk_failing",
        "smart_disk_errors",
        "smart_disk_gone",
        "backup_last_",
        "backup_damaged",
        "backup_verify_failed",
        "host_memory_uncorrected",
        "house_filesystem_",
    ],
    &[
        "zfs_",
        "smart_",
        "backup_",
        "quorum_",
        "host_filesystem_",
        "house_ups_",
    ],
];

/// A rule with this metric is about upkeep, and reads the state of its pool only to wait for it.
const UPKEEP: &str = "zfs_pool_last_scrub";

/// The worst first. Among equal severities, what is muted comes last, and what risks data first.
/// Otherwise the order stays.
pub(crate) fn worst_first(problems: &mut [Problem], now: Timestamp) {
    problems.sort_by_cached_key(|problem| {
        let cause = &problem.cause;
        (
            Reverse(cause.severity),
            is_muted(cause, now),
            problem.is_unknown(),
            risk(cause),
        )
    });
}

fn is_muted(group: &FiringGroup, now: Timestamp) -> bool {
    let is_suppressed = match group.suppression {
        Some(Suppression::Silenced(until)) => until > now,
        Some(Suppression::Inhibited) => true,
        None => false,
    };
    is_suppressed || group.acknowledged || group.maintenance_until > Some(now)
}

/// The place of a group in [`RISKS`], or one after them.
fn risk(group: &FiringGroup) -> usize {
    // Alerts of several rules share no name, and the runbook is that of the worst.
    let runbook = group.runbook_url.as_deref().and_then(runbooks::own);
    let name = match group.shared_labels.get("alertname") {
        Some(name) => Some(name.as_str()),
        None => runbook.as_deref().and_then(|path| path.rsplit('/').next()),
    };

    let rules = essential_rules().filter(|rule| Some(rule.name.as_str()) == name);
    let metrics = Vec::from_iter(rules.flat_map(|rule| &rule.metrics));
    let is_read = |start: &&str| metrics.iter().any(|metric| metric.starts_with(start));
    if is_read(&UPKEEP) {
        return RISKS.len() - 1;
    }
    let place = RISKS.iter().position(|starts| starts.iter().any(is_read));
    place.unwrap_or(RISKS.len())
}

#[cfg(test)]
mod tests {
    use gjallarhorn_engine::Severity;

    use super::*;
    use crate::facts::problems::problems;
    use crate::wall::tests::{NOW, alert};

    #[test]
    fn what_risks_data_comes_first_and_what_is_muted_last() {
        let names = [
            "MainsLost",
            "ZfsPoolDegraded",
            "SmartErrorsGrowing",
            "ZfsScrubOverdue",
            "KubePodCrashLooping",
            "ZfsDeviceErrors",
            "BackupDamaged",
            "VoterDown",
        ];
        // Each is newer than the one before.
        let named = |(index, name): (usize, &str)| FiringGroup {
            shared_labels: [("alertname".into(), name.into())].into(),
            ..alert(20 - index, Severity::Warning, name)
        };
        let mut groups = Vec::from_iter(names.into_iter().enumerate().map(named));
        let later = Timestamp(NOW.0 + 1);
        groups[0].severity = Severity::Critical;
        groups[0].acknowledged = true;
        groups[1].maintenance_until = Some(NOW);
        groups[2].suppression = Some(Suppression::Silenced(NOW));
        groups[5].acknowledged = true;
        groups[6].maintenance_until = Some(later);
        groups[7].suppression = Some(Suppression::Silenced(later));

        let mut problems = problems(groups);
        worst_first(&mut problems, NOW);
        let order = Vec::from_iter(problems.iter().map(|problem| &problem.cause.line));
        assert_eq!(order, [0, 1, 2, 3, 4, 6, 5, 7].map(|index| names[index]));
    }

    #[test]
    fn each_risk_names_a_metric_of_a_rule() {
        for start in RISKS.concat() {
            let mut metrics = essential_rules().flat_map(|rule| &rule.metrics);
            assert!(metrics.any(|metric| metric.starts_with(start)), "{start}");
        }
    }
}
