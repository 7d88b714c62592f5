//! A command for one disk or host names it, and belongs to the alert that the first line begins
//! with. The engine's own tests show this for each kind of message.

use anyhow::{Context, Result};
use gjallarhorn_engine::{Limits, Preview, Timestamp};
use gjallarhorn_suite::contract::rule_tests::{self, Expected};
use gjallarhorn_suite::webhook::{Alert, body};

use super::{check_all, folder};

const HOSTS: [&str; 2] = ["alpha", "omega"];

/// The name in `disk (bay 3, serial …K7PZ)`.
fn disk_name(text: &str) -> Option<&str> {
    Some(text.split_once("disk (")?.1.split_once(')')?.0)
}

/// The guids and devices in the commands of an action.
fn disks_in_commands(action: &str) -> Vec<&str> {
    let mut disks = Vec::new();
    for command in action.split('`').skip(1).step_by(2) {
        let command = command.trim_start_matches("sudo ");
        for word in command.split(' ') {
            let is_guid = command.starts_with("zpool ")
                && !command.starts_with("zpool iostat ")
                && word.parse::<u64>().is_ok();
            let is_device =
                word.starts_with("/dev/") && !word.contains("NEW") && word != "/dev/disk/by-id";
            if is_guid || is_device {
                disks.push(word.trim_start_matches("/dev/"));
            }
        }
    }
    disks
}

#[test]
fn a_command_for_one_disk_names_it_as_the_first_line_does() -> Result<()> {
    let mut findings = Vec::new();
    let mut checked = 0;
    for test in rule_tests::load(&folder())? {
        for expected in &test.exp_alerts {
            let Some(action) = expected.annotations.get("action") else {
                continue;
            };
            let summary = &expected.annotations["summary"];
            let disks = disks_in_commands(action);
            // A device such as `sda` is a name, if the first line uses it.
            if disks.iter().all(|disk| summary.contains(disk)) {
                continue;
            }
            checked += 1;
            let is_named = disk_name(action)
                .is_some_and(|name| disk_name(summary).is_none_or(|first| first == name));
            if !is_named {
                findings.push(format!("{}: {action}", test.alertname));
            }
        }
    }
    assert!(checked > 10, "only {checked} commands were found");
    assert_eq!(findings, [""; 0]);
    Ok(())
}

/// The tests of a rule may lack the series that has the command.
#[test]
fn an_action_that_looks_up_a_command_for_a_disk_looks_up_its_name() -> Result<()> {
    check_all(|alert| {
        let action = alert.annotations.get("action").map_or("", String::as_str);
        let has_command = ["replace", "guid", "smartctl", "slot", "steps"]
            .iter()
            .any(|label| action.contains(&format!(".Labels.{label}")));
        if has_command && !action.contains("abels.name") {
            vec![format!("{}: the action does not name its disk", alert.name)]
        } else {
            Vec::new()
        }
    })
}

/// The example on another host. Its action ends with the host in capitals.
fn on_host(name: &str, example: &Expected, host: &str) -> Result<Alert> {
    let mut labels = example.labels.clone();
    for (label, value) in &mut labels {
        if ["instance", "node", "cluster"].contains(&label.as_str()) {
            host.clone_into(value);
        }
    }
    labels.insert("alertname".to_owned(), name.to_owned());
    labels.insert("site".to_owned(), host.to_owned());
    let texts = &example.annotations;
    let (_, problem) = texts["summary"].split_once(": ").context("a place")?;
    let action = format!("{} {}", texts["action"], host.to_uppercase());
    Ok(Alert {
        labels,
        annotations: [
            ("summary".to_owned(), format!("{host}: {problem}")),
            ("action".to_owned(), action),
        ]
        .into(),
        starts_at: "2026-01-05T02:10:00Z".to_owned(),
        ends_at: None,
    })
}

#[test]
fn a_message_about_two_hosts_has_the_action_of_the_first_and_names_that_host() -> Result<()> {
    let now = Timestamp::from_secs(1_767_579_600);
    let mut examples = rule_tests::examples(&rule_tests::load(&folder())?);
    examples.remove("Watchdog");
    let mut findings = Vec::new();
    for (name, example) in &examples {
        let alerts = HOSTS.iter().map(|host| on_host(name, example, host));
        let alerts = alerts.collect::<Result<Vec<_>>>()?;
        let webhook = gjallarhorn_engine::parse(&body(&alerts), &Limits::default())?;
        let message = gjallarhorn_engine::preview(&webhook, "am", now).context("a message")?;
        let first = HOSTS
            .into_iter()
            .min_by_key(|host| message.line.find(host).unwrap_or(usize::MAX))
            .context("a host")?;
        let text = &message.mail.text;
        if !text.contains(&format!("Do: For {first}:")) || !text.contains(&first.to_uppercase()) {
            findings.push(format!("{name}: {}", message.line));
        }
    }
    assert_eq!(findings, [""; 0]);
    Ok(())
}

/// The message about an alert as a test of its rule expects it.
fn message(name: &str, expected: &Expected) -> Result<Preview> {
    let mut labels = expected.labels.clone();
    labels.insert("alertname".to_owned(), name.to_owned());
    let alert = Alert {
        labels,
        annotations: expected.annotations.clone(),
        starts_at: "2026-01-05T02:10:00Z".to_owned(),
        ends_at: None,
    };
    let webhook = gjallarhorn_engine::parse(&body(&[alert]), &Limits::default())?;
    let now = Timestamp::from_secs(1_767_579_600);
    gjallarhorn_engine::preview(&webhook, "am", now).context("a message")
}

#[test]
fn the_embed_about_a_lost_disk_names_it_once_and_has_a_line_for_each_command() -> Result<()> {
    let mut checked = 0;
    for test in rule_tests::load(&folder())? {
        if !["ZfsPoolDegraded", "ZfsRedundancyExhausted"].contains(&test.alertname.as_str()) {
            continue;
        }
        for expected in &test.exp_alerts {
            let embed = message(&test.alertname, expected)?.discord.embed;
            let embed = embed.context("an embed")?;
            let text = format!("{}\n{}", embed.title, embed.description);
            for line in text.lines().filter(|line| line.contains('`')) {
                assert!(line.starts_with('`') && line.ends_with('`'), "{text}");
                assert_eq!(line.matches('`').count(), 2, "{text}");
            }
            let names = text.matches("bay 3, serial …K7PZ").count();
            assert!(names <= 1, "{text}");
            checked += names;
        }
    }
    assert!(checked > 3, "only {checked} messages name the disk");
    Ok(())
}

#[test]
fn a_fact_has_the_wording_of_the_wall_and_the_dashboards() -> Result<()> {
    let others = [
        "not online",
        "UNAVAILABLE",
        "no redundancy left",
        "can lose no",
        "% free",
        "% left",
        "GiB left on",
    ];
    let mut findings = Vec::new();
    for (name, example) in rule_tests::examples(&rule_tests::load(&folder())?) {
        // It has no message, or its exporter does not know the size of the disk.
        if ["Watchdog", "StoreDiskLow"].contains(&name.as_str()) {
            continue;
        }
        let text = message(&name, &example)?.mail.text;
        let labels = ["\ndevice: ", "\nstate: "];
        let found = others
            .iter()
            .chain(&labels)
            .filter(|words| text.contains(**words));
        findings.extend(found.map(|words| format!("{name}: {words}")));
    }
    assert_eq!(findings, [""; 0]);
    Ok(())
}
