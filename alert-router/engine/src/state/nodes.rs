//! The nodes and other things that an alert is about, for a maintenance and for inhibit rules.

use gjallarhorn_text::host::{short, without_port};
use std::time::Duration;

use super::TrackedAlert;
use crate::labels::affected_object::{AffectedObject, HOST, POD, Scope, host};
use crate::labels::packed::PackedLabels;
use crate::labels::pod_name::deployment_of;
use crate::traits::{self, AlertKind};

/// More nodes than an alert of a small cluster names.
const MAX_NODES: usize = 16;

/// The hosts whose absence explains an alert: those in its annotation `nodes`, or else its own.
pub(crate) fn of(alert: &TrackedAlert) -> Vec<String> {
    match alert.annotations.get("nodes") {
        Some(nodes) if !nodes.is_empty() => nodes.split_whitespace().map(str::to_owned).collect(),
        _ => Vec::from_iter(host(&alert.labels)),
    }
}

/// The same in a form on which all reporters agree: `Odin.home.arpa` is `odin`.
pub(crate) fn short_names(alert: &TrackedAlert) -> Vec<String> {
    of(alert)
        .iter()
        .take(MAX_NODES)
        .map(|name| short(name).to_ascii_lowercase())
        .collect()
}

/// The names of the one thing, other than a host, with which the message about an alert begins: a
/// backup, a website, a UPS, an object in Kubernetes or a cluster.
pub(crate) fn other_names(labels: &PackedLabels) -> Vec<String> {
    if let Some(target) = labels.get("target") {
        return with_server(target);
    }
    if let Some(name) = labels.get("asset") {
        return vec![name.to_owned()];
    }
    if let Some(ups) = labels.get("ups") {
        // One on another host is `rack@nas:3493`.
        let own_name = ups.split('@').next().unwrap_or(ups);
        return distinct([own_name, without_port(ups), ups]);
    }
    let instance = labels.get("instance");
    if instance.is_none()
        && let Some((namespace, app)) = labels.get("namespace").zip(labels.get("app"))
    {
        return vec![format!("{namespace}/{app}")];
    }

    match AffectedObject::from_labels(labels) {
        Some(object) if instance.is_some_and(|url| url.contains("://")) => {
            with_server(&object.name)
        }
        Some(object) if object.kind == &POD => {
            let workload = deployment_of(&object.name).map(str::to_owned);
            Vec::from_iter(workload.into_iter().chain([object.name]))
        }
        Some(object) if object.kind.scope != Scope::Host && object.kind != &HOST => {
            vec![object.name]
        }
        // Prometheus may put `cluster` on the alerts of each host too.
        _ if instance.is_some() => Vec::new(),
        _ => {
            let name = labels.get("name").or(labels.get("cluster"));
            Vec::from_iter(name.or(labels.get("job")).map(str::to_owned))
        }
    }
}

/// The word with which the message about an alert without a host begins. No label has the `home` of
/// `home: no internet`.
pub(crate) fn first_word(alert: &TrackedAlert) -> Option<&str> {
    let (word, _) = alert.annotations.get("summary")?.split_once(": ")?;
    of(alert).is_empty().then_some(word)
}

/// `wiki.example.org` for `wiki.example.org:8443/status`, and that name itself.
fn with_server(name: &str) -> Vec<String> {
    let server = without_port(name.split(['/', '?']).next().unwrap_or(name));
    let page = name.split('?').next().unwrap_or(name);
    distinct([server, page.trim_end_matches('/'), name])
}

fn distinct(names: [&str; 3]) -> Vec<String> {
    let mut names = Vec::from(names.map(str::to_owned));
    names.dedup();
    names
}

/// Whether an alert says that its host does not answer.
pub(crate) fn is_host_down(alert: &TrackedAlert) -> bool {
    AlertKind::HostDown.fits(&alert.labels)
}

/// By how much an alert may fire before the one that says best what is wrong. One about a node
/// comes within 15 minutes.
pub(crate) fn head_start(alert: &TrackedAlert) -> Duration {
    traits::wait_for_cause(&alert.labels, || of(alert).len() > 1).unwrap_or_default()
}
