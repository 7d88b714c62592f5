//! Judges an Alertmanager from which the router fetches its alerts, as it does with the chart.
//!
//! No route has to lead to the router then. But the owner's routes get our alerts too, and one
//! route has to tell of a router that is down.

use std::collections::BTreeSet;

use anyhow::Result;
use gjallarhorn_daemon::api::alertmanager::{ROUTER_DOWN, USUAL_RECEIVER};
use gjallarhorn_daemon::catalogue::catalogue;
use gjallarhorn_daemon::installation::{CHART, fetches_alerts};
use gjallarhorn_daemon::names::DEFAULT_SENDER;
use gjallarhorn_text::duration::rounded;

use super::alertmanager::{Alert, Alertmanager};
use super::finding::{Finding, names};
use super::missing::Sight;
use super::proof::{Verdict, has_ever_sent, no_watchdog};
use super::routing::Alerts;
use super::shipped::WATCHDOG;

/// The router stores the Watchdog alert every two minutes.
const FRESH_SECONDS: u64 = 150;
/// After its start, a router that had webhooks waits this long for them before it fetches.
const LONGEST_WAIT: u64 = 215;

/// Whether the router fetches the alerts of this Alertmanager, or should.
pub(super) fn applies(sight: Sight<'_>) -> bool {
    let mut receivers = sight.alertmanager.receivers.iter();
    let has_webhook = receivers.any(|one| {
        let is_ours = one.name.contains(USUAL_RECEIVER) || has_ever_sent(sight, &one.name);
        is_ours && !one.webhook_configs.is_empty()
    });
    let can_fetch = fetches_alerts() && !sight.config.alertmanagers.is_empty();
    can_fetch && (fetched_age(sight).is_some() || !has_webhook)
}

/// How long ago the router has fetched the Watchdog alert, if that was lately.
fn fetched_age(sight: Sight<'_>) -> Option<u64> {
    let age = sight.report?.sender(DEFAULT_SENDER)?.fetched_age_seconds;
    age.filter(|age| *age <= FRESH_SECONDS)
}

/// `foreign` are the names of the alerts of other projects.
pub(super) fn judge(sight: Sight<'_>, foreign: &BTreeSet<String>) -> Result<Verdict> {
    let mut verdict = arrival(sight);
    verdict.findings.extend(sent_twice(sight, foreign)?);
    Ok(verdict)
}

fn arrival(sight: Sight<'_>) -> Verdict {
    let watchdogs = || sight.alertmanager.own_watchdogs();
    if watchdogs().next().is_none() {
        return no_watchdog(sight.alertmanager).into();
    }
    if watchdogs().all(Alert::is_silenced) {
        let what = "the alert `Watchdog` is silenced, so the router cannot tell whether alerts \
                    arrive. End that silence, which `status` lists";
        return Finding::new(what, "").into();
    }
    let Some(report) = sight.report else {
        let what = "whether its alerts arrive, which only the running router knows";
        return Finding::not_checked(what).into();
    };

    let Some(age) = fetched_age(sight) else {
        let what = "it has our Watchdog, but the router has not fetched it. Its log says why:";
        return Verdict {
            findings: vec![Finding::new(
                what,
                "sudo journalctl -u gjallarhorn-router -n 50",
            )],
            due_in: LONGEST_WAIT.saturating_sub(report.running_seconds).max(10),
        };
    };
    let what = "the router fetches our alerts from it, whatever its routes say";
    Finding::good(format!("{what}: the last Watchdog {} ago", rounded(age))).into()
}

/// Whether Alertmanager has loaded the chart's AlertmanagerConfig. Nothing if the chart has none.
pub(super) fn router_down(alertmanager: &Alertmanager) -> Option<Finding> {
    CHART.as_ref().filter(|chart| chart.has_router_down)?;
    if alertmanager.notifying.has_router_down {
        return Some(Finding::good(
            "has the route that rings if the router is down",
        ));
    }

    let what = "it has not loaded the chart's AlertmanagerConfig, so nothing rings if the router is \
                down. After an installation, wait two minutes. The Secret needs the key that \
                `discordSlackKey` names, and these selectors must take the chart's namespace and \
                `monitoring.labels`:";
    let selectors = "kubectl get alertmanager -A -o \
        jsonpath='{..alertmanagerConfigSelector} {..alertmanagerConfigNamespaceSelector}'";
    Some(Finding::new(what, selectors))
}

/// The route that keeps our alerts from the owner's receivers, if these may get them.
fn sent_twice(sight: Sight<'_>, foreign: &BTreeSet<String>) -> Result<Option<Finding>> {
    let alertmanager = sight.alertmanager;
    // A route cannot tell two alerts with one name apart. Without our receiver, only the owner's
    // can tell of a router that is down.
    let is_stopped = |name: &str| {
        !foreign.contains(name)
            && name != WATCHDOG
            && (name != ROUTER_DOWN || alertmanager.notifying.has_router_down)
    };

    let own = BTreeSet::from_iter(alertmanager.notifying.own.iter().map(String::as_str));
    let mut reached = BTreeSet::new();
    let alerts = Alerts::new(alertmanager, sight.target_labels);
    for (_, alert) in alerts.each().filter(|(name, _)| is_stopped(name)) {
        let routes = alertmanager.route.fate(alert, &own).arrivals;
        reached.extend(routes.into_iter().map(|route| route.receiver.as_str()));
    }
    if reached.is_empty() {
        return Ok(None);
    }

    let all = catalogue()?.alerts.keys().map(String::as_str);
    let pattern = Vec::from_iter(all.filter(|name| is_stopped(name))).join("|");
    // The operator names the receivers of an AlertmanagerConfig NAMESPACE/OBJECT/NAME.
    let (place, lines) = match alertmanager.route.receiver.rsplit_once('/') {
        Some((object, _)) => (
            format!("`spec` of the AlertmanagerConfig {}", names([object])),
            route(&pattern, |name, operator, value| {
                format!("{{name: {name}, matchType: '{operator}', value: '{value}'}}")
            }),
        ),
        None => (
            "`alertmanager.config` in the values of kube-prometheus-stack. Helm replaces a list as \
             a whole, so also write the stack's default entries if you use them"
                .to_owned(),
            route(&pattern, |name, operator, value| {
                format!("'{name}{operator}\"{value}\"'")
            }),
        ),
    };
    let what = format!(
        "your receivers get our alerts too: {}. To stop that, put these entries first in the two lists of {place}:",
        names(reached)
    );
    Ok(Some(Finding {
        change: lines,
        ..Finding::warning(what)
    }))
}

/// The routes to nobody for our alerts. The stack's Watchdog alert has another severity.
fn route(pattern: &str, matcher: impl Fn(&str, &str, &str) -> String) -> String {
    let watchdog = [
        matcher("alertname", "=", WATCHDOG),
        matcher("severity", "=", "info"),
    ];
    format!(
        "receivers:\n  - name: nobody\nroute:\n  routes:\n    - receiver: nobody\n      matchers: [{}]\n    - receiver: nobody\n      matchers: [{}]",
        watchdog.join(", "),
        matcher("alertname", "=~", pattern)
    )
}
