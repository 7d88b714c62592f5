//! Every state that a CronJob can be in, on the objects of `fixtures/kubernetes`.

use gjallarhorn_service::FailureKind;

use super::*;
use crate::kubernetes::parse::page;

fn read() -> Reading {
    let cronjobs = page(include_bytes!(
        "../../../../fixtures/kubernetes/cronjobs.json"
    ))
    .unwrap()
    .items;
    let jobs = page(include_bytes!("../../../../fixtures/kubernetes/jobs.json"))
        .unwrap()
        .items;
    reading(&cronjobs, &jobs, &TimeZone::UTC)
}

fn at(text: &str) -> Timestamp {
    text.parse().unwrap()
}

#[test]
fn successes_come_from_the_cronjob_and_failures_from_its_jobs() {
    let reading = read();
    for (item, expected) in [
        (
            "backup-test/every-min",
            &[(
                Some("2026-11-24T06:07:49Z"),
                "2026-11-24T06:08:48Z",
                Outcome::Ok,
            )][..],
        ),
        (
            "home/fresh",
            &[(
                Some("2026-12-18T02:00:00Z"),
                "2026-12-18T02:10:00Z",
                Outcome::Ok,
            )],
        ),
        ("home/late", &[(None, "2026-12-15T02:10:00Z", Outcome::Ok)]),
        (
            "home/failed",
            &[
                (
                    Some("2026-12-18T02:00:00Z"),
                    "2026-12-18T02:30:00Z",
                    Outcome::Failed,
                ),
                (None, "2026-12-17T02:10:00Z", Outcome::Ok),
            ],
        ),
        ("home/never", &[]),
    ] {
        let backup = |(started, finished, outcome): &(Option<&str>, &str, Outcome)| Backup {
            started: started.map(at),
            ..Backup::new(at(finished), *outcome)
        };
        assert_eq!(
            reading.items[item].backups,
            expected.iter().map(backup).collect::<Vec<_>>(),
            "{item}"
        );
    }
}

#[test]
fn a_job_that_tries_again_is_still_running() {
    let items = read().items;
    let running: Vec<_> = items
        .iter()
        .filter_map(|(name, item)| Some((name.as_str(), item.running_since?)))
        .collect();
    assert_eq!(
        running,
        [("backup-test/every-min", at("2026-11-24T06:08:00Z"))]
    );
    let paused: Vec<_> = items
        .iter()
        .filter(|(_, item)| item.paused)
        .map(|(name, _)| name.as_str())
        .collect();
    assert_eq!(paused, ["home/paused"]);
}

#[test]
fn the_times_are_those_of_the_zone_that_the_cronjob_names() {
    let reading = read();
    let next = |name: &str| {
        reading.items[name]
            .schedule
            .as_ref()?
            .next_after(at("2026-12-18T12:00:00Z"))
    };
    assert_eq!(next("home/fresh"), Some(at("2026-12-19T01:00:00Z")));
    assert_eq!(next("home/late"), Some(at("2026-12-19T02:00:00Z")));
    assert_eq!(next("home/unknown-zone"), None);
    let (kind, reason) = reading.left_out.unwrap();
    assert_eq!(kind, FailureKind::Malformed);
    assert!(
        reason.starts_with(
            "the times of the CronJob home/unknown-zone: the time zone `Mars/Olympus`"
        ),
        "{reason}"
    );
}

/// When an exporter in UTC expects the run after the last success, whose Job was deleted.
fn expected_after(spec: &str, last_start: &str, last_success: &str) -> Option<Timestamp> {
    let text = format!(
        r#"{{"metadata": {{"name": "dump", "namespace": "home", "uid": "a", "creationTimestamp": "2026-01-01T00:00:00Z"}},
            "spec": {{{spec}}},
            "status": {{"lastScheduleTime": "2026-{last_start}:00Z", "lastSuccessfulTime": "2026-{last_success}:00Z"}}}}"#
    );
    let reading = reading(&[serde_json::from_str(&text).unwrap()], &[], &TimeZone::UTC);
    let item = &reading.items["home/dump"];
    item.schedule.as_ref()?.next_after(item.backups[0].finished)
}

#[test]
fn without_a_zone_the_last_start_shows_the_clock_of_the_controller() {
    for (case, times, last_start, last_success, expected) in [
        (
            "UTC",
            "0 3 * * *",
            "12-18T03:00",
            "12-18T03:10",
            "12-19T03:00",
        ),
        (
            "Berlin",
            "0 3 * * *",
            "12-18T02:00",
            "12-18T02:10",
            "12-19T02:00",
        ),
        (
            "New York",
            "0 3 * * *",
            "12-18T08:00",
            "12-18T08:10",
            "12-19T08:00",
        ),
        (
            "Delhi, Sundays",
            "0 3 * * 0",
            "12-19T21:30",
            "12-19T21:40",
            "12-26T21:30",
        ),
        (
            "first run of summer",
            "0 3 * * *",
            "03-29T01:00",
            "03-28T02:10",
            "03-29T01:00",
        ),
        (
            "first run of winter",
            "0 3 * * *",
            "10-25T02:00",
            "10-24T01:10",
            "10-25T01:00",
        ),
        (
            "the same in London",
            "0 3 * * *",
            "10-25T03:00",
            "10-24T02:10",
            "10-25T02:00",
        ),
        (
            "after that run",
            "0 3 * * *",
            "10-25T02:00",
            "10-25T02:10",
            "10-26T02:00",
        ),
        (
            "fails for a week",
            "0 3 * * *",
            "12-25T02:00",
            "12-18T02:10",
            "12-19T02:00",
        ),
        (
            "fails, twice a day",
            "0 3,4 * * *",
            "12-25T03:00",
            "12-18T03:10",
            "12-18T04:00",
        ),
        (
            "fits no clock",
            "7 3 * * *",
            "12-18T03:00",
            "12-18T03:10",
            "12-19T03:07",
        ),
    ] {
        let spec = format!(r#""schedule": "{times}""#);
        assert_eq!(
            expected_after(&spec, last_start, last_success),
            Some(at(&format!("2026-{expected}:00Z"))),
            "{case}"
        );
    }
}

#[test]
fn a_zone_that_is_named_counts_whatever_the_last_start() {
    for spec in [
        r#""schedule": "0 3 * * *", "timeZone": "Etc/UTC""#,
        r#""schedule": "CRON_TZ=Etc/UTC 0 3 * * *""#,
    ] {
        let expected = expected_after(spec, "12-18T02:00", "12-18T02:10");
        assert_eq!(expected, Some(at("2026-12-18T03:00:00Z")), "{spec}");
    }
}

#[test]
fn jobs_are_runs_and_a_cronjob_is_deleted_on_purpose() {
    let reading = read();
    assert!(reading.items.values().all(|item| item.is_runs));
    assert_eq!(
        reading.gone,
        Gone::Removed {
            except: BTreeSet::new()
        }
    );
    let problems: Vec<_> = reading
        .items
        .values()
        .filter_map(|item| item.problem.as_deref())
        .collect();
    assert!(
        matches!(problems[..], [problem] if problem.ends_with("backoff limit")),
        "{problems:?}"
    );
}
