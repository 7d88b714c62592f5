//! Sends notifications to one Discord webhook, within its rate limits.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use gjallarhorn_client::{Client, Method};
use gjallarhorn_engine::{DiscordMessage, Draft, Notification, Outcome, Severity};
use gjallarhorn_service::lock;
use gjallarhorn_service::secret::{Secret, SecretFile};

use super::rate_limiter::{RateLimit, RateLimiter, Route};
use super::request::{self, Body, send};
use super::response::{self, Response};
use super::webhook_url::WebhookUrl;
use crate::clock::{Clock, ms};
use crate::journal::Entry;
use crate::journal::load::StoredRateLimit;
use crate::secrets::Secrets;
use crate::shared::Shared;
use crate::worker::{Delivery, Transport};

/// Discord has a separate limit for edits of messages older than this.
const OLD: Duration = Duration::from_secs(3600);
/// The first millisecond of Discord's ids (snowflakes), since 1970.
const DISCORD_EPOCH_MS: u64 = 1_420_070_400_000;

/// The transport of one webhook.
#[derive(Clone, Debug)]
pub struct Webhook {
    /// The target's name, for metrics.
    pub name: String,
    /// The file with the URL; its content is looked up at each use, so that a new one is noticed.
    pub url_file: SecretFile,
    /// A thread to write into.
    pub thread: Option<u64>,
    /// The secrets.
    pub secrets: Arc<Secrets>,
    /// The HTTPS client.
    pub client: Client,
    /// Shared by all webhooks, because they share one IP address.
    pub limiter: Arc<Mutex<RateLimiter>>,
    /// Clock and metrics.
    pub shared: Arc<Shared>,
}

impl Transport for Webhook {
    fn delay(&self, notification: &Notification) -> Duration {
        let Ok(url) = self.url() else {
            return Duration::ZERO;
        };
        let critical = notification.severity == Severity::Critical && notification.announces();
        let ready = self.limiter().message_at(
            url.id(),
            self.route(notification.edits.as_deref()),
            critical,
        );
        ready.saturating_sub(self.shared.clock.monotonic())
    }

    fn combines(&self) -> bool {
        self.url().is_ok_and(|url| {
            self.limiter()
                .is_low(self.shared.clock.monotonic(), url.id())
        })
    }

    async fn send(&mut self, notification: &Notification, draft: Draft) -> Delivery {
        self.send_message(notification, &draft.discord(), false)
            .await
    }
}

impl Webhook {
    /// Posts or edits a message. With `keeps_graph`, an edit leaves its file.
    pub(super) async fn send_message(
        &self,
        notification: &Notification,
        message: &DiscordMessage,
        keeps_graph: bool,
    ) -> Delivery {
        let edits = notification.edits.as_deref();
        let body = if edits.is_some() {
            request::edit(message, keeps_graph)
        } else {
            request::create(message)
        };
        match body {
            Ok(body) => self.request(edits, body).await,
            Err(error) => Outcome::Refused {
                reason: format!("cannot be written as JSON: {error}"),
            }
            .into(),
        }
    }

    /// Whether an edit can be sent now, and there is no storm.
    pub(super) fn has_room_for_edit(&self, message: &str) -> bool {
        let (route, now) = (self.route(Some(message)), self.shared.clock.monotonic());
        !self.combines()
            && self
                .url()
                .is_ok_and(|url| self.limiter().ready_at(url.id(), route) <= now)
    }

    /// Whether a new message can be sent now, and there is no storm.
    pub fn has_room_for_message(&self) -> bool {
        let now = self.shared.clock.monotonic();
        !self.combines()
            && self
                .url()
                .is_ok_and(|url| self.limiter().message_at(url.id(), Route::Create, false) <= now)
    }

    /// Sends the body of a new message, or of an edit of the message `edits`.
    pub async fn request(&self, edits: Option<&str>, body: Body) -> Delivery {
        let url = &match self.url() {
            Ok(url) => url,
            Err(reason) => return Outcome::Gone { reason }.into(),
        };
        let route = self.route(edits);
        let (method, to) = match edits {
            Some(message) => (Method::PATCH, url.edit(message)),
            None => (Method::POST, url.create()),
        };
        self.limiter()
            .sent(self.shared.clock.monotonic(), url.id(), route);
        let result = send(&self.client, method, &to, Some(body)).await;
        let rows = match &result {
            Ok(response) => self.learn(url, route, response),
            Err(failure) => {
                if !failure.ambiguous {
                    self.limiter().take_back(url.id(), route);
                }
                Vec::new()
            }
        };
        let outcome = match (response::outcome(&result, edits.is_some()), &result) {
            (Outcome::Gone { .. }, Ok(response)) => Outcome::Gone {
                reason: response::remedy(response, &self.url_file),
            },
            (other, _) => other,
        };
        Delivery {
            outcome: self.scrubbed(outcome),
            rows,
        }
    }

    /// Updates the rate limiter. Announced limits are written to the journal together with the
    /// outcome.
    pub(super) fn learn(&self, url: &WebhookUrl, route: Route, response: &Response) -> Vec<Entry> {
        if response.status == 429 {
            self.shared
                .metrics
                .rate_limited(&self.name, response.scope.as_deref());
        }
        let now = self.shared.clock.monotonic();
        let mut limiter = self.limiter();
        limiter.learn(now, url.id(), route, response);
        let announced = limiter.announced(now, url.id(), route);
        let until = |wait: Duration| self.shared.clock.now().after(wait).0;
        announced
            .map(|known| Entry::Bucket {
                webhook: known.webhook,
                route: known.route.word(),
                remaining: known.remaining,
                wait_ms: ms(known.wait),
                until_ms: until(known.wait),
            })
            .into_iter()
            .collect()
    }

    /// Removes secrets, because Discord's error messages may repeat the request.
    fn scrubbed(&self, outcome: Outcome) -> Outcome {
        match outcome {
            Outcome::Refused { reason } => Outcome::Refused {
                reason: self.secrets.scrub(&reason),
            },
            Outcome::Gone { reason } => Outcome::Gone {
                reason: self.secrets.scrub(&reason),
            },
            Outcome::Ambiguous { reason } => Outcome::Ambiguous {
                reason: self.secrets.scrub(&reason),
            },
            other => other,
        }
    }

    pub(super) fn url(&self) -> Result<WebhookUrl, String> {
        let secret = self.secret().ok_or("the webhook URL was not read")?;
        WebhookUrl::parse(&secret, self.thread)
            .map_err(|error| format!("{}: {error}", self.url_file))
    }

    /// The content of the file with its URL, as it was last read.
    pub(crate) fn secret(&self) -> Option<Secret> {
        self.secrets.get(&self.url_file)
    }

    fn route(&self, edits: Option<&str>) -> Route {
        match edits {
            None => Route::Create,
            Some(message) if self.is_old(message) => Route::OldEdit,
            Some(_) => Route::Edit,
        }
    }

    fn is_old(&self, message: &str) -> bool {
        let made = message
            .parse::<u64>()
            .map_or(0, |id| (id >> 22) + DISCORD_EPOCH_MS);
        self.shared
            .clock
            .wall()
            .saturating_sub(Duration::from_millis(made))
            >= OLD
    }

    pub(super) fn limiter(&self) -> std::sync::MutexGuard<'_, RateLimiter> {
        lock(&self.limiter)
    }
}

/// A limiter with the limits that were announced to an earlier process. None lasts longer than
/// Discord asked for, even if the machine's clock was changed in between.
pub(super) fn restored_limiter(
    buckets: &[StoredRateLimit],
    clock: &Clock,
) -> Arc<Mutex<RateLimiter>> {
    let mut limiter = RateLimiter::default();
    let (now, wall) = (clock.monotonic(), clock.now());
    for bucket in buckets {
        let Some(route) = Route::from_word(&bucket.route) else {
            continue;
        };
        let (webhook, remaining) = (bucket.webhook.clone(), bucket.remaining);
        limiter.restore(
            now,
            &RateLimit {
                webhook,
                route,
                remaining,
                wait: bucket.left(wall),
            },
        );
    }
    Arc::new(Mutex::new(limiter))
}
