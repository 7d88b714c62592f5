//! Random faults: a node that is called safe to stop is stopped, and the cluster must still commit.

#![expect(clippy::print_stdout, reason = "the steps explain a failure")]

use std::thread;

use anyhow::{Context, Result, anyhow, ensure};
use gjallarhorn_rig::etcd::Distribution;
use gjallarhorn_suite::quorum::random::{Datastore, Dqlite, Etcd, Tally, play};

/// The number of steps of each run. `make prove` does hundreds.
const STEPS: &str = "GJALLARHORN_QUORUM_STEPS";
/// The seed of the first run. The others use the next numbers.
const SEED: &str = "GJALLARHORN_QUORUM_SEED";

#[test]
#[ignore = "needs root and dqlite"]
fn a_node_that_is_called_safe_to_stop_is() -> Result<()> {
    play_all([3, 5, 3, 5], Dqlite::new)
}

#[test]
#[ignore = "needs root and etcd"]
fn a_member_of_etcd_that_is_called_safe_to_stop_is() -> Result<()> {
    let (k3s, kubeadm) = (Distribution::K3s, Distribution::Kubeadm);
    play_all(
        [(k3s, false), (k3s, true), (kubeadm, false), (kubeadm, true)],
        |(one, has_learner)| Etcd::new(one, has_learner),
    )
}

/// One run for each kind of cluster. All run at the same time, since they mostly wait.
fn play_all<K: Copy + Send + 'static, D: Datastore + 'static>(
    kinds: [K; 4],
    start: fn(K) -> Result<D>,
) -> Result<()> {
    let steps = number(STEPS)?.unwrap_or(6);
    let first = number(SEED)?.unwrap_or(1);
    let run = |(kind, seed): (K, u32)| {
        thread::spawn(move || {
            play(|| start(kind), seed.into(), steps, &|line| {
                println!("{line}")
            })
        })
    };
    let runs: Vec<_> = kinds.into_iter().zip(first..).map(run).collect();
    let mut all = Tally::default();
    for run in runs {
        let tally = run.join().map_err(|_| anyhow!("a run panicked"))??;
        all.steps += tally.steps;
        all.yes += tally.yes;
        all.wrong.extend(tally.wrong);
    }
    println!(
        "{} steps, {} answers were yes, {} of them wrong",
        all.steps,
        all.yes,
        all.wrong.len()
    );
    ensure!(
        all.wrong.is_empty(),
        "the cluster did not commit after a yes:\n{}",
        all.wrong.join("\n\n")
    );
    ensure!(
        all.yes * 10 >= all.steps,
        "only {} of {} steps had a yes, which is too few for a test",
        all.yes,
        all.steps
    );
    Ok(())
}

fn number(variable: &str) -> Result<Option<u32>> {
    let Some(text) = std::env::var_os(variable) else {
        return Ok(None);
    };
    let number = text.to_str().and_then(|text| text.parse().ok());
    number
        .map(Some)
        .with_context(|| format!("{variable} is not a number: {text:?}"))
}
