//! Reads the responses of Telegram's Bot API.
//!
//! Sources: <https://core.telegram.org/bots/api#making-requests>. Errors have no code besides their
//! status, so they are told apart by the descriptions in `Client.cpp` of Telegram's server,
//! telegram-bot-api.

use std::time::Duration;

use gjallarhorn_engine::Outcome;
use serde_json::Value;

use crate::text::shown;

/// The wait after a 429 that names none.
const UNNAMED_WAIT: Duration = Duration::from_secs(10);
/// Parts of descriptions, in lower case, with which no message would be accepted.
const NO_ACCESS: [&str; 10] = [
    "chat not found",
    "thread not found",
    "topic_closed",
    "topic_deleted",
    "peer_id_invalid",
    "chat_write_forbidden",
    "chat_restricted",
    "not enough rights",
    "no rights",
    "administrator rights",
];
const NOT_EDITABLE: [&str; 3] = [
    "message to edit not found",
    "message can't be edited",
    "message_id_invalid",
];

/// What a response says.
#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    /// Success, with the `result`; `null` after an edit that changed nothing.
    Done(Value),
    /// The group has become a supergroup with this id.
    Moved(i64),
    /// Any outcome but `Delivered`.
    Failed(Outcome),
}

/// Reads a response. `key` is the secret part of the token, which a proxy may repeat with the URL;
/// no reason contains it.
#[must_use]
pub fn read(status: u16, body: &[u8], key: &str) -> Reply {
    let mut json: Value = serde_json::from_slice(body).unwrap_or_default();
    if status == 200 && json["ok"] == true {
        return Reply::Done(json["result"].take());
    }
    if let Some(chat) = json["parameters"]["migrate_to_chat_id"].as_i64() {
        return Reply::Moved(chat);
    }
    let description = json["description"]
        .as_str()
        .unwrap_or_default()
        .replace(char::is_control, "");
    let description = shown(&description.replace(key, "***"));
    let says = |parts: &[&str]| {
        parts
            .iter()
            .any(|part| description.to_lowercase().contains(part))
    };
    let short = format!("Telegram {status}");
    let reason = if description.is_empty() {
        short.clone()
    } else {
        format!("{short} ({description})")
    };
    let gone = |remedy: &str| Outcome::Gone {
        reason: format!("{reason}: {remedy}"),
    };
    Reply::Failed(match status {
        400 if says(&["message is not modified"]) => return Reply::Done(Value::Null),
        429 => {
            let wait = json["parameters"]["retry_after"]
                .as_u64()
                .map(Duration::from_secs);
            Outcome::Retry {
                after: Some(wait.unwrap_or(UNNAMED_WAIT)),
                reason: short,
            }
        }
        408 | 500.. => Outcome::Retry {
            after: None,
            reason: short,
        },
        200..=299 => Outcome::Ambiguous {
            reason: format!("{short} without the answer of the Bot API"),
        },
        400 if says(&NOT_EDITABLE) => Outcome::MessageGone,
        400 if says(&NO_ACCESS) => {
            gone("check chat_id and thread_id. Send the bot /start, or let it write in the group")
        }
        400 | 413 => Outcome::Refused { reason },
        401 | 404 => gone("the token is wrong or was revoked. @BotFather has the right one"),
        403 => gone("send the bot /start, or add it to the group again"),
        _ => gone("api_url is not that of the Bot API"),
    })
}

/// The chats in the result of `getUpdates`, with their names, the latest first.
#[must_use]
pub fn chats(updates: &Value) -> Vec<(i64, String)> {
    let mut chats: Vec<(i64, String)> = Vec::new();
    for update in updates.as_array().into_iter().flatten().rev() {
        for chat in ["message", "channel_post", "my_chat_member"].map(|kind| &update[kind]["chat"])
        {
            let id = chat["id"]
                .as_i64()
                .filter(|id| chats.iter().all(|(known, _)| known != id));
            chats.extend(id.map(|id| (id, name(chat))));
        }
    }
    chats
}

/// The name of a chat.
#[must_use]
pub fn name(chat: &Value) -> String {
    shown(
        ["title", "first_name", "username"]
            .iter()
            .find_map(|key| chat[key].as_str())
            .unwrap_or("no name"),
    )
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use serde_json::json;

    use super::*;
    use crate::journal::rows::outcome_words;

    fn reply(status: u16, description: &str) -> Reply {
        read(
            status,
            json!({"ok": false, "description": description})
                .to_string()
                .as_bytes(),
            "planted-key",
        )
    }

    #[test]
    fn each_failure_has_its_outcome() {
        for (status, description, word) in [
            (
                400,
                "Bad Request: message to edit not found",
                "message-gone",
            ),
            (400, "Bad Request: chat not found", "gone"),
            (400, "Bad Request: TOPIC_CLOSED", "gone"),
            (
                400,
                "Bad Request: not enough rights to send text messages to the chat",
                "gone",
            ),
            (
                400,
                "Bad Request: can't parse entities: Unexpected end tag",
                "refused",
            ),
            (401, "Unauthorized", "gone"),
            (403, "Forbidden: bot was blocked by the user", "gone"),
            (200, "", "ambiguous"),
            (502, "Bad Gateway", "retry"),
        ] {
            let Reply::Failed(outcome) = reply(status, description) else {
                panic!("{description}")
            };
            assert_eq!(outcome_words(&outcome).0, word, "{description}");
        }
        assert_eq!(
            reply(400, "Bad Request: message is not modified: specified new"),
            Reply::Done(Value::Null)
        );
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn a_reason_has_no_part_of_the_token(status in 200..600_u16, before in "[0-9 \n]{0,210}") {
            let Reply::Failed(outcome) = reply(status, &format!("{before}/bot1:planted-key/x")) else { panic!() };
            prop_assert!(!outcome_words(&outcome).1.contains(":pl"));
        }
    }
}
