//! Reads the responses of Slack. The Web API answers most errors with status 200 and
//! `{"ok": false, "error": "CODE"}`; an incoming webhook with a status and the code as plain text.
//!
//! Sources: <https://docs.slack.dev/reference/methods/chat.update>,
//! <https://docs.slack.dev/apis/web-api/rate-limits>, and the errors of incoming webhooks in
//! Slack's changelog of 2016-05-17.

use std::time::Duration;

use gjallarhorn_engine::Outcome;
use serde_json::Value;

/// The wait after a 429 that names none.
const UNNAMED_WAIT: Duration = Duration::from_secs(10);
/// Why an edit fails although a new message may work.
const NOT_EDITABLE: [&str; 4] = [
    "message_not_found",
    "cant_update_message",
    "edit_window_closed",
    "channel_not_found",
];

/// The JSON of a success (`null` from a webhook), or what the failure means. `retry_after` is the
/// header of this name.
///
/// # Errors
/// Any outcome but `Delivered`.
pub fn read(
    status: u16,
    retry_after: Option<&str>,
    body: &[u8],
    is_edit: bool,
) -> Result<Value, Outcome> {
    let json: Value = serde_json::from_slice(body).unwrap_or_default();
    if status == 200 && (json["ok"] == true || body.trim_ascii() == b"ok") {
        return Ok(json);
    }
    let code = json["error"]
        .as_str()
        .or_else(|| str::from_utf8(body.trim_ascii()).ok());
    let is_letter = |letter: char| letter.is_ascii_lowercase() || letter == '_';
    let code = code
        .filter(|code| code.len() <= 64 && code.chars().all(is_letter))
        .unwrap_or_default();
    let reason = if code.is_empty() {
        format!("Slack {status}")
    } else {
        format!("Slack {code}")
    };
    Err(match (status, code) {
        (429, _) | (_, "ratelimited" | "rate_limited") => {
            let wait = retry_after
                .and_then(|seconds| seconds.trim().parse().ok())
                .map(Duration::from_secs);
            Outcome::Retry {
                after: Some(wait.unwrap_or(UNNAMED_WAIT)),
                reason: "Slack 429".into(),
            }
        }
        // Slack says of these that a part of the request may have been carried out.
        (_, "internal_error" | "fatal_error") | (200, "") => Outcome::Ambiguous { reason },
        (408 | 500.., _)
        | (
            _,
            "service_unavailable" | "request_timeout" | "team_added_to_org" | "org_login_required",
        ) => Outcome::Retry {
            after: None,
            reason,
        },
        _ if is_edit && NOT_EDITABLE.contains(&code) => Outcome::MessageGone,
        _ => match remedy(code) {
            Some(remedy) => Outcome::Gone {
                reason: format!("{reason}: {remedy}"),
            },
            None if matches!(status, 200 | 400 | 413) => Outcome::Refused { reason },
            None => Outcome::Gone {
                reason: format!("{reason}: not the URL of a webhook, or of Slack's API"),
            },
        },
    })
}

/// What to do about an error that no other message would escape.
fn remedy(code: &str) -> Option<&'static str> {
    Some(match code {
        "invalid_auth"
        | "not_authed"
        | "token_revoked"
        | "token_expired"
        | "account_inactive"
        | "not_allowed_token_type" => {
            "the token is wrong or was revoked. Copy the Bot User OAuth Token of your app"
        }
        "missing_scope" => {
            "give the app the scopes chat:write and files:write, and install it again"
        }
        "not_in_channel" => "invite the app to the channel with /invite",
        "channel_not_found" => {
            "the channel does not exist, or is private and the app was not invited"
        }
        "is_archived" | "channel_is_archived" => "the channel is archived",
        "no_service" | "no_service_id" | "no_team" | "no_active_hooks" | "invalid_token"
        | "team_disabled" => "the webhook does not exist or is disabled. Create a new one",
        "action_prohibited"
        | "posting_to_general_channel_denied"
        | "no_permission"
        | "access_denied"
        | "accesslimited"
        | "ekm_access_denied"
        | "team_access_not_granted"
        | "message_limit_exceeded" => FORBIDDEN,
        _ if code.starts_with("restricted_action") => FORBIDDEN,
        _ => return None,
    })
}

const FORBIDDEN: &str = "a setting or limit of the workspace forbids it. Ask its administrator";

/// A message that was posted with a bot token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageId<'a> {
    /// The id of its channel. An edit needs it, and does not take the channel's name.
    pub channel: &'a str,
    /// Its time stamp.
    pub ts: &'a str,
}

impl<'a> MessageId<'a> {
    /// The message in the response of `chat.postMessage` or `chat.update`.
    #[must_use]
    pub fn of(response: &'a Value) -> Option<Self> {
        Self::checked(response["channel"].as_str()?, response["ts"].as_str()?)
    }

    /// Reads what [`MessageId::stored`] wrote.
    #[must_use]
    pub fn parse(stored: &'a str) -> Option<Self> {
        stored
            .split_once('/')
            .and_then(|(channel, ts)| Self::checked(channel, ts))
    }

    /// `C0123456789/1790000000.000100`, for the journal.
    #[must_use]
    pub fn stored(self) -> String {
        format!("{}/{}", self.channel, self.ts)
    }

    fn checked(channel: &'a str, ts: &'a str) -> Option<Self> {
        let is_part = |text: &str| {
            (1..=40).contains(&text.len())
                && text
                    .bytes()
                    .all(|byte| byte.is_ascii_alphanumeric() || byte == b'.')
        };
        (is_part(channel) && is_part(ts)).then_some(MessageId { channel, ts })
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::journal::rows::outcome_words;

    #[test]
    fn each_failure_has_its_outcome() {
        let error = |code: &str| format!(r#"{{"ok":false,"error":"{code}"}}"#);
        for (status, body, is_edit, word) in [
            (200, error("ratelimited"), false, "retry"),
            (200, error("internal_error"), false, "ambiguous"),
            (
                200,
                "<html>Log in to this network".into(),
                false,
                "ambiguous",
            ),
            (200, "{}".into(), false, "ambiguous"),
            (200, error("invalid_blocks"), false, "refused"),
            (200, error("token_revoked"), true, "gone"),
            (200, error("channel_not_found"), false, "gone"),
            (200, error("edit_window_closed"), true, "message-gone"),
            (400, "invalid_payload".into(), false, "refused"),
            (404, "no_service".into(), false, "gone"),
            (410, "channel_is_archived".into(), false, "gone"),
            (302, String::new(), false, "gone"),
            (500, "rollup_error".into(), false, "retry"),
            (503, "ok".into(), false, "retry"),
        ] {
            assert_eq!(
                outcome_words(&read(status, None, body.as_bytes(), is_edit).unwrap_err()).0,
                word,
                "{body}"
            );
        }
        let wait = Some(Duration::from_secs(30));
        assert_eq!(
            read(429, Some("30"), b"", false),
            Err(Outcome::Retry {
                after: wait,
                reason: "Slack 429".into()
            })
        );
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn a_reason_never_repeats_a_token(status in 200..600_u16, before in "\\PC{0,20}") {
            let text = format!("{before}xoxb-12-Ab");
            for body in [serde_json::json!({"ok": false, "error": text}).to_string(), text] {
                let outcome = read(status, None, body.as_bytes(), false).unwrap_err();
                prop_assert!(!outcome_words(&outcome).1.contains("xoxb"));
            }
        }
    }
}
