//! The hosts for which an alert about hosts is on, and has no data.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_daemon::api::Api;
use gjallarhorn_daemon::api::prometheus::query;
use gjallarhorn_daemon::names::without_port;

use super::names::listed;
use super::prometheus::Loaded;
use super::remark::{Remark, Verdict};

/// The exporters that answer, and have had the time to read their disks. The chart's pods for
/// backups and the quorum are no hosts.
const HOSTS: &str = "up{job=~\".*gjallarhorn-exporter.*\",job!~\".*-(backup|quorum)\"} == 1 \
    unless on (job, instance) (gjallarhorn_source_blocked_seconds{role=\"host\"} == 0 unless gjallarhorn_source_up)";

/// Alerts, and the series of which a host must have one.
const DATA: [(&[&str], &str); 6] = [
    (
        &["HostDiskFull", "HostDiskFilling", "HostInodesLow"],
        // The alerts about pools watch a system on ZFS.
        "host_filesystem_avail_bytes{mountpoint=\"/\"} or host_root_filesystem_info{fstype=\"zfs\"} \
         or node_filesystem_avail_bytes{mountpoint=\"/\"}",
    ),
    (
        &["HostDiskReadOnly", "HostDiskMissing"],
        "host_root_filesystem_info",
    ),
    (
        &[
            "HostMemoryLow",
            "HostOutOfMemory",
            "HostMemoryLimitReached",
            "HostRebootLoop",
            "HostLinkSlow",
        ],
        "host_memory_usable_bytes or node_memory_MemAvailable_bytes",
    ),
    (
        &["EccCorrected", "EccUncorrected", "HostTooHot"],
        // Many hosts have neither ECC memory nor a sensor, so it is enough that an exporter looks.
        "gjallarhorn_source_up{role=\"host\",source=\"memory_errors\"} \
         or node_scrape_collector_success{collector=\"hwmon\"}",
    ),
    (
        &["HostClockNotSynced"],
        "host_clock_synchronised or node_timex_sync_status",
    ),
    (
        &["HostUnitFailed"],
        "host_units_failed or node_systemd_unit_state{state=\"failed\"}",
    ),
];

/// One remark for each set of hosts that lack the same data.
pub(super) async fn remarks(api: &Api, loaded: &Loaded) -> Vec<Remark> {
    let lacking = match lacking(api, loaded).await {
        Ok(lacking) => lacking,
        Err(why) => {
            return vec![
                Verdict::NotChecked
                    .because(format!("which hosts have data for their alerts: {why}")),
            ];
        }
    };
    let remark = |(hosts, alerts): (Vec<String>, Vec<&str>)| {
        Verdict::Doubtful.because(format!(
            "no data from {} for {}. Run this version of the exporter there with the role `host`, \
             and see `gjallarhorn-exporter explain host`",
            listed(hosts.iter().map(String::as_str)),
            alerts.join(", ")
        ))
    };
    lacking.into_iter().map(remark).collect()
}

async fn lacking(
    api: &Api,
    loaded: &Loaded,
) -> Result<BTreeMap<Vec<String>, Vec<&'static str>>, String> {
    let (all, mut lacking) = (hosts_with(api, HOSTS).await?, BTreeMap::<_, Vec<_>>::new());
    for (alerts, data) in DATA {
        if !alerts.iter().any(|alert| loaded.has(alert)) {
            continue;
        }
        let with_data = hosts_with(api, data).await?;
        for alert in alerts.iter().filter(|alert| loaded.has(alert)) {
            let is_on = |host: &&String| !loaded.is_off(alert, host);
            let hosts: Vec<String> = all.difference(&with_data).filter(is_on).cloned().collect();
            if !hosts.is_empty() {
                lacking.entry(hosts).or_default().push(*alert);
            }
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
