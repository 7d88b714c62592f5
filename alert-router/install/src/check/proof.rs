//! Whether Alertmanager's alerts arrive at this router.
//!
//! Its configuration cannot show that: tokens and newer versions' URLs are hidden. The proof is its
//! Watchdog alert. The running router must have got the same alert, lately and since Alertmanager's
//! last reload. The webhook names its receiver, and the other alerts must be routed to that one.

use std::collections::BTreeSet;

use gjallarhorn_daemon::endpoint::arrivals::{Report, SenderReport};
use gjallarhorn_text::duration::{exact, rounded};

use super::alertmanager::{Alert, Alertmanager};
use super::finding::{Finding, are_clean, names};
use super::missing::{self, Sight, no_receiver};
use super::routes::{Known, Route};
use super::routing::{self, Alerts, Own, is_endpoint};
use super::server::address;

/// The longest interval of the Watchdog, in seconds. The router needs it to tell an outage from a
/// recovery.
const SELDOM: u64 = 300;
/// The longest wait for one. The shipped route needs 130 seconds.
const LONGEST_WAIT: u64 = 150;
/// How much later than its route says a Watchdog may arrive.
const SLACK: u64 = 10;
/// How long Prometheus may take to send an alert again that Alertmanager did not get.
const RESEND: u64 = 75;

/// What follows from it.
#[derive(Debug, Default)]
pub(super) struct Verdict {
    pub(super) findings: Vec<Finding>,
    /// Within how many seconds the Watchdog should arrive, if it is missing but not yet late.
    pub(super) due_in: u64,
}

impl From<Finding> for Verdict {
    fn from(finding: Finding) -> Verdict {
        Verdict {
            findings: vec![finding],
            due_in: 0,
        }
    }
}

/// A Watchdog of this Alertmanager that the router got.
#[derive(Clone, Copy, Debug)]
struct Arrival<'a> {
    sender: &'a SenderReport,
    receiver: &'a str,
    watchdog: &'a Alert,
    age: u64,
}

/// Judges one Alertmanager.
pub(super) fn judge(sight: Sight<'_>) -> Verdict {
    let alertmanager = sight.alertmanager;
    if alertmanager
        .figures
        .is_some_and(|figures| !figures.has_reloaded)
    {
        let what = "its last reload failed, so it still uses an older configuration. A key such as `route` or `receivers` may be in \
                    the file only once. Correct what this reports, and reload it:";
        return Finding::new(what, "amtool check-config /etc/prometheus/alertmanager.yml").into();
    }
    let arrivals = arrivals(sight);
    let own = own(sight, &arrivals);
    if !alertmanager.route.leads_to(&own.likely) {
        return no_receiver(sight.config, "no alert is sent to this router").into();
    }
    let mut verdict = Verdict::default();
    if alertmanager.own_watchdogs().next().is_none() {
        verdict.findings.push(no_watchdog(alertmanager));
    }
    for watchdog in alertmanager.own_watchdogs() {
        let Verdict { findings, due_in } = follow(sight, watchdog, &own, &arrivals);
        verdict.due_in = verdict.due_in.max(due_in);
        for finding in findings {
            if !verdict.findings.contains(&finding) {
                verdict.findings.push(finding);
            }
        }
    }
    let alerts = Alerts::new(alertmanager, sight.target_labels);
    verdict
        .findings
        .extend(routing::judge(alertmanager, &own, &alerts));
    if let Some(arrival) = arrivals.iter().min_by_key(|arrival| arrival.age) {
        verdict.findings.extend(other_name(sight, arrival.sender));
        let good = conclusion(
            alertmanager,
            arrival,
            are_clean(&verdict.findings).then(|| alerts.count()),
        );
        verdict.findings.insert(0, good);
    }
    verdict
}

/// What the arrival of a Watchdog shows. `routed` is the number of alerts that go the same way, if
/// all do.
fn conclusion(
    alertmanager: &Alertmanager,
    arrival: &Arrival<'_>,
    routed: Option<usize>,
) -> Finding {
    let seen = format!(
        "a Watchdog arrived {} ago through the receiver `{}`",
        rounded(arrival.age),
        names([arrival.receiver])
    );
    match (alertmanager.figures, routed) {
        (None, _) => Finding::not_checked(format!(
            "{seen}, but its /metrics cannot be read, which show reloads and failures"
        )),
        (Some(figures), _) if figures.accepted == 0 && figures.failed > 0 => Finding::new(
            format!(
                "{seen}, but from another Alertmanager: all webhooks of this one have failed. Its log says why:"
            ),
            missing::LOG,
        ),
        (Some(figures), _) if figures.accepted == 0 => Finding::not_checked(format!(
            "{seen}, but this Alertmanager has sent no webhook yet. In a cluster only one does"
        )),
        (_, Some(count)) => Finding::good(format!(
            "sends every alert to this router: {seen}, and the routes send all {count} essential alerts here"
        )),
        (_, None) => Finding::good(seen),
    }
}

/// The Watchdogs that prove something now.
fn arrivals(sight: Sight<'_>) -> Vec<Arrival<'_>> {
    let Sight {
        alertmanager,
        report,
        ..
    } = sight;
    let config_age = alertmanager
        .figures
        .map_or(u64::MAX, |figures| figures.config_age);
    let mut arrivals = Vec::new();
    // A refusal is listed until the next webhook is accepted, so the token may have changed since.
    for sender in report
        .iter()
        .flat_map(|report| &report.senders)
        .filter(|sender| sender.refused.is_none())
    {
        for (receiver, got) in sender
            .receivers
            .iter()
            .flat_map(|one| one.watchdogs.iter().map(move |got| (one, got)))
        {
            let Some(watchdog) = alertmanager
                .watchdogs
                .iter()
                .find(|one| one.fingerprint == got.fingerprint)
            else {
                continue;
            };
            let (receiver, age) = (receiver.name.as_str(), got.age_seconds);
            let period = route_of(alertmanager, watchdog, &[receiver].into())
                .map(|route| route.period().min(2 * SELDOM));
            // Both ages are whole seconds.
            if period.is_some_and(|period| age <= period + SLACK) && age + 2 < config_age {
                arrivals.push(Arrival {
                    sender,
                    receiver,
                    watchdog,
                    age,
                });
            }
        }
    }
    arrivals
}

/// The route that sends an alert to one of the receivers.
fn route_of<'a>(
    alertmanager: &'a Alertmanager,
    alert: &Alert,
    receivers: &BTreeSet<&str>,
) -> Option<&'a Route> {
    let known = Known {
        labels: &alert.labels,
        open: &BTreeSet::new(),
    };
    alertmanager
        .route
        .fate(known, receivers)
        .arrivals
        .into_iter()
        .min_by_key(|route| route.period())
}

/// The receivers that lead to this router.
fn own<'a>(sight: Sight<'a>, arrivals: &[Arrival<'a>]) -> Own<'a> {
    let alertmanager = sight.alertmanager;
    let proven = proven_receivers(alertmanager, arrivals);
    let (mut likely, mut hidden) = (proven.clone(), BTreeSet::new());
    let all = alertmanager
        .receivers
        .iter()
        .map(|one| one.name.as_str())
        .collect();
    for (name, webhook) in alertmanager.webhooks(&all) {
        match webhook.url() {
            _ if name.contains("gjallarhorn") || has_ever_sent(sight, name) => likely.insert(name),
            Some(url) if is_endpoint(url) || missing::has_own_port(sight.config, &address(url)) => {
                likely.insert(name)
            }
            Some(_) => continue,
            None => hidden.insert(name),
        };
    }
    // Behind a hidden URL may be this router, whatever the receiver is called.
    Own {
        proven,
        likely: if likely.is_empty() { hidden } else { likely },
    }
}

/// The receivers of the Watchdogs, and the others through which the same senders have sent since
/// the last reload.
fn proven_receivers<'a>(
    alertmanager: &Alertmanager,
    arrivals: &[Arrival<'a>],
) -> BTreeSet<&'a str> {
    let config_age = alertmanager.figures.map_or(0, |figures| figures.config_age);
    let mut proven = BTreeSet::new();
    for arrival in arrivals {
        proven.insert(arrival.receiver);
        for other in &arrival.sender.receivers {
            // Both ages are whole seconds.
            if other.webhook_age_seconds + 2 < config_age {
                proven.insert(other.name.as_str());
            }
        }
    }
    proven
}

pub(super) fn has_ever_sent(sight: Sight<'_>, receiver: &str) -> bool {
    let Some(report) = sight.report else {
        return false;
    };
    report
        .senders
        .iter()
        .flat_map(|sender| &sender.receivers)
        .any(|one| one.name == receiver)
}

pub(super) fn no_watchdog(alertmanager: &Alertmanager) -> Finding {
    let what = match alertmanager.watchdogs.is_empty() {
        true => "it has no alert `Watchdog`, which always fires",
        false => "its alert `Watchdog` is that of another project, and hides that ours is missing",
    };
    let why = "Prometheus has not loaded Gjallarhorn's rules, or does not send here. After a start or a reload, wait two minutes";
    Finding::new(format!("{what}. {why}"), "")
}

/// What keeps one Watchdog from arriving, or from arriving often enough.
fn follow(sight: Sight<'_>, watchdog: &Alert, own: &Own<'_>, arrivals: &[Arrival<'_>]) -> Verdict {
    const BLIND: &str = "so the router cannot notice that alerts have stopped";
    let lines = format!(
        "route:\n  routes:\n    - matchers: [alertname=\"Watchdog\"]\n      receiver: {}\n      group_wait: 0s\n      \
         group_interval: 1m\n      repeat_interval: 1m",
        own.name()
    );
    if watchdog.is_suppressed() {
        let what =
            format!("the alert `Watchdog` is silenced or inhibited, {BLIND}. Find the silence:");
        return Finding::new(what, "amtool silence query alertname=Watchdog").into();
    }
    let receivers = &watchdog.receivers() & &own.likely;
    let Some(route) = route_of(sight.alertmanager, watchdog, &receivers) else {
        let others = names(watchdog.receivers());
        let what = format!(
            "the alert `Watchdog` goes to `{others}` and not to this router, {BLIND}. Put this before the other routes:"
        );
        return Finding::new(what, lines).into();
    };
    let every = route.repeat_interval.max(route.group_interval);
    if every > SELDOM {
        let what = format!(
            "the alert `Watchdog` is repeated only every {}, {BLIND} until much later. Put this before the other routes:",
            exact(every)
        );
        return Finding::new(what, lines).into();
    }
    if arrivals
        .iter()
        .any(|arrival| arrival.watchdog.fingerprint == watchdog.fingerprint)
    {
        return Verdict::default();
    }
    let Some(report) = sight.report else {
        return Finding::not_checked(
            "whether its webhooks arrive, which only the running router knows",
        )
        .into();
    };
    let due_in = (route.period().max(route.group_wait) + SLACK)
        .saturating_sub(undisturbed(sight, report, watchdog));
    if due_in > LONGEST_WAIT {
        return Finding::not_checked(format!(
            "its next Watchdog may take {}. Run this check again then",
            exact(due_in.next_multiple_of(60))
        ))
        .into();
    }
    Verdict {
        findings: vec![missing::explain(
            sight,
            report,
            &receivers,
            route.period() + SLACK,
        )],
        due_in,
    }
}

/// For how many seconds the Watchdog has had the chance to arrive.
fn undisturbed(sight: Sight<'_>, report: &Report, watchdog: &Alert) -> u64 {
    let figures = sight.alertmanager.figures.unwrap_or_default();
    let fires_for =
        u64::try_from(figures.now.as_second() - watchdog.starts_at.as_second()).unwrap_or(0);
    let refusals = report
        .refusals()
        .map(|(_, refused)| refused.first_age_seconds);
    refusals
        .chain([
            report.running_seconds,
            figures.config_age,
            fires_for.saturating_sub(RESEND),
        ])
        .min()
        .unwrap_or(0)
}

/// The configuration expects this Alertmanager under another name than it uses.
fn other_name(sight: Sight<'_>, sender: &SenderReport) -> Option<Finding> {
    let heard = sight
        .report?
        .senders
        .iter()
        .filter(|sender| sender.webhook_age_seconds.is_some());
    let heard: BTreeSet<&String> = heard.map(|sender| &sender.name).collect();
    let expected = sight
        .config
        .senders
        .iter()
        .filter(|(_, sender)| sender.silent_after.is_some())
        .map(|(name, _)| name);
    let unheard: Vec<&String> = expected.filter(|name| !heard.contains(name)).collect();
    let (name, others) = (names([&sender.name]), names(&unheard));
    let what = format!(
        "Alertmanager sends under the name `{name}`, but `senders` expects `{others}`, which has sent nothing and will be reported as silent"
    );
    (!unheard.is_empty() && !sight.config.senders.contains_key(&sender.name))
        .then(|| Finding::warning(what))
}
