//! The hosts for which an alert about hosts is on, and has no data.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_daemon::api::Api;
use gjallarhorn_daemon::api::prometheus::query;
use gjallarhorn_daemon::catalogue::catalogue;
use gjallarhorn_daemon::names::without_port;

use super::names::listed;
use super::prometheus::Loaded;
use super::remark::{Remark, Verdict};

/// The exporters that answer, and have had the time to read their disks. The chart's pods for
/// backups and the quorum are no hosts.
const HOSTS: &str = "up{job=~\".*gjallarhorn-exporter.*\",job!~\".*-(backup|quorum)\"} == 1 \
    unless on (job, instance) (gjallarhorn_source_blocked_seconds{role=\"host\"} == 0 unless gjallarhorn_source_up)";

/// One remark for each set of hosts that lack the same data.
pub(super) async fn remarks(api: &Api, loaded: &Loaded) -> Vec<Remark> {
    let not_checked = |why| {
        vec![Verdict::NotChecked.because(format!("which hosts have data for their alerts: {why}"))]
    };
    find(api, loaded).await.unwrap_or_else(not_checked)
}

async fn find(api: &Api, loaded: &Loaded) -> Result<Vec<Remark>, String> {
    let remark = |(hosts, alerts): (Vec<String>, Vec<&str>)| {
        Verdict::Doubtful.because(format!(
            "no data from {} for {}. Run this version of the exporter there with the role `host`, \
             and see `gjallarhorn-exporter explain host`",
            listed(hosts.iter().map(String::as_str)),
            alerts.join(", ")
        ))
    };
    let mut remarks = Vec::from_iter(lacking(api, loaded).await?.into_iter().map(remark));

    let hosts = hosts_with(api, "smart_disk_lacks_smartctl").await?;
    if !hosts.is_empty() {
        remarks.push(Verdict::Doubtful.because(format!(
            "the disks of {} are not read, because smartctl is missing. Run there: \
             sudo apt install smartmontools",
            listed(hosts.iter().map(String::as_str))
        )));
    }
    Ok(remarks)
}

async fn lacking(
    api: &Api,
    loaded: &Loaded,
) -> Result<BTreeMap<Vec<String>, Vec<&'static str>>, String> {
    let mut by_data = BTreeMap::<&str, Vec<_>>::new();
    for (name, alert) in &catalogue().map_err(|why| why.to_string())?.alerts {
        if let Some(data) = alert.host_data.as_deref().filter(|_| loaded.has(name)) {
            let is_critical = alert.rules.iter().any(|rule| rule.severity == "critical");
            by_data.entry(data).or_default().push((name, is_critical));
        }
    }

    let all = hosts_with(api, HOSTS).await?;
    let mut lacking = BTreeMap::<_, Vec<_>>::new();
    for (data, alerts) in by_data {
        let with_data = hosts_with(api, data).await?;
        for (alert, is_critical) in alerts {
            let is_on = |host: &&String| !loaded.is_off(alert, host);
            let hosts: Vec<String> = all.difference(&with_data).filter(is_on).cloned().collect();
            if hosts.is_empty() {
                continue;
            }
            // The worst gap comes first.
            let names = lacking.entry(hosts).or_default();
            names.insert(if is_critical { 0 } else { names.len() }, alert.as_str());
        }
    }
    Ok(lacking)
}

/// The hosts that have these series. The rules know the host of a node_exporter whose `instance` is
/// an address.
async fn hosts_with(api: &Api, series: &str) -> Result<BTreeSet<String>, String> {
    let text = format!(
        "group by (instance) ({series}) or gjallarhorn:term:machines and on (job, instance) ({series})"
    );
    let found = query(api, &text).await?;
    let names = found
        .iter()
        .filter_map(|one| one.metric.get("alert_key").or(one.metric.get("instance")));
    Ok(names.map(|name| without_port(name).to_owned()).collect())
}
