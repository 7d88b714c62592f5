//! Checks the JSON of a dashboard, and the metrics and labels in its queries.
//!
//! Most checks are rules of Grafana's dashboard-linter (`docs/rules` in grafana/dashboard-linter).

use std::cell::LazyCell;

use serde_json::Value;

use super::queries::{self, PanelQuery, list};
use crate::contract::known_metrics::KnownMetrics;

/// The findings of all checks.
#[must_use]
pub fn check(dashboard: &Value, metrics: &KnownMetrics) -> Vec<String> {
    let name = dashboard["uid"]
        .as_str()
        .unwrap_or("a dashboard without a uid");
    let mut findings = page(dashboard);
    findings.extend(list(dashboard, "panels").iter().flat_map(panel));
    let selects = list(&dashboard["templating"], "list")
        .iter()
        .any(|variable| variable["type"] == "query");
    for query in queries::panels(dashboard) {
        if selects && !query.raw.contains("job=~\"$job\"") {
            findings.push(format!(
                "{}: does not use the selected job: {}",
                query.place, query.raw
            ));
        }
        findings.extend(check_query(&query));
        findings.extend(check_names(&query, metrics));
    }
    findings.extend(
        list(dashboard, "panels")
            .iter()
            .flat_map(|panel| columns(panel, metrics)),
    );
    findings.extend(
        queries::variables(dashboard)
            .iter()
            .flat_map(|query| metrics.check(&query.place, &query.expr)),
    );
    findings
        .into_iter()
        .map(|finding| format!("{name}: {finding}"))
        .collect()
}

/// Checks that the dashboard can be imported, and that it has variables for the data source and, if
/// anything can be selected, the host.
fn page(dashboard: &Value) -> Vec<String> {
    let variables = list(&dashboard["templating"], "list");
    let has = |name: &str| variables.iter().any(|variable| variable["name"] == name);
    let wanted: &[&str] = if variables.len() > 1 {
        &["datasource", "job", "instance"]
    } else {
        &["datasource"]
    };
    let mut findings: Vec<String> = wanted
        .iter()
        .filter(|name| !has(name))
        .map(|name| format!("no variable {name}"))
        .collect();
    if !dashboard["id"].is_null() {
        findings.push("has the id of a Grafana instance".to_owned());
    }
    if dashboard["editable"] != Value::Bool(false) {
        findings.push("is editable, but the next import would overwrite the changes".to_owned());
    }
    let static_ = variables
        .iter()
        .filter(|variable| variable["type"] == "query" && variable["refresh"] != 2);
    findings.extend(static_.map(|variable| {
        format!(
            "variable {} is not refreshed with the time range",
            variable["name"]
        )
    }));
    findings
}

/// Checks that a panel has a title, a description, a unit, a query and the selected data source.
fn panel(panel: &Value) -> Vec<String> {
    let title = panel["title"].as_str().unwrap_or_default();
    let mut findings = Vec::new();
    if title.is_empty() {
        findings.push(format!("panel {} has no title", panel["id"]));
    }
    if panel["type"] == "row" {
        return findings;
    }
    if panel["description"]
        .as_str()
        .unwrap_or_default()
        .trim()
        .is_empty()
    {
        findings.push(format!("{title}: no description"));
    }
    if panel["fieldConfig"]["defaults"]["unit"]
        .as_str()
        .unwrap_or_default()
        .is_empty()
    {
        findings.push(format!("{title}: no unit"));
    }
    if list(panel, "targets").is_empty() {
        findings.push(format!("{title}: no query"));
    }
    if panel["datasource"]["uid"] != "${datasource}" {
        findings.push(format!("{title}: not the selected data source"));
    }
    findings
}

/// Checks that a query uses a standard window, and `rate` or `increase` for counters.
fn check_query(query: &PanelQuery) -> Vec<String> {
    let PanelQuery { place, raw, .. } = query;
    let mut findings = Vec::new();
    let fixed = ["rate(", "increase("]
        .iter()
        .flat_map(|call| raw.split(call).skip(1));
    for rest in fixed {
        let window = rest
            .split_once('[')
            .and_then(|(_, rest)| rest.split_once(']'))
            .map_or("", |(window, _)| window);
        // Ten minutes hold a whole number of readings of a source that is read every two.
        if !["$__rate_interval", "$__range", "24h", "10m"].contains(&window) {
            findings.push(format!("{place}: not a standard window, [{window}]"));
        }
    }
    // As in `zpool status`, the errors of a disk count until somebody clears them.
    if raw
        .replace("zfs_vdev_errors_total{", "")
        // This one only shows that a group of rules is loaded.
        .replace("prometheus_rule_evaluation_failures_total{", "")
        .contains("_total{")
        && !raw.contains("rate(")
        && !raw.contains("increase(")
        && !place.contains("since start")
    {
        findings.push(format!(
            "{place}: a counter without rate or increase: {raw}"
        ));
    }
    findings
}

/// Checks the metrics, labels and values in a query, and the labels in its legend.
fn check_names(query: &PanelQuery, metrics: &KnownMetrics) -> Vec<String> {
    let mut findings = metrics.check(&query.place, &query.expr);
    let known = LazyCell::new(|| metrics.alert_labels(&query.expr));
    let labels = query
        .legend
        .split("{{")
        .skip(1)
        .filter_map(|rest| rest.split("}}").next());
    let unknown = labels.filter(|label| !known.iter().any(|one| one == label));
    findings.extend(unknown.map(|label| {
        format!(
            "{}: no series has a label `{label}` for its legend",
            query.place
        )
    }));
    findings
}

/// Checks that every column of a table is a label of the result, or the value of a query.
fn columns(panel: &Value, metrics: &KnownMetrics) -> Vec<String> {
    let wanted = list(panel, "transformations").into_iter().flat_map(|one| {
        let matrix = ["rowField", "columnField"].map(|field| one["options"][field].clone());
        list(&one["options"]["include"], "names")
            .into_iter()
            .chain(matrix)
    });
    let wanted: Vec<String> = wanted
        .filter_map(|name| name.as_str().map(str::to_owned))
        .collect();
    if wanted.is_empty() {
        return Vec::new();
    }
    let queries = queries::in_panel(panel);
    let values = ('A'..='Z')
        .zip(&queries)
        .map(|(letter, _)| match queries.len() {
            1 => "Value".to_owned(),
            _ => format!("Value #{letter}"),
        });
    let known: Vec<String> = queries
        .iter()
        .flat_map(|query| metrics.alert_labels(&query.expr))
        .chain(values)
        .collect();
    let unknown = wanted.into_iter().filter(|name| !known.contains(name));
    unknown
        .map(|name| format!("{}: no result has `{name}` for its column", panel["title"]))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn good() -> Value {
        let variable = |name: &str| json!({"name": name, "type": "query", "refresh": 2, "definition": format!("label_values(up, {name})")});
        json!({
            "uid": "d", "id": null, "editable": false,
            "templating": {"list": [{"name": "datasource"}, variable("job"), variable("instance")]},
            "panels": [{"id": 1, "type": "stat", "title": "Up", "description": "d", "fieldConfig": {"defaults": {"unit": "none"}},
                "datasource": {"uid": "${datasource}"},
                "targets": [{"expr": "up{job=~\"$job\",instance=~\"$instance\"}", "legendFormat": "{{instance}}"}]}],
        })
    }

    fn findings(dashboard: &Value) -> String {
        let foreign = "families: [{name: up, from: prometheus, version: 1.0.0, labels: {job: any, instance: any}},
            {name: a_total, from: prometheus, version: 1.0.0, labels: {job: any, instance: any}}]";
        check(
            dashboard,
            &KnownMetrics::default().with_foreign(foreign).unwrap(),
        )
        .join("\n")
    }

    #[test]
    fn a_good_dashboard_has_no_findings() {
        assert_eq!(findings(&good()), "");
    }

    #[test]
    fn each_mistake_is_found() {
        let target = "/panels/0/targets/0/expr";
        for (place, value, finding) in [
            ("/id", json!(7), "id of a Grafana"),
            ("/editable", json!(true), "editable"),
            (
                "/templating/list/0/name",
                json!("ds"),
                "no variable datasource",
            ),
            ("/templating/list/2/refresh", json!(1), "not refreshed"),
            (
                "/templating/list/2/definition",
                json!("label_values(up, hots)"),
                "label `hots`",
            ),
            ("/panels/0/title", json!(""), "no title"),
            ("/panels/0/description", json!(" "), "no description"),
            ("/panels/0/fieldConfig/defaults/unit", json!(""), "no unit"),
            (
                "/panels/0/datasource/uid",
                json!("P1"),
                "selected data source",
            ),
            ("/panels/0/targets", json!([]), "no query"),
            (
                "/panels/0/targets/0/legendFormat",
                json!("{{hots}}"),
                "label `hots`",
            ),
            (
                "/panels/0/transformations",
                json!([{"options": {"include": {"names": ["instance", "hots"]}}}]),
                "`hots` for its column",
            ),
            (
                "/panels/0/transformations",
                json!([{"options": {"rowField": "Value", "columnField": "hots"}}]),
                "`hots` for its column",
            ),
            (target, json!("up{instance=~\"$instance\"}"), "selected job"),
            (target, json!("upp{job=~\"$job\"}"), "unknown metric"),
            (target, json!("up{job=~\"$job\"} +"), "not PromQL"),
            (
                target,
                json!("rate(a_total{job=~\"$job\"}[5m])"),
                "standard window",
            ),
            (target, json!("a_total{job=~\"$job\"}"), "counter without"),
        ] {
            let mut changed = good();
            match changed.pointer_mut(place) {
                Some(old) => *old = value,
                None => changed["panels"][0]["transformations"] = value,
            }
            assert!(
                findings(&changed).contains(finding),
                "{place}: {}",
                findings(&changed)
            );
        }
    }
}
