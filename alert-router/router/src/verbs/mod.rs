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
mod receiver;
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

use crate::config::{Config, File};
use crate::serve::reload::Source;
pub use crate::terminal::print;
use cli::{Cli, NewerVerb, Options, Verb};

/// Something failed.
pub const FAILED: u8 = 1;
/// Flags or configuration are wrong.
pub const WRONG: u8 = 2;

/// Does what the arguments of [`cli::command`] ask for.
///
/// # Errors
/// They are those of another command.
pub fn run_matches(matches: &clap::ArgMatches) -> Result<ExitCode, clap::Error> {
    let Ok(verb) = NewerVerb::from_arg_matches(matches) else {
        return Cli::from_arg_matches(matches).map(run);
    };
    let options = Options {
        allow_unauthenticated: true,
        ..Options::from_arg_matches(matches)?
    };
    Ok(match verb {
        NewerVerb::Status { json } => status::run(&options, json),
        NewerVerb::Reload => running::reload(&options),
        NewerVerb::ReplaceStuckPods { sets } => stuck_pods::run(&options, &sets),
    })
}

/// Does what was asked.
#[must_use]
pub fn run(mut cli: Cli) -> ExitCode {
    let verb = cli.verb.take().unwrap_or(Verb::Serve);
    // Only these are about who may connect. The others also work beside a router that was started
    // with this flag.
    cli.options.allow_unauthenticated |=
        !matches!(verb, Verb::Serve | Verb::Check(_) | Verb::Setup(_));
    match verb {
        Verb::Serve => serve::run(&cli.options),
        Verb::Setup(flags) => setup::run(&cli.options, &flags),
        Verb::Check(flags) => check::run(&cli.options, &flags),
        Verb::Explain { what } => explain::run(&cli.options, what.as_deref()),
        Verb::History { days } => history::run(&cli.options, days),
        Verb::Maintenance { host, time } => maintenance::run(&cli.options, &host, &time),
        Verb::Close { what, all } => ask::close(&cli.options, &what, all),
        Verb::Login => ask::login(&cli.options),
        Verb::Render {
            fixture,
            target,
            source,
        } => render::run(&fixture, target, &source),
        Verb::SendTest { targets } => send_test::run(&cli.options, &targets),
        Verb::Alerts(flags) => alerts::run(&cli.options, &flags),
        Verb::Rules(to) if to.is_plain() => alerts::write_plain(&cli.options, &to),
        Verb::Rules(to) => report(to.write_rules()),
        Verb::Dashboards(to) => report(to.write_dashboards()),
        Verb::Completions { shell } => completions(shell),
        Verb::Schema => report(Ok(gjallarhorn_service::config::schema::<File>(
            "gjallarhorn-router",
        ))),
        Verb::Man => man_page(),
    }
}

fn report(outcome: anyhow::Result<String>) -> ExitCode {
    match &outcome {
        Ok(text) => print(text),
        Err(error) => complain(error.as_ref()),
    }
    if outcome.is_ok() {
        ExitCode::SUCCESS
    } else {
        FAILED.into()
    }
}

/// Reads the configuration. `None` if it is invalid, after printing why.
#[must_use]
pub fn read(source: &Source) -> Option<Config> {
    source.read().map_err(|error| complain(error.as_ref())).ok()
}

/// Prints an error and everything behind it on one line.
pub fn complain(error: &dyn std::error::Error) {
    use std::io::Write as _;
    let mut words = error.to_string();
    let mut cause = error.source();
    while let Some(source) = cause {
        words = format!("{words}: {source}");
        cause = source.source();
    }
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
