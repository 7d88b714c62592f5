//! Reads `rules/tests/defaults.txt`, and makes the case of a row from the pages.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use anyhow::{Context, Result, bail, ensure};
use gjallarhorn_rig::place::checkout;
use gjallarhorn_suite::tree;

use super::pages::{Pages, Sample};
use crate::home_cluster::series;

/// The labels that say what is measured, and not on which thing.
const KINDS: [&str; 5] = ["check", "condition", "layer", "limit", "status"];

/// How the fault of an alert is shown.
enum Fault {
    /// This machine has it.
    Real(String),
    /// A case in the form of `gaps.txt`, with the metrics of this machine.
    Written {
        machine: String,
        case: String,
    },
    Exception,
}

pub(super) struct Row {
    /// The name of the alert and its severity.
    pub(super) alert: String,
    pub(super) takes_days: bool,
    fault: Fault,
}

pub(super) struct Table {
    pub(super) rows: Vec<Row>,
    /// For a metric without a sample on its machine, a series that shows that its source runs.
    witnesses: BTreeMap<String, Sample>,
}

/// Each line at the margin of a file, with the indented lines below it.
fn blocks(file: &str) -> Result<Vec<(String, String)>> {
    let text = tree::read(&checkout().join("rules/tests").join(file))?;
    let mut blocks: Vec<(String, String)> = Vec::new();
    for line in text.lines() {
        if line.starts_with(' ') {
            writeln!(blocks.last_mut().context("no row")?.1, "{line}")?;
        } else if !line.is_empty() && !line.starts_with('#') {
            blocks.push((line.to_owned(), String::new()));
        }
    }
    Ok(blocks)
}

impl Table {
    pub(super) fn read() -> Result<Self> {
        let gaps = blocks("gaps.txt")?;
        let (mut rows, mut witnesses) = (Vec::new(), BTreeMap::new());
        for (head, own) in blocks("defaults.txt")? {
            let words: Vec<&str> = head.split_whitespace().collect();
            let alert = words[..2.min(words.len())].join(" ");
            let fault = match words[..] {
                [metric, "beside", series] => {
                    witnesses.insert(metric.to_owned(), Sample::new(series, "")?);
                    continue;
                }
                [_, _, "real", machine] => Fault::Real(machine.to_owned()),
                [_, _, "written", machine] | [_, _, "written", machine, "days"] => {
                    let case = if own.is_empty() {
                        let shared = gaps.iter().find(|(head, _)| head.starts_with(&alert));
                        let (head, series) = shared.with_context(|| format!("{alert}: no case"))?;
                        format!("{head}\n{series}")
                    } else {
                        format!("{alert}\n{own}")
                    };
                    let machine = machine.to_owned();
                    Fault::Written { machine, case }
                }
                [_, _, "except", _, ..] => Fault::Exception,
                _ => bail!("cannot read `{head}`"),
            };
            rows.push(Row {
                alert,
                takes_days: matches!(words[..], [_, _, "written", _, "days"]),
                fault,
            });
        }
        Ok(Self { rows, witnesses })
    }

    /// The case of a row in the form of `gaps.txt`; `None` for an exception. Of a real page it has
    /// the metrics that occur in `rules`.
    pub(super) fn case(&self, row: &Row, pages: &Pages, rules: &str) -> Result<Option<String>> {
        let page = |machine: &String| pages.get(machine).context("no such machine");
        match &row.fault {
            Fault::Real(machine) => {
                let mut case = format!("{}\n", row.alert);
                for sample in page(machine)?
                    .iter()
                    .filter(|one| rules.contains(&one.name))
                {
                    // A case divides its lines at spaces.
                    let series = series(&sample.name, &sample.labels).replace(' ', "_");
                    writeln!(case, "  {series} {} -", sample.value)?;
                }
                Ok(Some(case))
            }
            Fault::Written { machine, case } => {
                for line in case.lines().skip(1) {
                    let mut words = line.split_whitespace();
                    let (series, value) = words.next().zip(words.next()).context("no value")?;
                    let sample = Sample::new(series, value)?;
                    ensure!(
                        value == "-" || sample.name == "up" || self.has(page(machine)?, &sample),
                        "nothing on {machine} gives {series}"
                    );
                }
                Ok(Some(case.clone()))
            }
            Fault::Exception => Ok(None),
        }
    }

    /// Whether the page has such a sample, or the source that gives it in a fault.
    fn has(&self, page: &[Sample], wanted: &Sample) -> bool {
        let is_alike = |sample: &Sample| {
            let mut kinds = KINDS
                .iter()
                .filter(|kind| wanted.labels.contains_key(**kind));
            sample.name == wanted.name
                && kinds.all(|kind| sample.labels.get(*kind) == wanted.labels.get(*kind))
        };
        let is_its_witness = |sample: &Sample| {
            self.witnesses.get(&wanted.name).is_some_and(|witness| {
                let mut labels = witness.labels.iter();
                sample.name == witness.name
                    && labels.all(|(name, value)| sample.labels.get(name) == Some(value))
            })
        };
        page.iter().any(|one| is_alike(one) || is_its_witness(one))
    }
}
