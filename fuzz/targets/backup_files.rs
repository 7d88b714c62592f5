//! Files that backup jobs leave: the record of a run, a canary, and names with their dates and
//! patterns.

#![no_main]

use gjallarhorn_role_backup::dumps::parse::dated_name::DatedName;
use gjallarhorn_role_backup::dumps::parse::file_name;
use gjallarhorn_role_backup::dumps::parse::series_name::{SeriesName, dated_folder};
use gjallarhorn_role_backup::model::schedule::time_zone;
use gjallarhorn_role_backup::tools::files::parse;
use gjallarhorn_role_backup::tools::runs::parse::run::Run;
use gjallarhorn_role_backup::tools::zfs::parse::zfs_mounts;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let _ = parse::time(bytes);
    let _ = zfs_mounts::mounted(bytes)
        .chain(zfs_mounts::in_fstab(bytes))
        .count();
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
    let _ = (
        SeriesName::of(name),
        dated_folder(name),
        file_name::is_no_backup(name),
    );
    if let (Ok(format), Ok(zone)) = (DatedName::new(format), time_zone("UTC"))
        && let Some(Some(period)) = format.read(name, &zone)
    {
        assert!(period.from <= period.to);
    }
});
