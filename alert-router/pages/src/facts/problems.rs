//! The alerts as the wall and the status page list them: each cause with its consequences.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use gjallarhorn_daemon::time::{ago, day_and_time};
use gjallarhorn_engine::{FiringGroup, GroupId, Severity, Suppression, Timestamp};

/// The most consequences that are listed under a cause.
const MAX_LISTED: usize = 5;

/// The path of the pages of alerts. The group and the number of its episode follow.
pub(crate) const ALERT_PATH: &str = "/alert";

/// One thing that is wrong, or not known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Problem {
    /// The alerts that say what to do.
    pub cause: FiringGroup,
    /// The alerts that it explains: the unknown ones first, their own consequences last. Their
    /// lines have no advice: that of the cause comes first.
    pub consequences: Vec<FiringGroup>,
}

impl Problem {
    /// Whether there is no data about it.
    #[must_use]
    pub(crate) fn is_unknown(&self) -> bool {
        self.cause.unknown_since.is_some()
    }

    /// The consequences to list, and how many more there are.
    #[must_use]
    pub(crate) fn listed(&self) -> (&[FiringGroup], usize) {
        let (listed, more) = self
            .consequences
            .split_at(self.consequences.len().min(MAX_LISTED));
        (listed, more.len())
    }
}

/// The problems: the most severe first, those with data before those without, then the newest. An
/// info is none: it never rings either.
#[must_use]
pub(crate) fn problems(mut groups: Vec<FiringGroup>) -> Vec<Problem> {
    groups.retain(|group| group.severity > Severity::Info);
    let roots = groups.iter().filter(|group| group.cause.is_none());
    let roots: BTreeMap<GroupId, _> = roots
        .map(|group| {
            (
                group.id.clone(),
                (group.severity, group.unknown_since.is_none()),
            )
        })
        .collect();
    // A fault that is seen stays in sight beside a cause that is milder, or is not seen itself.
    let cause_of = |group: &FiringGroup| {
        let (cause, (severity, is_seen)) = roots.get_key_value(group.cause.as_ref()?)?;
        (group.unknown_since.is_some() || (*is_seen && *severity >= group.severity))
            .then_some(cause)
    };
    let (mut problems, mut folded) = (Vec::new(), BTreeMap::<GroupId, Vec<FiringGroup>>::new());
    for group in groups {
        match cause_of(&group) {
            Some(cause) => folded
                .entry(cause.clone())
                .or_default()
                .push(without_advice(group)),
            None => problems.push(Problem {
                cause: group,
                consequences: Vec::new(),
            }),
        }
    }
    for problem in &mut problems {
        problem.consequences = folded.remove(&problem.cause.id).unwrap_or_default();
        problem.consequences.sort_by_key(|group| {
            (
                group.unknown_since.is_none(),
                group.inhibited,
                Reverse(group.severity),
            )
        });
    }
    problems.sort_by_key(|problem| {
        (
            Reverse(problem.cause.severity),
            problem.is_unknown(),
            Reverse(problem.cause.since),
        )
    });
    problems
}

/// The group with only the first sentence of its line.
pub(crate) fn without_advice(mut group: FiringGroup) -> FiringGroup {
    group
        .line
        .truncate(group.line.find(". ").unwrap_or(group.line.len()));
    group
}

/// The line of a group without its mark. That is an emoji, for which a small display may have no
/// font.
#[must_use]
pub(crate) fn without_mark(group: &FiringGroup) -> &str {
    group
        .line
        .split_once(' ')
        .map_or(&group.line, |(_, line)| line)
}

/// The path of the page of a group.
#[must_use]
pub(crate) fn page_path(group: &FiringGroup) -> String {
    format!("{ALERT_PATH}/{}/{}", group.id, group.episode)
}

/// `12 min`, and whether a person works on the alert or its host.
pub(crate) fn facts_about(alert: &FiringGroup, &now: &Timestamp) -> String {
    let until = |what: &str, until: Timestamp| {
        (until > now).then(|| format!(", {what} until {}", day_and_time(&until, &now)))
    };
    let maintenance = alert
        .maintenance_until
        .and_then(|end| until("maintenance", end));
    let suppressed = alert.suppression.and_then(|suppression| match suppression {
        Suppression::Silenced(end) => until("silenced", end),
        Suppression::Inhibited => Some(", inhibited in Alertmanager".to_owned()),
    });
    let acknowledged = alert.acknowledged.then(|| ", somebody is on it".to_owned());
    ago(now.since(alert.since))
        + &maintenance
            .or(suppressed)
            .or(acknowledged)
            .unwrap_or_default()
}
