//! The requests to Slack: to an incoming webhook, or to the Web API with a bot token.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, bail};
use bytes::Bytes;
use gjallarhorn_client::{Client, Response};
use gjallarhorn_engine::{Attachment, ChatMessage, Draft, Notification, Outcome};
use gjallarhorn_service::secret::{Secret, SecretFile};
use serde_json::{Value, json};
use url::form_urlencoded::Serializer;

use super::config::Slack;
use super::layout;
use super::response::{self, MessageId};
use crate::secrets::{Credentials, Secrets, Shape};
use crate::targets::chat::{self, Rate, Service};
use crate::targets::form::File;
use crate::text::shown;
use crate::worker::Posted;

/// A channel takes one message a second and short bursts; `chat.update` takes 50 a minute.
const RATE: Rate = Rate {
    interval: Duration::from_millis(1300),
    burst: 3,
};
const JSON: &str = "application/json; charset=utf-8";
const FORM: &str = "application/x-www-form-urlencoded";

/// One channel.
#[derive(Debug)]
pub(super) struct Channel {
    config: Slack,
    secrets: Arc<Secrets>,
    client: Client,
}

impl Service for Channel {
    fn rate(&self) -> Rate {
        RATE
    }

    fn takes_files(&self) -> bool {
        self.config.is_bot()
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

    /// Uploads the file in Slack's three steps, into the thread of the message.
    async fn attach(&mut self, message: &Posted, file: File) -> Result<(), Outcome> {
        let incomplete = || Outcome::Refused {
            reason: "Slack's answer is incomplete".into(),
        };
        let id = MessageId::parse(&message.id).ok_or_else(incomplete)?;
        let asked = form(&[
            ("filename", &file.name),
            ("length", &file.bytes.len().to_string()),
        ]);
        let place = self.call("files.getUploadURLExternal", FORM, asked).await?;
        let (url, file_id) = place["upload_url"]
            .as_str()
            .zip(place["file_id"].as_str())
            .ok_or_else(incomplete)?;
        // The URL is its own proof, so the token does not go to a host that a response names.
        let headers = [("content-type", "application/octet-stream")];
        let uploaded = chat::post(&self.client, "Slack", url, &headers, file.bytes).await?;
        if uploaded.status != 200 {
            read(&uploaded, false)?;
        }
        let files = json!([{"id": file_id, "title": file.name}]).to_string();
        let shared = form(&[
            ("files", &files),
            ("channel_id", id.channel),
            ("thread_ts", id.ts),
        ]);
        self.call("files.completeUploadExternal", FORM, shared)
            .await
            .map(drop)
    }
}

impl Channel {
    pub(super) fn new(config: &Slack, credentials: &Credentials) -> Result<Channel> {
        let client = chat::client(credentials, config.extra_root_file.as_deref())?;
        Ok(Channel {
            config: config.clone(),
            secrets: credentials.secrets.clone(),
            client,
        })
    }

    /// Posts a message, or edits the one with the id `edits`.
    pub(super) async fn send(
        &self,
        message: &ChatMessage,
        edits: Option<&str>,
    ) -> Result<Outcome, Outcome> {
        let mut payload = match edits {
            Some(_) => layout::payload(message, &[]),
            None => layout::new_message(message, self.config.mentions.of(message.announces)),
        };
        if let Some(file) = &self.config.webhook_url_file {
            // The target may have had a bot token when the message was posted.
            edits.map_or(Ok(()), |_| Err(Outcome::MessageGone))?;
            read(&self.hook(file, &payload).await?, false)?;
            return Ok(Outcome::Delivered {
                remote_id: None,
                link: None,
            });
        }
        let method = if let Some(stored) = edits {
            let id = MessageId::parse(stored).ok_or(Outcome::MessageGone)?;
            (payload["channel"], payload["ts"]) = (id.channel.into(), id.ts.into());
            "chat.update"
        } else {
            payload["channel"] = self.config.channel.clone().into();
            // Slack has no message without a sound, but a reply in a thread makes none.
            if let Some(main) = message
                .reply_to
                .as_deref()
                .filter(|_| message.silent)
                .and_then(MessageId::parse)
            {
                (payload["channel"], payload["thread_ts"]) = (main.channel.into(), main.ts.into());
            }
            "chat.postMessage"
        };
        let posted = self.call(method, JSON, payload.to_string().into()).await?;
        Ok(Outcome::Delivered {
            remote_id: MessageId::of(&posted).map(MessageId::stored),
            link: None,
        })
    }

    /// Checks the webhook or the token, and posts nothing.
    pub(super) async fn check(&self) -> Result<String> {
        if let Some(file) = &self.config.webhook_url_file {
            // A webhook that exists refuses a message without text.
            return match read(
                &self.hook(file, &json!({})).await.map_err(chat::error)?,
                false,
            ) {
                Ok(_) | Err(Outcome::Refused { .. }) => Ok("the webhook exists".into()),
                Err(failure) => Err(chat::error(failure)),
            };
        }
        let response = self
            .request("auth.test", FORM, Bytes::new())
            .await
            .map_err(chat::error)?;
        let team = shown(
            read(&response, false).map_err(chat::error)?["team"]
                .as_str()
                .unwrap_or_default(),
        );
        let scopes = response.header("x-oauth-scopes");
        let lacks = |scope: &str| {
            scopes.is_some_and(|scopes| !scopes.split(',').any(|one| one.trim() == scope))
        };
        if let Some(scope) = ["chat:write", "files:write"]
            .into_iter()
            .find(|scope| lacks(scope))
        {
            bail!(
                "the token lacks the scope {scope}. Add it under OAuth & Permissions, and install the app again"
            );
        }
        Ok(self.secrets.scrub(&format!(
            "the token is valid in {team}; only `send-test` tries the channel"
        )))
    }

    async fn hook(&self, file: &SecretFile, payload: &Value) -> Result<Response, Outcome> {
        let url = self.secret(file, url_shape)?;
        chat::post(
            &self.client,
            "Slack",
            url.reveal(),
            &[("content-type", JSON)],
            payload.to_string().into(),
        )
        .await
    }

    async fn call(&self, method: &str, content_type: &str, body: Bytes) -> Result<Value, Outcome> {
        read(
            &self.request(method, content_type, body).await?,
            method == "chat.update",
        )
    }

    async fn request(
        &self,
        method: &str,
        content_type: &str,
        body: Bytes,
    ) -> Result<Response, Outcome> {
        let file = self.config.bot_token_file.as_ref().ok_or(Outcome::Gone {
            reason: "no bot token".into(),
        })?;
        let token = self.secret(file, token_shape)?;
        let headers = [
            ("content-type", content_type),
            ("authorization", &format!("Bearer {}", token.reveal())),
        ];
        chat::post(
            &self.client,
            "Slack",
            &format!("{}/{method}", self.config.api_url()),
            &headers,
            body,
        )
        .await
    }

    /// The secret as it is now, if it has this shape.
    fn secret(&self, file: &SecretFile, shape: Shape) -> Result<Secret, Outcome> {
        let secret = self.secrets.get(file).unwrap_or_else(|| Secret::new(""));
        shape(&secret).map_err(|why| Outcome::Gone {
            reason: format!("{file}: {why}"),
        })?;
        Ok(secret)
    }
}

pub(super) fn url_shape(secret: &Secret) -> Result<(), String> {
    let what = "the URL of a webhook, such as https://hooks.slack.com/services/…";
    begins_with(secret, "http", what)
}

pub(super) fn token_shape(secret: &Secret) -> Result<(), String> {
    begins_with(secret, "xox", "a token of Slack, which begins with xoxb-")
}

fn begins_with(secret: &Secret, start: &str, what: &str) -> Result<(), String> {
    let fits = secret.reveal().starts_with(start);
    fits.then_some(()).ok_or_else(|| format!("not {what}"))
}

fn read(response: &Response, is_edit: bool) -> Result<Value, Outcome> {
    response::read(
        response.status,
        response.header("retry-after"),
        &response.body,
        is_edit,
    )
}

fn form(fields: &[(&str, &str)]) -> Bytes {
    Serializer::new(String::new())
        .extend_pairs(fields)
        .finish()
        .into()
}
