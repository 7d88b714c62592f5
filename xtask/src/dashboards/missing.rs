//! Completes the queries of a panel, so that missing data is never green and never just left out.
//!
//! Whatever is not known gets the value NaN, which [`super::colours`] shows as a grey "no data".
//! The terms are those of `dashboards/source/common.yml`.

use std::collections::BTreeMap;

use anyhow::{Result, ensure};

use super::colours::{self, NO_DATA};
use super::source::{Ask, Kind, Panel};

/// One expression for each query of the panel, which shows the roles `role`.
pub(super) fn expressions(panel: &Panel, role: &str) -> Result<Vec<String>> {
    ensure!(
        panel.known.is_none() || !panel.by.is_empty(),
        "`known` needs `by`"
    );
    match panel.kind {
        Kind::Lines | Kind::Timeline => Ok(panel.ask.iter().map(|ask| ask.expr.clone()).collect()),
        Kind::Stat | Kind::Bars | Kind::Matrix => Ok(panel
            .ask
            .iter()
            .map(|ask| tiles(panel, ask, role))
            .collect()),
        Kind::Table => table(panel, role),
    }
}

fn gaps(ask: &Ask, role: &str) -> String {
    ask.gaps.clone().unwrap_or_else(|| format!("@gaps({role})"))
}

/// A tile for each thing, or one number about all of them. That is only green if there is no gap.
fn tiles(panel: &Panel, ask: &Ask, role: &str) -> String {
    if panel.kind == Kind::Matrix || ask.legend.contains("{{") {
        return with_known(panel, &current(panel, &ask.expr), role);
    }
    let own = !ask.steps.is_empty() || !ask.words.is_empty();
    let green = if own {
        Green::of(&ask.steps, &ask.words)
    } else {
        Green::of(&panel.steps, &panel.words)
    };
    let expr = &ask.expr;
    let unless = green.map(|green| {
        format!(
            " unless ({} and on () ({}))",
            green.filter(expr),
            gaps(ask, role)
        )
    });
    format!(
        "({expr}){} or on () vector(NaN)",
        unless.unwrap_or_default()
    )
}

/// Leaves out the things whose exporters are all down.
fn current(panel: &Panel, expr: &str) -> String {
    let by = panel.by.join(", ");
    let without = |selector| format!("({expr}) unless on ({by}) @left_over({selector}; {by})");
    panel
        .known
        .as_ref()
        .map_or_else(|| expr.to_owned(), without)
}

/// Adds the things that have no value.
fn with_known(panel: &Panel, expr: &str, role: &str) -> String {
    known(panel, role).map_or_else(|| expr.to_owned(), |known| filled(panel, expr, &known))
}

fn known(panel: &Panel, role: &str) -> Option<String> {
    panel
        .known
        .as_ref()
        .map(|selector| format!("@known({selector}; {role})"))
}

/// `expr`, and NaN for each other of `rows`.
fn filled(panel: &Panel, expr: &str, rows: &str) -> String {
    let by = panel.by.join(", ");
    format!("({expr}) or on ({by}) NaN * group by ({by}) ({rows})")
}

/// The first query has all rows. The others are filled up, because Grafana leaves out the column of
/// a query without a result.
fn table(panel: &Panel, role: &str) -> Result<Vec<String>> {
    ensure!(
        panel.ask.len() == 1 || !panel.by.is_empty(),
        "a table of several queries needs `by`"
    );
    let Some((first, others)) = panel.ask.split_first() else {
        return Ok(Vec::new());
    };
    let values = current(panel, &first.expr);
    let rows = match &panel.list {
        Some(label) => list(first, label, role),
        None => with_known(panel, &values, role),
    };
    let verdict = panel
        .columns
        .first()
        .filter(|column| column.query() == Some(0));
    let green = verdict.and_then(|column| Green::of(&column.steps, &column.words));
    let sorted = green.map_or_else(|| rows.clone(), |green| green.last(&rows, &values));
    let rows = known(panel, role).unwrap_or(rows);
    Ok(std::iter::once(sorted)
        .chain(
            others
                .iter()
                .map(|ask| filled(panel, &current(panel, &ask.expr), &rows)),
        )
        .collect())
}

/// The findings, then the hosts with a gap; or else "none", if any host reports.
fn list(ask: &Ask, label: &str, role: &str) -> String {
    let row = |rows: String, text: &str| {
        format!("label_replace(NaN * {rows}, \"{label}\", \"{text}\", \"\", \"\")")
    };
    let unknown = row(
        format!("group by (instance) ({})", gaps(ask, role)),
        NO_DATA,
    );
    format!(
        "({}) or {unknown} or on () {}",
        ask.expr,
        row(format!("group(@active({role}))"), "none")
    )
}

/// The values that are shown in green. They are the lowest or the highest.
struct Green {
    comparison: String,
    is_lowest: bool,
}

impl Green {
    fn of(steps: &[String], words: &BTreeMap<String, String>) -> Option<Self> {
        let steps: Vec<_> = steps.iter().map(|text| colours::step(text)).collect();
        let (comparison, is_lowest) = match steps.as_slice() {
            [("green", _), (_, Some(next)), ..] => (format!("< {next}"), true),
            [.., ("green", Some(from))] => (format!(">= {from}"), false),
            _ => {
                let (value, _) = words
                    .iter()
                    .find(|(_, word)| colours::split(word).1 == "green")?;
                (format!("== {value}"), words.keys().next() == Some(value))
            }
        };
        Some(Self {
            comparison,
            is_lowest,
        })
    }

    fn filter(&self, expr: &str) -> String {
        format!("({expr}) {}", self.comparison)
    }

    /// `rows` with the worst first, then those without data, then the green ones. Prometheus sorts
    /// NaN to the end.
    fn last(&self, rows: &str, expr: &str) -> String {
        let sort = if self.is_lowest { "sort_desc" } else { "sort" };
        format!(
            "{sort}(({rows}) unless {}) or {sort}({expr})",
            self.filter(expr)
        )
    }
}
