//! What the labels of an alert say, whatever its state. Both `state` and `describe` build on this.
//!
//! `packed` stores labels. `reporter` tells the exporter's labels from the object's, and
//! `affected_object` finds that object and its host. `pod_name` reads the names that Kubernetes
//! generates, and `identity` keeps what stays when a pod is replaced.

pub(crate) mod affected_object;
pub(crate) mod identity;
pub(crate) mod packed;
pub(crate) mod pod_name;
pub(crate) mod reporter;
