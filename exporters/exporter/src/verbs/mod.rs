//! The verbs of the command line. Each returns an exit code.

mod check;
pub(crate) mod child;
mod discover;
mod explain;
mod families;
mod manual;
mod once;
mod own_state;
mod read_smart;
mod record;
mod run;
mod running;
mod safe_to_stop;
mod serve;
mod service_status;
mod setup;

use std::io::{self, Write as _};
use std::process::ExitCode;

use gjallarhorn_service::{log, state};

use crate::cli::{Cli, Verb};
use crate::paths::Paths;
use crate::registry::Settings;

/// The exit code after a failure.
pub(crate) const FAILED: u8 = 1;
/// The exit code for an invalid command line or configuration file.
pub(crate) const INVALID: u8 = 2;

/// Runs the verb.
pub(crate) fn run(cli: Cli, paths: &Paths) -> ExitCode {
    let Cli { verb, options } = cli;
    let verb = verb.unwrap_or(Verb::Serve);
    // The other verbs print what is wrong, and log lines before it would hide that.
    let default_level = if matches!(verb, Verb::Serve) {
        log::Level::INFO
    } else {
        log::Level::ERROR
    };
    log::init(
        options.log_level.unwrap_or(default_level),
        options.log_format,
    );
    // The state folder belongs to the service: a role that `explain` has seen must not be expected
    // from then on.
    if matches!(
        verb,
        Verb::Check | Verb::Discover { .. } | Verb::Explain { .. } | Verb::Setup(_)
    ) {
        state::set_read_only();
    }
    if !matches!(verb, Verb::Serve) {
        gjallarhorn_service::child::set_beside_service();
    }
    let outcome = match verb {
        Verb::Serve => serve::run(&options, paths),
        Verb::Once { output } => once::run(&options, paths, output.as_deref()),
        Verb::Check => check::run(&options, paths),
        Verb::Discover { role } => discover::run(&options, paths, role.as_deref()),
        Verb::Families { format } => families::run(&options, format),
        Verb::Explain { role } => explain::run(&options, paths, role.as_deref()),
        Verb::SafeToStop {
            node,
            wait,
            timeout,
        } => safe_to_stop::run(&options, paths, &node, wait.then_some(timeout)),
        Verb::Record { file } => record::run(&options, paths, &file),
        Verb::Run(job) => run::run(&options, &job),
        Verb::Setup(flags) => setup::run(&options, paths, &flags),
        Verb::ReadSmart(flags) => read_smart::run(&options, paths, flags),
        Verb::OwnState { id } => own_state::run(&paths.state, id),
        Verb::Rules(to) => to
            .write_rules()
            .and_then(|text| print(&text))
            .map(|()| ExitCode::SUCCESS),
        Verb::Dashboards(to) => to
            .write_dashboards()
            .and_then(|text| print(&text))
            .map(|()| ExitCode::SUCCESS),
        Verb::Completions { shell } => manual::completions(shell),
        Verb::Schema => print(&gjallarhorn_service::config::schema::<Settings>(
            "gjallarhorn-exporter",
        ))
        .map(|()| ExitCode::SUCCESS),
        Verb::Man => manual::page(),
    };
    outcome.unwrap_or_else(|error| print_error(&error))
}

/// Prints an error on one line and returns the exit code.
pub(crate) fn print_error(error: &anyhow::Error) -> ExitCode {
    let is_invalid = error
        .chain()
        .any(|cause| cause.is::<gjallarhorn_service::config::ConfigError>());
    let _ = writeln!(io::stderr(), "gjallarhorn-exporter: {error:#}");
    ExitCode::from(if is_invalid { INVALID } else { FAILED })
}

/// Writes to standard output. A closed pipe (`| head`) is not an error.
fn print(text: &str) -> anyhow::Result<()> {
    match io::stdout()
        .write_all(text.as_bytes())
        .and_then(|()| io::stdout().flush())
    {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(error.into()),
        _ => Ok(()),
    }
}
