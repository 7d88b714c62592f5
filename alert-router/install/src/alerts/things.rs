//! The units, mount points and other things in the settings that Prometheus has not seen.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;
use gjallarhorn_daemon::api::Api;
use gjallarhorn_daemon::api::prometheus::query;
use gjallarhorn_daemon::catalogue::catalogue;
use gjallarhorn_rules::catalogue::Thing;
use gjallarhorn_rules::settings::{Settings, names_thing};

use super::names::{shown, suggestion};
use super::remark::{Remark, Verdict};

/// The metrics of which each thing of a kind has one, and their label with its name.
fn witnesses(thing: &Thing) -> (&'static str, &str) {
    match (thing.kind.as_str(), thing.label.as_str()) {
        ("unit", label) => ("host_unit_state|node_systemd_unit_state", label),
        ("mountpoint", _) => (
            "host_filesystem_(size_bytes|mounted|broken)|node_filesystem_size_bytes",
            "mountpoint",
        ),
        ("disk", "serial") => ("smart_disk_(info|gone_timestamp_seconds)", "serial"),
        ("disk", _) => ("smartctl_device", "serial_number"),
        ("sensor", "chip") => (
            "host_chip_temperature_celsius|node_hwmon_temp_celsius",
            "chip",
        ),
        ("sensor", label) => ("ipmi_(sensor|fan_speed)_state", label),
        ("dataset", label) => ("zfs_dataset_quota_used_ratio", label),
        ("website", label) => ("(house_)?probe_success|house_website_login_only", label),
        (_, label) => ("house_ups_up|(network_ups_tools|nut)_ups_status", label),
    }
}

/// A remark for each name that no thing has.
pub(super) async fn unknown(api: &Api, settings: &Settings) -> Result<Vec<Remark>> {
    let (mut known, mut remarks) = (BTreeMap::new(), Vec::new());
    for (alert, all) in &settings.alerts {
        let places = all.hosts.values().chain([all]);
        let names = BTreeSet::from_iter(places.flat_map(|place| place.things.keys()));
        let entry = catalogue()?.alerts.get(alert);
        let thing = entry.and_then(|entry| entry.thing.as_ref());
        let Some(thing) = thing.filter(|_| !names.is_empty()) else {
            continue;
        };

        let (metrics, label) = witnesses(thing);
        if !known.contains_key(metrics) {
            let text = format!("group by ({label}) ({{__name__=~\"{metrics}\"}})");
            let Ok(series) = query(api, &text).await else {
                return Ok(vec![
                    Verdict::NotChecked.because("the names of things in the settings"),
                ]);
            };
            let seen = series.iter().map(|one| one.label(label).to_owned());
            known.insert(metrics, Vec::from_iter(seen));
        }

        let seen = known[metrics].iter().map(String::as_str);
        // The role `host` lists only the units that have failed.
        let state = if thing.kind == "unit" { "failed " } else { "" };
        for name in names {
            if !seen.clone().any(|one| names_thing(name, one)) {
                // Messages have only the end of a serial number.
                let longer = seen.clone().find(|one| one.ends_with(name.as_str()));
                let hint = longer.map(|one| format!(" Did you mean `{}`?", shown(one)));
                remarks.push(Verdict::Doubtful.because(format!(
                    "Prometheus knows no {state}{} `{}`, so that setting of {alert} has no effect now.{}",
                    thing.kind,
                    shown(name),
                    hint.unwrap_or_else(|| suggestion(name, seen.clone()))
                )));
            }
        }
    }
    Ok(remarks)
}
