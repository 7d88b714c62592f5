//! What exporters of other projects report, from their pages to the phone: each trouble is one
//! line, and nothing else rings.

use anyhow::Result;
use gjallarhorn_rig::chain::{Pace, World};
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, unix_now, until};

use super::hosts::Server;
use super::{Case, TIMEOUT, check_rings, wait_until_firing};

/// The page, the series, and what follows it when all is well and with a trouble.
const CHANGES: [(&str, &str, &str, &str, Case); 5] = [
    (
        "kube-state-metrics.prom",
        r#"kube_pod_container_status_restarts_total{namespace="media",pod="photos-5f6d7c8b9d-7hq2m",container="app"}"#,
        " 0",
        " 1",
        Case {
            trouble: "out of memory",
            cause: "*page* of kube-state-metrics: a container is OOMKilled, and the kernel counts it too",
            line: "🟠 media/photos: was killed, it needs more memory than its limit. Raise the limit",
        },
    ),
    (
        "kubelet.prom",
        r#"kubelet_volume_stats_available_bytes{namespace="web",persistentvolumeclaim="data-db-0"}"#,
        " 12884901888",
        " 644245094",
        Case {
            trouble: "volume full",
            cause: "*page* of the kubelet: a volume fills up",
            line: "🟠 web/data-db-0: volume is 97 % full, its app stops next. Make it larger",
        },
    ),
    (
        "cert-manager.prom",
        r#"certmanager_certificate_renewal_timestamp_seconds{exported_namespace="web",name="cloud-tls",issuer_group="cert-manager.io",issuer_kind="ClusterIssuer",issuer_name="letsencrypt"}"#,
        " 4099852800",
        " 1",
        Case {
            trouble: "certificate not renewed",
            cause: "*page* of cert-manager: the time for the renewal has passed",
            line: "🟠 web/cloud-tls: certificate is not renewed, expires in 20 days",
        },
    ),
    (
        "smartctl_exporter.prom",
        r#"smartctl_device_attribute{device="sda",attribute_flags_long="updated_online,event_count,auto_keep",attribute_flags_short="-O--CK",attribute_id="197",attribute_name="Current_Pending_Sector",attribute_value_type="raw"}"#,
        " 8",
        " 16",
        Case {
            trouble: "disk failing",
            cause: "*page* of smartctl_exporter: more sectors are unreadable",
            line: "🟠 odin: disk sda has 16 unreadable sectors, more than yesterday. Plan a new disk",
        },
    ),
    (
        "argo-cd.prom",
        r#"argocd_app_info{autosync_enabled="true",dest_namespace="nextcloud",dest_server="https://kubernetes.default.svc",health_status="Healthy",name="nextcloud",namespace="argocd",operation="",project="default",repo="https://git.example.org/nextcloud","#,
        r#"sync_status="Synced"} 1"#,
        r#"sync_status="OutOfSync"} 1"#,
        Case {
            trouble: "GitOps stuck",
            cause: "*page* of Argo CD: an app is OutOfSync",
            line: "🟠 nextcloud: Argo CD cannot apply it, changes in Git have no effect. Run argocd app get nextcloud",
        },
    ),
];

#[test]
#[ignore = "needs root, Prometheus, Alertmanager and postfix"]
fn each_trouble_is_one_line_on_the_phone() -> Result<()> {
    let server = Server::start()?;
    let world = World::behind(&[(server.port, "odin".to_owned())], Pace::InOrder)?;
    until("a healthy cluster", DEFAULT_TIMEOUT, || {
        world.prometheus.value("kube_pod_info").ok()?
    })?;
    // DiskBadSectors compares with one sample every two minutes.
    let earlier = "min_over_time(smartctl_device_attribute[1d:2m])";
    until("an earlier count of sectors", TIMEOUT, || {
        world.prometheus.value(earlier).ok()?
    })?;
    for (page, series, well, trouble, _) in CHANGES {
        server.report(page, series, well, trouble)?;
    }
    // The kernel also counts the container that was killed.
    server.set("proc/vmstat", "oom_kill 1\n")?;
    let expiry = CHANGES[2].1.replace("renewal", "expiration");
    server.report(
        "cert-manager.prom",
        &expiry,
        " 4102444800",
        &format!(" {}", unix_now() + 20 * 86_400),
    )?;
    let cases = CHANGES.map(|(.., case)| case);
    wait_until_firing(&world.discord, &cases)?;
    for (page, series, well, trouble, _) in CHANGES {
        server.report(page, series, trouble, well)?;
    }
    check_rings(&world.discord, &cases)
}
