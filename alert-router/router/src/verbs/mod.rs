//! The command line: what can be asked, and who answers.

mod alerts;
mod ask;
pub mod check;
pub mod cli;
pub mod explain;
pub mod history;
pub mod local;
pub mod maintenance;
mod pods;
mod prometheus_version;
pub(crate) mod receiver;
pub mod render;
mod running;
pub mod send_test;
pub mod serve;
pub mod setup;
mod status;
mod stuck_pods;
mod system;

use std::process::ExitCode;

use clap::FromArgMatches as _;
use clap_complete::Shell;
use gjallarhorn_service::failure::chain;

use crate::config::file::Config;
use crate::serve::reload::Source;
pub use crate::terminal::print;
use cli::{Command, CommandLine, Options};

/// Something failed.
pub const FAILED: u8 = 1;
/// Flags or configuration are wrong.
pub const WRONG: u8 = 2;

/// Does what the arguments of [`cli::command`] ask for.
///
/// # Errors
/// They are those of another command.
pub fn run_matches(matches: &clap::ArgMatches) -> Result<ExitCode, clap::Error> {
    let line = CommandLine::from_arg_matches(matches)?;
    Ok(run_command(line.verb, line.options))
}

/// Does what was asked.
pub(crate) fn run_command(verb: Option<Command>, mut options: Options) -> ExitCode {
    let verb = verb.unwrap_or(Command::Serve);
    // Only these are about who may connect. The others also work beside a router that was started
    // with this flag.
    options.allow_unauthenticated |=
        !matches!(verb, Command::Serve | Command::Check(_) | Command::Setup(_));
    match verb {
        Command::Serve => serve::run(&options),
        Command::Setup(flags) => setup::run(&options, &flags),
        Command::Check(flags) => check::run(&options, &flags),
        Command::Status { json } => status::run(&options, json),
        Command::Explain { what } => explain::run(&options, what.as_deref()),
        Command::History { days } => history::run(&options, days),
        Command::Maintenance { host, time } => maintenance::run(&options, &host, &time),
        Command::Close { what, all } => ask::close(&options, &what, all),
        Command::Login => ask::login(&options),
        Command::Render {
            fixture,
            target,
            source,
        } => render::run(&fixture, target, &source),
        Command::SendTest { targets } => send_test::run(&options, &targets),
        Command::Alerts(flags) => alerts::run(&options, &flags),
        Command::Rules(to) if to.is_plain() => alerts::write_plain(&options, &to),
        Command::Rules(to) => report(to.write_rules()),
        Command::Dashboards(to) => report(to.write_dashboards()),
        Command::Completions { shell } => completions(shell),
        Command::Schema => report(Ok(gjallarhorn_service::config::schema::<Config>(
            "gjallarhorn-router",
        ))),
        Command::Reload => running::reload(&options),
        Command::ReplaceStuckPods { sets } => stuck_pods::run(&options, &sets),
        Command::Man => man_page(),
    }
}

fn report(outcome: anyhow::Result<String>) -> ExitCode {
    exit_code(outcome.map(|text| print(&text)))
}

/// Prints the error, if there is one.
fn exit_code(outcome: anyhow::Result<()>) -> ExitCode {
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            complain(error.as_ref());
            FAILED.into()
        }
    }
}

/// Reads the configuration. `None` if it is invalid, after printing why.
pub(crate) fn read_config(source: &Source) -> Option<Config> {
    source
        .config()
        .map_err(|error| complain(error.as_ref()))
        .ok()
}

/// Prints an error and everything behind it on one line.
pub fn complain(error: &dyn std::error::Error) {
    use std::io::Write as _;
    let words = chain(error);
    let _ = writeln!(std::io::stderr(), "gjallarhorn-router: {words}");
}

/// Prints the completions for a shell.
#[must_use]
pub fn completions(shell: Shell) -> ExitCode {
    let mut text = Vec::new();
    clap_complete::generate(shell, &mut cli::command(), "gjallarhorn-router", &mut text);
    print(&String::from_utf8_lossy(&text));
    ExitCode::SUCCESS
}

/// Prints the man page.
#[must_use]
pub fn man_page() -> ExitCode {
    let mut text = Vec::new();
    // Writing to memory cannot fail.
    let _ = clap_mangen::Man::new(cli::command()).render(&mut text);
    print(&String::from_utf8_lossy(&text));
    ExitCode::SUCCESS
}
