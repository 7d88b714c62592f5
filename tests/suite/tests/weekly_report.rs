//! The weekly report in Discord and as a mail. `--nocapture` shows both.

use std::fmt::Write as _;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::chain::{Prometheus, Router, Wiring};
use gjallarhorn_rig::discord::{Limits, Peer};
use gjallarhorn_rig::place::free_port;
use gjallarhorn_rig::smtp::Scripted;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, never, unix_now, until};
use serde_json::{Value, json};

use crate::actions::webhook;

const HOUR: u64 = 3600;
const DAY: u64 = 24 * HOUR;
const WATCHDOG: &str = r#"{"version": "4", "groupKey": "w", "alerts": [{"status": "firing", "labels": {"alertname": "Watchdog"}}]}"#;

/// Gives a router the journal of one whose targets have got a report before.
fn add_last_week(router: &mut Router) -> Result<()> {
    add_report(router, "2026-01-04")
}

fn add_report(router: &mut Router, day: &str) -> Result<()> {
    router.start()?;
    router.terminate(DEFAULT_TIMEOUT)?;
    let journal = rusqlite::Connection::open(router.state().join("journal.db"))?;
    let next = "SELECT MAX(seq) + 1 FROM (SELECT seq FROM event UNION SELECT seq FROM checkpoint)";
    let now = unix_now() - 7 * DAY;
    for target in ["phone", "inbox"] {
        let event = json!({"WeeklyReportSent": {"target": target, "day": day}});
        journal.execute_batch(&format!(
            "INSERT INTO event VALUES(({next}), {now}000, 'weekly-report-sent', CAST('{event}' AS BLOB))"
        ))?;
    }
    Ok(())
}

/// A later report follows the first Watchdog alert within seconds.
#[test]
fn the_first_report_does_not_come_while_setup_runs_its_test() -> Result<()> {
    for is_first in [true, false] {
        let phone = Peer::start(Limits::documented())?;
        let wiring = Wiring {
            further: "weekly_report: [phone]\n".to_owned(),
            ..Wiring::default()
        };
        let mut router = Router::prepare(&wiring.to_discord(&phone))?;
        if !is_first {
            add_last_week(&mut router)?;
        }
        router.start()?;
        router.post(WATCHDOG.as_bytes())?;
        let report = || router.log().find("weekly report sent");
        if is_first {
            never("the report", Duration::from_secs(8), report)?;
        } else {
            until("the report", DEFAULT_TIMEOUT, report)?;
        }
    }
    Ok(())
}

#[test]
fn a_boot_with_a_clock_before_the_last_report_sends_none() -> Result<()> {
    let phone = Peer::start(Limits::documented())?;
    let wiring = Wiring {
        further: "weekly_report: [phone]\n".to_owned(),
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(&phone))?;
    add_report(&mut router, "2099-01-04")?;

    router.start()?;
    router.post(WATCHDOG.as_bytes())?;
    never("the report", Duration::from_secs(8), || {
        router.log().find("weekly report sent")
    })
}

/// The text of the mail that a router sends after these webhooks. It must be sent once, and
/// Discord's message must be silent.
#[expect(clippy::print_stdout, reason = "a person can look at the report")]
fn report(prometheus: u16, webhooks: &[Value]) -> Result<String> {
    let (phone, mail) = (Peer::start(Limits::documented())?, Scripted::start()?);
    let further = format!("prometheus: http://127.0.0.1:{prometheus}\nweekly_report: [phone]\n");
    let wiring = Wiring {
        settle: "0s",
        mail: Some((mail.port(), None)),
        further,
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(&phone))?;
    add_last_week(&mut router)?;
    router.start()?;
    for webhook in webhooks {
        router.post(webhook.to_string().as_bytes())?;
    }
    until("the alerts", DEFAULT_TIMEOUT, || {
        (phone.messages().len() == webhooks.len()).then_some(())
    })?;
    router.post(WATCHDOG.as_bytes())?;
    until("the report", DEFAULT_TIMEOUT, || {
        router.log().find("weekly report sent")
    })
    .with_context(|| router.log())?;
    router.terminate(DEFAULT_TIMEOUT)?;

    // Discord's turn comes before that of the new target.
    #[expect(clippy::disallowed_methods, reason = "the test's own file")]
    std::fs::write(
        router.config(),
        std::fs::read_to_string(router.config())?.replace("[phone]", "[phone, inbox]"),
    )?;
    router.start()?;
    router.post(WATCHDOG.as_bytes())?;
    let find = || {
        mail.mailbox()
            .into_iter()
            .find(|mail| mail.everything().contains("Weekly report"))
    };
    let mail = until("the mail", DEFAULT_TIMEOUT, find).with_context(|| router.log())?;
    let reports: Vec<_> = phone
        .messages()
        .into_iter()
        .filter(|one| one.content().contains("Weekly report"))
        .collect();
    ensure!(
        reports.len() == 1 && !reports[0].rang() && phone.tally().refused == 0,
        "{reports:#?}"
    );
    println!(
        "{}",
        json!({"discord": reports[0].versions[0].body, "mail": mail.part("text/html")})
    );
    mail.part("text/plain").context("no text")
}

/// A Prometheus with a healthy week, and further samples: a metric, its labels, its value and its
/// age.
fn prometheus(further: &[(&str, &str, u64, u64)]) -> Result<Prometheus> {
    let (now, tank, photos) = (
        unix_now(),
        r#"instance="odin",pool="tank""#,
        r#"instance="odin",target="photos""#,
    );
    let healthy = [
        ("up", r#"instance="odin""#, 1, 0),
        ("up", r#"instance="odin""#, 1, 7 * DAY + HOUR),
        (
            "ALERTS",
            r#"alertname="Watchdog",alertstate="firing",severity="info""#,
            1,
            0,
        ),
        (
            "gjallarhorn:alert:state",
            r#"alertname="Watchdog",alert_state="fault",severity="info""#,
            1,
            0,
        ),
        ("zfs_pool_expected", tank, 1, 7 * DAY + HOUR),
        ("zfs_pool_expected", tank, 1, 0),
        (
            "zfs_pool_state",
            r#"instance="odin",pool="tank",state="online""#,
            1,
            0,
        ),
        ("zfs_pool_redundancy_remaining", tank, 1, 0),
        ("zfs_pool_usable_bytes", tank, 100, 7 * DAY),
        ("zfs_pool_usable_bytes", tank, 100, 0),
        ("zfs_pool_available_bytes", tank, 40, 7 * DAY),
        ("zfs_pool_available_bytes", tank, 38, 0),
        (
            "zfs_pool_last_scrub_completed_timestamp_seconds",
            tank,
            now - 12 * DAY,
            0,
        ),
        (
            "backup_last_success_timestamp_seconds",
            photos,
            now - 5 * HOUR,
            0,
        ),
        (
            "backup_read_back_timestamp_seconds",
            photos,
            now - 2 * DAY,
            0,
        ),
        (
            "backup_data_read_back_timestamp_seconds",
            r#"instance="odin",data="tank/photos""#,
            now - 2 * DAY,
            0,
        ),
        (
            "backup_data_read_back_timestamp_seconds",
            r#"instance="odin",data="home/db""#,
            now - 36 * DAY,
            0,
        ),
        (
            "rpi_temperature_celsius",
            r#"instance="pi-1",sensor="soc""#,
            55,
            0,
        ),
        (
            "rpi_temperature_celsius",
            r#"instance="pi-2:19134",sensor="soc""#,
            71,
            3 * DAY,
        ),
    ];
    let mut samples = [&healthy[..], further].concat();
    samples.sort_by_key(|(.., age)| std::cmp::Reverse(*age));
    let mut text = String::new();
    for (metric, labels, value, age) in samples {
        writeln!(
            text,
            "{metric}{{job=\"gjallarhorn-exporter\",{labels}}} {value} {}",
            now - age
        )?;
    }
    Prometheus::with_history(&text)
}

fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.replace('\r', "").contains(part), "{part} in\n{text}");
    }
}

#[test]
fn without_prometheus_it_says_no_data_and_is_not_green() -> Result<()> {
    let parts = [
        "❔ Weekly report: data is missing",
        "Prometheus cannot be reached",
        "Pools\nno data",
        "Backups\nno data",
    ];
    assert_has(&report(free_port()?, &[])?, &parts);
    Ok(())
}

#[test]
#[ignore = "needs Prometheus"]
fn a_healthy_week() -> Result<()> {
    let parts = [
        "✅ Weekly report: nothing open, nothing rang",
        "tank on odin: 62% full (60% a week ago), scrubbed 12 days ago",
        "odin: 1 of 2 read back in 35 days, not home/db",
        "photos on odin: made 5 h ago, read back 2 days ago",
        "pi-2: up to 71 °C",
    ];
    assert_has(&report(prometheus(&[])?.port, &[])?, &parts);
    Ok(())
}

#[test]
#[ignore = "needs Prometheus"]
fn a_bad_week() -> Result<()> {
    let (now, dump) = (unix_now(), r#"instance="odin",target="pg-dump""#);
    let silenced = r#"alertname="PiHot",alertstate="firing",severity="warning""#;
    let prometheus = prometheus(&[
        ("up", r#"instance="thor""#, 0, 0),
        (
            "zfs_pool_expected",
            r#"instance="thor",pool="usb""#,
            1,
            HOUR,
        ),
        (
            "zfs_pool_last_scrub_errors",
            r#"instance="odin",pool="tank""#,
            3,
            0,
        ),
        (
            "backup_last_success_timestamp_seconds",
            r#"instance="odin",target="etcd""#,
            0,
            0,
        ),
        (
            "backup_last_success_timestamp_seconds",
            dump,
            now - 3 * DAY,
            0,
        ),
        ("backup_deadline_timestamp_seconds", dump, now - DAY, 0),
        ("backup_read_back_timestamp_seconds", dump, 0, 0),
        ("ALERTS", silenced, 1, 600),
        ("ALERTS", silenced, 1, 0),
    ])?;
    let parts = [
        "🔴 Weekly report: data is missing, 2 open, 1 rang, 3 to look at",
        "Open\n🔴 odin: pool tank DEGRADED",
        "Muted or unknown\nPiHot fires",
        "What rang\nodin: pool tank DEGRADED",
        "Pools\nusb on thor: no data",
        "scrub found ERRORS 12 days ago",
        "Backups\netcd on odin: none yet\npg-dump on odin: OVERDUE, made 3 days ago, never read back",
        "Without an alert\nthor: no answer",
    ];
    assert_has(&report(prometheus.port, &[webhook()])?, &parts);
    Ok(())
}

#[test]
#[ignore = "needs Prometheus"]
fn it_says_when_a_pool_is_full_and_what_came_or_went() -> Result<()> {
    let tank = r#"instance="odin",pool="tank""#;
    let (gone, new) = (
        r#"instance="odin",target="mail""#,
        r#"instance="odin",target="photos""#,
    );
    let mut samples = vec![("backup_target_info", new, 1, 0)];
    // The query looks once in each hour.
    samples.extend((0..15).map(|step| ("backup_target_info", gone, 1, 2 * DAY + 240 * step)));
    samples.extend((1..5).map(|day| {
        (
            "zfs_pool_available_bytes",
            tank,
            38 + 2 * day,
            day * DAY + HOUR,
        )
    }));
    let parts = [
        "tank on odin: 62% full (60% a week ago), full in 19 days, scrubbed",
        "Changes\nremoved: backup mail on odin\nadded: backup photos on odin\n\n",
    ];
    assert_has(&report(prometheus(&samples)?.port, &[])?, &parts);
    Ok(())
}

#[test]
#[ignore = "needs Prometheus"]
fn a_backup_that_has_never_run_is_not_green() -> Result<()> {
    let labels = r#"instance="odin",target="offsite""#;
    let prometheus = prometheus(&[("backup_last_success_timestamp_seconds", labels, 0, 0)])?;
    let parts = [
        "🟠 Weekly report: nothing open, nothing rang, 1 to look at",
        "offsite on odin: none yet",
    ];
    assert_has(&report(prometheus.port, &[])?, &parts);
    Ok(())
}

#[test]
#[ignore = "needs Prometheus"]
fn a_backup_that_is_not_known_is_not_green() -> Result<()> {
    let labels = r#"instance="odin",target="offsite""#;
    let prometheus = prometheus(&[("backup_not_known_timestamp_seconds", labels, 1, 0)])?;
    let parts = ["❔ Weekly report", "offsite on odin: not known"];
    assert_has(&report(prometheus.port, &[])?, &parts);
    Ok(())
}

#[test]
#[ignore = "needs Prometheus and libfaketime"]
fn a_week_in_which_nothing_ran_is_not_green() -> Result<()> {
    let (phone, prometheus) = (Peer::start(Limits::documented())?, prometheus(&[])?);
    let wiring = Wiring {
        clock: Some("-7d"),
        further: format!(
            "prometheus: http://127.0.0.1:{}\nweekly_report: [phone]\n",
            prometheus.port
        ),
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(&phone))?;
    add_last_week(&mut router)?;
    let reports = || {
        let messages = phone.messages().into_iter();
        let lines = messages.map(|message| message.content().to_owned());
        lines
            .filter(|line| line.contains("Weekly report"))
            .collect::<Vec<_>>()
    };
    for count in [1, 2] {
        router.start()?;
        router.post(WATCHDOG.as_bytes())?;
        until("the report", DEFAULT_TIMEOUT, || {
            reports().get(count - 1).cloned()
        })
        .with_context(|| router.log())?;
        router.terminate(DEFAULT_TIMEOUT)?;
        router.set_clock("+0")?;
    }
    ensure!(
        reports()[1].starts_with("❔ Weekly report: not watched for "),
        "{:?}",
        reports()
    );
    Ok(())
}
