//! Data without a backup is told once, in one message. promtool evaluates the rules, and the
//! router's engine makes the messages.

#![expect(clippy::print_stdout, reason = "a person reads what the phone showed")]

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use gjallarhorn_rig::place::{checkout, temporary};
use gjallarhorn_suite::phone::{Message, Phone};
use gjallarhorn_suite::promtool::{self, Firing};
use gjallarhorn_suite::tree;
use serde_json::{Value, json};

/// Seconds between two scrapes and evaluations: the most that the rules are made for.
const STEP: u64 = 120;
const HOUR: u64 = 3600 / STEP;

/// The host of its exporter, its type and name, the reason, and what the message says.
const FIVE: [(&str, &str, &str, &str, &str); 5] = [
    (
        "pi-1",
        "claim",
        "media/jellyfin",
        "host-path",
        "Velero skips hostPath volumes",
    ),
    (
        "pi-1",
        "claim",
        "web/db",
        "not-included",
        "no watched backup includes it",
    ),
    (
        "odin",
        "dataset",
        "tank/mail",
        "same-pool",
        "its copies are on the same pool",
    ),
    (
        "odin",
        "dataset",
        "tank/photos",
        "excluded",
        "nas excludes it",
    ),
    (
        "odin",
        "dataset",
        "tank/data/new",
        "not-replicated",
        "it is not replicated with its parent",
    ),
];

fn series(host: &str, kind: &str, name: &str, state: &str, reason: &str, values: &str) -> Value {
    let labels =
        format!(r#"type="{kind}",data="{name}",state="{state}",reason="{reason}",target="nas""#);
    json!({"series": format!(r#"backup_data_state{{job="exporter",instance="{host}",{labels}}}"#), "values": values})
}

/// The shipped rules about coverage and the Watchdog.
fn rules() -> Result<Value> {
    let groups = |file: &str| -> Result<Vec<Value>> {
        let file: Value =
            yaml_serde::from_str(&tree::read(&checkout().join("rules/essential").join(file))?)?;
        file["groups"].as_array().cloned().context("groups")
    };
    let coverage = groups("backup.yaml")?
        .into_iter()
        .find(|group| group["name"] == "gjallarhorn-backup-coverage");
    let watching = groups("watching.yaml")?;
    let all = watching
        .iter()
        .filter_map(|group| group["rules"].as_array())
        .flatten();
    let mut watchdog: Vec<_> = all
        .filter(|rule| rule["alert"] == "Watchdog")
        .cloned()
        .collect();
    // Only its evidence matters here.
    watchdog
        .iter_mut()
        .for_each(|rule| rule["expr"] = "vector(1)".into());
    Ok(json!({"groups": [coverage.context("the group")?, {"name": "watchdog", "rules": watchdog}]}))
}

/// Evaluates the rules `steps` times, and returns what fires at each second.
fn alerts(input: &[Value], steps: u64) -> Result<BTreeMap<u64, Firing>> {
    let folder = temporary()?;
    let file = folder.path().join("rules.json");
    std::fs::write(&file, rules()?.to_string())?;
    let times = (0..steps).map(|step| step * STEP);
    let ask = |time| {
        ["BackupMissing", "Watchdog"]
            .map(|name| json!({"alertname": name, "eval_time": format!("{time}s")}))
    };
    let asked: Vec<_> = times.flat_map(ask).collect();
    let test = json!({
        "rule_files": [file],
        "evaluation_interval": format!("{STEP}s"),
        "group_eval_order": ["gjallarhorn-backup-coverage", "watchdog"],
        "tests": [{"interval": format!("{STEP}s"), "input_series": input, "alert_rule_test": asked}],
    });
    promtool::alerts(&promtool::differences(&test.to_string())?)
}

/// After `steps` evaluations nothing changes for `hours`, and Alertmanager repeats what fires.
fn messages(input: &[Value], steps: u64, hours: u64) -> Result<Vec<Message>> {
    let (alerts, mut phone) = (alerts(input, steps)?, Phone::new(8)?);
    for time in (0..steps).map(|step| step * STEP) {
        phone.evaluated(time, &alerts.get(&time).cloned().unwrap_or_default())?;
    }
    let messages = phone.wait_until(steps * STEP + hours * 3600)?.to_vec();
    messages
        .iter()
        .for_each(|one| println!("{} s: {:.3000}", one.second, one.text));
    Ok(messages)
}

#[test]
#[ignore = "needs promtool"]
fn five_are_one_message_and_a_sixth_is_the_next() -> Result<()> {
    // After two hours the exporters are away for twenty minutes, and then need ten to read their
    // targets.
    let (none, unknown) = (
        format!("1x{} stale _x14 1x{}", 2 * HOUR, 3 * HOUR),
        format!("_x{} 1x4 stale", 2 * HOUR + 11),
    );
    let mut input = Vec::new();
    for (host, kind, name, reason, _) in FIVE {
        input.push(series(host, kind, name, "none", reason, &none));
        input.push(series(host, kind, name, "unknown", "unreadable", &unknown));
    }
    input.push(series(
        "odin",
        "dataset",
        "tank/home",
        "covered",
        "none",
        &format!("1x{}", 5 * HOUR),
    ));
    input.push(series(
        "odin",
        "dataset",
        "tank/sixth",
        "none",
        "not-included",
        &format!("_x{} 1x{}", 3 * HOUR, 2 * HOUR),
    ));

    let messages = messages(&input, 9 * HOUR / 2, 50)?;
    let [five, sixth] = messages.as_slice() else {
        panic!("{} messages", messages.len())
    };
    for (_, kind, name, reason, words) in FIVE {
        let line = match reason {
            "same-pool" => format!("no backup is known here for {kind} {name}"),
            _ => format!("{kind} {name} has no backup, {words}"),
        };
        assert!(five.text.contains(&line), "{name}");
        assert!(!sixth.text.contains(name), "{name} is told again");
    }
    assert!(
        five.text.contains("default storage of MicroK8s")
            && five.text.contains("name it in `elsewhere`")
    );
    assert!(!five.text.contains("tank/home") && !five.rings && !sixth.rings);
    assert_eq!(
        sixth.line,
        "🔵 odin: no backup is known here for dataset tank/sixth. Name or make one"
    );
    Ok(())
}

/// The exporter in the cluster and that on the server, with the real programs. Only `make prove`
/// runs this.
#[test]
#[ignore = "needs root, a virtual machine with OpenZFS, a Kubernetes API server and promtool"]
fn of_twelve_claims_and_twenty_datasets_exactly_five_are_named() -> Result<()> {
    let pages = [
        ("pi-1", crate::backup::kubernetes::twelve_claims()?),
        ("odin", crate::guest::coverage::twenty_datasets()?),
    ];
    let mut input = Vec::new();
    for (host, page) in &pages {
        for (series, value) in page
            .lines()
            .filter(|line| !line.starts_with('#'))
            .filter_map(|line| line.rsplit_once(' '))
        {
            let (name, labels) = series.split_once('{').unwrap_or((series, "}"));
            let series = format!(r#"{name}{{job="exporter",instance="{host}",{labels}"#);
            input.push(json!({"series": series, "values": format!("{value}x{HOUR}")}));
        }
    }
    let messages = messages(&input, HOUR, 50)?;
    let [message] = messages.as_slice() else {
        panic!("{} messages", messages.len())
    };
    let five = [
        "claim home/notebook has no backup, no watched backup includes it",
        "claim home/paperless has no backup, Velero skips hostPath volumes",
        "dataset tank/data/new has no backup, it is not replicated with its parent",
        "no backup is known here for dataset tank/only-snapshots",
        "dataset tank/srv/downloads has no backup, restic excludes it",
    ];
    assert!(
        five.iter().all(|words| message.text.contains(words)),
        "{}",
        message.text
    );
    assert!(
        message.line.starts_with("🔵 5 info alerts."),
        "{}",
        message.line
    );
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn three_hundred_are_one_message_with_a_file() -> Result<()> {
    let names: Vec<String> = (0..300)
        .map(|number| format!("apps/data-{number:03}"))
        .collect();
    let input: Vec<_> = names
        .iter()
        .map(|name| series("pi-1", "claim", name, "none", "host-path", "1x12"))
        .collect();
    let messages = messages(&input, 11, 9)?;
    let [all] = messages.as_slice() else {
        panic!("{} messages", messages.len())
    };
    assert!(
        all.line.contains(" has no backup")
            && all.line.ends_with(" more")
            && all.text.contains("all in the file"),
        "{}",
        all.line
    );
    assert!(names.iter().all(|name| {
        all.text
            .contains(&format!("{name} has no backup, Velero skips hostPath"))
    }));
    Ok(())
}

/// The Watchdog alert tells the router of only 100 alerts without data, and of 100 that have ended.
#[test]
#[ignore = "needs promtool"]
fn many_of_them_leave_room_for_a_warning_in_the_watchdog_alert() -> Result<()> {
    let mut input = Vec::new();
    let many = (0..101).map(|number| (format!("apps/data-{number}"), "none", "1 1 stale", "_x5 1"));
    for (name, state, fault, covered) in
        many.chain([("web/db".to_owned(), "dropped", "1x2 stale", "_x4 1")])
    {
        input.push(series("pi-1", "claim", &name, state, "host-path", fault));
        input.push(series("pi-1", "claim", &name, "covered", "none", covered));
    }
    let alerts = alerts(&input, 6)?;
    for (step, state) in [(3, "no_data"), (5, "healthy")] {
        let evidence = &alerts[&(step * STEP)]
            .values()
            .next()
            .context("the Watchdog alert")?["evidence"];
        let lines: Vec<_> = evidence
            .lines()
            .filter(|line| line.starts_with(state))
            .collect();
        assert!(
            lines.len() == 100 && lines.iter().any(|line| line.ends_with("web/db")),
            "{evidence}"
        );
    }
    Ok(())
}
