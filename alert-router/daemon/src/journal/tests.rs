#![expect(
    clippy::disallowed_methods,
    reason = "tests read their own small files"
)]

use std::fs;
use std::path::Path;

use rusqlite::Connection;
use tempfile::TempDir;

use super::entry::{AlertRow, AttemptRow, OutcomeRow};
use super::load::StoredWebhook;
use super::retention::Keep;
use super::writer::Note;
use super::*;

fn event(seq: u64) -> Entry {
    Entry::Event {
        seq,
        at_ms: 1_000 + seq as i64,
        kind: "received",
        body: vec![],
    }
}

fn webhook(seq: u64) -> Entry {
    let (delivery, source) = (format!("d{seq}"), "am".to_owned());
    let body = format!("{{\"n\":{seq}}}").into_bytes();
    Entry::Webhook {
        seq,
        at_ms: 1_000 + seq as i64,
        delivery,
        source,
        body,
    }
}

fn alert(seq: u64) -> Entry {
    let (fingerprint, name) = (format!("f{}", seq % 3), "PoolGone".to_owned());
    Entry::Alert(AlertRow {
        seq,
        fingerprint,
        name,
        n: 0,
        at_ms: 1,
        group: "g".into(),
        firing: true,
        starts_ms: 1,
    })
}

fn open() -> (TempDir, Store) {
    let directory = TempDir::new().expect("a directory");
    let store = Store::open(directory.path()).expect("a new journal");
    (directory, store)
}

fn count(directory: &Path, table: &str) -> i64 {
    let connection = Connection::open(directory.join(FILE)).expect("opens");
    connection
        .query_row(&format!("SELECT COUNT(*) FROM {table}"), [], |row| {
            row.get(0)
        })
        .expect("counts")
}

#[test]
fn what_was_committed_is_recalled_in_order_with_its_bytes() {
    let (directory, mut store) = open();
    store
        .commit(&[event(1), webhook(1), event(2)])
        .expect("commits");
    drop(store);
    let stored = Store::open(directory.path())
        .and_then(|store| store.load())
        .expect("recalls");
    let body = br#"{"n":1}"#.to_vec();
    assert_eq!(
        stored
            .events
            .iter()
            .map(|event| event.seq)
            .collect::<Vec<_>>(),
        [1, 2]
    );
    assert_eq!(
        stored.events[0].webhook,
        Some(StoredWebhook {
            delivery: "d1".into(),
            source: "am".into(),
            body
        })
    );
    assert_eq!((stored.last_seq(), stored.newest_ms), (2, 1_002));
}

#[test]
fn a_checkpoint_swallows_the_log_before_it() {
    let (directory, mut store) = open();
    store
        .commit(&[event(1), event(2), event(3)])
        .expect("commits");
    store
        .commit(&[Entry::Checkpoint {
            seq: 2,
            at_ms: 1_002,
            body: b"state".to_vec(),
        }])
        .expect("commits");
    let stored = store.load().expect("recalls");
    assert_eq!(stored.checkpoint, Some((2, b"state".to_vec())));
    assert_eq!(stored.events.len(), 1);
    assert_eq!(count(directory.path(), "event"), 1);
}

#[test]
fn a_large_checkpoint_comes_back_whole_and_the_next_replaces_all_of_it() {
    let (directory, mut store) = open();
    // Squares of this kind do not repeat, so they are not made smaller.
    let large: Vec<u8> = (0..700_000_u64)
        .map(|number| ((number * number * number) >> 13) as u8)
        .collect();
    for (seq, body, parts) in [(1, large, 3), (2, b"small".to_vec(), 1), (3, Vec::new(), 1)] {
        store
            .commit(&[Entry::packed_checkpoint(seq, 1_000, |to| to.write_all(&body)).unwrap()])
            .expect("commits");
        let stored = store.load().expect("recalls");
        assert_eq!(stored.checkpoint, Some((seq, body)));
        assert_eq!(count(directory.path(), "checkpoint"), parts);
    }
}

#[test]
fn repeating_a_commit_whose_answer_was_lost_changes_nothing() {
    let (directory, mut store) = open();
    let rows = [event(1), webhook(1)];
    store.commit(&rows).expect("commits");
    store.commit(&rows).expect("commits again");
    assert_eq!(count(directory.path(), "webhook"), 1);
}

#[test]
fn a_row_of_the_ledger_replaces_an_older_one_with_its_number() {
    let (_directory, mut store) = open();
    let Entry::Alert(row) = alert(1) else {
        panic!("an alert")
    };
    store.commit(&[alert(1)]).expect("commits");
    store
        .commit(&[Entry::Alert(AlertRow {
            name: "Other".into(),
            ..row
        })])
        .expect("commits");
    let names: String = store
        .connection()
        .query_row("SELECT group_concat(name) FROM alert", [], |row| row.get(0))
        .expect("reads");
    assert_eq!(names, "Other");
}

#[test]
fn attempts_keep_their_number_and_their_end() {
    let (directory, mut store) = open();
    let started = AttemptRow {
        seq: 3,
        target: "phone".into(),
        number: 7,
        what: "new".into(),
        at_ms: 1,
    };
    store.commit(&[Entry::Started(started)]).expect("commits");
    let (target, remote) = ("phone".to_owned(), Some("99".to_owned()));
    let ended = OutcomeRow {
        target,
        number: 7,
        at_ms: 2,
        outcome: "delivered",
        detail: "200".into(),
        remote,
    };
    store.commit(&[Entry::Ended(ended)]).expect("commits");
    assert_eq!(
        count(
            directory.path(),
            "attempt WHERE outcome = 'delivered' AND remote = '99'"
        ),
        1
    );
}

#[test]
fn a_torn_tail_of_the_log_loses_only_what_it_held() {
    for (name, damage) in [
        (
            "cut",
            (|bytes: &mut Vec<u8>| bytes.truncate(bytes.len() - 700)) as fn(&mut Vec<u8>),
        ),
        ("flip", |bytes| {
            let at = bytes.len() - 300;
            bytes[at] ^= 0xff;
        }),
    ] {
        let (directory, mut store) = open();
        store.commit(&[event(1), webhook(1)]).expect("commits");
        store.commit(&[event(2), webhook(2)]).expect("commits");
        let copy = TempDir::new().expect("a directory");
        for file in [FILE.to_owned(), format!("{FILE}-wal")] {
            fs::copy(directory.path().join(&file), copy.path().join(&file)).expect("copies");
        }
        let wal = copy.path().join(format!("{FILE}-wal"));
        let mut bytes = fs::read(&wal).expect("reads");
        damage(&mut bytes);
        fs::write(&wal, bytes).expect("writes");
        let stored = Store::open(copy.path())
            .and_then(|store| store.load())
            .expect("a torn tail is no damage");
        assert_eq!(stored.events.len(), 1, "{name}");
        assert_eq!(stored.events[0].seq, 1, "{name}");
    }
}

#[test]
fn a_corrupt_file_is_set_aside_and_a_new_one_begun() {
    let (directory, store) = open();
    store.close().expect("closes");
    fs::write(
        directory.path().join(FILE),
        b"not a database at all, but long enough to be read as one",
    )
    .expect("writes");
    let (mut store, aside) = Store::open_or_replace(directory.path()).expect("starts");
    assert_eq!(
        aside.as_deref(),
        Some(directory.path().join("journal.db.corrupt").as_path())
    );
    store.commit(&[event(1)]).expect("commits");
}

#[test]
fn a_damaged_vital_table_is_found_at_the_start() {
    let (directory, mut store) = open();
    let body = vec![7; 4000];
    let rows: Vec<_> = (1..200)
        .map(|seq| Entry::Event {
            seq,
            at_ms: 1,
            kind: "x",
            body: body.clone(),
        })
        .collect();
    store.commit(&rows).expect("commits");
    store.close().expect("closes");
    let path = directory.path().join(FILE);
    let mut bytes = fs::read(&path).expect("reads");
    let middle = bytes.len() / 2 / 4096 * 4096;
    bytes[middle..middle + 4096].fill(0xff);
    fs::write(&path, bytes).expect("writes");
    assert!(matches!(
        Store::open(directory.path()),
        Err(JournalError::Corrupt)
    ));
}

#[test]
fn a_file_of_a_newer_program_is_left_alone() {
    for change in [
        "PRAGMA user_version = 99",
        "UPDATE writer SET checkpoint = 99",
    ] {
        let (directory, mut store) = open();
        store
            .commit(&[Entry::Checkpoint {
                seq: 2,
                at_ms: 1_002,
                body: b"state".to_vec(),
            }])
            .expect("commits");
        store
            .connection()
            .execute_batch(&format!("UPDATE writer SET version = '9.0.1'; {change}"))
            .expect("changes");
        store.close().expect("closes");
        let path = directory.path().join(FILE);
        let before = fs::read(&path).expect("reads");
        for failure in [
            Store::open_or_replace(directory.path()).err(),
            Store::open_read_only(directory.path()).err(),
        ] {
            let words = failure.expect("refuses").to_string();
            let file = path.display();
            assert!(
                words.starts_with(&format!("{file} was written by the newer version 9.0.1. ")),
                "{words}"
            );
            assert!(
                words.contains("sudo apt install ./gjallarhorn-router_9.0.1_*.deb"),
                "{words}"
            );
            assert!(words.ends_with(&format!("sudo rm {file}*")), "{words}");
        }
        assert_eq!(fs::read(&path).expect("reads"), before);
    }
}

#[test]
fn a_full_disk_writes_nothing_and_recovers() {
    let (_directory, mut store) = open();
    store
        .connection()
        .pragma_update(None, "max_page_count", 40)
        .expect("sets");
    let big = Entry::Webhook {
        seq: 1,
        at_ms: 1,
        delivery: "d".into(),
        source: "am".into(),
        body: vec![b'x'; 1 << 20],
    };
    assert!(matches!(
        store.commit(&[event(1), big]),
        Err(JournalError::Full)
    ));
    assert_eq!(store.load().expect("recalls").events, [], "all or nothing");
    store
        .commit(&[event(1), webhook(1)])
        .expect("small rows still fit");
}

#[test]
fn retention_bounds_the_file_and_spares_what_the_engine_needs() {
    let (directory, mut store) = open();
    let keep = Keep {
        raw_ms: i64::MAX,
        ledger_ms: i64::MAX,
        bytes: 400_000,
    };
    let mut largest = 0;
    for round in 0..40u64 {
        let rows: Vec<_> = (1..=200)
            .map(|n| round * 200 + n)
            .flat_map(|seq| [event(seq), webhook(seq), alert(seq)])
            .collect();
        store.commit(&rows).expect("commits");
        let seq = round * 200 + 190;
        store
            .commit(&[Entry::Checkpoint {
                seq,
                at_ms: 1,
                body: vec![0; 1000],
            }])
            .expect("commits");
        while store.bytes_in_use().expect("known") > keep.bytes
            && store.prune(10_000_000, &keep).expect("tidies")
        {}
        largest = largest.max(store.bytes_in_use().expect("known"));
    }
    assert!(largest < 2 * keep.bytes, "{largest}");
    let stored = store.load().expect("recalls");
    assert!(
        stored.events.iter().all(|event| event.webhook.is_some()),
        "bytes after the checkpoint are never dropped"
    );
    assert!(count(directory.path(), "alert") >= 10);
}

#[test]
fn nothing_after_the_checkpoint_is_forgotten_however_old_or_large() {
    let (_directory, mut store) = open();
    let rows: Vec<_> = (1..=300)
        .flat_map(|seq| [event(seq), webhook(seq)])
        .collect();
    store.commit(&rows).expect("commits");
    let keep = Keep {
        raw_ms: 0,
        ledger_ms: 0,
        bytes: 1,
    };
    while store.prune(i64::MAX, &keep).expect("tidies") {}
    let stored = store.load().expect("recalls");
    assert_eq!(
        stored
            .events
            .iter()
            .filter(|event| event.webhook.is_some())
            .count(),
        300
    );
}

#[test]
fn raw_bytes_go_before_the_ledger() {
    let (directory, mut store) = open();
    store
        .commit(&[event(1), webhook(1), alert(1)])
        .expect("commits");
    store
        .commit(&[Entry::packed_checkpoint(1, 1, |_| Ok(())).unwrap()])
        .expect("commits");
    store
        .prune(
            5_000,
            &Keep {
                raw_ms: 1_000,
                ledger_ms: 100_000,
                bytes: u64::MAX,
            },
        )
        .expect("tidies");
    assert_eq!(count(directory.path(), "webhook"), 0);
    assert_eq!(count(directory.path(), "alert"), 1);
}

#[tokio::test]
async fn the_writer_answers_and_recalls() {
    let directory = TempDir::new().expect("a directory");
    let mut writer = Writer::start(directory.path()).expect("starts");
    assert_eq!(
        writer.load(writer::DEADLINE).await.expect("recalls").0,
        StoredState::default()
    );
    writer
        .commit(vec![event(1), webhook(1)].into())
        .await
        .expect("commits");
    assert_eq!(
        writer
            .load(writer::DEADLINE)
            .await
            .expect("recalls")
            .0
            .events
            .len(),
        1
    );
}

#[tokio::test]
async fn a_missing_directory_is_a_failure_that_ends_with_the_cause() {
    let directory = TempDir::new().expect("a directory");
    let state = directory.path().join("later");
    let mut writer = Writer::start(&state).expect("starts");
    assert!(writer.commit(vec![event(1)].into()).await.is_err());
    fs::create_dir(&state).expect("makes");
    writer
        .commit(vec![event(1)].into())
        .await
        .expect("opens again by itself");
}

#[tokio::test]
async fn two_routers_do_not_share_a_journal() {
    let directory = TempDir::new().expect("a directory");
    let mut first = Writer::start(directory.path()).expect("starts");
    first.commit(vec![event(1)].into()).await.expect("commits");
    let mut second = Writer::start(directory.path()).expect("starts");
    assert!(matches!(
        second.commit(vec![event(1)].into()).await,
        Err(JournalError::Taken(_))
    ));
}

#[test]
fn a_file_of_an_older_program_is_brought_up_to_date() {
    let directory = TempDir::new().expect("a directory");
    let old = Connection::open(directory.path().join(FILE)).expect("opens");
    old.execute_batch(store::MIGRATIONS[0]).expect("makes");
    old.pragma_update(None, "user_version", 1).expect("sets");
    old.execute_batch(
        "INSERT INTO event VALUES(1, 5, 'received', x''); INSERT INTO inbox VALUES(1, 'd1', 5, 'am', 1, x'726177')",
    )
    .expect("writes");
    drop(old);
    let stored = Store::open(directory.path())
        .and_then(|store| store.load())
        .expect("recalls");
    let kept = StoredWebhook {
        delivery: "d1".into(),
        source: "am".into(),
        body: b"raw".to_vec(),
    };
    assert_eq!(stored.events[0].webhook, Some(kept));
}

/// What the next process finds in the files of one that was killed, or that ended and closed them,
/// after `harm`.
async fn found(closed: bool, harm: fn(&Path)) -> Option<Loss> {
    let (directory, left) = (
        TempDir::new().expect("a directory"),
        TempDir::new().expect("another"),
    );
    let mut writer = Writer::start(directory.path()).expect("starts");
    writer
        .commit(vec![event(1), webhook(1)].into())
        .await
        .expect("commits");
    if closed {
        writer.close().await.expect("closes");
    }
    for file in fs::read_dir(directory.path()).expect("lists").flatten() {
        fs::copy(file.path(), left.path().join(file.file_name())).expect("copies");
    }
    harm(left.path());
    let mut next = Writer::start(left.path()).expect("starts");
    next.load(writer::DEADLINE).await.expect("recalls").1.lost
}

#[tokio::test]
async fn a_lost_journal_is_told_from_a_first_start_and_from_a_restart() {
    let untouched = |_: &Path| {};
    let delete = |state: &Path| fs::remove_file(state.join("journal.db")).expect("deletes");
    let empty = |state: &Path| fs::write(state.join("journal.db"), b"").expect("empties");
    let delete_log = |state: &Path| fs::remove_file(state.join("journal.db-wal")).expect("deletes");
    let empty_log = |state: &Path| fs::write(state.join("journal.db-wal"), b"").expect("empties");
    for closed in [true, false] {
        assert_eq!(found(closed, untouched).await, None, "closed: {closed}");
        assert_eq!(
            found(closed, delete).await,
            Some(Loss::Deleted),
            "closed: {closed}"
        );
        assert_eq!(
            found(closed, empty).await,
            Some(Loss::Deleted),
            "closed: {closed}"
        );
    }
    assert_eq!(found(false, delete_log).await, Some(Loss::LogDeleted));
    assert_eq!(found(false, empty_log).await, Some(Loss::LogDeleted));
    let first = TempDir::new().expect("a directory");
    let mut writer = Writer::start(first.path()).expect("starts");
    assert_eq!(
        writer.load(writer::DEADLINE).await.expect("recalls").1,
        Note::default()
    );
}

#[tokio::test]
async fn a_journal_deleted_under_its_writer_is_noticed_and_the_next_commit_begins_a_new_one() {
    let directory = TempDir::new().expect("a directory");
    let mut writer = Writer::start(directory.path()).expect("starts");
    writer.commit(vec![event(1)].into()).await.expect("commits");
    fs::remove_file(directory.path().join(FILE)).expect("deletes");
    assert!(
        matches!(
            writer.commit(Vec::new().into()).await,
            Err(JournalError::Deleted)
        ),
        "also with nothing to write"
    );
    let note = writer.commit(vec![event(2)].into()).await.expect("commits");
    assert_eq!(
        note,
        Note::default(),
        "whoever heard of it needs no second word"
    );
    assert_eq!(count(directory.path(), "event"), 1);
}
