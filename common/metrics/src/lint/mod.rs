//! Checks a family table: the naming conventions of Prometheus, the checks of
//! `promtool check metrics`, and some that promtool does not have (percentages, a unit in the name
//! that differs from the table, labels that a scrape sets).

use std::collections::HashSet;
use std::fmt;

use crate::family::{Allowed, Definition, Kind, Label, Unit};

/// A problem of a family.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The family's name.
    pub family: &'static str,
    /// What is wrong, and how to correct it.
    pub text: String,
}

impl fmt::Display for Finding {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}: {}", self.family, self.text)
    }
}

/// The findings for one table; empty if it is valid.
#[must_use]
pub fn table(table: &[&'static Definition]) -> Vec<Finding> {
    tables(&[table])
}

/// The findings for all tables of one page, including names that occur twice.
#[must_use]
pub fn tables(tables: &[&[&'static Definition]]) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut names = HashSet::new();
    for definition in tables.iter().flat_map(|table| table.iter()) {
        let mut texts = Vec::new();
        name(definition, &mut texts);
        help(definition, &mut texts);
        labels(definition, &mut texts);
        if !names.insert(definition.name) {
            texts.push(String::from("the name is declared twice"));
        }
        findings.extend(texts.into_iter().map(|text| Finding {
            family: definition.name,
            text,
        }));
    }
    findings
}

/// Units that are not base units, with the unit to use instead.
const NOT_BASE: &[(&[&str], &str)] = &[
    (
        &["percent", "percentage", "pct"],
        "a ratio from 0 to 1 (`_ratio`)",
    ),
    (
        &[
            "milliseconds",
            "microseconds",
            "nanoseconds",
            "minutes",
            "hours",
            "days",
            "weeks",
            "ms",
            "us",
            "ns",
        ],
        "seconds",
    ),
    (
        &[
            "kilobytes",
            "megabytes",
            "gigabytes",
            "kibibytes",
            "mebibytes",
            "gibibytes",
            "kb",
            "mb",
            "gb",
            "bits",
        ],
        "bytes",
    ),
    (
        &["fahrenheit", "kelvin", "millicelsius", "millidegrees"],
        "celsius",
    ),
    (&["millivolts", "microvolts", "mv"], "volts"),
    (
        &["kilohertz", "megahertz", "gigahertz", "khz", "mhz", "ghz"],
        "hertz",
    ),
    (&["milliamperes", "microamperes", "ma"], "amperes"),
    (&["milliwatts", "microwatts", "kilowatts"], "watts"),
];

/// Suffixes that belong to the parts of a histogram or to OpenMetrics.
const RESERVED: &[&str] = &["_bucket", "_sum", "_count", "_created"];

/// Runs the checks of this file.
fn name(family: &Definition, words: &mut Vec<String>) {
    name_letters(family.name, words);
    total(family, words);
    unit(family, words);
    base_unit(family.name, words);
    suffixes(family, words);
    type_in_name(family.name, words);
}

fn name_letters(name: &str, words: &mut Vec<String>) {
    let starts = name.starts_with(|letter: char| letter.is_ascii_lowercase());
    let all = name
        .chars()
        .all(|letter| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == '_');
    if name.contains(':') {
        words.push(String::from("a colon belongs to recording rules"));
    } else if !starts || !all || name.contains("__") || name.ends_with('_') {
        words.push(String::from(
            "a name is written in lower case: [a-z][a-z0-9_]*, single underscores between words",
        ));
    }
}

fn total(family: &Definition, words: &mut Vec<String>) {
    match (family.kind, family.name.ends_with("_total")) {
        (Kind::Counter, false) => words.push(String::from("a counter's name ends in `_total`")),
        (Kind::Gauge | Kind::Histogram, true) => {
            words.push(format!(
                "`_total` is for counters, this is a {}",
                family.kind.word()
            ));
        }
        _ => {}
    }
}

/// The name ends with the unit of the table (before `_total`) and contains no other unit.
fn unit(family: &Definition, words: &mut Vec<String>) {
    let stem = family.name.strip_suffix("_total").unwrap_or(family.name);
    let last = stem.rsplit('_').next().unwrap_or(stem);
    let named = Unit::NAMED
        .into_iter()
        .find(|unit| unit.word() == last)
        .unwrap_or(Unit::None);
    if named != family.unit {
        words.push(match family.unit {
            Unit::None => format!("the name says {last}, the table says no unit"),
            unit => format!(
                "the unit is {unit:?}, so the name ends in `_{}`",
                unit.word()
            ),
        });
    }
}

fn base_unit(name: &str, words: &mut Vec<String>) {
    for part in name.split('_') {
        if let Some((_, instead)) = NOT_BASE.iter().find(|(units, _)| units.contains(&part)) {
            words.push(format!("`{part}` is no base unit, use {instead}"));
        }
    }
}

fn suffixes(family: &Definition, words: &mut Vec<String>) {
    if let Some(suffix) = RESERVED
        .iter()
        .find(|suffix| family.name.ends_with(**suffix))
    {
        words.push(format!(
            "`{suffix}` is reserved for the parts of a histogram"
        ));
    }
    if family.name.ends_with("_info") && (family.kind != Kind::Gauge || family.labels.is_empty()) {
        words.push(String::from(
            "an `_info` is a gauge of value 1 that says everything in its labels",
        ));
    }
    if family.name.contains("_timestamp")
        && (family.kind != Kind::Gauge || !family.name.ends_with("_timestamp_seconds"))
    {
        words.push(String::from(
            "a point in time is a gauge whose name ends in `_timestamp_seconds`",
        ));
    }
}

fn type_in_name(name: &str, words: &mut Vec<String>) {
    let types = [
        "gauge",
        "counter",
        "histogram",
        "summary",
        "untyped",
        "metric",
    ];
    if let Some(found) = name.split('_').find(|part| types.contains(part)) {
        words.push(format!(
            "the type stands in the TYPE line, not in the name (`{found}`)"
        ));
    }
}

/// Labels that a family may not use, with the reason.
const FORBIDDEN: &[(&str, &str)] = &[
    ("le", "it is the bucket bound of histograms"),
    ("quantile", "it is the quantile of summaries"),
    ("instance", "the scrape sets it"),
    ("job", "the scrape sets it"),
    ("alertname", "alerts set it"),
    ("severity", "alerts set it"),
    ("env", "users set it on their targets"),
    ("environment", "users set it on their targets"),
    ("zone", "users set it on their targets"),
    ("dc", "users set it on their targets"),
    ("owner", "users set it on their targets"),
    ("team", "users set it on their targets"),
];

/// Runs the checks of this file.
fn labels(family: &Definition, words: &mut Vec<String>) {
    let mut seen = HashSet::new();
    for label in family.labels {
        label_letters(label.name, words);
        if let Some((name, reason)) = FORBIDDEN.iter().find(|(name, _)| *name == label.name) {
            words.push(format!("the label `{name}` is not ours: {reason}"));
        }
        if !seen.insert(label.name) {
            words.push(format!("the label `{}` is there twice", label.name));
        }
        values(label, words);
    }
}

fn label_letters(name: &str, words: &mut Vec<String>) {
    let good = name
        .chars()
        .all(|letter| letter.is_ascii_lowercase() || letter == '_');
    if !good || name.starts_with('_') || name.ends_with('_') || name.is_empty() {
        words.push(format!(
            "the label `{name}` is written in lower case: [a-z_]+, no underscore at its ends"
        ));
    }
}

/// The allowed values: at least one, no duplicates, and none empty, because an empty value means
/// that the label is absent.
fn values(label: &Label, words: &mut Vec<String>) {
    let Allowed::OneOf(allowed) = label.allowed else {
        return;
    };
    let mut seen = HashSet::new();
    if allowed.is_empty() || allowed.contains(&"") {
        words.push(format!(
            "the label `{}` allows nothing, or the empty word",
            label.name
        ));
    }
    for word in allowed.iter().filter(|word| !seen.insert(**word)) {
        words.push(format!("the label `{}` allows `{word}` twice", label.name));
    }
}

/// The maximum length in characters: Grafana and Prometheus show the text on one line.
const LONGEST: usize = 240;

/// Runs the checks of this file.
fn help(family: &Definition, words: &mut Vec<String>) {
    let help = family.help;
    if !help.starts_with(|letter: char| letter.is_uppercase() || letter.is_ascii_digit())
        || !help.ends_with('.')
    {
        words.push(String::from(
            "the help is a sentence: it begins with a capital and ends with a full stop",
        ));
    }
    if help.split_whitespace().count() < 2 {
        words.push(String::from("the help says more than the name does"));
    }
    if help.contains("  ") || help.contains(['\n', '\t']) {
        words.push(String::from("the help is one line with single spaces"));
    }
    if help.contains('\\') {
        words.push(String::from(
            "the help has no backslash, which would have to be escaped",
        ));
    }
    if help.chars().count() > LONGEST {
        words.push(format!(
            "the help has at most {LONGEST} characters, the rest belongs to the role's page"
        ));
    }
}

#[cfg(test)]
mod tests;
