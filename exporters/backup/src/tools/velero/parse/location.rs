//! A BackupStorageLocation: whether Velero can use it, and where it is.

use gjallarhorn_service::address::host_of;
use serde::Deserialize;

use super::unknown_phase;
use crate::kubernetes::parse::Metadata;
use crate::model::{Reading, Storage};

/// The plugins that use a cloud unless they are given an address.
const CLOUDS: [&str; 3] = ["aws", "azure", "gcp"];

/// A BackupStorageLocation.
#[derive(Debug, Deserialize)]
pub struct Location {
    metadata: Metadata,
    #[serde(default)]
    spec: Spec,
    #[serde(default)]
    pub(super) status: Status,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Spec {
    provider: String,
    default: bool,
    config: Option<Config>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Config {
    s3_url: Option<String>,
}

/// A BackupRepository has the same.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Status {
    pub(super) phase: String,
    pub(super) message: String,
}

impl Location {
    pub(crate) fn is_called(&self, name: &str) -> bool {
        self.metadata.name == name
    }

    pub(super) fn add_to(&self, reading: &mut Reading) {
        let name = self.metadata.name.clone();
        match self.status.phase.as_str() {
            "Available" => drop(reading.stores.insert(name, Ok(()))),
            "Unavailable" => drop(
                reading
                    .stores
                    .insert(name, Err(self.status.message.clone())),
            ),
            // Not looked at yet.
            "" => {}
            phase => unknown_phase(reading, "BackupStorageLocation", &self.metadata, phase),
        }
    }
}

/// Where the location of this name is. An empty name means the default one.
pub(super) fn storage(locations: &[Location], name: &str) -> Storage {
    let is_meant = |one: &&Location| {
        one.metadata.name == name || (name.is_empty() && (one.spec.default || locations.len() == 1))
    };
    let Some(Location { spec, .. }) = locations.iter().find(is_meant) else {
        return Storage::Unknown;
    };
    match spec
        .config
        .as_ref()
        .and_then(|config| config.s3_url.as_deref())
        .filter(|url| !url.is_empty())
    {
        Some(url) => host(url).map_or(Storage::Unknown, Storage::Server),
        None if CLOUDS.contains(&spec.provider.trim_start_matches("velero.io/")) => Storage::Cloud,
        None => Storage::Unknown,
    }
}

/// The host of a URL. What is before its last `@` may be a password, even with a `/` in it.
fn host(url: &str) -> Option<String> {
    host_of(url.split_once("://")?.1.rsplit('@').next()?)
}
