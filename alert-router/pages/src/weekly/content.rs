//! What the weekly report says.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gjallarhorn_daemon::control::house::Verdict;
use gjallarhorn_daemon::ledger::episodes;
use gjallarhorn_daemon::ledger::reader::LedgerReader;
use gjallarhorn_daemon::shared::Shared;
use gjallarhorn_daemon::time::{ago, formatted};
use gjallarhorn_engine::{Labels, Report, Severity, Timestamp};

use super::numbers::{NO_DATA, Numbers};
use crate::Controls;
use crate::facts::muted::{Listing, Mutes};
use crate::facts::problems::{Problem, facts_about, page_path, without_advice};
use crate::status::judged::Judged;

const WEEK_MS: i64 = 7 * 24 * 3600 * 1000;
/// The most episodes that are counted.
const MAX_EPISODES: usize = 2000;
/// A week with shorter gaps, such as those of reboots, can still be green.
const LONG_GAP: Duration = Duration::from_secs(3600);

/// The report about the last seven days.
pub(super) async fn report(controls: &Controls, ledger: &LedgerReader, mutes: &Mutes) -> Report {
    let (shared, now) = (&controls.shared, controls.shared.clock.now());
    let Judged {
        overall,
        problems: open,
        muted,
        delivery: mut gaps,
        house,
    } = Judged::now(controls, mutes).await;
    gaps.extend(house.subjects_problem.clone());
    let numbers = match controls.prometheus.as_ref() {
        Some(prometheus) => Numbers::ask(prometheus, &house).await,
        None => Ok(Numbers::default()),
    };
    let numbers = match numbers {
        Ok(numbers) => numbers,
        Err(why) => {
            // A gap that is listed already is the likely cause.
            if gaps.is_empty() {
                gaps.push(format!("Prometheus has not answered a query ({why})."));
            }
            Numbers::default()
        }
    };
    let rang = ledger
        .if_quick(move |directory| episodes::since(directory, now.0 - WEEK_MS, MAX_EPISODES))
        .await
        .map(|mut week| {
            week.retain(|episode| episode.has_rung_since(now.0 - WEEK_MS));
            let line = |one: episodes::Episode| (one.severity.unwrap_or_default(), one.text);
            Vec::from_iter(week.into_iter().map(line))
        });
    // A journal that cannot be written lacks the newest episodes.
    let rang = rang.filter(|_| shared.journal().failing.is_none());
    // Without Alertmanager, only Prometheus knows of an alert that was silenced before it fired.
    let mut in_prometheus = Vec::new();
    if !mutes.asks_alertmanager() {
        in_prometheus = unsent(shared, &numbers.firing);
    }
    let unwatched = shared.engine().unwatched(Timestamp(now.0 - WEEK_MS), now);

    let sees_all = gaps.is_empty()
        && overall.verdict != Verdict::Unknown
        && unwatched < LONG_GAP
        && !numbers.lacks_data
        && rang.is_some()
        && !open.iter().any(Problem::is_unknown);
    let mut line = line(
        open.len() + muted.untold() + in_prometheus.len(),
        rang.as_ref().map(Vec::len),
        sees_all,
        unwatched,
    );
    if numbers.faults > 0 {
        line = format!("{line}, {} to look at", numbers.faults);
    }
    let is_proven = sees_all && in_prometheus.is_empty();
    let [from, to] = [now.0 - WEEK_MS, now.0].map(|at| formatted(at, "%-d %b"));
    let mut report = Report::new(
        &line,
        &overall.sentence(),
        overall.worst(),
        is_proven,
        &format!("{from} to {to}"),
    );

    if !unwatched.is_zero() {
        let time = ago(unwatched);
        let gap = format!("Not watched for {time}: no Watchdog alert arrived.");
        gaps.insert(0, gap);
    }
    let (loud, quiet) = open_and_muted(&open, muted, now);
    gaps.extend(quiet);
    gaps.extend(in_prometheus);
    report.add("Open", &loud);
    report.add("Muted or unknown", &gaps);
    report.add(
        "What rang",
        &rang.map_or_else(|| vec![NO_DATA.to_owned()], counted),
    );
    add_numbers(&mut report, numbers);
    report
}

/// The lines for "Open", and those for "Muted or unknown".
fn open_and_muted(open: &[Problem], muted: Listing, now: Timestamp) -> (Vec<String>, Vec<String>) {
    let mut loud = Vec::new();
    let mut quiet = Vec::new();
    for problem in open {
        let text = format!(
            "{} ({})",
            without_advice(problem.cause.clone()).line,
            facts_about(&problem.cause, &now)
        );
        let path = Some(page_path(&problem.cause));
        // A silence or a 🔕 may cover only some of its alerts.
        let is_listed = muted.entries.iter().any(|entry| entry.path == path);
        if problem.is_unknown() {
            quiet.push(text);
        } else if !is_listed || problem.cause.hold.is_none() {
            loud.push(text);
        }
    }
    loud.extend(muted.arriving_lines());
    let has_undo = muted.entries.iter().any(|entry| entry.undo.is_some());
    quiet.extend(muted.entries.into_iter().map(|entry| entry.line));
    quiet.extend(has_undo.then(|| "The status page has the Undo of each mute.".to_owned()));
    (loud, quiet)
}

fn add_numbers(report: &mut Report, numbers: Numbers) {
    report.add("Without an alert", &numbers.others);
    report.add("Changes", &numbers.changes);
    for (heading, mut lines) in [("Pools", numbers.pools), ("Backups", numbers.backups)] {
        if lines.is_empty() {
            lines.push(NO_DATA.to_owned());
        }
        report.add(heading, &lines);
    }
    report.add("Hottest Pi", &numbers.hottest);
}

/// `Weekly report: 2 open, 5 rang, some data is missing`.
fn line(open: usize, rang: Option<usize>, sees_all: bool, unwatched: Duration) -> String {
    let count = |count: usize| {
        if count == 0 {
            "nothing".to_owned()
        } else {
            count.to_string()
        }
    };
    let rang = rang
        .map(|rang| format!(", {} rang", count(rang)))
        .unwrap_or_default();
    let missing = if unwatched >= LONG_GAP {
        format!("not watched for {}, ", ago(unwatched))
    } else if sees_all {
        String::new()
    } else {
        "data is missing, ".to_owned()
    };
    format!("Weekly report: {missing}{} open{rang}", count(open))
}

/// The rules that fire in Prometheus and not here. The router never gets an alert that was silenced
/// before it fired.
fn unsent(shared: &Shared, firing: &[Labels]) -> Vec<String> {
    let engine = shared.engine();
    let kept = firing
        .iter()
        .filter(|labels| Severity::of(labels) > Severity::Info && !engine.policy().drops(labels));
    let mut names: BTreeSet<&String> = kept.filter_map(|labels| labels.get("alertname")).collect();
    for labels in engine
        .firing_groups()
        .iter()
        .flat_map(|group| engine.firing_labels(&group.id))
    {
        names.retain(|name| labels.get("alertname") != Some(name));
    }
    names
        .into_iter()
        .map(|name| format!("{name} fires, but Alertmanager has not sent it here"))
        .collect()
}

/// One line for equal episodes: the most frequent first, then the critical ones.
fn counted(episodes: Vec<(Severity, String)>) -> Vec<String> {
    let mut counts = BTreeMap::new();
    for episode in episodes {
        *counts.entry(episode).or_insert(0) += 1;
    }
    let mut counts: Vec<_> = counts.into_iter().collect();
    counts.sort_by_key(|((severity, _), count)| Reverse((*count, *severity)));
    counts
        .into_iter()
        .map(|((_, text), count)| {
            if count > 1 {
                format!("{text} ({count} times)")
            } else {
                text
            }
        })
        .collect()
}
