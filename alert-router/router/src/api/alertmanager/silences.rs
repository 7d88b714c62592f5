//! The silences that this router, or its partner, has made. Only Alertmanager keeps them, so they are known after a restart too.

use gjallarhorn_engine::{Labels, Timestamp};
use serde::Deserialize;

/// The author of our silences.
pub(super) const AUTHOR: &str = "gjallarhorn-router";

/// A silence in `/api/v2/silences`.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Listed {
    pub(super) id: String,
    ends_at: jiff::Timestamp,
    #[serde(default)]
    created_by: String,
    matchers: Vec<Matcher>,
    status: Status,
}

#[derive(Clone, Debug, Deserialize)]
struct Matcher {
    name: String,
    value: String,
}

#[derive(Clone, Debug, Deserialize)]
struct Status {
    state: String,
}

impl Listed {
    /// Whether it holds, and was made here for one of these alerts. Its id is then safe in a path.
    pub(super) fn is_own(&self, alerts: &[Labels]) -> bool {
        let labels = || self.matchers.iter().map(|matcher| (matcher.name.clone(), matcher.value.clone())).collect();
        let is_id = self.id.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        self.created_by == AUTHOR && self.status.state != "expired" && is_id && alerts.contains(&labels())
    }

    pub(super) fn end(&self) -> Timestamp {
        Timestamp(self.ends_at.as_millisecond())
    }
}
