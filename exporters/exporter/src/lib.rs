//! The program `gjallarhorn-exporter`, in which every exporter is a role.
//!
//! `cli` defines the command line, [`registry`] lists the roles, and each verb is a file in
//! `verbs`. This is a library so that tests can use the list of roles.

mod alerts;
mod archive;
mod assembly;
mod catalog;
mod cli;
mod clients;
mod config_file;
mod explanations;
mod manager;
mod paths;
mod refusal;
mod registry;
mod routes;
mod seen_roles;
mod selection;
mod status;
mod verbs;

use std::ffi::OsString;
use std::process::ExitCode;

use clap::FromArgMatches as _;
use gjallarhorn_metrics::Definition;

use cli::Cli;
pub use cli::command;
use paths::Paths;
pub use registry::ROLES;

/// Runs the program. `state_directory` is the variable `STATE_DIRECTORY`, which systemd sets.
#[must_use]
pub fn main(arguments: &[OsString], state_directory: Option<&str>) -> ExitCode {
    if let Some(code) = verbs::child::run(arguments) {
        return code;
    }
    let matches = command().get_matches_from(arguments);
    let mut cli = Cli::from_arg_matches(&matches).unwrap_or_else(|error| error.exit());
    let program = arguments
        .first()
        .map(|word| word.to_string_lossy())
        .unwrap_or_default();
    if let Some(kind) = registry::by_program(&program)
        && cli.options.roles.is_empty()
    {
        cli.options.roles.push(kind.name.to_owned());
    }
    let _unpacked = match archive::replay(&mut cli.options) {
        Ok(folder) => folder,
        Err(error) => return verbs::print_error(&error),
    };
    let paths = Paths::new(
        &cli.options.root,
        cli.options.state_dir.as_deref(),
        state_directory,
    );
    verbs::run(cli, &paths)
}

/// The family tables of all roles, and the table of the metrics about the program itself.
pub fn tables() -> impl Iterator<Item = &'static [&'static Definition]> {
    registry::chapters()
        .into_iter()
        .map(|chapter| chapter.table)
}
