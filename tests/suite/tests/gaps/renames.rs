//! Renames the thing of every alert, or its reporter, and upgrades its rules, while it fires.

use gjallarhorn_rig::process::Program;

use super::*;

const INTERVALS: Intervals = Intervals {
    scrape: 120,
    evaluation: 120,
};

fn has_ended(message: &Message) -> bool {
    is_green(message) || message.line.contains(": removed,")
}

/// The alert rings once, and ends within 15 minutes of the repair, but not before. One about events
/// waits for its window too.
fn ends_after_repair(mut course: Course, case: &Case, rules: &Rules) -> Result<()> {
    let repair = course.now();
    course.add(Column::Healthy, case.within + 14 * MINUTE);
    let messages = course.messages(case, rules)?;
    let has_ended = |message: &Message| {
        has_ended(message) || (!rules.has_evidence && message.line.starts_with('⚪'))
    };
    let check = || {
        check_rings(&messages)?;
        ensure!(
            !messages
                .iter()
                .any(|one| one.second < repair && has_ended(one)),
            "it ends while the fault stands"
        );
        ensure!(messages.last().is_some_and(has_ended), "it does not end");
        Ok(())
    };
    check().with_context(|| {
        format!(
            "{:?}, repair at {repair} s\n{}",
            course.change,
            show(&messages)
        )
    })
}

fn outlasts(change: Change, case: &Case, rules: &Rules) -> Result<()> {
    let firing = || Course {
        change,
        ..Course::until_it_fires(case, rules, INTERVALS)
    };
    ends_after_repair(
        Course {
            ages: &[Age::New],
            ..firing()
        },
        case,
        rules,
    )
    .context("renamed by its repair")?;
    let mut course = firing();
    // Prometheus has both targets for a moment.
    course.ages = if change == Change::Swap {
        &[Age::New]
    } else {
        &[Age::Old, Age::New]
    };
    course.add(Column::Fault, 2 * MINUTE);
    course.ages = &[Age::New];
    course.add(Column::Fault, rules.wait + 20 * MINUTE);
    ends_after_repair(course, case, rules)
}

#[test]
#[ignore = "needs promtool"]
fn an_alert_follows_its_thing_when_two_swap_their_names() -> Result<()> {
    for_each(Case::can_be_swapped, |case, rules| {
        outlasts(Change::Swap, case, rules)
    })
}

#[test]
#[ignore = "needs promtool"]
fn an_alert_about_a_server_outlasts_its_pod() -> Result<()> {
    let is_server =
        |case: &Case| ["AlertmanagerNotSending", "ConfigRejected"].contains(&&*case.alert);
    for_each(is_server, |case, rules| outlasts(Change::Pod, case, rules))
}

#[test]
#[ignore = "needs promtool"]
fn every_alert_outlasts_a_new_name_of_its_reporter() -> Result<()> {
    // HostnameChanged compares with the past of its `instance`, which a new name does not have.
    for_each(
        |case| case.alert != "HostnameChanged",
        |case, rules| {
            outlasts(Change::Instance, case, rules)
                .and_then(|()| outlasts(Change::Pod, case, rules))
        },
    )
}

#[test]
#[ignore = "needs promtool"]
fn an_alert_that_would_not_begin_again_outlasts_a_new_name_too() -> Result<()> {
    for_each(Case::can_be_held, |case, rules| {
        [Change::Instance, Change::Pod]
            .into_iter()
            .try_for_each(|change| {
                let mut course = Course {
                    change,
                    ..Course::until_it_fires(case, rules, INTERVALS)
                };
                course.add(Column::Held, 4 * MINUTE);
                course.ages = &[Age::New];
                course.add(Column::Held, 20 * MINUTE);
                course.add(Column::Fault, rules.wait + 4 * MINUTE);
                ends_after_repair(course, case, rules)
            })
    })
}

/// The rules of the first group, which find something only at these times.
fn only_when(rules: &Rules, times: &str) -> Vec<Value> {
    let limited = |rule: &Value| {
        let mut rule = rule.clone();
        rule["expr"] = format!(
            "({}\n) and on () vector(time()) {times}",
            rule["expr"].as_str().unwrap_or_default()
        )
        .into();
        rule
    };
    rules_of(&rules.groups[0]).map(limited).collect()
}

#[test]
#[ignore = "needs promtool and the history of this repository"]
fn every_alert_of_the_last_release_goes_on_after_an_upgrade() -> Result<()> {
    let old = temporary()?;
    let unpack = Program::new("git", "sh")
        .args(["-c", "git archive $1 rules | tar -xC \"$0\""])
        .arg(old.path())
        .arg(gjallarhorn_suite::LAST_RELEASE);
    unpack
        .within(&checkout())
        .run(gjallarhorn_rig::wait::DEFAULT_TIMEOUT)?;
    let old = groups_in(old.path())?;
    // Only a remembered alert has recorded series to take over.
    let is_old = |case: &Case| {
        let is_own = |rule: &Value| {
            rule["labels"]["alertname"] == case.alert && rule["labels"]["severity"] == case.severity
        };
        old.iter().flat_map(rules_of).any(is_own)
    };
    for_each(is_old, |case, new| {
        let mut both = Rules::of(case, &old)?;
        let mut course = Course::until_it_fires(case, &both, INTERVALS);
        let upgrade = course.now();
        // The new rules come first, because the old ones mark their series as stale.
        let rules = [
            only_when(new, &format!(">= {upgrade}")),
            only_when(&both, &format!("< {upgrade}")),
        ];
        both.groups[0]["rules"] = rules.concat().into();
        course.add(Column::Fault, 20 * MINUTE);
        ends_after_repair(course, case, &both)
    })
}
