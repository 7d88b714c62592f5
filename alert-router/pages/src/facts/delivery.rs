//! Why alerts may not reach a person.

use gjallarhorn_daemon::names::DEFAULT_SENDER;
use gjallarhorn_daemon::shared::Shared;

use super::muted::Listing;
use super::senders;

/// As whole sentences, the worst first.
pub(crate) fn problems(shared: &Shared, muted: &Listing) -> Vec<String> {
    let mut problems = Vec::new();
    if let Some(reason) = shared.journal().failing {
        problems.push(format!(
            "Alerts are delivered from memory, because the journal cannot be written: {reason}."
        ));
    }
    problems.extend(target_problems(shared));
    problems.extend(heartbeat_problem(shared));
    problems.extend(senders::problems(shared));
    problems.extend(muted.problem.clone());
    if problems.is_empty() {
        problems = gaps(shared);
    }
    problems
}

/// What has not failed, but is not proven either.
fn gaps(shared: &Shared) -> Vec<String> {
    let mut gaps = Vec::new();
    for (name, (class, _)) in senders::states(shared) {
        if class == "bad" {
            gaps.push(format!("No webhook has arrived from {name} yet."));
        }
    }
    if shared.targets().is_empty() {
        gaps.push("No message can be sent without a target.".to_owned());
    }
    if gaps.is_empty() && watchdog_age_seconds(shared).is_none() {
        gaps.push("No Watchdog alert has arrived.".to_owned());
    }
    gaps
}

/// The age of the last Watchdog alert that proves the path from the rules to the router.
pub(crate) fn watchdog_age_seconds(shared: &Shared) -> Option<u64> {
    let with_rules = shared.engine().policy().expect_rules.clone();
    let default_has_rules = with_rules.iter().any(|name| name == DEFAULT_SENDER);
    shared.arrived().watchdog_age_seconds(default_has_rules)
}

/// Those about the targets.
pub(crate) fn target_problems(shared: &Shared) -> Vec<String> {
    let mut problems = Vec::new();
    for (name, status) in shared.targets() {
        let reason = status
            .reason
            .clone()
            .unwrap_or_else(|| "no reason is known".into());
        if status.stopped {
            problems.push(format!("Target {name} was stopped: {reason}."));
        } else if status.consecutive_failures > 0 {
            problems.push(format!(
                "Target {name} has failed: {reason}. Attempts in a row: {}.",
                status.consecutive_failures
            ));
        } else if status.is_late(shared.clock.now()) {
            problems.push(format!(
                "Target {name} has not taken a message that has waited for five minutes."
            ));
        }
    }
    if shared.engine().has_refused_alert() {
        problems.push("Targets have refused a critical alert, and none has taken it.".to_owned());
    }
    problems
}

/// That about the heartbeat.
pub(crate) fn heartbeat_problem(shared: &Shared) -> Option<String> {
    match &*shared.heartbeat() {
        Some(Err(reason)) => Some(format!("The last heartbeat has not arrived: {reason}.")),
        _ => None,
    }
}
