//! The page `/`: the alerts that fire, and whether notifications are delivered.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::time::Duration;

use gjallarhorn_engine::{FiringGroup, Severity, TargetName, TargetStatus, Timestamp};
use gjallarhorn_service::http::Head;

use super::wall::view::{commands, facts_about};
use super::{AGAIN, ago, escape, frame};
use crate::endpoint::arrivals::Refused;
use crate::endpoint::refusals;
use crate::ledger::formatted;
use crate::serve::metrics_page;
use crate::shared::Shared;

/// Lines on the page; a storm has more than anybody reads.
const SHOWN: usize = 20;

/// The page.
#[must_use]
pub fn page(shared: &Shared, _head: &Head) -> String {
    let mut body = String::new();
    let problems = problems(shared);
    // An info is no trouble: it never rings either.
    let mut troubles = shared.engine().firing_groups();
    troubles.retain(|trouble| trouble.severity > Severity::Info);
    let title = title(troubles.len(), problems.len());
    let well = troubles.is_empty() && problems.is_empty();
    let _ = write!(body, "<h1 class=\"{}\">{title}</h1>", if well { "good" } else { "bad" });
    for problem in &problems {
        let _ = write!(body, "<p>{}</p>", escape(problem));
    }
    body.push_str(&list(&troubles, shared.clock.now()));
    body.push_str(&maintenance(shared));
    for warning in &shared.site().warnings {
        let _ = write!(body, "<p class=\"note\">{}</p>", commands(warning));
    }
    body.push_str(&targets(shared));
    body.push_str(&senders(shared));
    body.push_str(&journal(shared));
    frame(&title, "/", AGAIN, &body)
}

/// The title. That the router works does not mean that the cluster does.
fn title(troubles: usize, problems: usize) -> String {
    match (troubles, problems) {
        (0, 0) => "Nothing is wrong, and messages get through".into(),
        (0, _) => "Alerts may be missing".into(),
        (1, _) => "One thing is wrong".into(),
        (many, _) => format!("{many} things are wrong"),
    }
}

fn list(troubles: &[FiringGroup], now: Timestamp) -> String {
    let line = |trouble: &FiringGroup| {
        format!("<li>{} <small>for {}</small>", escape(&trouble.line), facts_about(trouble, now))
    };
    let lines: String = troubles.iter().take(SHOWN).map(line).collect();
    match troubles.len() {
        0 => String::new(),
        many if many > SHOWN => format!("<ul class=\"wrong\">{lines}<li>and {} more</ul>", many - SHOWN),
        _ => format!("<ul class=\"wrong\">{lines}</ul>"),
    }
}

/// Why alerts may not reach a person, as whole sentences, the worst first.
pub(super) fn problems(shared: &Shared) -> Vec<String> {
    let mut problems = Vec::new();
    if let Some(reason) = shared.journal().failing {
        problems.push(format!("Alerts are delivered from memory, because the journal cannot be written: {reason}."));
    }
    for (name, status) in metrics_page::targets(shared) {
        let reason = status.reason.clone().unwrap_or_else(|| "no reason is known".into());
        if status.stopped {
            problems.push(format!("Target {name} was stopped: {reason}."));
        } else if status.consecutive_failures > 0 {
            problems.push(format!(
                "Target {name} was not reached {} times in a row: {reason}.",
                status.consecutive_failures
            ));
        }
    }
    problems.extend(sender_problems(shared));
    problems
}

fn sender_problems(shared: &Shared) -> Vec<String> {
    let (now, report, senders) = (shared.clock.now(), shared.arrived(), shared.senders());
    let refused = |(name, refused): (&str, Refused)| {
        format!(
            "The token of {name} ({}) is refused, so its alerts do not arrive. Give it the router's token.",
            refused.peer
        )
    };
    let mut problems: Vec<String> = refusals::shown(&report).into_iter().map(refused).collect();
    for (name, status) in senders.iter().filter(|(_, status)| status.silent) {
        problems.push(format!(
            "No webhook from {name} for {}. Alerts may be missing.",
            ago(now.since(status.last_webhook_at))
        ));
    }
    if problems.is_empty() && senders.iter().all(|(name, _)| !has_sent(shared, name)) {
        problems.push("No webhook has arrived from Alertmanager yet.".into());
    }
    problems
}

/// Whether a sender has ever sent a webhook. The engine also lists one that is only expected.
fn has_sent(shared: &Shared, name: &str) -> bool {
    let engine = shared.engine();
    !engine.receivers(name).is_empty() || !engine.policy().silent_after.contains_key(name)
}

/// The hosts that a person works on, and the button to begin or end it.
fn maintenance(shared: &Shared) -> String {
    let line = |(host, until): (&str, Timestamp)| {
        format!("<p>No messages about {} until {}</p>", escape(host), formatted(until.0, "%H:%M"))
    };
    let lines: String = shared.engine().maintenance(shared.clock.now()).map(line).collect();
    format!("{lines}<p class=\"buttons\"><a href=\"{}\">Maintenance</a></p>", super::maintenance::PATH)
}

fn targets(shared: &Shared) -> String {
    let now = shared.clock.now();
    let rows: String = metrics_page::targets(shared).iter().map(|(name, status)| target(name, status, now)).collect();
    if rows.is_empty() {
        return "<h2>Targets</h2><p class=\"empty\">There is no target. Name one in the configuration.</p>".into();
    }
    format!(
        "<h2>Targets</h2><table><thead><tr><th>Name<th>State<th>Waiting<th>Oldest<th>Last delivery</tr></thead>\
         <tbody>{rows}</tbody></table>"
    )
}

fn target(name: &TargetName, status: &TargetStatus, now: Timestamp) -> String {
    let state = match (status.stopped, status.consecutive_failures) {
        (true, _) => "<span class=\"bad\">stopped</span>".to_owned(),
        (false, 0) => "<span class=\"good\">takes messages</span>".to_owned(),
        (false, failures) => format!("<span class=\"bad\">{failures} failures</span>"),
    };
    let since = |at: Option<Timestamp>, none: &str| at.map_or(none.to_owned(), |at| ago(now.since(at)));
    let told = status.last_delivery_at.map_or_else(|| "never".to_owned(), |at| format!("{} ago", ago(now.since(at))));
    format!(
        "<tr><th scope=\"row\">{}</th><td data-name=\"State\">{state}</td><td data-name=\"Waiting\">{}</td>\
         <td data-name=\"Oldest\">{}</td><td data-name=\"Last delivery\">{told}</td></tr>",
        escape(&name.0),
        status.waiting,
        since(status.oldest, "–"),
    )
}

fn senders(shared: &Shared) -> String {
    let (now, report) = (shared.clock.now(), shared.arrived());
    let mut states = BTreeMap::new();
    for (name, status) in shared.senders() {
        let last = format!("{} ago", ago(now.since(status.last_webhook_at)));
        let state = match (has_sent(shared, &name), status.silent) {
            (false, _) => ("bad", "never".to_owned()),
            (true, true) => ("bad", last),
            (true, false) => ("good", last),
        };
        states.insert(name, state);
    }
    for (name, refused) in refusals::shown(&report) {
        let words =
            format!("refused {} ago, {} in a row", ago(Duration::from_secs(refused.age_seconds)), refused.count);
        states.insert(name.to_owned(), ("bad", words));
    }
    let row = |(name, (class, words)): (&String, &(&str, String))| {
        format!(
            "<tr><th scope=\"row\">{}</th><td data-name=\"Last webhook\" class=\"{class}\">{words}</td></tr>",
            escape(name)
        )
    };
    let rows: String = states.iter().map(row).collect();
    if rows.is_empty() {
        return "<h2>Senders</h2><p class=\"empty\">No webhook has arrived yet. Point Alertmanager's webhook at \
                <code>/v1/alertmanager</code>.</p>"
            .into();
    }
    format!("<h2>Senders</h2><table><thead><tr><th>Name<th>Last webhook</tr></thead><tbody>{rows}</tbody></table>")
}

fn journal(shared: &Shared) -> String {
    let state = shared.journal();
    let size = state.bytes.map_or_else(String::new, |bytes| format!(", {} MiB", bytes >> 20));
    let words = match state.failing {
        None => format!("<span class=\"good\">is written</span>{size}"),
        Some(reason) => format!("<span class=\"bad\">cannot be written: {}</span>", escape(&reason)),
    };
    format!("<h2>Journal</h2><p>{words}</p>")
}
