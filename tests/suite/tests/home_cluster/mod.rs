//! A home cluster as the manual installs it, for `sick_node` and `ordinary_life::cluster`.

pub(crate) mod course;
pub(crate) mod installation;
pub(crate) mod kubernetes;

use gjallarhorn_engine::Labels;
use serde_json::Value;

/// The items of a list, or none if there is no list.
pub(crate) fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// A string, or an empty one if there is none.
pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// `a=1 b=2` as labels. Of two with one name, the later counts.
pub(crate) fn labels(text: &str) -> Labels {
    text.split_whitespace()
        .filter_map(|pair| pair.split_once('='))
        .map(|(name, value)| (name.to_owned(), value.to_owned()))
        .collect()
}

/// The name of a node.
pub(crate) fn name(node: u8) -> String {
    format!("pi-{node}")
}

/// A series as Prometheus writes it.
pub(crate) fn series(name: &str, labels: &Labels) -> String {
    let pairs: Vec<String> = labels
        .iter()
        .map(|(name, value)| format!("{name}={value:?}"))
        .collect();
    format!("{name}{{{}}}", pairs.join(","))
}
