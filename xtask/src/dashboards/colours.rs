//! The colours and texts of values: Grafana's thresholds and value mappings.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

/// What a panel says instead of a missing value.
pub const NO_DATA: &str = "no data";
/// Its colour. Grafana has no name for a grey that can be read in both themes.
pub const GREY: &str = "#808080";

/// What a table or graph says if it has nothing at all. The house may not have such things.
pub(super) const NOTHING: &str = "nothing reported";
/// The value of a tile about a role that no host has, as the term `unused` gives it, and its word.
pub(super) const UNUSED: (&str, &str) = ("-1", "not monitored blue");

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
/// in grey; Grafana would use the colour of the lowest threshold.
pub(super) fn of_numbers(words: &BTreeMap<String, String>, missing: &str) -> Value {
    json!([of_texts(words)[0], special("null+nan", missing, GREY)])
}

/// The same where a cell that no query has filled is a part that is not there. Only NaN is missing.
pub(super) fn of_optional_numbers(words: &BTreeMap<String, String>) -> Value {
    // Grafana 9 also takes an unfilled cell for NaN, so that comes first.
    let absent = special("null", "-", "text");
    json!([of_texts(words)[0], absent, special("nan", NO_DATA, GREY)])
}

/// The same for a matrix, which has an empty text where it has no series.
pub(super) fn of_matrix(words: &BTreeMap<String, String>) -> Value {
    let absent = special("empty", "-", "transparent");
    json!([
        of_texts(words)[0],
        absent,
        special("null+nan", NO_DATA, GREY)
    ])
}

fn special(kind: &str, text: &str, colour: &str) -> Value {
    json!({"options": {"match": kind, "result": {"color": colour, "text": text}}, "type": "special"})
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
