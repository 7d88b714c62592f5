//! Sends requests to the exporter that is already running on this machine. It has more data than
//! this process could read at once, and it holds the locks of the child processes.

use std::io::{self, Write as _};
use std::sync::Once;
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use gjallarhorn_client::{Client, Method, Request, Settings};
use gjallarhorn_service::http::WebConfig;
use gjallarhorn_service::{runtime, secret};

use crate::assembly;
use crate::cli::Options;
use crate::registry::{COMBINED_PORT, ROLES};

/// The longest answer is that of `safe-to-stop`, which takes up to nine seconds if a node hangs.
const DEADLINE: Duration = Duration::from_secs(10);
/// The largest answer in bytes.
const LIMIT: usize = 16 * 1024 * 1024;
/// What the service answers to a request that is not encrypted.
const USES_TLS: &str = "this port uses TLS";

/// The answer of a service.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Response {
    /// The address of the service.
    pub(super) address: String,
    /// The HTTP status.
    pub(super) status: u16,
    /// The body.
    pub(super) body: String,
}

/// The addresses to try: those of the flags, otherwise the default ports.
pub(super) fn addresses(options: &Options) -> Vec<String> {
    if !options.listen.is_empty() {
        return options.listen.clone();
    }
    ROLES
        .iter()
        .map(|kind| kind.port)
        .chain([COMBINED_PORT])
        .map(|port| format!(":{port}"))
        .collect()
}

/// `HOST:PORT` for an address to listen on. `:PORT` is this machine.
pub(super) fn with_host(address: &str) -> String {
    if address.starts_with(':') {
        format!("127.0.0.1{address}")
    } else {
        address.to_owned()
    }
}

/// Requests `path` from the service at `address` (`:PORT` is this machine); `None` if there is no
/// answer. If a service runs and cannot be asked, that is printed, once.
pub(super) fn ask(options: &Options, address: &str, path: &str) -> Option<Response> {
    try_ask(options, address, path)?.inspect_err(tell).ok()
}

/// The same with the reason why a service cannot be asked, for [`tell`].
pub(super) fn try_ask(
    options: &Options,
    address: &str,
    path: &str,
) -> Option<anyhow::Result<Response>> {
    let address = with_host(address);
    let plain = send(&address, path, None, None).ok()?;
    let uses_tls = plain.status == 400 && plain.body.starts_with(USES_TLS);
    if !uses_tls && plain.status != 401 {
        return Some(Ok(plain));
    }
    Some(
        ask_protected(options, &address, path, uses_tls)
            .with_context(|| format!("cannot ask the service at {address}")),
    )
}

/// Prints the first reason why a service cannot be asked.
pub(super) fn tell(error: &anyhow::Error) {
    static TOLD: Once = Once::new();
    TOLD.call_once(|| _ = writeln!(io::stderr(), "gjallarhorn-exporter: {error:#}"));
}

/// Asks a service with TLS or users. Only the certificate in the web configuration is accepted, and
/// if that has one, the password is never sent without it.
fn ask_protected(
    options: &Options,
    address: &str,
    path: &str,
    uses_tls: bool,
) -> anyhow::Result<Response> {
    let web = WebConfig::find(options.web_config.as_deref())
        .context("it has TLS or users, so this may need sudo")?;
    let web =
        web.filter(|web| web.certificate().is_some() == uses_tls && (uses_tls || web.has_users()));
    let web = web.context("it has TLS or users. Name its file with --web.config.file")?;
    let anonymous = send(address, path, web.certificate(), None)?;
    if anonymous.status != 401 {
        return Ok(anonymous);
    }
    let Some(file) = assembly::settings(options)?
        .quorum
        .exporters
        .credentials_file
    else {
        bail!(
            "it asks for a password. Write NAME:PASSWORD to a file, and name that in the configuration: \
             `quorum: {{exporters: {{credentials-file: FILE}}}}`"
        );
    };
    let authorization = format!(
        "Basic {}",
        BASE64_STANDARD.encode(file.read_private(&secret::environment)?.reveal())
    );
    let response = send(address, path, web.certificate(), Some(&authorization))?;
    ensure!(
        response.status != 401,
        "it refuses the password in `credentials-file`"
    );
    Ok(response)
}

fn send(
    address: &str,
    path: &str,
    certificate: Option<&[u8]>,
    authorization: Option<&str>,
) -> anyhow::Result<Response> {
    let scheme = if certificate.is_some() {
        "https"
    } else {
        "http"
    };
    let mut request = Request::new(Method::GET, &format!("{scheme}://{address}{path}"))?;
    if let Some(authorization) = authorization {
        request = request.header("authorization", authorization)?;
    }
    let client = Client::new(Settings {
        deadline: DEADLINE,
        body_limit: LIMIT,
        only_certificate: certificate.map(<[u8]>::to_vec),
        plain_anywhere: true,
        ..Settings::default()
    })?;
    let response =
        runtime::block_on(async { Ok::<_, anyhow::Error>(client.send(request).await?) })?;
    let body = String::from_utf8_lossy(&response.body).into_owned();
    Ok(Response {
        address: address.to_owned(),
        status: response.status,
        body,
    })
}
