//! One sick node is one message, with the inhibit rules that ship. `stack` has promtool make the
//! alerts; here they are written down.

mod samples;
mod stack;

use std::ops::Range;

use anyhow::Result;
use gjallarhorn_engine::Labels;
use gjallarhorn_suite::phone::Phone;

const VOTER: &str = "QuorumNoTolerance severity=critical cluster=microk8s nodes=Pi-3.home.arpa";
const TARGETS: &str = "TargetDown job=kubelet namespace=kube-system";
const DAEMONS: &str =
    "KubeDaemonSetRolloutStuck job=kube-state-metrics namespace=kube-system daemonset=calico-node";
const BACKUP_POD: &str = "ExporterDown job=gjallarhorn-exporter-backup instance=microk8s";
const POD: &str = "KubePodNotReady namespace=home pod=wiki-0";
const NOT_READY: &str = "KubeNodeNotReady node=pi-3 job=kube-state-metrics instance=10.1.0.7:8080 pod=kube-state-metrics-x";

/// The names of the alerts that ring in three hours. Each alert is a name with labels, and the
/// minutes in which it fires.
fn rings(maintenance: Option<&str>, alerts: &[(&str, Range<u64>)]) -> Result<Vec<String>> {
    let mut phone = Phone::new(9)?;
    if let Some(host) = maintenance {
        phone.maintain(host, 2 * 3600);
    }
    for minute in 0..180 {
        let firing = alerts.iter().filter(|(_, time)| time.contains(&minute));
        phone.evaluated(minute * 60, &firing.map(|(text, _)| alert(text)).collect())?;
    }
    let rang = phone
        .wait_until(180 * 60)?
        .iter()
        .filter(|message| message.rings);
    Ok(rang
        .map(|message| {
            message
                .line
                .split('\'')
                .nth(1)
                .unwrap_or(&message.line)
                .to_owned()
        })
        .collect())
}

fn alert(text: &str) -> (Labels, Labels) {
    let text = format!("severity=warning alertname={text}");
    let pairs = text.split(' ').filter_map(|pair| pair.split_once('='));
    let mut labels: Labels = pairs
        .map(|(name, value)| (name.to_owned(), value.to_owned()))
        .collect();
    let summary = (
        "summary".to_owned(),
        format!("home: '{}' fires", labels["alertname"]),
    );
    let annotations = labels
        .remove_entry("nodes")
        .into_iter()
        .chain([summary])
        .collect();
    (labels, annotations)
}

#[test]
fn consequences_may_begin_earlier_and_end_later() -> Result<()> {
    let alerts = [
        (TARGETS, 10..62),
        (VOTER, 12..60),
        (NOT_READY, 16..62),
        (DAEMONS, 16..66),
        ("AppDown namespace=media app=photos nodes=pi-3", 16..66),
        ("TargetDown job=gjallarhorn-exporter-quorum", 10..62),
        (BACKUP_POD, 10..66),
        (POD, 21..66),
    ];
    assert_eq!(rings(None, &alerts)?, ["QuorumNoTolerance"]);
    assert_eq!(rings(Some("pi-3"), &alerts)?, [""; 0]);
    assert_eq!(rings(Some("pi-2"), &alerts)?, ["QuorumNoTolerance"]);
    Ok(())
}

#[test]
fn other_faults_ring_beside_a_sick_node() -> Result<()> {
    for (other, time) in [
        (
            "NodeNotReady cluster=microk8s node=pi-2 instance=pi-2",
            13..90,
        ),
        (&NOT_READY.replace("pi-3", "pi-30"), 16..90),
        ("KubePodCrashLooping namespace=home pod=wiki-0", 16..90),
        ("AppDown namespace=media app=photos nodes=", 16..90),
        ("AppDown namespace=media app=photos nodes=pi-2", 16..90),
        (POD, 60..90),
        ("TargetDown job=wiki namespace=home", 60..90),
        // It outlasts the cause.
        (DAEMONS, 16..180),
    ] {
        let name = other.split(' ').next().unwrap_or_default();
        assert_eq!(
            rings(None, &[(VOTER, 10..100), (other, time)])?,
            ["QuorumNoTolerance", name]
        );
    }
    Ok(())
}

#[test]
fn of_two_reporters_the_first_keeps_its_message() -> Result<()> {
    let ours = "NodeNotReady cluster=microk8s node=pi-3 instance=pi-3";
    let pairs = [
        (ours, NOT_READY),
        (ours, "KubeNodeDown instance=pi-3"),
        (VOTER, "ExporterDown severity=critical instance=pi-3:19137"),
    ];
    for (first, second) in pairs
        .into_iter()
        .flat_map(|(one, other)| [(one, other), (other, one)])
    {
        let name = first.split(' ').next().unwrap_or_default();
        assert_eq!(rings(None, &[(first, 10..90), (second, 15..90)])?, [name]);
    }
    // It waits for the better advice.
    assert_eq!(
        rings(
            None,
            &[("KubeNodeDown instance=pi-3", 10..90), (ours, 12..90)]
        )?,
        ["NodeNotReady"]
    );
    Ok(())
}

#[test]
fn a_maintenance_holds_what_names_no_node_for_half_an_hour() -> Result<()> {
    assert_eq!(rings(Some("pi-3"), &[(DAEMONS, 15..40)])?, [""; 0]);
    assert_eq!(
        rings(Some("pi-3"), &[(DAEMONS, 15..50)])?,
        ["KubeDaemonSetRolloutStuck"]
    );
    Ok(())
}

#[test]
fn a_maintenance_holds_no_fault_that_its_host_cannot_explain() -> Result<()> {
    for fault in [
        "PiThrottled instance=pi-1",
        "ApiServerDown instance=pi-1 cluster=home",
        "HostClockNotSynced instance=pi-1",
        "InternetDown",
    ] {
        assert_eq!(rings(Some("pi-3"), &[(fault, 15..20)])?.len(), 1, "{fault}");
    }
    Ok(())
}

#[test]
fn an_app_that_crashes_is_one_message() -> Result<()> {
    let stack = [
        (
            "KubeDeploymentReplicasMismatch namespace=home deployment=wiki",
            14..60,
        ),
        ("KubePodCrashLooping namespace=home pod=wiki-0", 15..60),
        (POD, 15..60),
    ];
    assert_eq!(rings(None, &stack)?, ["KubePodCrashLooping"]);
    let all = [
        &stack[..],
        &[("AppDown namespace=home app=wiki nodes=", 16..60)],
    ]
    .concat();
    assert_eq!(rings(None, &all)?, ["AppDown"]);
    Ok(())
}

#[test]
fn what_lasts_from_one_sick_node_to_the_next_stays_listed() -> Result<()> {
    let alerts = [
        ("KubeNodeDrained instance=pi-2", 10..40),
        (
            "KubeStatefulSetReplicasMismatch namespace=storage statefulset=minio",
            14..70,
        ),
        (
            "NodeNotReady cluster=microk8s node=pi-4 instance=pi-4",
            45..68,
        ),
    ];
    assert_eq!(rings(None, &alerts)?, ["KubeNodeDrained", "NodeNotReady"]);
    Ok(())
}

#[test]
fn what_ends_while_it_waits_for_a_cause_has_no_message() -> Result<()> {
    let mut phone = Phone::new(9)?;
    phone.evaluated(0, &[alert(TARGETS)].into())?;
    phone.evaluated(120, &[].into())?;
    let messages = phone.wait_until(3600)?;
    assert!(messages.is_empty(), "{messages:?}");
    Ok(())
}
