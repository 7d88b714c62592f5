//! Asks Prometheus or Alertmanager, and reads what both have in common.

use anyhow::{Context, Result, bail};
use gjallarhorn_client::{ErrorKind, Response};
use gjallarhorn_service::config::{parse, seconds_in_any_order};
use jiff::Timestamp;
use serde::de::DeserializeOwned;

use crate::api::WrongStatus;
use crate::api::prometheus_pages::{Answer, Page};
use crate::api::{Api, command_limits};
use crate::config::Access;
use crate::secrets::Credentials;

/// The largest configuration.
const CONFIG_BYTES: usize = 1 << 20;
/// The deepest one; see [`depth`].
const CONFIG_DEPTH: usize = 500;

/// A server with an API, at the URL that a person gave.
#[derive(Clone, Debug)]
pub(super) struct Server {
    api: Api,
    /// The section of the configuration with its password.
    key: &'static str,
}

impl Server {
    /// The server at `url`, with the settings of the section `key`.
    pub(super) fn new(
        url: &str,
        key: &'static str,
        access: &Access,
        credentials: &Credentials,
    ) -> Result<Server> {
        Ok(Server {
            api: Api::new(url, access, credentials, command_limits())?,
            key,
        })
    }

    /// Reads a page of the API of Prometheus.
    pub(super) async fn ask<P: Page>(&self) -> Result<P> {
        Ok(self.get::<Answer<P>>(P::PATH).await?.data)
    }

    /// Reads JSON from a path of the API.
    pub(super) async fn get<T: DeserializeOwned>(&self, path: &str) -> Result<T> {
        let answer = serde_json::from_slice(&self.page(path).await?.body);
        answer.ok().with_context(|| {
            format!(
                "{} does not answer as expected. Is this the right server?",
                self.url(path)
            )
        })
    }

    /// Reads a page.
    pub(super) async fn page(&self, path: &str) -> Result<Response> {
        let (url, key) = (self.url(path), self.key);
        let response = match self.api.get(path).await {
            Err(error) if error.kind == ErrorKind::Tls => {
                bail!("{error} (`{key}.extra_root_file`)")
            }
            response => response?,
        };
        let status = response.status;
        let advice = match status {
            200 => return Ok(response),
            401 | 403 => {
                format!(". Set or correct `{key}.basic_auth` or `{key}.bearer_token_file`")
            }
            503 => ". If it is still starting, run this check again later".to_owned(),
            _ => ". Is this the right server, with its scheme and path?".to_owned(),
        };
        bail!(WrongStatus {
            url,
            status,
            advice
        })
    }

    fn url(&self, path: &str) -> String {
        format!(
            "{}{}",
            self.api.url(),
            path.split('?').next().unwrap_or(path)
        )
    }
}

/// The page of metrics of an exporter at `HOST:PORT` without TLS or a password.
pub(super) async fn metrics_at(address: &str) -> Result<String> {
    let url = format!("http://{address}");
    let exporter = Server::new(&url, "", &Access::default(), &Credentials::default())?;
    let page = exporter.page("/metrics").await?;
    Ok(String::from_utf8_lossy(&page.body).into_owned())
}

/// The time by the server's clock.
pub(super) fn date(response: &Response) -> Option<Timestamp> {
    jiff::fmt::rfc2822::DateTimeParser::new()
        .parse_timestamp(response.header("date")?)
        .ok()
}

/// Reads the configuration that a server shows.
pub(super) fn configuration<T: DeserializeOwned>(text: &str) -> Result<T> {
    if text.len() > CONFIG_BYTES || depth(text) > CONFIG_DEPTH {
        bail!("its configuration is too large");
    }
    Ok(parse("its configuration", text)?)
}

/// The most brackets that are open at the same time. The parser needs a time that grows with the
/// square of this.
fn depth(text: &str) -> usize {
    let (mut open, mut deepest) = (0_usize, 0);
    for byte in text.bytes() {
        match byte {
            b'[' | b'{' => open += 1,
            b']' | b'}' => open = open.saturating_sub(1),
            _ => {}
        }
        deepest = deepest.max(open);
    }
    deepest
}

/// The whole seconds of a time as both servers write it: `1m30s`, `500ms`.
pub(super) fn seconds(text: &str) -> Option<u64> {
    let whole = text
        .strip_suffix("ms")
        .map_or(text, |rest| rest.trim_end_matches(char::is_numeric));
    let is_below_a_second = whole.is_empty() && !text.is_empty();
    if is_below_a_second {
        Some(0)
    } else {
        seconds_in_any_order(whole).filter(|seconds| *seconds <= u32::MAX.into())
    }
}

/// `HOST:PORT` of a URL; empty if it is none.
pub(super) fn address(url: &str) -> String {
    crate::names::address(url).unwrap_or_default()
}
