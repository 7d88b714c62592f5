//! Random faults: a node that is called safe to stop is stopped, and the cluster must still commit.

use std::thread;

use anyhow::{Context, Result, anyhow, ensure};
use gjallarhorn_suite::quorum::random::{Tally, play};

/// The number of steps of each run. `make prove` does hundreds.
const STEPS: &str = "GJALLARHORN_QUORUM_STEPS";
/// The seed of the first run. The others use the next numbers.
const SEED: &str = "GJALLARHORN_QUORUM_SEED";
/// The size of the cluster in each run. All run at the same time, since they mostly wait.
const SIZES: [u8; 4] = [3, 5, 3, 5];

#[test]
#[ignore = "needs root and dqlite"]
fn a_node_that_is_called_safe_to_stop_is() -> Result<()> {
    let steps = number(STEPS)?.unwrap_or(6);
    let first = number(SEED)?.unwrap_or(1);
    let run =
        |(size, seed): (u8, u32)| thread::spawn(move || play(size, seed.into(), steps, &|line| println!("{line}")));
    let runs: Vec<_> = SIZES.into_iter().zip(first..).map(run).collect();
    let mut all = Tally::default();
    for run in runs {
        let tally = run.join().map_err(|_| anyhow!("a run panicked"))??;
        all.steps += tally.steps;
        all.yes += tally.yes;
        all.wrong.extend(tally.wrong);
    }
    println!("{} steps, {} answers were yes, {} of them wrong", all.steps, all.yes, all.wrong.len());
    ensure!(all.wrong.is_empty(), "the cluster did not commit after a yes:\n{}", all.wrong.join("\n\n"));
    ensure!(
        all.yes * 10 >= all.steps,
        "only {} of {} steps had a yes, which is too few for a test",
        all.yes,
        all.steps
    );
    Ok(())
}

fn number(variable: &str) -> Result<Option<u32>> {
    let Some(text) = std::env::var_os(variable) else { return Ok(None) };
    let number = text.to_str().and_then(|text| text.parse().ok());
    number.map(Some).with_context(|| format!("{variable} is not a number: {text:?}"))
}
