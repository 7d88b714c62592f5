//! A new name is no backup yet: what is in a folder, and what lies beside the backups.

use std::process::Command;

use super::*;

const DAY: u64 = 86_400;
const DAYS: &str = "{newest-in: /days, name: '%Y-%m-%d'}";

fn hours_ago(hours: u64) -> u64 {
    NOON.unsigned_abs() - hours * 3600
}

fn newest(reading: &Reading) -> Backup {
    reading.items[""]
        .backups
        .iter()
        .max_by_key(|backup| backup.finished)
        .unwrap()
        .clone()
}

/// A finished copy of so many files.
fn copy(root: &Path, day: u8, files: u64) {
    let folder = root.join(format!("days/2026-12-{day:02}"));
    (0..files).for_each(|file| write(&folder.join(format!("home/{file}.jpg")), "photo", 1000));
    [folder.join("home"), folder]
        .iter()
        .for_each(|folder| set_time(folder, 1000));
}

#[test]
fn a_folder_without_data_is_empty() {
    for (keys, folder) in [
        (DAYS, "2026-12-17"),
        ("{newest-in: /days, name: daily.0}", "daily.0"),
    ] {
        for (inside, text) in [
            ("", ""),
            ("a/b/", ""),
            ("rsync.log", "failed"),
            ("home/a", ""),
            ("db.sql.gz", &"x".repeat(20)),
        ] {
            let root = tempfile::tempdir().unwrap();
            let path = root.path().join("days").join(folder).join(inside);
            match inside.is_empty() || inside.ends_with('/') {
                true => fs::create_dir_all(path).unwrap(),
                false => write(&path, text, 1000),
            }
            let reading = reading(root.path(), keys, ALL).unwrap();
            assert_eq!(
                (newest(&reading).files, reading.is_blank),
                (Some(0), false),
                "{folder}/{inside}"
            );
        }
    }
}

#[test]
fn old_folders_are_read_once() {
    let root = tempfile::tempdir().unwrap();
    (1..=14).for_each(|day| copy(root.path(), day, 99));
    let mut files = open(root.path(), DAYS);
    let mut looked_at = |now| {
        assert_eq!(
            newest(&files.read(at(now), &Wanted::default).unwrap()).files,
            Some(99)
        );
        files.folder.looked_at
    };
    // Long after this test has made them.
    let later = 4_000_000_000;
    assert_eq!(
        [looked_at(later), looked_at(later + 600)],
        [10 * 100 + 4 * 64, 100]
    );
}

#[test]
fn folders_beyond_the_budget_have_their_turn_later_and_are_never_called_small() {
    let root = tempfile::tempdir().unwrap();
    [(15, 99), (16, 99), (17, 300)]
        .iter()
        .for_each(|(day, files)| copy(root.path(), *day, *files));
    let mut files = Files {
        budget: Budget {
            entries: 150,
            ..ALL
        },
        ..open(root.path(), DAYS)
    };
    let mut read = || {
        let reading = files.read(at(4_000_000_000), &Wanted::default).unwrap();
        assert!(
            reading.notes[0].starts_with("It is not known whether 2026-12-17 is empty"),
            "{reading:?}"
        );
        reading.items[""]
            .backups
            .iter()
            .map(|backup| backup.files)
            .collect::<Vec<_>>()
    };
    assert_eq!([read(), read()], [[None; 3], [Some(99), Some(99), None]]);
}

#[test]
fn a_folder_that_is_being_filled_has_not_shrunk() {
    let root = tempfile::tempdir().unwrap();
    (15..=17).for_each(|day| copy(root.path(), day, 20));
    copy(root.path(), 18, 2);
    set_time(&root.path().join("days/2026-12-18/home"), hours_ago(0) - 5);
    let mut files = open(root.path(), DAYS);
    let filling = files.read(at(NOON), &Wanted::default).unwrap();
    assert_eq!(
        (newest(&filling).files, &*filling.notes[0]),
        (Some(20), "Still being written: 2026-12-18")
    );
    assert_eq!(
        newest(&files.read(at(NOON + 600), &Wanted::default).unwrap()).files,
        Some(2)
    );
}

#[test]
fn what_lies_beside_the_dumps_is_no_backup() {
    let root = tempfile::tempdir().unwrap();
    write(
        &root.path().join("dumps/db-1.sql"),
        "123456",
        hours_ago(240),
    );
    for name in [
        "backup.log",
        ".db-2.sql.Xa3f9Q",
        "db-2.sql.tmp",
        "db-1.sql.sha256",
        "db-1.sql.asc",
        "db-1.lock",
    ] {
        write(&root.path().join("dumps").join(name), "12345", hours_ago(1));
    }
    for keys in [
        "newest-in: /dumps",
        "{newest-in: /dumps, name: 'db-*'}",
        "{newest-in: /dumps, name: '*.sql'}",
    ] {
        let sizes: Vec<_> = read(root.path(), keys)
            .unwrap()
            .iter()
            .map(|backup| backup.size)
            .collect();
        assert_eq!(sizes, [Some(6)], "{keys}");
    }
    for keys in [
        "{newest-in: /dumps, name: backup.log}",
        "{newest-in: /dumps, name: '*.log'}",
    ] {
        assert_eq!(read(root.path(), keys).unwrap()[0].size, Some(5), "{keys}");
    }
}

#[test]
fn a_name_that_matches_nothing_is_told_with_what_is_there() {
    let root = tempfile::tempdir().unwrap();
    write(&root.path().join("dumps/shop-1.sql"), "1", 1000);
    write(&root.path().join("dumps/shop-2.sql"), "1", 2000);
    let reading = reading(root.path(), "{newest-in: /dumps, name: 'db-*'}", ALL).unwrap();
    assert_eq!(
        reading.notes,
        ["Nothing matches `name: db-*`. The directory has: shop-2.sql, shop-1.sql"]
    );
    assert!(!reading.is_blank);
    let failure = read(root.path(), "newest-in: /dumps/*.sql").unwrap_err();
    assert!(gjallarhorn_service::failure::chain(&failure).contains("as `name`"));
}

#[test]
fn a_tree_is_not_as_new_as_its_log_or_a_file_of_the_future() {
    let root = tempfile::tempdir().unwrap();
    write(&root.path().join("photos/2026/a.jpg"), "1", hours_ago(30));
    write(
        &root.path().join("photos/2026/b.jpg"),
        "1",
        hours_ago(0) + 3650 * DAY,
    );
    write(
        &root.path().join("photos/2026/.c.jpg.Xa3f9Q"),
        "1",
        hours_ago(1),
    );
    write(&root.path().join("photos/rsync.log"), "1", hours_ago(1));
    let reading = reading(root.path(), "{newest-in: /photos, recursive: true}", ALL).unwrap();
    assert_eq!(newest(&reading).finished, at(NOON - 30 * 3600));
    assert!(
        reading.notes[0].ends_with("photos/2026/b.jpg"),
        "{reading:?}"
    );
}

const ALL_KINDS: [&str; 4] = [
    "newest-in: /nas",
    "{newest-in: /nas, recursive: true}",
    "marker: /nas/db.sql",
    "canary: /nas/db.sql",
];

#[test]
fn an_empty_mount_point_is_blank_and_a_folder_with_other_files_is_not() {
    for keys in ALL_KINDS {
        let root = tempfile::tempdir().unwrap();
        let nas = root.path().join("nas");
        write(&nas.join("db.sql"), "1000", 1000);
        let mut files = open(root.path(), keys);
        let mut is_blank = || files.read(at(NOON), &Wanted::default).unwrap().is_blank;
        assert!(!is_blank(), "{keys}");
        fs::remove_file(nas.join("db.sql")).unwrap();
        assert!(is_blank(), "{keys}");
        fs::create_dir(nas.join("lost+found")).unwrap();
        assert!(!is_blank(), "{keys}");
        fs::remove_dir(nas.join("lost+found")).unwrap();
        write(&nas.join("backup.log"), "deleted all", 1000);
        assert!(!is_blank(), "{keys}");
    }
}

/// The mounts are in a namespace of another process, which is read through `/proc`.
#[test]
#[ignore = "needs user namespaces"]
fn a_disk_that_is_unmounted_is_told_from_one_that_was_emptied() {
    use std::io::{BufRead as _, BufReader, Write as _};
    use std::process::Stdio;

    let root = tempfile::tempdir().unwrap();
    let mut command = Command::new("unshare");
    command
        .args(["--user", "--map-root-user", "--mount", "sh", "-e"])
        .current_dir(&root);
    let mut shell = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let inside = PathBuf::from(format!(
        "/proc/{}/root{}",
        shell.id(),
        root.path().display()
    ));
    let (mut input, mut output) = (
        shell.stdin.take().unwrap(),
        BufReader::new(shell.stdout.take().unwrap()),
    );
    let mut sources = ALL_KINDS.map(|keys| open(&inside, keys));
    for (script, is_blank) in [
        (
            "mkdir nas; mount -t tmpfs tmpfs nas; echo 1000 > nas/db.sql; touch -d @1000 nas/db.sql",
            false,
        ),
        ("rm nas/db.sql", false),
        ("umount nas; echo failed > nas/backup.log", true),
    ] {
        writeln!(input, "{script}; echo done").unwrap();
        assert_eq!(output.read_line(&mut String::new()).unwrap(), 5, "{script}");
        assert_eq!(
            sources
                .each_mut()
                .map(|files| files.read(at(NOON), &Wanted::default).unwrap().is_blank),
            [is_blank; 4],
            "{script}"
        );
    }
    drop(input);
    assert!(shell.wait().unwrap().success());
}
