//! The columns of a table or matrix: which there are, how wide, and in which colours.

use serde_json::{Map, Value, json};

use super::colours::{self, NO_DATA, UNKNOWN};
use super::missing;
use super::source::{Column, Kind, PAGE, Panel};

/// The characters of a label that fit, unless its column says otherwise.
const LABEL: usize = 7;
/// The characters of a number with its unit, such as `4.29 weeks`.
const NUMBER: usize = 10;
/// The characters from which a text is long.
const LONG: usize = 20;
/// In a table with more columns, numbers leave the room to the labels.
const FEW: usize = 6;
/// The same for a table that is as wide as the page.
const FEW_ON_A_PAGE: usize = 9;

/// The pixels for a text in a cell. Without a width, Grafana gives every column at least 150.
fn pixels(characters: usize) -> usize {
    characters * 15 / 2 + 20
}

/// How a cell shows its colour: `displayMode` for Grafana 9.3, and `cellOptions` for later
/// versions.
fn cell(background: bool) -> (&'static str, Value) {
    if background {
        (
            "color-background-solid",
            json!({"type": "color-background", "mode": "basic"}),
        )
    } else {
        ("color-text", json!({"type": "color-text"}))
    }
}

fn cell_properties(background: bool) -> [(&'static str, Value); 2] {
    let (mode, options) = cell(background);
    [
        ("custom.displayMode", json!(mode)),
        ("custom.cellOptions", options),
    ]
}

/// The settings of all columns.
pub(super) fn custom(panel: &Panel) -> Value {
    let (mode, options) = cell(panel.kind == Kind::Matrix);
    json!({"align": "left", "cellOptions": options, "displayMode": mode, "minWidth": pixels(LABEL)})
}

/// The settings of each column.
pub(super) fn overrides(panel: &Panel) -> Vec<Value> {
    let names = panel
        .matrix
        .iter()
        .map(|(down, across)| row_names(down, across));
    names
        .chain(
            panel
                .columns
                .iter()
                .map(|column| column_override(panel, column)),
        )
        .collect()
}

/// The first column of a matrix, which Grafana calls `down\across`.
fn row_names(down: &str, across: &str) -> Value {
    let mut properties = vec![
        ("mappings", colours::of_texts(&[].into())),
        (
            "custom.minWidth",
            json!(pixels(if down == "instance" { LABEL } else { 16 })),
        ),
    ];
    properties.extend(cell_properties(false));
    properties.push((
        "displayName",
        json!(if down == "instance" { "host" } else { down }),
    ));
    field_override(&format!("{down}\\{across}"), properties)
}

/// Width, unit, texts and colours of one column, which Grafana finds by its heading.
fn column_override(panel: &Panel, column: &Column) -> Value {
    let mut words = column.words.clone();
    if panel.list.as_ref() == Some(&column.of) {
        words
            .entry("none".to_owned())
            .or_insert_with(|| "none green".to_owned());
        words.insert(NO_DATA.to_owned(), format!("{NO_DATA} {}", colours::GREY));
    }
    if missing::states(panel).is_some_and(|states| states.of == column.of) {
        words.insert(UNKNOWN.to_owned(), format!("{NO_DATA} {}", colours::GREY));
    }
    // The rows "none" and "no data" of a list have no numbers.
    let absent = if panel.list.is_some() { "-" } else { NO_DATA };
    let mut properties = vec![width(panel, column)];
    match column.query() {
        Some(_) => properties.push(("mappings", colours::of_numbers(&words, absent))),
        // An empty label is no missing value.
        None => properties.extend([
            ("mappings", colours::of_texts(&words)),
            ("noValue", json!("-")),
        ]),
    }
    properties.extend(column.unit.as_ref().map(|unit| ("unit", json!(unit))));
    if !column.steps.is_empty() {
        properties.push(("thresholds", colours::thresholds(&column.steps)));
    }
    if column.runbooks {
        // The command `dashboards` and the chart fill this in, if they know where the runbooks are.
        properties.push(("links", json!([])));
    } else if !column.steps.is_empty()
        || words.values().any(|word| colours::split(word).1 != "text")
    {
        properties.extend(cell_properties(true));
    }
    field_override(&column.heading, properties)
}

/// Grafana gives equal parts of the room to the columns that have only a least width. The verdict
/// needs no more than it has, and a long text would push the others out of the panel.
fn width(panel: &Panel, column: &Column) -> (&'static str, Value) {
    let words = column
        .words
        .values()
        .filter(|_| !column.runbooks)
        .map(|word| colours::split(word).0.chars().count());
    let number = column
        .unit
        .as_deref()
        .filter(|unit| !["percentunit", "celsius", "volt"].contains(unit))
        .map(|_| NUMBER);
    let longest = words
        .chain(number)
        .chain(column.fits)
        .fold(column.heading.chars().count().max(LABEL), usize::max);
    let is_coloured = !column.steps.is_empty() || !column.words.is_empty();
    let is_verdict = is_coloured
        && panel
            .columns
            .first()
            .is_some_and(|first| first.of == column.of);
    let (room, _) = panel.size();
    let is_crowded = panel.columns.len() > if room < PAGE { FEW } else { FEW_ON_A_PAGE };
    let is_fixed = is_verdict || longest > LONG || (column.query().is_some() && is_crowded);
    (
        if is_fixed {
            "custom.width"
        } else {
            "custom.minWidth"
        },
        json!(pixels(longest)),
    )
}

/// How Grafana makes one table of the results.
pub(super) fn transformations(panel: &Panel) -> Vec<Value> {
    match panel.kind {
        Kind::Matrix => panel
            .matrix
            .iter()
            .map(|(down, across)| matrix(down, across))
            .collect(),
        Kind::Table => {
            let join = (panel.ask.len() > 1).then(|| json!({"id": "merge", "options": {}}));
            join.into_iter().chain(select_columns(panel)).collect()
        }
        Kind::Stat | Kind::Lines | Kind::Timeline => Vec::new(),
    }
}

fn matrix(down: &str, across: &str) -> Value {
    json!({"id": "groupingToMatrix", "options": {"columnField": across, "rowField": down, "valueField": "Value"}})
}

/// Selects, orders and renames the columns of a table.
fn select_columns(panel: &Panel) -> [Value; 2] {
    let name = |column: &Column| match column.query() {
        Some(_) if panel.ask.len() > 1 => format!("Value #{}", column.of),
        Some(_) => "Value".to_owned(),
        None => column.of.clone(),
    };
    let names: Vec<String> = panel.columns.iter().map(name).collect();
    let order: Map<String, Value> = names
        .iter()
        .enumerate()
        .map(|(at, name)| (name.clone(), json!(at)))
        .collect();
    let pairs = names.iter().zip(&panel.columns);
    let headings: Map<String, Value> = pairs
        .map(|(name, column)| (name.clone(), json!(column.heading)))
        .collect();
    [
        json!({"id": "filterFieldsByName", "options": {"include": {"names": names}}}),
        json!({"id": "organize", "options": {"excludeByName": {}, "indexByName": order, "renameByName": headings}}),
    ]
}

/// Settings for the field with this name.
pub(super) fn field_override(name: &str, properties: Vec<(&str, Value)>) -> Value {
    let properties: Vec<Value> = properties
        .into_iter()
        .map(|(id, value)| json!({"id": id, "value": value}))
        .collect();
    json!({"matcher": {"id": "byName", "options": name}, "properties": properties})
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_letter_is_the_value_of_its_query() {
        let text = "{kind: table, title: t, about: a, ask: [{expr: a}, {expr: b}], columns: [{of: node, as: Node}, {of: B, as: Up}]}";
        let panel: Panel = yaml_serde::from_str(text).unwrap();
        let names = &select_columns(&panel)[1]["options"]["renameByName"];
        assert_eq!(names, &json!({"node": "Node", "Value #B": "Up"}));
    }
}
