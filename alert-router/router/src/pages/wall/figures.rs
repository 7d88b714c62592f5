//! The further numbers of pools, clusters and backups. They are drawn or written on a tile, and do
//! not change its colour.

use std::collections::BTreeMap;

use super::tile::{Kind, Tile};
use crate::api::prometheus::Series;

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
    /// One for each disk in use, 1 if it works.
    Disk,
    /// The same for the spares that wait.
    Spare,
    /// One for each voter, 1 if it answers.
    Voter,
    /// The same for the other members.
    OtherMember,
    /// Seconds since the last good backup.
    Age,
    /// How much of the time from that backup to the deadline has passed; more than 1 if it is late.
    Waited,
    /// Seconds since it was read back, infinite for never.
    ReadBack,
}

/// A spare in use has a second place in its vdev. An earlier exporter does not know the bays.
fn disks(classes: &str) -> String {
    let on = "on (instance, pool, vdev)";
    let online = format!("{on} zfs_vdev_state{{state=\"online\"}} == 1");
    let leaves = format!(
        "zfs_vdev_info{{disk!=\"\",class{classes}}} unless {on} zfs_vdev_aux{{reason=\"spared\"}}"
    );
    let named = format!(
        "group by (instance, pool, vdev, bay) ((zfs_disk_info or {on} zfs_vdev_info) and {on} ({leaves}))"
    );
    format!("{named} and {online} or 0 * {named}")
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
        Figure::Disk,
        Figure::Spare,
    ];
    const OF_CLUSTER: &[Figure] = &[Figure::Voter, Figure::OtherMember];
    const OF_BACKUP: &[Figure] = &[Figure::Age, Figure::Waited, Figure::ReadBack];

    fn query(self) -> String {
        let of_pool = |value: &str| format!("max by (instance, pool, state, function) ({value})");
        let age = "time() - (backup_last_success_timestamp_seconds > 0)";
        match self {
            Figure::Size => of_pool("zfs_pool_usable_bytes"),
            Figure::Designed => of_pool("zfs_pool_redundancy_designed"),
            Figure::PoolState => of_pool("zfs_pool_state == 1"),
            Figure::Scrubbed => of_pool("time() - zfs_pool_last_scrub_completed_timestamp_seconds"),
            Figure::Scan => of_pool("zfs_scan_progress_ratio"),
            Figure::Disk => disks("!=\"spare\""),
            Figure::Spare => disks("=\"spare\""),
            Figure::Voter => members("=\"voter\""),
            Figure::OtherMember => members("!=\"voter\""),
            Figure::Age => of_backup(age),
            Figure::Waited => of_backup(&format!(
                "({age}) / (backup_deadline_timestamp_seconds - backup_last_success_timestamp_seconds)"
            )),
            Figure::ReadBack => {
                "max by (instance, target) ((time() - (backup_read_back_timestamp_seconds > 0) \
                 or backup_read_back_timestamp_seconds + Inf) \
                 and on (job, instance, target, item) backup_expected_interval_seconds)"
                    .to_owned()
            }
        }
    }
}

const KINDS: [(Kind, &[Figure]); 3] = [
    (Kind::Pool, Figure::OF_POOL),
    (Kind::Cluster, Figure::OF_CLUSTER),
    (Kind::Backup, Figure::OF_BACKUP),
];

/// One query for each kind of tile.
pub(super) fn queries() -> [String; 3] {
    let named = |figure: &Figure| {
        let query = figure.query();
        format!("label_replace({query}, \"number\", \"{figure:?}\", \"\", \"\")")
    };
    KINDS.map(|(_, figures)| Vec::from_iter(figures.iter().map(named)).join(" or "))
}

/// The series by the kind, name and host of their tile.
#[derive(Clone, Debug, Default)]
pub(super) struct Figures(BTreeMap<(Kind, (String, String), Figure), Vec<Series>>);

impl Figures {
    /// From the responses to [`queries`].
    pub(super) fn of(responses: [&[Series]; 3]) -> Figures {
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
        let values = series.filter_map(|one| one.value.1.parse::<f64>().ok());
        values.filter(|value| !value.is_nan()).reduce(f64::max)
    }
}
