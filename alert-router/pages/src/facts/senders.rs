//! What the pages say about the senders: whether their alerts are known to arrive.

use std::collections::BTreeMap;
use std::time::Duration;

use gjallarhorn_daemon::endpoint::arrivals::refused::shown;
use gjallarhorn_daemon::endpoint::arrivals::{Refused, Report};
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_daemon::time::ago;

/// For how long a webhook shows that its sender works.
const FRESH_SECONDS: u64 = 600;

/// Why alerts may not arrive, as whole sentences.
pub(super) fn problems(shared: &Shared) -> Vec<String> {
    let (now, report, senders) = (shared.clock.now(), shared.arrived(), shared.senders());
    let refused = |(name, refused): (&str, Refused)| {
        format!(
            "The token of {name} ({}) is refused, so its alerts do not arrive. Give it the router's token.",
            refused.peer
        )
    };
    let mut problems: Vec<String> = shown(&report).into_iter().map(refused).collect();
    for (name, _) in senders
        .iter()
        .filter(|(name, status)| !status.silent && shared.engine().lacks_rules(name))
    {
        problems.push(format!(
            "{name} sends only the Watchdog alert of another project, so Gjallarhorn's alerts may be unable to fire."
        ));
    }
    for (name, status) in senders.iter().filter(|(_, status)| status.silent) {
        problems.push(format!(
            "No webhook from {name} for {}. Alerts may be missing.",
            ago(now.since(status.last_webhook_at))
        ));
    }
    if problems.is_empty() && senders.iter().all(|(name, _)| !has_sent(shared, name)) {
        problems.push("No webhook has arrived from Alertmanager yet.".into());
    }
    if problems.is_empty()
        && !senders
            .iter()
            .any(|(name, _)| is_heard(shared, &report, name))
    {
        problems.push(format!(
            "No Watchdog alert has arrived since the router started {} ago, so it cannot tell whether alerts would.",
            ago(Duration::from_secs(report.running_seconds))
        ));
    }
    problems
}

/// Whether a sender that is not silent is known to work: it has just sent something, or its silence
/// would be noticed.
fn is_heard(shared: &Shared, report: &Report, name: &str) -> bool {
    report.sender(name).is_some_and(|sender| {
        let is_watched = sender.watchdog_age_seconds.is_some()
            || shared.engine().policy().silent_after.contains_key(name);
        let age = sender.webhook_age_seconds.or(sender.fetched_age_seconds);
        age.is_some_and(|age| is_watched || age < FRESH_SECONDS)
    })
}

/// Whether anything of a sender has ever arrived. The engine also lists one that is only expected.
fn has_sent(shared: &Shared, name: &str) -> bool {
    let engine = shared.engine();
    !engine.receivers(name).is_empty()
        || engine.knows_our_watchdog(name)
        || !engine
            .policy()
            .expected_senders()
            .any(|expected| expected == name)
}

/// Each sender, with the class and the words for its last webhook.
pub(crate) fn states(shared: &Shared) -> BTreeMap<String, (&'static str, String)> {
    let (now, report) = (shared.clock.now(), shared.arrived());
    let mut states = BTreeMap::new();
    for (name, status) in shared.senders() {
        let last = format!("{} ago", ago(now.since(status.last_webhook_at)));
        let state = match (has_sent(shared, &name), status.silent) {
            (false, _) => ("bad", "never".to_owned()),
            (true, true) => ("bad", last),
            (true, false) if is_heard(shared, &report, &name) => ("good", last),
            (true, false) => ("soft", last),
        };
        states.insert(name, state);
    }
    for (name, refused) in shown(&report) {
        let words = format!(
            "refused {} ago, {} in a row",
            ago(Duration::from_secs(refused.age_seconds)),
            refused.count
        );
        states.insert(name.to_owned(), ("bad", words));
    }
    states
}
