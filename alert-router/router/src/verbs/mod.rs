//! Hands each verb to its function. The verbs here are small: they read the journal, or ask the
//! running router. Those that change or check an installation are in `gjallarhorn_install`.

mod ask;
mod explain;
mod history;
mod maintenance;
mod render;
mod status;
mod stuck_pods;

use std::process::ExitCode;

use clap::FromArgMatches as _;
use clap_complete::Shell;
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::installation::CHART;
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_install::flags::Options;
use gjallarhorn_install::outcome::report;
use gjallarhorn_install::{alerts, check, running, send_test, setup};

use crate::cli::{self, Command, CommandLine};
use crate::serve;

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
    // The chart has refused the values that would let others reach a router without a token.
    options.allow_unauthenticated |= CHART.is_some() && matches!(verb, Command::Check(_));
    match verb {
        Command::Serve => serve::run(&options),
        Command::Setup(flags) => setup::run(&options, &flags),
        Command::Check(flags) => check::run(&options, &flags),
        Command::Status { schema: true, .. } => status::schema(),
        Command::Status { json, .. } => status::run(&options, json),
        Command::Explain { what } => explain::run(&options, &what),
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
        Command::Alerts(flags) => alerts::command::run(&options, &flags),
        Command::Rules(to) if to.is_plain() => alerts::command::write_plain(&options, &to),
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

/// Prints the completions for a shell.
#[must_use]
pub(crate) fn completions(shell: Shell) -> ExitCode {
    let mut text = Vec::new();
    clap_complete::generate(shell, &mut cli::command(), "gjallarhorn-router", &mut text);
    print(&String::from_utf8_lossy(&text));
    ExitCode::SUCCESS
}

/// Prints the man page.
#[must_use]
pub(crate) fn man_page() -> ExitCode {
    let mut text = Vec::new();
    // Writing to memory cannot fail.
    let _ = clap_mangen::Man::new(cli::command()).render(&mut text);
    print(&String::from_utf8_lossy(&text));
    ExitCode::SUCCESS
}
