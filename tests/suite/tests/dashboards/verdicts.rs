//! The router's queries of the verdicts, in a real Prometheus. The dashboards have the same ones.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use anyhow::{Context, Result};
use gjallarhorn_rig::chain::Prometheus;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::wait::unix_now;
use gjallarhorn_suite::dashboards::reading::Moment;
use gjallarhorn_suite::tree;
use serde_json::Value;

/// The page of an exporter that has one healthy thing of each kind.
const PAGE: [(&str, &str); 16] = [
    ("zfs_pool_expected", r#"pool="tank""#),
    ("zfs_pool_state", r#"pool="tank",state="online""#),
    ("smart_disk_info", r#"serial="A""#),
    ("smart_disk_state", r#"serial="A",state="unsupported""#),
    ("backup_target_info", r#"target="photos""#),
    (
        "backup_last_success_timestamp_seconds",
        r#"target="photos",item="daily""#,
    ),
    ("backup_data_state", r#"data="tank/photos",state="covered""#),
    ("quorum_voters", r#"cluster="home""#),
    ("quorum_failures_tolerable", r#"cluster="home""#),
    ("house_ups_up", r#"ups="rack""#),
    ("house_ups_status", r#"ups="rack",status="OL""#),
    ("house_probe_success", r#"layer="web",target="wiki""#),
    ("house_probe_success", r#"layer="gateway",target="a""#),
    ("house_probe_success", r#"layer="internet",target="b""#),
    ("house_probe_success", r#"layer="dns",target="c""#),
    ("gjallarhorn_role_expected", r#"role="host""#),
];
const TARGET: &str = r#"job="gjallarhorn-exporter",instance="odin""#;
const WATCHDOG: [&str; 2] = [
    r#"ALERTS{alertname="Watchdog",alertstate="firing",severity="info"}"#,
    r#"gjallarhorn:alert:state{alertname="Watchdog",alert_state="fault",severity="info"}"#,
];
/// The seconds between two cases. A sample counts for five minutes.
const APART: u64 = 600;

/// The value of `up`, and further series. One may end in its value, and its age in seconds.
type Case = (u8, Vec<String>);

/// A Prometheus that has stored the cases, and the moment of each.
fn stored(cases: &[Case]) -> Result<(Prometheus, Vec<Moment>)> {
    let now = unix_now();
    let times = Vec::from_iter(
        (1..=cases.len() as u64)
            .rev()
            .map(|back| now - back * APART),
    );
    let mut text = String::new();
    for ((up, rules), time) in cases.iter().zip(&times) {
        writeln!(text, "up{{{TARGET}}} {up} {time}")?;
        for (metric, labels) in PAGE {
            writeln!(text, "{metric}{{{TARGET},{labels}}} 1 {time}")?;
        }
        for series in rules {
            let mut words = series.split(' ');
            let (series, value) = (words.next().context("a series")?, words.next());
            let time = time - words.next().map_or(Ok(0), str::parse)?;
            writeln!(text, "{series} {} {time}", value.unwrap_or("1"))?;
        }
    }
    let prometheus = Prometheus::with_history(&text)?;
    let port = prometheus.port;
    let moments = times.into_iter().map(|time| Moment { port, time });
    Ok((prometheus, moments.collect()))
}

/// For each case, the worst verdict of each kind.
fn verdicts(cases: &[Case]) -> Result<Vec<BTreeMap<String, String>>> {
    meanings(cases, |verdict, _| verdict.to_owned())
}

/// For each case, the kinds that are not healthy, as `KIND VERDICT: REASON`.
fn troubles(cases: &[Case]) -> Result<Vec<String>> {
    let all = meanings(cases, |verdict, word| format!("{verdict}: {word}"))?;
    let line = |kinds: &BTreeMap<String, String>| {
        let bad = kinds.iter().filter(|one| !one.1.starts_with("healthy"));
        Vec::from_iter(bad.map(|(kind, words)| format!("{kind} {words}"))).join(", ")
    };
    Ok(all.iter().map(line).collect())
}

fn meanings(
    cases: &[Case],
    say: fn(&str, &str) -> String,
) -> Result<Vec<BTreeMap<String, String>>> {
    let (_prometheus, moments) = stored(cases)?;
    let file = yaml("alert-router/pages/src/verdicts/queries.yaml")?;
    let mut all = Vec::new();
    for moment in moments {
        let mut verdicts = BTreeMap::new();
        for (kind, judge) in file["kinds"].as_object().context("the kinds")? {
            let query = judge["query"].as_str().context("a query")?;
            if let Some((_, code)) = moment.ask(&format!("max({query})"))?.pop() {
                let field = |name| judge["codes"][&code][name].as_str().context(code.clone());
                verdicts.insert(kind.clone(), say(field("verdict")?, field("word")?));
            }
        }
        all.push(verdicts);
    }
    Ok(all)
}

fn yaml(path: &str) -> Result<Value> {
    Ok(yaml_serde::from_str(&tree::read(&checkout().join(path))?)?)
}

fn with_watchdog(series: impl IntoIterator<Item = String>) -> Case {
    let watchdog = WATCHDOG.into_iter().map(str::to_owned);
    (1, watchdog.chain(series).collect())
}

/// The healthy house with these further series of its exporter.
fn with_page(lines: &[&str]) -> Case {
    let of_target = |line: &&str| line.replacen('{', &format!("{{{TARGET},"), 1);
    with_watchdog(lines.iter().map(of_target))
}

/// The samples of the stopped exporter are still there, as after a restart of Prometheus.
#[test]
#[ignore = "needs Prometheus"]
fn healthy_needs_a_target_that_is_up_and_rules_that_fire() -> Result<()> {
    let (_, watchdog) = with_watchdog([]);
    let plain = r#"prometheus_rule_evaluation_failures_total{rule_group="a.yaml;gjallarhorn-plain-watching"}"#;
    let plain = vec![watchdog[0].clone(), plain.to_owned()];
    let cases = [
        (1, watchdog.clone()),
        (1, plain),
        (1, Vec::new()),
        (0, watchdog),
    ];

    let count = |all: &BTreeMap<_, String>, word| all.values().filter(|one| *one == word).count();
    let counts = |all| ["healthy", "unknown", "warning"].map(|word| count(all, word));
    let verdicts = verdicts(&cases)?;
    // The host that does not answer has a warning, and its disk is not listed.
    let expected = [[9, 0, 0], [9, 0, 0], [0, 9, 0], [0, 7, 1]];
    assert_eq!(
        Vec::from_iter(verdicts.iter().map(counts)),
        expected,
        "{verdicts:#?}"
    );
    Ok(())
}

#[test]
#[ignore = "needs Prometheus"]
fn an_alert_counts_by_its_state_and_the_severity_of_the_user() -> Result<()> {
    let labels = format!(r#"{TARGET},alertname="ZfsDataErrors",pool="tank""#);
    let state = |word| {
        format!(
            r#"gjallarhorn:alert:state{{{labels},severity="critical",alert_id="a",alert_state="{word}"}}"#
        )
    };
    let fires = |severity| {
        format!(r#"ALERTS{{{labels},rules="gjallarhorn",alertstate="firing",{severity}}}"#)
    };
    let set_to = |word| fires(format!(r#"severity="{word}",default_severity="critical""#));
    let critical = fires(r#"severity="critical""#.to_owned());
    let (cases, expected): (Vec<_>, Vec<_>) = [
        (vec![state("fault")], "warning"),
        (vec![state("fault"), critical.clone()], "critical"),
        (vec![state("no_data"), critical], "unknown"),
        (vec![state("healthy")], "healthy"),
        (vec![state("fault"), set_to("warning")], "warning"),
        (vec![state("fault"), set_to("info")], "healthy"),
    ]
    .into_iter()
    .map(|(series, verdict)| (with_watchdog(series), verdict))
    .unzip();

    let verdicts = verdicts(&cases)?;
    assert_eq!(
        Vec::from_iter(verdicts.iter().map(|all| &all["pool"])),
        expected
    );
    Ok(())
}

/// The series of a rule's alert, and the kinds of thing on which a person looks for it.
fn alert_and_kinds(rule: &Value) -> Result<(String, Vec<&'static str>)> {
    let name = rule["name"].as_str().context("a name")?;
    let names = rule["labels"].as_array().context("the labels")?;
    // The table lists the labels of the texts, and those of a backup need not name its host.
    let lists = |label: &str| names.iter().any(|one| one == label);
    let is_of_backup = name.starts_with("Backup") && lists("target");
    let has = |label: &str| lists(label) || (is_of_backup && label == "instance");
    let begins = |words: &[&str]| words.iter().any(|word| name.starts_with(word));

    let (target, of_target) = match () {
        () if begins(&["Backup"]) => ("photos", "backup"),
        () if has("instance") => ("discord", "host"),
        () => ("wiki", "website"),
    };
    let of_data = if has("data") { "dataset" } else { "fan" };
    let values = [
        ("instance", "odin"),
        ("node", "odin"),
        ("pool", "tank"),
        ("cluster", "home"),
        ("ups", "rack"),
        ("target", target),
        ("type", of_data),
    ];
    let mut series =
        format!(r#"ALERTS{{alertname="{name}",alertstate="firing",severity="critical""#);
    for (label, value) in values.into_iter().filter(|(label, _)| has(label)) {
        write!(series, r#",{label}="{value}""#)?;
    }

    let kinds = match () {
        () if has("ups") => vec!["ups"],
        () if begins(&["Gateway", "Internet", "Dns"]) => vec!["network"],
        () if has("cluster") && has("node") => vec!["cluster", "host"],
        () if has("cluster") => vec!["cluster"],
        () if has("data") && has("type") => vec!["coverage"],
        () if has("pool") => vec!["pool"],
        () if has("target") => vec![of_target],
        () if has("instance") => vec!["host"],
        () => Vec::new(),
    };
    Ok((series + "}", kinds))
}

#[test]
#[ignore = "needs Prometheus"]
fn each_alert_gives_its_verdict_to_its_subject_and_to_no_other() -> Result<()> {
    let table = yaml("rules/table.yaml")?;
    let rules = table.as_array().context("the rules")?;
    let rules = rules.iter().filter(|rule| rule["name"] != "Watchdog");
    let alerts = rules.map(alert_and_kinds).collect::<Result<Vec<_>>>()?;
    let cases = alerts
        .iter()
        .map(|(series, _)| with_watchdog([series.clone()]));

    let mut wrong = Vec::new();
    for ((series, kinds), mut found) in alerts.iter().zip(verdicts(&Vec::from_iter(cases))?) {
        found.retain(|_, verdict| verdict != "healthy");
        if !found.keys().eq(kinds) || found.values().any(|verdict| verdict != "critical") {
            wrong.push(format!("{series}: {found:?}"));
        }
    }
    assert!(alerts.len() > 150 && wrong.is_empty(), "{wrong:#?}");
    Ok(())
}

#[test]
#[ignore = "needs Prometheus"]
fn a_backup_that_is_not_there_is_not_known_unless_its_pool_is_removable() -> Result<()> {
    let absent = |further: &[&str]| {
        let lines = [
            r#"gjallarhorn_source_state{role="backup",source="a",item="photos",state="absent"}"#,
            r#"backup_data_copy_timestamp_seconds{data="tank/photos",target="photos"}"#,
            r#"gjallarhorn_source_up{role="zfs",source="pool_stats"}"#,
        ];
        with_page(&[&lines, further].concat())
    };
    let cases = [
        absent(&[]),
        absent(&[r#"backup_target_info{target="photos",kind="zfs",location="tank/copy"}"#]),
        absent(&[r#"backup_target_info{target="photos",kind="zfs",location="usb/copy"}"#]),
    ];
    let away = "backup unknown: not there, coverage unknown: a backup is not there";
    assert_eq!(troubles(&cases)?, [away, away, ""]);
    Ok(())
}

#[test]
#[ignore = "needs Prometheus"]
fn a_member_that_no_exporter_reaches_is_not_healthy() -> Result<()> {
    let down = r#"quorum_peer_up{cluster="home",node="odin"} 0"#;
    let reached = r#"quorum_peer_up{cluster="home",node="odin",by="another"} 1"#;
    assert_eq!(
        troubles(&[with_page(&[down]), with_page(&[down, reached])])?,
        [
            "cluster warning: member down, host warning: member down",
            ""
        ]
    );
    Ok(())
}

/// After a restart, Prometheus does not mark the series that the next scrape lacks.
#[test]
#[ignore = "needs Prometheus"]
fn only_the_latest_scrape_counts() -> Result<()> {
    let aged = |age: u8| {
        let lines = [
            r#"backup_data_state{data="tank/photos",state="dropped"}"#,
            r#"zfs_pool_available_bytes{pool="usb"}"#,
            r#"zfs_pool_usable_bytes{pool="usb"}"#,
            r#"zfs_pool_redundancy_remaining{pool="usb"}"#,
            r#"zfs_disk_info{pool="usb",vdev="a",serial="B"}"#,
            r#"zfs_vdev_info{pool="usb",vdev="a",disk="a"}"#,
        ];
        let lines = lines.map(|line| format!("{line} 1 {age}"));
        with_page(&lines.each_ref().map(String::as_str))
    };
    let cases = [aged(0), aged(60)];
    let now = "coverage warning: data without a copy, disk unknown: no data";
    assert_eq!(troubles(&cases)?, [now, ""]);

    let (_prometheus, moments) = stored(&cases)?;
    let is_old = |row: &BTreeMap<_, _>| row.values().any(|one| one == "usb" || one == "dropped");
    for (moment, expected) in moments.into_iter().zip([6, 0]) {
        let mut rows = on_the_wall(moment)?;
        rows.retain(is_old);
        assert_eq!(rows.len(), expected, "{rows:#?}");
    }
    Ok(())
}

/// The labels of all that the wall asks for.
fn on_the_wall(moment: Moment) -> Result<Vec<BTreeMap<String, String>>> {
    let mut rows = Vec::new();
    for query in gjallarhorn_pages::wall::tiles::queries() {
        rows.extend(moment.ask(&query)?.into_iter().map(|(row, _)| row));
    }
    Ok(rows)
}

#[test]
#[ignore = "needs Prometheus"]
fn the_wall_remembers_the_disks_of_a_host_only_while_that_is_down() -> Result<()> {
    let (_, page) = with_page(&[r#"zfs_disk_info{pool="tank",vdev="a",serial="B"} 1 400"#]);
    let (_prometheus, moments) = stored(&[(1, page.clone()), (0, page)])?;
    for (moment, expected) in moments.into_iter().zip([0, 1]) {
        let mut rows = on_the_wall(moment)?;
        rows.retain(|row| row.get("serial").is_some_and(|serial| serial == "B"));
        assert_eq!(rows.len(), expected, "{rows:#?}");
    }
    Ok(())
}

/// Its alert is a warning. The pool is critical when it can lose no more.
#[test]
#[ignore = "needs Prometheus"]
fn a_failing_or_lost_disk_is_no_worse_than_its_alert() -> Result<()> {
    let lost = [
        r#"zfs_disk_info{pool="tank",vdev="a",serial="B"}"#,
        r#"zfs_vdev_state{pool="tank",vdev="a",state="removed"}"#,
    ];
    let cases = [
        with_page(&[r#"smart_disk_failing{serial="A"}"#]),
        with_page(&lost),
    ];
    let expected = [
        "disk warning: failing, host warning: disk fault",
        "disk warning: gone, pool warning: disk fault",
    ];
    assert_eq!(troubles(&cases)?, expected);
    Ok(())
}

#[test]
#[ignore = "needs Prometheus"]
fn a_full_disk_is_named_while_its_alert_waits_but_not_if_that_is_an_info() -> Result<()> {
    let waits = r#"gjallarhorn:alert:state{alertname="HostDiskFull",alert_state="fault",severity="critical"}"#;
    let info = r#"ALERTS{alertname="HostDiskFull",alertstate="firing",severity="info",default_severity="critical"}"#;
    let cases = [with_page(&[waits]), with_page(&[waits, info])];
    assert_eq!(troubles(&cases)?, ["host warning: disk full", ""]);
    Ok(())
}

#[test]
#[ignore = "needs Prometheus"]
fn a_thing_with_fresh_data_does_not_say_no_data_for_its_alert() -> Result<()> {
    let open = r#"gjallarhorn:alert:state{alertname="ExporterDown",alert_state="no_data",severity="critical"}"#;
    let fires = r#"ALERTS{alertname="ExporterDown",alertstate="firing",severity="critical"}"#;

    // An alert that has never fired needs no proof of its end.
    let cases = [with_page(&[open, fires]), with_page(&[open])];
    assert_eq!(troubles(&cases)?, ["host unknown: awaits proof", ""]);
    Ok(())
}
