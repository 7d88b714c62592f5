//! The first months of a cluster, from three nodes without HA to a second upgrade. Each fault is
//! one message and its end.
//!
//! dqlite, the API server and the exporters are real, and the upgrades run the loop of
//! `docs/microk8s-upgrade.md`. The pages of the exporters are recorded in each state, and stand for
//! some minutes each. promtool evaluates the rules that ship over them, with their real waiting
//! times, and the router's engine makes the messages.

#![expect(clippy::print_stdout, reason = "a person reads the transcript")]

mod diary;
mod home;
mod sick;
mod upgrade;

use anyhow::{Result, ensure};
use gjallarhorn_rig::dqlite::Kubernetes;
use gjallarhorn_suite::contract::line;

use crate::recording::Recording;
use home::Home;

const OLD: &str = "v1.31.5";

/// Each step, and the line that rings in it.
const STEPS: [(&str, Option<&str>); 8] = [
    (
        "two workers",
        Some(
            "🟠 microk8s: HA is off: 2 of 3 nodes joined as workers. It needs 3 that join without --worker",
        ),
    ),
    (
        "a broken upgrade",
        Some(
            "microk8s: Kubernetes does not run on pi-3. Read the log of kubelite there, upgrade no other node",
        ),
    ),
    ("swap", Some("🟠 pi-2: swap is on again (")),
    (
        "a fourth Pi",
        Some(
            "🟠 microk8s: pi-4 is a cluster of its own. Let it join, or give its cluster another name",
        ),
    ),
    (
        "a new name",
        Some(
            "🟠 pi-3: node is called \"pi-3\" in the cluster and \"attic\" on the host. Rename the host",
        ),
    ),
    (
        "a wrong label",
        Some(
            "🟠 microk8s: pi-2 is labelled as a worker, but runs the control plane. Remove the label",
        ),
    ),
    ("a good upgrade", None),
    (
        "no Kubernetes",
        Some(
            "🔴 microk8s: Kubernetes is down, its datastore has a quorum. Read the log of kubelite on pi-1",
        ),
    ),
];

#[test]
#[ignore = "needs root, dqlite, kube-apiserver and promtool"]
fn each_fault_is_one_message_and_a_good_upgrade_is_none() -> Result<()> {
    let recording = Recording::kept_or(|| {
        let mut home = Home::with_two_workers()?;
        let steps = [
            enable_ha,
            broken_upgrade,
            swap,
            fourth_pi,
            rename,
            wrong_label,
            good_upgrade,
            no_kubernetes,
        ];
        for (step, (name, _)) in steps.into_iter().zip(STEPS) {
            println!("{name}");
            home.recording.begin_step();
            step(&mut home)?;
        }
        Ok(home.recording)
    })?;
    judge(&STEPS, &recording)
}

/// Checks that each step has its one message and an end, or nothing.
fn judge(steps: &[(&str, Option<&str>)], recording: &Recording) -> Result<()> {
    let mut wrong = Vec::new();
    for (&(name, expected), messages) in steps.iter().zip(recording.messages()?) {
        println!("\n{name}");
        for message in &messages {
            println!(
                "{:>4} min {} {}",
                message.second / 60,
                if message.rings { "rings" } else { "     " },
                message.line
            );
        }
        // A maintenance has a message without a sound.
        let messages: Vec<_> = messages
            .iter()
            .filter(|message| !message.line.contains("maintenance") || message.rings)
            .collect();
        let rang: Vec<&str> = messages
            .iter()
            .filter(|one| one.rings && !one.line.starts_with('✅'))
            .map(|one| one.line.as_str())
            .collect();
        let is_right = match (expected, &rang[..]) {
            (None, _) => messages.is_empty(),
            (Some(expected), [rang]) => {
                wrong.extend(line::check_line(name, rang));
                // A ✅ before the end would have been false.
                let mut from_green = messages
                    .iter()
                    .skip_while(|one| !one.line.starts_with('✅'));
                rang.contains(expected)
                    && from_green.all(|one| one.line.starts_with('✅'))
                    && messages
                        .last()
                        .is_some_and(|last| last.line.starts_with('✅'))
            }
            _ => false,
        };
        wrong.extend((!is_right).then(|| format!("{name}: expected {expected:?} and its end")));
    }
    ensure!(wrong.is_empty(), "{wrong:#?}");
    Ok(())
}

/// The workers leave, and join again as members.
fn enable_ha(home: &mut Home) -> Result<()> {
    home.wait_for(1, "quorum_worker_info", &[r#"node="pi-3""#], 1.0)?;
    home.wait_for(1, "quorum_kubernetes_node_ready", &[r#"node="pi-3""#], 1.0)?;
    home.record(20)?;
    for number in [2, 3] {
        home.cluster.join(number)?;
        home.kubernetes
            .join(home.cluster.node(number)?, OLD, false)?;
    }
    home.record_healthy(6)
}

fn broken_upgrade(home: &mut Home) -> Result<()> {
    let (upgraded, output) = upgrade::run(home, "pi-2 pi-3 pi-1", (OLD, "v1.32.3"), Some(3))?;
    ensure!(upgraded == [2, 3], "{upgraded:?}\n{output}");
    let last = output.lines().last().unwrap_or_default();
    ensure!(
        last.starts_with("No, do not stop pi-1: Kubernetes does not run on pi-3; "),
        "{output}"
    );
    home.explains("The upgrade to 1.32 is unfinished. Go on in this order: pi-1.")?;
    home.record(20)?;
    home.start_kubernetes(3, "v1.32.3")?;
    home.record_healthy(4)?;
    let (upgraded, output) = upgrade::run(home, "pi-1", (OLD, "v1.32.3"), None)?;
    ensure!(upgraded == [1], "{output}");
    Ok(())
}

fn swap(home: &mut Home) -> Result<()> {
    for (device, is_off) in [("/dev/zram0\tpartition\t2097148\t0\t100\n", 0.0), ("", 1.0)] {
        let swaps = home.cluster.node(2)?.root().join("proc/swaps");
        std::fs::write(
            swaps,
            format!("Filename\tType\tSize\tUsed\tPriority\n{device}"),
        )?;
        home.restart_exporter(2)?;
        home.wait_for(2, "node_conformity_ok", &[r#"check="swap_off""#], is_off)?;
        home.record_healthy(5)?;
    }
    Ok(())
}

/// It has a Kubernetes of its own with a newer version, until it joins as a worker with that of the
/// others.
fn fourth_pi(home: &mut Home) -> Result<()> {
    let mut own = Kubernetes::start()?;
    own.join(home.cluster.add_alone()?, "v1.34.3", false)?;
    home.start_exporter(4)?;
    home.wait_for(4, "quorum_kubernetes_node_matches", &[], 1.0)?;
    home.wait_for(4, "quorum_leader_confirmed", &[], 1.0)?;
    home.record(20)?;
    drop(own);
    home.cluster.node(4)?.join_as_worker()?;
    home.kubernetes
        .join(home.cluster.node(4)?, "v1.32.3", true)?;
    home.restart_exporter(4)?;
    home.wait_for_all("quorum_kubernetes_node_ready", &[r#"node="pi-4""#], 1.0)?;
    home.record_healthy(6)
}

/// The kubelet registers the new name, and the old Node is no longer ready.
fn rename(home: &mut Home) -> Result<()> {
    home.cluster.node(3)?.rename(Some("attic"))?;
    home.kubernetes.register("attic", 3, false)?;
    home.kubernetes.report("attic", "v1.32.3", true)?;
    home.kubernetes.report("pi-3", "v1.32.3", false)?;
    home.restart_exporter(3)?;
    home.wait_for_all(
        "quorum_kubernetes_info",
        &[r#"node="attic""#, "control_plane"],
        1.0,
    )?;
    home.wait_for_all(
        "quorum_kubernetes_node_mismatch",
        &[r#"node="pi-3""#, "left_over"],
        1.0,
    )?;
    home.record_healthy(35)?;
    home.cluster.node(3)?.rename(None)?;
    home.kubernetes.report("pi-3", "v1.32.3", true)?;
    home.kubernetes.report("attic", "v1.32.3", false)?;
    home.restart_exporter(3)?;
    home.wait_for_all(
        "quorum_kubernetes_info",
        &[r#"node="pi-3""#, "control_plane"],
        1.0,
    )?;
    home.explains("the runbook NodeListMismatch says how to delete this one")?;
    home.record_healthy(2)?;
    home.kubernetes.shell("kubectl delete node attic")?;
    home.record_healthy(3)
}

fn wrong_label(home: &mut Home) -> Result<()> {
    home.kubernetes
        .shell("kubectl label node pi-2 node.kubernetes.io/microk8s-worker=microk8s-worker")?;
    home.wait_for_all("quorum_kubernetes_wrong_label", &[r#"node="pi-2""#], 1.0)?;
    home.record(34)?;
    let cure = "kubectl label node pi-2 node.kubernetes.io/microk8s-worker-";
    home.explains(&format!("`microk8s {cure}`"))?;
    home.kubernetes.shell(cure)?;
    home.record_healthy(4)
}

fn good_upgrade(home: &mut Home) -> Result<()> {
    let (upgraded, output) =
        upgrade::run(home, "pi-2 pi-3 pi-1 pi-4", ("v1.32.3", "v1.33.1"), None)?;
    ensure!(upgraded == [2, 3, 1, 4], "{output}");
    home.explains("pi-4  v1.33.1  worker, Node is ready\nUpgrade in this order")?;
    home.record_healthy(10)
}

/// Every kubelite ends, so nothing is written. The datastore is well.
fn no_kubernetes(home: &mut Home) -> Result<()> {
    (1..=3).for_each(|number| home.kubernetes.stop_on(number));
    home.cluster.stop_writes();
    home.wait_for_all("quorum_api_server_ready", &[r#"node="pi-3""#], 0.0)?;
    home.explains("Survives one more failure: yes.")?;
    home.explains("No, do not stop pi-2: Kubernetes does not run on pi-1")?;
    home.record(10)?;
    home.cluster.start_writes()?;
    (1..=3).try_for_each(|number| home.start_kubernetes(number, "v1.33.1"))?;
    home.record_healthy(5)
}
