//! Mistakes in Alertmanager's configuration: alerts that go elsewhere, settings of the webhook,
//! silences, and messages that come twice.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_daemon::catalogue::LABEL;
use gjallarhorn_daemon::text::shown;
use gjallarhorn_engine::Labels;
use gjallarhorn_text::duration::exact;

use super::alertmanager::{Alertmanager, Receiver};
use super::finding::{Finding, Kind, names};
use super::routes::{Condition, Known, Route};
use super::shipped::{self, ALERTS, WATCHDOG};

/// The longest `repeat_interval`, in seconds, with which a critical alert reminds in time.
const LONGEST_REPEAT: u64 = 4 * 3600;

/// The receivers that send to this router.
#[derive(Debug, Default)]
pub(super) struct Own<'a> {
    /// Those whose webhooks arrive.
    pub(super) proven: BTreeSet<&'a str>,
    /// The same, and those whose name or URL says so.
    pub(super) likely: BTreeSet<&'a str>,
}

impl Own<'_> {
    /// The one to name in advice.
    pub(super) fn name(&self) -> String {
        shown(
            self.proven
                .first()
                .or(self.likely.first())
                .copied()
                .unwrap_or("gjallarhorn"),
        )
    }
}

/// The shipped alerts as Alertmanager would get them.
#[derive(Debug)]
pub(super) struct Alerts {
    pub(crate) alerts: Vec<(&'static str, Labels)>,
    open: BTreeSet<String>,
}

impl Alerts {
    /// `target_labels` are those that Prometheus gives to what it scrapes. Its external labels are
    /// seen on the Watchdog.
    pub(super) fn new(alertmanager: &Alertmanager, target_labels: &BTreeSet<String>) -> Alerts {
        let mut external: BTreeSet<Labels> = alertmanager
            .own_watchdogs()
            .map(|alert| alert.labels.clone())
            .collect();
        let mut open = shipped::data_labels();
        if external.is_empty() {
            // Only the Watchdog shows whether the rules have the label by which `setup` routes.
            open.insert(LABEL.0.to_owned());
            external.insert(Labels::new());
        }
        open.extend(target_labels.iter().cloned());
        let others = || ALERTS.iter().filter(|alert| alert.name != WATCHDOG);
        let with = |external: Labels| {
            others().map(move |alert| {
                (
                    alert.name.as_str(),
                    external
                        .clone()
                        .into_iter()
                        .chain(alert.labels.clone())
                        .collect(),
                )
            })
        };
        Alerts {
            alerts: external.into_iter().flat_map(with).collect(),
            open,
        }
    }

    pub(super) fn each(&self) -> impl Iterator<Item = (&'static str, Known<'_>)> {
        self.alerts.iter().map(|(name, labels)| {
            (
                *name,
                Known {
                    labels,
                    open: &self.open,
                },
            )
        })
    }

    /// How many names they have.
    pub(super) fn count(&self) -> usize {
        self.each()
            .map(|(name, _)| name)
            .collect::<BTreeSet<_>>()
            .len()
    }
}

/// Everything wrong with routes, receivers and silences.
pub(super) fn judge(alertmanager: &Alertmanager, own: &Own<'_>, alerts: &Alerts) -> Vec<Finding> {
    let mut findings = astray(&alertmanager.route, own, alerts);
    findings.extend(held(&alertmanager.route, own, alerts));
    findings.extend(seldom(&alertmanager.route, own, alerts));
    findings.extend(
        own.likely
            .iter()
            .flat_map(|name| settings(alertmanager, name)),
    );
    findings.extend(doubled(alertmanager, &own.likely));
    findings.extend(silenced(alertmanager, alerts));
    findings
}

/// Alerts that do not get to this router, or may not.
fn astray(route: &Route, own: &Own<'_>, alerts: &Alerts) -> Vec<Finding> {
    // The alerts by what happens to them, and by the lines that correct it if that is certain.
    let mut groups: BTreeMap<_, BTreeSet<&str>> = BTreeMap::new();
    for (name, alert) in alerts.each() {
        let (likely, proven) = (
            route.fate(alert, &own.likely),
            route.fate(alert, &own.proven),
        );
        // Alertmanager itself tells the person that the router is down.
        let is_direct = |route: &&Route| route.receiver.ends_with("without-router");
        if name == "RouterDown" && likely.others.iter().any(is_direct) {
            continue;
        }
        let others = receivers(likely.others.iter().copied());
        let why = if likely.arrivals.is_empty() {
            (
                format!("go only to `{others}`, and not to this router"),
                likely.others.last().map(|last| same_route(last, own)),
            )
        } else if likely.may_miss {
            (
                format!(
                    "may go only to `{others}`, which depends on {}",
                    names(&likely.undecided)
                ),
                None,
            )
        } else if proven.may_miss && !own.proven.is_empty() {
            let unproven = receivers(
                likely
                    .arrivals
                    .into_iter()
                    .filter(|route| !own.proven.contains(route.receiver.as_str())),
            );
            (
                format!("go to `{unproven}`, from which this router has had no webhook lately"),
                None,
            )
        } else {
            continue;
        };
        groups.entry(why).or_default().insert(name);
    }
    let finding = |((why, lines), alerts): ((String, Option<Advice>), BTreeSet<&str>)| {
        let what = format!("these alerts {why}: {}", names(alerts));
        match lines {
            Some((advice, lines)) => Finding::new(format!("{what}. {advice}"), lines),
            None => Finding::not_checked(what),
        }
    };
    groups.into_iter().map(finding).collect()
}

fn receivers<'a>(routes: impl Iterator<Item = &'a Route>) -> String {
    names(routes.map(|route| &route.receiver).collect::<BTreeSet<_>>())
}

/// A sentence, and the lines that follow it.
type Advice = (&'static str, String);

/// A route that sends to this router what `other` takes.
fn same_route(other: &Route, own: &Own<'_>) -> Advice {
    let matcher =
        |condition: &Condition| format!("'{}'", shown(&condition.text).replace('\'', "''"));
    let (receiver, matchers) = (
        own.name(),
        other
            .conditions
            .iter()
            .map(matcher)
            .collect::<Vec<_>>()
            .join(", "),
    );
    match matchers.as_str() {
        "" => (
            "Change the receiver of the route that takes all other alerts:",
            format!("receiver: {receiver}"),
        ),
        _ => (
            "Remove their route, or give it `continue: true` and put this after it:",
            format!("- matchers: [{matchers}]\n  receiver: {receiver}"),
        ),
    }
}

/// Critical alerts whose route sends nothing at some hours.
fn held(route: &Route, own: &Own<'_>, alerts: &Alerts) -> Option<Finding> {
    let critical = alerts.each().filter(|(_, alert)| {
        alert
            .labels
            .get("severity")
            .is_some_and(|one| one == "critical")
    });
    let routes = critical.flat_map(|(_, alert)| route.fate(alert, &own.likely).arrivals);
    let intervals: BTreeSet<&String> = routes.flat_map(|route| &route.time_intervals).collect();
    let what = format!(
        "Alertmanager holds critical alerts back at some hours, by the time interval `{}`",
        names(&intervals)
    );
    (!intervals.is_empty()).then(|| Finding::warning(what))
}

/// Routes to this router that repeat their alerts too seldom.
fn seldom(route: &Route, own: &Own<'_>, alerts: &Alerts) -> Option<Finding> {
    let ringing = alerts
        .each()
        .filter(|(_, alert)| alert.labels.get("severity").is_none_or(|one| one != "info"));
    let routes = ringing.flat_map(|(_, alert)| route.fate(alert, &own.likely).arrivals);
    let slowest = routes
        .filter(|route| route.repeat_interval > LONGEST_REPEAT)
        .max_by_key(|route| route.repeat_interval)?;
    let which = match names(slowest.conditions.iter().map(|condition| &condition.text)).as_str() {
        "" => format!("to `{}`", shown(&slowest.receiver)),
        matchers => format!("for {matchers}"),
    };
    let what = format!(
        "Alertmanager's route {which} repeats an alert only every {}. The router reminds only when an alert is repeated. In that route:",
        exact(slowest.repeat_interval)
    );
    Some(Finding {
        kind: Kind::Warning,
        ..Finding::new(what, "repeat_interval: 4h")
    })
}

/// What a webhook for this router must not set.
fn settings(alertmanager: &Alertmanager, receiver: &str) -> Vec<Finding> {
    let mut webhooks = alertmanager.webhooks(&[receiver].into());
    if webhooks
        .iter()
        .any(|(_, webhook)| webhook.url().is_some_and(is_endpoint))
    {
        webhooks.retain(|(_, webhook)| webhook.url().is_some_and(is_endpoint));
    }
    let name = shown(receiver);
    let mistakes = [
        (
            webhooks
                .iter()
                .filter(|(_, webhook)| webhook.send_resolved == Some(false))
                .count(),
            "does not send the end of alerts, so no message ever turns green",
            "send_resolved: true",
        ),
        (
            webhooks
                .iter()
                .filter(|(_, webhook)| webhook.max_alerts > 0)
                .count(),
            "cuts off alerts, and may call a group resolved that still fires",
            "max_alerts: 0",
        ),
    ];
    let finding = |(count, what, line): (usize, &str, &str)| {
        let lines = format!("receivers:\n  - name: {name}\n    webhook_configs:\n      - {line}");
        if count == webhooks.len() {
            return Finding::new(format!("the receiver `{name}` {what}:"), lines);
        }
        let what =
            format!("one of the webhooks of `{name}` {what}. If it is the one for this router:");
        Finding {
            kind: Kind::NotChecked,
            ..Finding::new(what, lines)
        }
    };
    mistakes
        .into_iter()
        .filter(|(count, ..)| *count > 0)
        .map(finding)
        .collect()
}

/// Whether a URL has the path of a router.
pub(super) fn is_endpoint(url: &str) -> bool {
    url.contains("/v1/alertmanager")
}

/// Silences that cover an alert on every host.
fn silenced(alertmanager: &Alertmanager, alerts: &Alerts) -> Vec<Finding> {
    let Some(silences) = &alertmanager.silences else {
        return vec![Finding::not_checked("its silences cannot be read")];
    };
    let mut findings = Vec::new();
    for silence in silences {
        let Some(matchers) = silence.active_matchers() else {
            continue;
        };
        let conditions: Vec<_> = matchers
            .map(|(label, operator, value)| Condition::new(label, operator, value))
            .collect();
        let is_covered = |alert| {
            conditions
                .iter()
                .all(|condition| condition.holds(alert) == Some(true))
        };
        let covered: BTreeSet<&str> = alerts
            .each()
            .filter(|(_, alert)| is_covered(*alert))
            .map(|(name, _)| name)
            .collect();
        if !covered.is_empty() {
            let id = shown(&silence.id);
            let end = silence.ends_at;
            let covered = names(covered);
            findings.push(Finding::warning(format!(
                "Alertmanager's silence {id} mutes on all hosts, until {end:.3}: {covered}"
            )));
        }
    }
    findings
}

/// A receiver with which Alertmanager itself writes to Discord what this router writes, too.
fn doubled(alertmanager: &Alertmanager, own: &BTreeSet<&str>) -> Option<Finding> {
    let is_discord = |receiver: &&Receiver| !receiver.discord_configs.is_empty();
    let discord: BTreeSet<&str> = alertmanager
        .receivers
        .iter()
        .filter(is_discord)
        .map(|one| one.name.as_str())
        .collect();
    let same = discord.intersection(own).next().copied();
    let name = same.or_else(|| {
        goes_both_ways(&alertmanager.route, &discord, own).then(|| discord.first().copied())?
    })?;
    let what = "Alertmanager writes alerts to Discord itself, and this router writes them, too. Remove its own receiver:";
    Some(Finding::new(
        what,
        format!(
            "receivers:\n  - name: {}\n    discord_configs: # remove this",
            shown(name)
        ),
    ))
}

/// Whether alerts go to Discord directly and to this router: over a route that says `continue`.
/// Alerts about the router itself may do that.
fn goes_both_ways(route: &Route, discord: &BTreeSet<&str>, own: &BTreeSet<&str>) -> bool {
    let is_both = |index: usize, first: &Route| {
        first.goes_on
            && !first
                .conditions
                .iter()
                .any(|condition| condition.text.contains("Router"))
            && route.routes.iter().skip(index + 1).any(|second| {
                (first.leads_to(discord) && second.leads_to(own))
                    || (first.leads_to(own) && second.leads_to(discord))
            })
    };
    route
        .routes
        .iter()
        .enumerate()
        .any(|(index, first)| is_both(index, first))
        || route
            .routes
            .iter()
            .any(|child| goes_both_ways(child, discord, own))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn before_the_first_watchdog_the_route_of_setup_is_no_mistake() {
        let kinds = |matcher: &str| {
            let root = json!({"receiver": "discord", "routes": [{"receiver": "own", "matchers": [matcher]}]});
            let route = Route::new(&serde_json::from_value(root).unwrap(), &Route::default());
            let own = Own {
                likely: ["own"].into(),
                ..Own::default()
            };
            let findings = astray(
                &route,
                &own,
                &Alerts::new(&Alertmanager::default(), &BTreeSet::new()),
            );
            findings
                .iter()
                .map(|finding| finding.kind)
                .collect::<Vec<_>>()
        };
        assert_eq!(kinds("rules=\"gjallarhorn\""), [Kind::NotChecked]);
        assert_eq!(kinds("team=\"db\""), [Kind::Mistake]);
    }

    #[test]
    fn a_long_repeat_interval_counts_only_on_the_way_to_this_router() {
        let said = |child: Value| {
            let root = json!({"receiver": "other", "repeat_interval": "12h", "routes": [child]});
            let route = Route::new(&serde_json::from_value(root).unwrap(), &Route::default());
            let alerts = ALERTS
                .iter()
                .map(|alert| (alert.name.as_str(), alert.labels.clone()))
                .collect();
            let own = Own {
                likely: ["own"].into(),
                ..Own::default()
            };
            seldom(
                &route,
                &own,
                &Alerts {
                    alerts,
                    open: BTreeSet::new(),
                },
            )
            .map(|finding| finding.text(""))
        };
        let inherited = said(json!({"receiver": "own"})).unwrap();
        assert!(inherited.starts_with(
            "warning: Alertmanager's route to `own` repeats an alert only every 12 h"
        ));
        assert_eq!(
            said(
                json!({"receiver": "own", "repeat_interval": "4h", "match": {"severity": "critical"}})
            ),
            None
        );
        assert_eq!(
            said(json!({"receiver": "own", "match": {"severity": "info"}})),
            None
        );
    }
}
