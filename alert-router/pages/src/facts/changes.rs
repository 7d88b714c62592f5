//! The hosts, pools, disks, backups and websites that were added or removed within a week.

use gjallarhorn_daemon::api::Api;
use gjallarhorn_daemon::api::prometheus::{Series, query};
use gjallarhorn_daemon::names::without_port;
use serde::Serialize;

/// What a thing is called, the label with its name, and a series that it has while it is watched.
const THINGS: [(&str, &str, &str); 5] = [
    ("host", "instance", r#"up{job=~".*gjallarhorn-exporter"}"#),
    ("pool", "pool", "zfs_pool_expected"),
    ("disk", "name", "zfs_disk_info"),
    ("backup", "target", "backup_target_info"),
    (
        "website",
        "target",
        r#"{__name__=~"house_probe_success|house_website_login_only",layer!~"gateway|internet|dns"}"#,
    ),
];

/// One thing that came or went.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub(crate) struct Change {
    /// Otherwise it was removed.
    pub is_added: bool,
    /// `host`, `pool`, `disk`, `backup` or `website`.
    pub kind: &'static str,
    /// It is a user's text.
    pub name: String,
    /// The host that it is or is on, or that probes it.
    pub host: String,
}

impl Change {
    /// `removed: backup photos on odin`.
    pub(crate) fn line(&self) -> String {
        let Change {
            kind, name, host, ..
        } = self;
        let how = if self.is_added { "added" } else { "removed" };
        match *kind {
            "host" | "website" => format!("{how}: {kind} {name}"),
            _ => format!("{how}: {kind} {name} on {host}"),
        }
    }
}

/// The removed things first. What is on a host that does not answer is not known to be removed. A
/// host that came or went is listed without its things.
///
/// # Errors
/// Why the query has failed, in a few words.
pub(crate) async fn of_week(api: &Api) -> Result<Vec<Change>, String> {
    let parts = THINGS.map(|(kind, label, series)| {
        // A Prometheus that has lost its data, or was off then, shows no change.
        let then = |series| format!("last_over_time({series}[1d] offset 7d)");
        let (before, on) = (then(series), format!("on (instance, {label})"));
        let (mut added, mut removed) = (
            format!("{series} unless {on} {before} and on () {}", then("up")),
            format!("last_over_time({series}[7d:1h]) unless {on} {series}"),
        );
        if kind != "host" {
            added.push_str(&format!(" and on (instance) {}", then("up")));
            removed.push_str(" and on (job, instance) up == 1");
        }
        if kind == "disk" {
            removed.push_str(r#" unless on (job, instance) gjallarhorn_source_up{role="zfs"} == 0"#);
        }
        format!(
            "label_replace(group by (instance, {label}) ({added}) or -group by (instance, {label}) ({removed}), \
             \"kind\", \"{kind}\", \"\", \"\")"
        )
    });

    let response = query(api, &parts.join(" or ")).await?;
    let mut changes: Vec<Change> = response.iter().filter_map(change).collect();
    changes.sort();
    Ok(changes)
}

fn change(series: &Series) -> Option<Change> {
    let (kind, label, _) = THINGS
        .into_iter()
        .find(|one| one.0 == series.label("kind"))?;
    let host = without_port(series.label("instance"));
    let name = if kind == "host" {
        host
    } else {
        series.label(label)
    };
    Some(Change {
        is_added: series.value.1 == "1",
        kind,
        name: name.to_owned(),
        host: host.to_owned(),
    })
}
