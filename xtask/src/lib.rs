//! The generators behind `cargo xtask generate`. Each one returns a [`Generated`], which the
//! command writes and the tests compare.
//!
//! - [`rule_files`]: the rule files, from `rules/source`.
//! - [`dashboards`]: the JSON for Grafana, from `dashboards/source`.
//! - [`alerts`]: `docs/alerts.md`, from the rules, their tests and their runbooks.
//!
//! What needs another program is in `main.rs`.

pub mod alerts;
pub mod dashboards;
mod generated;
pub mod tree;
pub mod webhook;

use std::path::Path;

use anyhow::Result;

pub use generated::Generated;

/// The rule files of the checkout at `root`.
///
/// # Errors
/// When a source cannot be read or is not valid.
pub fn rule_files(root: &Path) -> Result<Generated> {
    let rules = root.join("rules");
    let folders = gjallarhorn_rules::SETS
        .iter()
        .flat_map(|set| [rules.join(set), rules.join("plain").join(set)])
        .map(|folder| (folder, ".yaml"))
        .collect();
    Ok(Generated {
        files: gjallarhorn_rules::compile_all(&rules)?,
        folders,
    })
}
