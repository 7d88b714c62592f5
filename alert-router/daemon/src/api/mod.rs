//! The clients of Prometheus and Alertmanager. [`Api`] is one such server, with the password and
//! the certificate that it needs.
//!
//! These servers belong to the cluster, so they are never asked through a proxy.
//!
//! `prometheus` and `alertmanager` have the paths of each. Commands read through `reading`.

pub mod alertmanager;
pub mod prometheus;
pub mod prometheus_pages;
mod reading;

use std::sync::Arc;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use gjallarhorn_client::{Client, Error, Method, Request, Response, Settings};
use serde::de::DeserializeOwned;

use crate::config::Access;
use crate::secrets::{Credentials, Secrets};
pub use reading::{WrongStatus, command_limits, plain_page, within};

/// What a question to a server shows about it.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Asked<T> {
    Answered(T),
    /// It runs, but refuses the question or gives an answer that cannot be read.
    Refused,
    /// It cannot be reached, or is not ready.
    Dead,
}

impl<T: DeserializeOwned> Asked<T> {
    pub(crate) fn of(response: Result<Response, Error>) -> Self {
        match response {
            Ok(response) if response.status == 200 => {
                serde_json::from_slice(&response.body).map_or(Self::Refused, Self::Answered)
            }
            Ok(response) if response.status < 500 => Self::Refused,
            Ok(_) | Err(_) => Self::Dead,
        }
    }
}

/// One server.
#[derive(Clone, Debug)]
pub struct Api {
    client: Client,
    url: String,
    access: Access,
    secrets: Arc<Secrets>,
    /// See [`Api::with_advice`].
    section: Option<&'static str>,
}

impl Api {
    /// The server at `url`, which may have a path. Of `limits`, the deadline and the size of a
    /// response are used.
    ///
    /// # Errors
    /// The URL or the certificate is invalid.
    pub fn new(
        url: &str,
        access: &Access,
        credentials: &Credentials,
        limits: Settings,
    ) -> Result<Api, Error> {
        Request::new(Method::GET, url)?;
        let extra_roots = credentials.certificate(access.extra_root_file.as_deref());
        // Most servers in a home network have no TLS, also those with a password.
        let client = Client::new(Settings {
            plain_anywhere: true,
            extra_roots,
            ..limits
        })?;
        let url = url.trim_end_matches('/').to_owned();
        Ok(Api {
            client,
            url,
            access: access.clone(),
            secrets: credentials.secrets.clone(),
            section: None,
        })
    }

    /// The same for a command, which has not read the files of `access` yet.
    pub fn connect(url: &str, access: &Access, limits: Settings) -> anyhow::Result<Api> {
        let secrets: Vec<_> = access.secret_files().collect();
        let credentials =
            Credentials::read(&secrets, access.extra_root_file.as_deref().as_slice())?;
        Ok(Api::new(url, access, &credentials, limits)?)
    }

    /// Its URL, without a slash at the end.
    #[must_use]
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Reads a path, which begins with a slash.
    ///
    /// # Errors
    /// No response arrives.
    pub async fn get(&self, path: &str) -> Result<Response, Error> {
        self.client.send(self.request(Method::GET, path)?).await
    }

    /// Sends JSON to a path.
    ///
    /// # Errors
    /// No response arrives.
    pub async fn post(&self, path: &str, json: String) -> Result<Response, Error> {
        self.client
            .send(
                self.request(Method::POST, path)?
                    .header("content-type", "application/json")?
                    .body(json),
            )
            .await
    }

    /// Deletes what is at a path.
    ///
    /// # Errors
    /// No response arrives.
    pub async fn delete(&self, path: &str) -> Result<Response, Error> {
        self.client.send(self.request(Method::DELETE, path)?).await
    }

    fn request(&self, method: Method, path: &str) -> Result<Request, Error> {
        let request = Request::new(method, &format!("{}{path}", self.url))?;
        match self.authorization() {
            Some(value) => request.header("authorization", &value),
            None => Ok(request),
        }
    }

    /// Looked up for each request, so that a new password is used.
    fn authorization(&self) -> Option<String> {
        if let Some(file) = &self.access.bearer_token_file {
            return Some(format!("Bearer {}", self.secrets.get(file)?.reveal()));
        }
        let basic = self.access.basic_auth.as_ref()?;
        let pair = format!(
            "{}:{}",
            basic.username,
            self.secrets.get(&basic.password_file)?.reveal()
        );
        Some(format!("Basic {}", BASE64_STANDARD.encode(pair)))
    }
}
