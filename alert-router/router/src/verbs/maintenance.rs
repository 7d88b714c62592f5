//! `maintenance`: tells the running router that a person works on a host.

use std::process::ExitCode;

use gjallarhorn_daemon::control::MAINTENANCE_PATH;
use gjallarhorn_install::flags::Options;

/// Sends the request, and prints the answer.
#[must_use]
pub(crate) fn run(options: &Options, host: &str, time: &str) -> ExitCode {
    super::ask::post(options, MAINTENANCE_PATH, &[("host", host), ("time", time)])
}
