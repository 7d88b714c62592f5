//! The series and alerts of a house with two pools, a cluster, four backups, a UPS and websites.
//! The large one has four pools, 24 disks in the first, twelve backups, and three faults.

use std::fmt::Write as _;
use std::time::Duration;

use anyhow::Result;
use gjallarhorn_rig::chain::Prometheus;
use gjallarhorn_rig::wait::unix_now;
use serde_json::{Value, json};

const BACKUPS: &str =
    "velero photos replica offsite mail music films notes laptop phone paperless databases";
/// The disk that the pool of the large house has lost.
const LOST: u64 = 22;
/// The proof that alerts can fire.
pub(super) const WATCHDOG: [&str; 2] = [
    r#"ALERTS{alertname="Watchdog",alertstate="firing",severity="info"} 1"#,
    r#"gjallarhorn:alert:state{alertname="Watchdog",alert_state="fault",severity="info"} 1"#,
];

/// Adds a series: its metric, further labels and value.
type Add<'a> = &'a mut dyn FnMut(&str, &str, u64);

pub(super) struct House {
    pub(super) hosts: usize,
    pub(super) alerts: usize,
    /// What every name begins with.
    pub(super) prefix: &'static str,
    pub(super) is_large: bool,
}

impl House {
    fn host(&self, number: usize) -> String {
        match number {
            0 => format!("{}odin", self.prefix),
            _ => format!("{}pi-{number}", self.prefix),
        }
    }

    /// Those after the fourth are about further hosts, from the last one on.
    pub(super) fn alerts(&self) -> Vec<Value> {
        let Self { prefix, .. } = self;
        let odin = self.host(0);
        let pi = self.host(2);
        let alert = |name: &str, severity: &str, mut labels: Value, summary: String| {
            labels["alertname"] = json!(name);
            labels["severity"] = json!(severity);
            let action =
                "Replace it: `sudo zpool replace tank 5629148815983674935 /dev/disk/by-id/NEW`.";
            json!({"status": "firing", "labels": labels, "annotations": {"summary": summary, "action": action}})
        };
        if self.is_large {
            return self.three_faults();
        }
        let mut all = vec![
            alert(
                "ZfsRedundancyExhausted",
                "critical",
                json!({"instance": odin, "pool": format!("{prefix}tank")}),
                format!(
                    "{odin}: pool {prefix}tank DEGRADED, can lose 0 more disks. Replace the disks in bay 2 and bay 5 now"
                ),
            ),
            alert(
                "PiUnderVoltage",
                "warning",
                json!({"instance": pi}),
                format!(
                    "{pi}: power supply too weak, 3 voltage drops in 10 min. Check cable and charger"
                ),
            ),
            alert(
                "BackupIncomplete",
                "warning",
                json!({"instance": odin, "target": format!("{prefix}photos")}),
                format!("{prefix}photos: last backup failed, the last good one is 20 h old"),
            ),
            alert(
                "VoterDown",
                "warning",
                json!({"cluster": format!("{prefix}home")}),
                format!("{prefix}home: voter {pi} does not answer. Do not restart any node"),
            ),
        ];
        for host in (3..self.hosts).rev().map(|number| self.host(number)) {
            let summary = format!("{host}: swap is on again (zram0, brought back by rpi-swap)");
            all.push(alert(
                "NodeSwapOn",
                "warning",
                json!({"instance": host}),
                summary,
            ));
        }
        all.truncate(self.alerts);
        all
    }

    /// All are warnings, and the oldest is the worst.
    fn three_faults(&self) -> Vec<Value> {
        let (odin, last) = (self.host(0), self.host(self.hosts - 1));
        let pool = format!("{}tank", self.prefix);
        let faults = [
            (
                json!({"alertname": "ZfsPoolDegraded", "instance": odin, "pool": pool}),
                format!(
                    "{odin}: pool {pool} lost a disk (bay {LOST}, serial …00{LOST}), can lose 1 more. Check its cable, or replace it"
                ),
            ),
            (
                json!({"alertname": "SmartErrorsGrowing", "instance": odin, "pool": pool, "serial": "WD-0005"}),
                format!("{odin}: bay 5, serial …0005 has 24 bad sectors. Plan a new disk"),
            ),
            (
                json!({"alertname": "ExporterDown", "instance": last, "job": "gjallarhorn-exporter"}),
                format!("{last}: the exporter does not answer. Is the host on?"),
            ),
        ];
        let alert = |(index, (mut labels, summary)): (usize, (Value, String))| {
            labels["severity"] = json!("warning");
            let name = labels["alertname"].as_str().unwrap_or_default();
            let annotations = json!({
                "summary": summary,
                "action": "Look at it: `sudo journalctl --unit gjallarhorn-exporter --since today`.",
                "runbook_url": format!("/runbooks/{name}"),
            });
            let start = jiff::Timestamp::UNIX_EPOCH
                + Duration::from_secs(unix_now() - 3000 + 600 * index as u64);
            json!({
                "status": "firing", "labels": labels, "annotations": annotations,
                "startsAt": start.to_string(), "generatorURL": "https://prometheus.example.org/graph",
            })
        };
        faults.into_iter().enumerate().map(alert).collect()
    }

    pub(super) fn prometheus(&self) -> Result<Prometheus> {
        let now = unix_now();
        let mut text = String::new();
        for line in self.series(now) {
            writeln!(text, "{line} {now}")?;
        }
        for host in (0..self.hosts).map(|number| self.host(number)) {
            for (mode, seconds) in [("user", 30), ("idle", 70)] {
                let target = format!("job=\"gjallarhorn-exporter\",instance=\"{host}\"");
                let series = format!("host_cpu_seconds_total{{{target},mode=\"{mode}\"}}");
                writeln!(text, "{series} 0 {}\n{series} {seconds} {now}", now - 60)?;
            }
        }
        Prometheus::with_history(&text)
    }

    fn series_of_alerts(&self) -> Vec<String> {
        let mut lines = WATCHDOG.map(str::to_owned).to_vec();
        for alert in self.alerts() {
            let labels = alert["labels"].as_object().into_iter().flatten();
            let labels: Vec<_> = labels
                .map(|(name, value)| format!("{name}={value}"))
                .collect();
            lines.push(format!(
                "ALERTS{{alertstate=\"firing\",{}}} 1",
                labels.join(",")
            ));
        }
        lines
    }

    fn series(&self, now: u64) -> Vec<String> {
        let mut lines = self.series_of_alerts();
        // The chart's pod for backups has the name of the cluster.
        lines.push(r#"up{job="gjallarhorn-exporter-backup",instance="microk8s"} 1"#.to_owned());
        // kube-prometheus-stack scrapes a kubelet several times, with one job and one instance.
        for path in ["/metrics", "/metrics/cadvisor"] {
            let labels =
                format!(r#"job="kubelet",instance="10.0.0.2:10250",metrics_path="{path}""#);
            lines.push(format!("up{{{labels}}} 1"));
        }
        let mut add = |host: usize, metric: &str, labels: &str, value: u64| {
            let host = self.host(host);
            lines.push(format!(
                "{metric}{{job=\"gjallarhorn-exporter\",instance=\"{host}\"{labels}}} {value}"
            ));
        };
        for host in 0..self.hosts {
            let is_down = self.is_large && host + 1 == self.hosts;
            add(host, "up", "", u64::from(!is_down));
            if is_down {
                continue;
            }
            add(host, "host_cpu_temperature_celsius", "", 52);
            add(host, "host_load", "", 2);
            add(host, "host_memory_size_bytes", "", 100);
            add(host, "host_memory_usable_bytes", "", 40);
            for (point, free) in [("/", 0), ("/srv", 50)] {
                let point = format!(",mountpoint=\"{point}\"");
                add(host, "host_filesystem_size_bytes", &point, 100);
                add(host, "host_filesystem_avail_bytes", &point, free);
            }
        }
        self.cluster(&mut |metric, labels, value| add(1, metric, labels, value));
        let mut of_odin = |metric: &str, labels: &str, value| add(0, metric, labels, value);
        self.pools(&mut of_odin, now);
        self.backups(&mut of_odin, now);
        self.supply(&mut of_odin, now);
        lines
    }

    fn pools(&self, add: Add, now: u64) {
        let mut pools = vec![("tank", 4..12, 2), ("usb", 12..13, 0)];
        if self.is_large {
            pools = vec![
                ("tank", 1..25, 2),
                ("usb", 25..26, 0),
                ("fast", 26..28, 1),
                ("boot", 28..30, 1),
            ];
        }
        for (name, bays, tolerated) in pools {
            let pool = format!(",pool=\"{}{name}\"", self.prefix);
            let lost = u64::from(bays.contains(&LOST));
            add(
                "zfs_pool_state",
                &format!("{pool},state=\"online\""),
                1 - lost,
            );
            add(
                "zfs_pool_state",
                &format!("{pool},state=\"degraded\""),
                lost,
            );
            add("zfs_pool_redundancy_remaining", &pool, tolerated - lost);
            add("zfs_pool_expected", &pool, 1);
            add("zfs_pool_redundancy_designed", &pool, tolerated);
            add("zfs_pool_usable_bytes", &pool, 24 << 40);
            add("zfs_pool_available_bytes", &pool, 9 << 40);
            let scrub = "zfs_pool_last_scrub_completed_timestamp_seconds";
            add(scrub, &pool, now - 900_000);
            for bay in bays {
                self.disk(add, &pool, bay);
            }
        }
    }

    /// In a house with several alerts, the disk in bay 5 has bad sectors.
    fn disk(&self, add: Add, pool: &str, bay: u64) {
        let vdev = format!("{pool},vdev=\"raidz2-0/{bay}\"");
        let serial = format!(",serial=\"WD-{bay:04}\"");
        let names =
            format!("{serial},name=\"bay {bay}, serial …{bay:04}\",model=\"WDC WD40EFRX-68N32N0\"");
        add(
            "zfs_vdev_info",
            &format!("{vdev},disk=\"a\",class=\"normal\""),
            1,
        );
        let state = if bay == LOST { "faulted" } else { "online" };
        add("zfs_vdev_state", &format!("{vdev},state=\"{state}\""), 1);
        add("zfs_disk_info", &format!("{vdev}{names},bay=\"{bay}\""), 1);
        add("smart_disk_info", &names, 1);
        add("smart_disk_failing", &serial, 0);
        add("smart_disk_temperature_celsius", &serial, 38);
        add("smart_disk_power_on_seconds", &serial, 100_000_000);
        let pending = if bay == 5 && self.alerts > 1 { 24 } else { 0 };
        add(
            "smart_disk_errors",
            &format!("{serial},kind=\"pending\""),
            pending,
        );
    }

    fn cluster(&self, add: Add) {
        let cluster = format!(",cluster=\"{}home\"", self.prefix);
        add("quorum_failures_tolerable", &cluster, 1);
        add("quorum_voters", &cluster, 3);
        add("quorum_margin", &cluster, 1);
        for (number, role) in (1..).zip(["voter", "voter", "voter", "standby", "standby"]) {
            let member = format!("{cluster},node=\"{}\"", self.host(number));
            add(
                "quorum_member_info",
                &format!("{member},role=\"{role}\""),
                1,
            );
            add("quorum_peer_up", &member, 1);
            if number == 1 {
                add("quorum_leader_info", &member, 1);
            }
        }
    }

    fn backups(&self, add: Add, now: u64) {
        let Self { prefix, .. } = self;
        for name in BACKUPS.split(' ').take(if self.is_large { 12 } else { 4 }) {
            let backup = format!(",target=\"{prefix}{name}\"");
            add("backup_target_info", &backup, 1);
            add("backup_last_success_timestamp_seconds", &backup, now - 2400);
            add("backup_last_attempt_timestamp_seconds", &backup, now - 2400);
            add("backup_last_result", &format!("{backup},result=\"ok\""), 1);
            add("backup_deadline_timestamp_seconds", &backup, now + 80_000);
            add("backup_expected_interval_seconds", &backup, 86_400);
            add("backup_read_back_timestamp_seconds", &backup, now - 900_000);
            let data = format!(",data=\"{prefix}tank/{name}\"");
            add("backup_data_state", &format!("{data},state=\"covered\""), 1);
            add("backup_data_read_back_timestamp_seconds", &data, 0);
        }
    }

    fn supply(&self, add: Add, now: u64) {
        let ups = format!(",ups=\"{}rack\"", self.prefix);
        add("house_ups_up", &ups, 1);
        add("house_ups_status", &format!("{ups},status=\"OB\""), 0);
        add("house_ups_battery_charge_ratio", &ups, 1);
        add("house_ups_battery_runtime_seconds", &ups, 2520);
        for (layer, target) in [
            ("gateway", "192.0.2.1"),
            ("internet", "192.0.2.9"),
            ("web", "cloud.example.org"),
            ("web", "photos.example.org"),
        ] {
            let target = format!(",target=\"{}{target}\"", self.prefix);
            add(
                "house_probe_success",
                &format!("{target},layer=\"{layer}\""),
                1,
            );
            if layer == "web" {
                add(
                    "house_certificate_expiry_timestamp_seconds",
                    &target,
                    now + 5_000_000,
                );
            }
        }
    }
}
