//! The format of the files in `rules/source`. Its README describes the keys.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

use crate::relations::Router;
use crate::shown::{Graph, Placeholder, Share};
use crate::span::Span;

/// The alerts that the last release had in an optional group, and that are essential now. Every
/// group pays for a list that is not empty, so empty it after a release.
const MOVED: &[&str] = &[];

/// [`MOVED`], as the default of a field that tests replace.
fn moved() -> &'static [&'static str] {
    MOVED
}

/// The severities that an alert can have.
pub const SEVERITIES: [&str; 3] = ["critical", "warning", "info"];
/// The start of the name of a recorded term.
pub(crate) const TERM: &str = "gjallarhorn:term:";
/// The end of the name of a group with urgent alerts.
pub(crate) const URGENT: &str = "-urgent";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct File {
    pub(crate) groups: Vec<Group>,
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Group {
    pub(crate) name: String,
    /// Parts of expressions, by name.
    #[serde(default)]
    pub(crate) terms: BTreeMap<String, String>,
    /// The terms that are different in the plain rules.
    #[serde(default)]
    pub(crate) plain_terms: BTreeMap<String, String>,
    /// The roles of the exporter for which its alerts can fire; none if they are about any.
    #[serde(default)]
    pub(crate) roles: Vec<String>,
    /// The terms that are evaluated once, by a recording rule. A later one may use an earlier one.
    #[serde(default)]
    pub(crate) recorded: Vec<String>,
    /// Holds for all its alerts, besides their own.
    pub(crate) removed: Option<String>,
    pub(crate) rules: Vec<Alert>,
    /// The alerts of any group that the last release had in another one.
    #[serde(skip, default = "moved")]
    pub(crate) moved: &'static [&'static str],
    /// Of one of the [`Group::parts`]: whether it has the urgent alerts.
    #[serde(skip)]
    pub(crate) is_urgent: bool,
    /// Of one of the [`Group::parts`]: the names of the urgent alerts.
    #[serde(skip)]
    pub(crate) urgent: BTreeSet<String>,
}

impl Group {
    /// Its urgent alerts and its others, which Prometheus evaluates at different intervals. A part
    /// without alerts is left out.
    pub(crate) fn parts(&self) -> Vec<Group> {
        let urgent = self.rules.iter().filter(|alert| alert.urgent);
        let urgent = BTreeSet::from_iter(urgent.map(|alert| alert.name.clone()));

        let mut parts = Vec::new();
        for is_urgent in [true, false] {
            let mut rules = self.rules.clone();
            rules.retain(|alert| urgent.contains(&alert.name) == is_urgent);
            if !rules.is_empty() {
                parts.push(Group {
                    rules,
                    is_urgent,
                    urgent: urgent.clone(),
                    ..self.clone()
                });
            }
        }
        parts
    }

    /// The name of this part in Prometheus.
    pub(crate) fn part_name(&self) -> String {
        let ending = if self.is_urgent { URGENT } else { "" };
        format!("{}{ending}", self.name)
    }

    /// Selects the recorded series of this part. Both parts write the same `alert_group`, so an
    /// alert stays open when it becomes urgent, or is no longer.
    pub(crate) fn matchers(&self) -> String {
        let urgent = self.urgent.iter().map(String::as_str).collect();
        matchers(&[&self.name], urgent, self.is_urgent)
    }

    /// The series of a recorded term. Each part records its own: after a start of Prometheus,
    /// either may be evaluated first.
    pub(crate) fn series_of(&self, term: &str) -> String {
        let part = if self.is_urgent { "urgent:" } else { "" };
        format!("{TERM}{part}{term}")
    }

    /// What stands for each term: its text, or the name of its series.
    pub(crate) fn all_terms(&self) -> impl Iterator<Item = (String, String)> {
        let recorded = self.recorded.iter();
        let recorded = recorded.map(|name| (name.clone(), self.series_of(name)));
        self.terms.clone().into_iter().chain(recorded)
    }

    /// How many rules have the name of this one.
    pub(crate) fn severities(&self, alert: &Alert) -> usize {
        self.rules
            .iter()
            .filter(|one| one.name == alert.name)
            .count()
    }
}

/// Selects the recorded series of some groups: those of their urgent alerts, or the others.
pub(crate) fn matchers(groups: &[&str], urgent: BTreeSet<&str>, is_urgent: bool) -> String {
    let of_groups = format!("alert_group=~\"{}\"", groups.join("|"));
    if urgent.is_empty() {
        return of_groups;
    }

    let operator = if is_urgent { "=~" } else { "!~" };
    let names = Vec::from_iter(urgent).join("|");
    format!("{of_groups},alertname{operator}\"{names}\"")
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Alert {
    #[serde(rename = "alert")]
    pub(crate) name: String,
    #[serde(default)]
    pub(crate) numbers: BTreeMap<String, f64>,
    #[serde(default)]
    pub(crate) settings: Settable,
    /// Evaluated at Prometheus' own interval, and not once a minute. Of an alert with two
    /// severities, the first rule has it.
    #[serde(default)]
    pub(crate) urgent: bool,
    #[serde(rename = "for", default)]
    pub(crate) wait: Span,
    /// The fault.
    pub(crate) expr: String,
    /// Its `expr` counts events in a window, so it finds them also while their target is down.
    #[serde(default)]
    pub(crate) looks_back: bool,
    /// The fault in the plain rule, if that is not `expr`.
    pub(crate) plain: Option<String>,
    /// In place of those of its group.
    pub(crate) roles: Option<Vec<String>>,
    /// The main part of a long `expr`, for people.
    pub(crate) condition: Option<String>,
    /// What keeps the alert firing, but would not start it.
    #[serde(rename = "while")]
    pub(crate) stays: Option<String>,
    pub(crate) identity: Option<Vec<String>>,
    /// Series with the labels of `identity`, and the lasting name of the thing in `alert_subject`.
    pub(crate) subject: Option<String>,
    pub(crate) healthy: Option<String>,
    /// Above 0 while the thing answers. A short answer between failures is then no health.
    pub(crate) answers: Option<String>,
    /// How long the fault must be away before health counts.
    #[serde(default)]
    pub(crate) clears_after: Span,
    pub(crate) removed: Option<String>,
    /// When its healthy data proves nothing.
    pub(crate) unproven: Option<Unproven>,
    /// False for a plain rule of Prometheus, which also works while nothing can be stored.
    pub(crate) remembered: Option<bool>,
    /// The expression of the alerting rule, for an alert that must not go on while it is only
    /// remembered.
    pub(crate) fires: Option<String>,
    /// Its words on the wall. Of an alert with two severities, the first rule has this and the
    /// following keys.
    pub(crate) tile: Option<String>,
    pub(crate) graph: Option<Graph>,
    #[serde(default)]
    pub(crate) placeholders: BTreeMap<String, Placeholder>,
    pub(crate) host_data: Option<String>,
    #[serde(default)]
    pub(crate) router: Router,
    pub(crate) labels: Labels,
    pub(crate) annotations: BTreeMap<String, String>,
}

/// A state that was wiped, while the fault may remain.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Unproven {
    /// It is matched with the open alerts like `healthy`.
    pub(crate) when: String,
    /// The words in the line of its end.
    pub(crate) why: String,
}

/// What a user may set. Of an alert with two severities, the first rule has it.
#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Settable {
    pub(crate) threshold: Option<String>,
    /// `10 to 100 % full`, by the name of the number.
    pub(crate) limits: BTreeMap<String, String>,
    pub(crate) hint: Option<String>,
    pub(crate) fixed: Option<String>,
    pub(crate) needed: Option<String>,
    pub(crate) followed_by: Option<String>,
    pub(crate) backup_label: Option<String>,
    pub(crate) thing: Option<Thing>,
}

/// The one thing that the message of an alert names.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Thing {
    pub(crate) kind: String,
    /// A label of `identity`, or `alert_subject`.
    pub(crate) label: String,
    /// The number of its errors, up to which a user can accept the fault.
    pub(crate) count: Option<String>,
    pub(crate) threshold: Option<Share>,
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Labels {
    pub(crate) severity: String,
}
