//! The lines of the weekly report that come from Prometheus: the verdicts that the wall shows, and
//! what a week has changed.

use std::time::Duration;

use gjallarhorn_daemon::api::prometheus::{Series, query};
use gjallarhorn_daemon::control::house::{House, Subject};
use gjallarhorn_daemon::names::without_port;
use gjallarhorn_daemon::time::ago;
use gjallarhorn_engine::Labels;

use crate::facts::changes::{self, Change};
use crate::facts::read_back::Share;
use crate::verdicts::{self, Verdict};
use crate::wall::figures::{Figure, Figures};
use crate::wall::prometheus::Prometheus;
use crate::wall::tiles::{Kind, State, Tile};
use crate::wall::{named, words};

pub(super) const NO_DATA: &str = "no data";

/// The host may have been off at this very time.
const FULL_BEFORE: &str = "100 - 100 * last_over_time(zfs_pool_available_bytes[1d] offset 7d) \
                           / last_over_time(zfs_pool_usable_bytes[1d] offset 7d)";
const SCRUB_ERRORS: &str = "zfs_pool_last_scrub_errors > 0";
const HOTTEST: &str =
    r#"topk(1, max_over_time(rpi_temperature_celsius{sensor=~"soc|soc_kernel"}[7d]))"#;
/// A newer alert may still be on its way.
const FIRING: &str = r#"ALERTS{alertstate="firing"} and ALERTS offset 10m"#;

/// Each list has the most important line first.
#[derive(Debug, Default)]
pub(super) struct Numbers {
    pub(super) pools: Vec<String>,
    pub(super) backups: Vec<String>,
    /// The other things that are not healthy, and have no alert that says so.
    pub(super) others: Vec<String>,
    pub(super) changes: Vec<String>,
    pub(super) hottest: Vec<String>,
    /// The alerts in Prometheus.
    pub(super) firing: Vec<Labels>,
    /// Of something it is not known how it is.
    pub(super) lacks_data: bool,
    /// How many things have a fault, and no alert.
    pub(super) faults: usize,
}

impl Numbers {
    /// The error says in a few words why a query has failed.
    pub(super) async fn ask(prometheus: &Prometheus, house: &House) -> Result<Numbers, String> {
        let api = prometheus.api();
        let (before, errors, hottest, firing, changes) = tokio::try_join!(
            query(api, FULL_BEFORE),
            query(api, SCRUB_ERRORS),
            query(api, HOTTEST),
            query(api, FIRING),
            changes::of_week(api),
        )?;
        let (numbers, details) = prometheus.everything().await;
        let (tiles, figures) = (&numbers.tiles, &details.figures);

        let pools = lines(tiles, Kind::Pool, |tile| {
            pool(tile, figures, &before, &errors)
        });
        let mut backups = lines(tiles, Kind::Backup, |tile| backup(tile, figures));
        // The report has room only for the first lines.
        let is_bad = |tile: &&Tile| tile.kind == Kind::Backup && tile.state > State::Ok;
        let behind_faults = tiles.iter().filter(is_bad).count();
        backups.splice(
            behind_faults..behind_faults,
            details.shares.iter().map(share),
        );

        let mut untold = house.subjects.clone();
        untold.retain(|one| one.verdict > Verdict::Healthy && one.alerts.is_empty());
        let is_unknown = |one: &&Subject| one.verdict == Verdict::Unknown;
        let unknown = untold.iter().filter(is_unknown).count();

        Ok(Numbers {
            pools,
            backups,
            lacks_data: unknown > 0,
            faults: untold.len() - unknown,
            others: untold.iter().filter_map(other).collect(),
            changes: changes.iter().map(Change::line).collect(),
            hottest: hottest.iter().filter_map(temperature).collect(),
            firing: firing.into_iter().map(|series| series.metric).collect(),
        })
    }
}

/// A line for each tile of a kind, the worst first. `describe` gives its numbers, and a rank among
/// those with the same verdict.
fn lines(
    tiles: &[Tile],
    kind: Kind,
    describe: impl Fn(&Tile) -> Option<(f64, String)>,
) -> Vec<String> {
    let mut lines = Vec::new();
    for tile in tiles.iter().filter(|tile| tile.kind == kind) {
        let (rank, numbers) = describe(tile).unzip();
        let reason = (tile.state > State::Ok || numbers.is_none()).then_some(tile.judged.word);
        let text = Vec::from_iter(reason.into_iter().chain(numbers.as_deref())).join(", ");
        let line = format!("{} on {}: {text}", tile.name, tile.host);
        lines.push((tile.state, rank.unwrap_or(f64::INFINITY), line));
    }
    lines.sort_by(|one, other| other.0.cmp(&one.0).then(other.1.total_cmp(&one.1)));
    lines.into_iter().map(|(.., line)| line).collect()
}

/// `62% full (60% a week ago), full in 90 days, scrubbed 12 days ago`.
fn pool(
    tile: &Tile,
    figures: &Figures,
    before: &[Series],
    errors: &[Series],
) -> Option<(f64, String)> {
    let is_its = |one: &&Series| {
        one.label("pool") == tile.name && without_port(one.label("instance")) == tile.host
    };
    let full = 100.0 * figures.number(tile, Figure::Used)?;
    let before = before.iter().find(is_its).and_then(named::value);
    let before = before.map_or(NO_DATA.to_owned(), |before| format!("{before:.0}%"));

    let mut parts = vec![format!("{full:.0}% full ({before} a week ago)")];
    parts.extend(figures.full_in(tile).map(words::full_in));
    parts.push(
        match (
            figures.number(tile, Figure::Scrubbed),
            errors.iter().find(is_its),
        ) {
            (Some(age), Some(_)) => format!("scrub found ERRORS {}", when(age)),
            (Some(age), None) => format!("scrubbed {}", when(age)),
            (None, _) => "no scrub seen".to_owned(),
        },
    );
    Some((full, parts.join(", ")))
}

/// `made 5 h ago, read back 2 days ago`.
fn backup(tile: &Tile, figures: &Figures) -> Option<(f64, String)> {
    let age = figures.number(tile, Figure::Age)?;
    let read = match figures.number(tile, Figure::ReadBack) {
        Some(f64::INFINITY) => ", never read back".to_owned(),
        Some(age) => format!(", read back {}", when(age)),
        // Not every kind of backup can be read back.
        None => String::new(),
    };
    Some((age, format!("made {}{read}", when(age))))
}

/// `odin: 9 of 11 read back in 35 days, not home/photos, tank/vms`.
fn share((host, share): (&String, &Share)) -> String {
    match share.others(5) {
        Some(others) => format!("{host}: {} in 35 days, {others}", share.count()),
        None => format!("{host}: {} in 35 days", share.count()),
    }
}

/// `wiki.example.org: login only`, for what is no pool and no backup.
fn other(
    Subject {
        kind,
        name,
        host,
        reason,
        ..
    }: &Subject,
) -> Option<String> {
    match (kind, host) {
        (verdicts::Kind::Pool | verdicts::Kind::Backup, _) => None,
        (verdicts::Kind::Coverage, Some(host)) => Some(format!("{host}: {reason}")),
        (verdicts::Kind::Disk, Some(host)) => Some(format!("{name} on {host}: {reason}")),
        _ => Some(format!("{name}: {reason}")),
    }
}

fn temperature(series: &Series) -> Option<String> {
    let host = without_port(series.label("instance"));
    Some(format!("{host}: up to {:.0} °C", named::value(series)?))
}

fn when(seconds: f64) -> String {
    let age = Duration::try_from_secs_f64(seconds).unwrap_or_default();
    format!("{} ago", ago(age))
}
