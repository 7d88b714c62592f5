//! How a command reads a page of a server. Any other status than 200 is an error, which has that
//! status.

use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use gjallarhorn_client::{ErrorKind, Response, Settings};
use serde::de::DeserializeOwned;

use super::Api;
use super::prometheus_pages::{Answer, Page};
use crate::config::Access;

/// The limits of a command, which may read some thousand targets or rules.
pub fn command_limits() -> Settings {
    Settings {
        body_limit: 32 << 20,
        ..Settings::default()
    }
}

/// The same with a deadline of so many seconds.
pub fn within(seconds: u64) -> Settings {
    Settings {
        deadline: Duration::from_secs(seconds),
        ..command_limits()
    }
}

/// The text of a page at `HOST:PORT`, without TLS or a password.
pub async fn plain_page(address: &str, path: &str, limits: Settings) -> Result<String> {
    let server = Api::connect(&format!("http://{address}"), &Access::default(), limits)?;
    server.text(path).await
}

/// A server has answered with another status than 200.
#[derive(Debug, thiserror::Error)]
#[error("{url} answers with status {status}{advice}")]
pub struct WrongStatus {
    url: String,
    status: u16,
    /// Empty, or begins with a full stop.
    advice: String,
}

impl WrongStatus {
    /// The status, if that is what an error is about.
    pub fn of(error: &anyhow::Error) -> Option<u16> {
        error.downcast_ref::<Self>().map(|wrong| wrong.status)
    }
}

impl Api {
    /// Adds advice to its errors. `section` has its password in the configuration.
    pub fn with_advice(self, section: &'static str) -> Api {
        Api {
            section: Some(section),
            ..self
        }
    }

    /// Reads a page of the API of Prometheus.
    pub async fn ask<P: Page>(&self) -> Result<P> {
        Ok(self.json::<Answer<P>>(P::PATH).await?.data)
    }

    /// Reads JSON.
    pub async fn json<T: DeserializeOwned>(&self, path: &str) -> Result<T> {
        let answer = serde_json::from_slice(&self.page(path).await?.body);
        answer.ok().with_context(|| {
            let url = self.url_of(path);
            format!("{url} does not answer as expected. Is this the right server?")
        })
    }

    /// Reads text.
    pub async fn text(&self, path: &str) -> Result<String> {
        Ok(String::from_utf8_lossy(&self.page(path).await?.body).into_owned())
    }

    /// Reads a page with its headers.
    pub async fn page(&self, path: &str) -> Result<Response> {
        let response = match (self.get(path).await, self.section) {
            (Err(error), Some(section)) if error.kind == ErrorKind::Tls => {
                bail!("{error} (`{section}.extra_root_file`)")
            }
            (response, _) => response?,
        };
        let advice = match (response.status, self.section) {
            (200, _) => return Ok(response),
            (_, None) => String::new(),
            (401 | 403, Some(section)) => {
                format!(". Set or correct `{section}.basic_auth` or `{section}.bearer_token_file`")
            }
            (503, _) => ". If it is still starting, run this check again later".to_owned(),
            _ => ". Is this the right server, with its scheme and path?".to_owned(),
        };
        bail!(WrongStatus {
            url: self.url_of(path),
            status: response.status,
            advice
        })
    }

    /// Without the query, which tells a person nothing.
    fn url_of(&self, path: &str) -> String {
        format!("{}{}", self.url, path.split('?').next().unwrap_or(path))
    }
}
