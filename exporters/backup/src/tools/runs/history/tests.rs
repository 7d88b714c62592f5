use super::*;

fn at(seconds: u64) -> Timestamp {
    Timestamp::at(Duration::from_secs(seconds), Duration::from_secs(seconds))
}

fn ended(history: &History, event: Event, began: u64, exit_code: i32) {
    history
        .start(event, Origin::of(&["rsync".to_owned()]), at(began))
        .unwrap()
        .end(exit_code, b"said", at(began + 5))
        .unwrap();
}

#[test]
fn a_run_is_alive_until_its_process_is_gone() {
    let state = tempfile::tempdir().unwrap();
    let history = History::new(state.path(), "photos");
    assert_eq!(history.read().unwrap(), []);
    let run = history
        .start(Event::Backup, Origin::of(&["rsync".to_owned()]), at(1000))
        .unwrap();
    let [begun] = &history.read().unwrap()[..] else {
        panic!("one run")
    };
    assert!(begun.is_alive && begun.run.end.is_none());
    // As when it is killed.
    drop(run);
    assert!(!history.read().unwrap()[0].is_alive);
    ended(&history, Event::Backup, 2000, 24);
    let end = history.read().unwrap()[1].run.end.unwrap();
    assert_eq!(
        (end.outcome, end.exit_code, end.took),
        (Outcome::Warning, Some(24), Some(Duration::from_secs(5)))
    );
}

#[test]
fn the_last_good_run_outlives_any_number_of_bad_ones() {
    let state = tempfile::tempdir().unwrap();
    let history = History::new(state.path(), "photos");
    ended(&history, Event::Verify, 1000, 0);
    ended(&history, Event::Backup, 1010, 0);
    ended(&history, Event::Backup, 1020, 0);
    let _running = history
        .start(Event::Backup, Origin::of(&["rsync".to_owned()]), at(1030))
        .unwrap();
    (0..100).for_each(|count| ended(&history, Event::Backup, 2000 + count, 12));
    let entries = history.read().unwrap();
    let starts: Vec<_> = entries
        .iter()
        .map(|entry| entry.run.started.unwrap().as_second())
        .collect();
    assert_eq!(starts[..4], [1000, 1020, 1030, 2070]);
    assert_eq!(entries.len(), KEPT + 3);
    // Only the bad ones have their last lines, which go with their records.
    let files = bounded::list(history.folder(), 1000).unwrap();
    assert_eq!(files.len(), KEPT + 3 + KEPT);
}

#[test]
fn pings_write_the_same_records() {
    const ID: &str = "123e4567-e89b-12d3-a456-426614174000";
    let state = tempfile::tempdir().unwrap();
    let history = History::new(state.path(), "photos");
    let ping = |signal, id: &str, seconds| {
        history
            .ping(signal, id.to_owned(), b"", at(seconds))
            .unwrap()
    };
    ping(Signal::Start, "", 1000);
    ping(Signal::Start, ID, 1100);
    ping(Signal::Log, "", 1200);
    ping(Signal::ExitCode(24), "", 1300);
    ping(Signal::Success, ID, 1400);
    // Without a start, and with one that was another run's.
    ping(Signal::Fail, "", 1500);
    ping(Signal::Start, "", 2000);
    ping(Signal::Success, "", 2000 + 72 * 3600);
    let entries = history.read().unwrap();
    let ends = entries.iter().map(|entry| {
        entry
            .run
            .end
            .map(|end| (end.outcome, end.took.map(|took| took.as_secs())))
    });
    assert_eq!(
        ends.collect::<Vec<_>>(),
        [
            Some((Outcome::Failed, Some(300))),
            Some((Outcome::Ok, Some(300))),
            Some((Outcome::Failed, None)),
            None,
            Some((Outcome::Ok, None))
        ]
    );
}

/// A file that is half written is not read, and one that is no record neither.
#[test]
fn only_whole_records_are_read() {
    let state = tempfile::tempdir().unwrap();
    let history = History::new(state.path(), "photos");
    ended(&history, Event::Backup, 1000, 0);
    for (name, bytes) in [
        (
            "5.new",
            &b"started: 2026-12-18T02:30:00Z\nevent: backup\nreported-by: run\n"[..],
        ),
        (
            "5.0123abcd.gjallarhorn-new",
            b"started: 2026-12-18T02:30:00Z\nevent: backup\nreported-by: run\n",
        ),
        ("6", b""),
        ("7", b"\xff"),
    ] {
        fs::write(history.folder().join(name), bytes).unwrap();
    }
    assert_eq!(history.read().unwrap().len(), 1);
}

#[test]
fn every_target_has_a_folder_of_its_own() {
    for (target, name) in [
        ("photos", "photos"),
        ("pg dump", "pg%20dump"),
        ("../etc", "%2E%2E%2Fetc"),
        ("ä", "%C3%A4"),
        ("", "%"),
    ] {
        assert_eq!(file_name(target), name);
    }
}
