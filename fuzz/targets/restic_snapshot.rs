//! The JSON of a snapshot or a lock in a restic repository, up to the name of its item and its
//! excludes; and the answers of a kopia server.

#![no_main]

use gjallarhorn_role_backup::for_tests::kopia::{Sources, Status};
use gjallarhorn_role_backup::for_tests::restic::{GroupBy, Lock, Snapshot};
use gjallarhorn_role_backup::for_tests::{Excludes, Storage};
use jiff::Timestamp;
use jiff::tz::TimeZone;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _ = Lock::parse(bytes);
    let _ = serde_json::from_slice(bytes)
        .map(|sources: Sources| sources.reading(&TimeZone::UTC, Timestamp::MAX, &Storage::Unknown));
    let _ =
        serde_json::from_slice(bytes).map(|status: Status| format!("{:?}", status.repository()));
    let Ok(snapshot) = Snapshot::parse(bytes) else {
        return;
    };
    for written in [None, Some(snapshot.time)] {
        let backup = snapshot.backup(written);
        assert!(
            backup.finished >= backup.data_time(),
            "no backup ends before it starts"
        );
    }
    let excludes = Excludes {
        patterns: snapshot.excludes.clone(),
        ..Excludes::default()
    };
    if let [root, path, ..] = snapshot.paths.as_slice() {
        let _ = excludes.leave_out(root, path);
    }
    let _ = (snapshot.is_stream(), snapshot.is_first());
    let has_paths = !snapshot.paths.is_empty();
    let mut paths = snapshot.paths;
    paths.sort_unstable();
    let group = GroupBy::USUAL.group(&snapshot.hostname, &paths, &[]);
    assert!(
        group.to_string().len() < 80,
        "a name is short enough for a phone"
    );
    assert_eq!(group.covers(&group), has_paths);
});
