//! The silences that stand, and which of them this router or its partner has made. Only
//! Alertmanager keeps them, so they are known after a restart too.

use gjallarhorn_engine::{Identity, Labels, Timestamp};
use serde::Deserialize;

use super::Silence;
use super::answer::{Status, end_of_silence};
use crate::text::printable;

/// The author of our silences.
pub(super) const AUTHOR: &str = "gjallarhorn-router";
/// The comment of a silence for all labels of an alert.
pub(super) const EXACT: &str = "made on the router's page";
/// The comment of a silence for the [`Identity`] of an alert.
pub(super) const LASTING: &str =
    "made on the router's page; it also holds if the exporter gets a new pod";

/// A silence in `/api/v2/silences`.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Listed {
    /// Its id in Alertmanager.
    pub id: String,
    /// Its end.
    #[serde(deserialize_with = "end_of_silence")]
    pub ends_at: jiff::Timestamp,
    #[serde(default)]
    created_by: String,
    #[serde(default)]
    comment: String,
    matchers: Vec<Matcher>,
    status: Status,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Matcher {
    name: String,
    value: String,
    #[serde(default)]
    is_regex: bool,
    is_equal: Option<bool>,
}

impl Matcher {
    fn operator(&self) -> &'static str {
        match (self.is_equal.unwrap_or(true), self.is_regex) {
            (true, false) => "=",
            (true, true) => "=~",
            (false, false) => "!=",
            (false, true) => "!~",
        }
    }
}

/// A silence that holds.
#[derive(Debug)]
pub struct Standing {
    /// Its id in Alertmanager.
    pub id: String,
    /// Its end.
    pub until: Timestamp,
    /// Whether a router has made it. Only then is `id` safe in a path.
    pub is_own: bool,
    labels: Labels,
    /// Its matchers in the words of `amtool`.
    matchers: String,
}

impl Standing {
    /// The name of its alert; empty if it names none.
    pub fn alertname(&self) -> &str {
        self.labels.get("alertname").map_or("", String::as_str)
    }

    /// `odin: ZfsPoolSuspended tank`. The texts of its alert may be gone.
    pub fn subject(&self) -> String {
        if !self.is_own {
            return printable(&self.matchers, 70);
        }

        const UNTELLING: [&str; 7] = [
            "alertname",
            "instance",
            "job",
            "monitor",
            "prometheus",
            "rules",
            "severity",
        ];
        let mut words = Vec::from_iter(self.labels.get("instance").map(|host| format!("{host}:")));
        words.push(self.alertname().to_owned());
        let others = self.labels.iter();
        let telling = others.filter(|(name, _)| !UNTELLING.contains(&name.as_str()));
        words.extend(telling.take(3).map(|(_, value)| value.clone()));
        printable(&words.join(" "), 70)
    }
}

impl Listed {
    /// The label, the operator and the value of each matcher; `None` unless it is active.
    pub fn active_matchers(&self) -> Option<impl Iterator<Item = (&str, &str, &str)>> {
        if self.status.state != "active" || self.matchers.is_empty() {
            return None;
        }
        Some(
            self.matchers
                .iter()
                .map(|one| (&*one.name, one.operator(), &*one.value)),
        )
    }

    pub(super) fn silence(&self) -> Silence {
        Silence {
            id: self.id.clone(),
            ends_at: self.ends_at,
        }
    }

    pub(super) fn standing(&self) -> Option<Standing> {
        if !self.holds() && self.status.state != "active" {
            return None;
        }
        let exact = self.matchers.iter().filter(|one| one.operator() == "=");
        let matcher = |one: &Matcher| [&one.name, one.operator(), &one.value].concat();
        Some(Standing {
            id: self.id.clone(),
            until: self.end(),
            is_own: self.holds(),
            matchers: Vec::from_iter(self.matchers.iter().map(matcher)).join(" "),
            labels: exact
                .map(|one| (one.name.clone(), one.value.clone()))
                .collect(),
        })
    }

    /// Whether it holds, and was made here for one of these alerts. Its id is then safe in a path.
    pub(super) fn is_own(&self, alerts: &[Identity]) -> bool {
        let exact = self.exact_labels().map(|labels| Identity::of(&labels));
        self.holds()
            && alerts
                .iter()
                .any(|alert| exact.as_ref() == Some(alert) || self.has_matchers_of(alert))
    }

    fn holds(&self) -> bool {
        let is_of_id = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        self.id.bytes().all(is_of_id) && self.created_by == AUTHOR && self.status.state != "expired"
    }

    /// `None` if it leaves labels out, or a person has given it another kind of matcher.
    fn exact_labels(&self) -> Option<Labels> {
        let is_exact =
            self.comment != LASTING && self.matchers.iter().all(|one| one.operator() == "=");
        is_exact.then(|| {
            self.matchers
                .iter()
                .map(|one| (one.name.clone(), one.value.clone()))
                .collect()
        })
    }

    fn has_matchers_of(&self, alert: &Identity) -> bool {
        let has = |(name, _, value)| {
            self.matchers
                .iter()
                .any(|one| one.name == name && one.value == value)
        };
        alert.matchers().count() == self.matchers.len() && alert.matchers().all(has)
    }

    pub(super) fn end(&self) -> Timestamp {
        Timestamp(self.ends_at.as_millisecond())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_silence_may_last_until_the_end_of_9999() {
        let latest = jiff::Timestamp::MAX;
        for (end, expected) in [
            (
                "1970-01-01T00:00:00.000Z",
                Some(jiff::Timestamp::UNIX_EPOCH),
            ),
            ("9999-12-31T23:59:59.000Z", Some(latest)),
            ("never", None),
        ] {
            let silence =
                json!({"id": "a", "endsAt": end, "matchers": [], "status": {"state": "active"}});
            let listed = Listed::deserialize(&silence).ok();
            assert_eq!(listed.map(|one| one.ends_at), expected, "{end}");
            let short = Silence::deserialize(&silence).ok();
            assert_eq!(short.map(|one| one.ends_at), expected, "{end}");
        }
    }
}
