//! Made, read back, or not known: with the files of the real restic, gzip and zstd.

use std::path::PathBuf;
use std::process::Command;

use gjallarhorn_rig::place::checkout;
use nix::unistd::{Uid, setfsuid};
use tempfile::TempDir;

use super::*;

const DAYS: &str = "targets: {days: {files: {newest-in: /days, name: '%Y-%m-%d'}, every: 24h}}";
const MIRROR: &str = "targets: {days: {files: {newest-in: /days, recursive: true}, every: 24h}}";
const LAST_GOOD: &str = "backup_last_success_timestamp_seconds";
const NOT_KNOWN: &str = "backup_not_known_timestamp_seconds";
const LOST: &str = "backup_lost_total";
/// Commands that print the first and the last lines of `mysqldump`.
pub(super) const HEAD: &str = "echo '-- MySQL dump 10.13'";
pub(super) const MARK: &str = "echo '-- Dump completed'";

/// A folder in which shell commands run.
pub(super) struct House(TempDir);

impl House {
    pub(super) fn new() -> House {
        let house = House(tempfile::tempdir().unwrap());
        house.run("chmod 755 .; mkdir -p srv/dumps days; mkdir -m 777 state");
        house.run(&format!("({HEAD}; seq 60000; {MARK}) > sql"));
        house
    }

    pub(super) fn run(&self, script: &str) {
        let mut shell = Command::new("sh");
        shell.args(["-ec", &format!("umask 022; {script}")]);
        shell.env("RESTIC", checkout().join("tests/rig/restic/restic.sh"));
        let output = shell.current_dir(&self.0).output().unwrap();
        assert!(output.status.success(), "{script}: {output:?}");
    }

    /// Gives this time to everything below `days` that the user of the test can reach.
    fn date(&self, time: u64) {
        self.run(&format!(
            "find days -exec touch -d @{time} {{}} + ! -readable -prune"
        ));
    }

    /// Runs the command that was advised. The service of this test is among the others.
    fn follow(&self, seen: &Seen) {
        let command = seen.1.split('`').find(|part| part.starts_with("sudo find"));
        let command = command.unwrap().replace("chgrp backup", "true");
        // Without root, find has to open a folder before it can enter it.
        let command = command.replace("sudo ", "").replace("{} +", "{} ';'");
        self.run(&command.replace("g+rx", "a+rx"));
    }

    /// Writes what a command prints into the folder of dumps.
    pub(super) fn dump(&self, name: &str, command: &str, time: u64) {
        let file = format!("srv/dumps/{name}");
        self.run(&format!("({command}) > {file}; touch -d @{time} {file}"));
    }

    pub(super) fn path(&self) -> PathBuf {
        self.0.path().to_owned()
    }

    pub(super) fn start(&self, config: &str) -> Stage<Backup> {
        as_service(|| stage(&self.path(), config))
    }
}

impl Drop for House {
    /// Only root can delete a closed folder.
    fn drop(&mut self) {
        self.run("chmod -R u+rwX .");
    }
}

/// Without the right of root to read everything. Only this thread loses it.
fn as_service<T>(work: impl FnOnce() -> T) -> T {
    let before = setfsuid(Uid::from_raw(65_534));
    let outcome = work();
    setfsuid(before);
    outcome
}

/// The page and the words after a reading.
pub(super) struct Seen(String, pub(super) String);

pub(super) fn read(stage: &Stage<Backup>, now: u64) -> Seen {
    as_service(|| stage.rounds(at(now)));
    Seen(stage.page(at(now)), stage.role.explain(at(now)))
}

impl Seen {
    pub(super) fn value(&self, family: &str) -> Option<u64> {
        let start = format!("{family}{{");
        let line = self.0.lines().find(|line| line.starts_with(&start))?;
        line.rsplit(' ').next()?.parse().ok()
    }

    pub(super) fn word(&self) -> &str {
        self.1[..16].trim_end()
    }

    #[track_caller]
    pub(super) fn is(&self, word: &str, last_good: Option<u64>) -> &Seen {
        let found = (self.word(), self.value(LAST_GOOD), self.value(LOST));
        assert_eq!(found, (word, last_good, Some(0)), "{}", self.1);
        self
    }

    #[track_caller]
    pub(super) fn says(&self, text: &str) -> &Seen {
        assert_eq!(self.1.matches(text).count(), 1, "{text}\n{}", self.1);
        self
    }
}

#[test]
fn a_dump_that_is_cut_off_is_found_behind_many_newer_ones_of_another_series() {
    let house = House::new();
    house.dump("shop-1.sql.gz", "gzip -c sql", NOON - 2 * DAY);
    house.dump("shop-2.sql.gz", "gzip -c sql", NOON - DAY);
    house.dump("shop-3.sql.gz", "gzip -c sql | head -c -1", NOON);
    house.run(&format!(
        "cd srv/dumps
         for n in $(seq 250); do
             cp shop-1.sql.gz wiki-$n.sql.gz; touch -d @$(({NOON} + 60 * n)) wiki-$n.sql.gz
         done"
    ));

    let seen = read(&house.start(DUMPS), NOON + 251 * 60);
    seen.says("cut off or damaged: shop-3.sql.gz");
}

#[test]
#[ignore = "needs zstd"]
fn a_dump_that_is_cut_off_or_damaged_is_no_good_backup() {
    let changed = "> x; printf 'oops' | dd of=x bs=1 seek=5000 conv=notrunc status=none; cat x";
    for (ending, program) in [("gz", "gzip"), ("zst", "zstd"), ("zst", "pzstd")] {
        for (rest, is_whole) in [
            ("", true),
            (&*format!("; {program} -qc sql"), true),
            ("> x; head -c $(($(wc -c < x) * 6 / 10)) x", false),
            ("| head -c -1", false),
            (&format!("; {program} -qc sql | head -c 100"), false),
            (changed, false),
        ] {
            let (house, name) = (House::new(), format!("db-2.sql.{ending}"));
            let first = format!("{program} -qc sql");
            house.dump(&name.replace('2', "1"), &first, NOON - DAY);
            house.dump(&name, &format!("{first} {rest}"), NOON);
            let not = if is_whole { "" } else { "!" };
            let tester = program.trim_start_matches('p');
            house.run(&format!("{not} {tester} -t srv/dumps/{name}"));

            let seen = read(&house.start(DUMPS), NOON + 3600);
            if is_whole {
                seen.is("read back", Some(NOON));
            } else {
                seen.is("newest is bad", Some(NOON - DAY))
                    .says(&format!("failed, 60 min ago: cut off or damaged: {name}"));
            }
            let read_back = seen.value("backup_read_back_timestamp_seconds");
            assert_eq!(read_back, Some(NOON + 3600), "{program} {rest}");
        }
    }
}

#[test]
#[ignore = "needs zstd"]
fn a_dump_that_is_closed_encrypted_or_too_large_stays_made() {
    for (name, command, after) in [
        ("db.sql.gz", "gzip < sql | head -c 999", "chmod 0"),
        ("db.sql.gz", "gzip < sql | head -c 999", "truncate -s 9G"),
        ("db.sql.gz", "printf Salted__; cat sql", "test"),
        ("db.sql.gz.001", "gzip < sql | head -c 999", "test"),
        ("db.sql.zst", "cat sql | zstd --long", "test"),
    ] {
        let house = House::new();
        house.dump(name, command, NOON);
        let file = format!("srv/dumps/{name}");
        house.run(&format!("{after} {file}; touch -d @{NOON} {file}"));
        let stage = house.start(DUMPS);
        let seen = read(&stage, NOON + 3600);
        seen.is("made", Some(NOON));
        let has_reason = seen.1.contains(&format!("{name} is not read back: it"));
        assert_eq!(has_reason, name != "db.sql.gz.001", "{}", seen.1);
        assert_eq!(seen.value("backup_read_back_state"), None, "{command}");
        assert!(stage.role.unread(at(NOON + 3600)).is_empty(), "{command}");
    }
}

#[test]
fn a_dump_counts_only_once_it_is_read_and_a_restart_remembers_that() {
    let (house, cut) = (House::new(), "gzip < sql | head -c -100");
    house.dump("db-1.sql.gz", "gzip < sql", NOON - DAY);
    let stage = house.start(DUMPS);
    read(&stage, NOON - 3600).is("read back", Some(NOON - DAY));

    // Its job waits for some minutes, and then ends well.
    house.dump("db-2.sql.gz", cut, NOON);
    for later in [1, 300] {
        let seen = read(&stage, NOON + later);
        seen.is("read back", Some(NOON - DAY))
            .says("Still being written: db-2.sql.gz");
    }
    house.dump(
        "db-2.sql.gz",
        "gzip < sql; head -c 512 /dev/zero",
        NOON + 400,
    );
    read(&stage, NOON + 460).is("read back", Some(NOON + 400));

    house.dump("db-3.sql.gz", cut, NOON + DAY);
    read(&stage, NOON + DAY + 60).is("read back", Some(NOON + 400));
    read(&stage, NOON + DAY + 600).is("newest is bad", Some(NOON + 400));

    // Neither file is opened again.
    house.run("chmod 0 srv/dumps/*");
    let seen = read(&house.start(DUMPS), NOON + DAY + 900);
    seen.is("newest is bad", Some(NOON + 400));
    let read_back = seen.value("backup_read_back_timestamp_seconds");
    assert_eq!(read_back, Some(NOON + 460));
}

#[test]
fn a_restart_while_a_cut_dump_may_still_grow_changes_nothing() {
    let deadline = "backup_deadline_timestamp_seconds";
    for name in ["db-1.sql.gz", "db-2.sql.gz"] {
        let seen = [false, true].map(|restarts| {
            let house = House::new();
            house.dump("db-1.sql.gz", "gzip < sql", NOON - DAY);
            let mut stage = house.start(DUMPS);
            read(&stage, NOON - 3600);

            house.dump(name, "head -n 30000 sql | gzip", NOON);
            [5, 120, 300, 700].map(|later| {
                if restarts {
                    stage = house.start(DUMPS);
                }
                let seen = read(&stage, NOON + later);
                let values = [LAST_GOOD, LOST, deadline].map(|family| seen.value(family));
                (seen.word().to_owned(), values)
            })
        });

        assert_eq!(seen[1], seen[0], "{name}");
        assert_eq!(seen[1][2].1[..2], [Some(NOON - DAY), Some(0)], "{name}");
    }
}

#[test]
fn a_broken_dump_stays_broken_when_it_is_rotated() {
    for [older, oldest] in [["1", "2"], ["20261217", "20261216"]] {
        let (house, cut) = (House::new(), "head -n 30000 sql | gzip");
        house.dump(&format!("db.sql.gz.{oldest}"), "gzip < sql", NOON - 2 * DAY);
        house.dump(&format!("db.sql.gz.{older}"), cut, NOON - DAY);
        house.dump("db.sql.gz", cut, NOON);

        let seen = read(&house.start(DUMPS), NOON + 3600);
        assert_eq!(seen.value(LAST_GOOD), Some(NOON - 2 * DAY), "{}", seen.1);
    }
}

#[test]
fn a_plain_dump_with_only_an_error_message_is_broken() {
    let house = House::new();
    house.dump("db.sql", "echo 'pg_dump: error: connection refused'", NOON);
    read(&house.start(DUMPS), NOON + 3600).says("cut off or damaged: db.sql");
}

#[test]
fn one_broken_dump_of_two_makes_the_backup_incomplete_and_nothing_is_lost() {
    for (first, second) in [("", "| head -c -9"), ("| head -c -9", "")] {
        let house = House::new();
        let stage = house.start(DUMPS);
        for day in 0..5 {
            let time = NOON + day * DAY;
            for (name, rest, time) in [("shop", first, time), ("wiki", second, time + 900)] {
                let command = format!("gzip < sql {}", if day == 3 { rest } else { "" });
                house.dump(&format!("{name}-{day}.sql.gz"), &command, time);
                read(&stage, time + 700);
            }
            let seen = read(&stage, time + 3600);
            match day {
                3 => seen
                    .is("newest is bad", Some(time - DAY + 900))
                    .says("incomplete"),
                _ => seen.is("read back", Some(time + 900)),
            };
        }
    }
}

#[test]
fn a_dump_in_a_dated_folder_is_read_too() {
    let house = House::new();
    house.run(&format!(
        "mkdir days/2026-12-17; gzip < sql | head -c 999 > days/2026-12-17/db.sql.gz
         touch -d @{} days/*/* days/*",
        NOON - DAY
    ));
    read(&house.start(DAYS), NOON)
        .is("newest is bad", Some(0))
        .says("cut off or damaged: 2026-12-17/db.sql.gz");
}

#[test]
fn a_dated_folder_that_cannot_be_listed_is_not_known_until_it_is_opened() {
    for closed in ["days/*", "days/*/home"] {
        let house = House::new();
        house.run("for day in 16 17; do mkdir -p days/2026-12-$day/home; done");
        house.run("cp sql days/2026-12-16/home; touch -d @1000 days/*/home/* days/*/* days/*");
        house.run(&format!("chmod 0 {closed}"));
        let stage = house.start(DAYS);
        let seen = read(&stage, NOON);
        seen.is("not known", None).says("sudo find");
        assert_eq!(stage.state_of("files", "days"), Some("denied"));
        assert!(seen.value(NOT_KNOWN).is_some() && seen.value("backup_last_result").is_none());
        assert_eq!(stage.role.unread(at(NOON)).len(), 1);
        assert_eq!(read(&stage, NOON + 2 * DAY).word(), "OVERDUE");

        house.run(&format!("chmod 755 {closed}"));
        let seen = read(&stage, NOON + 2 * DAY + 600);
        seen.says("EMPTY");
        assert_eq!(stage.state_of("files", "days"), Some("ok"));
        assert_eq!((seen.value(NOT_KNOWN), seen.value(LOST)), (None, Some(0)));
    }
}

#[test]
fn a_folder_with_data_is_made_and_one_that_its_job_will_open_asks_for_nothing() {
    let house = House::new();
    house.run("mkdir -p days/2026-12-17; cp sql days/2026-12-17");
    house.run("touch -d @1000 days/*/* days/*");
    let stage = house.start(&DAYS.replace("%d", "%d*").replace("24h", "72h"));
    assert_eq!(read(&stage, NOON).word(), "made");

    house.run("mkdir -m 0 days/2026-12-18; touch -d @1000 days/*");
    let seen = read(&stage, NOON + DAY / 2);
    let written = seen.is("not known", None).value(NOT_KNOWN).unwrap();
    assert_eq!(stage.state_of("files", "days"), Some("ok"));
    read(&stage, written + DAY);
    assert_eq!(stage.state_of("files", "days"), Some("denied"));
    house.run("chmod 755 days/*");
}

#[test]
#[ignore = "needs restic"]
fn restic_without_its_password_is_not_known_and_overdue_only_by_its_files() {
    let house = House::new();
    let restic = "RESTIC_PASSWORD=secret $RESTIC trixie -q --no-cache -r r";
    let old = jiff::Timestamp::from_second((NOON - 40 * DAY).cast_signed()).unwrap();
    house.run(&format!(
        "{restic} init; TZ=UTC {restic} backup --time '{}' sql; {restic} tag --add kept
         touch -d @{NOON} r/snapshots/*; chmod -R a+rX r",
        old.strftime("%F %T")
    ));
    // As 0.6.0 has stored it.
    let stored = format!(
        "version: 1\nstate:\n  '':\n    first-seen: 1000\n    last-success: {NOON}\n    \
         last-success-start: {NOON}\n    deadline: {}\n    interval: 86400\n    lost: 0\n    \
         absent-since: null\n    is-checked: true\n",
        NOON + DAY + DAY / 3
    );
    write(&house.path().join("state/backup/r.yaml"), &stored, NOON);
    house.run("chmod -R a+rwX state");

    let config = "targets: {r: {restic: {repository: /r}, every: 24h, asset: sql}}";
    let stage = house.start(config);
    let seen = read(&stage, NOON + 7);
    seen.is("not known", None)
        .says("Add `password-file: FILE`")
        .says("r NOT FRESH");
    assert_eq!(stage.state_of("restic", "r"), Some("denied"));
    assert_eq!(seen.value(NOT_KNOWN), Some(NOON));
    let first_seen = seen.value("backup_first_seen_timestamp_seconds");
    assert_eq!(first_seen, Some(1000));
    read(&stage, NOON + 2 * DAY).is("OVERDUE", None);

    // Its disk is away at a restart.
    house.run("mv r away");
    read(&house.start(config), NOON + 60).is("not known", None);

    house.run("mv away r; echo secret > password; chmod 600 password");
    let password = format!("/r, password-file: {}/password", house.path().display());
    let stage = super::stage(&house.path(), &config.replace("/r", &password));
    stage.rounds(at(NOON));
    let seen = Seen(stage.page(at(NOON)), stage.role.explain(at(NOON)));
    assert_eq!(stage.state_of("restic", "r"), Some("ok"));
    assert_eq!((seen.word(), seen.value(NOT_KNOWN)), ("OVERDUE", None));
}

#[test]
fn a_copy_with_closed_settings_is_judged_by_the_rest() {
    for (left, word) in [(61, "made"), (2, "much smaller")] {
        let house = House::new();
        house.run(&format!(
            "for day in 15:61 16:61 17:{left}; do
               copy=days/2026-12-${{day%:*}}; mkdir -p $copy/etc/ssl $copy/.config
               mkdir -m 0 $copy/.ssh $copy/.config/x $copy/lost+found $copy/etc/ssl/private
               for file in $(seq ${{day#*:}}); do echo photo > $copy/$file.jpg; done
             done"
        ));
        house.date(NOON - 10 * DAY);
        let stage = house.start(DAYS);
        let seen = read(&stage, NOON);
        assert_eq!(seen.word(), word, "{}", seen.1);
        assert!(!seen.1.contains("sudo") && !seen.1.contains("not known"));
        assert!(stage.role.unread(at(NOON)).is_empty());
    }
}

#[test]
fn a_copy_with_a_closed_home_is_not_known_and_its_keys_stay_closed() {
    for (config, copy) in [(DAYS, "days/2026-12-17"), (MIRROR, "days")] {
        let house = House::new();
        house.run(&format!(
            "mkdir -p {copy}/etc {copy}/home/anna/.ssh; echo root > {copy}/etc/passwd"
        ));
        house.date(NOON - 3600);
        house.run(&format!("chmod 0 {copy}/home/anna/.ssh {copy}/home/anna"));
        let stage = house.start(config);
        let seen = read(&stage, NOON);
        seen.is("not known", None);
        assert_eq!(stage.state_of("files", "days"), Some("denied"));

        house.follow(&seen);
        house.run(&format!("test $(stat -c %a {copy}/home/anna/.ssh) = 0"));
        assert_eq!(read(&stage, NOON + 600).word(), "made");
    }
}

#[test]
fn a_mirror_whose_data_is_all_closed_is_not_known() {
    for (folder, fill, word) in [
        ("anna", "cp sql", "made"),
        (".anna", "cp sql", "made"),
        ("anna", "test -d", "none yet"),
    ] {
        let house = House::new();
        house.run(&format!("mkdir days/{folder}; {fill} days/{folder}"));
        house.date(NOON - 3600);
        house.run(&format!("chmod 0 days/{folder}"));
        let stage = house.start(MIRROR);
        let seen = read(&stage, NOON);
        seen.is("not known", None);
        assert_eq!(stage.state_of("files", "days"), Some("denied"));

        house.follow(&seen);
        let seen = read(&stage, NOON + 600);
        assert_eq!(seen.word(), word, "{}", seen.1);

        // Its job closes it, and has some hours to open it again.
        house.run(&format!("chmod 0 days/{folder}"));
        for (hours, state) in [(1, "ok"), (7, "denied")] {
            read(&stage, NOON + hours * 3600).is("not known", None);
            assert_eq!(stage.state_of("files", "days"), Some(state));
        }
    }
}

#[test]
fn a_dated_folder_that_turns_out_empty_was_not_deleted() {
    for (before, change, lost) in [
        ("chmod 0 days/*", "chmod 755 days/*", 0),
        ("cp sql days/*18", "rm days/*18/sql", 0),
        ("cp sql days/*18", "rm -r days/*18", 1),
    ] {
        let house = House::new();
        house.run(&format!("mkdir days/2026-12-17 days/2026-12-18; {before}"));
        house.date(NOON - 3600);
        let stage = house.start(DAYS);
        read(&stage, NOON);

        // The time of today's folder moves, as after each change.
        house.run(change);
        house.date(NOON);
        let seen = read(&stage, NOON + 3600);
        assert_eq!(seen.says("EMPTY").value(LOST), Some(lost), "{change}");
    }
}

#[test]
fn an_archive_without_a_file_is_empty() {
    let long = "x".repeat(120);
    for (command, is_empty) in [
        ("tar cz mnt", true),
        ("tar cz --format=pax mnt", true),
        ("tar cz -T /dev/null", true),
        ("gzip < /dev/null; gzip < /dev/null", true),
        ("echo 1 > mnt/z; tar cz --sort=name mnt", false),
        ("echo 1 > mnt/z; tar cz --format=pax mnt", false),
        ("tar cz -g list mnt", false),
        ("head -c 99999 /dev/zero > mnt/z; tar cz mnt", false),
    ] {
        let house = House::new();
        house.run(&format!("mkdir -p mnt/{long}"));
        for day in 0..3 {
            house.dump(&format!("mnt-{day}.tar.gz"), command, NOON + day * DAY);
        }
        for _restart in 0..2 {
            let seen = read(&house.start(DUMPS), NOON + 2 * DAY + 3600);
            match is_empty {
                true => seen.is("newest is bad", Some(0)).says("EMPTY"),
                false => seen.is("read back", Some(NOON + 2 * DAY)),
            };
        }
    }
}
