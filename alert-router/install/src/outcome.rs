//! How a command ends: its exit code, and the line about its error.

use std::process::ExitCode;

use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::config::source::Source;
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_service::failure::chain;

/// Something failed.
pub const FAILED: u8 = 1;

/// Flags or configuration are wrong.
pub const WRONG: u8 = 2;

/// Prints the text or the error.
pub fn report(outcome: anyhow::Result<String>) -> ExitCode {
    exit_code(outcome.map(|text| print(&text)))
}

/// Prints the error, if there is one.
pub fn exit_code(outcome: anyhow::Result<()>) -> ExitCode {
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            complain(error.as_ref());
            FAILED.into()
        }
    }
}

/// Reads the configuration. `None` if it is invalid, after printing why.
pub fn read_config(source: &Source) -> Option<Config> {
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
