//! How the router's pages show an alert: its graph, and the values in its runbook.

use serde::{Deserialize, Serialize};

/// The graph of an alert. In its queries `@` stands for the matchers of `labels`, and `${name}` for
/// a number of the alert's rule.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Graph {
    /// What it shows.
    pub title: String,
    /// `B` for bytes.
    pub unit: String,
    /// The time that it shows.
    pub hours: u16,
    /// The labels that select the series. An alert without the first has no graph.
    pub labels: Vec<String>,
    /// The query of the line.
    pub value: String,
    /// The query of the value at which the rule fires, if that is one of this graph.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub threshold: Option<String>,
}

/// What a placeholder in a runbook stands for.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Placeholder {
    /// The label `instance` without its port.
    Host,
    /// The same if it is a name, as that of a node must be.
    HostName,
    /// The label `exported_namespace`, which Prometheus makes if the exporter has a namespace too;
    /// otherwise `namespace`.
    OwnNamespace,
    /// The label `data` of a dataset.
    DatasetOfData,
    /// The first part of the label `data` of a claim.
    NamespaceOfClaim,
    /// Its second part.
    NameOfClaim,
    /// The annotation `guid`.
    Guid,
    /// The annotation `address`.
    Address,
    /// Any other word is a label.
    #[serde(untagged)]
    Label(String),
}

/// The threshold of one thing, for an alert that has several numbers. It sets two of them, so that
/// the others no longer matter.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Share {
    /// The number for the percent that are used.
    pub used: String,
    /// The number for the rest.
    pub free: String,
}
