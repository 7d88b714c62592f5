//! `maintenance`: tells the running router that a person works on a host.

use std::process::ExitCode;

use super::cli::Options;
use crate::endpoint::maintenance::PATH;

/// Sends the request, and prints the answer.
#[must_use]
pub fn run(options: &Options, host: &str, time: &str) -> ExitCode {
    super::ask::post(options, PATH, &[("host", host), ("time", time)])
}
