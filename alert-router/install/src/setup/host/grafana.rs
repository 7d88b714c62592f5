//! The data source and the dashboards for a Grafana on this machine, by its provisioning.

use std::path::{Path, PathBuf};

use anyhow::Result;
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_service::bounded;
use gjallarhorn_setup::disk;
use gjallarhorn_setup::yaml::{self, items, quoted};

use super::daemon::Daemon;
use super::{File, Kind, Reader, network};

/// Not below Grafana's own folder of dashboards, which another provider may read.
pub(super) const DASHBOARDS: &str = "/var/lib/gjallarhorn-dashboards";
const NAME: &str = "gjallarhorn.yaml";
const HEADER: &str = "# Written by `gjallarhorn-router setup`.\napiVersion: 1\n";

/// The folder that the service of Grafana's package is told to read; `None` without Grafana.
fn provisioning() -> Option<PathBuf> {
    let defaults = disk::read(Path::new("/etc/default/grafana-server"))
        .ok()
        .flatten()
        .unwrap_or_default();
    let named = defaults
        .lines()
        .rev()
        .find_map(|line| line.trim().strip_prefix("PROVISIONING_CFG_DIR="));
    Some(PathBuf::from(
        named
            .unwrap_or("/etc/grafana/provisioning")
            .trim_matches(['"', '\'']),
    ))
    .filter(|folder| folder.is_dir())
}

/// None without Grafana.
pub(super) fn files(prometheus: &Daemon, router_url: Option<&str>) -> Result<Vec<File>> {
    let Some(folder) = provisioning() else {
        return Ok(Vec::new());
    };
    let dashboard = |(name, text): (PathBuf, String)| {
        File::new(
            &Path::new(DASHBOARDS).join(name),
            Kind::Generated,
            Reader::Grafana,
            "the dashboards",
            Some(text),
        )
    };
    let mut files: Vec<File> = gjallarhorn_release::dashboards(router_url)
        .into_iter()
        .map(dashboard)
        .collect::<Result<_>>()?;
    let provider = format!(
        "{HEADER}providers:\n  - name: gjallarhorn\n    folder: Gjallarhorn\n    type: file\n    options: {{path: {DASHBOARDS}}}\n"
    );
    let path = folder.join("dashboards").join(NAME);
    files.push(File::new(
        &path,
        Kind::Own,
        Reader::Grafana,
        "shows Grafana the dashboards",
        Some(provider),
    )?);
    let sources = folder.join("datasources");
    if has_source(&sources, prometheus) {
        return Ok(files);
    } else if !prometheus.is_plain() {
        print("Grafana: Prometheus needs TLS or a password, so add it as a data source yourself\n");
        return Ok(files);
    }
    // Not the default one: Grafana does not start with two of those.
    let source = format!(
        "{HEADER}datasources:\n  - name: Prometheus (Gjallarhorn)\n    uid: gjallarhorn\n    type: prometheus\n    access: proxy\n    \
         url: {}\n",
        quoted(&prometheus.url)
    );
    files.push(File::new(
        &sources.join(NAME),
        Kind::Own,
        Reader::Grafana,
        "Grafana's data source",
        Some(source),
    )?);
    Ok(files)
}

/// Whether a file in this folder provides the Prometheus already.
fn has_source(folder: &Path, prometheus: &Daemon) -> bool {
    let names = bounded::list(folder, 1000).unwrap_or_default().into_iter();
    let names = names.filter(|name| name.ends_with(".yaml") || name.ends_with(".yml"));
    names
        .filter_map(|name| yaml::tree(&disk::read(&folder.join(name)).ok()??).ok())
        .any(|tree| {
            let mut urls = items(&tree["datasources"])
                .iter()
                .filter_map(|source| source["url"].as_str());
            urls.any(|url| network::leads_to(url, &prometheus.address()))
        })
}
