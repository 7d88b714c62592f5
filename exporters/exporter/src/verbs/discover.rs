//! `discover`: prints what each role finds on this machine.

use std::fmt::Write as _;
use std::process::ExitCode;

use gjallarhorn_service::failure::chain;

use super::print;
use crate::assembly;
use crate::cli::Options;
use crate::paths::Paths;
use crate::registry;
use crate::seen_roles::SeenRoles;
use crate::selection::{self, Candidate};

const BACKUPS: &str =
    "\nNo backups are watched. To look for some: sudo gjallarhorn-exporter discover backup\n";

pub(super) fn run(
    options: &Options,
    paths: &Paths,
    role: Option<&str>,
) -> anyhow::Result<ExitCode> {
    let mut options = options.clone();
    options.roles.extend(role.map(str::to_owned));
    let settings = assembly::settings(&options)?;
    if let [role] = options.roles.as_slice()
        && let Some(text) =
            registry::by_name(role).and_then(|kind| (kind.propose)(&settings, paths))
    {
        print(&text)?;
        return Ok(ExitCode::SUCCESS);
    }
    let seen = SeenRoles::load(&paths.state).unwrap_or_else(|_| SeenRoles::none(&paths.state));
    let mut text = String::new();
    for candidate in selection::candidates(&options, &settings, paths, &seen) {
        let _ = writeln!(text, "{}", line(&candidate));
    }
    if options.roles.is_empty() && settings.backup.targets.is_empty() {
        text.push_str(BACKUPS);
    }
    print(&text)?;
    Ok(ExitCode::SUCCESS)
}

/// One line: what the role finds, or why it finds nothing.
pub(super) fn line(candidate: &Candidate) -> String {
    let name = candidate.kind.name;
    match &candidate.found {
        Ok(found) => format!("{name}: {found}"),
        Err(_) if !candidate.runs() => format!("{name}: nothing on this machine"),
        Err(failure) if candidate.finds_nothing() => {
            format!(
                "{name}: expected on this machine but not found ({})",
                chain(failure)
            )
        }
        Err(failure) if candidate.is_over_limit() => {
            format!("{name}: over a limit ({})", chain(failure))
        }
        Err(failure) => format!("{name}: cannot check ({})", chain(failure)),
    }
}
