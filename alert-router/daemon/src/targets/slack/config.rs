//! The keys of one Slack target.

use std::path::PathBuf;

use gjallarhorn_client::{Method, Request};
use gjallarhorn_service::secret::SecretFile;
use schemars::JsonSchema;
use serde::Deserialize;

use super::mention::Mentions;

/// One channel of Slack, with either a bot token or an incoming webhook.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Slack {
    /// A file with the bot token of an app (`xoxb-…`). Messages are then edited, and get lists and
    /// graphs.
    pub bot_token_file: Option<SecretFile>,
    /// The id or name of the channel, for a bot token.
    pub channel: Option<String>,
    /// A file with the URL of an incoming webhook. Whoever knows the URL can post.
    pub webhook_url_file: Option<SecretFile>,
    /// Who is mentioned by new messages, by severity.
    pub mentions: Mentions,
    /// The URL of the Web API, in place of `https://slack.com/api`.
    pub api_url: Option<String>,
    /// An additional root certificate (PEM).
    pub extra_root_file: Option<PathBuf>,
}

impl Slack {
    pub(super) fn is_bot(&self) -> bool {
        self.bot_token_file.is_some()
    }

    pub(super) fn api_url(&self) -> &str {
        self.api_url
            .as_deref()
            .unwrap_or("https://slack.com/api")
            .trim_end_matches('/')
    }

    /// The first mistake. No value is repeated, because it may be the token.
    pub(super) fn error(&self) -> Option<&'static str> {
        let channel = self
            .channel
            .as_deref()
            .map(str::trim)
            .filter(|channel| !channel.is_empty());
        Some(
            match (&self.bot_token_file, &self.webhook_url_file, channel) {
                (None, None, _) => {
                    "either bot_token_file and channel, or webhook_url_file is needed"
                }
                (Some(_), Some(_), _) => {
                    "either bot_token_file or webhook_url_file is needed: both are set"
                }
                (None, _, Some(_)) => {
                    "a webhook has its own channel, so `channel` has no effect: remove it"
                }
                (Some(file), ..) if file.to_string().starts_with("xox") => {
                    "bot_token_file: expected the path of a file that contains the token, found the token itself"
                }
                (Some(_), _, None) => {
                    "channel is missing: its id, such as C0123456789, or its name in quotes, \"#alerts\""
                }
                _ if Request::new(Method::POST, self.api_url()).is_err() => {
                    "api_url: expected a URL such as https://slack.com/api"
                }
                _ => return None,
            },
        )
    }
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::config::parse;

    use super::*;

    #[test]
    fn a_mistake_is_named_and_no_token_is_repeated() {
        for (text, part) in [
            ("bot_token_file: /t\nchannel: #alerts", "in quotes"),
            (
                "bot_token_file: xoxb-1-planted\nchannel: C1",
                "found the token itself",
            ),
            ("webhook_url_file: /u\nchannel: C1", "its own channel"),
            ("webhook_url_file: /u\nbot_token_file: /t", "both are set"),
            ("channel: C1", "is needed"),
        ] {
            assert!(
                parse::<Slack>("", text)
                    .unwrap()
                    .error()
                    .unwrap()
                    .contains(part),
                "{text}"
            );
        }
        let good = "{bot_token_file: /t, channel: '#a', mentions: {critical: ['@Channel', '<@U0123456789>']}}";
        assert_eq!(parse::<Slack>("", good).unwrap().error(), None);
        assert!(
            parse::<Slack>("", "mentions: {critical: [Ulrike]}")
                .unwrap_err()
                .to_string()
                .contains("member ID")
        );
    }
}
