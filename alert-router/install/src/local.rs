//! Connects to the router that runs on this machine.

use std::path::Path;

use anyhow::{Context as _, Result, bail};
use gjallarhorn_client::{Client, Method, Request, Settings};
use gjallarhorn_daemon::access::key::Key;
use gjallarhorn_daemon::access::{LOCAL_HEADER, local_proof};
use gjallarhorn_daemon::config::Config;
use gjallarhorn_daemon::control::DISCORD_COMMANDS_PATH;
use gjallarhorn_daemon::endpoint::SENDERS_PATH;
use gjallarhorn_daemon::endpoint::arrivals::Report;
use gjallarhorn_daemon::endpoint::auth::Authentication;
use gjallarhorn_daemon::secrets::Credentials;
use gjallarhorn_daemon::shared::CommandsState;
use gjallarhorn_service::http::WebConfig;

/// The largest answer. A status lists every open group, and the router stays below this in memory.
const ANSWER_BYTES: usize = 64 * 1024 * 1024;
/// Why a router without a token refuses a command.
pub(crate) const NO_KEY: &str = "the running router refuses this; run it with sudo, and with the router's configuration. \
     A changed `state_dir` needs a restart: stop the router, and move all files of the old directory first";

/// The URL of the router on this machine, and a client for it. With TLS, the client accepts only
/// the certificate that the router uses.
///
/// # Errors
/// The file with the certificate cannot be read.
pub(crate) fn client(web_config: Option<&Path>, config: &Config) -> Result<(Client, String)> {
    let certificate =
        WebConfig::find(web_config)?.and_then(|file| file.certificate().map(<[u8]>::to_vec));
    let scheme = if certificate.is_some() {
        "https"
    } else {
        "http"
    };
    let settings = Settings {
        body_limit: ANSWER_BYTES,
        plain_loopback: true,
        plain_anywhere: true,
        only_certificate: certificate,
        ..Settings::default()
    };
    Ok((
        Client::new(settings)?,
        format!("{scheme}://{}", config.local_address()),
    ))
}

/// Sends a request to the running router, with the token of the configuration, and returns the
/// answer.
///
/// # Errors
/// The token cannot be read, the router does not answer, or it refuses the request.
pub async fn answer(
    web_config: Option<&Path>,
    config: &Config,
    method: Method,
    path: &str,
) -> Result<String> {
    let (status, answer) = request(web_config, config, method, path).await?;
    match status {
        200 => Ok(answer),
        401 if !config.endpoint.has_secret() => bail!(NO_KEY),
        401 => bail!("the running router refuses the token of this configuration; reload it"),
        404 => bail!("the running router is older than this program; restart it"),
        _ => bail!("{}", answer.trim_end()),
    }
}

/// The same with the status of any answer.
pub(super) async fn request(
    web_config: Option<&Path>,
    config: &Config,
    method: Method,
    path: &str,
) -> Result<(u16, String)> {
    let endpoint = &config.endpoint;
    let credentials = Credentials::read(&Vec::from_iter(endpoint.secret_files()), &[])?;
    let (client, url) = client(web_config, config)?;
    let mut request = Request::new(method, &format!("{url}{path}"))
        .context("this cannot be sent to the router")?;
    if let Some(authorization) = Authentication::new(endpoint, credentials.secrets).header() {
        request = request.header("authorization", &authorization)?;
    }
    if let Some(key) = Key::read(&config.state_dir) {
        request = request.header(LOCAL_HEADER, &local_proof(&key))?;
    }
    let response = client
        .send(request)
        .await
        .context("the router does not answer; is it running?")?;
    let answer = String::from_utf8_lossy(&response.body).into_owned();
    Ok((response.status, answer))
}

/// Asks the running router which webhooks have arrived.
///
/// # Errors
/// As [`answer`].
pub(crate) async fn arrivals(web_config: Option<&Path>, config: &Config) -> Result<Report> {
    let answer = answer(web_config, config, Method::GET, SENDERS_PATH).await?;
    serde_json::from_str(&answer).context("another program answers at the router's address")
}

/// Asks the running router whether its commands work in Discord.
///
/// # Errors
/// As [`answer`].
pub(crate) async fn discord_commands(
    web_config: Option<&Path>,
    config: &Config,
) -> Result<CommandsState> {
    let answer = answer(web_config, config, Method::GET, DISCORD_COMMANDS_PATH).await?;
    serde_json::from_str(&answer).context("another program answers at the router's address")
}
