//! `serve`: read everything that can fail, bind, then run.

use std::process::ExitCode;

use gjallarhorn_service::{log, runtime};

use super::cli::Options;
use super::{FAILED, WRONG, complain, exit_code};
use crate::serve::reload::{Overrides, Source};
use crate::serve::serve;
use crate::serve::settings::Loader;

/// Serves until the process is told to stop.
#[must_use]
pub fn run(options: &Options) -> ExitCode {
    runtime::refuse_huge_pages();
    log::init(
        options.log_level.unwrap_or(log::Level::INFO),
        options.log_format,
    );
    let loader = Loader {
        source: source(options),
        web_file: options.web_config.clone(),
    };
    let (settings, sockets) = match loader.start() {
        Ok(started) => started,
        Err(refusal) => {
            complain(refusal.error.as_ref());
            return if refusal.is_in_file { WRONG } else { FAILED }.into();
        }
    };
    exit_code(runtime::block_on(serve(loader, settings, sockets)))
}

/// Where the configuration stands, with the flags above it.
#[must_use]
pub fn source(options: &Options) -> Source {
    Source {
        path: options.config.clone(),
        overrides: Overrides {
            listen: options.listen.clone(),
            state_dir: options.state_dir.clone(),
        },
        allow_unauthenticated: options.allow_unauthenticated,
    }
}
