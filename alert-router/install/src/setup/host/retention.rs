//! How long a Prometheus that `setup` has installed keeps its data. Its own 15 days are too few:
//! the history and the dashboards show 30.

use std::path::Path;

use gjallarhorn_setup::{disk, yaml};
use nix::sys::statvfs::statvfs;

use super::daemon::Daemon;
use super::flags::{self, Change};
use crate::stack::system::run;

/// How all flags about it begin.
const FLAG: &str = "--storage.tsdb.retention";
/// Where Debian's build stores without `--storage.tsdb.path`.
const DATA: &str = "/var/lib/prometheus/metrics2";
/// What Prometheus means by `MB`.
const MEBIBYTE: u64 = 1 << 20;
/// The write-ahead log counts towards the limit, and could take most of a smaller one.
const SMALLEST: u64 = 512 * MEBIBYTE;

/// The flags to add for a server that is about to be installed. `defaults` is the text of its file
/// in `/etc/default`.
pub(super) fn of_new(defaults: &str) -> Vec<Change> {
    of_stopped(defaults, Path::new("/etc/prometheus/prometheus.yml"), None)
}

/// The same for one that runs.
pub(super) fn of_running(defaults: &str, daemon: &Daemon) -> Vec<Change> {
    if daemon.command.0.iter().any(|word| word.starts_with(FLAG)) {
        return Vec::new();
    }
    let data = daemon.command.value("--storage.tsdb.path");
    let data = data.map(|path| daemon.unit.process().join("cwd").join(path));
    of_stopped(defaults, &daemon.file, data.as_deref())
}

/// None if a person has chosen a time or a size: the other one could only shorten it.
fn of_stopped(defaults: &str, configuration: &Path, data: Option<&Path>) -> Vec<Change> {
    let text = disk::read(configuration).ok().flatten().unwrap_or_default();
    let is_configured =
        yaml::tree(&text).is_ok_and(|tree| !tree["storage"]["tsdb"]["retention"].is_null());
    let Some(words) = flags::words(defaults) else {
        return Vec::new();
    };
    if is_configured || words.iter().any(|word| word.contains(FLAG)) {
        return Vec::new();
    }

    let sizes = sizes(data.unwrap_or(Path::new(DATA)));
    let Some(limit) = sizes.and_then(|(stored, free)| limit(stored, free)) else {
        return Vec::new();
    };
    vec![
        Change::Add(format!("{FLAG}.size={}MB", limit / MEBIBYTE)),
        Change::Add(format!("{FLAG}.time=1y")),
    ]
}

/// The bytes that are stored in a folder, and those that are free on its disk.
fn sizes(data: &Path) -> Option<(u64, u64)> {
    let there = data.ancestors().find(|path| path.exists())?;
    let disk = statvfs(there).ok()?;
    let free = disk.blocks_available().checked_mul(disk.fragment_size())?;
    if there != data {
        return Some((0, free));
    }
    let said = run(60, &["du", "-sbD", "--", data.to_str()?]).ok()?;
    Some((said.split_whitespace().next()?.parse().ok()?, free))
}

/// A third of what Prometheus could take. A compaction writes its blocks a second time before it
/// deletes them, and the last third stays free. `None` if that is no more than it has.
fn limit(stored: u64, free: u64) -> Option<u64> {
    let third = stored.saturating_add(free) / 3;
    (third >= SMALLEST.max(stored.saturating_add(stored / 4))).then_some(third)
}

/// The earlier text of the file in `/etc/default`, with the retention that it has `now`. Without
/// that, Prometheus would delete all but 15 days at its next start.
pub(super) fn kept(earlier: &str, now: &str) -> Option<String> {
    let words = flags::words(now)?.into_iter().rev();
    let own = words.filter(|word| word.starts_with(FLAG) && word.contains('='));
    let changes: Vec<Change> = own.map(|word| Change::Add(word.to_owned())).collect();
    flags::changed(earlier, &changes).filter(|_| !changes.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_limit_leaves_room_and_deletes_nothing() {
        for (stored, free, wanted) in [
            (0, 24_000, Some(8000)),
            (900, 8100, Some(3000)),
            (0, 1200, None),
            (2000, 3000, None),
            (2000, 4100, None),
        ] {
            let found = limit(stored * MEBIBYTE, free * MEBIBYTE);
            assert_eq!(
                found.map(|bytes| bytes / MEBIBYTE),
                wanted,
                "{stored} {free}"
            );
        }
    }

    #[test]
    fn a_year_is_added_unless_a_person_has_chosen() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("prometheus.yml");
        let added = |defaults| of_stopped(defaults, &file, Some(folder.path()));
        let year = added("# --storage.tsdb.retention.time=15d\nARGS=\"--a\"\n");
        assert_eq!(year[1], Change::Add(format!("{FLAG}.time=1y")));
        for chosen in [
            "ARGS=\"--storage.tsdb.retention.time 7d\"",
            "ARGS='--a \\\n --storage.tsdb.retention.size=1GB'",
            "ARGS=--storage.tsdb.retention=2y",
        ] {
            assert_eq!(added(chosen), [], "{chosen}");
        }
        std::fs::write(&file, "storage: {tsdb: {retention: {time: 2y}}}").unwrap();
        assert_eq!(added("ARGS=\"\""), []);
        assert!(sizes(folder.path()).unwrap().0 >= 40);
    }

    #[test]
    fn undo_keeps_it() {
        let both = format!("{FLAG}.time=1y {FLAG}.size=900MB");
        assert_eq!(
            kept("ARGS=\"--a\"\n", &format!("ARGS=\"{both} --b\"\n")),
            Some(format!("ARGS=\"{both} --a\"\n"))
        );
    }
}
