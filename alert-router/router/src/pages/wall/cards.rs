//! The alerts on the wall page as HTML. Every text from outside goes through [`escape`].

use gjallarhorn_engine::{FiringGroup, Severity, Suppression, Timestamp};

use super::tiles::State;
use super::view::{LONGEST_NAME, SHOWN, icon, more};
use crate::pages::problems::{Problem, without_mark};
use crate::pages::{ago, close, escape, runbooks};
use crate::time::formatted;

/// The most cards that list their consequences, so that the page stays small in a storm.
const DETAILED: usize = 10;

/// All problems.
pub(super) fn cards(problems: &[Problem], now: Timestamp) -> String {
    let card = |(place, problem)| card(problem, problems.len() == 1, place < DETAILED, now);
    let shown: String = problems.iter().take(SHOWN).enumerate().map(card).collect();
    if shown.is_empty() { shown } else { format!("<div class=\"alerts\">{shown}{}</div>", more(problems.len())) }
}

pub(super) fn state(alert: &FiringGroup) -> State {
    match alert.severity {
        _ if alert.unknown_since.is_some() => State::Unknown,
        Severity::Critical => State::Critical,
        _ => State::Warning,
    }
}

/// A problem; a tap shows what to do, and its consequences.
fn card(problem: &Problem, open: bool, is_detailed: bool, now: Timestamp) -> String {
    let (alert, state) = (&problem.cause, state(&problem.cause));
    // What was last seen may be worse than its cause, so it needs no tap.
    let hidden = problem.consequences.first().filter(|first| first.unknown_since.is_some());
    let hidden =
        hidden.map(|first| format!("<p class=\"lacking\">{}<span>{}</span></p>", icon(State::Unknown), line(first)));
    let count = match problem.consequences.len() {
        0 => String::new(),
        1 => " <small>+1 more</small>".into(),
        many => format!(" <small>+{many} more</small>"),
    };
    format!(
        "<details id=\"{}\" class=\"{}\"{}><summary>{}<div>{} <small>{}</small>{count}{}</div></summary>\
         <div class=\"do\">{}{}</div></details>\n",
        escape(&alert.id.0),
        state.word(),
        if open { " open" } else { "" },
        icon(state),
        line(alert),
        facts_about(alert, now),
        hidden.unwrap_or_default(),
        what_to_do(alert),
        if is_detailed { consequences(problem) } else { String::new() },
    )
}

fn line(alert: &FiringGroup) -> String {
    // The end of a disk's name, such as `…0003`, stays on one line.
    let line = &without_mark(alert).replace('…', "…\u{2060}");
    match line.split_once(": ") {
        Some((place, what)) if place.len() <= LONGEST_NAME => format!("<b>{}</b> {}", escape(place), escape(what)),
        _ => escape(line),
    }
}

/// `12 min`, and whether a person works on the alert or its host.
pub(in crate::pages) fn facts_about(alert: &FiringGroup, now: Timestamp) -> String {
    let until =
        |what: &str, until: Timestamp| (until > now).then(|| format!(", {what} until {}", formatted(until.0, "%H:%M")));
    let maintenance = alert.maintenance_until.and_then(|end| until("maintenance", end));
    let suppressed = alert.suppression.and_then(|suppression| match suppression {
        Suppression::Silenced(end) => until("silenced", end),
        Suppression::Inhibited => Some(", inhibited in Alertmanager".to_owned()),
    });
    let acknowledged = alert.acknowledged.then(|| ", somebody is on it".to_owned());
    ago(now.since(alert.since)) + &maintenance.or(suppressed).or(acknowledged).unwrap_or_default()
}

fn what_to_do(alert: &FiringGroup) -> String {
    let action = alert.action.as_deref().map_or_else(|| "The rule does not say what to do.".into(), commands);
    let action = if alert.unknown_since.is_some() {
        format!("Find out why there is no data. If the fault stands: {action}")
    } else {
        action
    };
    let runbook = alert.runbook_url.as_deref().map(|url| match runbooks::own(url) {
        // The wall comes back by itself.
        Some(path) => format!("<a href=\"{}?from=wall\">Runbook</a>", escape(&path)),
        None => format!("<a href=\"{}\" rel=\"noreferrer\">Runbook</a>", escape(url)),
    });
    format!("<p>{action}</p>{}{}", runbook.unwrap_or_default(), close_button(alert))
}

fn close_button(alert: &FiringGroup) -> String {
    close::path(alert).map(|path| format!(" <a href=\"{}?from=wall\">Removed?</a>", escape(&path))).unwrap_or_default()
}

fn consequences(problem: &Problem) -> String {
    let (listed, more) = problem.listed();
    let item = |alert: &FiringGroup| format!("<li>Also: {}{}</li>", line(alert), close_button(alert));
    let mut items: String = listed.iter().map(item).collect();
    items.extend((more > 0).then(|| format!("<li>and {more} more</li>")));
    if items.is_empty() { items } else { format!("<ul aria-label=\"Consequences\">{items}</ul>") }
}

/// Text with commands in backticks.
pub(in crate::pages) fn commands(text: &str) -> String {
    let part = |(index, part): (usize, &str)| match index % 2 {
        0 => escape(part),
        _ => format!("<code>{}</code>", escape(part)),
    };
    text.split('`').enumerate().map(part).collect()
}
