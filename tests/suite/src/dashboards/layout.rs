//! Checks that the JSON of a dashboard can be read: on a phone, without scrolling sideways, and in
//! old and new versions of Grafana.

use serde_json::Value;

use super::queries::{list, text};
use super::reading::settings;

/// The pixels for a table on a phone that is 390 wide.
const PHONE: u64 = 342;
/// The pixels of one of the 24 columns in a window that is 1500 wide, and those that a panel needs
/// for its border.
const COLUMN: u64 = 61;
const BORDER: u64 = 24;
/// The verdict and two names.
const FIRST_COLUMNS: usize = 3;
/// The least width of a column without a setting.
const DEFAULT_WIDTH: u64 = 150;

/// The findings about all panels.
#[must_use]
pub fn check(dashboard: &Value) -> Vec<String> {
    let findings = |panel: &Value| {
        let place = format!("{}: {}", text(dashboard, "uid"), text(panel, "title"));
        let found = match panel["type"].as_str() {
            Some("table") => table(panel),
            Some("state-timeline")
                if panel["fieldConfig"]["defaults"]["color"]["mode"] != "fixed" =>
            {
                vec!["thresholds replace the states".to_owned()]
            }
            _ => Vec::new(),
        };
        found
            .into_iter()
            .map(move |finding| format!("{place}: {finding}"))
    };
    list(dashboard, "panels")
        .iter()
        .flat_map(findings)
        .collect()
}

fn table(panel: &Value) -> Vec<String> {
    let options = list(panel, "transformations").pop().unwrap_or_default()["options"].clone();
    let mut names: Vec<_> = options["indexByName"]
        .as_object()
        .into_iter()
        .flatten()
        .collect();
    names.sort_by_key(|(_, index)| index.as_u64());
    let columns: Vec<Value> = names
        .iter()
        .map(|(name, _)| settings(panel, &text(&options["renameByName"], name)))
        .collect();
    let coloured = |column: &Value| column["custom.cellOptions"]["type"] == "color-background";
    let in_old = |column: &Value| column["custom.displayMode"] == "color-background-solid";
    let is_bar = |column: &Value| column["custom.cellOptions"]["type"] == "gauge";
    let is_old_bar = |column: &Value| column["custom.displayMode"] == "basic";
    // Without limits, Grafana draws the largest value of a table as a full bar.
    let is_plain_share = |column: &Value| {
        column["min"] == 0 && column["max"] == 1 && column["color"]["mode"] == "fixed"
    };
    let is_scaled = |column: &Value| {
        let unit = column["unit"].as_str();
        unit.is_some_and(|unit| unit != "none")
    };
    let room = panel["gridPos"]["w"].as_u64().unwrap_or_default() * COLUMN - BORDER;
    let (phone, desktop) = (
        widths(&columns, PHONE)
            .iter()
            .take(FIRST_COLUMNS)
            .sum::<u64>(),
        widths(&columns, room).iter().sum::<u64>(),
    );
    let findings = [
        (
            columns.iter().any(coloured) && !columns.first().is_some_and(coloured),
            "the verdict is not first".to_owned(),
        ),
        (
            columns
                .iter()
                .any(|column| coloured(column) != in_old(column)),
            "no colours in Grafana 9.3".to_owned(),
        ),
        (
            columns
                .iter()
                .any(|column| is_bar(column) != is_old_bar(column)),
            "no bar in Grafana 9.3".to_owned(),
        ),
        (
            columns
                .iter()
                .any(|column| is_bar(column) && !is_plain_share(column)),
            "a bar is no share in one colour".to_owned(),
        ),
        (
            columns
                .iter()
                .any(|column| is_scaled(column) && column["decimals"].is_null()),
            "a number is not rounded".to_owned(),
        ),
        (
            columns
                .iter()
                .any(|column| column["mappings"].to_string().contains('`')),
            "a cell has a backtick".to_owned(),
        ),
        (
            phone > PHONE,
            format!("the first columns need {phone} of {PHONE} pixels on a phone"),
        ),
        (
            desktop > room,
            format!("the columns need {desktop} of {room} pixels"),
        ),
    ];
    findings
        .into_iter()
        .filter_map(|(found, finding)| found.then_some(finding))
        .collect()
}

/// Columns without a width get equal parts of the room that is left, but no less than their
/// minimum.
fn widths(columns: &[Value], room: u64) -> Vec<u64> {
    let fixed = |column: &Value| column["custom.width"].as_u64();
    let others = columns
        .iter()
        .filter(|column| fixed(column).is_none())
        .count()
        .max(1) as u64;
    let part = room.saturating_sub(columns.iter().filter_map(fixed).sum()) / others;
    let least = |column: &Value| column["custom.minWidth"].as_u64().unwrap_or(DEFAULT_WIDTH);
    columns
        .iter()
        .map(|column| fixed(column).unwrap_or_else(|| part.max(least(column))))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn each_mistake_is_found() {
        let names = json!({"indexByName": {"a": 0, "b": 1, "c": 2}, "renameByName": {"a": "A", "b": "B", "c": "C"}});
        let colour = json!({"id": "custom.cellOptions", "value": {"type": "color-background"}});
        let raw = json!([{"id": "custom.cellOptions", "value": {"type": "gauge"}}, {"id": "unit", "value": "s"},
            {"id": "mappings", "value": [{"options": {"1": {"text": "`df`"}}}]}]);
        let dashboard = json!({"uid": "d", "panels": [
            {"type": "state-timeline", "title": "L", "fieldConfig": {"defaults": {"color": {"mode": "thresholds"}}}},
            {"type": "table", "title": "T", "gridPos": {"w": 6}, "transformations": [{"options": names}],
                "fieldConfig": {"defaults": {}, "overrides": [{"matcher": {"options": "C"}, "properties": [colour]},
                    {"matcher": {"options": "B"}, "properties": raw}]}},
        ]});
        let expected = [
            "d: L: thresholds replace the states",
            "d: T: the verdict is not first",
            "d: T: no colours in Grafana 9.3",
            "d: T: no bar in Grafana 9.3",
            "d: T: a bar is no share in one colour",
            "d: T: a number is not rounded",
            "d: T: a cell has a backtick",
            "d: T: the first columns need 450 of 342 pixels on a phone",
            "d: T: the columns need 450 of 342 pixels",
        ];
        assert_eq!(check(&dashboard), expected);
    }
}
