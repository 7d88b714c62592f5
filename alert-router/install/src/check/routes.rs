//! Where Alertmanager's routes send an alert, of which only some labels are known.
//!
//! As in Alertmanager's `dispatch/route.go`: the first child that matches takes the alert, further
//! ones only after `continue`, and the route itself if no child does. Receiver and intervals are
//! inherited, time intervals are not.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_daemon::config::matchers::matcher;
use gjallarhorn_engine::{Labels, Matcher};
use serde::Deserialize;

use super::server::seconds;

/// A route as Alertmanager shows it.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Written {
    receiver: Option<String>,
    matchers: Vec<String>,
    #[serde(rename = "match")]
    equal: BTreeMap<String, String>,
    match_re: BTreeMap<String, String>,
    #[serde(rename = "continue")]
    goes_on: bool,
    group_wait: Option<String>,
    group_interval: Option<String>,
    repeat_interval: Option<String>,
    mute_time_intervals: Vec<String>,
    active_time_intervals: Vec<String>,
    routes: Vec<Written>,
}

/// A route with what it inherits. Times are seconds.
#[derive(Clone, Debug)]
pub(super) struct Route {
    pub(super) receiver: String,
    pub(super) conditions: Vec<Condition>,
    pub(super) goes_on: bool,
    pub(super) group_wait: u64,
    pub(super) group_interval: u64,
    pub(super) repeat_interval: u64,
    /// The time intervals in which, or outside of which, it sends nothing.
    pub(super) time_intervals: Vec<String>,
    pub(super) routes: Vec<Route>,
}

/// Alertmanager's defaults.
impl Default for Route {
    fn default() -> Route {
        Route {
            receiver: String::new(),
            conditions: Vec::new(),
            goes_on: false,
            group_wait: 30,
            group_interval: 300,
            repeat_interval: 4 * 3600,
            time_intervals: Vec::new(),
            routes: Vec::new(),
        }
    }
}

/// One matcher.
#[derive(Clone, Debug)]
pub(super) struct Condition {
    pub(super) text: String,
    label: String,
    /// `None` for a regular expression that only Alertmanager can read.
    matcher: Option<Matcher>,
}

/// What is known of an alert. A label that is in neither field is absent.
#[derive(Clone, Copy, Debug)]
pub(super) struct Known<'a> {
    pub(super) labels: &'a Labels,
    /// The labels that may have any value.
    pub(super) open: &'a BTreeSet<String>,
}

/// What may happen to an alert.
#[derive(Debug, Default)]
pub(super) struct Fate<'a> {
    /// The routes by which it may get to one of the wanted receivers.
    pub(super) arrivals: Vec<&'a Route>,
    /// Whether it may get to none of them.
    pub(super) may_miss: bool,
    /// The routes to other receivers that may take it.
    pub(super) others: Vec<&'a Route>,
    /// The matchers that leave this open.
    pub(super) undecided: BTreeSet<&'a str>,
}

impl Condition {
    fn read(text: String) -> Condition {
        let label = text
            .split(['=', '!'])
            .next()
            .unwrap_or_default()
            .trim()
            .trim_matches('"')
            .to_owned();
        Condition {
            label,
            matcher: Matcher::parse(&text).ok(),
            text,
        }
    }

    /// The matcher with these parts.
    pub(super) fn new(label: &str, operator: &str, value: &str) -> Condition {
        Condition::read(matcher(label, operator, value))
    }

    /// `None` if it is not known.
    pub(super) fn holds(&self, alert: Known<'_>) -> Option<bool> {
        let is_open = alert.open.contains(&self.label) && !alert.labels.contains_key(&self.label);
        self.matcher
            .as_ref()
            .filter(|_| !is_open)
            .map(|matcher| matcher.matches(alert.labels))
    }
}

impl Route {
    /// The route below `parent`.
    pub(super) fn new(written: &Written, parent: &Route) -> Route {
        let time = |text: &Option<String>, inherited| {
            text.as_deref().and_then(seconds).unwrap_or(inherited)
        };
        let equal = written
            .equal
            .iter()
            .map(|(label, value)| Condition::new(label, "=", value));
        let patterns = written
            .match_re
            .iter()
            .map(|(label, value)| Condition::new(label, "=~", value));
        let mut route = Route {
            receiver: written
                .receiver
                .clone()
                .unwrap_or_else(|| parent.receiver.clone()),
            conditions: written
                .matchers
                .iter()
                .cloned()
                .map(Condition::read)
                .chain(equal)
                .chain(patterns)
                .collect(),
            goes_on: written.goes_on,
            group_wait: time(&written.group_wait, parent.group_wait),
            group_interval: time(&written.group_interval, parent.group_interval),
            repeat_interval: time(&written.repeat_interval, parent.repeat_interval),
            time_intervals: [
                &written.mute_time_intervals[..],
                &written.active_time_intervals,
            ]
            .concat(),
            routes: Vec::new(),
        };
        route.routes = written
            .routes
            .iter()
            .map(|child| Route::new(child, &route))
            .collect();
        route
    }

    /// The longest time between two webhooks about an alert that keeps firing. A repeat waits for
    /// the next `group_interval`.
    pub(super) fn period(&self) -> u64 {
        self.group_interval
            + if self.repeat_interval < self.group_interval {
                0
            } else {
                self.repeat_interval
            }
    }

    /// Whether it or a route below it has one of the receivers.
    pub(super) fn leads_to(&self, receivers: &BTreeSet<&str>) -> bool {
        receivers.contains(self.receiver.as_str())
            || self.routes.iter().any(|child| child.leads_to(receivers))
    }

    /// What may happen to an alert that has come to this route.
    pub(super) fn fate(&self, alert: Known<'_>, wanted: &BTreeSet<&str>) -> Fate<'_> {
        let mut fate = Fate::default();
        // How the alert may get to the next child without having arrived: no child took it, or one
        // sent it elsewhere and continues.
        let (mut is_untaken, mut is_elsewhere) = (true, false);
        for child in &self.routes {
            let holds = || {
                child
                    .conditions
                    .iter()
                    .map(|condition| (condition, condition.holds(alert)))
            };
            if !(is_untaken || is_elsewhere) || holds().any(|(_, holds)| holds == Some(false)) {
                continue;
            }
            let undecided = holds()
                .filter(|(_, holds)| holds.is_none())
                .map(|(condition, _)| condition.text.as_str());
            let undecided: Vec<&str> = undecided.collect();
            let may_pass = !undecided.is_empty();
            let below = child.fate(alert, wanted);
            is_untaken &= may_pass;
            is_elsewhere = (is_elsewhere && may_pass) || (child.goes_on && below.may_miss);
            fate.may_miss |= !child.goes_on && below.may_miss;
            fate.arrivals.extend(below.arrivals);
            fate.others.extend(below.others);
            fate.undecided
                .extend(below.undecided.into_iter().chain(undecided));
        }
        fate.may_miss |= is_elsewhere;
        if is_untaken && wanted.contains(self.receiver.as_str()) {
            fate.arrivals.push(self);
        } else if is_untaken {
            fate.may_miss = true;
            fate.others.push(self);
        }
        fate
    }
}
