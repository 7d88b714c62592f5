//! The page `/`: the alerts that fire, and whether notifications are delivered.

use std::collections::BTreeMap;

use askama::Template;
use gjallarhorn_engine::{TargetName, TargetStatus, Timestamp};
use gjallarhorn_service::http::Head;

use super::problems::{Problem, facts_about, page_path};
use super::{AGAIN, ago, close, frame, senders};
use crate::shared::{JournalState, Shared};

/// Lines on the page; a storm has more than anybody reads.
const SHOWN: usize = 20;

#[derive(Template)]
#[template(path = "pages/status.html")]
struct Page<'a> {
    title: &'a str,
    class: &'static str,
    problems: Vec<String>,
    troubles: Vec<Problem>,
    /// The hosts that a person works on, and until when.
    maintenance: Vec<(String, Timestamp)>,
    warnings: Vec<String>,
    targets: Vec<(TargetName, TargetStatus)>,
    senders: BTreeMap<String, (&'static str, String)>,
    journal: JournalState,
    now: Timestamp,
}

/// The page.
#[must_use]
pub fn page(shared: &Shared, _head: &Head) -> String {
    let (problems, now) = (problems(shared), shared.clock.now());
    let groups = shared.engine().firing_groups();
    let troubles = super::problems::problems(groups);
    let title = title(&troubles, problems.len());
    let class = match (troubles.as_slice(), problems.as_slice()) {
        ([], []) => "good",
        (_, []) if troubles.iter().all(Problem::is_unknown) => "unknown",
        _ => "bad",
    };
    let maintenance = shared
        .engine()
        .maintenance(now)
        .map(|(host, until)| (host.to_owned(), until))
        .collect();
    let warnings = shared.site().warnings.clone();
    let (targets, senders, journal) = (shared.targets(), senders::states(shared), shared.journal());
    let page = Page {
        title: &title,
        class,
        problems,
        troubles,
        maintenance,
        warnings,
        targets,
        senders,
        journal,
        now,
    };
    frame(&title, "/", AGAIN, &page.to_string())
}

/// The title. That the router works does not mean that the cluster does.
fn title(troubles: &[Problem], problems: usize) -> String {
    let unknown = troubles
        .iter()
        .filter(|trouble| trouble.is_unknown())
        .count();
    let things = |count: usize| {
        if count == 1 {
            "One thing is".to_owned()
        } else {
            format!("{count} things are")
        }
    };
    match (troubles.len() - unknown, unknown) {
        (0, 0) if problems == 0 => "Nothing is wrong, and messages get through".into(),
        (0, 0) => "Alerts may be missing".into(),
        (0, _) => format!("{} unknown", things(unknown)),
        (wrong, 0) => format!("{} wrong", things(wrong)),
        (wrong, _) => format!("{} wrong, {unknown} unknown", things(wrong)),
    }
}

/// Why alerts may not reach a person, as whole sentences, the worst first.
pub(super) fn problems(shared: &Shared) -> Vec<String> {
    let mut problems = Vec::new();
    if let Some(reason) = shared.journal().failing {
        problems.push(format!(
            "Alerts are delivered from memory, because the journal cannot be written: {reason}."
        ));
    }
    for (name, status) in shared.targets() {
        let reason = status
            .reason
            .clone()
            .unwrap_or_else(|| "no reason is known".into());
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
