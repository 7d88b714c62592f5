//! The lines of the alert settings that accept the faults of some alerts, and nothing else.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use gjallarhorn_engine::AlertDetails;
use gjallarhorn_text::host::is_ip;

use crate::catalogue::entry;
use crate::names::{short, without_port};

/// What to do with the lines. Commands stand in backticks.
pub const HOW: &str = "If you do not care about such a fault, add its lines to /etc/gjallarhorn/alerts.yaml, and run \
    `sudo gjallarhorn-router alerts apply`. With the chart, they go below `monitoring.rules`. Leave out the keys that are there already.";

/// The lines for some alerts, as one block; `None` if none of them names a thing.
#[must_use]
pub fn lines<'a>(alerts: impl IntoIterator<Item = &'a AlertDetails>) -> Option<String> {
    let settings = BTreeMap::from_iter(alerts.into_iter().filter_map(setting));

    let (mut text, mut before) = (String::new(), Vec::new());
    for (keys, value) in settings {
        let shared = keys
            .iter()
            .zip(&before)
            .take_while(|(one, other)| one == other);
        let new = keys.iter().enumerate().skip(shared.count());
        let lines = new.map(|(depth, key)| format!("{}{key}:", "  ".repeat(depth)));
        let _ = writeln!(text, "{} {value}", Vec::from_iter(lines).join("\n"));
        before = keys;
    }
    (!text.is_empty()).then_some(text)
}

/// The keys and their value. A disk is only accepted by its count of errors, so that the next one
/// rings.
fn setting(alert: &AlertDetails) -> Option<(Vec<String>, String)> {
    let (labels, annotations) = (&alert.subject.labels, &alert.runbook_values);
    let name = labels.get("alertname")?;
    let entry = entry(name)?;
    let thing = entry.thing.as_ref().filter(|_| alert.is_firing)?;

    let value = match (&thing.count, thing.kind.as_str()) {
        (Some(_), _) => annotations.get("count")?.parse::<u64>().ok()?.to_string(),
        (None, "disk") => return None,
        (None, _) => "off".to_owned(),
    };
    let own = match thing.labelled {
        true => labels.get(&thing.label)?,
        false => annotations.get("subjects")?,
    };
    // The settings refuse these signs, or take them for a wildcard.
    if own.is_empty() || own.contains(|letter: char| letter.is_control() || "*?|,".contains(letter))
    {
        return None;
    }

    let mut keys = vec!["alerts".to_owned(), name.clone()];
    let host = entry
        .host_label
        .as_ref()
        .and_then(|label| labels.get(label));
    if let Some(host) = host.filter(|_| thing.count.is_none()) {
        let host = without_port(host);
        keys.extend([
            "hosts".to_owned(),
            quoted(if is_ip(host) { host } else { short(host) }),
        ]);
    }
    keys.extend([thing.key.clone(), quoted(own)]);
    Some((keys, value))
}

/// YAML takes a string of JSON, and without quotes it would read `on` or `0123` as no text.
fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}
