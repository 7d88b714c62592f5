//! One response of Discord: what its status, headers and body say, and what that means for the
//! message and the target.
//!
//! Source of the header names, of the error body (`{"message", "code", "retry_after", "global"}`)
//! and of the codes: Discord's developer documentation, "Rate Limits" and "HTTP and JSON error
//! codes". A proxy before Discord may answer without any of them.

use std::time::Duration;

use gjallarhorn_client::{Delivery, Error, ErrorKind};
use gjallarhorn_engine::Outcome;
use gjallarhorn_service::secret::SecretFile;
use gjallarhorn_text::is_digits;
use serde::Deserialize;

use crate::text::printable;

/// One response. Everything that a proxy may leave out is optional.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Response {
    /// The HTTP status.
    pub status: u16,
    /// `X-RateLimit-Remaining`
    pub remaining: Option<u32>,
    /// `X-RateLimit-Reset-After`
    pub reset_after: Option<Duration>,
    /// `X-RateLimit-Bucket`
    pub bucket: Option<String>,
    /// `X-RateLimit-Scope`: `user`, `global` or `shared`
    pub scope: Option<String>,
    /// The longer one of the `Retry-After` header and the body's `retry_after`.
    pub retry_after: Option<Duration>,
    /// The limit applies to the whole IP address.
    pub global: bool,
    /// Discord's own error code, from the body.
    pub code: Option<u32>,
    /// Discord's error message, cut to 200 characters.
    pub message: Option<String>,
    /// The id of the message that was created or edited.
    pub message_id: Option<String>,
}

#[derive(Default, Deserialize)]
struct Body {
    code: Option<serde_json::Value>,
    message: Option<String>,
    retry_after: Option<f64>,
    global: Option<bool>,
    id: Option<String>,
}

const LONGEST_NAME: usize = 128;
const LONGEST_MESSAGE: usize = 200;

impl Response {
    /// Reads a response. `header` returns a header's value by its lower-case name; `body` may be
    /// anything.
    pub fn read<'a>(status: u16, header: impl Fn(&str) -> Option<&'a str>, body: &[u8]) -> Self {
        let body: Body = serde_json::from_slice(body).unwrap_or_default();
        let scope = header("x-ratelimit-scope").map(short);
        let waits = [
            header("retry-after").and_then(|text| text.trim().parse().ok()),
            body.retry_after,
        ];
        Response {
            status,
            remaining: header("x-ratelimit-remaining").and_then(|text| text.trim().parse().ok()),
            reset_after: header("x-ratelimit-reset-after")
                .and_then(|text| text.trim().parse().ok())
                .and_then(seconds),
            bucket: header("x-ratelimit-bucket").map(short),
            retry_after: waits.into_iter().flatten().filter_map(seconds).max(),
            global: body.global == Some(true)
                || scope.as_deref() == Some("global")
                || header("x-ratelimit-global")
                    .is_some_and(|text| text.eq_ignore_ascii_case("true")),
            scope,
            code: body
                .code
                .and_then(|code| code.as_u64())
                .and_then(|code| u32::try_from(code).ok()),
            message: body.message.map(|text| printable(&text, LONGEST_MESSAGE)),
            message_id: body.id.filter(|id| id.len() <= 20 && is_digits(id)),
        }
    }

    /// Whether Discord counts this response towards the ban of our IP address (`shared` limits do
    /// not count).
    #[must_use]
    pub(crate) fn counts_as_invalid(&self) -> bool {
        match self.status {
            401 | 403 => true,
            429 => self.scope.as_deref() != Some("shared"),
            _ => false,
        }
    }

    /// Whether a 429 says which limit was exceeded. One that does not comes from a proxy and
    /// applies to the whole IP address.
    #[must_use]
    pub(crate) fn names_its_limit(&self) -> bool {
        let named = self.bucket.is_some()
            || self.scope.is_some()
            || self.remaining.is_some()
            || self.global;
        (named || self.code.is_some()) && (self.retry_after.is_some() || self.reset_after.is_some())
    }
}

/// Why a request got no response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoResponse {
    /// Whether Discord may have received the request all the same.
    pub ambiguous: bool,
    /// Whether a retry is useless, because the URL or the settings forbid the request.
    pub permanent: bool,
    /// A description without secrets.
    pub reason: String,
}

impl From<Error> for NoResponse {
    fn from(error: Error) -> Self {
        NoResponse {
            ambiguous: error.delivery() == Delivery::Ambiguous,
            permanent: error.kind == ErrorKind::Unusable,
            reason: error.to_string(),
        }
    }
}

fn short(text: &str) -> String {
    text.chars().take(LONGEST_NAME).collect()
}

/// Seconds as Discord writes them. Negative and infinite values are ignored.
fn seconds(value: f64) -> Option<Duration> {
    Duration::try_from_secs_f64(value).ok()
}

/// What the response means for a new message or (with `edit`) for an edited one.
#[must_use]
pub(super) fn outcome(answer: &Result<Response, NoResponse>, edit: bool) -> Outcome {
    match answer {
        Ok(response) => of_response(response, edit),
        Err(failure) if failure.permanent => Outcome::Gone {
            reason: failure.reason.clone(),
        },
        Err(failure) if failure.ambiguous => Outcome::Ambiguous {
            reason: failure.reason.clone(),
        },
        Err(_) => Outcome::Retry {
            after: None,
            reason: "Discord unreachable".into(),
        },
    }
}

fn of_response(response: &Response, edit: bool) -> Outcome {
    match (response.status, response.code) {
        (200..=299, _) => Outcome::Delivered {
            remote_id: response.message_id.clone(),
            link: None,
        },
        (429, _) => Outcome::Retry {
            after: response.retry_after,
            reason: "Discord 429".into(),
        },
        // Discord itself is overloaded, or has sending switched off for everyone. 40333 is the
        // block of its proxy.
        (_, Some(130_000 | 40_004 | 40_062 | 40_333)) => later(response),
        // 10008: a person deleted the message. 50083: its thread is archived, and a new message
        // reopens it.
        (_, Some(10_008 | 50_083)) if edit => Outcome::MessageGone,
        (
            _,
            Some(10_003 | 10_015 | 50_027 | 50_001 | 50_013 | 160_005 | 220_001..=220_003 | 40_067),
        ) => gone(response),
        (401, _) => gone(response),
        (404, None) if edit => Outcome::MessageGone,
        (404, _) => gone(response),
        // A 403 without a code comes from a proxy that blocks our IP address; the webhook is fine.
        (403, Some(_)) => gone(response),
        (403 | 408 | 425, None) | (500..=599, _) => later(response),
        (300..=399, _) => gone(response),
        _ => Outcome::Refused {
            reason: describe(response),
        },
    }
}

fn later(response: &Response) -> Outcome {
    Outcome::Retry {
        after: response.retry_after,
        reason: format!("Discord {}", response.status),
    }
}

fn gone(response: &Response) -> Outcome {
    Outcome::Gone {
        reason: describe(response),
    }
}

/// `Discord 400 (50035: Invalid Form Body)`
#[must_use]
pub(super) fn describe(response: &Response) -> String {
    match (response.code, &response.message) {
        (Some(code), Some(message)) => format!("Discord {} ({code}: {message})", response.status),
        (Some(code), None) => format!("Discord {} ({code})", response.status),
        _ => format!("Discord {}", response.status),
    }
}

/// The same with what to do about it. `file` contains the webhook URL.
#[must_use]
pub(crate) fn remedy(response: &Response, file: &SecretFile) -> String {
    match (response.status, response.code) {
        (404, None) => {
            format!("Discord 404, perhaps from a proxy: if it lasts, check the URL in {file}")
        }
        (404, Some(10_015)) => {
            format!(
                "Discord no longer knows this webhook: create a new one and put its URL into {file}"
            )
        }
        (401, _) => {
            format!("Discord refuses the token of this webhook: copy its URL again into {file}")
        }
        _ => describe(response),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(status: u16, headers: &[(&str, &'static str)], body: &str) -> Response {
        Response::read(
            status,
            |name| {
                headers
                    .iter()
                    .find(|(key, _)| *key == name)
                    .map(|(_, value)| *value)
            },
            body.as_bytes(),
        )
    }

    #[test]
    fn the_longer_hint_wins() {
        let response = read(
            429,
            &[("retry-after", "1")],
            r#"{"message":"slow","retry_after":1.337,"global":false}"#,
        );
        assert_eq!(response.retry_after, Some(Duration::from_millis(1337)));
        assert!(!response.global);
    }

    #[test]
    fn only_discord_itself_says_that_a_webhook_is_deleted() {
        let said = |body| remedy(&read(404, &[], body), &SecretFile::new("/url"));
        assert!(said(r#"{"code":10015}"#).contains("create a new one"));
        assert!(!said("<html>Not Found</html>").contains("create a new one"));
    }

    #[test]
    fn a_proxy_names_nothing() {
        let response = read(429, &[("retry-after", "3600")], "<html>error 1015</html>");
        assert!(!response.names_its_limit());
        assert_eq!(response.retry_after, Some(Duration::from_secs(3600)));
    }

    #[test]
    fn hostile_numbers_are_no_hint() {
        for value in ["-1", "NaN", "inf", "1e300", "soon"] {
            assert_eq!(
                read(429, &[("retry-after", value)], "").retry_after,
                None,
                "{value}"
            );
        }
    }

    #[test]
    fn only_digits_are_a_message_id() {
        assert_eq!(
            read(200, &[], r#"{"id":"123"}"#).message_id.as_deref(),
            Some("123")
        );
        assert_eq!(read(200, &[], r#"{"id":"../../x"}"#).message_id, None);
    }

    #[test]
    fn old_edits_are_known_by_their_code() {
        let response = read(
            429,
            &[],
            r#"{"code":30046,"message":"old","retry_after":0.5}"#,
        );
        assert_eq!(response.code, Some(30046));
        assert!(response.names_its_limit());
    }

    #[test]
    fn shared_limits_do_not_count_against_us() {
        assert!(!read(429, &[("x-ratelimit-scope", "shared")], "").counts_as_invalid());
        assert!(read(429, &[], "").counts_as_invalid());
        assert!(read(403, &[], "").counts_as_invalid());
        assert!(!read(404, &[], "").counts_as_invalid());
    }

    fn meaning(status: u16, code: Option<u32>, edit: bool) -> &'static str {
        let response = Response {
            status,
            code,
            ..Response::default()
        };
        crate::metrics::outcome_word(&outcome(&Ok(response), edit))
    }

    #[test]
    fn every_documented_answer_has_its_meaning() {
        for (status, code, edit, wanted) in [
            (200, None, false, "delivered"),
            (204, None, true, "delivered"),
            (400, Some(50_035), false, "refused"),
            (400, Some(50_006), false, "refused"),
            (400, Some(220_001), false, "gone"),
            (401, Some(50_027), false, "gone"),
            (401, None, false, "gone"),
            (403, Some(50_013), false, "gone"),
            (403, None, false, "retry"),
            (403, Some(40_333), false, "retry"),
            (404, Some(10_015), false, "gone"),
            (404, Some(10_008), true, "message_gone"),
            (404, None, false, "gone"),
            (400, Some(50_083), true, "message_gone"),
            (413, None, false, "refused"),
            (429, Some(30_046), true, "retry"),
            (429, None, false, "retry"),
            (400, Some(130_000), false, "retry"),
            (500, None, false, "retry"),
            (502, None, false, "retry"),
            (503, Some(0), true, "retry"),
        ] {
            assert_eq!(
                meaning(status, code, edit),
                wanted,
                "{status} {code:?} edit={edit}"
            );
        }
    }

    #[test]
    fn no_response_is_ambiguous_only_after_the_request_was_sent() {
        let failure = |ambiguous| {
            Err(NoResponse {
                ambiguous,
                permanent: false,
                reason: "x".into(),
            })
        };
        assert!(matches!(
            outcome(&failure(true), false),
            Outcome::Ambiguous { .. }
        ));
        assert!(matches!(
            outcome(&failure(false), false),
            Outcome::Retry { .. }
        ));
    }

    #[test]
    fn the_description_names_the_code() {
        let response = Response {
            status: 400,
            code: Some(50_035),
            message: Some("Invalid Form Body".into()),
            ..Response::default()
        };
        assert_eq!(
            describe(&response),
            "Discord 400 (50035: Invalid Form Body)"
        );
    }
}
