//! The keys of one Telegram target.

use std::borrow::Cow;
use std::fmt;
use std::path::PathBuf;

use gjallarhorn_client::{Method, Request};
use gjallarhorn_service::secret::SecretFile;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::Deserialize;

/// One chat of Telegram.
#[derive(Clone, Debug, PartialEq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Telegram {
    /// A file with the token of the bot.
    pub bot_token_file: SecretFile,
    /// The chat: a person, a group or a channel.
    pub chat_id: ChatId,
    /// A topic of the group to write into.
    #[serde(default, alias = "message_thread_id")]
    pub thread_id: Option<u32>,
    /// The URL of a Bot API server of your own, in place of `https://api.telegram.org`.
    #[serde(default)]
    pub api_url: Option<String>,
    /// An additional root certificate (PEM).
    #[serde(default)]
    pub extra_root_file: Option<PathBuf>,
}

impl Telegram {
    pub(super) fn api_url(&self) -> &str {
        self.api_url
            .as_deref()
            .unwrap_or("https://api.telegram.org")
            .trim_end_matches('/')
    }

    /// The first mistake. No value is repeated, because it may be the token.
    pub(super) fn error(&self) -> Option<&'static str> {
        if token(&self.bot_token_file.to_string()).is_some() {
            return Some(
                "bot_token_file: expected the path of a file that contains the token, found the token itself",
            );
        }
        let is_bad = Request::new(Method::POST, self.api_url()).is_err()
            || self.api_url().split('/').any(|part| token(part).is_some());
        is_bad.then_some(
            "api_url: expected a URL such as https://api.telegram.org, without the token",
        )
    }
}

/// The token in a text, if it is one: `123456:ABC-DEF`, also with the `bot` that precedes it in a
/// URL. It is safe in a path.
pub(super) fn token(text: &str) -> Option<&str> {
    let token = text.strip_prefix("bot").unwrap_or(text);
    let (bot, key) = token.split_once(':')?;
    let is_key = key.len() >= 20
        && key
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    (bot.parse::<u64>().is_ok() && is_key).then_some(token)
}

/// The number of a chat, negative for a group or channel, or the `@name` of a public one.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub struct ChatId(String);

impl TryFrom<String> for ChatId {
    type Error = &'static str;

    fn try_from(text: String) -> Result<ChatId, Self::Error> {
        let is_name = |name: &str| {
            !name.is_empty()
                && name
                    .bytes()
                    .all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
        };
        match text.trim().replace('−', "-") {
            text if text.strip_prefix('@').is_some_and(is_name) => Ok(ChatId(text)),
            text => text.parse::<i64>().map(ChatId::from).map_err(|_| {
                "expected the number of a chat, such as \"-1001234567890\", or the \"@name\" of a public channel; `setup` finds it"
            }),
        }
    }
}

impl JsonSchema for ChatId {
    fn schema_name() -> Cow<'static, str> {
        "ChatId".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"type": ["integer", "string"]})
    }
}

impl From<i64> for ChatId {
    fn from(number: i64) -> ChatId {
        ChatId(number.to_string())
    }
}

impl ChatId {
    /// Whether it is a group or a channel.
    pub(super) fn is_group(&self) -> bool {
        self.0.starts_with(['-', '@'])
    }
}

impl fmt::Display for ChatId {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::config::parse;

    use super::*;

    const TOKEN: &str = "123456:planted-token-of-twenty-letters";

    #[test]
    fn a_chat_is_a_number_or_a_name() {
        for (typed, id) in [
            ("-1001234567890", "-1001234567890"),
            ("'42'", "42"),
            ("'@home_1'", "@home_1"),
        ] {
            let telegram: Telegram =
                parse("", &format!("bot_token_file: /t\nchat_id: {typed}")).unwrap();
            assert_eq!(
                (telegram.chat_id.to_string().as_str(), telegram.error()),
                (id, None)
            );
        }
    }

    #[test]
    fn a_token_in_the_wrong_place_is_not_repeated() {
        for text in [
            format!("bot_token_file: {TOKEN}\nchat_id: 1"),
            format!("bot_token_file: /t\nchat_id: {TOKEN}"),
            format!(
                "bot_token_file: /t\nchat_id: 1\napi_url: https://api.telegram.org/bot{TOKEN}/"
            ),
        ] {
            let error =
                parse::<Telegram>("", &text).map(|telegram| telegram.error().unwrap().to_owned());
            assert!(
                !error
                    .unwrap_or_else(|error| error.to_string())
                    .contains("planted"),
                "{text}"
            );
        }
        assert_eq!(token(&format!("bot{TOKEN}")), Some(TOKEN));
        assert_eq!(token(&format!("{TOKEN}/../x")), None);
    }
}
