//! What the labels of an alert say, whatever its state. Both `state` and `describe` build on this.
//!
//! `packed` stores labels. `reporter` tells the exporter's labels from the object's, and
//! `affected_object` finds that object and its host. `pod_name` reads the names that Kubernetes
//! generates, and `identity` keeps what stays when a pod is replaced. `severity` reads that label,
//! and `matcher` selects alerts by their labels.

pub(crate) mod affected_object;
pub(crate) mod identity;
pub(crate) mod matcher;
pub(crate) mod packed;
pub(crate) mod pod_name;
pub(crate) mod reporter;
pub(crate) mod severity;

use std::collections::BTreeMap;

/// Names and values of labels or annotations, sorted.
pub type Labels = BTreeMap<String, String>;
