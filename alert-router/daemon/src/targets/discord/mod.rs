//! Discord webhooks as notification targets.
//!
//! [`webhook_url`] parses the URL, [`request`] makes the JSON and sends it, [`response`] reads
//! status, headers (`Retry-After`, `X-RateLimit-…`) and error code, and [`rate_limiter`] says when
//! the next request may follow. serenity's own HTTP client is not used: it drops `Retry-After` and
//! prints tokens in its errors.

mod graph;
pub(crate) mod id;
mod quotas;
mod rate_limiter;
pub mod reactions;
pub mod request;
pub(crate) mod response;
mod setup;
pub mod transport;
pub mod webhook_url;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use bytes::Bytes;
use gjallarhorn_client::{Client, Method, Settings};
use gjallarhorn_engine::{Mentions, Severity, Target};
use gjallarhorn_service::secret::SecretFile;
use schemars::JsonSchema;
use serde::Deserialize;

use super::TestMessage;
use super::section::Named;
use crate::secrets::{Credentials, Shape};
use crate::worker::Workers;
use request::{Body, exchange};
use webhook_url::WebhookUrl;

/// One Discord webhook.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Discord {
    /// A file with the webhook URL. Whoever knows the URL can post.
    pub webhook_url_file: SecretFile,
    /// Who is mentioned by new messages, by severity.
    #[serde(default)]
    pub mentions: MentionsBySeverity,
    /// A thread or forum post to write into.
    #[serde(default, deserialize_with = "id::optional")]
    pub thread_id: Option<u64>,
    /// Allow `http://` to this machine, for tests against a fake Discord.
    #[serde(default)]
    pub allow_http_loopback: bool,
    /// An additional root certificate (PEM), for a fake Discord with TLS.
    #[serde(default)]
    pub extra_root_file: Option<PathBuf>,
}

/// Who is mentioned.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct MentionsBySeverity {
    /// For critical alerts.
    pub critical: Mention,
    /// For warnings.
    pub warning: Mention,
}

/// The Discord ids to mention.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Mention {
    /// Role ids.
    #[serde(deserialize_with = "id::list")]
    pub roles: Vec<u64>,
    /// User ids.
    #[serde(deserialize_with = "id::list")]
    pub users: Vec<u64>,
}

impl Named for Discord {
    const KEY: &str = "discord";

    fn target(&self) -> Target {
        let mentions = [Severity::Critical, Severity::Warning]
            .map(|severity| (severity, self.mentions(severity)))
            .into();
        Target {
            mentions,
            ..Target::default()
        }
    }

    fn secrets(&self) -> Vec<&SecretFile> {
        vec![&self.webhook_url_file]
    }

    fn shape(&self) -> Option<(&SecretFile, Shape)> {
        Some((&self.webhook_url_file, |secret| {
            let url = WebhookUrl::parse(secret, None);
            url.map(drop).map_err(|error| error.to_string())
        }))
    }

    fn certificate(&self) -> Option<&Path> {
        self.extra_root_file.as_deref()
    }

    fn start_all(section: &BTreeMap<String, Self>, workers: &mut Workers) -> Result<()> {
        start(section, workers).map(drop)
    }

    async fn check(&self, credentials: &Credentials) -> Result<String> {
        let url = self.url(credentials)?;
        self.request(Method::GET, &url.lookup(), None, credentials)
            .await?;
        Ok(format!("the webhook {} exists", url.id()))
    }

    async fn send_test(&self, test: &TestMessage, credentials: &Credentials) -> Result<()> {
        let url = self.url(credentials)?;
        let mut message = test.message.discord.clone();
        let mentions = self.mentions(test.severity);
        message.silent = test.severity == Severity::Info;
        message
            .content
            .extend(mentions.roles.iter().map(|id| format!(" <@&{id}>")));
        message
            .content
            .extend(mentions.users.iter().map(|id| format!(" <@{id}>")));
        message.mentions = mentions;
        let body = request::create(&message)?;
        let to = url.create();
        self.request(Method::POST, &to, Some(body), credentials)
            .await
            .map(drop)
    }
}

/// Starts the workers, and returns their webhooks. Other requests through these keep the same rate
/// limits.
pub(crate) fn start(
    section: &BTreeMap<String, Discord>,
    workers: &mut Workers,
) -> Result<Vec<transport::Webhook>> {
    let limiter = transport::restored_limiter(&workers.rate_limits, &workers.shared.clock);
    let mut webhooks = Vec::new();
    for (name, discord) in section {
        let client = discord
            .client(&workers.credentials)
            .with_context(|| format!("discord.{name}"))?;
        let webhook = transport::Webhook {
            name: name.clone(),
            url_file: discord.webhook_url_file.clone(),
            thread: discord.thread_id,
            secrets: workers.credentials.secrets.clone(),
            client,
            limiter: limiter.clone(),
            shared: workers.shared.clone(),
        };
        workers.start(name, graph::WithGraphs::new(webhook.clone()));
        webhooks.push(webhook);
    }
    Ok(webhooks)
}

/// A client with the user agent that Discord requires.
pub(crate) fn client(
    credentials: &Credentials,
    extra_root_file: Option<&Path>,
    plain_loopback: bool,
) -> Result<Client> {
    let home =
        gjallarhorn_release::published("README.md").unwrap_or_else(|| "gjallarhorn".to_owned());
    let settings = Settings {
        user_agent: format!("DiscordBot ({home}, {})", env!("CARGO_PKG_VERSION")),
        plain_loopback,
        ..credentials.client_settings(extra_root_file)
    };
    Ok(Client::new(settings)?)
}

impl Discord {
    fn mentions(&self, severity: Severity) -> Mentions {
        let Mention { roles, users } = match severity {
            Severity::Critical => self.mentions.critical.clone(),
            Severity::Warning => self.mentions.warning.clone(),
            Severity::Info => Mention::default(),
        };
        Mentions { roles, users }
    }

    /// An HTTPS client for Discord, or for a fake one if the configuration says so.
    fn client(&self, credentials: &Credentials) -> Result<Client> {
        let root = self.extra_root_file.as_deref();
        client(credentials, root, self.allow_http_loopback)
    }

    fn url(&self, credentials: &Credentials) -> Result<WebhookUrl> {
        let file = &self.webhook_url_file;
        let secret = credentials
            .secrets
            .get(file)
            .with_context(|| format!("{} was not read", file.shown()))?;
        WebhookUrl::parse(&secret, self.thread_id).with_context(|| file.to_string())
    }

    /// Sends a request that must succeed. The error says what to do and contains no secret.
    async fn request(
        &self,
        method: Method,
        url: &gjallarhorn_service::secret::Secret,
        body: Option<Body>,
        credentials: &Credentials,
    ) -> Result<(response::Response, Bytes)> {
        let reason = match exchange(&self.client(credentials)?, method, url, body).await {
            Ok((response, body)) if (200..300).contains(&response.status) => {
                return Ok((response, body));
            }
            Ok((response, _)) => response::remedy(&response, &self.webhook_url_file),
            Err(failure) => failure.reason,
        };
        bail!("{}", credentials.secrets.scrub(&reason))
    }
}
