//! What Prometheus scrapes during a course. The targets are those of the rendered chart. Their
//! samples are written down here; `ordinary_life::cluster` has those of real exporters.

use std::collections::BTreeMap;

use anyhow::Result;

use crate::home_cluster::course::{Course, Health, MINUTE};
use crate::home_cluster::installation::{Installation, Pod};
use crate::home_cluster::kubernetes::{self, Page, Target};
use crate::home_cluster::{name, series};

/// The samples at one time, by their series.
pub(super) fn scrape(
    installation: &Installation,
    course: &Course,
    pods: &[Pod],
    second: u64,
) -> Result<BTreeMap<String, u64>> {
    let mut targets = kubernetes::targets(course, second);
    let mut add = |node, labels, page| {
        let runs = course.health(node, second).has_pods();
        let page = if runs { Some(page) } else { None };
        targets.push(Target { labels, page });
    };
    for pod in pods {
        let Some(labels) = pod.labels.clone() else {
            continue;
        };
        let page = match pod.component.as_str() {
            "quorum" => quorum(course, pod.node, second),
            _ => Page::default(),
        };
        add(pod.node, labels, page);
    }
    for node in 1..=course.nodes {
        let page = card(course.health(node, second));
        add(node, installation.node_exporter(node)?, page);
    }
    let mut samples = BTreeMap::new();
    for Target { mut labels, page } in targets {
        labels.retain(|name, _| !name.starts_with("__"));
        samples.insert(series("up", &labels), page.is_some().into());
        for (name, own, value) in page.unwrap_or_default().0 {
            let all = labels.clone().into_iter().chain(own).collect();
            samples.insert(series(&name, &all), value);
        }
    }
    Ok(samples)
}

/// The SD card, as node_exporter sees it.
fn card(health: Health) -> Page {
    let megabytes = if health == Health::Full { 800 } else { 20_000 };
    let mut page = Page::default();
    for (name, value) in [
        ("size_bytes", 31_000_000_000),
        ("avail_bytes", megabytes * 1_000_000_u64),
        ("readonly", 0),
    ] {
        let labels = "device=/dev/mmcblk0p2 fstype=ext4 mountpoint=/";
        page.put(&format!("node_filesystem_{name}"), labels, value);
    }
    page
}

/// It notices a change a minute after Prometheus, so that consequences fire before their cause.
fn quorum(course: &Course, own: u8, second: u64) -> Page {
    let health = |node| course.health(node, second.saturating_sub(MINUTE));
    let labels = "cluster=microk8s backend=dqlite";
    let voters = 1..=course.members;
    let online = voters.filter(|node| health(*node).has_dqlite()).count() as u64;
    let written = (0..=second / MINUTE)
        .rfind(|minute| course.health(own, minute * MINUTE).has_dqlite())
        .unwrap_or(0);
    let mut page = Page::default();
    for (name, value) in [
        ("voters", 3),
        ("voters_online", online),
        ("ha_reported", 1),
        ("leader_confirmed", 1),
        ("margin", online - 2),
        ("failures_tolerable", online - 2),
        ("ha", online - 2),
        ("store_writable", 1),
        ("raft_last_index", 600 * written),
    ] {
        page.put(&format!("quorum_{name}"), labels, value);
    }
    for node in 1..=course.nodes {
        let labels = format!("{labels} node={}", name(node));
        if health(own) != Health::Expired {
            let is_ready = course.is_ready(node, second.saturating_sub(MINUTE));
            page.put("quorum_kubernetes_node_ready", &labels, is_ready);
        }
        if node > course.members {
            continue;
        }
        let has_expired = health(node) == Health::Expired;
        let is_ready = health(node).has_kubelite() && !has_expired;
        page.put("quorum_member_info", &format!("{labels} role=voter"), true);
        page.put("quorum_peer_up", &labels, health(node).has_dqlite());
        page.put("quorum_api_server_ready", &labels, is_ready);
        if has_expired {
            let labels = format!("{labels} reason=certificate_expired");
            page.put("quorum_api_server_fault", &labels, true);
        }
    }
    page
}
