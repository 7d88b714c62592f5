//! Matchers in all forms that Alertmanager has, as the texts that the engine reads.

use std::fmt;

use gjallarhorn_engine::Matcher;
use schemars::JsonSchema;
use serde::Deserialize;
use serde::de::{self, Deserializer, MapAccess, SeqAccess, Visitor};

/// `[severity="critical", node=~"pi-.*"]`, `'{severity="critical"}'` or `{severity: critical}`.
#[derive(Debug, Default, JsonSchema)]
#[schemars(extend("type" = ["array", "object", "string"]), with = "serde_json::Value")]
pub(super) struct Matchers(pub(super) Vec<String>);

/// Labels with regular expressions: `{node: pi-.*}`.
#[derive(Debug, Default, Deserialize, JsonSchema)]
pub(super) struct Patterns(std::collections::BTreeMap<String, String>);

impl Patterns {
    pub(super) fn texts(&self) -> impl Iterator<Item = String> {
        self.0
            .iter()
            .map(|(name, pattern)| matcher(name, "=~", pattern))
    }
}

/// The text of a matcher, with its value in quotes.
pub fn matcher(name: &str, operator: &str, value: &str) -> String {
    format!(
        "{name}{operator}\"{}\"",
        value.replace('\\', "\\\\").replace('"', "\\\"")
    )
}

impl<'de> Deserialize<'de> for Matchers {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Matchers, D::Error> {
        input.deserialize_any(Matchers::default())
    }
}

impl<'de> Visitor<'de> for Matchers {
    type Value = Matchers;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("matchers such as `[severity=\"critical\"]`")
    }

    fn visit_unit<E>(self) -> Result<Matchers, E> {
        Ok(self)
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Matchers, E> {
        let text = text.trim();
        let text = text
            .strip_prefix('{')
            .and_then(|rest| rest.strip_suffix('}'))
            .unwrap_or(text);
        split(text)
            .into_iter()
            .map(requoted)
            .collect::<Result<_, _>>()
            .map(Matchers)
            .map_err(E::custom)
    }

    fn visit_seq<A: SeqAccess<'de>>(mut self, mut items: A) -> Result<Matchers, A::Error> {
        while let Some(Matchers(texts)) = items.next_element()? {
            self.0.extend(texts);
        }
        Ok(self)
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut labels: A) -> Result<Matchers, A::Error> {
        while let Some((name, value)) = labels.next_entry::<String, Option<String>>()? {
            self.0.push(match value {
                // YAML reads `{severity="critical"}` as a key without a value.
                None => requoted(&name).map_err(de::Error::custom)?,
                Some(value) if value.contains(['*', '|']) => {
                    let meant = matcher(&name, "=~", &value);
                    return Err(de::Error::custom(format!(
                        "`{name}: {value}` means exactly this text; for a regular expression write `match: ['{meant}']`"
                    )));
                }
                Some(value) => matcher(&name, "=", &value),
            });
        }
        Ok(self)
    }
}

/// The matchers between the commas. A comma in quotes or before something that is no matcher
/// belongs to a value.
fn split(text: &str) -> Vec<&str> {
    let (mut is_quoted, mut is_escaped) = (false, false);
    let parts = text.split(|letter| {
        is_quoted ^= letter == '"' && !is_escaped;
        is_escaped = letter == '\\' && !is_escaped;
        letter == ',' && !is_quoted
    });
    let parts: Vec<&str> = parts
        .map(str::trim)
        .filter(|part| !part.is_empty())
        .collect();
    if !parts.is_empty() && parts.iter().all(|part| Matcher::parse(part).is_ok()) {
        parts
    } else {
        vec![text]
    }
}

/// The engine would take single quotes, or the second `=` of `==`, for a part of the value.
fn requoted(text: &str) -> Result<String, String> {
    let Some(at) = text.find(['=', '!']) else {
        return Ok(text.to_owned());
    };
    let (name, rest) = text.split_at(at);
    let value = rest.trim_start_matches(['=', '!', '~']);
    let (operator, value) = (rest.strip_suffix(value).unwrap_or_default(), value.trim());
    let operator = if operator == "==" { "=" } else { operator };
    match value
        .strip_prefix('\'')
        .and_then(|rest| rest.strip_suffix('\''))
    {
        _ if name.ends_with('~') => Err(format!(
            "`~=` is no operator; write `{}`",
            text.replacen("~=", "=~", 1)
        )),
        _ if value.starts_with(['“', '„', '‘']) => {
            Err("a matcher has no typographic quotes, replace them by `\"`".to_owned())
        }
        Some(inner) => Ok(matcher(name, operator, inner)),
        None => Ok(format!("{name}{operator}{value}")),
    }
}
