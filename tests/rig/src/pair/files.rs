//! The configuration of one machine.

#![expect(
    clippy::disallowed_methods,
    reason = "the configuration that ships is read"
)]

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};

use super::names::{ADDRESSES, EXPORTER, NAMES, TOKEN};
use crate::discord::Peer;
use crate::place::checkout;

/// A rule as other projects write them, without evidence.
const PLAIN_RULE: &str = r#"groups:
  - name: plain
    rules:
      - alert: VolumeBroken
        expr: volume_broken == 1
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }}: volume {{ $labels.pool }} is broken. Repair it"}
"#;

/// Writes all files of a machine into `folder`.
pub(super) fn write(
    folder: &Path,
    index: usize,
    phone: &Peer,
    asks_prometheus: bool,
) -> Result<()> {
    fs::create_dir_all(folder.join("rules"))?;
    for entry in fs::read_dir(checkout().join("rules/essential"))? {
        let entry = entry?;
        fs::copy(entry.path(), folder.join("rules").join(entry.file_name()))?;
    }
    let at = folder.display().to_string();
    let files = [
        ("rules/plain.yaml", PLAIN_RULE.to_owned()),
        ("token", TOKEN.to_owned()),
        ("webhook", phone.tls_url()),
        ("authority.pem", phone.ca_pem().to_owned()),
        ("router.yaml", router(&at, index, asks_prometheus)),
        ("alertmanager.yml", alertmanager(&at)?),
        ("prometheus.yml", prometheus(&at)),
    ];
    files
        .iter()
        .try_for_each(|(name, text)| Ok(fs::write(folder.join(name), text)?))
}

fn router(at: &str, index: usize, asks_prometheus: bool) -> String {
    let prometheus = if asks_prometheus {
        "prometheus: http://127.0.0.1:9090"
    } else {
        ""
    };
    let (other, name, role) = (
        ADDRESSES[1 - index],
        NAMES[1 - index],
        ["primary", "standby"][index],
    );
    format!(
        "listen: [':19193']
state_dir: {at}/state
endpoint: {{bearer_token_files: [{at}/token]}}
discord: {{phone: {{webhook_url_file: {at}/webhook, extra_root_file: {at}/authority.pem}}}}
alertmanagers: ['http://127.0.0.1:9093', 'http://{other}:9093']
partner: {{url: 'http://{other}:19193', name: {name}, role: {role}}}
reactions: true
weekly_report: [phone]
{prometheus}
"
    )
}

/// The file that ships, with its webhook once for each router.
fn alertmanager(at: &str) -> Result<String> {
    let shipped = fs::read_to_string(checkout().join("deploy/alertmanager/alertmanager.yml"))?;
    let (before, rest) = shipped
        .split_once("      - url: ")
        .context("alertmanager.yml has no webhook")?;
    let (webhook, after) = rest
        .split_once("  - name: ")
        .context("alertmanager.yml has no second receiver")?;
    let webhook = webhook.replace(
        "/etc/alertmanager/gjallarhorn-token",
        &format!("{at}/token"),
    );
    let both = ADDRESSES
        .map(|address| format!("      - url: {}", webhook.replace("127.0.0.1", address)))
        .concat();
    Ok(format!("{before}{both}  - name: {after}"))
}

/// With the intervals of Debian's file.
fn prometheus(at: &str) -> String {
    let ([first, second], [one, two]) = (ADDRESSES, NAMES);
    format!(
        "global: {{scrape_interval: 15s, evaluation_interval: 15s}}
rule_files: ['{at}/rules/*.yaml']
alerting: {{alertmanagers: [{{static_configs: [{{targets: ['{first}:9093', '{second}:9093']}}]}}]}}
scrape_configs:
  - {{job_name: gjallarhorn-exporter, honor_labels: true, static_configs: [{{targets: ['{EXPORTER}']}}]}}
  - job_name: gjallarhorn-router
    static_configs:
      - {{targets: ['{first}:19193'], labels: {{instance: {one}}}}}
      - {{targets: ['{second}:19193'], labels: {{instance: {two}}}}}
"
    )
}
