//! How the values of a healthy cluster change during a fortnight. The clock starts at midnight.

use super::series::Sample;

/// Days of a fortnight.
pub(super) const DAYS: u32 = 14;

const DAY: u32 = 24 * 60;
const HOUR: u32 = 60;

/// Reboots: the host, the minute in which it goes down, and how many minutes it takes.
const REBOOTS: &[(&str, u32, u32)] = &[
    // A kernel update on all hosts, one after another.
    ("odin", 3 * DAY + 4 * HOUR, 7),
    ("pi-1", 3 * DAY + 4 * HOUR + 20, 4),
    ("pi-2", 3 * DAY + 4 * HOUR + 40, 4),
    // Somebody unplugs a cable twice.
    ("pi-2", 9 * DAY + 18 * HOUR, 4),
    ("pi-2", 9 * DAY + 18 * HOUR + 10, 4),
];

/// The value of a sample in this minute; `None` if nobody serves it.
pub(super) fn value(sample: &Sample, minute: u32) -> Option<f64> {
    let is_down = downtime(sample.host, minute);
    match sample.family.as_str() {
        "up" => Some(f64::from(u8::from(!is_down))),
        _ if is_down => None,
        // smartctl_exporter leaves out a disk that sleeps.
        family
            if family.starts_with("smartctl_")
                && sample.has("device", "sda")
                && (10..18).contains(&(minute / HOUR % 24)) =>
        {
            None
        }
        family => Some(
            changed(sample, family, minute).unwrap_or(if sample.value.is_nan() {
                seconds(minute)
            } else {
                sample.value
            }),
        ),
    }
}

/// The new value, if it is another one than on the page.
fn changed(sample: &Sample, family: &str, minute: u32) -> Option<f64> {
    host(sample, family, minute)
        .or_else(|| kubernetes(sample, family, minute))
        .or_else(|| cluster(sample, family, minute))
        .or_else(|| house(sample, family, minute))
}

fn host(sample: &Sample, family: &str, minute: u32) -> Option<f64> {
    let since_boot = minute - booted(sample.host, minute);
    let is_night = (2..5).contains(&(minute / HOUR % 24));
    match family {
        "node_time_seconds" => Some(seconds(minute)),
        // It moves by a second whenever the clock is trimmed.
        "node_boot_time_seconds" => {
            Some(seconds(booted(sample.host, minute)) + f64::from(minute / 30 % 2))
        }
        // Images collect for a week, and are deleted.
        "node_filesystem_avail_bytes" => {
            Some(sample.value - f64::from(minute / HOUR % (7 * 24)) * 30e6)
        }
        "node_hwmon_temp_celsius" if is_night => Some(76.0),
        "node_memory_MemAvailable_bytes" if is_night => Some(sample.value / 5.0),
        "node_network_speed_bytes" if since_boot < 2 => Some(-125_000.0),
        "node_timex_sync_status" if since_boot < 6 => Some(0.0),
        "node_timex_maxerror_seconds" if since_boot < 6 => Some(16.0),
        "node_edac_correctable_errors_total" if sample.host == "odin" && minute > 5 * DAY => {
            Some(2.0)
        }
        "node_systemd_unit_state"
            if sample.has("name", "fwupd-refresh.service") && minute > 2 * DAY =>
        {
            Some(1.0)
        }
        "alertmanager_notifications_failed_total" => {
            Some(f64::from(u8::from(minute > 3 * DAY + 4 * HOUR)))
        }
        _ => None,
    }
}

fn kubernetes(sample: &Sample, family: &str, minute: u32) -> Option<f64> {
    // A job at 02:00 that takes 20 minutes.
    let last = |hour: u32, length: u32| {
        seconds((minute + DAY - hour * HOUR - length) / DAY * DAY) + seconds(hour * HOUR + length)
            - seconds(DAY)
    };
    let is_updated = (6 * DAY + 13 * HOUR..6 * DAY + 13 * HOUR + 9).contains(&minute);
    let zero_while = |condition: bool| condition.then_some(0.0);
    match family {
        "kube_cronjob_status_last_schedule_time" => Some(last(2, 0)),
        "kube_cronjob_status_last_successful_time" => Some(last(2, 20)),
        "kube_deployment_status_replicas_available" => {
            zero_while(is_updated && sample.has("deployment", "cloud"))
        }
        "kube_statefulset_status_replicas_ready" => {
            zero_while(downtime("odin", minute) || downtime("odin", minute.saturating_sub(3)))
        }
        "kube_node_status_condition"
            if sample.has("condition", "Ready") && sample.has("status", "true") =>
        {
            let is_of = |host: &&str| sample.has("node", host);
            ["odin", "pi-1", "pi-2"]
                .iter()
                .find(|host| is_of(host))
                .and_then(|host| zero_while(downtime(host, minute)))
        }
        "kube_pod_container_status_restarts_total" => Some(f64::from(u8::from(
            minute > 4 * DAY && sample.has("pod", "db-0"),
        ))),
        "certmanager_certificate_renewal_timestamp_seconds" => Some(seconds(renewal(minute))),
        "certmanager_certificate_expiration_timestamp_seconds" => {
            Some(seconds(renewal(minute) + 30 * DAY))
        }
        "coredns_dns_responses_total" if sample.has("rcode", "SERVFAIL") => {
            Some(f64::from(minute / DAY * 90))
        }
        "coredns_dns_responses_total" => Some(f64::from(minute) * 60.0),
        _ => None,
    }
}

/// When the certificates are renewed next. It took an hour, because the provider had a problem.
fn renewal(minute: u32) -> u32 {
    let first = 6 * DAY + 12 * HOUR;
    if minute < first + HOUR {
        first
    } else {
        first + 60 * DAY
    }
}

/// The datastore, and what the other voters see while one of them restarts.
fn cluster(sample: &Sample, family: &str, minute: u32) -> Option<f64> {
    if family == "quorum_raft_last_index" {
        return Some(sample.value + f64::from(minute) * 6.0);
    }
    let down = ["pi-1", "pi-2"]
        .into_iter()
        .find(|host| downtime(host, minute))?;
    match family {
        "quorum_voters_online" | "quorum_voters_effective" => Some(2.0),
        "quorum_margin" | "quorum_failures_tolerable" | "quorum_ha" => Some(0.0),
        "quorum_peer_up" if sample.has("node", down) => Some(0.0),
        _ => None,
    }
}

fn house(sample: &Sample, family: &str, minute: u32) -> Option<f64> {
    let nightly = minute % DAY;
    // The provider renews the connection each night.
    let is_offline = (4 * HOUR..4 * HOUR + 3).contains(&nightly);
    let backup = f64::from((minute + DAY - 3 * HOUR) / DAY) * seconds(DAY) + seconds(3 * HOUR)
        - seconds(DAY);
    match family {
        "house_probe_success" if is_offline && !sample.has("layer", "gateway") => Some(0.0),
        "backup_last_success_timestamp_seconds" => Some(backup),
        "backup_deadline_timestamp_seconds" => Some(backup + seconds(DAY + HOUR)),
        "zfs_pool_last_scrub_completed_timestamp_seconds" => Some(if minute < 10 * DAY {
            -seconds(20 * DAY)
        } else {
            seconds(10 * DAY)
        }),
        _ => None,
    }
}

fn downtime(host: &str, minute: u32) -> bool {
    REBOOTS
        .iter()
        .any(|(name, from, length)| *name == host && (*from..from + length).contains(&minute))
}

/// The minute of the last start; 0 if it runs since before the fortnight.
fn booted(host: &str, minute: u32) -> u32 {
    let starts = REBOOTS
        .iter()
        .filter(|(name, ..)| *name == host)
        .map(|(_, from, length)| from + length);
    starts.filter(|start| *start <= minute).max().unwrap_or(0)
}

fn seconds(minutes: u32) -> f64 {
    f64::from(minutes) * 60.0
}
