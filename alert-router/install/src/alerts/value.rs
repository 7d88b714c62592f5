//! Single values of the settings, as people type them. An error is a whole sentence.

use std::collections::BTreeSet;
use std::fmt;

use gjallarhorn_rules::catalogue::{MAX_WAIT, Number, OFF, ON, Thing};
use gjallarhorn_rules::settings::SEVERITIES;
use gjallarhorn_service::config::seconds_in_any_order;
use serde::de::{self, DeserializeSeed, Deserializer, Visitor};

use super::names::{shown, suggestion};

/// The longest name of a host, pool or backup, in bytes.
const MAX_NAME: usize = 253;
const MAX_COUNT: u64 = 1_000_000_000;
/// The endings of the units that are watched.
const UNIT_ENDINGS: [&str; 5] = [".service", ".socket", ".mount", ".timer", "*"];

/// Reads a key or a single value as text, and converts it. An error made here gets the line of that
/// text.
pub(super) struct Text<F>(pub(super) F);

impl<'de, T, F: FnOnce(&str) -> Result<T, String>> DeserializeSeed<'de> for Text<F> {
    type Value = T;

    fn deserialize<D: Deserializer<'de>>(self, input: D) -> Result<T, D::Error> {
        input.deserialize_str(self)
    }
}

impl<T, F: FnOnce(&str) -> Result<T, String>> Visitor<'_> for Text<F> {
    type Value = T;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a single value")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<T, E> {
        self.0(text.trim()).map_err(E::custom)
    }
}

/// Reads any kind of value with a visitor.
pub(super) struct Any<V>(pub(super) V);

impl<'de, V: Visitor<'de>> DeserializeSeed<'de> for Any<V> {
    type Value = V::Value;

    fn deserialize<D: Deserializer<'de>>(self, input: D) -> Result<V::Value, D::Error> {
        input.deserialize_any(self.0)
    }
}

/// Refuses a key that was seen before.
pub(super) fn once(seen: &mut BTreeSet<String>, key: &str) -> Result<String, String> {
    let is_new = seen.insert(key.to_owned());
    is_new.then(|| key.to_owned()).ok_or_else(|| {
        format!(
            "`{}` is given twice. Put its settings in one place.",
            shown(key)
        )
    })
}

/// `on` or `off`, in any of the usual words.
pub(super) fn switch(text: &str) -> Option<bool> {
    match text.to_ascii_lowercase().as_str() {
        word if ON.contains(&word) => Some(true),
        word if OFF.contains(&word) => Some(false),
        _ => None,
    }
}

/// A number with or without its unit. `what` names it.
pub(super) fn number(what: &str, number: &Number, text: &str) -> Result<f64, String> {
    let Number {
        default,
        min,
        max,
        whole,
        unit,
        suffixes,
    } = number;
    let lower = text.to_lowercase();
    let digits = suffixes
        .iter()
        .find_map(|suffix| lower.strip_suffix(suffix))
        .unwrap_or(&lower)
        .trim_end();
    let is_plain = digits
        .bytes()
        .all(|byte| byte.is_ascii_digit() || byte == b'.');
    let value = digits.parse::<f64>().ok().filter(|_| is_plain);
    value.filter(|value| (*min..=*max).contains(value) && (!whole || value.fract() == 0.0)).ok_or_else(|| {
        let percent = value.map(|value| (value * 100.0).round()).filter(|percent| (*min..=*max).contains(percent));
        let hint =
            percent.filter(|_| unit.starts_with('%')).map(|percent| format!(" For {percent} %, write {percent}."));
        format!(
            "{what} cannot be `{}`: it is a {}number from {min} to {max}, by default {default} {unit}.{}",
            shown(text),
            if *whole { "whole " } else { "" },
            hint.unwrap_or_default()
        )
    })
}

/// A waiting time, in seconds.
pub(super) fn wait(alert: &str, text: &str) -> Result<u64, String> {
    seconds_in_any_order(text).filter(|seconds| *seconds <= MAX_WAIT).ok_or_else(|| {
        format!(
            "`for` of {alert} cannot be `{}`: it is a time from 0s to 30d with its unit, such as 30m or 2h.",
            shown(text)
        )
    })
}

/// A count of errors that are accepted.
pub(super) fn count(alert: &str, text: &str) -> Result<u64, String> {
    let count = text
        .parse()
        .ok()
        .filter(|count| (1..=MAX_COUNT).contains(count));
    count.ok_or_else(|| {
        format!(
            "the count of {alert} cannot be `{}`: it is a whole number from 1 to {MAX_COUNT}, which the page of the alert shows.",
            shown(text)
        )
    })
}

/// A severity.
pub(super) fn severity(alert: &str, text: &str) -> Result<String, String> {
    let found = SEVERITIES
        .into_iter()
        .find(|severity| severity.eq_ignore_ascii_case(text));
    found.map(str::to_owned).ok_or_else(|| {
        let is_off = switch(text) == Some(false) || text == "none";
        let hint = if is_off {
            " To switch it off, write `enabled: false`.".into()
        } else {
            suggestion(text, SEVERITIES)
        };
        format!(
            "`severity` of {alert} cannot be `{}`: it is critical, warning or info.{hint}",
            shown(text)
        )
    })
}

/// The name of a thing as its label has it. People leave out `.service`, and paste a URL.
pub(super) fn thing(thing: &Thing, text: &str) -> Result<String, String> {
    let checked = match thing.wildcards {
        true => text.replace('*', "x"),
        false => text.to_owned(),
    };
    if name(&thing.kind, &checked).is_err() {
        let works = if thing.wildcards {
            "only `*` works as a pattern"
        } else {
            "patterns do not work"
        };
        return Err(format!(
            "`{}` is not the name of one {}. Give each its own line; {works}.",
            shown(text),
            thing.kind
        ));
    }

    let has_ending = UNIT_ENDINGS.iter().any(|ending| text.ends_with(ending));
    Ok(match thing.kind.as_str() {
        "unit" if !has_ending => format!("{text}.service"),
        "mountpoint" if !text.starts_with(['/', '*']) => {
            return Err(format!(
                "`{}` is not a mount point, which begins with `/`.",
                shown(text)
            ));
        }
        "mountpoint" if text.len() > 1 => text.strip_suffix('/').unwrap_or(text).to_owned(),
        "website" => {
            let rest = text.split_once("://").map_or(text, |(_, rest)| rest);
            rest.strip_suffix('/').unwrap_or(rest).to_owned()
        }
        _ => text.to_owned(),
    })
}

/// The name of a `host`, `pool` or `backup`.
pub(super) fn name(kind: &str, text: &str) -> Result<String, String> {
    let is_allowed = |letter: char| match kind {
        "host" => letter.is_ascii_alphanumeric() || "._:[]-".contains(letter),
        _ => {
            letter.is_alphanumeric()
                || letter == ' '
                || (letter.is_ascii_punctuation() && !"*?|,".contains(letter))
        }
    };
    if text.is_empty() || text.len() > MAX_NAME || !text.chars().all(is_allowed) {
        return Err(format!(
            "`{}` is not the name of one {kind}. Give each its own line; patterns do not work.",
            shown(text)
        ));
    }
    if kind == "pool" && text.contains('/') {
        return Err(format!(
            "`{}` is not a pool. For the pool of one host, write `pools` below that host.",
            shown(text)
        ));
    }
    Ok(text.to_owned())
}
