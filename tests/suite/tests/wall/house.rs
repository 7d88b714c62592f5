//! The series and alerts of a house with two pools, a cluster and four backups.

use std::fmt::Write as _;

use anyhow::Result;
use gjallarhorn_rig::chain::Prometheus;
use gjallarhorn_rig::wait::unix_now;
use serde_json::{Value, json};

const BACKUPS: [&str; 4] = ["velero", "photos", "replica", "offsite"];

pub(super) struct House {
    pub(super) hosts: usize,
    pub(super) alerts: usize,
    /// What every name begins with.
    pub(super) prefix: &'static str,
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

    pub(super) fn prometheus(&self) -> Result<Prometheus> {
        let now = unix_now();
        let mut text = String::new();
        for line in self.series(now) {
            writeln!(text, "{line} {now}")?;
        }
        for host in (0..self.hosts).map(|number| self.host(number)) {
            for (mode, seconds) in [("user", 30), ("idle", 70)] {
                let series =
                    format!("host_cpu_seconds_total{{instance=\"{host}\",mode=\"{mode}\"}}");
                writeln!(text, "{series} 0 {}\n{series} {seconds} {now}", now - 60)?;
            }
        }
        Prometheus::with_history(&text)
    }

    fn series_of_alerts(&self) -> Vec<String> {
        let mut lines = vec![
            r#"ALERTS{alertname="Watchdog",alertstate="firing",severity="info"} 1"#.to_owned(),
            r#"gjallarhorn:alert:state{alertname="Watchdog",alert_state="fault",severity="info"} 1"#.to_owned(),
        ];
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
        let Self { prefix, .. } = self;
        let mut lines = self.series_of_alerts();
        let mut add = |host: usize, metric: &str, labels: &str, value: u64| {
            let host = self.host(host);
            lines.push(format!(
                "{metric}{{job=\"gjallarhorn-exporter\",instance=\"{host}\"{labels}}} {value}"
            ));
        };
        for host in 0..self.hosts {
            add(host, "up", "", 1);
            add(host, "host_cpu_temperature_celsius", "", 52);
            add(host, "host_load", "", 2);
            add(host, "host_memory_size_bytes", "", 100);
            add(host, "host_memory_usable_bytes", "", 40);
            add(host, "host_filesystem_size_bytes", ",mountpoint=\"/\"", 100);
            add(host, "host_filesystem_avail_bytes", ",mountpoint=\"/\"", 0);
        }
        for (name, disks, tolerated) in [("tank", 8, 2), ("usb", 1, 0)] {
            let pool = format!(",pool=\"{prefix}{name}\"");
            add(0, "zfs_pool_state", &format!("{pool},state=\"online\""), 1);
            add(0, "zfs_pool_redundancy_remaining", &pool, tolerated);
            add(0, "zfs_pool_redundancy_designed", &pool, tolerated);
            add(0, "zfs_pool_usable_bytes", &pool, 24 << 40);
            add(0, "zfs_pool_available_bytes", &pool, 9 << 40);
            add(
                0,
                "zfs_pool_last_scrub_completed_timestamp_seconds",
                &pool,
                now - 900_000,
            );
            for bay in 0..disks {
                let disk = format!("{pool},vdev=\"raidz2-0/{bay}\"");
                add(
                    0,
                    "zfs_vdev_info",
                    &format!("{disk},disk=\"a\",class=\"normal\""),
                    1,
                );
                add(
                    0,
                    "zfs_disk_info",
                    &format!("{disk},bay=\"{}\"", bay + 4),
                    1,
                );
                add(0, "zfs_vdev_state", &format!("{disk},state=\"online\""), 1);
            }
        }
        let cluster = format!(",cluster=\"{prefix}home\"");
        add(1, "quorum_failures_tolerable", &cluster, 1);
        add(1, "quorum_margin", &cluster, 1);
        for (number, role) in ["voter", "voter", "voter", "standby", "standby"]
            .iter()
            .enumerate()
        {
            let member = format!("{cluster},node=\"{}\"", self.host(number + 1));
            add(
                1,
                "quorum_member_info",
                &format!("{member},role=\"{role}\""),
                1,
            );
            add(1, "quorum_peer_up", &member, 1);
        }
        for name in BACKUPS {
            let backup = format!(",target=\"{prefix}{name}\"");
            add(
                0,
                "backup_last_success_timestamp_seconds",
                &backup,
                now - 2400,
            );
            add(
                0,
                "backup_deadline_timestamp_seconds",
                &backup,
                now + 80_000,
            );
            add(0, "backup_expected_interval_seconds", &backup, 86_400);
            add(
                0,
                "backup_read_back_timestamp_seconds",
                &backup,
                now - 900_000,
            );
            let data = format!(",data=\"{prefix}tank/{name}\"");
            add(
                0,
                "backup_data_state",
                &format!("{data},state=\"covered\""),
                1,
            );
            add(0, "backup_data_read_back_timestamp_seconds", &data, 0);
        }
        lines
    }
}
