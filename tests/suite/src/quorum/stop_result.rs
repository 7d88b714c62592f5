//! The result of stopping one node: what the exporters answered before, whether the cluster still
//! commits, and whether an answer was wrong.

use std::collections::BTreeMap;
use std::fmt;

/// An answer of `safe-to-stop`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SafeToStop {
    /// Exit code 0.
    Yes,
    /// Exit code 1.
    No,
    /// Exit code 3.
    CannotTell,
}

impl SafeToStop {
    /// The answer for an exit code.
    #[must_use]
    pub fn from_exit_code(code: i64) -> Option<Self> {
        match code {
            0 => Some(Self::Yes),
            1 => Some(Self::No),
            3 => Some(Self::CannotTell),
            _ => None,
        }
    }

    /// The HTTP status: `curl -f` succeeds only for "yes".
    #[must_use]
    pub fn http_status(self) -> u16 {
        match self {
            Self::Yes => 200,
            Self::No => 409,
            Self::CannotTell => 503,
        }
    }

    fn as_str(self) -> &'static str {
        match self {
            Self::Yes => "yes",
            Self::No => "no",
            Self::CannotTell => "cannot tell",
        }
    }
}

/// The result of stopping one node.
#[derive(Clone, Debug)]
pub struct StopResult {
    /// The name of the scenario.
    pub scenario: &'static str,
    /// The name of the node.
    pub node: String,
    /// Its role before the stop: `leader`, `voter`, `standby`, `spare` or `no member`, and whether
    /// the fault affected it.
    pub role: String,
    /// The answers by host.
    pub answers: BTreeMap<String, SafeToStop>,
    /// Whether the cluster commits after the node was stopped cleanly.
    pub commits: bool,
    /// Whether it commits after the node was killed. This is tested only if an exporter said "no",
    /// but the cluster still commits.
    pub commits_after_crash: Option<bool>,
}

impl StopResult {
    /// The wrong answers. "Yes" is wrong if the cluster stops. "No" is wrong if it continues even
    /// after a crash; after a clean stop it may continue because the leader handed over its role.
    /// "Cannot tell" is wrong unless `uncertain` names a reason.
    #[must_use]
    pub fn wrong_answers(&self, uncertain: &str) -> Vec<String> {
        let continues = self.commits && self.commits_after_crash.unwrap_or(true);
        let wrong = self
            .answers
            .iter()
            .filter_map(|(host, answer)| match answer {
                SafeToStop::Yes if !self.commits => Some(format!(
                    "{host} says yes, but the cluster no longer commits"
                )),
                SafeToStop::No if continues => {
                    Some(format!("{host} says no, but the cluster continues"))
                }
                SafeToStop::CannotTell if uncertain.is_empty() => {
                    Some(format!("{host} cannot tell, although everything is known"))
                }
                _ => None,
            });
        wrong
            .map(|what| format!("{}, {}: {what}", self.scenario, self.node))
            .collect()
    }

    /// An exporter that said "yes", if one did.
    #[must_use]
    pub fn any_yes(&self) -> Option<String> {
        let (host, _) = self
            .answers
            .iter()
            .find(|(_, answer)| **answer == SafeToStop::Yes)?;
        Some(format!(
            "{}, {}: {host} says yes although a voter may stay behind",
            self.scenario, self.node
        ))
    }

    /// The answers as text: `yes`, or `no ×2, cannot tell ×1`.
    #[must_use]
    pub fn answers_text(&self) -> String {
        let mut counts: BTreeMap<SafeToStop, usize> = BTreeMap::new();
        for answer in self.answers.values() {
            *counts.entry(*answer).or_default() += 1;
        }
        match counts.len() {
            1 => counts.keys().map(|answer| answer.as_str()).collect(),
            _ => counts
                .iter()
                .map(|(answer, count)| format!("{} ×{count}", answer.as_str()))
                .collect::<Vec<_>>()
                .join(", "),
        }
    }

    /// What happened, as text.
    #[must_use]
    pub fn outcome(&self) -> &'static str {
        match (self.commits, self.commits_after_crash) {
            (false, _) => "no longer commits",
            (true, Some(false)) => "commits after a stop, not after a crash",
            (true, _) => "commits",
        }
    }
}

impl fmt::Display for StopResult {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            out,
            "| {} | {} ({}) | {} | {} |",
            self.scenario,
            self.node,
            self.role,
            self.answers_text(),
            self.outcome()
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn result(
        answers: &[SafeToStop],
        commits: bool,
        commits_after_crash: Option<bool>,
    ) -> StopResult {
        let answers = answers
            .iter()
            .enumerate()
            .map(|(number, answer)| (format!("pi-{number}"), *answer))
            .collect();
        StopResult {
            scenario: "a state",
            node: "pi-1".into(),
            role: "voter".into(),
            answers,
            commits,
            commits_after_crash,
        }
    }

    #[test]
    fn a_wrong_yes_and_a_wrong_no_are_found() {
        assert_eq!(
            result(&[SafeToStop::Yes, SafeToStop::No], false, None)
                .wrong_answers("")
                .len(),
            1
        );
        assert_eq!(
            result(&[SafeToStop::Yes, SafeToStop::No], true, Some(true))
                .wrong_answers("")
                .len(),
            1
        );
        assert!(
            result(&[SafeToStop::Yes], true, None)
                .wrong_answers("")
                .is_empty()
        );
        assert!(
            result(&[SafeToStop::No], false, None)
                .wrong_answers("")
                .is_empty()
        );
    }

    #[test]
    fn a_no_is_right_if_only_a_clean_stop_is_survived() {
        assert!(
            result(&[SafeToStop::No], true, Some(false))
                .wrong_answers("")
                .is_empty()
        );
    }

    #[test]
    fn cannot_tell_needs_a_reason() {
        assert_eq!(
            result(&[SafeToStop::CannotTell], true, None)
                .wrong_answers("")
                .len(),
            1
        );
        assert!(
            result(&[SafeToStop::CannotTell], true, None)
                .wrong_answers("cut off")
                .is_empty()
        );
    }

    #[test]
    fn a_single_yes_is_found() {
        assert!(
            result(&[SafeToStop::CannotTell, SafeToStop::Yes], true, None)
                .any_yes()
                .is_some_and(|text| text.contains("pi-1"))
        );
        assert_eq!(
            result(&[SafeToStop::CannotTell, SafeToStop::No], false, None).any_yes(),
            None
        );
    }

    #[test]
    fn equal_answers_are_listed_once() {
        assert_eq!(
            result(&[SafeToStop::Yes, SafeToStop::Yes], true, None).answers_text(),
            "yes"
        );
        assert_eq!(
            result(&[SafeToStop::Yes, SafeToStop::CannotTell], true, None).answers_text(),
            "yes ×1, cannot tell ×1"
        );
    }
}
