//! The webhook endpoint: `POST /v1/alertmanager[/{sender}]`.
//!
//! [`auth`] checks the credentials before the body is read. A 4xx would make Alertmanager repeat
//! the webhook at every group interval for ever, so a body that cannot be parsed is stored,
//! reported to a person and answered 200. A 503 is repeated within seconds.
//!
//! `auth` says who may send. `arrivals` records what was accepted and refused, and `refusals` tells
//! a person of a wrong token.

pub mod arrivals;
pub mod auth;
pub(crate) mod refusals;

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{DeliveryId, Limits, Timestamp, Webhook};
use gjallarhorn_service::http::{Answer, Bytes, Head, HeaderValue, Request, Route, header};
use serde_json::json;
use tokio::time::Instant;

use crate::endpoint::auth::Authentication;
use crate::event_loop::{EventSender, Stored, SubmitError, event_of};
use crate::names::is_name;
use crate::shared::Shared;

pub use crate::names::DEFAULT_SENDER;

/// The path; a sender's name may follow.
pub const PATH: &str = "/v1/alertmanager";
/// The path of the [`crate::endpoint::arrivals::Report`].
pub const SENDERS_PATH: &str = "/v1/senders";
/// How long reading the body may take.
const BODY_TIMEOUT: Duration = Duration::from_secs(10);
/// A body up to this size is parsed whole, without a look at its alerts before.
const SMALL_BODY: usize = 256 << 10;

/// The webhook endpoint.
#[derive(Debug)]
pub(crate) struct WebhookEndpoint {
    /// Submits the webhooks to the event loop.
    pub events: EventSender,
    /// Engine, clock and metrics.
    pub shared: Arc<Shared>,
    /// Who may send webhooks.
    pub authentication: Authentication,
    /// Ids for webhooks.
    pub ids: DeliveryIds,
    /// How much of a webhook is read.
    pub limits: Limits,
}

impl WebhookEndpoint {
    /// Its HTTP route.
    #[must_use]
    pub(crate) fn route(self: Arc<Self>) -> Route {
        let (guard, large, endpoint, bytes) =
            (self.clone(), self.clone(), self.clone(), self.limits.bytes);
        Route::post(PATH, move |request| endpoint.clone().receive(request))
            .and_below()
            .body_limit(bytes)
            .oversized(move |request| large.clone().too_large(&request))
            .body_deadline(BODY_TIMEOUT)
            .guard(move |head| {
                guard
                    .authentication
                    .require(head)
                    .inspect_err(|_| guard.refuse(head))
            })
    }

    /// The route that says what has arrived. The credentials are those of webhooks.
    #[must_use]
    pub(crate) fn senders_route(self: &Arc<Self>) -> Route {
        let (guard, shared) = (self.clone(), self.shared.clone());
        Route::get(SENDERS_PATH, move |_| {
            std::future::ready(Answer::json(200, json!(shared.arrived()).to_string()))
        })
        .guard(move |head| guard.authentication.require(head))
    }

    fn refuse(&self, head: &Head) {
        self.shared
            .metrics
            .answered("unknown", "unauthorized", Duration::ZERO);
        if let Some(sender) = sender_of(head.path()) {
            let is_known = refusals::is_known(&self.shared, &sender);
            self.shared.arrivals.refused(
                &sender,
                is_known,
                head.peer.ip().to_canonical(),
                Instant::now(),
            );
        }
    }

    async fn receive(self: Arc<Self>, request: Request) -> Answer {
        let began = Instant::now();
        let Some(sender) = sender_of(request.head.path()) else {
            self.shared
                .metrics
                .answered("unknown", "unknown_sender", began.elapsed());
            return unknown_sender();
        };
        let delivery = self.ids.next(self.shared.clock.now());
        let result = self
            .store(&sender, &delivery, request.body, |webhook| {
                self.shared.arrivals.accepted(&sender, webhook, began);
            })
            .await;
        self.shared
            .metrics
            .answered(self.label(&sender), result.label(), began.elapsed());
        response(result, &delivery.0)
    }

    /// Stores a webhook that the router has made itself, and gives it an id.
    pub(crate) async fn accept(&self, sender: &str, body: Bytes) -> (WebhookResult, DeliveryId) {
        let delivery = self.ids.next(self.shared.clock.now());
        (self.store(sender, &delivery, body, |_| ()).await, delivery)
    }

    /// Stores a body. `note` gets its webhook, which is empty if it cannot be parsed.
    async fn store(
        &self,
        sender: &str,
        delivery: &DeliveryId,
        mut body: Bytes,
        note: impl FnOnce(&Webhook),
    ) -> WebhookResult {
        if body.len() > SMALL_BODY
            && let Some(shorter) = self.shared.engine().shorten(sender, &body, &self.limits)
        {
            body = shorter.into();
        }

        let mut readable = false;
        let stored = self.events.submit_webhook(body, |body| {
            let event = event_of(sender, delivery, body, &self.limits);
            if let Event::Received { webhook, .. } = &event {
                readable = true;
                note(webhook);
            } else {
                note(&Webhook::default());
            }
            event
        });
        match stored.await {
            Ok(Stored::OnDisk) if readable => WebhookResult::Accepted,
            Ok(Stored::OnDisk) => WebhookResult::Unreadable,
            Ok(Stored::InMemory) => WebhookResult::NotPersisted,
            Ok(Stored::Refused) => WebhookResult::TooManyGroups,
            Err(error) => WebhookResult::NotAccepted(error),
        }
    }

    /// A webhook that is too large is reported to a person, with its group if that stands in the
    /// part that was read.
    fn too_large(self: Arc<Self>, request: &Request) {
        let Some(source) = sender_of(request.head.path()) else {
            return;
        };
        self.shared
            .metrics
            .answered(self.label(&source), "too_large", Duration::ZERO);
        let group = group_in_prefix(&request.body)
            .map(|group| format!(", group {group}"))
            .unwrap_or_default();
        let reason = format!("larger than {} MiB{group}", self.limits.bytes >> 20);
        let delivery = self.ids.next(self.shared.clock.now());
        let event = Event::Unreadable {
            source,
            delivery,
            reason,
        };
        let beginning = request.body.clone();
        tokio::spawn(async move { self.events.submit_webhook(beginning, |_| event).await });
    }

    /// The sender's name as a label. Unknown names share one value, so that nobody can create
    /// series.
    fn label<'a>(&self, sender: &'a str) -> &'a str {
        if self
            .shared
            .engine()
            .senders()
            .any(|(name, _)| name == sender)
        {
            sender
        } else {
            "unknown"
        }
    }
}

/// The sender in a path; `None` if it is no valid name.
#[must_use]
pub(crate) fn sender_of(path: &str) -> Option<String> {
    match path.strip_prefix(PATH)?.trim_matches('/') {
        "" => Some(DEFAULT_SENDER.to_owned()),
        name => is_name(name).then(|| name.to_owned()),
    }
}

/// Makes ids for webhooks: the time in milliseconds, increased if two arrive at once, written with
/// characters that are hard to confuse.
#[derive(Debug, Default)]
pub(crate) struct DeliveryIds {
    last: AtomicI64,
}

const ALPHABET: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";

impl DeliveryIds {
    /// The next id. None is used twice unless the clock is set back before a restart.
    #[must_use]
    pub(crate) fn next(&self, now: Timestamp) -> DeliveryId {
        let step = |last: i64| Some(now.0.max(last.saturating_add(1)));
        let last = self
            .last
            .fetch_update(Ordering::Relaxed, Ordering::Relaxed, step)
            .unwrap_or_default();
        DeliveryId(spell(now.0.max(last.saturating_add(1))))
    }
}

fn spell(number: i64) -> String {
    let mut rest = u64::try_from(number).unwrap_or_default();
    let mut letters = Vec::new();
    while rest > 0 || letters.is_empty() {
        letters.push(ALPHABET[(rest % 32) as usize]);
        rest /= 32;
    }
    letters
        .iter()
        .rev()
        .map(|letter| char::from(*letter))
        .collect()
}

/// The `groupKey` of a webhook, if it stands in the first part of a body that is too large.
#[must_use]
pub(crate) fn group_in_prefix(prefix: &[u8]) -> Option<String> {
    let text = String::from_utf8_lossy(prefix);
    let after = text
        .split_once("\"groupKey\"")?
        .1
        .trim_start()
        .strip_prefix(':')?
        .trim_start();
    let mut values = serde_json::Deserializer::from_str(after).into_iter::<String>();
    values.next()?.ok().filter(|group| group.len() <= 1024)
}

/// The result of a webhook that was read completely.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WebhookResult {
    /// Stored on the disk.
    Accepted,
    /// Stored on the disk, but it cannot be parsed; a person is told.
    Unreadable,
    /// The journal cannot be written. The alerts are delivered from memory.
    NotPersisted,
    /// Refused, wholly or in part, because too many alerts are open.
    TooManyGroups,
    /// Refused by the event loop.
    NotAccepted(SubmitError),
}

impl WebhookResult {
    /// The value of the metric label, one of [`crate::metrics::families::RESULTS`].
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            WebhookResult::Accepted => "accepted",
            WebhookResult::Unreadable => "unreadable",
            WebhookResult::NotPersisted => "not_persisted",
            WebhookResult::TooManyGroups => "too_many_groups",
            WebhookResult::NotAccepted(SubmitError::Overloaded) => "overloaded",
            WebhookResult::NotAccepted(SubmitError::ShuttingDown) => "shutting_down",
        }
    }
}

/// The response to a webhook that was read completely. Never 429, because Alertmanager does not
/// repeat a webhook after it.
#[must_use]
pub fn response(result: WebhookResult, delivery: &str) -> Answer {
    match result {
        WebhookResult::Accepted => Answer::json(200, json!({ "delivery": delivery }).to_string()),
        WebhookResult::Unreadable => {
            let note = "this webhook cannot be parsed; it is stored, and the router sends an alert about it";
            Answer::json(
                200,
                json!({ "delivery": delivery, "note": note }).to_string(),
            )
        }
        WebhookResult::NotPersisted => {
            let error =
                "delivered from memory, because the journal cannot be written: send it again";
            send_again(json!({ "delivery": delivery, "error": error }))
        }
        WebhookResult::TooManyGroups => {
            send_again(json!({ "error": "too many alerts are open: send it again" }))
        }
        WebhookResult::NotAccepted(error) => send_again(json!({ "error": error.to_string() })),
    }
}

/// 503 with `Retry-After`, which Alertmanager ignores: it repeats the webhook after 0.5 to 60 s.
fn send_again(body: serde_json::Value) -> Answer {
    Answer::json(503, body.to_string()).with(header::RETRY_AFTER, HeaderValue::from_static("5"))
}

/// The path contains no valid sender name.
#[must_use]
pub(crate) fn unknown_sender() -> Answer {
    Answer::text(
        404,
        "a sender's name may contain letters, digits, `-` and `_`, at most 64: /v1/alertmanager/NAME\n",
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_name_senders() {
        assert_eq!(
            sender_of("/v1/alertmanager").as_deref(),
            Some("alertmanager")
        );
        assert_eq!(
            sender_of("/v1/alertmanager/").as_deref(),
            Some("alertmanager")
        );
        assert_eq!(sender_of("/v1/alertmanager/pi-2").as_deref(), Some("pi-2"));
        assert_eq!(sender_of("/v1/alertmanager/a/b"), None);
        assert_eq!(sender_of("/v1/alertmanager/%00"), None);
    }

    #[test]
    fn ids_are_short_and_unique() {
        let deliveries = DeliveryIds::default();
        let now = Timestamp::from_secs(1_790_000_000);
        let names: std::collections::BTreeSet<_> =
            (0..100).map(|_| deliveries.next(now).0).collect();
        assert_eq!(names.len(), 100);
        assert!(names.iter().all(|name| name.len() == 9), "{names:?}");
        assert_eq!(
            deliveries.next(Timestamp(0)).0.len(),
            9,
            "a clock that runs back"
        );
    }

    #[test]
    fn a_group_is_found_in_a_prefix() {
        let group =
            group_in_prefix(br#"{"receiver":"x","groupKey": "{}:{alertname=\"X\"}","alerts":[{"#);
        assert_eq!(group.as_deref(), Some("{}:{alertname=\"X\"}"));
        assert_eq!(group_in_prefix(b"{\"groupKey\":\"cut"), None);
        assert_eq!(group_in_prefix(&[0xff; 10]), None);
    }
}
