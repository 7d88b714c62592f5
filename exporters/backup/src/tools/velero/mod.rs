//! Velero, as its objects in the cluster describe it. Nothing is read from its storage.
//!
//! This file lists the objects, and [`parse`] makes a reading of them. [`expiry`] tells expired
//! Backups from deleted ones. The chart's `files/velero-verify.sh` reads the repositories back, and
//! [`read_back`] takes its results.

use gjallarhorn_service::secret::SecretFile;
use gjallarhorn_service::state::StateFile;
use gjallarhorn_service::{Failure, FailureKind};
use jiff::Timestamp;
use schemars::JsonSchema;
use serde::Deserialize;

use self::parse::Installation;
use super::{Open, Paths, Source};
use crate::kubernetes::claims;
use crate::kubernetes::{Resource, Selection, ask};
use crate::memory::{expiry_file, warn_unless_stored};
use crate::model::Reading;
use crate::model::read_back::{Progress, Wanted};
use crate::tools::cronjobs::verifications::{OF_VELERO, Verifications};

mod expiry;
pub(crate) mod parse;
mod read_back;

pub(crate) const SCHEDULES: Resource = Resource {
    group: "velero.io",
    version: "v1",
    name: "schedules",
    part_of: "Velero",
};
const BACKUPS: Resource = Resource {
    name: "backups",
    ..SCHEDULES
};
const LOCATIONS: Resource = Resource {
    name: "backupstoragelocations",
    ..SCHEDULES
};
const POD_VOLUME_BACKUPS: Resource = Resource {
    name: "podvolumebackups",
    ..SCHEDULES
};
const REPOSITORIES: Resource = Resource {
    name: "backuprepositories",
    ..SCHEDULES
};
const DATA_UPLOADS: Resource = Resource {
    version: "v2alpha1",
    name: "datauploads",
    ..SCHEDULES
};

const NO_REPOSITORIES: &str = "Damaged repositories are not seen. Apply the new `backup-rbac.yaml`, upgrade the \
                               chart, or allow it: apiGroups: [velero.io], resources: [backuprepositories], verbs: [list]";

/// The key `velero` of a target.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub struct Config {
    namespace: String,
    kubeconfig: Option<SecretFile>,
}

impl Default for Config {
    fn default() -> Self {
        Config {
            namespace: "velero".to_owned(),
            kubeconfig: None,
        }
    }
}

impl Open for Config {
    fn open(&self, paths: &Paths) -> Box<dyn Source> {
        let file = expiry_file(&paths.state, &paths.target);
        Box::new(Reader {
            config: self.clone(),
            file,
            memory: None,
        })
    }

    fn kubeconfig(&self) -> Option<&SecretFile> {
        self.kubeconfig.as_ref()
    }

    fn location(&self) -> String {
        format!("namespace {}", self.namespace)
    }
}

/// Reads an installation, and remembers when its Backups expire.
struct Reader {
    config: Config,
    file: StateFile,
    /// `None` until the file was read.
    memory: Option<expiry::Memory>,
}

impl Source for Reader {
    fn read(&mut self, now: Timestamp, _: &dyn Fn() -> Wanted) -> Result<Reading, Failure> {
        let mut reading = self.config.list(now)?;

        let before = self
            .memory
            .take()
            .map_or_else(|| self.file.load_or_default("expiries"), Ok)?;
        let memory = expiry::follow(&before, &mut reading, now);
        if memory != before {
            warn_unless_stored(
                self.file.store(&memory),
                "when the Backups of Velero expire",
            );
        }
        self.memory = Some(memory);

        Ok(reading)
    }
}

impl Config {
    fn list(&self, now: Timestamp) -> Result<Reading, Failure> {
        let namespace = Selection {
            namespace: Some(&self.namespace),
            selector: "",
        };
        let (installation, claims, jobs, repositories) =
            ask(self.kubeconfig.as_ref(), async |api| {
                let mut installation = Installation {
                    schedules: api.list(&SCHEDULES, namespace).await?,
                    backups: api.list(&BACKUPS, namespace).await?,
                    locations: api.list(&LOCATIONS, namespace).await?,
                    volumes: api.list(&POD_VOLUME_BACKUPS, namespace).await?,
                };
                match api.list(&DATA_UPLOADS, namespace).await {
                    // Velero has this kind since 1.12.
                    Err(failure) if failure.is_absent() => {}
                    uploads => installation.volumes.extend(uploads?),
                }
                let claims = claims::if_allowed(api, None).await?;
                let jobs = Verifications::list(api, namespace, OF_VELERO).await?;
                let repositories = match api.list(&REPOSITORIES, namespace).await {
                    // The permissions of earlier releases lack this kind, and Velero has it since
                    // 1.10.
                    Err(failure) if failure.kind == FailureKind::Denied => None,
                    Err(failure) if failure.is_absent() => Some(Vec::new()),
                    listed => Some(listed?),
                };
                Ok((installation, claims, jobs, repositories))
            })?;

        // The API server has an empty list for a namespace that does not exist.
        if installation.schedules.is_empty() && installation.locations.is_empty() {
            let nothing = Failure::new(
                FailureKind::Absent,
                "find",
                format!("Velero in the namespace {}", self.namespace),
            );
            return Err(nothing.because(
                "there is no BackupStorageLocation; `kubectl get schedules -A` shows where it is",
            ));
        }

        let mut reading = installation.reading(claims.as_deref().unwrap_or_default());
        jobs.add_to_schedules(&mut reading);

        let listed = repositories.as_deref().unwrap_or_default();
        let mut found = read_back::of(listed, &installation.locations, &jobs, &mut reading, now);
        if repositories.is_none() {
            reading.notes.push(NO_REPOSITORIES.to_owned());
            if found.progress != Progress::Off {
                found.progress = Progress::Denied;
            }
        }
        reading.read_back = Some(found);

        reading
            .notes
            .extend(claims.is_none().then(|| claims::NOT_ALLOWED.to_owned()));
        Ok(reading)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::{ApiServer, response};

    const LISTS: [(&str, &str); 5] = [
        (
            "/schedules",
            include_str!("../../../fixtures/kubernetes/velero-schedules.json"),
        ),
        (
            "/backups",
            include_str!("../../../fixtures/kubernetes/velero-backups.json"),
        ),
        (
            "/podvolumebackups",
            include_str!("../../../fixtures/kubernetes/velero-podvolumebackups.json"),
        ),
        (
            "/datauploads",
            include_str!("../../../fixtures/kubernetes/velero-datauploads.json"),
        ),
        (
            "/backupstoragelocations",
            include_str!("../../../fixtures/kubernetes/velero-backupstoragelocations.json"),
        ),
    ];

    fn read(server: &ApiServer) -> Result<Reading, Failure> {
        let folder = tempfile::tempdir().unwrap();
        let config = Config {
            kubeconfig: Some(server.kubeconfig(folder.path())),
            ..Config::default()
        };
        config.list("2026-12-18T12:00:00Z".parse().unwrap())
    }

    #[test]
    fn every_list_of_the_namespace_is_read_once() {
        let server = ApiServer::with(&LISTS);
        let reading = read(&server).unwrap();
        assert_eq!(
            (reading.items.len(), reading.stores.len(), reading.left_out),
            (10, 2, None)
        );
        let requests = server.requests();
        assert_eq!(requests.len(), 8);
        assert!(
            requests[..5]
                .iter()
                .all(|request| request.contains("/namespaces/velero/")),
            "{requests:?}"
        );
        assert!(
            requests[5].starts_with("GET /api/v1/persistentvolumeclaims?"),
            "{requests:?}"
        );
    }

    #[test]
    fn claims_that_may_not_be_listed_are_done_without() {
        let with_claims = |status: u16, body: &'static str| {
            read(&ApiServer::start(move |target| {
                match LISTS
                    .iter()
                    .find(|(name, _)| target.contains(&format!("{name}?")))
                {
                    Some((_, list)) => response(200, list),
                    None if target.contains("/cronjobs?") => response(403, "{}"),
                    None if target.contains("/backuprepositories?") => response(403, "{}"),
                    None => response(status, body),
                }
            }))
        };
        let denied = with_claims(403, "{}").unwrap();
        assert_eq!(
            (denied.items.len(), denied.left_out, denied.originals),
            (10, None, None)
        );
        assert!(
            denied.notes.iter().any(|note| note == claims::NOT_ALLOWED),
            "{:?}",
            denied.notes
        );
        assert!(denied.notes.iter().any(|note| note == NO_REPOSITORIES));
        assert_eq!(
            with_claims(200, r#"{"items": []}"#).unwrap().originals,
            None
        );
        let one = r#"{"items": [{"metadata": {"name": "a", "namespace": "home", "creationTimestamp": "2026-11-24T06:57:02Z"}}]}"#;
        assert!(
            with_claims(200, one)
                .unwrap()
                .originals
                .unwrap()
                .contains("home/a")
        );
        // Else each claim that was deleted would be missing for one reading.
        assert_eq!(with_claims(503, "").unwrap_err().kind, FailureKind::Refused);
    }

    #[test]
    fn a_cluster_without_velero_is_no_empty_one() {
        let failure = read(&ApiServer::with(&LISTS[..2])).unwrap_err();
        assert_eq!(failure.kind, FailureKind::Absent);
        let without_uploads = [LISTS[0], LISTS[1], LISTS[2], LISTS[4]];
        assert_eq!(
            read(&ApiServer::with(&without_uploads))
                .unwrap()
                .items
                .len(),
            10
        );
        let nothing = LISTS.map(|(name, _)| (name, r#"{"items": []}"#));
        let failure = read(&ApiServer::with(&nothing)).unwrap_err();
        assert_eq!(
            failure.to_string(),
            "find Velero in the namespace velero: absent"
        );
    }
}
