//! `families`: lists all metrics.

use std::process::ExitCode;

use super::print;
use crate::catalog::{self, Format};
use crate::cli::Options;
use crate::registry;

pub(super) fn run(options: &Options, format: Format) -> anyhow::Result<ExitCode> {
    let mut chapters = registry::chapters();
    chapters.retain(|chapter| options.selects(chapter.name));
    print(&catalog::write(&chapters, format))?;
    Ok(ExitCode::SUCCESS)
}
