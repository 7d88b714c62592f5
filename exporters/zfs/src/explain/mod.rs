//! The text of `explain zfs`: the state of every pool, from which source and how old it is, and
//! what is missing.

mod disks;

use std::fmt::Write as _;
use std::time::Duration;

use gjallarhorn_service::health::SourceReport;
use gjallarhorn_service::text::{ago, bytes, listed, span};
use gjallarhorn_service::{FailureKind, Timestamp};
use gjallarhorn_zfs::parse::conditions::{Surroundings, evaluate};
use gjallarhorn_zfs::parse::model::{Condition, Pool, ScanResult, Vdev};
use gjallarhorn_zfs::parse::redundancy;

use crate::history::PoolHistory;
use crate::role::{POOL_STATS, Report, Zfs};

/// What to do if the device cannot be opened.
const GRANT: &str = "The exporter does not need root, but everyone must be allowed to open the device.\n    \
                     Now: sudo chmod 0666 /dev/zfs. For good:\n    \
                     echo 'KERNEL==\"zfs\", MODE=\"0666\"' | sudo tee /etc/udev/rules.d/91-zfs.rules\n    \
                     In a container: pass in the device /dev/zfs with read permission.";

/// The whole text.
pub(crate) fn text(zfs: &Zfs, now: Timestamp) -> String {
    let mut out = String::new();
    let pools = module(zfs, &mut out);
    let history = zfs.history();
    for missing in zfs
        .expected(&history)
        .iter()
        .filter(|name| !pools.contains(name))
    {
        let _ = writeln!(out, "\nPool {missing} is expected but missing.");
        let _ = writeln!(
            out,
            "    If it was removed on purpose, list it under `zfs: forget:` in the configuration."
        );
        let _ = writeln!(
            out,
            "    If it comes and goes, list it under `zfs: removable:`."
        );
    }
    for (removed, at) in history
        .removed()
        .filter(|(name, _)| !pools.iter().any(|pool| pool == name))
    {
        let age = ago(now.unix.saturating_sub(Duration::from_secs(at)));
        let _ = writeln!(out, "\nPool {removed} was exported or destroyed {age}.");
    }
    let rows = zfs.results.health(now);
    let temperatures = crate::smart::temperatures(zfs.machine.root(), now);
    for name in &pools {
        let _ = writeln!(out, "\nPool {name}");
        live(zfs, name, now, &mut out);
        report_row(zfs, name, &rows, now, &mut out);
        if let Some(report) = zfs.last_report(name) {
            reported(&report, now, &mut out);
            disks::write(&report, &temperatures, &mut out);
        }
        remembered(history.pool(name), now, &mut out);
        crate::datasets::explain(&zfs.for_datasets(), name, now, &mut out);
    }
    unused_bays(zfs, &pools, &mut out);
    out
}

/// Writes the keys of `bays` that may be mistyped.
fn unused_bays(zfs: &Zfs, pools: &[String], out: &mut String) {
    let Some(reports) = pools
        .iter()
        .map(|pool| zfs.last_report(pool))
        .collect::<Option<Vec<_>>>()
    else {
        return;
    };
    let disks: Vec<_> = reports
        .iter()
        .flat_map(|report| &report.disks)
        .map(|disk| &disk.identity)
        .collect();
    let unused = zfs.config.bays.unused(&disks);
    if !unused.is_empty() {
        let _ = writeln!(
            out,
            "\nThese keys of `zfs: bays:` fit no disk of a pool: {}.",
            listed(unused.into_iter())
        );
    }
}

/// Writes the version of the module and the names of its pools. Returns the names.
fn module(zfs: &Zfs, out: &mut String) -> Vec<String> {
    match zfs.machine.version() {
        Ok(version) => drop(writeln!(out, "OpenZFS {version} is loaded.")),
        Err(failure) => drop(writeln!(
            out,
            "No ZFS module is loaded ({}).",
            failure.kind.word()
        )),
    }
    match zfs.machine.pools_or_none() {
        Ok(pools) => {
            let _ = writeln!(out, "Pools: {}.", listed(pools.iter().map(String::as_str)));
            pools
        }
        Err(failure) => {
            let _ = writeln!(out, "The pools cannot be listed: {failure}.");
            Vec::new()
        }
    }
}

/// Writes when the status of a pool was read, and why not if that failed.
fn report_row(zfs: &Zfs, name: &str, rows: &[SourceReport], now: Timestamp, out: &mut String) {
    let source = format!(
        "from /dev/zfs by a helper process, every {}",
        span(zfs.pace.get())
    );
    let Some(row) = rows
        .iter()
        .find(|row| row.source == POOL_STATS && row.item == name)
    else {
        let _ = writeln!(out, "  report      not asked yet ({source})");
        return;
    };
    let _ = write!(out, "  report      {}", row.describe(&source, now));
    if row.failure() == Some(FailureKind::Denied) {
        let _ = writeln!(out, "    {GRANT}");
    }
    if row
        .last_success
        .is_some_and(|at| !zfs.results.is_current(POOL_STATS, at, now))
    {
        let limit = span(zfs.results.lifetime(POOL_STATS));
        let _ = writeln!(
            out,
            "    Its metrics are dropped: they are older than {limit}."
        );
    }
}

/// A healthy disk writes a transaction group in seconds. After a minute it hangs, and the alert
/// ZfsPoolStalled fires.
const STUCK: Duration = Duration::from_secs(60);

/// Writes the current state, from the kernel files.
fn live(zfs: &Zfs, name: &str, now: Timestamp, out: &mut String) {
    let files = zfs.machine.pool(name, now);
    let from = format!("/proc/spl/kstat/zfs/{name}/");
    match &files.state {
        Ok(word) => {
            let unknown = word
                .unknown
                .as_ref()
                .map(|word| format!(" (`{word}`)"))
                .unwrap_or_default();
            let _ = writeln!(
                out,
                "  state       {}{unknown}, just read ({from}state)",
                word.state.word()
            );
        }
        Err(failure) => drop(writeln!(out, "  state       unknown: {failure}")),
    }
    match &files.syncing {
        Ok(Some(time)) if time.is_zero() => {
            let _ = writeln!(out, "  writes      none in progress ({from}txgs)");
        }
        Ok(Some(time)) if *time >= STUCK => {
            let _ = writeln!(out, "  writes      STUCK for {} ({from}txgs)", span(*time));
            let _ = writeln!(
                out,
                "    A disk neither answers nor fails. Look for it in `sudo dmesg -T`; `zpool` may hang too."
            );
        }
        Ok(Some(time)) => drop(writeln!(
            out,
            "  writes      in progress for {} ({from}txgs)",
            span(*time)
        )),
        Ok(None) => drop(writeln!(
            out,
            "  writes      none recorded: the pool is not open, or zfs_txg_history is 0"
        )),
        Err(failure) => drop(writeln!(out, "  writes      unknown: {failure}")),
    }
}

/// Writes the last pool status.
fn reported(report: &Report, now: Timestamp, out: &mut String) {
    let pool = &report.pool;
    let conditions = evaluate(pool, Surroundings::default());
    let holding = Condition::ALL
        .iter()
        .filter(|one| conditions.get(**one) == Some(true));
    let _ = writeln!(
        out,
        "  problems    {}",
        listed(holding.map(|condition| condition.word()))
    );
    match redundancy::of_pool(pool) {
        Some(pool) if pool.remaining < 0 => {
            let _ = writeln!(out, "  redundancy  none: data is unavailable");
        }
        Some(pool) => {
            let _ = writeln!(
                out,
                "  redundancy  can lose {} more (designed for {})",
                pool.remaining, pool.designed
            );
        }
        None => drop(writeln!(out, "  redundancy  unknown")),
    }
    if let Some((size, used)) = pool.space() {
        let left = pool.writable.map(|space| match space.available {
            0 => ", no room for more data".to_owned(),
            left => format!(", room for {} of data", bytes(left)),
        });
        let _ = writeln!(
            out,
            "  space       {} % of {} used{}",
            percent(used, size),
            bytes(size),
            left.unwrap_or_default()
        );
    }
    if pool.writable.is_some() {
        let _ = writeln!(out, "  forecast    {}", report.forecast.words(now));
    }
    for vdev in redundancy::damaged(pool) {
        let state = vdev.state().map_or("unknown", |state| state.word());
        let _ = writeln!(out, "  damaged     {} ({state})", vdev.name);
    }
    for vdev in pool
        .vdevs()
        .filter(|vdev| vdev.incomplete && vdev.serves() == Some(true))
    {
        let has_failed = report
            .disks
            .iter()
            .zip(&report.advice)
            .any(|(disk, advice)| disk.vdev == vdev.name && advice.has_failed);
        let cure = if has_failed { "replaced" } else { "resilvered" };
        let _ = writeln!(
            out,
            "  incomplete  {} (protects nothing until it is {cure})",
            vdev.name
        );
    }
    pool.vdevs()
        .filter(|vdev| vdev.is_leaf())
        .for_each(|vdev| errors(vdev, out));
    scan(pool, out);
    copies(pool, out);
    for foreign in &pool.foreign_layouts {
        let _ = writeln!(
            out,
            "  unknown     {} has {} words: a newer OpenZFS, update the exporter",
            foreign.array, foreign.words
        );
    }
}

fn scan(pool: &Pool, out: &mut String) {
    if let Some(scan) = pool
        .scan
        .as_ref()
        .filter(|scan| scan.result == ScanResult::Running)
    {
        let paused = if scan.paused { ", paused" } else { "" };
        let done = done(scan.issued, scan.total);
        let _ = writeln!(
            out,
            "  scan        {} running{paused}{done}",
            scan.function.word()
        );
    }
}

/// Writes the errors of a disk since the pool was imported or cleared.
fn errors(disk: &Vdev, out: &mut String) {
    let Some(stats) = &disk.stats else { return };
    let counted = [
        ("read", stats.read_errors),
        ("write", stats.write_errors),
        ("checksum", stats.checksum_errors),
        ("slow", stats.slow_ios),
    ];
    let counted = counted
        .into_iter()
        .filter_map(|(kind, count)| Some((kind, count.filter(|count| *count > 0)?)));
    let words: Vec<_> = counted
        .map(|(kind, count)| format!("{count} {kind}"))
        .collect();
    if !words.is_empty() {
        let _ = writeln!(out, "  errors      {}: {}", disk.name, words.join(", "));
    }
}

/// Writes the running rebuilds, removals and expansions.
fn copies(pool: &Pool, out: &mut String) {
    let name = |id: Option<u64>| {
        pool.tops()
            .iter()
            .find(|top| id.is_some() && top.id == id)
            .map(|top| top.name.as_str())
    };
    let moving = [("removal", &pool.removal), ("expansion", &pool.expansion)];
    let moving = moving
        .into_iter()
        .filter_map(|(what, copy)| copy.as_ref().map(|copy| (what, name(copy.vdev), copy)));
    let rebuilds = pool
        .tops()
        .iter()
        .filter_map(|top| Some(("rebuild", Some(top.name.as_str()), top.rebuild.as_ref()?)));
    for (what, vdev, copy) in moving
        .chain(rebuilds)
        .filter(|(.., copy)| copy.result == ScanResult::Running)
    {
        let _ = writeln!(
            out,
            "  {what:<11} {} running{}",
            vdev.unwrap_or("unknown vdev"),
            done(copy.done, copy.total)
        );
    }
}

fn done(done: Option<u64>, total: Option<u64>) -> String {
    let part = done.zip(total.filter(|total| *total > 0));
    part.map(|(done, total)| format!(", {} % done", percent(done, total)))
        .unwrap_or_default()
}

/// Writes the history of the pool: its last scrub.
fn remembered(past: Option<&PoolHistory>, now: Timestamp, out: &mut String) {
    let Some(past) = past else {
        let _ = writeln!(out, "  remembered  nothing yet");
        return;
    };
    let since = |at: u64| ago(now.unix.saturating_sub(Duration::from_secs(at)));
    match &past.scrub {
        Some(scrub) => {
            let errors = scrub
                .errors
                .map_or_else(|| "unknown".to_owned(), |errors| errors.to_string());
            let _ = writeln!(
                out,
                "  last scrub  completed {}, errors left: {errors} (remembered)",
                since(scrub.end)
            );
        }
        None => drop(writeln!(
            out,
            "  last scrub  none seen; the pool was first seen {}",
            since(past.first_seen)
        )),
    }
}

/// Percent, rounded down; 0 if `whole` is 0.
fn percent(part: u64, whole: u64) -> u128 {
    (u128::from(part) * 100)
        .checked_div(u128::from(whole))
        .unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_share_is_rounded_down() {
        assert_eq!(
            (percent(1, 3), percent(5, 0), percent(u64::MAX, u64::MAX)),
            (33, 0, 100)
        );
    }
}
