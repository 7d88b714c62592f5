//! Generates the dashboards: from a short YAML source to the JSON that Grafana imports.
//!
//! - [`source`]: the format of the sources, `dashboards/source/*.yaml`. Start here. [`terms`]: what
//!   they share. `verdicts`: how each thing is judged, also by the router.
//! - [`grafana`]: the JSON of a dashboard. [`panel`]: the JSON of a panel, with `table` and
//!   [`colours`].
//! - `missing`: what a panel shows when data is missing. `promql`: the text of a query. [`file`]:
//!   the JSON as text.

pub mod colours;
pub mod file;
pub mod grafana;
mod missing;
pub mod panel;
mod promql;
pub mod source;
mod table;
pub mod terms;
mod verdicts;

use std::path::Path;

use anyhow::{Context, Result};

use crate::alerts::page::problems;
use crate::{Generated, tree};

/// The file from which the router has the queries of the verdicts.
const FOR_ROUTER: &str = "alert-router/pages/src/verdicts/queries.yaml";

/// The dashboards of the checkout at `root`, and the router's queries of the same verdicts.
///
/// # Errors
/// When a source or a runbook cannot be read or is not valid.
pub fn generate(root: &Path) -> Result<Generated> {
    let (folder, sources) = (root.join("dashboards"), root.join("dashboards/source"));
    let verdicts = verdicts::Verdicts::parse(&tree::read(&sources.join("verdicts.yml"))?)?;
    let common = terms::Common::parse(&tree::read(&sources.join("common.yml"))?)?;
    let common = common.with(verdicts.terms()?);
    let problems = problems(&root.join("rules"))?;
    let render = |name: &Path| -> Result<_> {
        let mut dashboard =
            source::Dashboard::parse(&tree::read(&sources.join(name))?)?.with_problems(&problems);
        verdicts.fill_in(&mut dashboard)?;
        Ok((
            folder.join(format!("{}.json", dashboard.uid)),
            file::text(&grafana::render(&dashboard, &common)?),
        ))
    };
    let names = tree::files(&sources, ".yaml")?;
    let files = names
        .iter()
        .map(|name| render(name).with_context(|| format!("dashboards/source/{}", name.display())));
    let for_router = verdicts.for_router(&common);
    let for_router = for_router.map(|text| (root.join(FOR_ROUTER), text));
    Ok(Generated {
        files: files.chain([for_router]).collect::<Result<_>>()?,
        folders: vec![(folder, ".json")],
    })
}
