//! What an installation by the chart cannot see or tell. The first message and `check` say it.

use crate::api::Api;
use crate::api::alertmanager::Receivers;
use crate::api::prometheus::query;
use crate::config::Config;
use crate::installation::Chart;
use crate::text::{first_names, shown};

/// The pods of Prometheus, with their node as `instance`. kube-state-metrics has them.
const PROMETHEUS: &str = r#"label_replace(kube_pod_info and on (namespace, pod) prometheus_build_info, "instance", "$1", "node", "(.*)")"#;
/// The most hosts that a sentence names.
const MOST_HOSTS: usize = 6;

/// One sentence for each. `receivers` are those of Alertmanager, if it has answered.
pub async fn blind_spots(
    chart: &Chart,
    config: &Config,
    prometheus: Option<&Api>,
    receivers: Option<&Receivers>,
) -> Vec<String> {
    let mut spots = Vec::new();
    if config.heartbeat.is_none() {
        spots.push(
            "No heartbeat: nothing rings if the router's node or the whole cluster dies".into(),
        );
    }
    let tells_nobody = |all: &Receivers| !all.has_router_down && all.own.is_empty();
    if receivers.is_some_and(tells_nobody) && !chart.has_router_down && config.pair().is_none() {
        spots.push("Nothing rings if the router stops: set the chart's discordSlackKey".into());
    }

    if let Some(prometheus) = prometheus
        && let Err(why) = add_from_prometheus(chart, prometheus, &mut spots).await
    {
        spots.push(format!(
            "This list is not complete, because Prometheus did not answer: {why}"
        ));
    }
    spots
}

async fn add_from_prometheus(
    chart: &Chart,
    prometheus: &Api,
    spots: &mut Vec<String>,
) -> Result<(), String> {
    let without_volume = format!(
        "{PROMETHEUS} unless on (namespace, pod) kube_pod_spec_volumes_persistentvolumeclaims_info"
    );
    let beside_pool = |series: &str| format!("{series} and on (instance) zfs_pool_imported");
    let without_smart =
        r#"zfs_pool_imported unless on (instance) gjallarhorn_role_active{role="smart"} == 1"#;
    for (series, sentence) in [
        (
            without_smart.to_owned(),
            "SMART is not read on HOSTS: it needs smartmontools there, and the chart's pod smart",
        ),
        (
            without_volume,
            "Prometheus has no volume, so each new pod forgets its metrics and the open alerts",
        ),
        (
            beside_pool(PROMETHEUS),
            "Prometheus runs on HOSTS, which has a pool: it cannot report what stops that node",
        ),
        (
            beside_pool("gjallarhorn_router_journal_up"),
            "The router runs on HOSTS, which has a pool: it cannot report what stops that node",
        ),
    ] {
        if let Some(hosts) = hosts_with(prometheus, &series).await? {
            spots.push(sentence.replace("HOSTS", &hosts));
        }
    }

    for (name, series) in [
        ("Flux", "flux_resource_info or gotk_resource_info"),
        ("Argo CD", "argocd_app_info"),
    ] {
        let is_installed = chart.gitops.iter().any(|one| one == name);
        if is_installed && hosts_with(prometheus, series).await?.is_none() {
            spots.push(format!(
                "Prometheus has no metrics of {name}, so a failed commit does not ring"
            ));
        }
    }
    Ok(())
}

/// The hosts that have these series, as words; `None` if there is none.
///
/// # Errors
/// Why Prometheus has not answered.
pub async fn hosts_with(prometheus: &Api, series: &str) -> Result<Option<String>, String> {
    let found = query(prometheus, &format!("group by (instance) ({series})")).await?;
    let mut names = Vec::from_iter(found.iter().map(|one| shown(one.label("instance"))));
    names.sort();
    Ok((!names.is_empty()).then(|| first_names(names.into_iter(), MOST_HOSTS)))
}
