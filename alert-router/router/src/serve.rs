//! `serve`: reads everything that can fail, binds, and runs the daemon with the pages.

use std::process::ExitCode;

use gjallarhorn_daemon::serve::{Loader, serve};
use gjallarhorn_install::flags::Options;
use gjallarhorn_install::outcome::{FAILED, WRONG, complain, exit_code};
use gjallarhorn_service::{log, runtime};

/// Serves until the process is told to stop.
#[must_use]
pub(crate) fn run(options: &Options) -> ExitCode {
    runtime::refuse_huge_pages();
    log::init(
        options.log_level.unwrap_or(log::Level::INFO),
        options.log_format,
    );
    let loader = Loader {
        source: options.source(),
        web_file: options.web_config.clone(),
    };
    let (settings, sockets) = match loader.start() {
        Ok(started) => started,
        Err(refusal) => {
            complain(refusal.error.as_ref());
            return if refusal.is_in_file { WRONG } else { FAILED }.into();
        }
    };
    exit_code(serve(loader, settings, sockets, gjallarhorn_pages::make))
}
