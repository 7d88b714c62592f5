//! Velero, as its objects in the cluster describe it. Nothing is read from its storage.

use gjallarhorn_service::secret::SecretFile;
use gjallarhorn_service::{Failure, FailureKind};
use jiff::Timestamp;
use serde::Deserialize;

use super::kubernetes::{Resource, Selection, ask};
use super::{Open, Paths, Source};
use crate::model::Reading;
use crate::parse::kubernetes::velero::Installation;

pub(crate) const SCHEDULES: Resource =
    Resource { group: "velero.io", version: "v1", name: "schedules", part_of: "Velero" };
const BACKUPS: Resource = Resource { name: "backups", ..SCHEDULES };
const LOCATIONS: Resource = Resource { name: "backupstoragelocations", ..SCHEDULES };
const POD_VOLUME_BACKUPS: Resource = Resource { name: "podvolumebackups", ..SCHEDULES };
const DATA_UPLOADS: Resource = Resource { version: "v2alpha1", name: "datauploads", ..SCHEDULES };

/// The key `velero` of a target.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub struct Config {
    namespace: String,
    kubeconfig: Option<SecretFile>,
}

impl Default for Config {
    fn default() -> Self {
        Config { namespace: "velero".to_owned(), kubeconfig: None }
    }
}

impl Open for Config {
    fn open(&self, _paths: &Paths) -> Box<dyn Source> {
        Box::new(self.clone())
    }

    fn kubeconfig(&self) -> Option<&SecretFile> {
        self.kubeconfig.as_ref()
    }

    fn location(&self) -> String {
        format!("namespace {}", self.namespace)
    }
}

impl Source for Config {
    fn read(&mut self, _now: Timestamp) -> Result<Reading, Failure> {
        let namespace = Selection { namespace: Some(&self.namespace), selector: "" };
        let installation = ask(self.kubeconfig.as_ref(), async |api| {
            let mut installation = Installation {
                schedules: api.list(&SCHEDULES, namespace).await?,
                backups: api.list(&BACKUPS, namespace).await?,
                locations: api.list(&LOCATIONS, namespace).await?,
                volumes: api.list(&POD_VOLUME_BACKUPS, namespace).await?,
            };
            installation.volumes.extend(api.list(&DATA_UPLOADS, namespace).await?);
            Ok(installation)
        })?;
        // The API server has an empty list for a namespace that does not exist.
        if installation.schedules.is_empty() && installation.locations.is_empty() {
            let nothing =
                Failure::new(FailureKind::Absent, "find", format!("Velero in the namespace {}", self.namespace));
            return Err(
                nothing.because("there is no BackupStorageLocation; `kubectl get schedules -A` shows where it is")
            );
        }
        Ok(installation.reading())
    }
}

#[cfg(test)]
mod tests {
    use super::super::kubernetes::testing::ApiServer;
    use super::*;

    const LISTS: [(&str, &str); 5] = [
        ("/schedules", include_str!("../../fixtures/kubernetes/velero-schedules.json")),
        ("/backups", include_str!("../../fixtures/kubernetes/velero-backups.json")),
        ("/podvolumebackups", include_str!("../../fixtures/kubernetes/velero-podvolumebackups.json")),
        ("/datauploads", include_str!("../../fixtures/kubernetes/velero-datauploads.json")),
        ("/backupstoragelocations", include_str!("../../fixtures/kubernetes/velero-backupstoragelocations.json")),
    ];

    fn read(server: &ApiServer) -> Result<Reading, Failure> {
        let folder = tempfile::tempdir().unwrap();
        let mut config = Config { kubeconfig: Some(server.kubeconfig(folder.path())), ..Config::default() };
        config.read("2026-12-18T12:00:00Z".parse().unwrap())
    }

    #[test]
    fn every_list_of_the_namespace_is_read_once() {
        let server = ApiServer::with(&LISTS);
        let reading = read(&server).unwrap();
        assert_eq!((reading.items.len(), reading.stores.len(), reading.left_out), (10, 2, None));
        let requests = server.requests();
        assert_eq!(requests.len(), 5);
        assert!(requests.iter().all(|request| request.contains("/namespaces/velero/")), "{requests:?}");
    }

    #[test]
    fn a_cluster_without_velero_is_no_empty_one() {
        let failure = read(&ApiServer::with(&LISTS[..2])).unwrap_err();
        assert_eq!(failure.kind, FailureKind::Absent);
        let nothing = LISTS.map(|(name, _)| (name, r#"{"items": []}"#));
        let failure = read(&ApiServer::with(&nothing)).unwrap_err();
        assert_eq!(failure.to_string(), "find Velero in the namespace velero: absent");
    }
}
