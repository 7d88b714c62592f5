//! The alerts that Prometheus has, as the reasons on the tiles.
//!
//! `ALERTS` lists those that fire, and the pending ones of other projects and of the plain rules.
//! Our rules keep an alert firing while its data is missing, and record the state of each fault,
//! also of one that does not fire yet.

use std::collections::BTreeMap;

use gjallarhorn_daemon::api::prometheus::Series;
use gjallarhorn_daemon::catalogue::LABEL;
use gjallarhorn_engine::{Labels, Severity, Timestamp};
use gjallarhorn_rules::custom::DEFAULT_SEVERITY;

use super::named;
use super::supply::Service;
use super::tile::{Alert, Kind, Places, State, Tile, label};
use crate::runbooks;
use crate::verdicts::judged::Judged;

/// These have different labels, so `or` keeps all series. Info alerts are no reasons, and there may
/// be thousands about data without a backup. Those that a user has made infos hide their states.
pub(super) const QUERY: &str = "ALERTS{severity!=\"info\"} or ALERTS{default_severity!=\"\"} \
    or gjallarhorn:alert:state{severity!=\"info\"} or gjallarhorn:alert:last_seen{severity!=\"info\"}";
/// The most alerts that are kept for a tile.
const MAX_ALERTS: usize = 20;
/// The kinds of tile that an alert can be about, the most specific first.
const KINDS: [Kind; 5] = [
    Kind::Coverage,
    Kind::Pool,
    Kind::Cluster,
    Kind::Backup,
    Kind::Host,
];
/// The labels that only some of the three have.
const BOOKKEEPING: [&str; 6] = [
    "__name__",
    "alertstate",
    "alert_state",
    "alert_id",
    "alert_group",
    LABEL.0,
];

/// What the three say about one alert.
#[derive(Debug, Default)]
struct Fault {
    fires: bool,
    is_pending: bool,
    has_no_data: bool,
    /// The severity with which it fires, if a setting has changed that.
    severity: Option<String>,
    /// When it was last seen, in seconds.
    last_seen: Option<f64>,
}

/// The warnings and critical alerts in the response to [`QUERY`].
pub(super) fn of(response: &[Series]) -> Vec<Alert> {
    faults(response).into_iter().filter_map(alert).collect()
}

/// Gives the tiles their alerts, without those that `services` show.
pub(super) fn add(tiles: &mut Places, alerts: &[Alert], services: &[Service]) {
    for alert in alerts {
        if services.iter().any(|one| one.is_named_by(&alert.labels)) {
            continue;
        }
        for key in keys(tiles, alert) {
            let tile = tiles.entry(key.clone());
            let tile = tile.or_insert_with(|| Tile::new(key, Judged::NO_DATA));
            // It is about no thing with a verdict.
            if tile.kind == Kind::Alert {
                tile.state = tile.state.max(alert.state);
            }
            if alert.state > State::Unknown && tile.alerts.len() < MAX_ALERTS {
                tile.alerts.push(alert.clone());
            }
            let times = tile.no_data_since.into_iter().chain(alert.no_data_since);
            tile.no_data_since = times.min();
        }
    }
}

fn alert((mut labels, fault): (Labels, Fault)) -> Option<Alert> {
    labels.extend(fault.severity.map(|word| ("severity".to_owned(), word)));
    let state = match Severity::of(&labels) {
        _ if !(fault.fires || fault.is_pending || fault.has_no_data) => return None,
        Severity::Info => return None,
        // As in the verdicts: one failed attempt keeps it pending for ten minutes.
        _ if !fault.fires && label(&labels, "alertname") == "AlertmanagerNotSending" => {
            return None;
        }
        _ if fault.has_no_data => State::Unknown,
        Severity::Critical if fault.fires => State::Critical,
        _ => State::Warning,
    };
    let last_seen = fault.last_seen.filter(|_| fault.has_no_data);
    Some(Alert {
        labels,
        state,
        is_pending: !fault.fires,
        no_data_since: last_seen.map(|seen| Timestamp((seen * 1000.0) as i64)),
    })
}

fn faults(response: &[Series]) -> BTreeMap<Labels, Fault> {
    let mut faults: BTreeMap<Labels, Fault> = BTreeMap::new();
    for series in response {
        let metric = &series.metric;
        let mut labels = metric.clone();
        labels.retain(|name, _| !BOOKKEEPING.contains(&name.as_str()));
        // The recorded series have the shipped severity.
        let severity = labels
            .remove(DEFAULT_SEVERITY)
            .and_then(|shipped| labels.insert("severity".to_owned(), shipped));
        let fault = faults.entry(labels).or_default();
        fault.severity = severity.or(fault.severity.take());
        match metric
            .get("alertstate")
            .or(metric.get("alert_state"))
            .map(String::as_str)
        {
            Some("firing") => fault.fires = true,
            Some("pending" | "fault") => fault.is_pending = true,
            Some("no_data") => fault.has_no_data = true,
            Some(_) => {}
            None => fault.last_seen = named::value(series),
        }
    }
    faults
}

/// The tiles that an alert is about: the coverage, a pool, cluster or backup, otherwise the host.
/// A shipped alert that fires and has none gets its own.
fn keys(tiles: &Places, alert: &Alert) -> Vec<(Kind, (String, String))> {
    let labels = &alert.labels;
    let place = |kind: Kind| Some((kind, kind.place(labels)?));
    let kinds = match label(labels, "type") {
        "claim" | "dataset" => &KINDS,
        _ => &KINDS[1..],
    };
    let places = kinds.iter().copied().filter_map(place);
    let mut keys: Vec<_> = places
        .filter(|key| tiles.contains_key(key))
        .take(1)
        .collect();
    // An alert about a node of a cluster names that host too.
    let node = (
        Kind::Host,
        (label(labels, "node").to_owned(), String::new()),
    );
    if labels.contains_key("cluster") && tiles.contains_key(&node) && !keys.contains(&node) {
        keys.push(node);
    }
    let is_ours = runbooks::path(label(labels, "alertname")).is_some();
    if keys.is_empty() && !alert.is_pending && is_ours {
        keys.extend(place(Kind::Alert));
    }
    keys
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_alert_with_a_severity_of_the_user_is_one_fault() {
        let series = |labels: &[(&str, &str)]| Series {
            metric: labels
                .iter()
                .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
                .collect(),
            value: (0.0, "1".to_owned()),
        };
        let fires = series(&[
            ("alertstate", "firing"),
            ("severity", "info"),
            (DEFAULT_SEVERITY, "warning"),
            LABEL,
        ]);
        let faults = faults(&[
            fires,
            series(&[("alert_state", "fault"), ("severity", "warning")]),
        ]);
        assert_eq!(
            Vec::from_iter(faults.values().map(|fault| fault.severity.as_deref())),
            [Some("info")]
        );
    }
}
