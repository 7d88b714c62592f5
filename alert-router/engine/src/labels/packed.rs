//! Labels in one string: an alert storm brings ten thousand alerts, and a map of three labels would
//! allocate a node made for eleven.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::labels::Labels;

/// What a label takes besides its text.
const PAIR_BYTES: usize = size_of::<(u32, u32)>();

/// Labels or annotations, in the order in which they were added.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PackedLabels {
    /// Name, value, name, value … without a separator, because a label may contain any character.
    text: Box<str>,
    /// For each label the end of its name and the end of its value.
    ends: Box<[(u32, u32)]>,
}

impl PackedLabels {
    /// Packs names and values.
    pub(crate) fn new<'a>(pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> Self {
        let mut text = String::new();
        let mut ends = Vec::new();
        for (name, value) in pairs {
            text.push_str(name);
            let name_end = end(&text);
            text.push_str(value);
            ends.push((name_end, end(&text)));
        }
        Self {
            text: text.into(),
            ends: ends.into(),
        }
    }

    /// All names and values.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        let starts = std::iter::once(0).chain(self.ends.iter().map(|(_, value_end)| *value_end));
        let labels = starts.zip(&self.ends);
        labels.map(|(start, (name_end, value_end))| {
            (
                self.slice(start, *name_end),
                self.slice(*name_end, *value_end),
            )
        })
    }

    /// The bytes that they take.
    pub(crate) fn bytes(&self) -> usize {
        self.text.len() + PAIR_BYTES * self.ends.len()
    }

    /// The labels as a map, for the routes.
    pub(crate) fn to_labels(&self) -> Labels {
        to_labels(self.iter())
    }

    /// The value of a label.
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.iter()
            .find(|(known, _)| *known == name)
            .map(|(_, value)| value)
    }

    fn slice(&self, from: u32, to: u32) -> &str {
        self.text
            .get(from as usize..to as usize)
            .unwrap_or_default()
    }
}

/// The end of a text. A webhook of four gigabytes is refused long before.
fn end(text: &str) -> u32 {
    u32::try_from(text.len()).unwrap_or(u32::MAX)
}

impl From<&Labels> for PackedLabels {
    fn from(labels: &Labels) -> Self {
        Self::new(pairs(labels))
    }
}

impl Serialize for PackedLabels {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.iter())
    }
}

impl<'de> Deserialize<'de> for PackedLabels {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self::from(&Labels::deserialize(deserializer)?))
    }
}

/// The bytes that a map of labels takes once it is packed.
pub(crate) fn packed_bytes(labels: &Labels) -> usize {
    pairs(labels)
        .map(|(name, value)| PAIR_BYTES + name.len() + value.len())
        .sum()
}

/// A map of these names and values.
pub(crate) fn to_labels<'a>(pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> Labels {
    pairs
        .into_iter()
        .map(|(name, value)| (name.to_owned(), value.to_owned()))
        .collect()
}

/// The names and values of a map of labels.
pub(crate) fn pairs(labels: &Labels) -> impl Iterator<Item = (&str, &str)> {
    labels
        .iter()
        .map(|(name, value)| (name.as_str(), value.as_str()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_are_unpacked_as_they_were() {
        for pairs in [
            &[][..],
            &[("", "")],
            &[("a", "1"), ("b", ""), ("ö\0", "…\u{ffff}"), ("", "x")],
        ] {
            let packed = PackedLabels::new(pairs.iter().copied());
            assert_eq!(packed.iter().collect::<Vec<_>>(), pairs);
            for (name, value) in pairs {
                assert_eq!(packed.get(name), Some(*value));
            }
            assert_eq!(packed.get("ab"), None);
        }
    }

    #[test]
    fn a_checkpoint_contains_them_as_a_map() {
        let packed = PackedLabels::new([("alertname", "Down"), ("node", "odin")]);
        let json = serde_json::to_string(&packed).unwrap();
        assert_eq!(json, r#"{"alertname":"Down","node":"odin"}"#);
        assert_eq!(serde_json::from_str::<PackedLabels>(&json).unwrap(), packed);
    }
}
