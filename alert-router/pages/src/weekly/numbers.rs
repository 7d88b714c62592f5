//! The lines of the weekly report that come from Prometheus. A pool or backup that was there during
//! the week keeps its line.

use std::collections::BTreeMap;
use std::time::Duration;

use gjallarhorn_daemon::api::Api;
use gjallarhorn_daemon::api::prometheus::{Series, query};
use gjallarhorn_daemon::names::without_port;
use gjallarhorn_daemon::time::ago;
use gjallarhorn_engine::Labels;

use crate::facts::read_back::{self, Share};
use crate::facts::without_backup::{LOST, NONE_YET, NOT_KNOWN};

pub(super) const NO_DATA: &str = "no data";

const POOLS: &str = "zfs_pool_expected or (last_over_time(zfs_pool_expected[7d]) \
                     unless on (instance, pool) last_over_time(zfs_pool_removed_timestamp_seconds[7d]))";
const FULL: &str = "100 - 100 * zfs_pool_available_bytes / zfs_pool_usable_bytes";
/// The host may have been off at this very time.
const FULL_BEFORE: &str = "100 - 100 * last_over_time(zfs_pool_available_bytes[1d] offset 7d) \
                           / last_over_time(zfs_pool_usable_bytes[1d] offset 7d)";
const SCRUB_AGE: &str = "time() - zfs_pool_last_scrub_completed_timestamp_seconds";
const SCRUB_ERRORS: &str = "zfs_pool_last_scrub_errors > 0";
const BACKUPS: &str = "last_over_time(backup_last_success_timestamp_seconds[7d]) \
                       or backup_not_known_timestamp_seconds";
const OVERDUE: &str = "time() - backup_deadline_timestamp_seconds > 0 unless on (job, instance, target, item) backup_paused == 1";
const HOTTEST: &str = r#"max_over_time(rpi_temperature_celsius{sensor=~"soc|soc_kernel"}[7d])"#;
/// A newer alert may still be on its way.
const FIRING: &str = r#"ALERTS{alertstate="firing"} and ALERTS offset 10m"#;
/// A greater age comes from the time stamp 0, which means never.
const NEVER: f64 = 1e9;

/// The ranks of a line without data, and of one about a fault. Higher ranks come first.
const WITHOUT_DATA: f64 = f64::INFINITY;
const FAULT: f64 = f64::MAX;

/// Lines with their ranks, the highest first.
type Ranked = Vec<(f64, String)>;

/// Each list has the most important line first.
#[derive(Debug, Default)]
pub(super) struct Numbers {
    pub(super) pools: Vec<String>,
    pub(super) backups: Vec<String>,
    pub(super) hottest: Vec<String>,
    /// The alerts in Prometheus.
    pub(super) firing: Vec<Labels>,
    /// A pool or backup of the week has no numbers now.
    lacks_data: bool,
    /// A backup has no good copy of something, although no alert may say so yet.
    pub(super) lacks_backup: bool,
}

impl Numbers {
    /// The error says in a few words why a query has failed.
    pub(super) async fn ask(api: &Api) -> Result<Numbers, String> {
        let hottest = highest(api, "sensor", HOTTEST)
            .await?
            .into_iter()
            .max_by(|one, other| one.1.total_cmp(&other.1));
        // The report has room only for the first lines.
        let lacking = lacking(api).await?;
        let backups = backups(api, &lacking).await?;
        let behind_faults = backups.partition_point(|(rank, _)| *rank >= FAULT);
        let pools = pools(api).await?;
        let mut ranks = pools.iter().chain(&backups).map(|(rank, _)| *rank);
        let lacks_data = ranks.any(|rank| rank >= WITHOUT_DATA);
        let mut backups = Vec::from_iter(backups.into_iter().map(|(_, line)| line));
        backups.splice(behind_faults..behind_faults, shares(api).await?);
        Ok(Numbers {
            lacks_data,
            lacks_backup: !lacking.is_empty(),
            pools: pools.into_iter().map(|(_, line)| line).collect(),
            backups,
            hottest: hottest
                .iter()
                .map(|((host, _), celsius)| format!("{host}: up to {celsius:.0} °C"))
                .collect(),
            firing: query(api, FIRING)
                .await?
                .into_iter()
                .map(|series| series.metric)
                .collect(),
        })
    }

    /// Whether each pool and backup of the week has numbers now.
    pub(super) fn is_complete(&self) -> bool {
        !self.lacks_data
    }
}

/// The highest value of an expression for each host and each value of a label.
async fn highest(
    api: &Api,
    label: &str,
    expression: &str,
) -> Result<BTreeMap<(String, String), f64>, String> {
    let entry = |Series {
                     metric,
                     value: (_, value),
                 }| {
        let key = (
            without_port(metric.get("instance")?).to_owned(),
            metric.get(label)?.clone(),
        );
        Some((
            key,
            value.parse().ok().filter(|value: &f64| value.is_finite())?,
        ))
    };
    Ok(
        query(api, &format!("max by (instance, {label}) ({expression})"))
            .await?
            .into_iter()
            .filter_map(entry)
            .collect(),
    )
}

/// `tank on odin: 62% full (60% a week ago), scrubbed 12 days ago`.
async fn pools(api: &Api) -> Result<Ranked, String> {
    let ask = |expression| highest(api, "pool", expression);
    let (known, full, before) = (ask(POOLS).await?, ask(FULL).await?, ask(FULL_BEFORE).await?);
    let (scrubbed, errors) = (ask(SCRUB_AGE).await?, ask(SCRUB_ERRORS).await?);
    Ok(lines(&known, |pool| {
        let full = *full.get(pool)?;
        let before = before
            .get(pool)
            .map_or(NO_DATA.to_owned(), |before| format!("{before:.0}%"));
        let scrub = match (scrubbed.get(pool), errors.contains_key(pool)) {
            (Some(age), true) => format!("scrub found ERRORS {}", when(*age)),
            (Some(age), false) => format!("scrubbed {}", when(*age)),
            (None, _) => "no scrub seen".to_owned(),
        };
        let rank = if errors.contains_key(pool) {
            FAULT
        } else {
            full
        };
        Some((
            rank,
            format!("{full:.0}% full ({before} a week ago), {scrub}"),
        ))
    }))
}

/// The word for each backup that has an item without a good one, by host and name.
async fn lacking(api: &Api) -> Result<BTreeMap<(String, String), &'static str>, String> {
    let mut words = BTreeMap::new();
    for (expression, word) in [(NONE_YET, "none yet"), (LOST, "LOST")] {
        let backups = highest(api, "target", expression).await?;
        words.extend(backups.into_keys().map(|backup| (backup, word)));
    }
    Ok(words)
}

/// `photos on odin: made 5 h ago, read back 2 days ago`.
async fn backups(api: &Api, lacking: &BTreeMap<(String, String), &str>) -> Result<Ranked, String> {
    let (known, overdue) = (
        highest(api, "target", BACKUPS).await?,
        highest(api, "target", OVERDUE).await?,
    );
    let made = highest(
        api,
        "target",
        &age_of("backup_last_success_timestamp_seconds"),
    )
    .await?;
    let read = highest(api, "target", &age_of("backup_read_back_timestamp_seconds")).await?;
    let not_known = highest(api, "target", NOT_KNOWN).await?;
    Ok(lines(&known, |backup| {
        if not_known.contains_key(backup) {
            let late = overdue.get(backup).map_or("", |_| "OVERDUE, ");
            return Some((WITHOUT_DATA, format!("{late}not known")));
        }
        let age = *made.get(backup)?;
        let read = match read.get(backup) {
            Some(age) if *age < NEVER => format!(", read back {}", when(*age)),
            Some(_) => ", never read back".to_owned(),
            // Not every kind of backup can be read back.
            None => String::new(),
        };
        Some(if let Some(word) = lacking.get(backup) {
            (FAULT, (*word).to_owned())
        } else if overdue.contains_key(backup) {
            (FAULT, format!("OVERDUE, made {}{read}", when(age)))
        } else {
            (age, format!("made {}{read}", when(age)))
        })
    }))
}

/// `odin: 9 of 11 read back in 35 days, not home/photos, tank/vms`.
async fn shares(api: &Api) -> Result<Vec<String>, String> {
    let line = |(host, share): (String, Share)| match share.others(5) {
        Some(others) => format!("{host}: {} in 35 days, {others}", share.count()),
        None => format!("{host}: {} in 35 days", share.count()),
    };
    let shares = Share::of(&query(api, read_back::QUERY).await?);
    Ok(shares.into_iter().map(line).collect())
}

/// The ages of the items of a backup that have a schedule, or else the age of its newest item.
fn age_of(metric: &str) -> String {
    format!(
        "time() - ({metric} and on (job, instance, target, item) backup_expected_interval_seconds \
         or on (instance, target) max by (instance, target) ({metric}))"
    )
}

/// A line for each thing. `describe` gives its rank and its text. Those without data come first,
/// then those with the highest rank.
fn lines(
    known: &BTreeMap<(String, String), f64>,
    describe: impl Fn(&(String, String)) -> Option<(f64, String)>,
) -> Ranked {
    let mut lines = Vec::new();
    for thing @ (host, name) in known.keys() {
        let (rank, text) = describe(thing).unwrap_or((WITHOUT_DATA, NO_DATA.to_owned()));
        lines.push((rank, format!("{name} on {host}: {text}")));
    }
    lines.sort_by(|one, other| other.0.total_cmp(&one.0));
    lines
}

fn when(seconds: f64) -> String {
    format!(
        "{} ago",
        ago(Duration::try_from_secs_f64(seconds).unwrap_or_default())
    )
}
