//! The page `/`: the alerts that fire, how the house is, and whether notifications are delivered.
//!
//! `judged` collects the verdicts, and `week` the changes of the last week. `overview` is
//! the same as JSON, for `status`, and `present` answers `explain`.

pub(crate) mod judged;
pub(crate) mod overview;
pub(crate) mod present;
mod week;

use std::collections::BTreeMap;
use std::sync::Arc;

use askama::Template;
use gjallarhorn_daemon::control::answers::{Answer, Length};
use gjallarhorn_daemon::control::house::Verdict;
use gjallarhorn_daemon::control::overview::Host;
use gjallarhorn_daemon::ledger::reader::LedgerReader;
use gjallarhorn_daemon::secrets::Secrets;
use gjallarhorn_daemon::shared::{JournalState, Shared};
use gjallarhorn_daemon::time::ago;
use gjallarhorn_engine::{FiringGroup, TargetName, TargetStatus, Timestamp, Why};
use gjallarhorn_service::http::Route;

use crate::Controls;
use crate::facts::muted::{Entry, Mutes};
use crate::facts::problems::{Problem, facts_about, page_path};
use crate::facts::senders;
use crate::frame::frame;
use crate::mute::close;
use judged::Judged;
pub(crate) use week::Things;

/// Lines on the page; a storm has more than anybody reads.
const SHOWN: usize = 20;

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
    /// The most alerts of a list.
    most: usize,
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

impl Status {
    /// The house with its last week.
    async fn judged(&self) -> Judged {
        let (mut judged, week) =
            tokio::join!(Judged::now(&self.controls, &self.mutes), week::week(self));
        (judged.house.added_or_removed, judged.house.week) = week;
        judged
    }
}

/// With `?all=1`, no list is shortened.
pub(crate) fn route(status: &Arc<Status>) -> Route {
    let status = status.clone();
    Route::get("/", move |request| {
        let status = status.clone();
        let length = match request.head.query("all") {
            Some(_) => Length::Whole,
            None => Length::Short,
        };
        async move {
            let controls = &status.controls;
            let (judged, hosts) = tokio::join!(status.judged(), overview::hosts(controls));
            let page = page(&controls.shared, judged, &hosts.unwrap_or_default(), length);
            crate::answer(status.secrets.scrub(&page))
        }
    })
}

fn page(shared: &Shared, judged: Judged, hosts: &[Host], length: Length) -> String {
    let Judged {
        overall,
        problems: troubles,
        muted,
        delivery: mut problems,
        house,
    } = judged;
    problems.extend(house.subjects_problem.clone());

    // The reason stands below the title, as a sentence or as the first alert.
    if let Some(reason) = overall.reason
        && !problems.contains(&reason)
        && troubles
            .first()
            .is_none_or(|first| !first.cause.line.contains(&reason))
    {
        problems.insert(0, reason);
    }

    let page = Page {
        title: &overall.title,
        class: colour(&overall.verdict),
        problems,
        troubles,
        arriving: muted.arriving_lines(),
        muted: Vec::from_iter(muted.entries.into_iter().filter(|entry| !entry.is_wait())),
        answers: house.answers(length),
        most: if length == Length::Whole {
            usize::MAX
        } else {
            SHOWN
        },
        versions: versions(hosts),
        targets: shared.targets(),
        senders: senders::states(shared),
        journal: shared.journal(),
        now: shared.clock.now(),
    };
    frame(&overall.title, "/", true, &page.to_string())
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
    let mut names: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for host in hosts {
        let version = match host.up {
            true => host.version.as_deref().unwrap_or("no version"),
            false => "no answer",
        };
        names.entry(version).or_default().push(&host.name);
    }
    // A host may have several exporters.
    names.values_mut().for_each(Vec::dedup);
    names
        .into_iter()
        .map(|(version, names)| (version, names.join(", ")))
        .collect()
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
