//! Heartbeats: requests to an external monitoring service while notifications are delivered.
//!
//! No heartbeat is sent when the journal cannot be written, when a notification waits for too long,
//! or when an expected sender is silent. The external service then raises its own alert.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use gjallarhorn_client::{Client, ErrorKind, Method, Proxies, Request, Settings};
use gjallarhorn_service::secret::{Secret, environment};
use tokio::task::JoinSet;
use tracing::warn;

use crate::config::{Config, Heartbeat};
use crate::secrets::Credentials;
use crate::shared::Shared;

/// A heartbeat that has failed is repeated after this time at the latest.
const AGAIN: Duration = Duration::from_secs(60);

/// Starts the heartbeats, if they are configured.
///
/// # Errors
/// The certificate is invalid.
pub(crate) fn spawn(
    config: &Config,
    shared: Arc<Shared>,
    credentials: &Credentials,
    tasks: &mut JoinSet<()>,
) -> Result<()> {
    *shared.heartbeat() = None;
    let Some(heartbeat) = config.heartbeat.clone() else {
        return Ok(());
    };
    let (client, secrets) = (
        client_of(&heartbeat, credentials)?,
        credentials.secrets.clone(),
    );
    tasks.spawn(async move {
        let mut ticks = tokio::time::interval(heartbeat.every.get());
        loop {
            ticks.tick().await;
            if let Some(reason) = ill(&shared) {
                warn!(reason, "heartbeat withheld");
                shared.metrics.heartbeat("withheld");
                continue;
            }

            let sent = match secrets.get(&heartbeat.url_file) {
                Some(url) => send(&client, &url).await,
                None => Err("its URL was not read".to_owned()),
            };
            if let Err(reason) = &sent {
                warn!(reason, "heartbeat failed");
                ticks.reset_after(AGAIN.min(heartbeat.every.get()));
            }
            let word = if sent.is_ok() { "ok" } else { "failed" };
            *shared.heartbeat() = Some(sent);
            shared.metrics.heartbeat(word);
        }
    });
    Ok(())
}

/// The HTTP client for heartbeats with the default settings.
///
/// # Errors
/// No client can be made.
pub fn client() -> Result<Client> {
    Ok(Client::new(settings())?)
}

fn settings() -> Settings {
    Settings {
        plain_local: true,
        proxies: Proxies::from_environment(&environment),
        ..Settings::default()
    }
}

fn client_of(heartbeat: &Heartbeat, credentials: &Credentials) -> Result<Client> {
    let extra_roots = credentials.certificate(heartbeat.extra_root_file.as_deref());
    Client::new(Settings {
        extra_roots,
        plain_anywhere: heartbeat.allow_http,
        ..settings()
    })
    .context("heartbeat")
}

/// Connects to the service. A request would tell it that the router works.
///
/// # Errors
/// A heartbeat would not get there.
pub async fn check(heartbeat: &Heartbeat, credentials: &Credentials) -> Result<String> {
    let url = credentials
        .secrets
        .get(&heartbeat.url_file)
        .context("its URL was not read")?;
    match client_of(heartbeat, credentials)?.reach(&Request::new(Method::GET, url.reveal())?).await {
        Ok(()) => Ok("a connection can be opened; no heartbeat was sent, so the rest of the URL is not checked".into()),
        Err(error) if error.kind == ErrorKind::Unusable => {
            bail!("{error}. Use https://, or set `heartbeat.allow_http: true`")
        }
        Err(error) => Err(error.into()),
    }
}

/// Sends one heartbeat.
///
/// # Errors
/// Why it failed, without the URL.
pub async fn send(client: &Client, url: &Secret) -> Result<(), String> {
    let request = Request::new(Method::GET, url.reveal()).map_err(|error| error.to_string())?;
    match client.send(request).await {
        // Some versions of healthchecks.io give this answer the status 200.
        Ok(response) if response.body.starts_with(b"OK (not found)") => {
            Err("the service does not know this URL".to_owned())
        }
        Ok(response) if (200..300).contains(&response.status) => Ok(()),
        Ok(response) => Err(format!(
            "the service answered with status {}",
            response.status
        )),
        Err(error) => Err(error.to_string()),
    }
}

/// Why no heartbeat may be sent, if there is a reason.
fn ill(shared: &Shared) -> Option<String> {
    if let Some(reason) = shared.journal().failing {
        return Some(format!("journal: {reason}"));
    }
    if let Some((source, _)) = shared.engine().senders().find(|(_, status)| status.silent) {
        return Some(format!("no webhook from {source}"));
    }
    let now = shared.clock.now();
    shared.targets().into_iter().find_map(|(name, status)| {
        (status.stopped || status.is_late(now))
            .then(|| format!("messages do not reach the target {name}"))
    })
}
