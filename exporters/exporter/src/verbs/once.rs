//! `once`: reads every source once and prints the metrics, or writes them to a file for the
//! textfile collector of node_exporter.

use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;

use anyhow::Context as _;
use gjallarhorn_service::roles::Roles;
use gjallarhorn_service::whole_file::{self, Access};
use gjallarhorn_service::{Failure, runtime};

use super::print;
use crate::assembly::{self, Assembly};
use crate::cli::Options;
use crate::paths::Paths;

/// How long to wait for the polls that run at a scrape.
const BUDGET: Duration = Duration::from_secs(5);

pub(super) fn run(
    options: &Options,
    paths: &Paths,
    output: Option<&Path>,
) -> anyhow::Result<ExitCode> {
    let Assembly { health, roles, .. } = assembly::assemble(options, paths)?;
    let page = runtime::block_on(async move {
        let roles = Roles::start(roles, &health)?;
        roles.settled().await;
        Ok::<_, Failure>(roles.page(BUDGET).await)
    })?;
    match output {
        None => print(&page)?,
        Some(file) => whole_file::replace(file, &page, Access::Usual)
            .with_context(|| format!("write {}", file.display()))?,
    }
    Ok(ExitCode::SUCCESS)
}
