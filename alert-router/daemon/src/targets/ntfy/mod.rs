//! Topics of an ntfy server as notification targets.
//! <https://docs.ntfy.sh/publish/#publish-as-json>

mod layout;
mod setup;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use gjallarhorn_client::{
    Client, Delivery as Sent, Error, ErrorKind, Method, Request, Response, Settings,
};
use gjallarhorn_engine::{
    Attachment, Capabilities, Draft, Notification, Outcome, PushMessage, Target,
};
use gjallarhorn_service::secret::{Secret, SecretFile};
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::Value;
use url::form_urlencoded::Serializer;

use super::TestMessage;
use super::chat::{self, Rate, Service};
use super::form::File;
use super::section::{Named, delivered};
use crate::secrets::{Credentials, Secrets, Shape};
use crate::text::shown;
use crate::worker::{Posted, Workers};

/// By default a server takes 60 requests at once and one more every five seconds, from all who
/// share an address.
const RATE: Rate = Rate {
    interval: Duration::from_secs(5),
    burst: 40,
};

/// One topic.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Ntfy {
    /// A file with the URL of the topic. Whoever knows the URL of an open topic can read and write
    /// it.
    pub topic_url_file: SecretFile,
    /// A file with an access token, if the topic is protected.
    #[serde(default)]
    pub token_file: Option<SecretFile>,
    /// Allow `http://`, for a server in your own network. Topic and token are then sent without
    /// encryption.
    #[serde(default)]
    pub allow_http: bool,
    /// An additional root certificate (PEM).
    #[serde(default)]
    pub extra_root_file: Option<PathBuf>,
}

impl Named for Ntfy {
    const KEY: &str = "ntfy";

    fn target(&self) -> Target {
        let can = Capabilities {
            edit: false,
            attach: false,
            thread: false,
            greylisting: false,
        };
        Target {
            can,
            ..Target::default()
        }
    }

    fn secrets(&self) -> Vec<&SecretFile> {
        [&self.topic_url_file]
            .into_iter()
            .chain(&self.token_file)
            .collect()
    }

    fn shape(&self) -> Option<(&SecretFile, Shape)> {
        Some((&self.topic_url_file, |secret| {
            split(secret.reveal()).map(drop).ok_or(NO_TOPIC.to_owned())
        }))
    }

    fn certificate(&self) -> Option<&Path> {
        self.extra_root_file.as_deref()
    }

    fn start_all(section: &BTreeMap<String, Self>, workers: &mut Workers) -> Result<()> {
        chat::start_all(section, workers, Ntfy::topic)
    }

    async fn check(&self, credentials: &Credentials) -> Result<String> {
        self.topic(credentials)?.check().await
    }

    async fn send_test(&self, test: &TestMessage, credentials: &Credentials) -> Result<()> {
        delivered(self.topic(credentials)?.send(&test.push()).await)
    }
}

const NO_TOPIC: &str = "not the URL of an ntfy topic, which looks like https://ntfy.sh/TOPIC. A topic has only letters, digits, `-` and `_`";

impl Ntfy {
    fn topic(&self, credentials: &Credentials) -> Result<Topic> {
        let settings = Settings {
            plain_anywhere: self.allow_http,
            ..credentials.client_settings(self.extra_root_file.as_deref())
        };
        Ok(Topic {
            config: self.clone(),
            secrets: credentials.secrets.clone(),
            client: Client::new(settings)?,
        })
    }
}

/// The transport of one topic.
#[derive(Debug)]
struct Topic {
    config: Ntfy,
    secrets: Arc<Secrets>,
    client: Client,
}

impl Service for Topic {
    fn rate(&self) -> Rate {
        RATE
    }

    async fn post(
        &mut self,
        _notification: &Notification,
        draft: Draft,
    ) -> (Outcome, Option<Attachment>) {
        (self.send(&draft.push()).await, draft.push_attachment())
    }

    /// Publishes a file as a message of its own with the lowest priority, so that a server without
    /// attachments, or without room for them, refuses only the file.
    /// <https://docs.ntfy.sh/publish/#attachments>
    async fn attach(&mut self, message: &Posted, file: File) -> Result<(), Outcome> {
        let unusable = |error| self.unusable(error);
        let (server, topic) = self.address().map_err(unusable)?;
        let text = if file.is_image() {
            "Graph"
        } else {
            "All alerts"
        };
        let query = [
            ("title", message.line.as_str()),
            ("message", text),
            ("filename", &file.name),
            ("priority", "1"),
        ];
        let query = Serializer::new(String::new()).extend_pairs(query).finish();
        let request = self
            .request(Method::PUT, &format!("{}/{topic}?{query}", server.reveal()))
            .map_err(unusable)?;
        let response = self.client.send(request.body(file.bytes)).await;
        match self.outcome(&response.map_err(|error| Outcome::Ambiguous {
            reason: error.to_string(),
        })?) {
            Outcome::Delivered { .. } => Ok(()),
            failure => Err(failure),
        }
    }
}

impl Topic {
    async fn send(&self, message: &PushMessage) -> Outcome {
        self.publish(message)
            .await
            .unwrap_or_else(|error| self.unusable(error))
    }

    /// # Errors
    /// The configuration does not allow the request.
    async fn publish(&self, message: &PushMessage) -> Result<Outcome> {
        let (server, topic) = self.address()?;
        let body = serde_json::to_vec(&layout::payload(&topic, message))?;
        let request = self
            .request(Method::POST, server.reveal())?
            .header("content-type", "application/json")?;
        Ok(match self.client.send(request.body(body)).await {
            Ok(response) => self.outcome(&response),
            Err(error) => match (error.kind, error.delivery()) {
                (ErrorKind::Unusable, _) => return Err(self.explained(error)),
                (_, Sent::NotSent) => Outcome::Retry {
                    after: None,
                    reason: "ntfy unreachable".into(),
                },
                (_, Sent::Ambiguous) => Outcome::Ambiguous {
                    reason: error.to_string(),
                },
            },
        })
    }

    /// Asks for the messages of the last second, which also checks the token.
    async fn check(&self) -> Result<String> {
        let (server, topic) = self.address()?;
        let url = format!("{}/{topic}/json?poll=1&since=1s", server.reveal());
        let response = self
            .client
            .send(self.request(Method::GET, &url)?)
            .await
            .map_err(|error| self.explained(error))?;
        match response.status {
            200 => Ok("the topic can be read".into()),
            // A token may be allowed to write and not to read.
            403 if self.config.token_file.is_some() => Ok("the server answers".into()),
            _ => bail!("{}", self.remedy(&response)),
        }
    }

    fn request(&self, method: Method, url: &str) -> Result<Request> {
        let request = Request::new(method, url)?;
        let Some(file) = &self.config.token_file else {
            return Ok(request);
        };
        let token = self
            .secrets
            .get(file)
            .with_context(|| format!("{} was not read", file.shown()))?;
        Ok(request.header("authorization", &format!("Bearer {}", token.reveal()))?)
    }

    /// The URL of the server, and the topic.
    fn address(&self) -> Result<(Secret, String)> {
        let file = &self.config.topic_url_file;
        let url = self
            .secrets
            .get(file)
            .with_context(|| format!("{} was not read", file.shown()))?;
        split(url.reveal()).with_context(|| format!("{file}: {NO_TOPIC}"))
    }

    fn unusable(&self, error: anyhow::Error) -> Outcome {
        Outcome::Gone {
            reason: self.secrets.scrub(&format!("{error:#}")),
        }
    }

    fn outcome(&self, response: &Response) -> Outcome {
        match response.status {
            200..=299 => Outcome::Delivered {
                remote_id: field(response, "id"),
                link: None,
            },
            400 | 413 => Outcome::Refused {
                reason: self.remedy(response),
            },
            429 | 500..=599 => Outcome::Retry {
                after: None,
                reason: format!("ntfy {}", response.status),
            },
            _ => Outcome::Gone {
                reason: self.remedy(response),
            },
        }
    }

    /// `ntfy 403 (forbidden)`, with what to do about it if that is known.
    fn remedy(&self, response: &Response) -> String {
        let status = response.status;
        let reason = match (status, &self.config.token_file) {
            (401 | 403, None) => {
                "the topic is protected: create an access token and name its file in `token_file`"
                    .into()
            }
            (401 | 403, Some(file)) => {
                format!("the token in {file} is wrong, or may not write to this topic")
            }
            _ => field(response, "error").unwrap_or_else(|| "not an ntfy server?".into()),
        };
        self.secrets.scrub(&format!("ntfy {status}: {reason}"))
    }

    fn explained(&self, error: Error) -> anyhow::Error {
        let hint = if self.config.allow_http {
            ""
        } else {
            ", or set `allow_http: true` for a server in your own network"
        };
        match error.kind {
            ErrorKind::Unusable => anyhow::anyhow!("{error}{hint}"),
            _ => error.into(),
        }
    }
}

/// `https://ntfy.sh/phone` is the topic `phone` of `https://ntfy.sh`.
fn split(url: &str) -> Option<(Secret, String)> {
    let (server, topic) = url.trim_end_matches('/').rsplit_once('/')?;
    let is_letter = |letter: char| letter.is_ascii_alphanumeric() || "-_".contains(letter);
    let is_topic = !topic.is_empty() && topic.len() <= 64 && topic.chars().all(is_letter);
    (is_topic && server.contains("://") && !server.ends_with('/'))
        .then(|| (Secret::new(server), topic.to_owned()))
}

/// A text in the JSON of a response, at most 200 characters.
fn field(response: &Response, name: &str) -> Option<String> {
    let body: Value = serde_json::from_slice(&response.body).ok()?;
    Some(shown(body.get(name)?.as_str()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_part_of_the_url_is_the_topic() {
        let (server, topic) = split("https://ntfy.example:8443/push/my-Topic_1/").expect("a topic");
        assert_eq!(
            (server.reveal(), topic.as_str()),
            ("https://ntfy.example:8443/push", "my-Topic_1")
        );
        for url in [
            "",
            "https://ntfy.sh",
            "https://ntfy.sh/",
            "https://ntfy.sh/a b",
            "https://ntfy.sh/a?b",
            "ntfy.sh/a",
        ] {
            assert!(split(url).is_none(), "{url}");
        }
    }
}
