//! Reads the reactions to a message of a webhook. That needs only the webhook's token.
//!
//! Source: `get_webhook_message` and `MessageResponse` in Discord's OpenAPI description.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context as _, Result, anyhow, bail};
use gjallarhorn_client::Method;
use gjallarhorn_engine::{DiscordMessage, Outcome, Reaction};
use serde_json::{Map, Value};
use serenity::model::channel::Message;

use super::rate_limiter::Route;
use super::transport::Webhook;
use super::{Discord, request, response};
use crate::secrets::Credentials;
use crate::targets::{Gone, delivered};

/// Discord's error code for a message that was deleted.
const UNKNOWN_MESSAGE: u32 = 10_008;
/// What begins the last line of a short message, which is about reactions.
const SMALL_PRINT: &str = "\n-# ";
/// `send-test` reads its message so many times, with this pause: for a minute.
const TEST_READS: (u32, Duration) = (20, Duration::from_secs(3));

/// A message as Discord has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadMessage {
    content: String,
    pub(crate) reactions: BTreeSet<Reaction>,
}

impl ReadMessage {
    /// Parses the body of a response.
    ///
    /// # Errors
    /// It is no message.
    pub fn parse(body: &[u8]) -> Result<Self, serde_json::Error> {
        let mut fields: Map<String, Value> = serde_json::from_slice(body)?;
        // Discord often extends these. A form that serenity does not know must not hide the
        // reactions.
        for unused in ["attachments", "components", "embeds", "mentions"] {
            fields.insert(unused.to_owned(), Value::Array(Vec::new()));
        }
        fields.remove("thread");
        let Message {
            content, reactions, ..
        } = serde_json::from_slice(&serde_json::to_vec(&fields)?)?;
        let is_there = |known: &Reaction| {
            reactions
                .iter()
                .any(|one| one.count > 0 && one.reaction_type.unicode_eq(known.emoji()))
        };
        Ok(ReadMessage {
            content,
            reactions: Reaction::ALL.iter().copied().filter(is_there).collect(),
        })
    }
}

impl Webhook {
    /// Whether the rate limits allow [`Webhook::read`] now.
    pub(crate) fn has_room_for_read(&self) -> bool {
        self.url().is_ok_and(|url| {
            self.limiter().ready_at(url.id(), Route::Lookup) <= self.shared.clock.monotonic()
        })
    }

    /// Reads a message; `None` if it was deleted. No notification waits because of this, unless
    /// Discord's response asks for that.
    pub(crate) async fn read(&self, id: &str) -> Result<Option<ReadMessage>> {
        let url = self.url().map_err(anyhow::Error::msg)?;
        let answer = request::exchange(&self.client, Method::GET, &url.edit(id), None).await;
        let (response, body) = answer.map_err(|failure| anyhow!(failure.reason))?;
        self.learn(&url, Route::Lookup, &response);
        match (response.status, response.code) {
            (200, _) => Ok(Some(
                ReadMessage::parse(&body).context("read Discord's response")?,
            )),
            (_, Some(UNKNOWN_MESSAGE)) => Ok(None),
            _ => {
                let reason = self
                    .secrets
                    .scrub(&response::remedy(&response, &self.url_file));
                if let Outcome::Gone { .. } = response::outcome(&Ok(response), true) {
                    bail!(Gone(reason));
                }
                bail!(reason)
            }
        }
    }

    /// Whether Discord knows the webhook.
    pub(crate) async fn exists(&self) -> bool {
        let Ok(url) = self.url() else { return false };
        let answer = request::exchange(&self.client, Method::GET, &url.lookup(), None).await;
        answer.is_ok_and(|(response, _)| response.status == 200)
    }

    /// Replaces the last line of a short message, if it differs and the rate limits leave room.
    pub(crate) async fn confirm(
        &self,
        id: &str,
        read: &ReadMessage,
        confirmation: &str,
    ) -> Result<()> {
        match read.content.rsplit_once(SMALL_PRINT) {
            Some((text, last)) if last != confirmation && self.has_room_for_edit(id) => {
                let body = request::text(&format!("{text}{SMALL_PRINT}{confirmation}"));
                delivered(self.request(Some(id), body).await.outcome)
            }
            _ => Ok(()),
        }
    }
}

impl Discord {
    /// Posts a test message, and waits a minute for a reaction to it.
    pub async fn try_reaction(&self, credentials: &Credentials) -> Result<Option<Reaction>> {
        let (url, content) = (
            self.url(credentials)?,
            "🧪 React to this message with 👀 or 🔕".to_owned(),
        );
        let body = request::create(&DiscordMessage {
            content,
            silent: true,
            ..DiscordMessage::default()
        })?;
        let (posted, _) = self
            .request(Method::POST, &url.create(), Some(body), credentials)
            .await?;
        let message = url.edit(
            &posted
                .message_id
                .context("Discord has not named the message")?,
        );
        let (reads, pause) = TEST_READS;
        for _ in 0..reads {
            tokio::time::sleep(pause).await;
            let (_, body) = self
                .request(Method::GET, &message, None, credentials)
                .await?;
            if let Some(reaction) = ReadMessage::parse(&body)
                .context("read Discord's response")?
                .reactions
                .pop_first()
            {
                let done = request::text(&format!(
                    "🧪 The router has seen your {}. Reactions work",
                    reaction.emoji()
                ));
                self.request(Method::PATCH, &message, Some(done), credentials)
                    .await?;
                return Ok(Some(reaction));
            }
        }
        Ok(None)
    }
}
