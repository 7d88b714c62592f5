//! The colours and texts of values: Grafana's thresholds and value mappings.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

/// What a panel says instead of a missing value.
pub const NO_DATA: &str = "no data";
/// Its colour. Grafana has no name for a grey that can be read in both themes.
pub const GREY: &str = "#808080";

/// The code of "no data" in a table's column of states. Prometheus would sort NaN behind the green
/// rows, and this is between green (0 or 1) and all other states.
pub(super) const UNKNOWN: &str = "0.5";

/// The text and the colour in `TEXT COLOUR`.
pub(super) fn split(word: &str) -> (&str, &str) {
    let (text, colour) = word.rsplit_once(' ').unwrap_or((word, "text"));
    (text, if colour == "grey" { GREY } else { colour })
}

/// The colour and the number in `red 80`; the first colour has no number.
pub(super) fn step(text: &str) -> (&str, Option<f64>) {
    text.rsplit_once(' ')
        .map_or((text, None), |(colour, from)| (colour, from.parse().ok()))
}

/// `red 80` is red from 80 on.
pub(super) fn thresholds(steps: &[String]) -> Value {
    let plain = steps.is_empty().then_some(("text", None));
    let steps = steps.iter().map(|text| step(text)).chain(plain);
    let steps: Vec<Value> = steps
        .map(|(colour, from)| json!({"color": colour, "value": from}))
        .collect();
    json!({"mode": "absolute", "steps": steps})
}

/// `1: yes green` shows a green "yes" where the number is 1. Without a number, `missing` is shown
/// in grey; Grafana would use the colour of the lowest threshold. A matrix has an empty text where
/// it has no number.
pub(super) fn of_numbers(words: &BTreeMap<String, String>, missing: &str) -> Value {
    let special = |kind| json!({"options": {"match": kind, "result": {"color": GREY, "text": missing}}, "type": "special"});
    json!([of_texts(words)[0], special("null+nan"), special("empty")])
}

/// The same for the values of a label.
pub(super) fn of_texts(words: &BTreeMap<String, String>) -> Value {
    let word = |(at, (value, word)): (usize, (&String, &String))| {
        let (text, colour) = split(word);
        (
            value.clone(),
            json!({"color": colour, "index": at, "text": text}),
        )
    };
    let options: Map<String, Value> = words.iter().enumerate().map(word).collect();
    json!([{"options": options, "type": "value"}])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn colours_and_texts_are_parsed() {
        let steps = thresholds(&["green".to_owned(), "dark-red 80".to_owned()]);
        assert_eq!(
            steps["steps"],
            json!([{"color": "green", "value": null}, {"color": "dark-red", "value": 80.0}])
        );
        let words = BTreeMap::from([("1".to_owned(), "not here red".to_owned())]);
        assert_eq!(
            of_texts(&words)[0]["options"]["1"],
            json!({"color": "red", "index": 0, "text": "not here"})
        );
    }
}
