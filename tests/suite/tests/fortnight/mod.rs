//! Two quiet weeks in a household, and each recorded fault once, in shortened time.
//!
//! promtool evaluates the alert rules that ship over recorded pages of the exporters. Their alerts
//! go through Alertmanager's grouping to the router's engine, which has its default configuration.

#![expect(
    clippy::print_stdout,
    reason = "a person reads which messages came when"
)]

pub(crate) mod evaluation;
pub(crate) mod household;

use anyhow::{Result, ensure};
use gjallarhorn_engine::Severity;
use gjallarhorn_suite::phone::{Message, Phone};

use evaluation::evaluate;
use household::{DAY, HOUR, Household};

const CLUSTER: [&str; 3] = ["pi-1", "pi-2", "pi-3"];

/// All hosts, without anything that happens.
fn healthy(minutes: u64, interval: u64) -> Result<Household> {
    let (mut house, all) = (Household::new(minutes, interval)?, 0..minutes);
    house.set("router", "up", all.clone(), |_| 1.0);
    house.serve("odin", "zfs/golden/2.3.9_healthy.snap", all.clone())?;
    house.set(
        "odin",
        "gjallarhorn_role_expected{role=\"zfs\"}",
        all.clone(),
        |_| 1.0,
    );
    for host in CLUSTER {
        house.serve(host, "pi/golden/pi5.snap", all.clone())?;
        house.serve(host, "node/golden/microk8s-clean.snap", all.clone())?;
        house.serve(host, "quorum/golden/healthy.page.snap", all.clone())?;
    }
    house.serve("pi-ui", "pi/golden/pi4.snap", all)?;
    Ok(house)
}

/// What moves by itself: the log of the cluster, the last scrub, and a backup each night from 1:30
/// to 2:00.
fn live(house: &mut Household, start: u64) {
    let all = start..house.minutes;
    for host in CLUSTER {
        house.set(
            host,
            "quorum_raft_last_index{cluster=\"home\",backend=\"dqlite\"}",
            all.clone(),
            |time| time / 60.0,
        );
    }
    let last_backup = |time: f64| ((time - 7200.0) / 86_400.0).floor() * 86_400.0 + 7200.0;
    let labels = "{target=\"photos\",item=\"\"}";
    for (series, value) in [
        ("first_seen_timestamp_seconds", 1.0),
        ("last_files", 1200.0),
        ("usual_files", 1204.0),
        ("paused", 0.0),
        ("lost_total", 0.0),
        ("expected_interval_seconds", 86_400.0),
    ] {
        house.set(
            "odin",
            &format!("backup_{series}{labels}"),
            all.clone(),
            |_| value,
        );
    }
    house.set(
        "odin",
        "backup_last_result{target=\"photos\",item=\"\",result=\"ok\"}",
        all.clone(),
        |_| 1.0,
    );
    house.set(
        "odin",
        &format!("backup_last_success_timestamp_seconds{labels}"),
        all.clone(),
        |time| last_backup(time).max(1.0),
    );
    house.set(
        "odin",
        &format!("backup_deadline_timestamp_seconds{labels}"),
        all.clone(),
        |time| last_backup(time) + 32.0 * 3600.0,
    );
    house.set(
        "odin",
        "zfs_pool_last_scrub_completed_timestamp_seconds{pool=\"tank\"}",
        all,
        |time| (time / 604_800.0).floor() * 604_800.0 + 18_000.0 - 604_800.0,
    );
}

/// What happens in a week: scrubs, updates, reboots, and a Raspberry Pi that gets warm each
/// afternoon.
fn week(house: &mut Household, start: u64) -> Result<()> {
    house.serve(
        "odin",
        "zfs/golden/2.3.9_scrub-running.snap",
        start + 2 * HOUR..start + 5 * HOUR,
    )?;
    house.serve(
        "odin",
        "zfs/golden/2.3.9_healthy.snap",
        start + 5 * HOUR..house.minutes,
    )?;
    for day in (start..start + 7 * DAY).step_by(DAY as usize) {
        house.serve(
            "pi-ui",
            "pi/golden/pi4-hot.snap",
            day + 13 * HOUR..day + 16 * HOUR,
        )?;
        house.serve(
            "pi-ui",
            "pi/golden/pi4.snap",
            day + 16 * HOUR..house.minutes,
        )?;
    }
    // pi-2 and pi-3 reboot after an update, and odin while a person works on it.
    let reboots = [("pi-2", start + 3 * HOUR + 30), ("pi-3", start + 15 * HOUR)];
    for (host, from) in reboots {
        for other in CLUSTER.iter().filter(|other| **other != host) {
            house.serve(other, "quorum/golden/voter-down.page.snap", from..from + 4)?;
            house.serve(
                other,
                "quorum/golden/healthy.page.snap",
                from + 4..house.minutes,
            )?;
        }
    }
    live(house, start);
    reboots
        .into_iter()
        .for_each(|(host, from)| house.stop(host, from..from + 4));
    house.stop("odin", start + 10 * HOUR..start + 10 * HOUR + 14);
    // A new version of the exporter.
    CLUSTER
        .iter()
        .chain(&["odin", "pi-ui"])
        .for_each(|host| house.stop(host, start + 4 * HOUR..start + 4 * HOUR + 2));
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn nothing_rings_at_night_and_nothing_is_critical_in_quiet_weeks() -> Result<()> {
    let days = std::env::var_os("GJALLARHORN_DAYS")
        .map_or(Ok(1), |days| days.to_string_lossy().parse())?;
    let mut house = healthy(days * DAY, 2)?;
    for start in (0..days * DAY).step_by(7 * DAY as usize) {
        week(&mut house, start)?;
    }
    let evaluation = evaluate(&house)?;
    let mut phone = Phone::new(0)?;
    let mut now = 0;
    for start in (0..days * DAY).step_by(7 * DAY as usize) {
        evaluation.send(&mut phone, now..start + 10 * HOUR)?;
        phone.maintain("odin", 30 * 60);
        now = start + 10 * HOUR;
    }
    let messages = evaluation.send(&mut phone, now..days * DAY)?;
    print(messages);
    let is_wrong = |message: &&Message| {
        let hour = message.second / 60 % DAY / HOUR;
        message.severity == Severity::Critical || message.rings && !(7..22).contains(&hour)
    };
    let wrong: Vec<_> = messages.iter().filter(is_wrong).collect();
    ensure!(wrong.is_empty(), "{wrong:#?}");
    Ok(())
}

/// What breaks: the hosts that it concerns, and the recorded page that each of them serves then.
/// Without one it is off.
type Fault = (
    &'static str,
    &'static [(&'static str, Option<&'static str>)],
);

const FAULTS: [Fault; 16] = [
    (
        "a disk is gone",
        &[("odin", Some("zfs/golden/2.3.9_disk-gone.snap"))],
    ),
    (
        "the last redundancy is gone",
        &[("odin", Some("zfs/golden/2.3.9_exhausted.snap"))],
    ),
    (
        "a pool is suspended",
        &[("odin", Some("zfs/golden/2.3.9_suspended.snap"))],
    ),
    (
        "a pool hangs",
        &[("odin", Some("zfs/golden/2.3.9_hung.snap"))],
    ),
    (
        "files are damaged",
        &[("odin", Some("zfs/golden/2.3.9_data-errors.snap"))],
    ),
    (
        "a pool cannot be opened",
        &[("odin", Some("zfs/golden/2.3.9_boot-failure.snap"))],
    ),
    (
        "a pool is full",
        &[("odin", Some("zfs/golden/2.3.9_full.snap"))],
    ),
    (
        "a special vdev is degraded",
        &[("odin", Some("zfs/golden/2.3.9_special-degraded.snap"))],
    ),
    ("the server is off", &[("odin", None)]),
    ("a Raspberry Pi is off", &[("pi-ui", None)]),
    (
        "a power supply is too weak",
        &[("pi-ui", Some("pi/golden/pi5-undervolt.snap"))],
    ),
    (
        "a Raspberry Pi is hot",
        &[("pi-ui", Some("pi/golden/pi4-hot.snap"))],
    ),
    (
        "a node has two names",
        &[("pi-1", Some("node/golden/names-disagree.snap"))],
    ),
    (
        "a voter is off",
        &[
            ("pi-3", None),
            ("pi-1", Some("quorum/golden/voter-down.page.snap")),
            ("pi-2", Some("quorum/golden/voter-down.page.snap")),
        ],
    ),
    (
        "the quorum is lost",
        &[
            ("pi-2", None),
            ("pi-3", None),
            ("pi-1", Some("quorum/golden/lost.page.snap")),
        ],
    ),
    ("the router is off", &[("router", None)]),
];

#[test]
#[ignore = "needs promtool"]
fn each_fault_is_one_message_that_lists_its_consequences() -> Result<()> {
    let mut wrong = Vec::new();
    for (name, hosts) in FAULTS {
        let mut house = healthy(3 * HOUR, 2)?;
        for (host, page) in hosts {
            page.map_or(Ok(()), |page| house.serve(host, page, HOUR..3 * HOUR))?;
        }
        live(&mut house, 0);
        hosts
            .iter()
            .filter(|(_, page)| page.is_none())
            .for_each(|(host, _)| house.stop(host, HOUR..3 * HOUR));
        let evaluation = evaluate(&house)?;
        let mut phone = Phone::new(12)?;
        let messages = evaluation.send(&mut phone, 0..3 * HOUR)?;
        let alerts: Vec<&str> = evaluation
            .annotations
            .keys()
            .map(|labels| labels["alertname"].as_str())
            .collect();
        println!("\n{name}: {}", alerts.join(", "));
        print(messages);
        let rings = messages.iter().filter(|message| message.rings).count();
        let lists_others = messages
            .last()
            .is_some_and(|message| message.text.contains("Also: "));
        if (rings, lists_others) != (1, alerts.len() > 1) {
            wrong.push(format!(
                "{name}: {alerts:?} are {rings} messages, lists others: {lists_others}"
            ));
        }
    }
    ensure!(wrong.is_empty(), "{wrong:#?}");
    Ok(())
}

fn print(messages: &[Message]) {
    for Message {
        second,
        rings,
        line,
        ..
    } in messages
    {
        let minute = second / 60;
        let (day, hour, minute) = (minute / DAY, minute % DAY / HOUR, minute % HOUR);
        println!(
            "{day:>3} {hour:02}:{minute:02} {} {line}",
            if *rings { "rings" } else { "     " }
        );
    }
}
