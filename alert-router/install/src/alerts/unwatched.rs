//! The hosts for which an alert about hosts is on, and has no data.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_daemon::api::Api;
use gjallarhorn_daemon::api::prometheus::query;
use gjallarhorn_daemon::config::{Partner, PartnerRole};
use gjallarhorn_daemon::names::{short, without_port};

use super::names::listed;
use super::prometheus::Loaded;
use super::remark::{Remark, Verdict};

/// The exporters that answer, and have had the time to read their disks. The chart's pods for
/// backups and the quorum are no hosts.
const HOSTS: &str = "up{job=~\".*gjallarhorn-exporter.*\",job!~\".*-(backup|quorum)\"} == 1 \
    unless on (job, instance) (gjallarhorn_source_blocked_seconds{role=\"host\"} == 0 unless gjallarhorn_source_up)";

/// What gives an alert its data.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Needs {
    HostRole,
    NodeExporter,
}

/// Alerts, and the series of which a host must have one.
const DATA: [(&[&str], &str, Needs); 7] = [
    (
        &["HostDiskFull", "HostDiskFilling", "HostInodesLow"],
        // The alerts about pools watch a system on ZFS.
        "host_filesystem_avail_bytes{mountpoint=\"/\"} or host_root_filesystem_info{fstype=\"zfs\"} \
         or node_filesystem_avail_bytes{mountpoint=\"/\"}",
        Needs::HostRole,
    ),
    (
        &["HostDiskReadOnly", "HostDiskMissing"],
        "host_root_filesystem_info",
        Needs::HostRole,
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
        Needs::HostRole,
    ),
    (
        &["EccCorrected", "EccUncorrected"],
        // Most hosts have no ECC memory.
        "node_edac_correctable_errors_total or gjallarhorn_build_info unless on (job, instance) house_ecc_reported",
        Needs::NodeExporter,
    ),
    // A Raspberry Pi has PiTooHot, and a virtual machine has no sensors.
    (
        &["HostTooHot"],
        "rpi_temperature_celsius or node_scrape_collector_success{collector=\"hwmon\"}",
        Needs::NodeExporter,
    ),
    (
        &["HostClockNotSynced"],
        "node_timex_sync_status",
        Needs::NodeExporter,
    ),
    (
        &["HostUnitFailed"],
        "node_systemd_unit_state{state=\"failed\"}",
        Needs::NodeExporter,
    ),
];

/// One remark for each set of hosts that lack the same data.
pub(super) async fn remarks(api: &Api, loaded: &Loaded, partner: Option<&Partner>) -> Vec<Remark> {
    let lacking = match lacking(api, loaded, partner).await {
        Ok(lacking) => lacking,
        Err(why) => {
            return vec![
                Verdict::NotChecked
                    .because(format!("which hosts have data for their alerts: {why}")),
            ];
        }
    };
    let remark = |((needs, hosts), alerts): ((Needs, Vec<String>), Vec<&str>)| {
        let what = format!(
            "no data from {} for {}",
            listed(hosts.iter().map(String::as_str)),
            alerts.join(", ")
        );
        let advice = match needs {
            Needs::HostRole => "Upgrade the exporter there, and run it with the role `host`",
            Needs::NodeExporter => {
                "Install node_exporter there and have it scraped (`setup HOST`), or set these alerts to `off`"
            }
        };
        Verdict::Doubtful.because(format!("{what}. {advice}"))
    };
    lacking.into_iter().map(remark).collect()
}

async fn lacking(
    api: &Api,
    loaded: &Loaded,
    partner: Option<&Partner>,
) -> Result<BTreeMap<(Needs, Vec<String>), Vec<&'static str>>, String> {
    let (all, mut lacking) = (hosts_with(api, HOSTS).await?, BTreeMap::<_, Vec<_>>::new());
    for (alerts, data, needs) in DATA {
        if !alerts.iter().any(|alert| loaded.has(alert)) {
            continue;
        }
        let mut with_data = hosts_with(api, data).await?;
        if needs == Needs::NodeExporter {
            with_data.extend(
                all.iter()
                    .filter(|host| scrapes_itself(host, partner))
                    .cloned(),
            );
        }
        for alert in alerts.iter().filter(|alert| loaded.has(alert)) {
            let is_on = |host: &&String| !loaded.is_off(alert, host);
            let hosts: Vec<String> = all.difference(&with_data).filter(is_on).cloned().collect();
            if !hosts.is_empty() {
                lacking.entry((needs, hosts)).or_default().push(*alert);
            }
        }
    }
    Ok(lacking)
}

/// Each machine of a pair scrapes its own node_exporter, which the other one cannot reach. `check`
/// on that machine judges it.
fn scrapes_itself(host: &str, partner: Option<&Partner>) -> bool {
    let of_pair = partner.filter(|partner| partner.role != PartnerRole::Witness);
    of_pair.is_some_and(|partner| short(&partner.policy().name).eq_ignore_ascii_case(short(host)))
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
