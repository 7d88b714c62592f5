//! The route tree, which works like that of Alertmanager.

use std::time::Duration;

use super::{Matcher, Policy, QuietHours};
use crate::names::TargetName;
use crate::traits::AlertKind;
use crate::webhook::Labels;

/// A node of the route tree. The first child that matches takes the alert. If it says `continue`,
/// later ones are tried, too.
#[derive(Clone, Debug, Default)]
pub struct Route {
    /// All must match. No matchers match everything. Those of the root are ignored.
    pub matchers: Vec<Matcher>,
    /// The targets. If there are none, those of the parent are used, and at the root all.
    pub targets: Vec<TargetName>,
    /// Its alerts go nowhere, unless a child names targets.
    pub drop: bool,
    /// Alertmanager's `continue`: later siblings are tried, too.
    pub continue_matching: bool,
    /// Where alerts go that the targets do not accept; `None` uses that of the parent.
    pub fallback: Option<Fallback>,
    /// The interval of reminders; `None` uses that of the parent.
    pub reminder: Option<Duration>,
    /// When only critical alerts make a sound; `None` uses the hours of the parent.
    pub quiet_hours: Option<QuietHours>,
    /// Children, in order.
    pub routes: Vec<Route>,
}

/// Other targets for alerts that those of a route do not accept.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fallback {
    /// How long none of the targets has accepted an alert when it is sent here.
    pub after: Duration,
    /// The targets.
    pub targets: Vec<TargetName>,
}

/// A route that an alert takes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RouteMatch {
    /// The targets.
    pub targets: Vec<TargetName>,
    /// Where the alert goes if they do not accept it.
    pub fallback: Option<Fallback>,
    /// The interval of reminders, if a route sets one.
    pub reminder: Option<Duration>,
    /// The quiet hours, if a route sets them.
    pub quiet_hours: Option<QuietHours>,
}

impl RouteMatch {
    /// Whether the route has this target, also as a fallback.
    pub(crate) fn names(&self, target: &TargetName) -> bool {
        let fallbacks = self.fallback.iter().flat_map(|fallback| &fallback.targets);
        self.targets
            .iter()
            .chain(fallbacks)
            .any(|one| one == target)
    }
}

impl Policy {
    /// The routes that alerts with these labels take, in the order of the tree. There is at least
    /// one, which may have no targets.
    pub fn matching_routes(&self, labels: &Labels) -> Vec<RouteMatch> {
        let targets = self.targets.keys().cloned().collect();
        let all_targets = RouteMatch {
            targets,
            fallback: None,
            reminder: None,
            quiet_hours: None,
        };
        let mut matching_routes = Vec::new();
        walk(&self.routes, &all_targets, labels, &mut matching_routes);
        matching_routes
    }

    /// Whether alerts with these labels are sent to no person: a route drops them and no other
    /// sends them, or they repeat what the router tells by itself.
    pub fn drops(&self, labels: &Labels) -> bool {
        if self.tells_itself(labels) {
            return true;
        }
        if !self.routes.can_drop() {
            return false;
        }
        let routes = self.matching_routes(labels);
        let is_silent =
            |name: &TargetName| self.targets.get(name).is_none_or(|target| target.silent);
        routes.iter().any(|route| route.targets.is_empty())
            && routes
                .iter()
                .flat_map(|route| &route.targets)
                .all(is_silent)
    }

    /// Whether these are the labels of a rule about one of this router's targets. The router has
    /// its own alert for a target that has stopped, and a late message says why it is late.
    pub(crate) fn tells_itself(&self, labels: &Labels) -> bool {
        let name = labels.get("alertname").map_or("", String::as_str);
        if !AlertKind::AboutTarget.includes(name) {
            return false;
        }
        // The alert may be about the partner, whose targets have the same names.
        if self.partner.is_some() {
            return false;
        }
        let target = labels.get("target");
        self.targets.keys().any(|own| Some(&own.0) == target)
    }
}

impl Route {
    pub(crate) fn can_drop(&self) -> bool {
        self.drop || self.routes.iter().any(Route::can_drop)
    }

    /// Whether two alerts can take different routes below this one.
    pub(crate) fn tells_alerts_apart(&self) -> bool {
        let mut children = self.routes.iter();
        children.any(|child| !child.matchers.is_empty() || child.tells_alerts_apart())
    }
}

fn walk(
    route: &Route,
    parent: &RouteMatch,
    labels: &Labels,
    matching_routes: &mut Vec<RouteMatch>,
) {
    let targets = if route.targets.is_empty() {
        &parent.targets
    } else {
        &route.targets
    };
    let here = RouteMatch {
        targets: if route.drop {
            Vec::new()
        } else {
            targets.clone()
        },
        fallback: route
            .fallback
            .as_ref()
            .or(parent.fallback.as_ref())
            .cloned(),
        reminder: route.reminder.or(parent.reminder),
        quiet_hours: route.quiet_hours.or(parent.quiet_hours),
    };
    let before = matching_routes.len();
    for child in &route.routes {
        if child.matchers.iter().all(|matcher| matcher.matches(labels)) {
            walk(child, &here, labels, matching_routes);
            if !child.continue_matching {
                break;
            }
        }
    }
    if matching_routes.len() == before {
        matching_routes.push(here);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn to(name: &str, matchers: &[&str], continue_matching: bool) -> Route {
        Route {
            matchers: matchers
                .iter()
                .map(|text| Matcher::parse(text).unwrap())
                .collect(),
            targets: vec![TargetName(name.to_owned())],
            continue_matching,
            ..Route::default()
        }
    }

    fn targets_of(root: Route, pairs: &[(&str, &str)]) -> Vec<String> {
        let policy = Policy {
            routes: root,
            ..Policy::default()
        };
        let labels = pairs
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
            .collect();
        policy
            .matching_routes(&labels)
            .into_iter()
            .flat_map(|route| route.targets)
            .map(|target| target.0)
            .collect()
    }

    fn tree() -> Route {
        let mut phone = to("phone", &["severity=critical"], true);
        phone.routes = vec![to("night", &["node=~pi-.*"], false)];
        Route {
            routes: vec![phone, to("mail", &["severity!=info"], false)],
            ..to("log", &[], false)
        }
    }

    #[test]
    fn the_first_matching_child_takes_the_alert_and_continue_tries_the_next() {
        assert_eq!(
            targets_of(tree(), &[("severity", "critical"), ("node", "odin")]),
            ["phone", "mail"]
        );
        assert_eq!(
            targets_of(tree(), &[("severity", "critical"), ("node", "pi-1")]),
            ["night", "mail"]
        );
        assert_eq!(targets_of(tree(), &[("severity", "warning")]), ["mail"]);
    }

    #[test]
    fn an_alert_that_no_child_matches_goes_to_the_targets_of_the_parent() {
        assert_eq!(targets_of(tree(), &[("severity", "info")]), ["log"]);
    }

    #[test]
    fn without_routes_alerts_go_to_all_targets() {
        let mut policy = Policy::default();
        for name in ["a", "b"] {
            policy
                .targets
                .insert(TargetName(name.to_owned()), super::super::Target::default());
        }
        assert_eq!(policy.matching_routes(&Labels::new())[0].targets.len(), 2);
    }

    #[test]
    fn the_reminder_interval_is_inherited() {
        let day = Duration::from_secs(86_400);
        let mut root = tree();
        root.routes[0].reminder = Some(day);
        let policy = Policy {
            routes: root,
            ..Policy::default()
        };
        let labels = [
            ("severity".to_owned(), "critical".to_owned()),
            ("node".to_owned(), "pi-1".to_owned()),
        ]
        .into();
        let reminders: Vec<_> = policy
            .matching_routes(&labels)
            .iter()
            .map(|route| route.reminder)
            .collect();
        assert_eq!(reminders, [Some(day), None]);
    }
}
