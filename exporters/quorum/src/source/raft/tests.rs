use std::fs;
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use gjallarhorn_service::failure::chain;
use tempfile::TempDir;

use super::*;
use crate::parse::raft::segment::testing::segment;

/// Real open segments have 8 MiB. Those of these tests have space for a few more entries.
const ROOM: usize = 4096;

fn folder() -> (TempDir, DataFolder) {
    let temporary = tempfile::tempdir().unwrap();
    let folder = DataFolder::new(temporary.path());
    (temporary, folder)
}

fn put(temporary: &TempDir, name: &str, bytes: &[u8]) {
    fs::write(temporary.path().join(name), bytes).unwrap();
}

/// An open segment with `count` entries of one term.
fn open_segment(term: u64, count: usize) -> Vec<u8> {
    let mut bytes = if count == 0 {
        Vec::new()
    } else {
        closed_segment(term, count)
    };
    bytes.resize(bytes.len() + ROOM, 0);
    bytes
}

fn closed_segment(term: u64, count: usize) -> Vec<u8> {
    segment(&vec![[(term, 16)].as_slice(); count])
}

fn metadata_file(numbers: [u64; 4]) -> Vec<u8> {
    numbers
        .iter()
        .flat_map(|number| number.to_le_bytes())
        .collect()
}

fn log(folder: &mut DataFolder) -> (u64, Option<u64>) {
    let log = folder.read().unwrap().log.unwrap();
    (log.last_index, log.term)
}

#[test]
fn a_data_folder_is_read() {
    let (temporary, mut folder) = folder();
    put(&temporary, "metadata1", &metadata_file([1, 3, 2, 9]));
    put(&temporary, "metadata2", &metadata_file([1, 4, 3, 0]));
    put(
        &temporary,
        "0000000000000001-0000000000000001",
        &closed_segment(1, 1),
    );
    put(
        &temporary,
        "0000000000000002-0000000000000011",
        &closed_segment(2, 10),
    );
    put(&temporary, "open-7", &open_segment(3, 5));
    put(&temporary, "open-8", &open_segment(3, 0));
    put(&temporary, "snapshot-2-8-123", &1_u64.to_le_bytes());
    put(&temporary, "snapshot-2-8-123.meta", b"meta");
    put(&temporary, "corrupt-17-open-3", b"broken");
    put(&temporary, "cluster.key", b"secret");
    let store = folder.read().unwrap();
    assert_eq!(
        store.metadata.unwrap(),
        Some(Metadata {
            version: 4,
            term: 3,
            voted_for: None
        })
    );
    assert_eq!(
        store.log.unwrap(),
        LogEnd {
            last_index: 16,
            term: Some(3)
        }
    );
    assert_eq!(
        (
            store.closed_segments,
            store.open_segments,
            store.gaps,
            store.corrupt_files
        ),
        (2, 2, 0, 1)
    );
    assert_eq!(
        store.snapshot,
        Some(Snapshot {
            term: 2,
            index: 8,
            timestamp: 123
        })
    );
    assert!(store.snapshot_written.is_some());
    assert_eq!(store.database_bytes.unwrap().unwrap(), 8);
    let bytes = 64
        + closed_segment(1, 1).len()
        + closed_segment(2, 10).len()
        + open_segment(3, 5).len()
        + ROOM
        + 12
        + 6;
    assert_eq!(store.bytes, bytes as u64);
    let space = store.space.unwrap();
    assert!(0 < space.free && space.free <= space.size);
}

#[test]
fn the_size_of_the_database_is_that_of_the_newest_snapshot() {
    let (temporary, mut folder) = folder();
    let mut database_bytes = || folder.read().unwrap().database_bytes;
    assert!(database_bytes().is_none());
    let compressed = [
        [0x04, 0x22, 0x4d, 0x18, 0x4c, 0x40].as_slice(),
        &4136_u64.to_le_bytes(),
        b"the rest",
    ]
    .concat();
    put(&temporary, "snapshot-2-8-123", &compressed);
    put(&temporary, "snapshot-2-8-123.meta", b"meta");
    assert_eq!(database_bytes().unwrap().unwrap(), 4136);
    put(&temporary, "snapshot-2-20-200", b"what is this?");
    put(&temporary, "snapshot-2-20-200.meta", b"meta");
    let failure = database_bytes().unwrap().unwrap_err();
    assert_eq!(failure.kind, FailureKind::Malformed);
    assert!(chain(&failure).ends_with(
        "snapshot-2-20-200: malformed: neither an LZ4 frame nor a snapshot of format 1"
    ));
    fs::write(temporary.path().join("snapshot-2-20-200"), b"").unwrap();
    assert!(chain(&database_bytes().unwrap().unwrap_err()).ends_with("malformed: truncated"));
}

#[test]
fn an_empty_folder_has_an_empty_log() {
    let (_temporary, mut folder) = folder();
    let store = folder.read().unwrap();
    assert_eq!(store.metadata.unwrap(), None);
    assert_eq!(
        store.log.unwrap(),
        LogEnd {
            last_index: 0,
            term: None
        }
    );
    assert_eq!((store.open_segments, store.gaps, store.bytes), (0, 0, 0));
}

#[test]
fn a_missing_folder_is_absent() {
    let (temporary, _) = folder();
    let failure = DataFolder::new(&temporary.path().join("backend"))
        .read()
        .unwrap_err();
    assert_eq!((failure.kind, failure.doing), (FailureKind::Absent, "list"));
}

#[test]
fn the_term_of_the_last_entry_is_found_in_each_kind_of_file() {
    let (temporary, mut folder) = folder();
    put(&temporary, "snapshot-5-40-1", b"data");
    put(&temporary, "snapshot-5-40-1.meta", b"meta");
    assert_eq!(log(&mut folder), (40, Some(5)));
    put(
        &temporary,
        "0000000000000031-0000000000000042",
        &closed_segment(6, 12),
    );
    put(&temporary, "open-1", &open_segment(0, 0));
    assert_eq!(log(&mut folder), (42, Some(6)));
    // A closed segment with fewer entries than its name says has no valid term.
    put(
        &temporary,
        "0000000000000031-0000000000000042",
        &closed_segment(6, 11),
    );
    assert_eq!(log(&mut folder), (42, None));
    put(&temporary, "open-1", &open_segment(7, 1));
    assert_eq!(log(&mut folder), (43, Some(7)));
}

#[test]
fn a_renamed_segment_is_not_read_again() {
    let (temporary, mut folder) = folder();
    put(&temporary, "open-1", &open_segment(1, 3));
    assert_eq!(log(&mut folder), (3, Some(1)));
    let walked = folder.walks.clone();
    let path = temporary.path().join("open-1");
    let file = fs::OpenOptions::new().write(true).open(&path).unwrap();
    file.set_len(closed_segment(1, 3).len() as u64).unwrap();
    fs::rename(
        &path,
        temporary.path().join("0000000000000001-0000000000000003"),
    )
    .unwrap();
    assert_eq!(log(&mut folder), (3, Some(1)));
    assert_eq!(
        walked.keys().collect::<Vec<_>>(),
        folder.walks.keys().collect::<Vec<_>>(),
        "the same file"
    );
    // Deleted segments are forgotten.
    fs::remove_file(temporary.path().join("0000000000000001-0000000000000003")).unwrap();
    assert_eq!(log(&mut folder), (0, None));
    assert!(folder.walks.is_empty());
}

#[test]
fn an_unknown_format_is_an_error_and_hides_nothing_else() {
    let (temporary, mut folder) = folder();
    put(&temporary, "metadata1", &metadata_file([2, 1, 1, 0]));
    put(&temporary, "open-1", &[2, 0, 0, 0, 0, 0, 0, 0]);
    let store = folder.read().unwrap();
    assert_eq!(store.metadata.unwrap_err().kind, FailureKind::Malformed);
    assert_eq!(store.log.unwrap_err().kind, FailureKind::Unsupported);
    assert_eq!(store.open_segments, 1);
}

#[test]
fn a_truncated_metadata_file_is_ignored() {
    let (temporary, mut folder) = folder();
    put(&temporary, "metadata1", &metadata_file([1, 3, 2, 9]));
    put(&temporary, "metadata2", &metadata_file([1, 4, 3, 0])[..31]);
    assert_eq!(folder.read().unwrap().metadata.unwrap().unwrap().version, 3);
}

#[test]
fn pipes_and_links_are_refused() {
    let (temporary, mut folder) = folder();
    nix::unistd::mkfifo(
        &temporary.path().join("open-1"),
        nix::sys::stat::Mode::S_IRWXU,
    )
    .unwrap();
    assert_eq!(
        folder.read().unwrap().log.unwrap_err().kind,
        FailureKind::Refused
    );
    fs::remove_file(temporary.path().join("open-1")).unwrap();
    symlink("/etc/passwd", temporary.path().join("metadata1")).unwrap();
    assert_eq!(
        folder.read().unwrap().metadata.unwrap_err().kind,
        FailureKind::Refused
    );
}

/// Root may read everything, so this thread accesses files as another user.
#[test]
fn a_new_segment_that_cannot_be_read_yet_is_empty() {
    let as_nobody = || {
        nix::unistd::setfsuid(nix::unistd::Uid::from_raw(65_534));
        let (temporary, mut folder) = folder();
        check_denied_segments(&temporary, &mut folder);
    };
    std::thread::spawn(as_nobody).join().unwrap();
}

fn check_denied_segments(temporary: &TempDir, folder: &mut DataFolder) {
    let deny = |name: &str| {
        let path = temporary.path().join(name);
        fs::set_permissions(path, fs::Permissions::from_mode(0o000)).unwrap();
    };
    put(temporary, "open-1", &open_segment(1, 3));
    put(temporary, "open-2", &open_segment(0, 0));
    deny("open-2");
    assert_eq!(log(folder), (3, Some(1)));
    // If the segment before it is full, it may be in use.
    fs::remove_file(temporary.path().join("open-1")).unwrap();
    put(temporary, "open-1", &closed_segment(1, 3));
    assert_eq!(
        folder.read().unwrap().log.unwrap_err().kind,
        FailureKind::Denied
    );
    fs::remove_file(temporary.path().join("open-1")).unwrap();
    assert_eq!(
        folder.read().unwrap().log.unwrap_err().kind,
        FailureKind::Denied
    );
}

/// Changes a folder like a busy dqlite: writes entries, closes segments, takes snapshots, deletes
/// old files.
fn write_constantly(path: &Path, written: &AtomicU64, stop: &AtomicBool) {
    let (mut first, mut counter) = (1, 1);
    while !stop.load(Ordering::SeqCst) {
        let open = path.join(format!("open-{counter}"));
        for count in 1..=8 {
            // Written in place, as dqlite does, so that a reader sees the file grow.
            let bytes = open_segment(1, count);
            let file = fs::OpenOptions::new()
                .write(true)
                .create(true)
                .truncate(false)
                .open(&open)
                .unwrap();
            std::os::unix::fs::FileExt::write_all_at(&file, &bytes, 0).unwrap();
            written.store(first + count as u64 - 1, Ordering::SeqCst);
        }
        let last = first + 7;
        fs::rename(&open, path.join(format!("{first:016}-{last:016}"))).unwrap();
        fs::write(path.join(format!("snapshot-1-{last}-{counter}")), b"data").unwrap();
        fs::write(
            path.join(format!("snapshot-1-{last}-{counter}.meta")),
            b"meta",
        )
        .unwrap();
        if first > 32 {
            let (from, to) = (first - 32, last - 32);
            let _ = fs::remove_file(path.join(format!("{from:016}-{to:016}")));
            let _ = fs::remove_file(path.join(format!("snapshot-1-{to}-{}.meta", counter - 4)));
            let _ = fs::remove_file(path.join(format!("snapshot-1-{to}-{}", counter - 4)));
        }
        (first, counter) = (last + 1, counter + 1);
    }
}

#[test]
fn a_folder_that_changes_during_a_read_is_read_correctly() {
    let (temporary, mut folder) = folder();
    let (written, stop) = (
        Arc::new(AtomicU64::new(0)),
        Arc::new(AtomicBool::new(false)),
    );
    let writer = {
        let (path, written, stop) = (
            temporary.path().to_owned(),
            Arc::clone(&written),
            Arc::clone(&stop),
        );
        std::thread::spawn(move || write_constantly(&path, &written, &stop))
    };
    let mut reads = Vec::new();
    while written.load(Ordering::SeqCst) < 4000 && reads.len() < 100_000 {
        let before = written.load(Ordering::SeqCst);
        let store = folder.read();
        reads.push((before, store, written.load(Ordering::SeqCst)));
    }
    stop.store(true, Ordering::SeqCst);
    writer.join().unwrap();
    for (before, store, after) in reads {
        let store = store.unwrap();
        let last = store.log.unwrap().last_index;
        // The writer updates its counter after the entry is on disk.
        assert!(
            (before..=after + 1).contains(&last),
            "{before} <= {last} <= {after}"
        );
        assert_eq!(store.gaps, 0);
    }
}

/// Restores a recorded data folder of a real node.
fn recorded(recording: &str) -> (TempDir, DataFolder) {
    let (temporary, folder) = folder();
    let mut file = None;
    for line in recording.lines().filter(|line| !line.starts_with('#')) {
        let (left, right) = line.trim().split_once(' ').unwrap();
        if line.starts_with(' ') {
            let bytes: Vec<_> = right
                .as_bytes()
                .chunks(2)
                .map(|two| str::from_utf8(two).unwrap())
                .collect();
            let bytes: Vec<_> = bytes
                .iter()
                .map(|two| u8::from_str_radix(two, 16).unwrap())
                .collect();
            let file: &fs::File = file.as_ref().unwrap();
            std::os::unix::fs::FileExt::write_all_at(file, &bytes, left.parse().unwrap()).unwrap();
        } else {
            let new = fs::File::create(temporary.path().join(left)).unwrap();
            new.set_len(right.parse().unwrap()).unwrap();
            file = Some(new);
        }
    }
    (temporary, folder)
}

#[test]
fn the_log_of_a_killed_node_ends_where_dqlite_says() {
    let (_temporary, mut folder) =
        recorded(include_str!("../../../fixtures/killed-after-election.txt"));
    let store = folder.read().unwrap();
    assert_eq!(
        store.log.unwrap(),
        LogEnd {
            last_index: 32,
            term: Some(2)
        }
    );
    let voted_for = Some(9_863_284_581_707_243_673);
    assert_eq!(
        store.metadata.unwrap(),
        Some(Metadata {
            version: 3,
            term: 2,
            voted_for
        })
    );
    assert_eq!(
        (store.closed_segments, store.open_segments, store.gaps),
        (0, 3, 0)
    );
}

#[test]
fn the_log_of_a_real_node_continues_after_its_snapshot() {
    let (temporary, mut folder) =
        recorded(include_str!("../../../fixtures/killed-after-snapshot.txt"));
    let store = folder.read().unwrap();
    assert_eq!(
        store.log.unwrap(),
        LogEnd {
            last_index: 1094,
            term: Some(1)
        }
    );
    assert_eq!(
        store.snapshot,
        Some(Snapshot {
            term: 1,
            index: 1024,
            timestamp: 20_814_516
        })
    );
    assert_eq!(
        (store.closed_segments, store.open_segments, store.gaps),
        (3, 3, 0)
    );
    // Without open segments the term is that of the last closed one.
    for counter in 3..6 {
        fs::remove_file(temporary.path().join(format!("open-{counter}"))).unwrap();
    }
    assert_eq!(log(&mut folder), (1024, Some(1)));
}
