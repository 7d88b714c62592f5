//! The commands of a runbook, for the tests that do exactly what the page says.

use anyhow::Result;

use crate::{runbook, tree};

/// The commands that end the alarm NOSPACE of etcd. As in a terminal, the next one runs even if one
/// fails.
///
/// # Errors
/// When the runbook cannot be read.
pub fn end_nospace() -> Result<String> {
    let page = tree::read(&gjallarhorn_rig::place::checkout().join("rules/runbooks/EtcdAlarm.md"))?;
    let commands = runbook::blocks(&page, "## Do").concat();
    Ok(format!(
        "set +e\n{commands}etcdctl put check 1 && ! etcdctl alarm list | grep NOSPACE"
    ))
}
