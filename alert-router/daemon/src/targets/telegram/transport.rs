//! The requests of a bot. Their URL contains the token, and appears in no error.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, bail};
use bytes::Bytes;
use gjallarhorn_client::Client;
use gjallarhorn_engine::{Attachment, ChatMessage, Draft, Notification, Outcome};
use gjallarhorn_service::secret::Secret;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use tracing::warn;

use super::config::{ChatId, Telegram, token};
use super::layout;
use super::response::{self, Reply};
use crate::secrets::{Credentials, Secrets};
use crate::targets::chat::{self, Rate, Service};
use crate::targets::form::{self, File};
use crate::text::shown;
use crate::worker::Posted;

/// A chat takes one message a second, and short bursts.
const PRIVATE: Rate = Rate {
    interval: Duration::from_millis(1100),
    burst: 3,
};
/// A group takes 20 a minute: these 15, the burst, and a file after its last message.
const GROUP: Rate = Rate {
    interval: Duration::from_secs(4),
    burst: 4,
};

const NO_TOKEN: &str = "not the token of a bot, which looks like 123456:ABC-DEF…";

/// Whether a secret is the token of a bot.
pub(super) fn shape(secret: &Secret) -> Result<(), String> {
    token(secret.reveal()).map(drop).ok_or(NO_TOKEN.to_owned())
}

/// A bot in one chat.
#[derive(Debug)]
pub(super) struct Bot {
    config: Telegram,
    /// That of the configuration, until the group gets another.
    chat: ChatId,
    secrets: Arc<Secrets>,
    client: Client,
}

impl Service for Bot {
    fn rate(&self) -> Rate {
        if self.chat.is_group() { GROUP } else { PRIVATE }
    }

    async fn post(
        &mut self,
        notification: &Notification,
        draft: Draft,
    ) -> (Outcome, Option<Attachment>) {
        let message = draft.chat();
        drop(draft);
        (
            self.send(&message, notification.edits.as_deref())
                .await
                .unwrap_or_else(|failure| failure),
            message.attachment,
        )
    }

    /// Sends the file as a reply. It takes the place of the message on a lock screen, so it repeats
    /// the first line.
    async fn attach(&mut self, message: &Posted, file: File) -> Result<(), Outcome> {
        let caption = message.line.replace('@', "＠").replace("://", " ");
        let keys = self.addressed(json!({"caption": caption}), Some(&message.id), true);
        let text = |value: &Value| {
            value
                .as_str()
                .map_or_else(|| value.to_string(), str::to_owned)
        };
        let texts: Vec<_> = keys
            .as_object()
            .into_iter()
            .flatten()
            .map(|(key, value)| (key, text(value)))
            .collect();
        let fields: Vec<_> = texts
            .iter()
            .map(|(key, value)| (key.as_str(), value.as_bytes()))
            .collect();
        let (method, field) = if file.is_image() {
            ("sendPhoto", "photo")
        } else {
            ("sendDocument", "document")
        };
        let (content_type, body) = form::encode(&fields, field, &file);
        drop(file);
        self.request(method, &content_type, body).await.map(drop)
    }
}

impl Bot {
    pub(super) fn new(config: &Telegram, credentials: &Credentials) -> Result<Bot> {
        let client = chat::client(credentials, config.extra_root_file.as_deref())?;
        Ok(Bot {
            config: config.clone(),
            chat: config.chat_id.clone(),
            secrets: credentials.secrets.clone(),
            client,
        })
    }

    /// Posts a message, or edits the one with the id `edits`.
    pub(super) async fn send(
        &mut self,
        message: &ChatMessage,
        edits: Option<&str>,
    ) -> Result<Outcome, Outcome> {
        let mut payload = layout::payload(message);
        if let Some(stored) = edits {
            payload["message_id"] = self.own(stored).ok_or(Outcome::MessageGone)?.into();
            payload["chat_id"] = self.chat.to_string().into();
            self.call("editMessageText", &payload).await?;
            return Ok(Outcome::Delivered {
                remote_id: Some(stored.to_owned()),
                link: None,
            });
        }
        let payload = self.addressed(payload, message.reply_to.as_deref(), message.silent);
        let id = self.call("sendMessage", &payload).await?["message_id"].as_i64();
        Ok(Outcome::Delivered {
            remote_id: id.map(|id| format!("{id}@{}", self.place())),
            link: None,
        })
    }

    /// Checks the token and the chat, and posts nothing.
    pub(super) async fn check(&mut self) -> Result<String> {
        let bot = self.call("getMe", &json!({})).await.map_err(chat::error)?;
        // Unlike `getChat`, this needs the right to write. It shows "typing" for a moment.
        let typing = self.addressed(json!({"action": "typing"}), None, false);
        let found = async {
            let found = self
                .call("getChat", &json!({"chat_id": typing["chat_id"]}))
                .await?;
            if found["type"] != "channel" {
                self.call("sendChatAction", &typing).await?;
            }
            Ok(found)
        };
        let found = found.await;
        if self.chat != self.config.chat_id {
            bail!(
                "the group has become a supergroup: write `chat_id: \"{}\"`",
                self.chat
            );
        }
        let (bot, found) = (
            shown(bot["username"].as_str().unwrap_or_default()),
            found.map_err(chat::error)?,
        );
        Ok(format!(
            "the bot @{bot} reaches the chat {}",
            response::name(&found)
        ))
    }

    /// The chats that have written to the bot in the last day. Their messages stay unread.
    pub(super) async fn chats(&mut self) -> Result<Vec<(i64, String)>> {
        self.call("getMe", &json!({})).await.map_err(chat::error)?;
        // This fails if another program gets the updates of the bot.
        Ok(response::chats(
            &self
                .call("getUpdates", &json!({}))
                .await
                .unwrap_or_default(),
        ))
    }

    /// Adds the keys that say where a new message goes.
    fn addressed(&self, mut payload: Value, reply_to: Option<&str>, silent: bool) -> Value {
        payload["chat_id"] = self.chat.to_string().into();
        if let Some(thread) = self.config.thread_id {
            payload["message_thread_id"] = thread.into();
        }
        if let Some(id) = reply_to.and_then(|stored| self.own(stored)) {
            payload["reply_parameters"] =
                json!({"message_id": id, "allow_sending_without_reply": true});
        }
        if silent {
            payload["disable_notification"] = true.into();
        }
        payload
    }

    /// A hash of bot and chat. Messages are numbered in each chat, so after a change of either a
    /// stored number is that of another message.
    fn place(&self) -> String {
        let token = self.token().unwrap_or_else(|_| Secret::new(""));
        let bot = token.reveal().split(':').next().unwrap_or_default();
        let hash = Sha256::digest(format!("{bot} {}", self.chat));
        hex::encode(&hash[..4])
    }

    /// The number of a stored message, if it is in this chat.
    fn own(&self, stored: &str) -> Option<i64> {
        stored
            .split_once('@')
            .filter(|(_, place)| *place == self.place())?
            .0
            .parse()
            .ok()
    }

    fn token(&self) -> Result<Secret, Outcome> {
        let file = &self.config.bot_token_file;
        let token = self
            .secrets
            .get(file)
            .and_then(|secret| token(secret.reveal()).map(Secret::new));
        token.ok_or_else(|| Outcome::Gone {
            reason: format!("{file}: {NO_TOKEN}"),
        })
    }

    async fn call(&mut self, method: &str, payload: &Value) -> Result<Value, Outcome> {
        self.request(method, "application/json", payload.to_string().into())
            .await
    }

    async fn request(
        &mut self,
        method: &str,
        content_type: &str,
        body: Bytes,
    ) -> Result<Value, Outcome> {
        let token = self.token()?;
        let url = format!("{}/bot{}/{method}", self.config.api_url(), token.reveal());
        let response = chat::post(
            &self.client,
            "Telegram",
            &url,
            &[("content-type", content_type)],
            body,
        )
        .await?;
        match response::read(
            response.status,
            &response.body,
            token.reveal().rsplit(':').next().unwrap_or_default(),
        ) {
            Reply::Done(result) => Ok(result),
            Reply::Failed(outcome) => Err(outcome),
            Reply::Moved(chat) => {
                warn!(
                    chat_id = chat,
                    "the Telegram group has become a supergroup; write its new id into the configuration"
                );
                self.chat = chat.into();
                Err(Outcome::Retry {
                    after: None,
                    reason: format!("Telegram group is now {chat}"),
                })
            }
        }
    }
}
