//! Gives the tiles the colours of the alerts that Prometheus has.
//!
//! `ALERTS` lists those that fire, and the pending ones of other projects and of the rule files of
//! 0.1.0. Later rule files keep an alert firing while its data is missing, and record the state of
//! each fault, also of one that does not fire yet.

use std::collections::BTreeMap;

use gjallarhorn_engine::{Labels, Severity, Timestamp};
use gjallarhorn_rules::custom::DEFAULT_SEVERITY;

use super::numbers::KNOWN_FOR;
use super::tile::{Alert, Kind, Places, State, Tile};
use crate::alerts::LABEL;
use crate::api::prometheus::Series;
use crate::pages::runbooks;

/// The three have different labels, so `or` keeps all series. Info alerts colour nothing, and there
/// may be thousands about data without a backup. The state of the Watchdog proves that alerts can
/// fire. The plain rules need no recording rule, so for them it is enough that they are loaded.
pub(super) const QUERY: &str = "ALERTS{alertname!=\"BackupMissing\"} \
    or gjallarhorn:alert:state{severity!=\"info\"} or gjallarhorn:alert:last_seen{severity!=\"info\"} \
    or gjallarhorn:alert:state{alertname=\"Watchdog\"} \
    or label_replace(group by (alertname, severity) (ALERTS{alertname=\"Watchdog\"}), \"alert_state\", \"fault\", \"\", \"\") \
    and on () prometheus_rule_evaluation_failures_total{rule_group=~\".*;gjallarhorn-plain-watching\"}";
/// The most alerts that are kept for a tile.
const MAX_ALERTS: usize = 20;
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
    /// When it was last seen, and when Prometheus was asked, in seconds.
    last_seen: Option<(f64, f64)>,
}

/// Colours the tiles by the response to [`QUERY`].
pub(super) fn judge(tiles: &mut Places, response: &[Series]) {
    for (mut labels, fault) in faults(response) {
        labels.extend(
            fault
                .severity
                .clone()
                .map(|severity| ("severity".to_owned(), severity)),
        );
        let state = match Severity::of(&labels) {
            Severity::Info => continue,
            _ if fault.has_no_data => State::Unknown,
            Severity::Critical if fault.fires => State::Critical,
            _ if fault.fires || fault.is_pending => State::Warning,
            _ => continue,
        };
        // A thing that was removed on purpose leaves the tiles as its numbers do. Its alert stays
        // until a person closes it.
        if fault.has_no_data
            && fault
                .last_seen
                .is_some_and(|(seen, now)| now - seen > f64::from(KNOWN_FOR))
        {
            continue;
        }
        let Some(tile) = tile_of(tiles, &labels, &fault) else {
            continue;
        };
        tile.state = tile.state.max(state);
        if state > State::Unknown && tile.alerts.len() < MAX_ALERTS {
            tile.alerts.push(Alert {
                labels: labels.clone(),
                state,
                is_pending: !fault.fires,
            });
        }
        if let Some((seen, _)) = fault
            .last_seen
            .filter(|(seen, _)| fault.has_no_data && seen.is_finite())
        {
            let seen = Timestamp((seen * 1000.0) as i64);
            tile.no_data_since = Some(tile.no_data_since.map_or(seen, |other| other.min(seen)));
        }
    }
}

fn faults(response: &[Series]) -> BTreeMap<Labels, Fault> {
    let mut faults: BTreeMap<Labels, Fault> = BTreeMap::new();
    for Series {
        metric,
        value: (now, value),
    } in response
    {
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
            None => fault.last_seen = value.parse().ok().map(|seen| (seen, *now)),
        }
    }
    faults
}

/// The tile that an alert is about: the coverage, a pool, cluster or backup, otherwise the host. A
/// shipped alert that fires and has none gets its own.
fn tile_of<'a>(tiles: &'a mut Places, labels: &Labels, fault: &Fault) -> Option<&'a mut Tile> {
    let place = |kind: Kind| Some((kind, kind.place(labels)?));
    let is_about_data = labels
        .get("type")
        .is_some_and(|word| word == "claim" || word == "dataset");
    let kinds = is_about_data.then_some(Kind::Coverage).into_iter();
    let kinds = kinds.chain([Kind::Pool, Kind::Cluster, Kind::Backup, Kind::Host]);
    if let Some(key) = kinds.filter_map(place).find(|key| tiles.contains_key(key)) {
        return tiles.get_mut(&key);
    }
    let key = place(Kind::Alert)
        .filter(|(_, (name, _))| fault.fires && runbooks::path(name).is_some())?;
    Some(tiles.entry(key.clone()).or_insert_with(|| Tile::empty(key)))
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
