//! Lost histories and their sound twins, with real files, restic and servers.

use std::process::Command;

use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::rclone::Rclone;

use super::*;

/// Whether a page has a lost history. Every page must say whether it has one.
fn has_lost_history(page: &str) -> bool {
    let mut lines = page.lines();
    let line = lines.find(|line| line.starts_with("backup_history_lost_seconds{"));
    !line.expect(page).ends_with(" 0")
}

/// Runs restic in `folder`, for the repository `served/backups`.
fn restic(folder: &Path, arguments: &str) {
    let output = Command::new(checkout().join("tests/rig/restic/restic.sh"))
        .args(["trixie", "--no-cache", "--repo", "served/backups"])
        .args(arguments.split(','))
        .envs([("RESTIC_PASSWORD", "word"), ("TZ", "UTC")])
        .current_dir(folder)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
}

fn back_up(folder: &Path, time: u64) {
    // Each snapshot has a tree of its own.
    write(&folder.join("password"), "word", time);
    let time = utc(at(time)).strftime("%F %T");
    restic(
        folder,
        &format!("backup,--host,odin,--time,{time},password"),
    );
}

/// A repository with a history of 300 days, and a backup of now.
fn repository(now: u64) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    let password = folder.path().join("password");
    write(&password, "word", NOON);
    fs::set_permissions(&password, fs::Permissions::from_mode(0o600)).unwrap();
    restic(folder.path(), "init");
    for days in [300, 100, 3, 2, 1, 0] {
        back_up(folder.path(), now - days * DAY);
    }
    folder
}

/// The state of the source and the page, after a start.
fn look(folder: &Path, repository: &str) -> (&'static str, String) {
    let password = folder.join("password");
    let source = format!(
        "{{repository: '{repository}', password-file: {}}}",
        password.display()
    );
    let stage = stage(folder, &format!("targets: {{x: {{restic: {source}}}}}"));
    let now = Timestamp::now();
    stage.rounds(now);
    (stage.state_of("restic", "x").unwrap(), stage.page(now))
}

#[test]
#[ignore = "needs restic and rclone"]
fn a_repository_that_vanishes_from_a_server_is_unreadable_and_then_has_lost_its_history() {
    for (protocol, scheme) in [("s3", "s3"), ("restic", "rest")] {
        let now = Timestamp::now().unix.as_secs();
        let folder = repository(now - 3600);
        let (folder, bucket) = (folder.path(), folder.path().join("served/backups"));
        let server = Rclone::serve(protocol, &folder.join("served"), &[]).unwrap();
        let look = || look(folder, &format!("{scheme}:{}/backups", server.url));
        assert_eq!(look().0, "ok");

        fs::remove_dir_all(&bucket).unwrap();
        assert_eq!(look().0, "refused", "{protocol}");
        fs::create_dir(&bucket).unwrap();
        assert_eq!(look().0, "refused", "{protocol}");

        restic(folder, "init");
        back_up(folder, now);
        let (state, page) = look();
        assert!(state == "ok" && has_lost_history(&page), "{state}\n{page}");
    }
}

#[test]
#[ignore = "needs restic"]
fn a_first_retention_and_a_drawer_are_quiet_and_a_wrong_forget_is_not() {
    let folder = repository(Timestamp::now().unix.as_secs());
    let folder = folder.path();
    let is_lost = |expected| {
        let (state, page) = look(folder, "/served/backups");
        assert_eq!(state, expected);
        assert!(page.contains("password\"} 0\n"), "{page}");
        has_lost_history(&page)
    };
    assert!(!is_lost("ok"));

    fs::rename(folder.join("served"), folder.join("drawer")).unwrap();
    fs::create_dir_all(folder.join("served/backups")).unwrap();
    assert!(!is_lost("absent"));
    fs::rename(folder.join("drawer/backups"), folder.join("served/backups")).unwrap();
    restic(folder, "forget,--keep-daily,5");
    assert!(!is_lost("ok"));

    restic(folder, "forget,--keep-last,1");
    assert!(is_lost("ok"));

    // What the runbook advises makes no item.
    restic(folder, "recover");
    let snapshots = fs::read_dir(folder.join("served/backups/snapshots")).unwrap();
    assert_eq!(snapshots.count(), 2);
    let (_, page) = look(folder, "/served/backups");
    assert!(
        has_lost_history(&page) && !page.contains("/recover"),
        "{page}"
    );
}

#[test]
fn dumps_lose_their_history_and_a_chain_that_begins_anew_does_not() {
    for (later, is_lost) in [("full", true), ("incr", false)] {
        let folder = tempfile::tempdir().unwrap();
        let dumps = folder.path().join("srv/dumps");
        let dump = |kind: &str, day: u64| {
            let name = format!("db-{kind}-2027-01-{:02}.tar", day + 1);
            write(&dumps.join(name), "12345", NOON + day * DAY);
        };
        dump("full", 0);
        (1..7).for_each(|day| dump(later, day));
        let stage = stage(folder.path(), DUMPS);
        stage.rounds(at(NOON + 6 * DAY + 3600));

        fs::remove_dir_all(&dumps).unwrap();
        dump("full", 7);
        let now = at(NOON + 7 * DAY + 3600);
        stage.rounds(now);
        let text = stage.role.explain(now);
        assert_eq!(has_lost_history(&stage.page(now)), is_lost, "{text}");
        assert_eq!(text.starts_with("history LOST"), is_lost, "{text}");
        assert_eq!(text.contains("GONE: it reached back 6 days"), is_lost);
    }
}

#[test]
fn a_folder_on_another_disk_has_lost_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let (first, second) = (
        folder.path().join("first"),
        tempfile::tempdir_in("/dev/shm").unwrap(),
    );
    for day in 0..7 {
        let name = format!("db-{}.sql", day + 1);
        write(&first.join(name), "12345", NOON + day * DAY);
    }
    write(&second.path().join("db-9.sql"), "12345", NOON - DAY);
    fs::create_dir(folder.path().join("srv")).unwrap();
    let (stage, link) = (stage(folder.path(), DUMPS), folder.path().join("srv/dumps"));

    for (disk, hours) in [(&*first, 1), (second.path(), 2)] {
        std::os::unix::fs::symlink(disk, &link).unwrap();
        let now = at(NOON + 6 * DAY + hours * 3600);
        stage.rounds(now);
        let page = stage.page(now);
        let newest = format!(
            "success_timestamp_seconds{{target=\"dumps\",item=\"\"}} {}",
            NOON + 6 * DAY
        );
        assert!(page.contains(&newest) && !has_lost_history(&page), "{page}");
        assert!(page.contains("backup_lost_total{target=\"dumps\",item=\"\"} 0"));
        fs::remove_file(&link).unwrap();
    }
}

#[test]
fn one_series_of_dumps_loses_its_history_beside_another() {
    for (deleted, is_lost) in [(60, true), (57, true), (7, false)] {
        let folder = tempfile::tempdir().unwrap();
        let dumps = folder.path().join("srv/dumps");
        let dump = |name: &str, day: u64| dumps.join(format!("{name}-{day}.sql"));
        let fill = |name| (0..61).for_each(|day| write(&dump(name, day), "1", NOON + day * DAY));
        let look = |hours: u64| {
            let (stage, now) = (
                stage(folder.path(), DUMPS),
                at(NOON + 60 * DAY + hours * 3600),
            );
            stage.rounds(now);
            let is_named = stage.role.explain(now).contains("GONE: wiki-*.sql reached");
            (has_lost_history(&stage.page(now)), is_named)
        };
        fill("nextcloud");
        fill("wiki");
        assert_eq!(look(1), (false, false));

        (0..deleted).for_each(|day| fs::remove_file(dump("wiki", day)).unwrap());
        assert_eq!([look(2), look(3)], [(is_lost, is_lost); 2], "{deleted}");
        fill("wiki");
        assert_eq!(look(4), (false, false));
    }
}
