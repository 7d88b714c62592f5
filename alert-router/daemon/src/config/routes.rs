//! The section `routes`.

use std::collections::BTreeSet;

use gjallarhorn_engine::{Matcher, MatcherError, Route, TargetName};
use gjallarhorn_service::config::Span;
use schemars::JsonSchema;
use serde::Deserialize;

use super::matchers::{Matchers, Patterns};
use super::{Hours, conditions};
use crate::names::PREVIEW;

const DAY: u64 = 24 * 3600;

/// A node of the route tree; as in Alertmanager, the first child that matches takes the alert.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, JsonSchema)]
#[serde(from = "WrittenRoute")]
pub struct RouteNode {
    /// Conditions, all of which must hold: `severity="critical"`, `node=~"pi-.*"`.
    pub conditions: Vec<String>,
    /// The targets; empty means those of the parent, and at the root all.
    pub targets: Vec<String>,
    /// Whether its alerts go nowhere.
    pub drop: bool,
    /// Where alerts go that the targets do not accept.
    pub fallback: Option<Fallback>,
    /// Whether later siblings are tried, too.
    pub go_on: bool,
    /// How often a firing alert is announced again.
    pub reminder: Option<Span<300, { 7 * DAY }>>,
    /// The hours in which only critical alerts are sent; `off` for none.
    pub quiet_hours: Option<Hours>,
    /// Children, in order.
    pub routes: Vec<RouteNode>,
}

/// A route; the first child that matches takes the alert.
#[derive(Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
struct WrittenRoute {
    /// Conditions, all of which must hold: `severity="critical"`, `node=~"pi-.*"`.
    r#match: Matchers,
    /// The same as `match`.
    matchers: Matchers,
    /// Labels with the regular expressions that they must match.
    match_re: Patterns,
    /// The targets; without them those of the parent, and at the root all.
    targets: Vec<String>,
    /// Whether its alerts go nowhere.
    drop: bool,
    /// Where alerts go that the targets do not accept.
    fallback: Option<Fallback>,
    /// Whether later siblings are tried, too.
    r#continue: bool,
    /// How often a firing alert is announced again.
    reminder: Option<Span<300, { 7 * DAY }>>,
    /// The hours in which only critical alerts are sent; `off` for none.
    quiet_hours: Option<Hours>,
    /// Children, in order.
    routes: Vec<RouteNode>,
}

impl From<WrittenRoute> for RouteNode {
    fn from(written: WrittenRoute) -> RouteNode {
        let WrittenRoute {
            targets,
            drop,
            fallback,
            r#continue: go_on,
            reminder,
            quiet_hours,
            routes,
            ..
        } = written;
        let conditions = written
            .r#match
            .0
            .into_iter()
            .chain(written.matchers.0)
            .chain(written.match_re.texts())
            .collect();
        RouteNode {
            conditions,
            targets,
            drop,
            fallback,
            go_on,
            reminder,
            quiet_hours,
            routes,
        }
    }
}

/// Other targets, for alerts that none of a route's targets has accepted in time.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Fallback {
    /// How long the others have time.
    #[serde(default = "fallback_after")]
    pub after: Span<10, DAY>,
    /// The targets.
    pub targets: Vec<String>,
}

fn fallback_after() -> Span<10, DAY> {
    Span::seconds(300)
}

/// Whether a condition holds for a critical alert that no route names, if that is known.
fn holds(condition: &str) -> Option<bool> {
    let matcher = Matcher::parse(condition).ok()?;
    let labels = [("severity".to_owned(), "critical".to_owned())].into();
    match matcher.name() {
        "severity" => Some(matcher.matches(&labels)),
        // A pattern may stand for many names.
        "alertname" if !condition.contains('~') => Some(matcher.matches(&labels)),
        _ => None,
    }
}

impl RouteNode {
    /// What is wrong with it and its children. `place` is its path in the file, `known` are the
    /// names of the targets.
    pub(super) fn errors(&self, place: &str, known: &BTreeSet<&str>) -> Vec<String> {
        let mut errors: Vec<String> = self
            .conditions
            .iter()
            .filter_map(|text| conditions::mistake(text))
            .map(|mistake| format!("{place}.match: {mistake}"))
            .collect();
        let fallback = self.fallback.iter().flat_map(|fallback| &fallback.targets);
        let targets = self.targets.iter().map(|target| ("targets", target));
        for (key, target) in targets.chain(fallback.map(|target| ("fallback.targets", target))) {
            if !known.contains(target.as_str()) {
                let list = known.iter().copied().collect::<Vec<_>>().join(", ");
                errors.push(format!(
                    "{place}.{key}: no target has this name (there are: {list}): {target}"
                ));
            }
        }
        let sends =
            self.fallback.is_some() || self.reminder.is_some() || self.quiet_hours.is_some();
        if self.drop
            && (self.go_on || !self.targets.is_empty() || (sends && self.routes.is_empty()))
        {
            errors.push(format!(
                "{place}: a route with `drop` has no `targets`, `continue`, `fallback`, `reminder` or `quiet_hours`"
            ));
        }
        for (index, child) in self.routes.iter().enumerate() {
            errors.extend(child.errors(&format!("{place}.routes[{index}]"), known));
        }
        errors
    }

    /// Whether a critical alert that no route names may get to a person. `is_sent` says whether
    /// the route above sends it to one.
    pub(crate) fn may_send_critical(&self, is_sent: bool) -> bool {
        let is_sent = if self.targets.is_empty() {
            is_sent && !self.drop
        } else {
            self.targets.iter().any(|target| target != PREVIEW)
        };
        for child in &self.routes {
            let answers = Vec::from_iter(child.conditions.iter().map(|text| holds(text)));
            if answers.contains(&Some(false)) {
                continue;
            }
            if child.may_send_critical(is_sent) {
                return true;
            }
            // This child takes the alert for certain, so no later one sees it.
            if !child.go_on && !answers.contains(&None) {
                return false;
            }
        }
        is_sent
    }

    /// The route for the engine.
    pub(super) fn compile(&self) -> Result<Route, MatcherError> {
        Ok(Route {
            matchers: self
                .conditions
                .iter()
                .map(|text| Matcher::parse(text))
                .collect::<Result<_, _>>()?,
            targets: self.targets.iter().cloned().map(TargetName).collect(),
            drop: self.drop,
            fallback: self
                .fallback
                .as_ref()
                .map(|fallback| gjallarhorn_engine::Fallback {
                    after: fallback.after.get(),
                    targets: fallback.targets.iter().cloned().map(TargetName).collect(),
                }),
            continue_matching: self.go_on,
            reminder: self.reminder.map(|span| span.get()),
            quiet_hours: self.quiet_hours.map(|hours| hours.0),
            routes: self
                .routes
                .iter()
                .map(RouteNode::compile)
                .collect::<Result<_, _>>()?,
        })
    }
}
