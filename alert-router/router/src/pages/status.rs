//! The page `/`: the alerts that fire, and whether notifications are delivered.

use std::fmt::Write as _;

use gjallarhorn_engine::{FiringGroup, TargetName, TargetStatus, Timestamp};
use gjallarhorn_service::http::Head;

use super::problems::Problem;
use super::wall::cards::{commands, facts_about};
use super::{AGAIN, ago, close, escape, frame, senders};
use crate::serve::metrics_page;
use crate::shared::Shared;
use crate::time::formatted;

/// Lines on the page; a storm has more than anybody reads.
const SHOWN: usize = 20;

/// The page.
#[must_use]
pub fn page(shared: &Shared, _head: &Head) -> String {
    let mut body = String::new();
    let problems = problems(shared);
    let groups = shared.engine().firing_groups();
    let troubles = super::problems::problems(groups);
    let title = title(&troubles, problems.len());
    let class = match (troubles.as_slice(), problems.as_slice()) {
        ([], []) => "good",
        (_, []) if troubles.iter().all(Problem::is_unknown) => "unknown",
        _ => "bad",
    };
    let _ = write!(body, "<h1 class=\"{class}\">{title}</h1>");
    for problem in &problems {
        let _ = write!(body, "<p>{}</p>", escape(problem));
    }
    body.push_str(&list(&troubles, shared.clock.now()));
    body.push_str(&maintenance(shared));
    for warning in &shared.site().warnings {
        let _ = write!(body, "<p class=\"note\">{}</p>", commands(warning));
    }
    body.push_str(&targets(shared));
    body.push_str(&senders::table(shared));
    body.push_str(&journal(shared));
    frame(&title, "/", AGAIN, &body)
}

/// The title. That the router works does not mean that the cluster does.
fn title(troubles: &[Problem], problems: usize) -> String {
    let unknown = troubles.iter().filter(|trouble| trouble.is_unknown()).count();
    let things = |count: usize| if count == 1 { "One thing is".to_owned() } else { format!("{count} things are") };
    match (troubles.len() - unknown, unknown) {
        (0, 0) if problems == 0 => "Nothing is wrong, and messages get through".into(),
        (0, 0) => "Alerts may be missing".into(),
        (0, _) => format!("{} unknown", things(unknown)),
        (wrong, 0) => format!("{} wrong", things(wrong)),
        (wrong, _) => format!("{} wrong, {unknown} unknown", things(wrong)),
    }
}

fn list(troubles: &[Problem], now: Timestamp) -> String {
    let line = |group: &FiringGroup| {
        let button =
            close::path(group).map(|path| format!(" <a class=\"act\" href=\"{}\">Removed?</a>", escape(&path)));
        format!(
            "<li>{} <small>for {}</small>{}",
            escape(&group.line),
            facts_about(group, now),
            button.unwrap_or_default()
        )
    };
    let problem = |trouble: &Problem| {
        let (listed, more) = trouble.listed();
        let mut also: String = listed.iter().map(line).collect();
        also.extend((more > 0).then(|| format!("<li>and {more} more")));
        let also = if also.is_empty() { also } else { format!("<ul aria-label=\"Consequences\">{also}</ul>") };
        line(&trouble.cause) + &also
    };
    let lines: String = troubles.iter().take(SHOWN).map(problem).collect();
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
    problems.extend(senders::problems(shared));
    problems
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
        (false, 0) if status.last_delivery_at.is_none() => "<span class=\"soft\">not tried yet</span>".to_owned(),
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

fn journal(shared: &Shared) -> String {
    let state = shared.journal();
    let size = state.bytes.map_or_else(String::new, |bytes| format!(", {} MiB", bytes >> 20));
    let words = match state.failing {
        None => format!("<span class=\"good\">can be written</span>{size}"),
        Some(reason) => format!("<span class=\"bad\">cannot be written: {}</span>", escape(&reason)),
    };
    format!("<h2>Journal</h2><p>{words}</p>")
}
