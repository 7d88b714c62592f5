//! The URL of a Discord webhook. Whoever knows it can post, so it is treated as a secret.

use std::fmt;

use gjallarhorn_service::secret::Secret;
use gjallarhorn_text::is_digits;
use url::form_urlencoded::{self, Serializer};

/// The URL of a webhook: `https://discord.com/api/webhooks/{id}/{token}`.
#[derive(Clone, PartialEq, Eq)]
pub struct WebhookUrl {
    base: Secret,
    id: String,
    thread: Option<u64>,
}

/// Why a text is no webhook URL. The text itself is not repeated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WebhookUrlError {
    /// It has another shape.
    #[error(
        "not a webhook's address, which looks like https://discord.com/api/webhooks/ID/TOKEN. In Discord: channel settings, \
         Integrations, Webhooks, Copy Webhook URL"
    )]
    Shape,
    /// It contains control characters or white space.
    #[error("a webhook's address is one line without spaces")]
    Space,
}

impl WebhookUrl {
    /// Parses a URL. `thread` overrides a `thread_id` in its query.
    ///
    /// # Errors
    /// [`WebhookUrlError`].
    pub fn parse(secret: &Secret, thread: Option<u64>) -> Result<Self, WebhookUrlError> {
        let text = secret.reveal();
        if text
            .chars()
            .any(|letter| letter.is_whitespace() || letter.is_control())
        {
            return Err(WebhookUrlError::Space);
        }
        let (base, query) = text.split_once('?').unwrap_or((text, ""));
        let base = base.trim_end_matches('/');
        let (api, path) = base
            .split_once("/webhooks/")
            .ok_or(WebhookUrlError::Shape)?;
        let (id, token) = path.split_once('/').ok_or(WebhookUrlError::Shape)?;
        if !is_digits(id) || token.is_empty() || token.contains('/') {
            return Err(WebhookUrlError::Shape);
        }
        let in_query =
            form_urlencoded::parse(query.as_bytes()).find(|(name, _)| name == "thread_id");
        let in_query = in_query.and_then(|(_, id)| id.parse().ok());
        // A copied URL has no version. Discord then answers in v6, where `Retry-After` is in
        // milliseconds.
        let is_version = |rest: &str| {
            rest.is_empty()
                || rest
                    .strip_prefix("/v")
                    .is_some_and(|number| number.parse::<u8>().is_ok())
        };
        let base = match api.rsplit_once("/api") {
            Some((server, rest)) if is_version(rest) && !server.ends_with('/') => {
                format!("{server}/api/v10/webhooks/{path}")
            }
            _ => base.to_owned(),
        };
        Ok(WebhookUrl {
            base: Secret::new(base),
            id: id.to_owned(),
            thread: thread.or(in_query),
        })
    }

    /// The webhook's id. It is no secret, and rate limits are kept by it.
    #[must_use]
    pub fn id(&self) -> &str {
        &self.id
    }

    /// The URL to post a new message to. Without `wait=true` Discord does not say whether it stored
    /// the message.
    #[must_use]
    pub fn create(&self) -> Secret {
        self.with("", &["wait", "with_components"])
    }

    /// The URL of a message. Without the flag, an edit cannot remove its buttons.
    #[must_use]
    pub fn edit(&self, message: &str) -> Secret {
        self.with(&format!("/messages/{message}"), &["with_components"])
    }

    /// The URL to look up the webhook itself.
    #[must_use]
    pub(crate) fn lookup(&self) -> Secret {
        self.base.clone()
    }

    /// The URL to post a message in Slack's format to.
    pub fn for_slack_format(&self) -> Secret {
        self.with("/slack", &[])
    }

    fn with(&self, path: &str, flags: &[&str]) -> Secret {
        let flags = flags.iter().map(|name| (*name, "true".to_owned()));
        let thread = self.thread.map(|thread| ("thread_id", thread.to_string()));
        let query = Serializer::new(String::new())
            .extend_pairs(flags.chain(thread))
            .finish();
        Secret::new(format!("{}{path}?{query}", self.base.reveal()).trim_end_matches('?'))
    }
}

impl fmt::Debug for WebhookUrl {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_struct("WebhookUrl")
            .field("id", &self.id)
            .finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<WebhookUrl, WebhookUrlError> {
        WebhookUrl::parse(&Secret::new(text), None)
    }

    #[test]
    fn discord_is_always_asked_in_version_10() {
        for version in ["", "/v6", "/v10"] {
            let address =
                read(&format!("https://discord.com/api{version}/webhooks/1/a")).expect("reads");
            assert_eq!(
                address.lookup().reveal(),
                "https://discord.com/api/v10/webhooks/1/a"
            );
        }
        for other in [
            "https://api/webhooks/1/a",
            "https://api.example.org/webhooks/1/a",
        ] {
            assert_eq!(read(other).expect("reads").lookup().reveal(), other);
        }
    }

    #[test]
    fn an_address_has_an_id_and_a_token() {
        let address =
            read("https://discord.com/api/v10/webhooks/12/abc-D_e/?thread_id=7").expect("reads");
        assert_eq!(address.id(), "12");
        assert_eq!(
            address.create().reveal(),
            "https://discord.com/api/v10/webhooks/12/abc-D_e?wait=true&with_components=true&thread_id=7"
        );
        assert_eq!(
            address.edit("99").reveal(),
            "https://discord.com/api/v10/webhooks/12/abc-D_e/messages/99?with_components=true&thread_id=7"
        );
    }

    #[test]
    fn other_shapes_are_refused_without_being_repeated() {
        for text in [
            "",
            "https://discord.com/",
            "https://x/webhooks/a/tok",
            "https://x/webhooks/1",
            "https://x/webhooks/1/a/b",
        ] {
            assert_eq!(read(text), Err(WebhookUrlError::Shape), "{text}");
        }
        assert_eq!(
            read("https://x/webhooks/1/to ken"),
            Err(WebhookUrlError::Space)
        );
    }

    #[test]
    fn debug_shows_no_token() {
        assert!(
            !format!("{:?}", read("https://x/webhooks/1/token").expect("reads")).contains("token")
        );
    }
}
