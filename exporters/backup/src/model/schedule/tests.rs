//! The runs of schedules in each dialect, and in the nights of the clock change.

use proptest::prelude::*;

use super::*;

fn at(text: &str) -> Timestamp {
    text.parse().unwrap()
}

fn berlin(text: &str) -> Schedule {
    Schedule::parse(text, &time_zone("Europe/Berlin").unwrap()).unwrap()
}

#[test]
fn the_next_run_follows_the_last_one() {
    for (schedule, last, next) in [
        ("30 2 * * *", "2026-12-18T01:30:05Z", "2026-12-19T01:30:00Z"),
        // Started by hand, hours before its time: the run of the night is still expected.
        ("30 2 * * *", "2026-12-17T20:00:00Z", "2026-12-18T01:30:00Z"),
        // Two seconds early by another machine's clock: that was the run of 02:30.
        ("30 2 * * *", "2026-12-18T01:29:58Z", "2026-12-19T01:30:00Z"),
        ("@daily", "2026-12-18T01:00:00Z", "2026-12-18T23:00:00Z"),
        (
            "CRON_TZ=UTC 0 3 * * *",
            "2026-12-18T03:00:01Z",
            "2026-12-19T03:00:00Z",
        ),
        (
            "TZ=America/New_York 0 3 * * *",
            "2026-12-18T09:00:00Z",
            "2026-12-19T08:00:00Z",
        ),
        (
            "@every 1h30m",
            "2026-12-18T03:00:00Z",
            "2026-12-18T04:30:00Z",
        ),
        ("0 3 29 2 *", "2026-12-18T03:00:00Z", "2028-02-29T02:00:00Z"),
        ("0 3 * * *", "2028-02-28T02:00:00Z", "2028-02-29T02:00:00Z"),
        ("0 3 L * *", "2028-01-31T02:00:00Z", "2028-02-29T02:00:00Z"),
    ] {
        assert_eq!(
            berlin(schedule).next_after(at(last)),
            Some(at(next)),
            "{schedule} after {last}"
        );
    }
}

#[test]
fn both_nights_of_the_clock_change_have_one_run() {
    let nightly = berlin("30 2 * * *");
    // On 28 March 2027 there is no 02:30: cron runs it when the clock has jumped to 03:00.
    assert_eq!(
        nightly.next_after(at("2027-03-27T01:30:00Z")),
        Some(at("2027-03-28T01:00:00Z"))
    );
    assert_eq!(
        nightly.next_after(at("2027-03-28T01:00:00Z")),
        Some(at("2027-03-29T00:30:00Z"))
    );
    // On 25 October 2026 there are two: the first counts.
    assert_eq!(
        nightly.next_after(at("2026-10-24T00:30:00Z")),
        Some(at("2026-10-25T00:30:00Z"))
    );
    assert_eq!(
        nightly.next_after(at("2026-10-25T00:30:00Z")),
        Some(at("2026-10-26T01:30:00Z"))
    );
}

#[test]
fn an_hourly_schedule_has_no_gap_when_the_clocks_change() {
    let hourly = berlin("0 * * * *");
    for night in ["2027-03-27T22:00:00Z", "2026-10-24T22:00:00Z"] {
        let hours = std::iter::successors(Some(at(night)), |last| hourly.next_after(*last)).take(6);
        let hours: Vec<i64> = hours
            .map(|run| run.duration_since(at(night)).as_hours())
            .collect();
        assert_eq!(hours, [0, 1, 2, 3, 4, 5], "{night}");
    }
}

#[test]
fn the_start_of_a_backup_is_found_when_the_clocks_change() {
    let nightly = berlin("30 2 * * *");
    for (end, start) in [
        ("2027-03-28T01:10:00Z", "2027-03-28T01:00:00Z"),
        ("2027-03-29T00:40:00Z", "2027-03-29T00:30:00Z"),
        ("2026-10-25T00:40:00Z", "2026-10-25T00:30:00Z"),
        ("2026-10-26T01:40:00Z", "2026-10-26T01:30:00Z"),
    ] {
        assert_eq!(nightly.last_before(at(end)), Some(at(start)), "{end}");
    }
}

#[test]
fn the_interval_is_that_of_the_next_two_runs() {
    let hours = |schedule: &str| {
        berlin(schedule)
            .interval(at("2026-12-18T03:00:00Z"))
            .unwrap()
            .as_secs()
            / 3600
    };
    assert_eq!(
        [hours("0 4 * * *"), hours("0 4 * * 0"), hours("@every 6h")],
        [24, 168, 6]
    );
}

#[test]
fn what_is_no_schedule_is_refused_with_a_reason() {
    let error = |text: &str| {
        Schedule::parse(text, &TimeZone::UTC)
            .unwrap_err()
            .to_string()
    };
    assert!(
        error("30 25 * * *").contains("`30 25 * * *` is not a cron expression"),
        "{}",
        error("30 25 * * *")
    );
    assert!(error("").contains("five fields"), "{}", error(""));
    assert!(error("CRON_TZ=Europe/Bärlin 0 3 * * *").contains("`Europe/Bärlin`"));
    assert!(
        error("0 3 31 2 *").contains("never comes"),
        "{}",
        error("0 3 31 2 *")
    );
    assert!(error("0 , * * *").contains("is not a cron expression"));
    assert!(error("@every ten minutes").contains("is not a cron expression"));
}

/// The next four runs after Friday, 18 December 2026, 12:00, as day and time.
fn runs(schedule: &Schedule) -> String {
    let runs = std::iter::successors(Some(at("2026-12-18T12:00:00Z")), |last| {
        schedule.next_after(*last)
    });
    runs.skip(1)
        .take(4)
        .map(|run| run.strftime("%d %H:%M").to_string())
        .collect::<Vec<_>>()
        .join(", ")
}

#[test]
fn kubernetes_and_velero_have_the_grammar_of_robfig() {
    for (text, expected) in [
        ("0 0/6 * * *", "18 18:00, 19 00:00, 19 06:00, 19 12:00"),
        ("0/15 * * * *", "18 12:15, 18 12:30, 18 12:45, 18 13:00"),
        ("5/30 * * * *", "18 12:05, 18 12:35, 18 13:05, 18 13:35"),
        ("0 3 1/7 * *", "22 03:00, 29 03:00, 01 03:00, 08 03:00"),
        ("@midnight", "19 00:00, 20 00:00, 21 00:00, 22 00:00"),
        ("@every 1.5h", "18 13:30, 18 15:00, 18 16:30, 18 18:00"),
        // The week ends on Saturday.
        ("0 3 * * MON/2", "21 03:00, 23 03:00, 25 03:00, 28 03:00"),
        ("0 ? ? ? ?", "18 13:00, 18 14:00, 18 15:00, 18 16:00"),
        (
            "*/100000 ,3,,+04, * * *-3",
            "19 03:00, 19 04:00, 20 03:00, 20 04:00",
        ),
        (
            "0 3 1 jan-Dec/3 *",
            "01 03:00, 01 03:00, 01 03:00, 01 03:00",
        ),
        (
            "CRON_TZ=Local 0 3 * * +1",
            "21 03:00, 28 03:00, 04 03:00, 11 03:00",
        ),
        ("0 3 31 2 *", ""),
        // Refused by robfig/cron, and read as elsewhere.
        ("0 3 * * 7", "20 03:00, 27 03:00, 03 03:00, 10 03:00"),
    ] {
        assert_eq!(
            runs(&Schedule::of_kubernetes(text, &TimeZone::UTC).unwrap()),
            expected,
            "{text}"
        );
    }
}

#[test]
fn each_program_joins_the_two_fields_for_days_in_its_own_way() {
    let (mondays, daily) = ("21, 28, 04, 11", "19, 20, 21, 22");
    for (days, cron, kubernetes, kopia) in [
        (
            "*/2 * 1",
            "21, 11, 25, 01",
            "19, 21, 23, 25",
            "19, 21, 23, 25",
        ),
        ("*/1 * 1", mondays, mondays, daily),
        ("5,* * 1", daily, mondays, mondays),
        ("1-31 * 1", daily, daily, daily),
        ("? * 1", mondays, mondays, mondays),
        (
            "22 * 1",
            "21, 22, 28, 04",
            "21, 22, 28, 04",
            "21, 22, 28, 04",
        ),
        (
            "20-26 * */3",
            "20, 23, 26, 20",
            "19, 20, 21, 22",
            "19, 20, 21, 22",
        ),
        (
            "* * 5-7",
            "19, 20, 25, 26",
            "19, 20, 25, 26",
            "19, 25, 26, 01",
        ),
    ] {
        let (text, zone) = (format!("0 3 {days}"), TimeZone::UTC);
        let read = [
            Schedule::parse(&text, &zone).unwrap(),
            Schedule::of_kubernetes(&text, &zone).unwrap(),
            Schedule::of_kopia(&text, &zone).unwrap().unwrap(),
        ];
        assert_eq!(
            read.map(|one| runs(&one).replace(" 03:00", "")),
            [cron, kubernetes, kopia],
            "{text}"
        );
    }
}

#[test]
fn a_line_of_kopia_can_have_a_comment_and_a_year() {
    let read = |line: &str| {
        Schedule::of_kopia(line, &TimeZone::UTC)
            .unwrap()
            .as_ref()
            .map(runs)
    };
    for (line, expected) in [
        (
            "0 3 * * * # nightly",
            "19 03:00, 20 03:00, 21 03:00, 22 03:00",
        ),
        ("0 3 * * 1#2", "21 03:00, 28 03:00, 04 03:00, 11 03:00"),
        ("0 3 * * * *", "19 03:00, 20 03:00, 21 03:00, 22 03:00"),
        (
            "0 3 * January Sunday 2027",
            "03 03:00, 10 03:00, 17 03:00, 24 03:00",
        ),
        (
            "0 30 4/12 * * ? *",
            "18 16:30, 19 04:30, 19 16:30, 20 04:30",
        ),
        (
            "0 22-6,3 20-5 * mon",
            "21 03:00, 28 03:00, 04 03:00, 11 03:00",
        ),
        ("0 3 * * fridayL", "25 03:00, 29 03:00, 26 03:00, 26 03:00"),
        ("0 3 L * *", "31 03:00, 31 03:00, 28 03:00, 31 03:00"),
    ] {
        assert_eq!(read(line).as_deref(), Some(expected), "{line}");
    }
    assert_eq!(read("  # 0 3 * * *"), None);
}

#[test]
fn the_key_cron_takes_more_than_cron_does() {
    for (text, expected) in [
        ("0 30 4 * * *", "19 04:30, 20 04:30, 21 04:30, 22 04:30"),
        ("0 3 1-7 * +1", "04 03:00, 01 03:00, 01 03:00, 05 03:00"),
        ("0 3 * * sat-sun", "19 03:00, 20 03:00, 26 03:00, 27 03:00"),
        ("0 3 * * 1#2", "11 03:00, 08 03:00, 08 03:00, 12 03:00"),
        ("0 0/6 * * *", "18 18:00, 19 00:00, 19 06:00, 19 12:00"),
    ] {
        assert_eq!(
            runs(&Schedule::parse(text, &TimeZone::UTC).unwrap()),
            expected,
            "{text}"
        );
    }
}

#[test]
fn an_interval_is_a_duration_of_go() {
    let seconds =
        |text: &str| match Schedule::of_kubernetes(&format!("@every {text}"), &TimeZone::UTC) {
            Ok(Schedule::Every(interval)) => Some(interval.as_secs()),
            _ => None,
        };
    let read = [
        ".5h",
        "1.1h",
        "+30m1h",
        "90000ms",
        "2.s500000µs",
        "0",
        "-1h",
    ]
    .map(seconds);
    assert_eq!(read, [1800, 3960, 5400, 90, 2, 1, 1].map(Some));
    assert_eq!(
        ["1d", "5", "h", ".h", "1..5h", "1h 30m", "1e3s"].map(seconds),
        [None; 7]
    );
    assert!(Schedule::parse("@every 0s", &TimeZone::UTC).is_err());
}

#[test]
fn of_several_schedules_the_earliest_run_is_next() {
    let utc = |text: &str| Schedule::parse(text, &TimeZone::UTC).unwrap();
    let both = Schedule::earliest(vec![utc("30 3 * * *"), utc("15 18 * * *")]);
    assert_eq!(runs(&both), "18 18:15, 19 03:30, 19 18:15, 20 03:30");
    assert_eq!(
        both.last_before(at("2026-12-18T12:00:00Z")),
        Some(at("2026-12-18T03:30:00Z"))
    );
    assert_eq!(
        Schedule::earliest(vec![utc("@daily"), Schedule::Unscheduled]),
        utc("@daily")
    );
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn what_croner_takes_is_taken_in_every_dialect(text in r"((\*|\?|L|[0-7]|[0-3]-[3-7])(/[1-9])?(,[1-7])? ){5,6}") {
        let is_taken = Cron::from_str(&text).is_ok();
        for dialect in [Dialect::Vixie, Dialect::Robfig, Dialect::Cronexpr] {
            let read = Schedule::read(&text, &TimeZone::UTC, dialect);
            prop_assert!(!is_taken || !matches!(read, Err(ScheduleError::Cron(..))), "{:?}", dialect);
        }
    }

    #[test]
    fn any_text_is_read_without_a_panic(text in "[-0-9*/,@ a-zA-Z=#L?]{0,40}", last in -2_000_000_000_i64..4_000_000_000) {
        if let Ok(schedule) = Schedule::parse(&text, &TimeZone::UTC) {
            let last = Timestamp::from_second(last).unwrap();
            prop_assert!(schedule.next_after(last).is_none_or(|next| next > last));
            let _ = schedule.interval(last);
        }
    }
}
