//! The shape of the bytes: Alertmanager's `webhook.Message` (0.25 … 0.34) and what Grafana adds.
//!
//! A field of an unexpected type is read as text where that makes sense and as empty otherwise: a
//! sender's new idea must not lose its alerts.

use std::collections::BTreeMap;
use std::fmt;

use serde::Deserialize;
use serde::de::{Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};

use super::trim;

/// The most entries of an object that are read before it is trimmed.
const MAX_PAIRS: usize = 4096;

#[derive(Deserialize, Default)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct WireWebhook {
    pub(super) group_key: Option<Text>,
    pub(super) receiver: Text,
    pub(super) status: Text,
    pub(super) truncated_alerts: Count,
    pub(super) group_labels: Pairs,
    pub(super) common_labels: Pairs,
    pub(super) common_annotations: Pairs,
    pub(super) route_labels: Pairs,
    #[serde(rename = "externalURL")]
    pub(super) external_url: Text,
    #[serde(rename = "notification_reason")]
    pub(super) notification_reason: Text,
    pub(super) alerts: Option<IgnoredAny>,
}

#[derive(Deserialize, Default)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct WireAlert {
    pub(super) status: Text,
    pub(super) labels: Pairs,
    pub(super) annotations: Pairs,
    pub(super) starts_at: Text,
    pub(super) ends_at: Text,
    #[serde(rename = "generatorURL")]
    pub(super) generator_url: Text,
    pub(super) fingerprint: Text,
    #[serde(rename = "dashboardURL")]
    pub(super) dashboard_url: Text,
    #[serde(rename = "panelURL")]
    pub(super) panel_url: Text,
    #[serde(rename = "silenceURL")]
    pub(super) silence_url: Text,
    pub(super) value_string: Text,
}

/// Text, or the text of a number or truth value; anything else is empty.
#[derive(Default)]
pub(super) struct Text(pub(super) String);

impl Text {
    /// The text, or another one when there is none.
    pub(super) fn or(self, other: Self) -> String {
        if self.0.is_empty() { other.0 } else { self.0 }
    }
}

/// A count, or the text of one; anything else is zero.
#[derive(Default)]
pub(super) struct Count(pub(super) u64);

/// An object of texts; anything else is empty.
#[derive(Default)]
pub(super) struct Pairs(pub(super) BTreeMap<String, String>);

impl<'de> Deserialize<'de> for Text {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(AnyValue(None)).map(Self)
    }
}

impl<'de> Deserialize<'de> for Count {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Text::deserialize(deserializer).map(|text| Self(text.0.trim().parse().unwrap_or(0)))
    }
}

impl<'de> Deserialize<'de> for Pairs {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut pairs = BTreeMap::new();
        deserializer.deserialize_any(AnyValue(Some(&mut pairs)))?;
        Ok(Self(pairs))
    }
}

/// Reads any JSON value as text. An object has none, and its entries go into the map if there is
/// one. All that is nested deeper is skipped, and takes no memory.
struct AnyValue<'a>(Option<&'a mut BTreeMap<String, String>>);

impl<'de> Visitor<'de> for AnyValue<'_> {
    type Value = String;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("any JSON value")
    }

    fn visit_unit<E>(self) -> Result<String, E> {
        Ok(String::new())
    }

    fn visit_str<E>(self, text: &str) -> Result<String, E> {
        Ok(text.to_owned())
    }

    fn visit_bool<E>(self, value: bool) -> Result<String, E> {
        Ok(value.to_string())
    }

    fn visit_i64<E>(self, value: i64) -> Result<String, E> {
        Ok(value.to_string())
    }

    fn visit_u64<E>(self, value: u64) -> Result<String, E> {
        Ok(value.to_string())
    }

    fn visit_f64<E>(self, value: f64) -> Result<String, E> {
        Ok(value.to_string())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, items: A) -> Result<String, A::Error> {
        IgnoredAny.visit_seq(items)?;
        Ok(String::new())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<String, A::Error> {
        if let Some(pairs) = self.0 {
            while let Some((name, Text(value))) = entries.next_entry::<String, _>()? {
                if pairs.len() < MAX_PAIRS || trim::is_needed(&name) {
                    pairs.insert(name, value);
                }
            }
        } else {
            IgnoredAny.visit_map(entries)?;
        }
        Ok(String::new())
    }
}
