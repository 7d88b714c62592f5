//! The lists of the Kubernetes API that describe backups, and what the backup role makes of them.

#![no_main]

use std::time::Duration;

use gjallarhorn_role_backup::for_tests::kubernetes::{
    Installation, bound_claims, page, parse_kubeconfig, reading_of_cronjobs, reading_of_snapshots,
    refusal,
};
use gjallarhorn_role_backup::for_tests::{Expectation, Reading, Schedule, Status};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde::de::DeserializeOwned;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let installation = Installation {
        schedules: objects(bytes),
        backups: objects(bytes),
        volumes: objects(bytes),
        locations: objects(bytes),
    };
    let listed = objects(bytes);
    assert!(bound_claims(&listed, &objects(bytes)).len() <= listed.len());
    let velero = installation.reading(&listed);
    assert!(
        velero.items.len() <= installation.schedules.len() + 1,
        "one item for each Schedule, and one for the others"
    );
    judge(&velero);
    judge(&reading_of_cronjobs(
        &objects(bytes),
        &objects(bytes),
        &TimeZone::UTC,
    ));
    judge(&reading_of_snapshots(&objects(bytes), &listed));
    if let Ok(text) = std::str::from_utf8(bytes) {
        let zone = TimeZone::UTC;
        let _ = (
            Schedule::parse(text, &zone),
            Schedule::of_kubernetes(text, &zone),
            Schedule::of_kopia(text, &zone),
        );
    }
    let _ = (
        refusal(bytes),
        std::str::from_utf8(bytes).map(parse_kubeconfig),
    );
});

fn objects<T: DeserializeOwned>(bytes: &[u8]) -> Vec<T> {
    page(bytes).map(|page| page.items).unwrap_or_default()
}

fn judge(reading: &Reading) {
    for item in reading.items.values() {
        let schedule = item.schedule.clone().unwrap_or(Schedule::Unscheduled);
        let since = Timestamp::UNIX_EPOCH;
        let status = Status::of(
            item,
            &Expectation {
                schedule,
                grace: Duration::from_secs(7200),
                since,
            },
        );
        assert!(status.count.is_none_or(|count| count <= item.backups.len()));
    }
}
