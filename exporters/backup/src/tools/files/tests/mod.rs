use std::os::unix::fs::symlink;
use std::time::UNIX_EPOCH;

use gjallarhorn_service::FailureKind;
use gjallarhorn_service::config::parse;

use jiff::tz::TimeZone;

use super::folder::KEPT;
use super::*;

mod content;
mod real_dumps;

const ALL: Budget = Budget {
    entries: usize::MAX,
    time: Duration::MAX,
};
/// 2026-12-18 12:00 UTC.
const NOON: i64 = 1_797_595_200;

fn at(seconds: i64) -> Timestamp {
    Timestamp::from_second(seconds).unwrap()
}

fn config(keys: &str) -> Result<Config, String> {
    parse("files", keys).map_err(|error| error.to_string())
}

fn open(root: &Path, keys: &str) -> Files {
    Files::new(
        &config(keys).unwrap(),
        &Paths {
            root: root.into(),
            state: root.join(".state"),
            target: "x".into(),
        },
    )
}

fn reading(folder: &Path, keys: &str, budget: Budget) -> Result<Reading, Failure> {
    Files {
        budget,
        ..open(folder, keys)
    }
    .read(at(NOON), &Wanted::default)
}

fn read(folder: &Path, keys: &str) -> Result<Vec<Backup>, Failure> {
    reading(folder, keys, ALL).map(|mut reading| reading.items.remove("").unwrap().backups)
}

fn write(path: &Path, text: &str, seconds: u64) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
    set_time(path, seconds);
}

fn set_time(path: &Path, seconds: u64) {
    let file = fs::OpenOptions::new().read(true).open(path).unwrap();
    file.set_modified(UNIX_EPOCH + Duration::from_secs(seconds))
        .unwrap();
}

#[test]
fn a_marker_says_when_the_job_ended() {
    let folder = tempfile::tempdir().unwrap();
    assert_eq!(read(folder.path(), "marker: /done").unwrap(), []);
    write(&folder.path().join("done"), "", 1000);
    let backups = read(folder.path(), "marker: /done").unwrap();
    assert_eq!(backups, [Backup::new(at(1000), Outcome::Ok)]);
    assert!(backups[0].is_good());
    assert_eq!(
        read(folder.path(), "marker: /unmounted/done")
            .unwrap_err()
            .kind,
        FailureKind::Absent
    );
}

/// A copy of a file keeps its content, whenever it was made.
#[test]
fn a_canary_says_how_old_the_copied_data_is() {
    let folder = tempfile::tempdir().unwrap();
    assert_eq!(read(folder.path(), "canary: /canary").unwrap(), []);
    write(&folder.path().join("canary"), "1000\n", 2000);
    assert_eq!(
        read(folder.path(), "canary: /canary").unwrap(),
        [Backup::new(at(1000), Outcome::Ok)]
    );
    write(&folder.path().join("canary"), "soon\n", 2000);
    let failure = read(folder.path(), "canary: /canary").unwrap_err();
    assert_eq!(failure.kind, FailureKind::Malformed);
    assert!(gjallarhorn_service::failure::chain(&failure).contains("date +%s"));
}

#[test]
fn the_files_of_a_folder_are_its_backups() {
    let folder = tempfile::tempdir().unwrap();
    write(&folder.path().join("dumps/a.dump"), "12345", 1000);
    write(&folder.path().join("dumps/b.dump"), "", 2000);
    write(&folder.path().join("dumps/old/c.dump"), "12345", 3000);
    symlink("a.dump", folder.path().join("dumps/latest")).unwrap();
    let mut backups = read(folder.path(), "newest-in: /dumps").unwrap();
    backups.sort_by_key(|backup| backup.finished);
    assert_eq!(
        backups.iter().map(Backup::is_good).collect::<Vec<_>>(),
        [true, false]
    );
    assert_eq!(
        read(folder.path(), "{newest-in: /dumps, min-size: 5}")
            .unwrap()
            .len(),
        1
    );
    // A folder that is not there is most often one that is not mounted: nothing is known then.
    assert_eq!(
        read(folder.path(), "newest-in: /gone").unwrap_err().kind,
        FailureKind::Absent
    );
    assert!(
        reading(folder.path(), "newest-in: /dumps", ALL)
            .unwrap()
            .free_bytes
            .is_some_and(|free| free > 0)
    );
}

/// The clock of the machine that wrote it was wrong, and that must be seen: an alert looks for it.
#[test]
fn a_time_in_the_future_stays_in_the_future() {
    let folder = tempfile::tempdir().unwrap();
    write(&folder.path().join("dumps/a.dump"), "1", 4_000_000_000);
    write(&folder.path().join("days/2030-01-01"), "1", 1000);
    write(&folder.path().join("canary"), "4000000000", 1000);
    for (keys, expected) in [
        ("newest-in: /dumps", 4_000_000_000),
        ("{newest-in: /dumps, recursive: true}", 4_000_000_000),
        ("marker: /dumps/a.dump", 4_000_000_000),
        ("canary: /canary", 4_000_000_000),
    ] {
        assert_eq!(
            read(folder.path(), keys).unwrap()[0].finished,
            at(expected),
            "{keys}"
        );
    }
    let named = read(folder.path(), "{newest-in: /days, name: '%Y-%m-%d'}").unwrap();
    assert!(named[0].finished > at(NOON + 1000 * 86_400), "{named:?}");
}

#[test]
fn a_date_in_the_name_counts_more_than_the_time_of_the_file() {
    let folder = tempfile::tempdir().unwrap();
    let day = |name: &str| {
        Timestamp::to_zoned_datetime(name.parse().unwrap(), TimeZone::system()).timestamp()
    };
    let noon: u64 = day("2026-12-17T12:00:00Z").as_second().try_into().unwrap();
    write(&folder.path().join("dumps/pg-20261217.dump"), "1", noon);
    // Copied without its time, later.
    write(&folder.path().join("dumps/pg-20261216.dump"), "1", noon);
    write(&folder.path().join("dumps/pg-20261218.dump.tmp"), "1", noon);
    let mut backups = read(folder.path(), "{newest-in: /dumps, name: pg-%Y%m%d.dump}").unwrap();
    backups.sort_by_key(|backup| backup.finished);
    let times: Vec<Timestamp> = backups.iter().map(|backup| backup.finished).collect();
    assert_eq!(times.len(), 2);
    assert!(
        times[0] < at(NOON - 86_400) && times[1].as_second() == i64::try_from(noon).unwrap(),
        "{times:?}"
    );
}

/// As a snapshot with rsync: the folder has the time of the original, but it was made today.
#[test]
fn a_dated_folder_is_as_old_as_its_name() {
    let folder = tempfile::tempdir().unwrap();
    let now =
        Timestamp::try_from(fs::metadata(folder.path()).unwrap().modified().unwrap()).unwrap();
    let today = now.to_zoned_datetime(TimeZone::system()).date();
    write(&folder.path().join(format!("days/{today}/file")), "1", 1000);
    let path = folder.path().join(format!("days/{today}"));
    set_time(&path, 0);
    let backups = read(folder.path(), "{newest-in: /days, name: '%Y-%m-%d'}").unwrap();
    assert!(
        backups[0].finished.as_second() - now.as_second() < 60,
        "{backups:?}"
    );
    assert_eq!((backups[0].size, backups[0].is_good()), (Some(1), true));
    // rsnapshot has no date in its names, and gives the newest folder its time.
    fs::rename(&path, folder.path().join("days/daily.0")).unwrap();
    assert_eq!(
        read(folder.path(), "{newest-in: /days, name: daily.0}").unwrap()[0].finished,
        Timestamp::UNIX_EPOCH
    );
}

#[test]
fn a_tree_is_one_copy_with_the_time_of_its_newest_file() {
    let folder = tempfile::tempdir().unwrap();
    write(&folder.path().join("photos/2025/a.jpg"), "123", 1000);
    write(&folder.path().join("photos/2026/12/b.jpg"), "12345", 3000);
    write(&folder.path().join("photos/c.jpg"), "1", 2000);
    symlink("..", folder.path().join("photos/2026/loop")).unwrap();
    let tree = "{newest-in: /photos, recursive: true}";
    let expected = Backup {
        size: Some(9),
        files: Some(3),
        ..Backup::new(at(3000), Outcome::Ok)
    };
    assert_eq!(read(folder.path(), tree).unwrap(), [expected]);
}

#[test]
fn a_folder_that_is_too_large_is_read_in_part_and_says_so() {
    let folder = tempfile::tempdir().unwrap();
    (0..2000).for_each(|second| write(&folder.path().join(format!("dumps/{second}")), "1", second));
    let whole = reading(folder.path(), "newest-in: /dumps", ALL).unwrap();
    let item = &whole.items[""];
    assert!(item.backups.len() < 2 * KEPT && item.is_excerpt && whole.incomplete.is_none());
    let newest = item.backups.iter().map(|backup| backup.finished).max();
    assert_eq!(newest, Some(at(1999)));
    for keys in ["newest-in: /dumps", "{newest-in: /dumps, recursive: true}"] {
        let few = reading(
            folder.path(),
            keys,
            Budget {
                entries: 500,
                ..ALL
            },
        )
        .unwrap();
        assert!(
            few.incomplete
                .as_ref()
                .unwrap()
                .starts_with("stopped after 500 files"),
            "{few:?}"
        );
        assert_eq!(
            (few.items[""].is_excerpt, few.items[""].backups[0].files),
            (true, None)
        );
        let short = reading(
            folder.path(),
            keys,
            Budget {
                time: Duration::ZERO,
                ..ALL
            },
        )
        .unwrap();
        assert!(
            short
                .incomplete
                .unwrap()
                .starts_with("stopped after 0 files")
        );
    }
}

#[test]
fn the_folder_that_changed_last_is_read_first() {
    let folder = tempfile::tempdir().unwrap();
    for year in 2000..2100_u64 {
        write(
            &folder.path().join(format!("photos/{year}/a.jpg")),
            "1",
            year,
        );
        let changed = if year == 2042 { 5000 } else { year };
        set_time(&folder.path().join(format!("photos/{year}")), changed);
    }
    // The folders, and one file more.
    let few = reading(
        folder.path(),
        "{newest-in: /photos, recursive: true}",
        Budget {
            entries: 101,
            ..ALL
        },
    )
    .unwrap();
    assert_eq!(few.items[""].backups[0].finished, at(2042));
}

#[test]
fn a_folder_that_takes_long_is_not_read_again_at_once() {
    let folder = tempfile::tempdir().unwrap();
    write(&folder.path().join("dumps/a"), "1", 1000);
    let mut files = open(folder.path(), "newest-in: /dumps");
    let first = files.read(at(NOON), &Wanted::default).unwrap();
    files.last = Some((first, gjallarhorn_service::Timestamp::now(), SLOW));
    write(&folder.path().join("dumps/b"), "1", 2000);
    assert_eq!(
        files.read(at(NOON), &Wanted::default).unwrap().items[""]
            .backups
            .len(),
        1
    );
    files.last.as_mut().unwrap().2 = Duration::ZERO;
    assert_eq!(
        files.read(at(NOON), &Wanted::default).unwrap().items[""]
            .backups
            .len(),
        2
    );
}

#[test]
fn keys_that_do_not_belong_together_are_refused() {
    for (keys, part) in [
        ("{}", "expected one of `marker`"),
        ("{marker: /a, newest-in: /b}", "expected one of `marker`"),
        ("{canary: /a, min-size: 5}", "belong to `newest-in`"),
        (
            "{newest-in: /a, recursive: true, name: '%Y'}",
            "cannot be used with `recursive`",
        ),
        ("{newest-in: /a, name: '%!'}", "is not a name format"),
    ] {
        let error = config(keys).unwrap_err();
        assert!(error.contains(part), "{error}");
    }
}
