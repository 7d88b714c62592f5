//! Adds the graph to a Discord message that has arrived, with an edit that changes only its files.

use std::collections::VecDeque;
use std::time::Duration;

use bytes::Bytes;
use gjallarhorn_engine::{Draft, Notification, Outcome};

use super::request;
use super::transport::Webhook;
use crate::worker::{Delivery, Posted, Transport};

/// The most messages whose file is remembered. The next edit of another one removes its graph.
const REMEMBERED: usize = 64;

/// The file of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Attached {
    List,
    Graph,
}

/// The transport of a webhook, with graphs.
#[derive(Debug)]
pub(super) struct WithGraphs {
    webhook: Webhook,
    files: VecDeque<(String, Attached)>,
}

impl WithGraphs {
    pub(super) fn new(webhook: Webhook) -> Self {
        WithGraphs {
            webhook,
            files: VecDeque::new(),
        }
    }

    fn has(&self, message: &str, file: Attached) -> bool {
        self.files
            .iter()
            .any(|(id, attached)| id == message && *attached == file)
    }

    fn remember(&mut self, message: &str, file: Attached) {
        self.files.retain(|(id, _)| id != message);
        self.files.push_front((message.to_owned(), file));
        self.files.truncate(REMEMBERED);
    }
}

impl Transport for WithGraphs {
    fn delay(&self, notification: &Notification) -> Duration {
        self.webhook.delay(notification)
    }

    fn combines(&self) -> bool {
        self.webhook.combines()
    }

    async fn send(&mut self, notification: &Notification, draft: Draft) -> Delivery {
        let message = draft.discord();
        drop(draft);
        let keeps_graph = notification
            .edits
            .as_ref()
            .is_some_and(|id| self.has(id, Attached::Graph));
        let delivery = self
            .webhook
            .send_message(notification, &message, keeps_graph)
            .await;
        if let (Outcome::Delivered { remote_id, .. }, Some(_)) =
            (&delivery.outcome, &message.attachment)
            && let Some(id) = notification.edits.as_ref().or(remote_id.as_ref())
        {
            self.remember(id, Attached::List);
        }
        delivery
    }

    fn shows_graphs(&self) -> bool {
        true
    }

    /// The graph would take the place of a list.
    fn has_room_for_graph(&self, message: &Posted) -> bool {
        !self.has(&message.id, Attached::List) && self.webhook.has_room_for_edit(&message.id)
    }

    async fn add_graph(&mut self, message: &Posted, png: Bytes) -> Result<(), Outcome> {
        self.remember(&message.id, Attached::Graph);
        match self
            .webhook
            .request(Some(&message.id), request::graph(png))
            .await
            .outcome
        {
            Outcome::Delivered { .. } => Ok(()),
            failure => Err(failure),
        }
    }
}
