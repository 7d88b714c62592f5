//! Files that backup jobs leave: the record of a run, a canary, a dump, and names with their dates
//! and patterns.

#![no_main]

use gjallarhorn_role_backup::for_tests::files::{
    Content, DatedName, SeriesName, canary_time, dated_folder, is_no_backup,
};
use gjallarhorn_role_backup::for_tests::runs::Run;
use gjallarhorn_role_backup::for_tests::{time_zone, zfs};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _ = canary_time(bytes);
    let (mut at_once, mut in_pieces) = (Content::default(), Content::default());
    at_once.add(bytes);
    bytes.chunks(97).for_each(|piece| in_pieces.add(piece));
    assert_eq!(at_once.ends(), in_pieces.ends());
    let _ = zfs::mounted(bytes).chain(zfs::in_fstab(bytes)).count();
    let Ok(text) = std::str::from_utf8(bytes) else {
        return;
    };
    if let Some(run) = Run::parse(text) {
        let _ = run.problem();
        let again = Run::parse(&run.first_lines());
        assert_eq!(
            again.map(|run| run.event),
            Some(run.event),
            "what was read is written so that it reads the same"
        );
    }
    let (format, name) = text.split_once('\n').unwrap_or(("%Y-%m-%d", text));
    let _ = (SeriesName::of(name), dated_folder(name), is_no_backup(name));
    if let (Ok(format), Ok(zone)) = (DatedName::new(format), time_zone("UTC"))
        && let Some(Some(period)) = format.read(name, &zone)
    {
        assert!(period.from <= period.to);
    }
});
