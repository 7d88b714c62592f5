//! The words for a value that cannot be used.

use std::fmt;

use serde::de::{self, Expected, Unexpected};

use super::tree::Node;

/// In the message of a value's type, this stands for its key, so that the message can show the
/// corrected line.
pub const KEY: &str = "{key}";

/// A name less similar than this is not suggested (Jaro-Winkler similarity, 0 to 1).
const MIN_SIMILARITY: f64 = 0.75;

/// What is wrong, and where.
#[derive(Debug, thiserror::Error)]
pub(super) struct Mistake {
    what: String,
    /// Follows the place.
    advice: String,
    /// The node and its path.
    place: Option<(usize, String)>,
}

impl Mistake {
    /// Gives it a place, unless it has one further in. `key` is the nearest key above the node.
    pub(super) fn at(mut self, node: &Node, path: &str, key: &str) -> Mistake {
        if self.place.is_none() {
            self.what = self.what.replace(KEY, key);
            for secret in node
                .text
                .split([' ', ','])
                .filter(|word| may_be_secret(word))
            {
                self.what = self.what.replace(secret, "URL");
            }
            self.place = Some((node.id, path.to_owned()));
        }
        self
    }

    pub(super) fn node(&self) -> usize {
        self.place.as_ref().map_or(0, |(id, _)| *id)
    }

    fn unknown(what: &str, name: &str, known: &[&str]) -> Mistake {
        let hint = nearest(name, known)
            .map(|nearest| format!("; did you mean `{nearest}`?"))
            .unwrap_or_default();
        let list = known
            .iter()
            .map(|key| format!("`{key}`"))
            .collect::<Vec<_>>()
            .join(", ");
        let list = if known.is_empty() {
            "nothing may stand here".to_owned()
        } else {
            format!("known here: {list}")
        };
        Mistake {
            what: format!("unknown {what} `{name}`"),
            advice: format!("{hint} ({list})"),
            place: None,
        }
    }
}

/// Whether this is a URL with more than a host and a port.
fn may_be_secret(word: &str) -> bool {
    word.split_once("://")
        .is_some_and(|(_, rest)| rest.trim_end_matches('/').contains(['@', '/', '?']))
}

/// The known name that was probably meant.
#[must_use]
pub fn nearest<'a>(name: &str, known: &[&'a str]) -> Option<&'a str> {
    let name: String = name
        .chars()
        .take(200)
        .flat_map(char::to_lowercase)
        .collect();
    let alike = known
        .iter()
        .map(|key| (strsim::jaro_winkler(&name, &key.to_lowercase()), *key));
    alike
        .filter(|(alike, _)| *alike >= MIN_SIMILARITY)
        .max_by(|one, other| one.0.total_cmp(&other.0))
        .map(|(_, key)| key)
}

impl fmt::Display for Mistake {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.place {
            Some((_, path)) if !path.is_empty() => {
                write!(out, "{} in `{path}`{}", self.what, self.advice)
            }
            _ => write!(out, "{}{}", self.what, self.advice),
        }
    }
}

impl de::Error for Mistake {
    fn custom<T: fmt::Display>(message: T) -> Mistake {
        Mistake {
            what: message.to_string(),
            advice: String::new(),
            place: None,
        }
    }

    fn invalid_type(found: Unexpected<'_>, expected: &dyn Expected) -> Mistake {
        let expected = match expected.to_string() {
            text if text.starts_with("struct ") || text == "a map" => "keys with values".to_owned(),
            text if text == "a boolean" => "`true` or `false`".to_owned(),
            text if text
                .trim_start_matches("a nonzero ")
                .trim_end_matches(char::is_numeric)
                == "u" =>
            {
                "a whole number".to_owned()
            }
            text => text
                .replace("a sequence", "a list")
                .replace("usize", "a whole number"),
        };
        let found = match found {
            Unexpected::Unit => "no value".to_owned(),
            Unexpected::Seq => "list".to_owned(),
            Unexpected::Map => "keys with values".to_owned(),
            other => other.to_string(),
        };
        Mistake::custom(format!("invalid type: {found}, expected {expected}"))
    }

    fn unknown_field(name: &str, known: &'static [&'static str]) -> Mistake {
        let mut mistake = Mistake::unknown("key", name, known);
        // The manual names a key by its path.
        if let Some((section, key)) = name.split_once('.')
            && known.contains(&section)
        {
            let key = key.split('.').next().unwrap_or(key);
            mistake.advice = format!("; write `{key}:` on an indented line below `{section}:`");
        }
        mistake
    }

    fn unknown_variant(name: &str, known: &'static [&'static str]) -> Mistake {
        Mistake::unknown("value", name, known)
    }

    fn missing_field(name: &'static str) -> Mistake {
        Mistake::custom(format!("missing key `{name}`"))
    }

    fn duplicate_field(name: &'static str) -> Mistake {
        Mistake::custom(format!("key given twice: `{name}`"))
    }
}
