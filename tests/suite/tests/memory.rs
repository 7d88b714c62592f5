//! Storms under a cap of 128 MiB: the router stays small, starts after a kill, and a lost disk that
//! comes last rings. A debug build has more code than a release, so only anonymous memory counts.

use std::thread;

use anyhow::{Context, Result};
use gjallarhorn_rig::chain::{Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};
use gjallarhorn_suite::tree;
use serde_json::{Value, json};

/// 64 MiB, less what the code of a release takes.
const MOST_KIB: u64 = 56 << 10;

fn pod(group: usize, number: usize) -> Value {
    json!({
        "labels": {"alertname": "KubePodNotReady", "severity": "warning", "job": "kube-state-metrics",
                   "namespace": format!("n{group}"), "pod": format!("web-{number}")},
        "annotations": {"summary": "A pod is not ready.", "description": "It is pending. ".repeat(18)},
        "generatorURL": format!("http://prometheus:9090/graph?g0.expr={}", "x".repeat(80)),
        "startsAt": "2026-01-05T02:10:00Z",
    })
}

fn disk(group: usize, number: usize) -> Value {
    json!({
        "labels": {"alertname": "ZfsRedundancyExhausted", "severity": "critical",
                   "instance": format!("host{group}"), "pool": format!("tank{number}")},
        "annotations": {"summary": format!("host{group}: tank{number} has lost a disk. Replace it"),
                        "description": "If one more disk fails, all data is lost. ".repeat(45)},
        "startsAt": "2026-01-05T02:10:00Z",
    })
}

fn webhook(alert: fn(usize, usize) -> Value, group: usize, count: usize) -> Vec<u8> {
    let alerts = Vec::from_iter((0..count).map(|number| alert(group, number).to_string()));
    let alerts = alerts.join(",");
    format!(r#"{{"groupKey":"{group}","groupLabels":{{"g":"{group}"}},"alerts":[{alerts}]}}"#)
        .into()
}

/// Returns the status. Like Alertmanager, it sends a body again for which the router was too slow,
/// as it can be on a busy machine.
fn post(router: &Router, body: &[u8]) -> u16 {
    let answered = until("an answer in time", 10 * DEFAULT_TIMEOUT, || {
        let Ok(reply) = router.post(body) else {
            return Some(0);
        };
        let text = reply.text();
        let was_too_slow = text.contains("took too long") || text.contains("are being read");
        if reply.status == 503 && was_too_slow {
            return None;
        }
        Some(reply.status)
    });
    answered.unwrap_or(0)
}

fn status_kib(pid: u32, name: &str) -> Option<u64> {
    let status = tree::read(format!("/proc/{pid}/status").as_ref()).ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix(name))?;
    line.split_whitespace().next()?.parse().ok()
}

/// The peak of the process so far, without the files that it has mapped.
fn assert_small(router: &Router) -> Result<()> {
    let pid = router.pid().context("the router does not run")?;
    let [peak, files] = ["VmHWM:", "RssFile:"].map(|name| status_kib(pid, name));
    let anonymous = peak.zip(files).with_context(|| router.log())?;
    let anonymous = anonymous.0.saturating_sub(anonymous.1);
    assert!(anonymous < MOST_KIB, "{anonymous} KiB");
    Ok(())
}

/// Runs a storm, which returns the statuses that it got. Returns those and the phone.
fn survive(storm: impl FnOnce(&Router) -> Vec<u16>) -> Result<(Vec<u16>, Peer)> {
    let phone = Peer::start(Limits::brisk())?;
    let wiring = Wiring {
        settle: "0s",
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(&phone))?;
    router.data_limit = Some(128 << 20);
    router.start()?;

    let statuses = storm(&router);
    assert_small(&router)?;
    router.kill()?;
    phone.client_restarted();
    router.start()?;

    assert_eq!(post(&router, &webhook(disk, 9999, 1)), 200);
    phone.wait_for_message("the lost disk", DEFAULT_TIMEOUT, |message| {
        message.everything().contains("host9999")
    })?;
    assert_small(&router)?;
    Ok((statuses, phone))
}

fn is_full(groups: usize, alert: fn(usize, usize) -> Value, count: usize) -> Result<()> {
    let (statuses, phone) = survive(|router| {
        Vec::from_iter((0..groups).map(|group| post(router, &webhook(alert, group, count))))
    })?;
    assert_eq!((statuses[0], statuses[groups - 1]), (200, 503));
    phone.wait_for_message("the full router", DEFAULT_TIMEOUT, |message| {
        message.everything().contains("router is full")
    })?;
    Ok(())
}

#[test]
fn a_runaway_critical_rule_is_refused() -> Result<()> {
    is_full(30, disk, 500)
}

#[test]
fn a_runaway_warning_is_refused() -> Result<()> {
    is_full(16, pod, 2000)
}

#[test]
fn eight_webhooks_of_fifteen_mebibytes_come_at_once() -> Result<()> {
    let bodies = Vec::from_iter((0..8).map(|group| webhook(pod, group, 24_000)));
    let (statuses, _) = survive(|router| {
        thread::scope(|scope| {
            let posts = bodies
                .iter()
                .map(|body| scope.spawn(move || post(router, body)));
            let posts = Vec::from_iter(posts);
            Vec::from_iter(posts.into_iter().map(|post| post.join().unwrap()))
        })
    })?;
    assert!(statuses.contains(&200), "{statuses:?}");
    Ok(())
}

#[test]
fn a_storm_is_sent_again_and_again() -> Result<()> {
    let bodies = Vec::from_iter((0..4).map(|group| webhook(pod, group, 1000)));
    let (statuses, _) = survive(|router| {
        Vec::from_iter(
            bodies
                .iter()
                .cycle()
                .take(80)
                .map(|body| post(router, body)),
        )
    })?;
    assert_eq!(statuses, [200; 80]);
    Ok(())
}
