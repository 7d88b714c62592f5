//! The commands that the running router carries out.

use std::process::ExitCode;

use gjallarhorn_client::Method;
use gjallarhorn_service::runtime;

use super::cli::Options;
use super::{WRONG, local, read, report, serve};
use crate::pages::close;
use crate::pages::login::CODE_PATH;

/// Sends a request, and prints the answer.
pub(super) fn post(options: &Options, path: &str, query: &[(&str, &str)]) -> ExitCode {
    let Some(config) = read(&serve::source(options)) else { return WRONG.into() };
    let pairs: Vec<String> = query.iter().map(|(name, value)| format!("{name}={}", encoded(value))).collect();
    let path = format!("{path}?{}", pairs.join("&"));
    report(runtime::block_on(local::ask(options.web_config.as_deref(), &config, Method::POST, &path)))
}

/// `login`: prints a code for a browser.
pub(super) fn login(options: &Options) -> ExitCode {
    post(options, CODE_PATH, &[])
}

/// `close`: closes the unknown alerts that all of the words name, or lists all without words.
pub(super) fn close(options: &Options, what: &[String], all: bool) -> ExitCode {
    post(options, close::API_PATH, &[("what", &what.join(" ")), ("all", if all { "1" } else { "0" })])
}

/// Everything but letters and digits as `%XX`.
fn encoded(text: &str) -> String {
    let encode = |byte: u8| if byte.is_ascii_alphanumeric() { char::from(byte).into() } else { format!("%{byte:02X}") };
    text.bytes().map(encode).collect()
}
