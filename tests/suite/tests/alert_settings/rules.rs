//! Every setting of every alert changes its rules, in the same way in the router and in the chart.

use std::cell::Cell;

use anyhow::ensure;
use gjallarhorn_daemon::catalogue::catalogue;
use gjallarhorn_rules::catalogue::{Alert, Number};

use super::*;

/// Names that mean something in regular expressions, PromQL, YAML or templates.
const ODD: [&str; 3] = ["a.b+(c) {{ $x }}", "\"q\" \\d 'ä' `x`", "<<percent>> #: &"];

/// Settings in which each alert that can be set has what `setting` returns.
fn for_all(setting: impl Fn(&Alert) -> Option<Value>) -> Result<String> {
    let alerts = catalogue()?
        .alerts
        .iter()
        .filter(|(_, alert)| alert.fixed.is_none());
    let alerts: BTreeMap<_, _> = alerts
        .filter_map(|(name, alert)| Some((name, setting(alert)?)))
        .collect();
    Ok(format!(
        "other_exporters: all\noptional: [all]\nalerts: {}",
        json!(alerts)
    ))
}

/// Each alert with its number at this position set.
fn numbers(position: usize, value: fn(&Number) -> f64) -> Result<String> {
    for_all(|alert| {
        alert
            .numbers
            .iter()
            .nth(position)
            .map(|(name, number)| json!({name: value(number)}))
    })
}

/// Each alert with exceptions of every kind that it has.
fn exceptions(alert: &Alert) -> Option<Value> {
    let (mut all, mut odin) = (json!({"for": "90s"}), json!({"severity": "info"}));
    if let Some(subject) = &alert.subject {
        let key = format!("{}s", subject.kind);
        all[&key] = json!({ODD[0]: "off", ODD[1]: {"for": "2 days"}});
        odin[&key] = json!({ODD[2]: {"for": 0}});
    }
    if alert.host_label.is_some() {
        all["hosts"] = json!({"Odin.lan": odin, "[::1]:9100": {"enabled": alert.needed.is_some()}});
    }
    Some(all)
}

/// Each alert that names a thing with settings of every kind for those.
fn things(alert: &Alert) -> Option<Value> {
    let thing = alert.thing.as_ref()?;
    let odd = ODD.map(|name| format!("/{name}"));
    let mut own = json!({odd[0].as_str(): "off"});
    let mut of_odin = json!({odd[1].as_str(): "off"});

    let number = alert.numbers.iter().next();
    let value = number.map(|(name, number)| json!({name: number.max}));
    if let Some(value) = value.or(thing.labelled.then(|| json!({"severity": "info"}))) {
        own[&odd[2]] = value.clone();
        if thing.wildcards {
            (own["/<*"], of_odin["/z*"]) = (value, "off".into());
        }
    }
    if thing.count.is_some() {
        (own["$1"], of_odin["b"]) = (8.into(), json!({"count": 9, "for": "1h"}));
    }

    let mut all = json!({thing.key.as_str(): own});
    if alert.host_label.is_some() {
        all["hosts"] = json!({"Odin.lan": {thing.key.as_str(): of_odin}});
    }
    Some(all)
}

/// The expression of the rule that observes an alert, or that fires it.
fn expression(groups: &Groups, name: &str, severity: &str, is_alerting: bool) -> String {
    let is_it = |rule: &&Value| match is_alerting {
        true => rule["alert"] == name,
        false => rule["record"] == "gjallarhorn:check" && rule["labels"]["alertname"] == name,
    };
    let rules = groups
        .values()
        .flatten()
        .filter(is_it)
        .filter(|rule| rule["labels"]["severity"] == severity);
    rules.filter_map(|rule| rule["expr"].as_str()).collect()
}

#[test]
fn each_setting_changes_the_expression_of_its_alert() -> Result<()> {
    let alerts = || {
        catalogue()
            .into_iter()
            .flat_map(|all| &all.alerts)
            .filter(|(_, alert)| alert.fixed.is_none())
    };
    let rules = || {
        alerts().flat_map(|(name, alert)| {
            alert
                .rules
                .iter()
                .map(move |rule| (name, alert, &rule.severity))
        })
    };
    let mut changed = 0;
    for position in 0..alerts()
        .map(|(_, alert)| alert.numbers.len())
        .max()
        .unwrap_or_default()
    {
        let (low, high) = (
            of_router(&numbers(position, |one| one.min)?)?,
            of_router(&numbers(position, |one| one.max)?)?,
        );
        for (name, _, severity) in rules().filter(|(_, alert, _)| alert.numbers.len() > position) {
            // The part before `while` and `healthy`.
            let fault = |groups| {
                let text = expression(groups, name, severity, false);
                let ends = ["# What keeps it firing", "\"alert_id\""];
                let end = ends.iter().filter_map(|end| text.find(end)).min();
                end.map(|end| text[..end].to_owned())
            };
            ensure!(
                fault(&low) != fault(&high),
                "number {position} of {name} does not change its fault"
            );
            changed += 1;
        }
        ensure!(
            !json!(low).to_string().contains("<<"),
            "a placeholder is left"
        );
    }
    ensure!(changed > 45, "only {changed} numbers");
    let late = of_router(&for_all(|_| {
        Some(json!({"for": "77m", "severity": "info"}))
    })?)?;
    let off = of_router(&for_all(|alert| {
        alert.needed.is_none().then(|| json!("off"))
    })?)?;
    for (name, alert, severity) in rules() {
        let wanted = format!("lasted{{alertname=\"{name}\",severity=\"{severity}\"}} >= 4620");
        ensure!(
            expression(&late, name, "info", true).contains(&wanted),
            "{name} has no {wanted}"
        );
        ensure!(
            expression(&off, name, severity, false).is_empty() == alert.needed.is_none(),
            "{name} is observed"
        );
    }
    Ok(())
}

/// A rule without the comments and spaces that the chart leaves out. `gaps::forms` shows that the
/// chart's rules have the same texts.
fn compact(rule: &Value) -> Value {
    let mut rule = rule.clone();
    let expr = rule["expr"].as_str().unwrap_or_default();
    let code = expr.lines().filter(|line| !line.trim().starts_with('#'));
    let code: String = code.collect::<Vec<_>>().join(" ");
    let code = code.replace(r"\\", "BACKSLASH").replace("\\\"", "QUOTE");
    let mut parts: Vec<String> = code.split('"').map(str::to_owned).collect();
    for outside_of_strings in parts.iter_mut().step_by(2) {
        outside_of_strings.retain(|letter| letter != ' ');
    }
    rule["expr"] = parts.join("\"").into();
    let texts = rule.get_mut("annotations").and_then(Value::as_object_mut);
    for (_, text) in texts.into_iter().flatten() {
        let words: String = text
            .as_str()
            .unwrap_or_default()
            .split_whitespace()
            .collect();
        *text = words.replace("{{-", "{{").replace("-}}", "}}").into();
    }
    rule
}

/// The rules of each alert, and the series that the rule for the state ends because their alert is
/// off. The chart has other groups.
fn by_alert(groups: &Groups) -> Groups {
    let mut alerts = Groups::new();
    for rule in groups.values().flatten().map(compact) {
        let expr = rule["expr"].as_str().unwrap_or_default();
        if let Some(name) = rule["alert"]
            .as_str()
            .or(rule["labels"]["alertname"].as_str())
        {
            alerts
                .entry(name.to_owned())
                .or_default()
                .push(rule.clone());
        } else if rule["labels"]["alert_state"] == "removed" {
            alerts.insert(expr.to_owned(), Vec::new());
        } else if let Some((off, _)) = expr
            .strip_prefix("label_replace(0*(")
            .and_then(|rest| rest.split_once(r#")+time(),"alert_state","off""#))
        {
            alerts.extend(
                format!("or{off}")
                    .split("orgjallarhorn:alert:open")
                    .map(|series| (series.to_owned(), Vec::new())),
            );
        }
    }
    alerts
}

/// Returns the rules of the chart.
fn assert_same(helm: &str, settings: &str) -> Result<Groups> {
    let groups = of_chart(helm, settings)?;
    let (router, chart) = (by_alert(&of_router(settings)?), by_alert(&groups));
    assert_eq!(Vec::from_iter(router.keys()), Vec::from_iter(chart.keys()));
    router
        .values()
        .zip(chart.values())
        .for_each(|(router, chart)| assert_eq!(router, chart));
    Ok(groups)
}

#[test]
#[ignore = "needs promtool and Helm"]
fn alerts_fire_in_the_groups_of_the_chart() -> Result<()> {
    let folder = temporary()?;
    let file = folder.path().join("rules.yaml");
    write(&of_chart(&helm()?, TANK_AND_PI)?, &file)?;
    has_tank_and_pi(&[&file])
}

#[test]
#[ignore = "needs promtool and Helm"]
fn promtool_accepts_every_setting_and_the_chart_makes_the_same_rules() -> Result<()> {
    let extremes = |value: fn(&Number) -> f64| {
        for_all(|alert| {
            let numbers: BTreeMap<_, _> = alert
                .numbers
                .iter()
                .map(|(name, number)| (name, value(number)))
                .collect();
            (!numbers.is_empty()).then(|| json!(numbers))
        })
    };
    let off = for_all(|alert| alert.needed.is_none().then_some(Value::Bool(false)))?;

    // All exceptions together are more than the chart takes.
    let (parts, position) = (10, Cell::new(0));
    let exceptions = (0..parts).map(|part| {
        position.set(0);
        for_all(|alert| {
            exceptions(alert).filter(|_| position.replace(position.get() + 1) % parts == part)
        })
    });
    let exceptions = exceptions.collect::<Result<Vec<_>>>()?;

    let (helm, folder) = (helm()?, temporary()?);
    for settings in [
        extremes(|one| one.min)?,
        extremes(|one| one.max)?,
        off,
        for_all(things)?,
    ]
    .into_iter()
    .chain(exceptions)
    {
        let file = folder.path().join("rules.yaml");
        write(&assert_same(&helm, &settings)?, &file)?;
        let said = peer("promtool")
            .args(["check", "rules", "--lint=none"])
            .arg(&file)
            .run(TIMEOUT)?;
        ensure!(said.contains("SUCCESS"), "{said}");
    }
    Ok(())
}

#[test]
#[ignore = "needs Helm"]
fn the_chart_reads_settings_as_the_router_does() -> Result<()> {
    let helm = helm()?;
    let typed = "other_exporters: [hosts, kubernetes, watchers]\nalerts: {PiHot: {hosts: {pi-2: 70 °C}}, PiSupplyLow: 4.70V, VoterLagging: 1000000, NodeSwapOn: Off, \
                 SmartDiskHot: {hard-disk-celsius: '50', for: 1h30m, severity: Critical}, HostUnitFailed: {units: {nvidia: off}}, \
                 WebsiteDown: {websites: {'https://a.lan/': off}}, HostDiskFilling: {mountpoints: {/scratch/: 99%}}, BackupStaleLock: on, AppDown: {for: 1d}}";
    let times = "2 hrs|45 mins|1 wk|Daily|30m1h|1h1h|1,5 h|.5h|1H30M|5M30S|2000ms|0.01y|2\u{a0}h|1 hour, 2 min and 3 secs";
    let hosts = BTreeMap::from_iter(
        times
            .split('|')
            .zip('a'..)
            .map(|(time, host)| (format!("pi-{host}"), json!({"for": time}))),
    );
    let times = format!("alerts: {}", json!({"PiThrottled": {"hosts": hosts}}));
    for settings in ["alerts: {}", TANK_AND_PI, &times] {
        assert_same(&helm, &format!("{settings}\nother_exporters: all"))?;
    }
    assert_same(&helm, typed)?;
    let mistakes = include_str!("../../../../rules/tests/settings-mistakes.txt").lines();
    for (alerts, words) in mistakes
        .filter(|line| !line.starts_with('#'))
        .filter_map(|line| line.split_once(" => "))
    {
        let error = of_chart(&helm, &format!("alerts: {{{alerts}}}"))
            .err()
            .with_context(|| format!("{alerts} is accepted"))?;
        ensure!(format!("{error:#}").contains(words), "{alerts}: {error:#}");
    }
    Ok(())
}
