//! The commands that the running router carries out.

use std::process::ExitCode;

use gjallarhorn_client::Method;
use gjallarhorn_daemon::control::{CLOSE_PATH, CODE_PATH};
use gjallarhorn_install::flags::Options;
use gjallarhorn_install::local;
use gjallarhorn_install::outcome::{WRONG, read_config, report};
use gjallarhorn_install::running::last_config;
use gjallarhorn_service::runtime;
use url::form_urlencoded::Serializer;

/// Sends a request, and prints the answer.
pub(super) fn post(options: &Options, path: &str, query: &[(&str, &str)]) -> ExitCode {
    // While its file has a mistake, the router runs with the last good one.
    let source = options.source();
    let usable = source.config().ok().or_else(|| last_config(options));
    let Some(config) = usable.or_else(|| read_config(&source)) else {
        return WRONG.into();
    };

    let path = format!(
        "{path}?{}",
        Serializer::new(String::new()).extend_pairs(query).finish()
    );
    report(runtime::block_on(local::answer(
        options.web_config.as_deref(),
        &config,
        Method::POST,
        &path,
    )))
}

/// `login`: prints a code for a browser.
pub(super) fn login(options: &Options) -> ExitCode {
    post(options, CODE_PATH, &[])
}

/// `close`: closes the unknown alerts that all of the words name, or lists all without words.
pub(super) fn close(options: &Options, what: &[String], all: bool) -> ExitCode {
    post(
        options,
        CLOSE_PATH,
        &[
            ("what", &what.join(" ")),
            ("all", if all { "1" } else { "0" }),
        ],
    )
}
