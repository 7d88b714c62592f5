//! One rule of a rule file.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// A rule in the format of Prometheus.
#[derive(Clone, Default, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct Rule {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) record: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) alert: Option<String>,
    pub(crate) expr: String,
    #[serde(rename = "for", skip_serializing_if = "Option::is_none")]
    pub(crate) wait: Option<String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) labels: BTreeMap<String, String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) annotations: BTreeMap<String, String>,
}

impl Rule {
    /// Whether its expression or one of its texts has the name of this series.
    pub(crate) fn reads(&self, series: &str) -> bool {
        let is_in_name = |letter: char| letter.is_alphanumeric() || "_:".contains(letter);
        let mut texts = self.annotations.values().chain([&self.expr]);
        texts.any(|text| {
            text.split(|letter| !is_in_name(letter))
                .any(|word| word == series)
        })
    }
}
