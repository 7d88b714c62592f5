//! Completes the queries of a panel, so that missing data is never green and never just left out.
//!
//! Whatever is not known gets the value NaN, which [`super::colours`] shows as a grey "no data".
//! A table's column of states has the code `UNKNOWN` instead.
//! What a house does not have is not missing: see `has` and `each` of [`Ask`].
//! The terms are those of `dashboards/source/common.yml`.

use std::collections::BTreeMap;

use anyhow::{Result, ensure};

use super::colours::{self, NO_DATA, UNKNOWN};
use super::promql::operand;
use super::source::{Ask, Column, Kind, Panel};

/// One expression for each query of the panel, which shows the roles `role`.
pub(super) fn expressions(panel: &Panel, role: &str) -> Result<Vec<String>> {
    ensure!(
        panel.known.is_none() || !panel.by.is_empty(),
        "`known` needs `by`"
    );
    match panel.kind {
        Kind::Lines | Kind::Timeline => Ok(panel.ask.iter().map(|ask| ask.expr.clone()).collect()),
        Kind::Stat | Kind::Matrix => Ok(panel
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
    let each =
        |panel: &Panel, role: &str| with_known(panel, &current(panel, &ask.expr), role, "NaN");
    // The dashboards about all roles are for every house.
    let unused = if role == ".*" {
        String::new()
    } else {
        format!(" or on () @unused({role})")
    };
    if ask.verdict.is_some() {
        return ask.expr.clone() + &unused;
    }
    if let Some((label, known, role)) = &ask.each {
        let things = Panel {
            by: vec![label.clone()],
            known: Some(known.clone()),
            ..panel.clone()
        };
        return each(&things, role);
    }
    if panel.kind == Kind::Matrix {
        return each(panel, role);
    }
    if ask.legend.contains("{{") {
        return each(panel, role) + &unused;
    }
    let own = !ask.steps.is_empty() || !ask.words.is_empty();
    let green = if own {
        Green::of(&ask.steps, &ask.words)
    } else {
        Green::of(&panel.steps, &panel.words)
    };
    let shown = green.map_or_else(
        || ask.expr.clone(),
        |green| green.only_without(&ask.expr, &gaps(ask, role)),
    );
    match &ask.has {
        Some(has) => format!("{shown} or on () NaN * group({has})"),
        None => format!("{shown}{unused} or on () vector(NaN)"),
    }
}

/// Leaves out the things whose exporters are all down.
fn current(panel: &Panel, expr: &str) -> String {
    let Some(selector) = &panel.known else {
        return expr.to_owned();
    };
    let by = panel.by.join(", ");
    // A thing of one host has one exporter, which makes the query shorter.
    let left_over = if panel.by.iter().any(|label| label == "instance") {
        let metric = selector.split('{').next().unwrap_or_default();
        format!("@unanswered({metric})")
    } else {
        format!("@left_over({selector}; {by})")
    };
    format!("{} unless on ({by}) {left_over}", operand(expr))
}

/// Adds the things that have no value, with the value `code`.
fn with_known(panel: &Panel, expr: &str, role: &str, code: &str) -> String {
    known(panel, role).map_or_else(
        || expr.to_owned(),
        |known| filled(panel, expr, &known, code),
    )
}

fn known(panel: &Panel, role: &str) -> Option<String> {
    panel
        .known
        .as_ref()
        .map(|selector| format!("@known({selector}; {role})"))
}

/// `expr`, and `code` for each other of `rows`.
fn filled(panel: &Panel, expr: &str, rows: &str, code: &str) -> String {
    let by = panel.by.join(", ");
    format!("{expr} or on ({by}) {code} * group by ({by}) ({rows})")
}

/// The first column of a table, if it has the values of the first query.
fn verdict(panel: &Panel) -> Option<&Column> {
    let first = panel.columns.first();
    first.filter(|column| column.query() == Some(0))
}

/// That column, if its values are codes of states, of which one is green.
pub(super) fn states(panel: &Panel) -> Option<&Column> {
    verdict(panel).filter(|column| Green::of(&[], &column.words).is_some())
}

/// Whether the worst of the states of a table has the highest code.
pub(super) fn is_worst_highest(states: &Column) -> bool {
    Green::of(&[], &states.words).is_some_and(|green| green.is_lowest())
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
    ensure!(
        panel.ask.iter().take(2).all(|ask| ask.has.is_none()),
        "the first two queries of a table need every row"
    );
    let code = states(panel).map_or("NaN", |_| UNKNOWN);
    let rows = match &panel.list {
        Some(label) => list(first, label, role),
        None if first.verdict.is_some() => first.expr.clone(),
        None => with_known(panel, &current(panel, &first.expr), role, code),
    };
    let green = verdict(panel).and_then(|column| Green::of(&column.steps, &column.words));
    let sorted = green.map_or_else(|| rows.clone(), |green| green.last(&rows));
    let all = known(panel, role).or(panel.rows.clone()).unwrap_or(rows);
    let mut queries = vec![sorted];
    for ask in others {
        // Grafana gives the first column another name if no other query has a result, so the
        // second has every row. For the rest, the things that report now are enough.
        let rows = match (&ask.has, &panel.known) {
            (Some(has), _) => {
                let by = panel.by.join(", ");
                format!("{} and on ({by}) ({all})", operand(has))
            }
            (None, Some(selector)) if queries.len() > 1 => selector.clone(),
            (None, _) => all.clone(),
        };
        queries.push(filled(panel, &current(panel, &ask.expr), &rows, "NaN"));
    }
    Ok(queries)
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
        "{} or {unknown} or on () {}",
        ask.expr,
        row(format!("group(@active({role}))"), "none")
    )
}

/// The values that are shown in green. They are the lowest or the highest.
struct Green {
    /// With `limit`, the comparison that only the other values pass.
    others: &'static str,
    limit: String,
}

impl Green {
    fn of(steps: &[String], words: &BTreeMap<String, String>) -> Option<Self> {
        let steps: Vec<_> = steps.iter().map(|text| colours::step(text)).collect();
        let (others, limit) = match steps.as_slice() {
            [("green", _), (_, Some(next)), ..] => (">=", next.to_string()),
            [.., ("green", Some(from))] => ("<", from.to_string()),
            _ => {
                let (value, _) = words
                    .iter()
                    .find(|(_, word)| colours::split(word).1 == "green")?;
                // A code below 0 is no fault, and comes after the green rows.
                (if value == "0" { ">" } else { "<" }, value.clone())
            }
        };
        Some(Self { others, limit })
    }

    fn is_lowest(&self) -> bool {
        self.others != "<"
    }

    /// `expr`, unless it is green and there are `gaps`. Without any, every value passes the limit.
    fn only_without(&self, expr: &str, gaps: &str) -> String {
        let Self { others, limit } = self;
        let none = if self.is_lowest() { "-Inf" } else { "+Inf" };
        format!(
            "{} {others} on () ({limit} * group({gaps}) or vector({none}))",
            operand(expr)
        )
    }

    /// `rows` with the worst first.
    fn last(&self, rows: &str) -> String {
        let sort = if self.is_lowest() {
            "sort_desc"
        } else {
            "sort"
        };
        format!("{sort}({rows})")
    }
}
