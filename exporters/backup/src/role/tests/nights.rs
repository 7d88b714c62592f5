//! Nights in which a dump breaks off, grows slowly or overwrites the last good one.

use super::reading::{HEAD, House, MARK, read};
use super::*;

const CUT: &str = "head -c 120000 sql | gzip";
const WHOLE: &str = "gzip < sql";
const OVERWRITTEN: &str = "backup_overwritten_timestamp_seconds";
const DEADLINE: &str = "backup_deadline_timestamp_seconds";

/// Writes a file in the second night, after a whole one in the first. Returns the state.
fn after_second_night(name: &str, command: &str) -> String {
    let house = House::new();
    house.dump("db-1.sql.gz", WHOLE, NOON - DAY);
    house.dump(name, command, NOON);
    read(&house.start(DUMPS), NOON + 3600).word().to_owned()
}

#[test]
fn a_dump_that_breaks_off_each_night_is_never_good() {
    let house = House::new();
    let stage = house.start(DUMPS);
    for day in 0..12 {
        let (time, is_cut) = (NOON + day * DAY, (3..9).contains(&day));
        let command = if is_cut { CUT } else { WHOLE };
        house.dump(&format!("db-{day}.sql.gz"), command, time);
        house.run(&format!("rm -f srv/dumps/db-$(({day} - 7)).sql.gz"));

        let seen = read(&stage, time + 3600);
        match day {
            3 => seen.is("newest is bad", Some(NOON + 2 * DAY)),
            _ if is_cut => seen.is("OVERDUE", Some(NOON + 2 * DAY)),
            _ => seen.is("read back", Some(time)),
        };
    }
}

#[test]
fn what_a_failed_job_or_a_power_cut_leaves_is_broken() {
    let error = "echo 'Error response from daemon: No such container: db'";
    let zeroed = "gzip < sql > x; head -c 4096 /dev/zero; tail -c +4097 x";
    for (name, command) in [
        ("db-2.sql.gz", "head -c 3800000 /dev/zero"),
        ("db-2.sql.zst", "head -c 3800000 /dev/zero"),
        ("db-2.sql.xz", "head -c 130000 /dev/zero"),
        ("db-2.sql", "head -c 3800000 /dev/zero"),
        ("db-2.sql.gz", zeroed),
        ("db-2.sql.gz", &format!("gzip < sql; {zeroed}")),
        ("db-2.sql.gz", error),
        ("db-2.sql.gz", &format!("{error} | gzip")),
        ("db-2.sql", "head -c 300000 sql"),
        ("db-2.tar", "tar c sql | head -c 307200"),
        ("db-2.tar.gz", "tar c sql | head -c 307200 | gzip"),
        // These end with two blocks of zeros, which are those of a file.
        ("db-2.tar", "truncate -s 1M z; tar c sql z | head -c 512000"),
        (
            "db-2.tar.gz",
            "truncate -s 1M z; tar c sql z | head -c 512000 | gzip",
        ),
    ] {
        let state = after_second_night(name, command);
        assert_eq!(state, "newest is bad", "{name}: {command}");
    }
}

#[test]
fn what_has_no_closing_mark_or_is_not_unpacked_stays_made() {
    for (name, command) in [
        ("db-2.sql", "cat sql"),
        ("db-2.tar", "tar c sql"),
        ("db-2.sql.gz", "seq 60000 | gzip"),
        ("db-2.img.gz", "head -c 99999 /dev/zero | cat - sql | gzip"),
        ("db-2.sql.gz", "printf Salted__; gzip < sql"),
    ] {
        assert_eq!(after_second_night(name, command), "made", "{command}");
    }
}

#[test]
fn a_leftover_of_vzdump_is_no_backup_and_another_file_is_not_read_back() {
    let house = House::new();
    for day in 0..4 {
        house.dump(&format!("vm-{day}.tar.gz"), "tar cz sql", NOON + day * DAY);
    }
    house.dump("vm-4.tar.dat", "cat sql", NOON + 4 * DAY);
    let stage = house.start(DUMPS);
    read(&stage, NOON + 4 * DAY + 3600).is("read back", Some(NOON + 3 * DAY));

    house.dump("other.bin", "cat sql", NOON + 4 * DAY);
    read(&stage, NOON + 4 * DAY + 3660).is("made", Some(NOON + 4 * DAY));
}

#[test]
fn a_dump_that_0_7_0_has_read_back_is_judged_anew() {
    let house = House::new();
    house.dump("db-1.sql.gz", WHOLE, NOON - DAY);
    house.dump("db-2.sql.gz", CUT, NOON);
    let file = house.path().join("srv/dumps/db-2.sql.gz");
    let size = fs::metadata(file).unwrap().len();
    let stored = format!(
        "version: 1\nstate:\n  dumps:\n    db-2.sql.gz:\n      size: {size}\n      \
         written: {NOON}\n      read: {NOON}\n      is-whole: true\n"
    );
    write(
        &house.path().join("state/read-back/dumps.yaml"),
        &stored,
        NOON,
    );
    house.run("chmod -R a+rwX state");

    read(&house.start(DUMPS), NOON + 3600).is("newest is bad", Some(NOON - DAY));
}

/// The bytes that this thread has read.
fn bytes_read() -> u64 {
    let counts =
        gjallarhorn_service::bounded::read_text("/proc/thread-self/io".as_ref(), 4096).unwrap();
    let line = counts.lines().next().unwrap();
    line.trim_start_matches("rchar: ").parse().unwrap()
}

#[test]
fn a_dump_that_grows_with_pauses_is_read_once() {
    let house = House::new();
    house.dump("db-1.sql.gz", WHOLE, NOON - DAY);
    let stage = house.start(DUMPS);
    read(&stage, NOON - 60);

    let mut read_in_all = 0;
    let mut add = |command: &str, minute: u64| {
        let (file, time) = ("srv/dumps/db-2.sql.gz", NOON + 60 * minute);
        house.run(&format!(
            "{command} | gzip -1 >> {file}; touch -d @{time} {file}"
        ));
        let before = bytes_read();
        read(&stage, time + 15).is("read back", Some(NOON - DAY));
        read_in_all += bytes_read() - before;
    };
    add(HEAD, 0);
    for minute in 1..20 {
        add("head -c 400000 /dev/urandom", minute);
    }
    add(&format!("(echo; {MARK})"), 20);

    // Only while it was small.
    assert!(read_in_all < 2_000_000, "{read_in_all}");
    read(&stage, NOON + 21 * 60 + 15).is("read back", Some(NOON + 20 * 60));
}

#[test]
fn a_job_that_overwrites_its_dump_with_a_bad_one_has_lost_nothing() {
    for bad in [": | gzip", CUT] {
        let house = House::new();
        let stage = house.start(DUMPS);
        for day in 0..3 {
            house.dump("wiki.sql.gz", WHOLE, NOON + day * DAY);
            read(&stage, NOON + day * DAY + 3600);
        }
        let (last_good, night) = (NOON + 2 * DAY, NOON + 3 * DAY);

        house.dump("wiki.sql.gz", bad, night);
        for stage in [&stage, &house.start(DUMPS)] {
            let seen = read(stage, night + 3600);
            seen.is("newest is bad", Some(0)).says("has overwritten it");
            assert_eq!(seen.value(OVERWRITTEN), Some(last_good));
            assert_eq!(seen.value(DEADLINE), Some(night + 7200));
        }
        let target = &stage.role.targets[0];
        let next = |now| target.next_for_repair(Duration::ZERO, at(now));
        assert_eq!(next(night + 3600), Some(Duration::from_secs(30)));

        house.dump("wiki.sql.gz", WHOLE, night + 4000);
        let seen = read(&stage, night + 4030);
        seen.is("read back", Some(night + 4000));
        assert_eq!((seen.value(OVERWRITTEN), next(night + 4030)), (None, None));
    }
}

#[test]
fn good_dumps_that_are_deleted_beside_a_bad_one_are_lost() {
    for is_read_between in [false, true] {
        let house = House::new();
        let stage = house.start(DUMPS);
        for day in 0..3 {
            house.dump(&format!("db-{day}.sql.gz"), WHOLE, NOON + day * DAY);
        }
        read(&stage, NOON + 2 * DAY + 3600);

        house.dump("db-3.sql.gz", ": | gzip", NOON + 3 * DAY);
        if is_read_between {
            read(&stage, NOON + 3 * DAY + 3600);
        }
        house.run("rm srv/dumps/db-[012].sql.gz");
        let seen = read(&stage, NOON + 3 * DAY + 4200);
        assert_eq!(
            (seen.word(), seen.value("backup_lost_total")),
            ("LOST", Some(1))
        );
    }
}

#[test]
fn a_dump_that_stops_is_named_among_many_old_archives() {
    for archives in [97, 98, 300] {
        let house = House::new();
        house.run(&format!(
            "gzip < sql > x; cd srv/dumps
             for n in $(seq {archives}); do
                 name=old-$(echo $n | tr 0-9 a-j).zip; echo x > $name; touch -d @$((1000 * n)) $name
             done
             for day in $(seq 9); do for name in shop wiki immich; do
                 cp ../../x $name-$day.sql.gz; touch -d @$(({NOON} + day * {DAY})) $name-$day.sql.gz
             done; done
             rm immich-[89].sql.gz"
        ));
        let seen = read(&house.start(DUMPS), NOON + 9 * DAY + 7000);
        assert_eq!(seen.word(), "part missing", "{}", seen.1);
        assert_eq!(seen.value("backup_source_incomplete"), Some(0));
    }
}

#[test]
fn more_than_a_hundred_series_are_not_watched_in_silence() {
    for (series, is_incomplete) in [(100, 0), (101, 1)] {
        let house = House::new();
        house.run(&format!(
            "cd srv/dumps
             for n in $(seq {series} | tr 0-9 a-j); do for day in 1 2 3; do
                 echo x > $n-$day.sql
             done; done
             for day in 1 2 3; do touch -d @$(({NOON} + day * {DAY})) *-$day.sql; done"
        ));
        let seen = read(&house.start(DUMPS), NOON + 3 * DAY + 3600);
        assert_eq!(seen.value("backup_source_incomplete"), Some(is_incomplete));
        assert_eq!(seen.1.contains("more than 100 series"), is_incomplete == 1);
    }
}
