//! The JSON Schema of the settings, with which an editor completes and checks them. The catalogue
//! has their keys and limits.

use std::collections::BTreeSet;

use anyhow::Result;
use gjallarhorn_daemon::catalogue::catalogue;
use gjallarhorn_rules::catalogue::Alert;
use gjallarhorn_rules::settings::SEVERITIES;
use serde_json::{Map, Value, json};

use super::file::files_of;
use super::setting::{Place, has_names};

/// The schema as JSON.
///
/// # Errors
/// The program was built with a damaged file.
pub fn schema() -> Result<String> {
    let catalogue = catalogue()?;
    let settable = catalogue
        .alerts
        .iter()
        .filter(|(_, alert)| alert.fixed.is_none());
    let alerts =
        settable.map(|(name, alert)| (name.clone(), setting(Place::of_alert(name, alert), alert)));
    let schema = json!({
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": "Alert settings of Gjallarhorn",
        "type": ["object", "null"],
        "additionalProperties": false,
        "properties": {
            "alerts": {"type": ["object", "null"], "additionalProperties": false, "properties": Map::from_iter(alerts)},
            "other_exporters": files("house"),
            "house": files("house"),
            "optional": files("optional"),
        },
        "definitions": {
            "for": {"description": "How long the fault must be seen, such as 30m", "type": ["string", "integer"], "maximum": 0},
            "severity": {"enum": SEVERITIES},
            "enabled": {"enum": [true, false, "on", "off", "yes", "no"]},
        },
    });
    Ok(format!("{schema}\n"))
}

fn files(set: &str) -> Value {
    let files = files_of(set).into_iter();
    let file = json!({"enum": files.chain(["all"]).collect::<BTreeSet<_>>()});
    json!({"description": "Rule files to add", "anyOf": [{"type": ["array", "null"], "items": file}, file]})
}

/// Keys, `on`, `off`, or the threshold alone. Each word of a schema applies only to values of its
/// own type.
fn setting(place: Place<'_>, alert: &Alert) -> Value {
    let threshold = place.share().map(|share| &share.used);
    let threshold = threshold.or(alert.threshold.as_ref()).map(String::as_str);
    let number = |key: &str| {
        alert
            .numbers
            .get(threshold.filter(|_| key == "threshold").unwrap_or(key))
    };
    let value = |key: &str| match number(key) {
        Some(number) => json!({
            "description": number.unit, "type": ["number", "string"], "default": number.default,
            "minimum": number.min, "maximum": number.max,
        }),
        None if key == "count" => {
            json!({"description": "So many errors are accepted", "type": "integer", "minimum": 1})
        }
        None if has_names(key) => {
            json!({"type": "object", "additionalProperties": setting(place.below(key), alert)})
        }
        None => json!({"$ref": format!("#/definitions/{key}")}),
    };
    let keys = place.keys();
    let dashed = keys
        .iter()
        .filter(|key| key.contains('_'))
        .map(|key| (format!("^{}$", key.replace('_', "-")), value(key)));
    let mut schema = json!({
        "type": ["object", "boolean", "string"],
        "additionalProperties": false,
        "properties": Map::from_iter(keys.iter().map(|key| (key.clone(), value(key)))),
        "patternProperties": Map::from_iter(dashed),
    });
    if place.takes_count() {
        schema["type"] = json!(["object", "boolean", "string", "integer"]);
    }
    if let Some(threshold) = number("threshold") {
        schema["type"] = json!(["object", "boolean", "string", "number"]);
        (schema["minimum"], schema["maximum"]) = (threshold.min.into(), threshold.max.into());
    }
    schema
}
