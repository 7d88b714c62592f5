//! The ways to ask whether a node is safe to stop: HTTP, the metric, the command that asks the
//! running exporter, and the command that checks the cluster itself. All must give the same answer.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::dqlite::{Cluster, HostExporter};
use gjallarhorn_rig::http;
use gjallarhorn_rig::wait::until;

use super::stop_result::SafeToStop;

/// The answers may differ for a moment, because the exporter probes the cluster between two
/// requests.
const AGREE_TIMEOUT: Duration = Duration::from_secs(20);

/// The answer and sentence of a running exporter, after HTTP, metric and command agree. After
/// "cannot tell" it asks again for up to `timeout`, as a person would: after a change the exporter
/// needs a few probes.
///
/// # Errors
/// When they do not agree, or the HTTP status does not match the answer.
pub fn running_exporter(
    exporter: &HostExporter,
    node: &str,
    timeout: Duration,
) -> Result<(SafeToStop, String)> {
    let mut last = String::new();
    drop(until("an answer", timeout, || {
        over_http(exporter, node)
            .ok()
            .filter(|(answer, _)| *answer != SafeToStop::CannotTell)
    }));
    let agreed = until(
        "one answer over HTTP, by the metric and by the command",
        AGREE_TIMEOUT,
        || {
            let (answer, sentence) = over_http(exporter, node)
                .map_err(|error| last = format!("{error:#}"))
                .ok()?;
            let by_metric = by_metric(exporter, node)
                .map_err(|error| last = format!("{error:#}"))
                .ok()?;
            let (by_command, output) = by_command(exporter, node)
                .map_err(|error| last = format!("{error:#}"))
                .ok()?;
            last = format!("HTTP: {sentence} Metric: {by_metric:?} Command: {output}");
            let is_same = comparable(&sentence) == comparable(&output);
            (answer == by_metric && answer == by_command && is_same).then_some((answer, sentence))
        },
    );
    agreed.with_context(|| format!("{} on {node}: {last}", exporter.host()))
}

/// The sentence up to the age of an approved stop. That age grows between two requests. A probe of
/// a host that is cut off ends as "unreachable" or as "timeout", depending on when the kernel gives
/// up its ARP request.
fn comparable(sentence: &str) -> String {
    let start = sentence
        .split_once("its stop was approved")
        .map_or(sentence, |(before, _)| before);
    start.replace("responding: unreachable", "responding: timeout")
}

/// The answer of the metric. Waits for a "yes" for up to `timeout`. Unlike a request this does not
/// approve a stop, so it can be used for all nodes one after the other.
///
/// # Errors
/// When the exporter does not answer.
pub fn metric(exporter: &HostExporter, node: &str, timeout: Duration) -> Result<SafeToStop> {
    let yes = || {
        by_metric(exporter, node)
            .ok()
            .filter(|answer| *answer == SafeToStop::Yes)
    };
    until("a yes by the metric", timeout, yes).or_else(|_| by_metric(exporter, node))
}

/// The answer and sentence of the command on the host of an exporter. It is asked again like
/// [`running_exporter`].
///
/// # Errors
/// When the exit code is not 0, 1 or 3.
pub fn command(
    exporter: &HostExporter,
    cluster: &Cluster,
    node: &str,
    timeout: Duration,
) -> Result<(SafeToStop, String)> {
    let definite = || {
        run_command(exporter, cluster, node)
            .ok()
            .filter(|(answer, _)| *answer != SafeToStop::CannotTell)
    };
    until("an answer", timeout, definite).or_else(|_| run_command(exporter, cluster, node))
}

/// The command that asks the running exporter.
fn by_command(exporter: &HostExporter, node: &str) -> Result<(SafeToStop, String)> {
    parse(exporter.command_to_service(&["safe-to-stop", node])?)
}

fn run_command(
    exporter: &HostExporter,
    cluster: &Cluster,
    node: &str,
) -> Result<(SafeToStop, String)> {
    parse(exporter.command(cluster, &["safe-to-stop", node])?)
}

fn parse((code, output): (i32, String)) -> Result<(SafeToStop, String)> {
    let answer = SafeToStop::from_exit_code(code.into())
        .with_context(|| format!("exit code {code}: {output}"))?;
    Ok((answer, output.trim().to_owned()))
}

/// The answer and sentence of the running exporter over HTTP, from one request.
///
/// # Errors
/// When there is no answer, or the HTTP status does not match it.
pub fn over_http(exporter: &HostExporter, node: &str) -> Result<(SafeToStop, String)> {
    at_port(exporter.port(), node)
}

/// The same of the exporter at a port of this machine.
///
/// # Errors
/// Those of [`over_http`].
pub fn at_port(port: u16, node: &str) -> Result<(SafeToStop, String)> {
    let reply = http::get(&format!(
        "http://127.0.0.1:{port}/v1/safe-to-stop?node={node}"
    ))?;
    let body: serde_json::Value =
        serde_json::from_slice(&reply.body).with_context(|| reply.text())?;
    let code = body["exit_code"].as_i64().context("no exit code")?;
    let answer = SafeToStop::from_exit_code(code).with_context(|| format!("exit code {code}"))?;
    ensure!(
        reply.status == answer.http_status(),
        "{answer:?} with status {}",
        reply.status
    );
    Ok((
        answer,
        body["sentence"].as_str().unwrap_or_default().to_owned(),
    ))
}

fn by_metric(exporter: &HostExporter, node: &str) -> Result<SafeToStop> {
    let value = exporter
        .page()?
        .value("quorum_safe_to_stop", &[&format!("node=\"{node}\"")]);
    Ok(match value {
        Some(1.0) => SafeToStop::Yes,
        Some(_) => SafeToStop::No,
        None => SafeToStop::CannotTell,
    })
}
