//! What the tiles and tables of a dashboard show, as text with colours, for the answers of a
//! Prometheus.
//!
//! It follows Grafana in joining results, and in applying overrides, mappings and thresholds.
//! Numbers are shown without their unit.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::http;
use serde_json::Value;

use super::colours::GREY;
use super::queries::{self, list, text};

/// The labels of a series, or the cells of a row.
type Row = BTreeMap<String, String>;

/// A Prometheus at one moment.
#[derive(Clone, Copy, Debug)]
pub struct Moment {
    /// Its port on loopback.
    pub port: u16,
    /// Unix time.
    pub time: u64,
}

impl Moment {
    /// The labels and the value of each series that a query finds.
    ///
    /// # Errors
    /// When Prometheus does not answer, or refuses the query.
    pub fn ask(self, query: &str) -> Result<Vec<(Row, String)>> {
        let escaped: String = query.bytes().map(|byte| format!("%{byte:02X}")).collect();
        let url = format!(
            "http://127.0.0.1:{}/api/v1/query?time={}",
            self.port, self.time
        );
        let form = [("Content-Type", "application/x-www-form-urlencoded")];
        let answer: Value = serde_json::from_slice(
            &http::send("POST", &url, &form, format!("query={escaped}").as_bytes())?.body,
        )?;
        ensure!(
            answer["status"] == "success",
            "Prometheus refused {query}: {answer}"
        );
        let series = |one: &Value| {
            let value = one["value"][1].as_str().context("a series has a value")?;
            Ok((
                serde_json::from_value(one["metric"].clone())?,
                value.to_owned(),
            ))
        };
        list(&answer["data"], "result").iter().map(series).collect()
    }

    /// Whether a query finds a number. NaN only stands for a missing one, and so does 0.5 in a
    /// query that fills in this code.
    ///
    /// # Errors
    /// As [`Moment::ask`].
    pub fn has_number(self, query: &str) -> Result<bool> {
        let has_code = query.contains(") 0.5 * group by ");
        let is_missing = |value: &str| value == "NaN" || (has_code && value == "0.5");
        Ok(self.ask(query)?.iter().any(|(_, value)| !is_missing(value)))
    }

    /// A line for each tile and row of a dashboard, such as
    /// `Pools: DEGRADED <orange> | odin | tank`.
    ///
    /// # Errors
    /// As [`Moment::ask`].
    pub fn read(self, dashboard: &Value) -> Result<Vec<String>> {
        let mut all = Vec::new();
        for panel in list(dashboard, "panels") {
            let mut lines = match panel["type"].as_str() {
                Some("stat") => self.tiles(&panel)?,
                Some("table") => self.table(&panel)?,
                _ => continue,
            };
            if lines.is_empty() {
                let settings = &panel["fieldConfig"]["defaults"];
                lines.push(if panel["type"] == "table" {
                    text(settings, "noValue")
                } else {
                    shown(settings, None)
                });
            }
            // A browser shows several spaces as one.
            let words = |line: &String| line.split_whitespace().collect::<Vec<_>>().join(" ");
            all.extend(
                lines
                    .iter()
                    .map(|line| format!("{}: {}", text(&panel, "title"), words(line))),
            );
        }
        Ok(all)
    }

    fn tiles(self, panel: &Value) -> Result<Vec<String>> {
        let mut lines = Vec::new();
        for (letter, query) in ('A'..='Z').zip(queries::in_panel(panel)) {
            for (labels, value) in self.ask(&query.expr)? {
                let name = legend(&query.legend, &labels);
                lines.push(format!(
                    "{name} {}",
                    shown(&settings(panel, &letter.to_string()), Some(&value))
                ));
            }
        }
        Ok(lines)
    }

    fn table(self, panel: &Value) -> Result<Vec<String>> {
        let rows = self.joined(panel)?;
        let last = list(panel, "transformations").pop().unwrap_or_default();
        let options = &last["options"];
        if last["id"] == "groupingToMatrix" {
            let cell = |row: &Row| {
                let [down, across] = ["rowField", "columnField"]
                    .map(|field| row.get(&text(options, field)).cloned());
                let value = shown(&settings(panel, ""), row.get("Value"));
                format!(
                    "{} | {} | {value}",
                    down.unwrap_or_default(),
                    across.unwrap_or_default()
                )
            };
            return Ok(rows.iter().map(cell).collect());
        }
        let order: BTreeMap<String, usize> =
            serde_json::from_value(options["indexByName"].clone())?;
        let mut columns: Vec<&String> = order
            .keys()
            .filter(|name| rows.iter().any(|row| row.contains_key(*name)))
            .collect();
        columns.sort_by_key(|name| order[*name]);
        let cell = |row: &Row, name: &String| {
            shown(
                &settings(panel, &text(&options["renameByName"], name)),
                row.get(name),
            )
        };
        Ok(rows
            .iter()
            .map(|row| {
                columns
                    .iter()
                    .map(|name| cell(row, name))
                    .collect::<Vec<_>>()
                    .join(" | ")
            })
            .collect())
    }

    /// The results of all queries; series are in one row if none of their labels differ.
    fn joined(self, panel: &Value) -> Result<Vec<Row>> {
        let queries = queries::in_panel(panel);
        let mut rows: Vec<Row> = Vec::new();
        for (letter, query) in ('A'..='Z').zip(&queries) {
            let name = if queries.len() > 1 {
                format!("Value #{letter}")
            } else {
                "Value".to_owned()
            };
            let answer = self.ask(&query.expr)?;
            let empty: Row = answer
                .iter()
                .flat_map(|(labels, _)| labels.keys())
                .map(|label| (label.clone(), String::new()))
                .collect();
            for (labels, value) in answer {
                let mut series: Row = empty.clone().into_iter().chain(labels).collect();
                let agrees = |row: &Row| {
                    series
                        .iter()
                        .all(|(label, own)| row.get(label).is_none_or(|other| other == own))
                };
                let found = rows
                    .iter_mut()
                    .find(|row| !row.contains_key(&name) && agrees(row));
                series.insert(name.clone(), value);
                match found {
                    Some(row) => row.extend(series),
                    None => rows.push(series),
                }
            }
        }
        Ok(rows)
    }
}

fn legend(format: &str, labels: &Row) -> String {
    let part = |part: &str| match part.split_once("}}") {
        Some((label, rest)) => format!("{}{rest}", labels.get(label).map_or("", String::as_str)),
        None => part.to_owned(),
    };
    format
        .split("{{")
        .map(part)
        .collect::<String>()
        .trim()
        .to_owned()
}

/// The settings of the field with this name, or of the tiles of the query with this letter. Those
/// of a table's cells have keys like `custom.width`.
pub(super) fn settings(panel: &Value, name: &str) -> Value {
    let mut settings = panel["fieldConfig"]["defaults"].clone();
    for (key, value) in settings["custom"].as_object().cloned().unwrap_or_default() {
        settings[format!("custom.{key}")] = value;
    }
    let own = list(&panel["fieldConfig"], "overrides")
        .into_iter()
        .filter(|one| one["matcher"]["options"] == name);
    for property in own.flat_map(|one| list(&one, "properties")) {
        settings[text(&property, "id")] = property["value"].clone();
    }
    settings
}

/// The text of a value, and its colour if it has one. Without a mapping, a text or a missing value
/// has the lowest colour.
fn shown(settings: &Value, value: Option<&String>) -> String {
    let special = if value.is_some() { "nan" } else { "null" };
    let value = value.filter(|value| !["NaN", ""].contains(&value.as_str()));
    let number = value.and_then(|value| value.parse::<f64>().ok());
    let mapped = list(settings, "mappings")
        .into_iter()
        .find_map(|mapping| match value {
            Some(value) if mapping["type"] == "value" => mapping["options"].get(value).cloned(),
            None if text(&mapping["options"], "match").contains(special) => {
                Some(mapping["options"]["result"].clone())
            }
            _ => None,
        });
    let (words, colour) = match mapped {
        Some(result) => (text(&result, "text"), text(&result, "color")),
        None => {
            let reached =
                |step: &Value| step["value"].is_null() || number >= step["value"].as_f64();
            let step = list(&settings["thresholds"], "steps")
                .into_iter()
                .rfind(reached)
                .unwrap_or_default();
            let rounded = number.map(|number| ((number * 100.0).round() / 100.0).to_string());
            (
                rounded
                    .or(value.cloned())
                    .unwrap_or_else(|| text(settings, "noValue")),
                text(&step, "color"),
            )
        }
    };
    match colour.as_str() {
        "text" => words,
        GREY => format!("{words} <grey>"),
        _ => format!("{words} <{colour}>"),
    }
}
