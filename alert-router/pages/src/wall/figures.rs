//! The numbers of pools, clusters, backups and their coverage.

use std::collections::BTreeMap;

use gjallarhorn_daemon::api::prometheus::Series;

use super::named::{self, Named, fresh, latest};
use super::tile::{Kind, Tile};

/// The name of the forecast, which is asked for less often.
pub(super) const FULL_IN: &str = "FullIn";

/// What a series is. The name of its variant is in the label `number`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Figure {
    /// How many more disks of a pool can fail; -1 if it has already failed.
    Tolerated,
    /// The used part of a pool, 0 to 1.
    Used,
    /// The days until a growing pool is full; 365 for a year or more, and -1 for a pool that does
    /// not grow steadily.
    FullIn,
    /// Has the last state of a pool that was not ONLINE then, in the label `state`.
    LastState,
    /// The bytes that a pool has for data.
    Size,
    /// How many disks can fail in a pool whose disks all work.
    Designed,
    /// Has ZFS' word in the label `state`, unless that is ONLINE.
    PoolState,
    /// Seconds since the last scrub.
    Scrubbed,
    /// How far the scrub or resilver in the label `function` is, 0 to 1.
    Scan,
    /// How many more nodes of a cluster can fail.
    Nodes,
    /// One for each voter, 1 if it answers.
    Voter,
    /// The same for the other members.
    OtherMember,
    /// Has the leader in the label `node`.
    Leader,
    /// Seconds until the next backup is due.
    DueIn,
    /// Seconds since the last good backup.
    Age,
    /// How much of the time from that backup to the deadline has passed; more than 1 if it is late.
    Waited,
    /// Seconds since it was read back, infinite for never.
    ReadBack,
    /// One for each item that has never had a good backup.
    NoneYet,
    /// One for each item whose good backups are all gone.
    Lost,
    /// One for each item that cannot be looked into.
    NotKnown,
    /// Seconds since the newest run, good or not, with the label `result`.
    LastRun,
    /// The size of the newest backups.
    Bytes,
    /// Seconds from one backup to the next.
    Every,
    /// How many claims and datasets have the label `state`.
    Volumes,
    /// The largest claims and datasets without a current copy, with their bytes or -1.
    Uncovered,
    /// Of the first ones with a current copy, its age. The label `target` is its backup.
    Copied,
}

fn members(role: &str) -> String {
    format!(
        "max by (cluster, node) ({} and on (cluster, node) quorum_member_info{{role{role}}})",
        fresh("quorum_peer_up")
    )
}

/// Of the items of a backup that have a deadline, the one with the highest value.
fn of_backup(value: &str) -> String {
    format!(
        "max by (instance, target) ({} and on (job, instance, target, item) backup_deadline_timestamp_seconds \
         unless on (job, instance, target, item) backup_paused == 1)",
        fresh(value)
    )
}

impl Figure {
    const OF_POOL: &[Figure] = &[
        Figure::Tolerated,
        Figure::Used,
        Figure::FullIn,
        Figure::LastState,
        Figure::Size,
        Figure::Designed,
        Figure::PoolState,
        Figure::Scrubbed,
        Figure::Scan,
    ];
    const OF_CLUSTER: &[Figure] = &[
        Figure::Nodes,
        Figure::Voter,
        Figure::OtherMember,
        Figure::Leader,
    ];
    const OF_BACKUP: &[Figure] = &[
        Figure::DueIn,
        Figure::Age,
        Figure::Waited,
        Figure::ReadBack,
        Figure::NoneYet,
        Figure::Lost,
        Figure::NotKnown,
        Figure::LastRun,
        Figure::Bytes,
        Figure::Every,
    ];

    /// The words for the items of a backup that have no good one, the worst first.
    pub(super) const LACKS: [(Figure, &str); 3] = [
        (Figure::Lost, "LOST"),
        (Figure::NoneYet, "none yet"),
        (Figure::NotKnown, "not known"),
    ];

    fn query(self) -> Option<String> {
        let age = fresh("time() - (backup_last_success_timestamp_seconds > 0)");
        let without_one = "backup_last_success_timestamp_seconds == 0";
        let lost = "on (job, instance, target, item) backup_lost_total > 0";
        let now = |metric| latest(metric, metric);
        let data = |states| {
            let query = format!("backup_data_state{{state=~\"{states}\"}} == 1");
            latest(&query, "backup_data_state")
        };
        Some(match self {
            Figure::Tolerated => now("zfs_pool_redundancy_remaining"),
            Figure::Used => latest(
                "1 - zfs_pool_available_bytes / zfs_pool_usable_bytes",
                "zfs_pool_usable_bytes",
            ),
            Figure::FullIn => return None,
            Figure::LastState => {
                "last_over_time(zfs_pool_state{state=~\"degraded|suspended\"}[12h]) == 1".to_owned()
            }
            Figure::Size => now("zfs_pool_usable_bytes"),
            Figure::Designed => now("zfs_pool_redundancy_designed"),
            Figure::PoolState => latest("zfs_pool_state{state!=\"online\"} == 1", "zfs_pool_state"),
            Figure::Scrubbed => fresh("time() - zfs_pool_last_scrub_completed_timestamp_seconds"),
            Figure::Scan => now("zfs_scan_progress_ratio"),
            Figure::Nodes => format!("max by (cluster) ({})", fresh("quorum_failures_tolerable")),
            Figure::Voter => members("=\"voter\""),
            Figure::OtherMember => members("!=\"voter\""),
            Figure::Leader => format!("group by (cluster, node) ({})", fresh("quorum_leader_info")),
            Figure::DueIn => format!(
                "-{}",
                of_backup("time() - backup_deadline_timestamp_seconds")
            ),
            // Of backups that are made by hand, the newest one counts.
            Figure::Age => format!("{} or min by (instance, target) ({age})", of_backup(&age)),
            Figure::Waited => of_backup(
                "(time() - (backup_last_success_timestamp_seconds > 0)) \
                 / (backup_deadline_timestamp_seconds - backup_last_success_timestamp_seconds)",
            ),
            Figure::ReadBack => {
                let age = fresh(
                    "time() - (backup_read_back_timestamp_seconds > 0) or backup_read_back_timestamp_seconds + Inf",
                );
                format!(
                    "max by (instance, target) ({age} and on (job, instance, target, item) \
                     backup_expected_interval_seconds) or min by (instance, target) ({age})"
                )
            }
            Figure::NoneYet => fresh(&format!("{without_one} unless {lost}")),
            Figure::Lost => fresh(&format!("{without_one} and {lost}")),
            Figure::NotKnown => fresh("backup_not_known_timestamp_seconds"),
            Figure::LastRun => fresh(
                "bottomk by (instance, target) (1, (time() - backup_last_attempt_timestamp_seconds) \
                 * on (job, instance, target, item) group_right () (backup_last_result == 1))",
            ),
            Figure::Bytes => format!(
                "sum by (instance, target) ({})",
                fresh("backup_last_size_bytes")
            ),
            Figure::Every => of_backup("backup_expected_interval_seconds"),
            Figure::Volumes => format!(
                "count by (instance, state) ({})",
                latest("backup_data_state == 1", "backup_data_state")
            ),
            Figure::Copied => format!(
                "topk by (instance) (100, max by (instance, data, target) (time() - backup_data_copy_timestamp_seconds \
                 and on (job, instance, type, data) {}))",
                data("covered")
            ),
            Figure::Uncovered => {
                let data = data("none|dropped|late|unknown|new");
                format!(
                    "topk by (instance) (100, max by (instance, data, state) (({data}) * on (job, instance, type, data) \
                     group_left () max by (job, instance, type, data) (backup_data_size_bytes) or -({data})))"
                )
            }
        })
    }
}

const KINDS: [(Kind, &[Figure]); 4] = [
    (Kind::Pool, Figure::OF_POOL),
    (Kind::Cluster, Figure::OF_CLUSTER),
    (Kind::Backup, Figure::OF_BACKUP),
    (
        Kind::Coverage,
        &[Figure::Volumes, Figure::Uncovered, Figure::Copied],
    ),
];

/// The queries with their names.
pub(super) fn queries() -> impl Iterator<Item = (String, String)> {
    let all = KINDS.into_iter().flat_map(|(_, figures)| figures);
    all.filter_map(|figure| Some((format!("{figure:?}"), figure.query()?)))
}

/// The series by the kind, name and host of their tile.
#[derive(Clone, Debug, Default)]
pub(crate) struct Figures(BTreeMap<(Kind, (String, String), Figure), Vec<Series>>);

impl Figures {
    pub(super) fn of(answer: &Named) -> Figures {
        let mut all = Figures::default();
        for (kind, figures) in KINDS {
            for figure in figures {
                for series in answer.all(&format!("{figure:?}")) {
                    if let Some(place) = kind.place(&series.metric) {
                        let key = (kind, place, *figure);
                        all.0.entry(key).or_default().push(series.clone());
                    }
                }
            }
        }
        all
    }

    pub(crate) fn series(&self, tile: &Tile, figure: Figure) -> &[Series] {
        let place = (tile.name.clone(), tile.host.clone());
        let found = self.0.get(&(tile.kind, place, figure));
        found.map_or(&[], Vec::as_slice)
    }

    /// The highest value, if two ports of a host have one.
    pub(crate) fn number(&self, tile: &Tile, figure: Figure) -> Option<f64> {
        let series = self.series(tile, figure).iter();
        series.filter_map(named::value).reduce(f64::max)
    }

    pub(crate) fn has(&self, tile: &Tile, figure: Figure) -> bool {
        !self.series(tile, figure).is_empty()
    }

    /// The days until a pool is full. One without numbers has no forecast.
    pub(crate) fn full_in(&self, pool: &Tile) -> Option<u16> {
        self.number(pool, Figure::Used)?;
        let days = self
            .number(pool, Figure::FullIn)
            .filter(|days| *days >= 0.0)?;
        Some(days as u16)
    }
}
