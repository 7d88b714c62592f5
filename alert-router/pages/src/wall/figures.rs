//! The further numbers of pools, clusters, backups and their coverage.

use std::collections::BTreeMap;

use gjallarhorn_daemon::api::prometheus::Series;

use super::named;
use super::tile::{Kind, State, Tile};
use crate::facts::without_backup::{LOST, NONE_YET, NOT_KNOWN};

/// What a series is. The name of its variant is in the label `number`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Figure {
    /// The bytes that a pool has for data.
    Size,
    /// How many disks can fail in a pool whose disks all work.
    Designed,
    /// Has ZFS' word in the label `state`.
    PoolState,
    /// Seconds since the last scrub.
    Scrubbed,
    /// How far the scrub or resilver in the label `function` is, 0 to 1.
    Scan,
    /// One for each voter, 1 if it answers.
    Voter,
    /// The same for the other members.
    OtherMember,
    /// Has the leader in the label `node`.
    Leader,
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
    /// Is there if all schedules are paused.
    Paused,
    /// Seconds since the newest run, good or not, with the label `result`.
    LastRun,
    /// The size of the newest backups.
    Bytes,
    /// Seconds from one backup to the next.
    Every,
    /// The first claims and datasets without a current copy.
    Uncovered,
    /// Of the first ones with a current copy, its age. The label `target` is its backup.
    Copied,
}

fn members(role: &str) -> String {
    format!(
        "max by (cluster, node) (quorum_peer_up and on (cluster, node) quorum_member_info{{role{role}}})"
    )
}

/// Of the items of a backup that have a deadline, the one with the highest value.
fn of_backup(value: &str) -> String {
    format!(
        "max by (instance, target) (({value}) and on (job, instance, target, item) backup_deadline_timestamp_seconds \
         unless on (job, instance, target, item) backup_paused == 1)"
    )
}

impl Figure {
    const OF_POOL: &[Figure] = &[
        Figure::Size,
        Figure::Designed,
        Figure::PoolState,
        Figure::Scrubbed,
        Figure::Scan,
    ];
    const OF_CLUSTER: &[Figure] = &[Figure::Voter, Figure::OtherMember, Figure::Leader];
    const OF_BACKUP: &[Figure] = &[
        Figure::Age,
        Figure::Waited,
        Figure::ReadBack,
        Figure::NoneYet,
        Figure::Lost,
        Figure::NotKnown,
        Figure::Paused,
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

    fn query(self) -> String {
        let of_pool = |value: &str| format!("max by (instance, pool, state, function) ({value})");
        let age = "time() - (backup_last_success_timestamp_seconds > 0)";
        match self {
            Figure::Size => of_pool("zfs_pool_usable_bytes"),
            Figure::Designed => of_pool("zfs_pool_redundancy_designed"),
            Figure::PoolState => of_pool("zfs_pool_state == 1"),
            Figure::Scrubbed => of_pool("time() - zfs_pool_last_scrub_completed_timestamp_seconds"),
            Figure::Scan => of_pool("zfs_scan_progress_ratio"),
            Figure::Voter => members("=\"voter\""),
            Figure::OtherMember => members("!=\"voter\""),
            Figure::Leader => "group by (cluster, node) (quorum_leader_info)".to_owned(),
            // Of backups that are made by hand, the newest one counts.
            Figure::Age => format!("{} or min by (instance, target) ({age})", of_backup(age)),
            Figure::Waited => of_backup(&format!(
                "({age}) / (backup_deadline_timestamp_seconds - backup_last_success_timestamp_seconds)"
            )),
            Figure::ReadBack => {
                let age = "time() - (backup_read_back_timestamp_seconds > 0) \
                           or backup_read_back_timestamp_seconds + Inf";
                format!(
                    "max by (instance, target) (({age}) and on (job, instance, target, item) \
                     backup_expected_interval_seconds) or min by (instance, target) ({age})"
                )
            }
            Figure::NoneYet => NONE_YET.to_owned(),
            Figure::Lost => LOST.to_owned(),
            Figure::NotKnown => NOT_KNOWN.to_owned(),
            Figure::Paused => "min by (instance, target) (backup_paused) == 1".to_owned(),
            Figure::LastRun => "bottomk by (instance, target) (1, (time() - backup_last_attempt_timestamp_seconds) \
                 * on (job, instance, target, item) group_right () (backup_last_result == 1))"
                .to_owned(),
            Figure::Bytes => "sum by (instance, target) (backup_last_size_bytes)".to_owned(),
            Figure::Every => of_backup("backup_expected_interval_seconds"),
            Figure::Copied => "topk by (instance) (100, max by (instance, data, target) (time() - backup_data_copy_timestamp_seconds \
                 and on (job, instance, type, data) backup_data_state{state=\"covered\"} == 1))"
                .to_owned(),
            Figure::Uncovered => "topk by (instance) (100, group by (instance, data, state) \
                 (backup_data_state{state=~\"none|dropped|late|unknown|new\"} == 1))"
                .to_owned(),
        }
    }
}

const KINDS: [(Kind, &[Figure]); 4] = [
    (Kind::Pool, Figure::OF_POOL),
    (Kind::Cluster, Figure::OF_CLUSTER),
    (Kind::Backup, Figure::OF_BACKUP),
    (Kind::Coverage, &[Figure::Uncovered, Figure::Copied]),
];

/// One query for each kind of tile.
pub(super) fn queries() -> [String; 4] {
    let part = |figure: &Figure| (format!("{figure:?}"), figure.query());
    KINDS.map(|(_, figures)| named::query(figures.iter().map(part)))
}

/// The series by the kind, name and host of their tile.
#[derive(Clone, Debug, Default)]
pub(super) struct Figures(BTreeMap<(Kind, (String, String), Figure), Vec<Series>>);

impl Figures {
    /// From the responses to [`queries`].
    pub(super) fn of(responses: [&[Series]; 4]) -> Figures {
        let mut all = Figures::default();
        for ((kind, figures), response) in KINDS.into_iter().zip(responses) {
            for series in response {
                let is_it = |figure: &&Figure| format!("{figure:?}") == series.label("number");
                if let Some(figure) = figures.iter().find(is_it)
                    && let Some(place) = kind.place(&series.metric)
                {
                    let key = (kind, place, *figure);
                    all.0.entry(key).or_default().push(series.clone());
                }
            }
        }
        all
    }

    pub(super) fn series(&self, tile: &Tile, figure: Figure) -> &[Series] {
        let place = (tile.name.clone(), tile.host.clone());
        let found = self.0.get(&(tile.kind, place, figure));
        found.map_or(&[], Vec::as_slice)
    }

    /// The highest value, if two ports of a host have one.
    pub(super) fn number(&self, tile: &Tile, figure: Figure) -> Option<f64> {
        let series = self.series(tile, figure).iter();
        series.filter_map(named::value).reduce(f64::max)
    }

    pub(super) fn has(&self, tile: &Tile, figure: Figure) -> bool {
        !self.series(tile, figure).is_empty()
    }

    /// The best state that a tile can have. A deadline that has not passed is no proof of a backup.
    pub(super) fn state(&self, tile: &Tile) -> State {
        if self.has(tile, Figure::NoneYet) || self.has(tile, Figure::Lost) {
            State::Warning
        } else if self.has(tile, Figure::Paused) || self.has(tile, Figure::NotKnown) {
            State::Unknown
        } else {
            State::Ok
        }
    }
}
