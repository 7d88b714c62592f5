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

/// The value of `up`, and the series of the rules.
type Case = (u8, Vec<String>);

/// For each case, the worst verdict of each kind.
fn verdicts(cases: &[Case]) -> Result<Vec<BTreeMap<String, String>>> {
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
            writeln!(text, "{series} 1 {time}")?;
        }
    }
    let prometheus = Prometheus::with_history(&text)?;

    let file = yaml("alert-router/pages/src/verdicts/queries.yaml")?;
    let mut all = Vec::new();
    for time in times {
        let moment = Moment {
            port: prometheus.port,
            time,
        };
        let mut verdicts = BTreeMap::new();
        for (kind, judge) in file["kinds"].as_object().context("the kinds")? {
            let query = judge["query"].as_str().context("a query")?;
            if let Some((_, code)) = moment.ask(&format!("max({query})"))?.pop() {
                let verdict = judge["codes"][&code]["verdict"].as_str();
                verdicts.insert(kind.clone(), verdict.context(code)?.to_owned());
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
