//! Who is mentioned in Slack.

use gjallarhorn_engine::Severity;
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

/// Who is mentioned by new messages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Mentions {
    /// For critical alerts.
    pub critical: Vec<Mention>,
    /// For warnings.
    pub warning: Vec<Mention>,
}

impl Mentions {
    pub(super) fn of(&self, severity: Option<Severity>) -> &[Mention] {
        match severity {
            Some(Severity::Critical) => &self.critical,
            Some(Severity::Warning) => &self.warning,
            Some(Severity::Info) | None => &[],
        }
    }
}

/// `channel`, `here`, the id of a member (`U…`, `W…`), or that of a user group (`S…`).
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
#[schemars(with = "String")]
pub struct Mention(String);

impl TryFrom<String> for Mention {
    type Error = String;

    fn try_from(typed: String) -> Result<Mention, String> {
        let text = typed
            .trim()
            .trim_start_matches('<')
            .trim_start_matches(['@', '!'])
            .trim_end_matches('>');
        let is_id = text.len() >= 9
            && text.starts_with(['U', 'W', 'S'])
            && text
                .bytes()
                .all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit());
        match text.to_ascii_lowercase() {
            word if word == "channel" || word == "here" => Ok(Mention(word)),
            _ if is_id => Ok(Mention(text.to_owned())),
            _ => Err(format!(
                "expected `channel`, `here`, or the id of a member or group such as U0123456789 (profile, Copy member ID): `{typed}`"
            )),
        }
    }
}

impl Mention {
    /// Its element in a `rich_text` block.
    pub(super) fn element(&self) -> Value {
        match self.0.as_bytes().first() {
            Some(b'S') => json!({"type": "usergroup", "usergroup_id": self.0}),
            Some(b'U' | b'W') => json!({"type": "user", "user_id": self.0}),
            _ => json!({"type": "broadcast", "range": self.0}),
        }
    }
}
