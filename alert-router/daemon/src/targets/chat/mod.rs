//! What Slack, Telegram and ntfy share: requests are spaced by [`pace`], and a file follows its
//! message in a request of its own.

mod pace;

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, anyhow};
use bytes::Bytes;
use gjallarhorn_client::{
    Client, Delivery as Sent, ErrorKind, Method, Request, Response, Settings,
};
use gjallarhorn_engine::{Attachment, Draft, Notification, Outcome, Severity};
use tokio::time::Instant;
use tracing::warn;

use super::form::File;
use super::section::Named;
use crate::clock::ms;
use crate::journal::Entry;
use crate::journal::rows::outcome_words;
use crate::secrets::Credentials;
use crate::shared::Shared;
use crate::worker::{Delivery, Posted, Transport, Workers};
use pace::Pace;
pub(crate) use pace::Rate;

/// The name of the row in which the journal keeps the pace over a restart.
const ROUTE: &str = "pace";
/// How often a message is sent again because its list did not arrive. It rings each time.
const MAX_REPEATS: u32 = 2;

/// The requests of one service.
pub(crate) trait Service: Send + 'static {
    /// Its rate limit.
    fn rate(&self) -> Rate;

    /// Whether [`Service::attach`] can work.
    fn takes_files(&self) -> bool {
        true
    }

    /// Posts or edits a message. Also returns the list of alerts that should follow it.
    fn post(
        &mut self,
        notification: &Notification,
        draft: Draft,
    ) -> impl Future<Output = (Outcome, Option<Attachment>)> + Send;

    /// Sends a file that belongs to a message, without a sound.
    fn attach(
        &mut self,
        message: &Posted,
        file: File,
    ) -> impl Future<Output = Result<(), Outcome>> + Send;
}

/// Starts a worker for each target of a section, with the service that `connect` makes for it.
pub(super) fn start_all<T: Named, S: Service>(
    section: &BTreeMap<String, T>,
    workers: &mut Workers,
    connect: impl Fn(&T, &Credentials) -> Result<S>,
) -> Result<()> {
    for (name, target) in section {
        let service =
            connect(target, &workers.credentials).with_context(|| format!("{}.{name}", T::KEY))?;
        start(workers, name, service);
    }
    Ok(())
}

/// Starts the worker of the target `name`.
fn start(workers: &mut Workers, name: &str, service: impl Service) {
    let shared = workers.shared.clone();
    let stored = workers
        .rate_limits
        .iter()
        .find(|row| row.webhook == name && row.route == ROUTE);
    let left = stored.map_or(Duration::ZERO, |row| row.left(shared.clock.now()));
    let pace = Pace::new(service.rate(), Instant::now(), left);
    workers.start(
        name,
        Chat {
            name: name.to_owned(),
            service,
            pace,
            repeats: 0,
            shared,
        },
    );
}

/// The transport of a service.
struct Chat<S> {
    name: String,
    service: S,
    pace: Pace,
    /// How many lists in a row did not arrive.
    repeats: u32,
    shared: Arc<Shared>,
}

impl<S: Service> Transport for Chat<S> {
    fn delay(&self, notification: &Notification) -> Duration {
        self.pace.delay(
            Instant::now(),
            notification.severity == Severity::Critical && notification.announces(),
        )
    }

    fn combines(&self) -> bool {
        self.pace.is_busy(Instant::now())
    }

    async fn send(&mut self, notification: &Notification, draft: Draft) -> Delivery {
        let line = draft.line().to_owned();
        self.pace.sent(Instant::now());
        let (mut outcome, list) = self.service.post(notification, draft).await;
        self.learn(&outcome);
        if let (Outcome::Delivered { remote_id, .. }, Some(list)) = (&outcome, list) {
            let message = Posted {
                id: remote_id.clone().unwrap_or_default(),
                line,
            };
            outcome = self.send_list(&message, list).await.unwrap_or(outcome);
        }
        let wait_ms = ms(self.pace.used(Instant::now()));
        let until_ms = self.shared.clock.now().0.saturating_add(wait_ms);
        let pace = Entry::Bucket {
            webhook: self.name.clone(),
            route: ROUTE,
            remaining: 0,
            wait_ms,
            until_ms,
        };
        Delivery {
            outcome,
            rows: vec![pace],
        }
    }

    fn shows_graphs(&self) -> bool {
        self.service.takes_files()
    }

    fn has_room_for_graph(&self, _message: &Posted) -> bool {
        self.pace.used(Instant::now()).is_zero()
    }

    async fn add_graph(&mut self, message: &Posted, png: Bytes) -> Result<(), Outcome> {
        self.attach(message, File::graph(png)).await
    }
}

impl<S: Service> Chat<S> {
    /// Sends the list of a message that has arrived. Returns another outcome if both should be sent
    /// again.
    async fn send_list(&mut self, message: &Posted, list: Attachment) -> Option<Outcome> {
        let Err(failure) = self
            .attach(message, File::text(&list.name, list.text))
            .await
        else {
            self.repeats = 0;
            return None;
        };
        let (_, reason, _) = outcome_words(&failure);
        warn!(
            target_name = self.name,
            reason, "the list of alerts was not sent"
        );
        if !matches!(failure, Outcome::Retry { .. } | Outcome::Ambiguous { .. })
            || self.repeats >= MAX_REPEATS
        {
            return None;
        }
        self.repeats += 1;
        Some(Outcome::Ambiguous {
            reason: format!("the list did not arrive: {reason}"),
        })
    }

    async fn attach(&mut self, message: &Posted, file: File) -> Result<(), Outcome> {
        self.pace.sent(Instant::now());
        self.service
            .attach(message, file)
            .await
            .inspect_err(|outcome| self.learn(outcome))
    }

    fn learn(&mut self, outcome: &Outcome) {
        if let Outcome::Retry {
            after: Some(wait), ..
        } = outcome
        {
            self.shared.metrics.rate_limited(&self.name, None);
            self.pace.hold(Instant::now(), *wait);
        }
    }
}

/// A client for a service on the internet. `http://` is allowed only to this machine.
pub(crate) fn client(credentials: &Credentials, extra_root_file: Option<&Path>) -> Result<Client> {
    Ok(Client::new(Settings {
        plain_loopback: true,
        ..credentials.client_settings(extra_root_file)
    })?)
}

/// Posts a body to the service `name`. No error contains more of the URL than its host.
pub(crate) async fn post(
    client: &Client,
    name: &str,
    url: &str,
    headers: &[(&str, &str)],
    body: Bytes,
) -> Result<Response, Outcome> {
    let request = Request::new(Method::POST, url).and_then(|request| {
        headers.iter().try_fold(request, |request, (name, value)| {
            request.header(name, value)
        })
    });
    let response = async { client.send(request?.body(body)).await };
    response
        .await
        .map_err(|error| match (error.kind, error.delivery()) {
            (ErrorKind::Unusable, _) => Outcome::Gone {
                reason: format!("{name}: {error}"),
            },
            (kind, Sent::NotSent) => Outcome::Retry {
                after: None,
                reason: format!("{name} unreachable: {}", kind.word()),
            },
            (_, Sent::Ambiguous) => Outcome::Ambiguous {
                reason: error.to_string(),
            },
        })
}

/// An outcome as the error of a command.
pub(crate) fn error(outcome: Outcome) -> anyhow::Error {
    anyhow!(outcome_words(&outcome).1)
}

/// Escapes the three characters with which Slack and Telegram write markup, such as `<!channel>`.
pub(crate) fn escape(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
}
