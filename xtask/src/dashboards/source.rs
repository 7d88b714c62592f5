//! The source of a dashboard, a YAML file.
//!
//! Expressions may use `@`, which [`super::terms`] explains. A colour is `red`, or `red 80` for red
//! from 80 on. `words` replaces values by texts: `TEXT COLOUR`.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use serde::Deserialize;

/// Columns of a page.
pub(super) const PAGE: u8 = 24;

/// One dashboard.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Dashboard {
    /// Its title.
    pub title: String,
    /// The name of its file, and its id in Grafana's URLs.
    pub uid: String,
    /// Its description.
    pub about: String,
    /// The default time range (`6h`).
    #[serde(default = "six_hours")]
    pub span: String,
    /// The roles of the exporter that it shows, as a pattern.
    pub role: String,
    /// Other programs that it needs: a selector of `up`. Those that are down are named beside the
    /// exporters.
    pub others: Option<String>,
    /// How many panels come before that of the exporters.
    #[serde(default = "one")]
    pub(super) exporters_after: usize,
    /// Its variables, in order. The data source and `job` are added before them. Without any, the
    /// dashboard always shows everything.
    #[serde(default)]
    pub variables: Vec<Variable>,
    /// Its rows, from top to bottom.
    pub rows: Vec<Row>,
}

fn six_hours() -> String {
    "6h".to_owned()
}

fn one() -> usize {
    1
}

/// A variable, which is selected at the top of the dashboard.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Variable {
    /// The label with its values, which is also its name.
    pub label: String,
    /// A selector whose series have that label. `@` stands for the variables before this one.
    pub of: String,
}

/// A row of panels with a title.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Row {
    /// Its title. The first row has none, which leaves the first screen to the panels.
    #[serde(default)]
    pub row: String,
    /// Its panels, from left to right.
    pub panels: Vec<Panel>,
}

/// The kind of a panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// The current values as coloured numbers.
    Stat,
    /// Lines over time.
    Lines,
    /// States over time.
    Timeline,
    /// A table of the current values. The results of several queries are joined by their common
    /// labels.
    Table,
    /// A table of the current values, with a row for each value of one label and a column for each
    /// value of another.
    Matrix,
}

/// One panel.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Panel {
    /// Its kind.
    pub kind: Kind,
    /// Its title.
    pub title: String,
    /// Its description: what it shows, and which values are bad.
    pub about: String,
    /// Width (of 24) and height; each kind has a default.
    pub size: Option<(u8, u8)>,
    /// Grafana's id of the unit.
    #[serde(default = "none")]
    pub unit: String,
    /// Colours with their thresholds; the first has no number.
    #[serde(default)]
    pub steps: Vec<String>,
    /// Texts for numbers: `TEXT COLOUR`.
    #[serde(default)]
    pub words: BTreeMap<String, String>,
    /// The time that a graph shows (`30d`), if not that of the dashboard.
    pub(super) last: Option<String>,
    /// The roles that it shows, if not those of the dashboard.
    pub role: Option<String>,
    /// The labels that name a row of a table, or a tile.
    #[serde(default)]
    pub by: Vec<String>,
    /// A selector with a series for each row or tile. One that was there within a day stays, as "no
    /// data", while its source is silent.
    pub known: Option<String>,
    /// For a table without `known`: an expression for its rows that is shorter than its first
    /// query.
    pub rows: Option<String>,
    /// Makes a table a list of findings, with the verdict in this label. It has a row "no data" for
    /// each host with a gap, and a row "none" if there is neither a finding nor a gap.
    pub list: Option<String>,
    /// Its queries.
    pub ask: Vec<Ask>,
    /// Leaves out the headings of a table, to have room for one more row.
    #[serde(default)]
    pub no_header: bool,
    /// The labels for the rows and the columns of a matrix.
    pub matrix: Option<(String, String)>,
    /// The columns of a table in order.
    #[serde(default)]
    pub columns: Vec<Column>,
}

fn none() -> String {
    "none".to_owned()
}

/// A query.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ask {
    /// PromQL with `@`.
    pub expr: String,
    /// The kind whose verdict `expr` gives. Its words are those of the tile, or of the table's
    /// first column, and it says itself what has no data.
    pub(super) verdict: Option<String>,
    /// The legend of a series, with labels in `{{}}`.
    #[serde(default)]
    pub legend: String,
    /// For a number about all hosts, or a list: has a series for each host of which something is
    /// not known. Then the number is not shown in green. The default is `@gaps` of the panel's
    /// roles.
    pub gaps: Option<String>,
    /// For a value that not every house or row has: has a series wherever it should be there.
    /// Elsewhere the tile is left out, or the cell has a dash.
    pub(super) has: Option<String>,
    /// For a tile for each thing among other tiles: the label that names a thing, a selector as in
    /// [`Panel::known`], and the role. A house without such things has no tile.
    pub(super) each: Option<(String, String, String)>,
    /// The unit of this tile, if not that of the panel.
    pub unit: Option<String>,
    /// The colours of this tile, if not those of the panel.
    #[serde(default)]
    pub steps: Vec<String>,
    /// The texts of this tile, if not those of the panel.
    #[serde(default)]
    pub words: BTreeMap<String, String>,
}

/// One column of a table.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Column {
    /// A label of the result, or the letter of a query (`A`) for its values.
    pub of: String,
    /// Its heading.
    #[serde(rename = "as")]
    pub heading: String,
    /// The unit of its values.
    pub unit: Option<String>,
    /// Texts for numbers, as in a panel.
    #[serde(default)]
    pub words: BTreeMap<String, String>,
    /// Colours with their thresholds, as in a panel.
    #[serde(default)]
    pub steps: Vec<String>,
    /// The digits after the point, if not those of its unit.
    pub(super) decimals: Option<u8>,
    /// Draws a share from 0 to 1 as a bar.
    #[serde(default)]
    pub(super) bar: bool,
    /// How many characters must fit.
    pub fits: Option<usize>,
    /// Shows what is wrong instead of the name of an alert, as a link to its runbook.
    #[serde(default)]
    pub runbooks: bool,
}

impl Panel {
    /// Its width and height: its own, or those of its kind.
    pub(super) fn size(&self) -> (u8, u8) {
        self.size.unwrap_or(match self.kind {
            Kind::Stat => (16, 4),
            Kind::Lines | Kind::Matrix => (12, 8),
            Kind::Timeline | Kind::Table => (PAGE, 8),
        })
    }
}

impl Column {
    /// The index of the query whose values it shows; `None` for a label.
    #[must_use]
    pub fn query(&self) -> Option<usize> {
        ('A'..='Z').position(|letter| self.of == letter.to_string())
    }
}

impl Dashboard {
    /// Parses the source of a dashboard.
    ///
    /// # Errors
    /// When the text is not valid; the error has the line.
    pub fn parse(text: &str) -> Result<Self> {
        yaml_serde::from_str(text).context("read the source of a dashboard")
    }

    /// Fills in the texts of the columns with [`Column::runbooks`]: `problems` has a sentence for
    /// each alert. A cell cannot show Markdown.
    #[must_use]
    pub fn with_problems(mut self, problems: &BTreeMap<String, String>) -> Self {
        let columns = self
            .rows
            .iter_mut()
            .flat_map(|row| &mut row.panels)
            .flat_map(|panel| &mut panel.columns);
        for column in columns.filter(|column| column.runbooks) {
            column.words = problems
                .iter()
                .map(|(name, text)| (name.clone(), text.replace('`', "") + " text"))
                .collect();
        }
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_key_is_refused() {
        assert!(Dashboard::parse("{title: t, uid: u, about: a, role: r, rows: []}").is_ok());
        assert!(
            Dashboard::parse("{title: t, uid: u, about: a, role: r, rows: [], colour: red}")
                .is_err()
        );
    }
}
