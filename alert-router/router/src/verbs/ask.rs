//! The commands that the running router carries out.

use std::process::ExitCode;

use gjallarhorn_client::Method;
use gjallarhorn_service::runtime;
use url::form_urlencoded::Serializer;

use super::cli::Options;
use super::running::last_config;
use super::{WRONG, local, read_config, report, serve};
use crate::pages::close;
use crate::pages::login::CODE_PATH;

/// Sends a request, and prints the answer.
pub(super) fn post(options: &Options, path: &str, query: &[(&str, &str)]) -> ExitCode {
    // While its file has a mistake, the router runs with the last good one.
    let source = serve::source(options);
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
        close::API_PATH,
        &[
            ("what", &what.join(" ")),
            ("all", if all { "1" } else { "0" }),
        ],
    )
}
