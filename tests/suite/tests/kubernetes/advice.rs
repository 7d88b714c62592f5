//! The commands that the chart puts into alerts and runbooks run on its node, and those without
//! `kubectl` also without the API server.

#![expect(clippy::print_stdout, reason = "a person reads the transcript")]

use std::collections::BTreeSet;

use super::operator::start_operator;
use super::*;
use crate::chart_commands::all_commands;

/// The files of MicroK8s without a datastore that runs, so `safe-to-stop` does not say yes.
pub(super) const MICROK8S: &str = "
kubectl label node odin node.kubernetes.io/microk8s-controlplane=microk8s-controlplane
mkdir -p /var/lib/machine/{snap,var/snap/microk8s/common}
";

/// The commands that the chart has put in, for this node, and without what they are piped into or
/// followed by.
pub(super) fn of_chart() -> Result<BTreeSet<String>> {
    let marks = [
        "localhost:1913",
        "/var/log/containers",
        "kubectl -n gjallarhorn",
        "get prometheus -A",
        "pods -A -o wide -l",
    ];
    let filled = all_commands()?.into_iter().map(|command| {
        let first = [" | ", " && ", " # "]
            .iter()
            .fold(command.as_str(), |rest, end| {
                rest.split(end).next().unwrap_or(rest)
            });
        let first = ["HOST", "NODE", "{{ $labels.instance }}"]
            .iter()
            .fold(first.trim().to_owned(), |text, name| {
                text.replace(name, "odin")
            });
        first
            .replace("ROLE", "zfs")
            .replace("sudo ", "")
            .replace("--retry 180", "--retry 1")
    });
    Ok(filled
        .filter(|command| {
            marks.iter().any(|mark| command.contains(mark)) && !command.contains("{{")
        })
        .collect())
}

pub(super) fn run(node: &Node, command: &str) -> Result<()> {
    let result = node.shell(command);
    let said = result
        .as_ref()
        .map_or_else(|error| format!("{error:#}"), String::clone);
    println!(
        "$ {command}\n{}",
        Vec::from_iter(said.lines().take(12)).join("\n")
    );
    let works = match command.rsplit_once("/explain/") {
        Some((_, "zfs")) => said.contains("tank"),
        Some((_, "quorum" | "node")) => {
            result.is_ok() && !said.contains("this role is not running")
        }
        _ if command.contains("safe-to-stop") => result.is_err() && said.contains("\"sentence\""),
        _ => result.is_ok(),
    };
    ensure!(works, "{command}: {said}");
    Ok(())
}

#[test]
#[ignore = "needs root and a Kubernetes node"]
fn the_commands_work_as_written() -> Result<()> {
    let (node, commands) = (start_node()?, of_chart()?);
    set_pool(&node, "healthy")?;
    start_operator(&node)?;
    let phone = start_phone(&node)?;
    node.shell(&format!(
        "{MICROK8S}{} --set backup.enabled=true {FOR_TEST}",
        documented("### Helm", &phone)?
    ))?;
    wait_for_targets(&node)?;
    let page = tree::read(&checkout().join("docs/kubernetes.md"))?;
    run(
        &node,
        &section(&page, "### A maintenance from a script")
            .context("no command")?
            .concat(),
    )?;
    phone.wait_for_message("the maintenance", PODS, |message| {
        message.content().contains("maintenance")
    })?;

    let mut results = Vec::new();
    for command in &commands {
        // Some of them replace a pod.
        wait_until_ready(&node, "gjallarhorn")?;
        results.push(run(&node, command));
    }
    // The node has process ids of its own.
    node.shell("kill -KILL $(pidof kube-apiserver)")?;
    ensure!(
        node.shell("kubectl get nodes").is_err(),
        "the API server still runs"
    );
    let without_api = Vec::from_iter(
        commands
            .iter()
            .filter(|command| !command.contains("kubectl")),
    );
    ensure!(without_api.len() > 8, "{without_api:#?}");
    results.extend(without_api.iter().map(|command| run(&node, command)));
    results.into_iter().collect()
}
