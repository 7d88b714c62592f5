//! `maintenance`: tells the running router that a person works on a host.

use std::process::ExitCode;

use gjallarhorn_client::Method;
use gjallarhorn_service::runtime;

use super::cli::Options;
use super::{FAILED, WRONG, complain, local, print, read, serve};
use crate::endpoint::maintenance::PATH;

/// Sends the request, and prints the answer.
#[must_use]
pub fn run(options: &Options, host: &str, time: &str) -> ExitCode {
    let Some(config) = read(&serve::source(options)) else { return WRONG.into() };
    let path = format!("{PATH}?host={host}&time={time}");
    match runtime::block_on(local::ask(options.web_config.as_deref(), &config, Method::POST, &path)) {
        Ok(answer) => {
            print(&answer);
            ExitCode::SUCCESS
        }
        Err(error) => {
            complain(error.as_ref());
            FAILED.into()
        }
    }
}
