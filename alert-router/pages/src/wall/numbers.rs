//! The queries for the numbers on the tiles.

use super::tile::{Fact, Kind};

/// A query with one series for each tile.
pub(super) struct Query {
    pub(super) kind: Kind,
    pub(super) fact: Fact,
    /// The numbers.
    now: &'static str,
    /// The series of which one per tile must exist; `None` for a count that is only there if it is
    /// bad news.
    known: Option<&'static str>,
}

/// For how many seconds a number is missed after it has disappeared: long enough that somebody sees
/// in the morning what happened at night.
pub(super) const KNOWN_FOR: u32 = 12 * 3600;

pub(super) const QUERIES: [Query; 14] = [
    Query {
        kind: Kind::Pool,
        fact: Fact::Tolerated,
        now: "min by (instance, pool) (zfs_pool_redundancy_remaining)",
        known: Some("zfs_pool_redundancy_remaining"),
    },
    Query {
        kind: Kind::Pool,
        fact: Fact::Used,
        now: "max by (instance, pool) (1 - zfs_pool_available_bytes / zfs_pool_usable_bytes)",
        known: Some("zfs_pool_available_bytes"),
    },
    Query {
        kind: Kind::Cluster,
        fact: Fact::Tolerated,
        now: "max by (cluster) (quorum_failures_tolerable) - (max by (cluster) (quorum_margin \
              unless on (job, instance) gjallarhorn:alert:observed{alertname=\"SeparateCluster\",alert_state=\"fault\"}) < bool 0)",
        known: Some("quorum_failures_tolerable"),
    },
    Query {
        kind: Kind::Backup,
        fact: Fact::DueIn,
        now: "min by (instance, target) (backup_deadline_timestamp_seconds \
              unless on (job, instance, target, item) backup_paused == 1) - time()",
        known: Some("backup_deadline_timestamp_seconds"),
    },
    Query {
        kind: Kind::Host,
        fact: Fact::Down,
        // A pod beside the exporter of a host counts half: the host still answers without it.
        now: "max by (instance) ((up{job=~\"gjallarhorn-exporter-(quorum|backup)\"} == bool 0) / 2 \
              and on (instance) up{job=\"gjallarhorn-exporter\"} or up{job=~\".*gjallarhorn.*\"} == bool 0)",
        known: Some("up{job=~\".*gjallarhorn-exporter.*\"}"),
    },
    Query {
        kind: Kind::Host,
        fact: Fact::Celsius,
        now: "max by (instance) (rpi_temperature_celsius{sensor=~\"soc|soc_kernel\"})",
        known: Some("rpi_temperature_celsius"),
    },
    Query {
        kind: Kind::Host,
        fact: Fact::WeakPower,
        now: "max by (instance) (rpi_throttle_active{condition=\"under_voltage\"} \
              + on (job, instance) increase(rpi_throttle_events_total{condition=\"under_voltage\"}[10m]))",
        known: Some("rpi_throttle_active{condition=\"under_voltage\"}"),
    },
    // The state is there without `/dev/zfs`, and a pool is expected for longer than its numbers are
    // missed.
    Query {
        kind: Kind::Pool,
        fact: Fact::NotOnline,
        // A pool is OFFLINE while a scrub reopens its disks. Its state is unknown then.
        now: "max by (instance, pool) (zfs_pool_state{state=\"online\"} == bool 0) \
              unless on (instance, pool) zfs_pool_state{state=\"offline\"} == 1",
        known: Some("zfs_pool_expected"),
    },
    Query {
        kind: Kind::Backup,
        fact: Fact::PartsMissing,
        now: "count by (instance, target) (backup_part_state{state=~\"missing|empty\"} == 1)",
        known: None,
    },
    // It failed, or is incomplete, empty or far too small.
    Query {
        kind: Kind::Backup,
        fact: Fact::NewestBad,
        now: "count by (instance, target) \
              (backup_last_attempt_timestamp_seconds > backup_last_success_timestamp_seconds) \
              or 0 * count by (instance, target) \
              (backup_last_success_timestamp_seconds or backup_not_known_timestamp_seconds)",
        // So a target has its tile without a deadline, and before it has been read.
        known: Some("backup_target_info"),
    },
    Query {
        kind: Kind::Coverage,
        fact: Fact::Covered,
        now: "count by (instance) (backup_data_state{state=\"covered\"} == 1) \
              or 0 * count by (instance) (backup_data_state)",
        known: Some("backup_data_state"),
    },
    Query {
        kind: Kind::Coverage,
        fact: Fact::NotCovered,
        now: "count by (instance) (backup_data_state{state=~\"none|dropped|late\"} == 1)",
        known: None,
    },
    Query {
        kind: Kind::Coverage,
        fact: Fact::MaybeCovered,
        now: "count by (instance) (backup_data_state{state=~\"unknown|new\"} == 1)",
        known: None,
    },
    Query {
        kind: Kind::Coverage,
        fact: Fact::NotListed,
        now: "count by (instance) \
              (gjallarhorn_source_state{role=\"backup\",source=~\"claims|datasets\",state!~\"ok|absent\"} == 1)",
        known: None,
    },
];

impl Kind {
    /// The labels that identify a tile.
    const fn labels(self) -> &'static str {
        match self {
            Kind::Pool => "instance, pool",
            Kind::Cluster => "cluster",
            Kind::Backup => "instance, target",
            Kind::Coverage | Kind::Host => "instance",
            Kind::Alert => "alertname",
        }
    }

    /// What is no longer missed, although it was there.
    const fn forgotten(self) -> &'static str {
        match self {
            Kind::Pool => " unless on (instance, pool) zfs_pool_removed_timestamp_seconds",
            Kind::Backup => " unless on (instance, target) backup_paused == 1",
            Kind::Cluster | Kind::Coverage | Kind::Host | Kind::Alert => "",
        }
    }
}

impl Query {
    pub(super) fn text(&self) -> String {
        let Query {
            kind, now, known, ..
        } = self;
        let Some(known) = known else {
            return (*now).to_owned();
        };
        let (labels, forgotten) = (kind.labels(), kind.forgotten());
        let text = format!(
            "{now} or on ({labels}) NaN * group by ({labels}) (last_over_time({known}[{KNOWN_FOR}s]){forgotten})"
        );
        if self.fact == Fact::Down {
            return format!("({text}) and on (instance) ({})", machines());
        }
        text
    }
}

/// The exporters that watch a machine. The chart's pod for backups has the name of the cluster, and
/// is no host.
fn machines() -> String {
    let had = |series: &str| format!("last_over_time({series}[{KNOWN_FOR}s])");
    let exporters = had("up{job=~\".*gjallarhorn-exporter.*\",job!~\".*-backup\"}");
    let others = had("gjallarhorn_role_expected{role=~\"backup|house\"}");
    let own = had("gjallarhorn_role_expected{role!~\"backup|house\"}");
    format!(
        "{exporters} unless on (job, instance) ({others} == 1 unless on (job, instance) {own} == 1)"
    )
}
