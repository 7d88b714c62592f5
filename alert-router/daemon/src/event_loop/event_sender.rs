//! Submits events to the event loop, and waits until they are persisted.

use std::sync::Arc;

use bytes::Bytes;
use gjallarhorn_engine::event::Event;
use gjallarhorn_engine::{DeliveryId, Limits, WEBHOOK_BYTES, parse};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot};

use crate::journal::{Entry, entry};

/// The event of a body: a webhook, or bytes that cannot be parsed.
pub(crate) fn event_of(source: &str, delivery: &DeliveryId, body: &[u8], limits: &Limits) -> Event {
    let source = source.to_owned();
    let delivery = delivery.clone();
    match parse(body, limits) {
        Ok(webhook) => Event::Received {
            source,
            delivery,
            webhook: Box::new(webhook),
        },
        Err(error) => Event::Unreadable {
            source,
            delivery,
            reason: error.to_string(),
        },
    }
}

/// An event in the queue, and who waits for it.
#[derive(Debug)]
pub(super) struct Queued {
    /// The event.
    pub(super) event: Event,
    /// The webhook's body, to be stored with it.
    pub(super) raw: Option<Bytes>,
    /// Further rows of the same commit.
    pub(super) extra: Vec<Entry>,
    /// Some alerts of the webhook had no room.
    pub(super) is_partly_refused: bool,
    reply: Option<oneshot::Sender<Stored>>,
    _place: Option<OwnedSemaphorePermit>,
}

impl Queued {
    /// An event nobody waits for.
    pub(super) fn of(event: Event) -> Self {
        Queued {
            event,
            raw: None,
            extra: Vec::new(),
            is_partly_refused: false,
            reply: None,
            _place: None,
        }
    }

    /// The same with the body it was parsed from.
    pub(super) fn with_bytes(event: Event, raw: Bytes) -> Self {
        Queued {
            raw: Some(raw),
            ..Queued::of(event)
        }
    }

    /// The size of the webhook's body.
    pub(super) fn bytes(&self) -> usize {
        self.raw.as_ref().map_or(0, Bytes::len)
    }

    /// Replaces the body of a webhook, and its event.
    pub(super) fn replace_body(&mut self, body: Vec<u8>) {
        if let Event::Received {
            source, delivery, ..
        } = &self.event
        {
            self.event = event_of(source, delivery, &body, &entry::limits_of_accepted());
            self.raw = Some(body.into());
        }
    }

    /// Tells whoever waits where the event is stored.
    pub(super) fn answer(self, stored: Stored) {
        if let Some(reply) = self.reply {
            let _ = reply.send(if self.is_partly_refused {
                Stored::Refused
            } else {
                stored
            });
        }
    }
}

/// Where an event is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stored {
    /// On the disk.
    OnDisk,
    /// In memory only: it was applied, but a crash would lose it.
    InMemory,
    /// Nowhere or only in part, because too many alerts are open. The sender must try again.
    Refused,
}

/// Why an event was not accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SubmitError {
    /// The queue is full.
    #[error("too many webhooks are waiting")]
    Overloaded,
    /// The router is shutting down.
    #[error("the router is shutting down")]
    ShuttingDown,
}

/// Submits events to the event loop; cheap to clone.
#[derive(Clone, Debug)]
pub struct EventSender {
    queue: mpsc::Sender<Queued>,
    /// One permit for each byte of the webhooks that may be parsed and wait.
    places: Arc<Semaphore>,
}

impl EventSender {
    /// A sender for this queue.
    pub(super) fn new(queue: mpsc::Sender<Queued>) -> Self {
        EventSender {
            queue,
            places: Arc::new(Semaphore::new(WEBHOOK_BYTES)),
        }
    }

    /// Submits the event that `read` makes of a body, and waits until it is stored. It is made
    /// only when few bytes of other webhooks wait, because it is larger than the body.
    ///
    /// # Errors
    /// [`SubmitError`] if it was not accepted. A full queue is an error.
    pub(crate) async fn submit_webhook(
        &self,
        mut raw: Bytes,
        read: impl FnOnce(&[u8]) -> Event,
    ) -> Result<Stored, SubmitError> {
        let bytes = u32::try_from(raw.len().min(WEBHOOK_BYTES)).unwrap_or(u32::MAX);
        let place = self.places.clone().acquire_many_owned(bytes).await.ok();

        let event = read(&raw);
        if matches!(event, Event::Unreadable { .. }) {
            raw.truncate(WEBHOOK_BYTES);
        }

        let (reply, stored) = oneshot::channel();
        let queued = Queued {
            reply: Some(reply),
            _place: place,
            ..Queued::with_bytes(event, raw)
        };
        self.queue.try_send(queued).map_err(|error| match error {
            mpsc::error::TrySendError::Full(_) => SubmitError::Overloaded,
            mpsc::error::TrySendError::Closed(_) => SubmitError::ShuttingDown,
        })?;
        stored.await.map_err(|_| SubmitError::ShuttingDown)
    }

    /// Submits an event of the router itself, with further rows, and waits until it is stored.
    /// Waits while the queue is full.
    ///
    /// # Errors
    /// [`SubmitError::ShuttingDown`].
    pub async fn submit(
        &self,
        event: impl Into<Event>,
        extra: Vec<Entry>,
    ) -> Result<Stored, SubmitError> {
        let (reply, stored) = oneshot::channel();
        let queued = Queued {
            extra,
            reply: Some(reply),
            ..Queued::of(event.into())
        };
        self.queue
            .send(queued)
            .await
            .map_err(|_| SubmitError::ShuttingDown)?;
        stored.await.map_err(|_| SubmitError::ShuttingDown)
    }

    /// The same without further rows. Only webhooks can be [`Stored::Refused`], so success means
    /// that the event was applied.
    pub async fn apply(&self, event: Event) -> Result<(), SubmitError> {
        self.submit(event, Vec::new()).await.map(drop)
    }

    /// Submits an event from a thread outside the event loop.
    ///
    /// # Errors
    /// [`SubmitError::ShuttingDown`].
    pub(crate) fn submit_blocking(&self, event: impl Into<Event>) -> Result<(), SubmitError> {
        self.queue
            .blocking_send(Queued::of(event.into()))
            .map_err(|_| SubmitError::ShuttingDown)
    }
}
