//! Takes the data of every shipped alert away while it fires. promtool evaluates the rules, and the
//! router's engine makes the messages.

#![expect(clippy::print_stdout, reason = "a person reads what the phone showed")]

mod boots;
mod cases;
mod forms;
mod names;
mod renames;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::{Context, Result, ensure};
use gjallarhorn_engine::Labels;
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_suite::contract::rules::SETS;
use gjallarhorn_suite::phone::{Message, Phone};
use gjallarhorn_suite::promtool::{self, Firing};
use gjallarhorn_suite::tree;
use serde_json::{Value, json};

use cases::{Case, Column, Phase};
use names::{Age, Change};

const MINUTE: u64 = 60;
/// The morning, so that no message waits for the end of the night.
const START_HOUR: u64 = 8;

/// Seconds between two scrapes, and between two evaluations.
#[derive(Clone, Copy, Debug)]
struct Intervals {
    scrape: u64,
    evaluation: u64,
}

impl Intervals {
    /// Hours are simulated only with few evaluations.
    fn are_long(self) -> bool {
        self.evaluation >= 2 * MINUTE
    }
}

/// The shipped rules of one alert and of the Watchdog, as two groups.
struct Rules {
    groups: Vec<Value>,
    /// Its `for`, in seconds.
    wait: u64,
    tells_removal: bool,
    /// Without the annotation `evidence`, nothing proves that its end is a recovery.
    has_evidence: bool,
}

fn cases() -> Result<Vec<Case>> {
    cases::parse(&tree::read(&checkout().join("rules/tests/gaps.txt"))?)
}

fn groups_in(sources: &Path) -> Result<Vec<Value>> {
    groups_below(&sources.join("rules"))
}

fn groups_below(folder: &Path) -> Result<Vec<Value>> {
    let mut groups = Vec::new();
    for set in SETS.iter().map(|set| folder.join(set)) {
        for file in tree::files(&set, ".yaml")? {
            let file: Value = yaml_serde::from_str(&tree::read(&set.join(file))?)?;
            groups.extend(file["groups"].as_array().cloned().context("groups")?);
        }
    }
    Ok(groups)
}

fn rules_of(group: &Value) -> impl Iterator<Item = &Value> {
    group["rules"].as_array().into_iter().flatten()
}

/// The alert that a rule belongs to; `None` for those that all alerts of a group share.
fn owner(rule: &Value) -> Option<&str> {
    rule["alert"]
        .as_str()
        .or(rule["labels"]["alertname"].as_str())
}

impl Rules {
    fn of(case: &Case, groups: &[Value]) -> Result<Self> {
        let group = groups
            .iter()
            .find(|group| rules_of(group).any(|rule| owner(rule) == Some(&case.alert)));
        let group = group.context("no such alert")?;
        let rules: Vec<&Value> = rules_of(group)
            .filter(|rule| owner(rule).is_none_or(|name| name == case.alert))
            .collect();
        let mut own = rules
            .iter()
            .filter(|rule| rule["labels"]["severity"] == case.severity);
        let alert = own
            .find(|rule| rule["alert"].is_string())
            .context("no such severity")?;
        let lasted = alert["expr"]
            .as_str()
            .and_then(|expr| expr.split_once(":lasted"));
        let wait = match lasted.and_then(|(_, rest)| rest.split_once(">=")) {
            Some((_, seconds)) => seconds.trim().parse()?,
            None => promtool::seconds(alert["for"].as_str().unwrap_or("0s"))?,
        };
        let names_it = |rule: &&Value| {
            // A sign that holds for the whole group may list its alerts too.
            let lines = rule["expr"].as_str().unwrap_or_default().lines();
            let lines = lines.filter(|line| !line.contains("{alert_group="));
            let mut words = lines.flat_map(|line| line.split(['"', '|']));
            rule["labels"]["alert_state"] == "removed" && words.any(|word| word == case.alert)
        };
        let mut watchdog: Vec<Value> = groups
            .iter()
            .flat_map(rules_of)
            .filter(|rule| rule["alert"] == "Watchdog")
            .cloned()
            .collect();
        // Only its evidence matters here, and its recording rules would double the time.
        watchdog
            .iter_mut()
            .for_each(|rule| rule["expr"] = "vector(1)".into());
        Ok(Self {
            wait,
            tells_removal: rules.iter().any(names_it),
            has_evidence: alert["annotations"]["evidence"].is_string(),
            groups: vec![
                json!({"name": group["name"], "rules": rules}),
                json!({"name": "watchdog", "rules": watchdog}),
            ],
        })
    }
}

/// A course of events, in phases of whole scrape intervals.
struct Course {
    phases: Vec<Phase>,
    intervals: Intervals,
    change: Change,
    ages: &'static [Age],
}

impl Course {
    /// Healthy at first, then the fault until the alert fires.
    fn until_it_fires(case: &Case, rules: &Rules, intervals: Intervals) -> Self {
        let mut course = Self {
            phases: Vec::new(),
            intervals,
            change: Change::Label,
            ages: &[Age::Old],
        };
        course.add(Column::Healthy, (16 * MINUTE).max(case.after));
        course.add(Column::Fault, rules.wait + 24 * MINUTE);
        course
    }

    fn add(&mut self, column: Column, seconds: u64) {
        self.without(column, seconds, BTreeSet::new());
    }

    fn without(&mut self, column: Column, seconds: u64, missing: BTreeSet<String>) {
        let seconds = seconds.next_multiple_of(self.intervals.scrape);
        self.phases.push(Phase {
            seconds,
            column,
            missing,
            ages: self.ages,
        });
    }

    /// Some metrics are away, and come back with the fault.
    fn gap(&mut self, seconds: u64, missing: BTreeSet<String>) {
        self.without(Column::Fault, seconds, missing);
        self.add(Column::Fault, 6 * MINUTE);
    }

    fn now(&self) -> u64 {
        self.phases.iter().map(|phase| phase.seconds).sum()
    }

    /// The seconds of its evaluations.
    fn times(&self, case: &Case) -> impl Iterator<Item = u64> + Clone {
        (case.after..self.now()).step_by(self.intervals.evaluation as usize)
    }

    /// What fires at each of them.
    fn alerts(&self, case: &Case, rules: &Rules) -> Result<BTreeMap<u64, Firing>> {
        let folder = temporary()?;
        let file = folder.path().join("rules.json");
        std::fs::write(&file, json!({"groups": rules.groups}).to_string())?;
        let Intervals { scrape, evaluation } = self.intervals;
        let ask = |time| {
            [&case.alert, "Watchdog"]
                .map(|name| json!({"alertname": name, "eval_time": format!("{time}s")}))
        };
        let test = json!({
            "rule_files": [file],
            "evaluation_interval": format!("{evaluation}s"),
            "group_eval_order": [rules.groups[0]["name"], "watchdog"],
            "tests": [{
                "interval": format!("{scrape}s"),
                "input_series": case.input(&self.phases, self.change, scrape)?,
                "alert_rule_test": self.times(case).flat_map(ask).collect::<Vec<_>>(),
            }],
        });
        promtool::alerts(&promtool::differences(&test.to_string())?)
    }

    fn messages(&self, case: &Case, rules: &Rules) -> Result<Vec<Message>> {
        let alerts = self.alerts(case, rules)?;
        let mut phone = Phone::new(START_HOUR)?;
        // An alert that a target is down has a variant without `instance`, which rightly fires when
        // no target is left.
        let is_selected = |labels: &Labels| {
            labels["severity"] == case.severity && labels["alertname"] == case.alert
        };
        let has_host = alerts
            .values()
            .flat_map(Firing::keys)
            .any(|one| is_selected(one) && one.contains_key("instance"));
        for time in self.times(case) {
            let mut firing = alerts.get(&time).cloned().unwrap_or_default();
            firing.retain(|one, _| {
                one["alertname"] == "Watchdog"
                    || is_selected(one) && one.contains_key("instance") == has_host
            });
            phone.evaluated(time, &firing.into_iter().map(at_least_a_warning).collect())?;
        }
        Ok(phone.wait_until(self.now())?.to_vec())
    }
}

/// An informational alert is only listed once, so the phone would not show how its rule ends it.
fn at_least_a_warning((mut labels, annotations): (Labels, Labels)) -> (Labels, Labels) {
    if labels["severity"] == "info" && labels["alertname"] != "Watchdog" {
        labels.insert("severity".to_owned(), "warning".to_owned());
    }
    (labels, annotations)
}

fn show(messages: &[Message]) -> String {
    let line = |one: &Message| {
        format!(
            "{:>7} s {} {}\n",
            one.second,
            if one.rings { "rings" } else { "     " },
            one.line
        )
    };
    messages.iter().map(line).collect()
}

fn is_green(message: &Message) -> bool {
    message.line.starts_with('✅')
}

/// The first message that rings for the fault of a case in the form of `gaps.txt`. An info counts
/// as a warning here.
pub(crate) fn first_ring(case: &str, groups: &[Value]) -> Result<Option<Message>> {
    let case = cases::parse(case)?.pop().context("no case")?;
    let rules = Rules::of(&case, groups)?;
    let intervals = Intervals {
        scrape: MINUTE,
        evaluation: 2 * MINUTE,
    };
    let messages = Course::until_it_fires(&case, &rules, intervals).messages(&case, &rules)?;
    Ok(messages.into_iter().find(|message| message.rings))
}

/// Reminders are the only sounds after the first.
fn check_rings(messages: &[Message]) -> Result<()> {
    let first = messages.first().context("it does not fire")?;
    ensure!(first.rings, "the first message does not ring");
    let is_reminder = |message: &Message| {
        message.second >= first.second + 239 * MINUTE && message.line.contains("still")
    };
    ensure!(
        messages[1..]
            .iter()
            .all(|message| !message.rings || is_reminder(message)),
        "it rings again"
    );
    Ok(())
}

/// Returns the seconds from the recovery to its message, without the time that the rule needs by
/// its nature.
fn outlasts_gaps(case: &Case, rules: &Rules, intervals: Intervals) -> Result<u64> {
    let mut course = Course::until_it_fires(case, rules, intervals);
    let (fires, all) = (course.now(), case.metrics());
    course.gap(intervals.scrape, all.clone());
    let short_gap_ends = course.now();
    if intervals.are_long() {
        for metric in all.iter().filter(|_| all.len() > 1) {
            course.gap(10 * MINUTE, [metric.clone()].into());
        }
        course.gap(10 * MINUTE, all.clone());
    }
    let long_gap = if intervals.are_long() { 180 } else { 16 } * MINUTE;
    let long_gap_ends = course.now() + long_gap;
    course.gap(long_gap, all.clone());
    course.add(Column::Fault, 4 * MINUTE);
    for ages in [&[Age::Old, Age::New][..], &[Age::New]] {
        course.ages = ages;
        course.add(Column::Fault, 4 * MINUTE);
    }
    let recovery = course.now();
    course.add(Column::Healthy, case.within + 10 * MINUTE);

    let messages = course.messages(case, rules)?;
    let check = || {
        check_rings(&messages)?;
        ensure!(messages[0].second < fires, "it fires late");
        ensure!(
            !messages
                .iter()
                .any(|one| (fires..short_gap_ends).contains(&one.second)),
            "one failed scrape is told"
        );
        let (before, after): (Vec<_>, Vec<_>) = messages
            .iter()
            .partition(|message| message.second < recovery);
        let has_ended =
            |message: &&Message| is_green(message) || message.line.contains(": removed,");
        ensure!(
            !before.iter().any(has_ended),
            "it ends while the fault stands"
        );
        let says_unknown = |second| {
            before
                .iter()
                .rfind(|one| one.second < second)
                .is_some_and(|one| one.line.starts_with('❔'))
        };
        // A rule about events knows of them until its window has passed. Some faults are that there
        // is no data.
        let is_unknown =
            says_unknown(long_gap_ends) || case.within + 15 * MINUTE > long_gap || all.is_empty();
        ensure!(is_unknown, "the missing data is not told");
        ensure!(
            !says_unknown(recovery),
            "it is still unknown when data is back"
        );
        // The edit, that of the last reminder, and for a critical alert a line that says so too.
        let was_reminded = messages[1..].iter().any(|message| message.rings);
        let wanted = 1 + usize::from(was_reminded) + usize::from(case.severity == "critical");
        let mark = if rules.has_evidence { '✅' } else { '⚪' };
        let is_end = |message: &&Message| message.line.starts_with(mark);
        let ends: Vec<_> = after.into_iter().filter(is_end).collect();
        ensure!(ends.len() == wanted, "{} messages with {mark}", ends.len());
        Ok((ends[0].second - recovery).saturating_sub(case.within))
    };
    check().with_context(|| format!("recovery at {recovery} s\n{}", show(&messages)))
}

fn ends_as_removed(case: &Case, rules: &Rules, intervals: Intervals) -> Result<()> {
    let mut course = Course::until_it_fires(case, rules, intervals);
    course.add(Column::Removed, case.within + 16 * MINUTE);
    let messages = course.messages(case, rules)?;
    let is_removed = messages
        .last()
        .is_some_and(|message| message.line.contains(": removed,"));
    ensure!(
        is_removed && !messages.iter().any(is_green),
        "it does not end as removed:\n{}",
        show(&messages)
    );
    check_rings(&messages)
}

fn takes_hours(case: &Case) -> bool {
    case.after + case.within < 86_400
}

/// Checks these cases. `GJALLARHORN_ALERTS` selects the alerts whose name contains one of its
/// words.
fn for_each(
    is_included: impl Fn(&Case) -> bool,
    check: impl Fn(&Case, &Rules) -> Result<()>,
) -> Result<()> {
    let only = std::env::var_os("GJALLARHORN_ALERTS")
        .unwrap_or_default()
        .to_string_lossy()
        .into_owned();
    let is_wanted =
        |case: &Case| only.split(' ').any(|word| case.alert.contains(word)) && is_included(case);
    let (groups, mut wrong, mut count) = (groups_in(&checkout())?, Vec::new(), 0);
    for case in cases()?.into_iter().filter(is_wanted) {
        let result = check(&case, &Rules::of(&case, &groups)?);
        wrong.extend(
            result
                .err()
                .map(|error| format!("{} {}: {error:#}", case.alert, case.severity)),
        );
        count += 1;
    }
    println!("{count} rules");
    ensure!(count > 0 && wrong.is_empty(), "{}", wrong.join("\n"));
    Ok(())
}

/// A recovery may take `limit` seconds of simulated time.
fn run(intervals: Intervals, limit: u64, is_included: fn(&Case) -> bool) -> Result<()> {
    for_each(is_included, |case, rules| {
        let seconds = outlasts_gaps(case, rules, intervals)?;
        ensure!(seconds <= limit, "the recovery takes {seconds} s");
        if case.can_be_removed() {
            ends_as_removed(case, rules, intervals)
        } else {
            Ok(())
        }
    })
}

#[test]
fn every_rule_has_a_case() -> Result<()> {
    let (groups, cases) = (groups_in(&checkout())?, cases()?);
    let alerts = groups
        .iter()
        .flat_map(rules_of)
        .filter(|rule| rule["alert"].is_string() && rule["alert"] != "Watchdog");
    let shipped: BTreeSet<_> = alerts
        .map(|rule| (rule["alert"].as_str(), rule["labels"]["severity"].as_str()))
        .collect();
    assert_eq!(
        shipped,
        cases
            .iter()
            .map(|case| (Some(&*case.alert), Some(&*case.severity)))
            .collect()
    );
    // No recording rule can remember an alert while Prometheus stores nothing.
    for case in &cases {
        let is_about_storing = case.alert == "PrometheusNotStoring" && case.severity == "critical";
        let has_evidence = Rules::of(case, &groups)?.has_evidence;
        assert_eq!(has_evidence, !is_about_storing, "{}", case.alert);
    }
    // These two take a day to say so. rules/tests/changing-days.yaml has them.
    for case in cases
        .iter()
        .filter(|case| !["PiFanGone", "PiSensorLost"].contains(&&*case.alert))
    {
        assert!(
            case.can_be_removed() || !Rules::of(case, &groups)?.tells_removal,
            "{}",
            case.alert
        );
    }
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn every_alert_outlasts_missing_data_at_two_minutes() -> Result<()> {
    run(
        Intervals {
            scrape: 120,
            evaluation: 120,
        },
        6 * MINUTE,
        takes_hours,
    )
}

/// One alert of each form, for a quick run: plain, with `while`, `clears_after`, `subject`, a
/// recorded term, and two severities.
#[test]
#[ignore = "needs promtool"]
fn each_form_of_alert_outlasts_missing_data() -> Result<()> {
    const FORMS: [&str; 7] = [
        "ZfsPoolSuspended",
        "PiTooHot",
        "QuorumLost",
        "DiskFailing",
        "ZfsPoolCapacity",
        "ExporterDown",
        "BackupOverdue",
    ];
    run(
        Intervals {
            scrape: 120,
            evaluation: 120,
        },
        6 * MINUTE,
        |case| FORMS.contains(&&*case.alert),
    )
}

#[test]
#[ignore = "needs promtool"]
fn alerts_that_take_days_outlast_missing_data() -> Result<()> {
    run(
        Intervals {
            scrape: 120,
            evaluation: 120,
        },
        6 * MINUTE,
        |case| !takes_hours(case),
    )
}

#[test]
#[ignore = "needs promtool"]
fn every_alert_outlasts_missing_data_at_15_seconds() -> Result<()> {
    run(
        Intervals {
            scrape: 15,
            evaluation: 15,
        },
        2 * MINUTE,
        takes_hours,
    )
}

#[test]
#[ignore = "needs promtool"]
fn every_alert_outlasts_missing_data_if_scrapes_are_rarer_than_evaluations() -> Result<()> {
    run(
        Intervals {
            scrape: 120,
            evaluation: 30,
        },
        6 * MINUTE,
        takes_hours,
    )
}
