//! The page `/`: the alerts that fire, how the house is, and whether notifications are delivered.
//!
//! `house` collects the verdicts and the last week, and `senders` says whether their alerts arrive.
//! `overview` is the same as JSON, for `status`, and `present` answers `explain`.

mod house;
pub(crate) mod overview;
pub(crate) mod present;
mod senders;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use askama::Template;
use gjallarhorn_daemon::control::answers::Answer;
use gjallarhorn_daemon::control::house::{House, Verdict};
use gjallarhorn_daemon::control::overview::Host;
use gjallarhorn_daemon::ledger::reader::LedgerReader;
use gjallarhorn_daemon::secrets::Secrets;
use gjallarhorn_daemon::shared::{JournalState, Shared};
use gjallarhorn_daemon::time::ago;
use gjallarhorn_engine::{FiringGroup, TargetName, TargetStatus, Timestamp, Why};
use gjallarhorn_service::http::Route;

use crate::Controls;
use crate::facts::muted::{Entry, Listing, Mutes};
use crate::facts::problems::{Problem, facts_about, page_path};
use crate::frame::{AGAIN, frame};
use crate::mute::close;
pub(crate) use house::Things;

/// Lines on the page; a storm has more than anybody reads.
const SHOWN: usize = 20;
/// The same for what is muted. No other page has the *Undo* of each.
const SHOWN_MUTED: usize = 200;

#[derive(Template)]
#[template(path = "status/page.html")]
struct Page<'a> {
    title: &'a str,
    class: &'static str,
    problems: Vec<String>,
    troubles: Vec<Problem>,
    arriving: Vec<String>,
    muted: Vec<Entry>,
    answers: Vec<Answer>,
    /// The hosts by the version of their exporters.
    versions: BTreeMap<&'a str, String>,
    targets: Vec<(TargetName, TargetStatus)>,
    senders: BTreeMap<String, (&'static str, String)>,
    journal: JournalState,
    now: Timestamp,
}

/// What the page and its JSON are made of.
pub(crate) struct Status {
    pub(crate) controls: Arc<Controls>,
    pub(crate) ledger: Arc<LedgerReader>,
    pub(crate) mutes: Arc<Mutes>,
    pub(crate) secrets: Arc<Secrets>,
    pub(crate) things: Things,
}

pub(crate) fn route(status: &Arc<Status>) -> Route {
    let status = status.clone();
    Route::get("/", move |_| {
        let status = status.clone();
        async move {
            let controls = &status.controls;
            let (muted, house, hosts) = tokio::join!(
                status.mutes.list(),
                house::house(&status),
                overview::hosts(controls),
            );
            let page = page(&controls.shared, muted, &house, &hosts.unwrap_or_default());
            crate::answer(status.secrets.scrub(&page))
        }
    })
}

fn page(shared: &Shared, muted: Listing, house: &House, hosts: &[Host]) -> String {
    let now = shared.clock.now();
    let mut problems = problems(shared);
    problems.extend(muted.problem.clone());
    let targets = shared.targets();
    let senders = senders::states(shared);
    // The title must not be green above a table that is red or empty.
    if problems.is_empty() {
        problems.extend(gaps(&targets, &senders));
    }
    problems.extend(house.subjects_problem.clone());
    let unsent = muted.untold().count();
    let groups = shared.engine().firing_groups();
    let mut troubles = crate::facts::problems::problems(groups);
    crate::facts::order::worst_first(&mut troubles, now);
    let class = match (troubles.as_slice(), problems.as_slice()) {
        _ if unsent > 0 || house.verdict() >= Verdict::Warning => "bad",
        ([], []) if house.verdict() == Verdict::Healthy => "good",
        (_, []) if troubles.iter().all(Problem::is_unknown) => "unknown",
        _ => "bad",
    };
    let has_maintenance = muted.entries.iter().any(|entry| entry.is_maintenance);
    let has_delivered = |(_, target): &(_, TargetStatus)| target.last_delivery_at.is_some();
    let gets_through = targets.iter().all(has_delivered) && !has_maintenance;
    let is_quiet = troubles.is_empty() && unsent == 0 && problems.is_empty();
    let title = match house.headline() {
        Some(headline) if is_quiet => headline.to_owned(),
        _ => title(&troubles, unsent, problems.len(), gets_through),
    };
    let page = Page {
        title: &title,
        class,
        problems,
        troubles,
        arriving: muted.arriving_lines(),
        muted: Vec::from_iter(muted.entries.into_iter().filter(|entry| !entry.is_wait())),
        answers: house.answers(),
        versions: versions(hosts),
        targets,
        senders,
        journal: shared.journal(),
        now,
    };
    frame(&title, "/", AGAIN, &page.to_string())
}

/// `12 min`, and what holds its message.
fn age_and_hold(group: &FiringGroup, now: &Timestamp) -> String {
    let Some(hold) = &group.hold else {
        return facts_about(group, now);
    };
    let text = format!("{}, {}", ago(now.since(group.since)), hold.text);
    match (hold.why, hold.until) {
        // The time that is left shows a wrong time zone.
        (Why::QuietHours, Some(until)) => format!("{text}, in {}", ago(until.since(*now))),
        _ => text,
    }
}

/// The same below its cause, which is not named again.
fn of_consequence(group: &FiringGroup, now: &Timestamp) -> String {
    if group.inhibited {
        return format!("{}, explained by its cause", ago(now.since(group.since)));
    }
    age_and_hold(group, now)
}

fn versions(hosts: &[Host]) -> BTreeMap<&str, String> {
    let mut names: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for host in hosts {
        let version = match host.up {
            true => host.version.as_deref().unwrap_or("no version"),
            false => "no answer",
        };
        names.entry(version).or_default().insert(&host.name);
    }
    let line = |(version, names)| (version, Vec::from_iter::<BTreeSet<&str>>(names).join(", "));
    names.into_iter().map(line).collect()
}

/// The class that gives the word of a verdict its colour.
fn colour(verdict: &Verdict) -> &'static str {
    match verdict {
        Verdict::Healthy => "good",
        Verdict::Unknown => "unknown",
        Verdict::Warning => "warned",
        Verdict::Critical => "bad",
    }
}

/// What the tables show to be missing, as whole sentences.
fn gaps(
    targets: &[(TargetName, TargetStatus)],
    senders: &BTreeMap<String, (&'static str, String)>,
) -> Vec<String> {
    let missed = senders.iter().filter(|(_, (class, _))| *class == "bad");
    let mut gaps: Vec<String> = missed
        .map(|(name, _)| format!("No webhook has arrived from {name} yet."))
        .collect();
    if targets.is_empty() {
        gaps.push("No message can be sent without a target.".to_owned());
    }
    gaps
}

/// The title. That the router works does not mean that the cluster does.
fn title(troubles: &[Problem], unsent: usize, problems: usize, gets_through: bool) -> String {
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
    match (troubles.len() - unknown + unsent, unknown) {
        (0, 0) if problems > 0 => "Alerts may be missing".into(),
        (0, 0) if gets_through => "Nothing is wrong, and messages get through".into(),
        (0, 0) => "Nothing is wrong".into(),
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
    problems.extend(target_problems(shared));
    problems.extend(heartbeat_problem(shared));
    problems.extend(senders::problems(shared));
    problems
}

/// Those about the targets.
fn target_problems(shared: &Shared) -> Vec<String> {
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
fn heartbeat_problem(shared: &Shared) -> Option<String> {
    match &*shared.heartbeat() {
        Some(Err(reason)) => Some(format!("The last heartbeat has not arrived: {reason}.")),
        _ => None,
    }
}
