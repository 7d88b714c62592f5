//! Runs a scenario: causes the fault, waits until every exporter reports it, then asks about each
//! node whether it is safe to stop, stops it, and checks whether the cluster still commits.

#![expect(
    clippy::disallowed_methods,
    reason = "the time until all exporters report is printed, never judged"
)]

use std::time::{Duration, Instant};

use anyhow::Result;

use super::scenario_run::ScenarioRun;
use super::scenarios::Scenario;
use super::stop_result::StopResult;

/// The result of a scenario.
#[derive(Debug)]
pub struct Outcome {
    /// The name of the scenario.
    pub scenario: &'static str,
    /// The time from the fault until every exporter reported the expected samples.
    pub reported_after: Option<Duration>,
    /// The stops.
    pub stops: Vec<StopResult>,
    /// Everything that was wrong, as sentences.
    pub errors: Vec<String>,
}

/// Prints a line of progress.
pub type Print<'a> = &'a dyn Fn(&str);

/// Runs a scenario. An error ends it and is in the outcome.
#[must_use]
pub fn play(scenario: &Scenario, print: Print<'_>) -> Outcome {
    let mut outcome = Outcome {
        scenario: scenario.name,
        reported_after: None,
        stops: Vec::new(),
        errors: Vec::new(),
    };
    if let Err(error) = run(scenario, print, &mut outcome) {
        outcome.errors.push(format!("{}: {error:#}", scenario.name));
    }
    outcome
}

fn run(scenario: &Scenario, print: Print<'_>, outcome: &mut Outcome) -> Result<()> {
    let mut run = ScenarioRun::start(scenario, print)?;
    let result = steps(&mut run, scenario, print, outcome);
    let Err(error) = result else { return Ok(()) };
    let Some(number) = run.broken_node() else {
        return Err(error);
    };
    // The expected state needs this node, so the exporters can only be checked for reporting it as
    // down.
    print(&format!(
        "{}: dqlite has crashed, so the remaining steps are skipped after: {error:#}",
        scenario.name
    ));
    run.wait_until_reported_down(number)
}

fn steps(
    run: &mut ScenarioRun<'_>,
    scenario: &Scenario,
    print: Print<'_>,
    outcome: &mut Outcome,
) -> Result<()> {
    let mut began = Instant::now();
    run.cause_fault()?;
    run.wait_for_expected()?;
    if let Some(step) = &scenario.next {
        began = Instant::now();
        run.next_step(step)?;
        run.wait_for_expected()?;
    }
    outcome.reported_after = Some(began.elapsed());
    print(&format!(
        "{}: reported after {:.1} s",
        scenario.name,
        began.elapsed().as_secs_f64()
    ));
    run.wait_for_alerts()?;
    run.check_commits()?;
    for number in run.stop_order() {
        let result = run.stop(number)?;
        print(&result.to_string());
        outcome
            .errors
            .extend(result.wrong_answers(scenario.uncertain));
        outcome.errors.extend(
            result
                .any_yes()
                .filter(|_| scenario.may_stay_behind && !run.is_affected(number)),
        );
        outcome.stops.push(result);
    }
    if scenario.may_stay_behind {
        outcome.errors.extend(run.restart_affected()?);
    }
    Ok(())
}
