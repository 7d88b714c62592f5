//! The PersistentVolumeClaims of a cluster, with where their data is.

use gjallarhorn_service::secret::SecretFile;
use gjallarhorn_service::{Failure, FailureKind};

use super::parse::claims::{PersistentVolumeClaim, bound};
use super::{Api, Resource, Selection, ask};
use crate::model::original::Claim;

const CLAIMS: Resource = Resource {
    group: "",
    version: "v1",
    name: "persistentvolumeclaims",
    part_of: "Kubernetes",
};
const VOLUMES: Resource = Resource {
    name: "persistentvolumes",
    ..CLAIMS
};
/// For `explain`, if [`if_allowed`] gives `None`.
pub(crate) const NOT_ALLOWED: &str = "PersistentVolumeClaims may not be listed, so one that you delete counts as missing from its backup. \
                                      Apply deploy/kubernetes/backup-rbac.yaml again.";

/// Every claim that is bound, of all namespaces. Blocks.
///
/// # Errors
/// The cluster cannot be asked, or does not allow it.
pub(crate) fn read(kubeconfig: Option<&SecretFile>) -> Result<Vec<Claim>, Failure> {
    let all = Selection::default();
    ask(kubeconfig, async |api| {
        Ok(bound(
            &api.list(&CLAIMS, all).await?,
            &api.list(&VOLUMES, all).await?,
        ))
    })
}

/// The claims of a namespace or of all, for a source that works without them too. `None` if they
/// may not be listed.
///
/// # Errors
/// Every other failure. A reading without the claims would take those that were deleted for ones
/// that exist.
pub(crate) async fn if_allowed(
    api: &Api,
    namespace: Option<&str>,
) -> Result<Option<Vec<PersistentVolumeClaim>>, Failure> {
    match api
        .list(
            &CLAIMS,
            Selection {
                namespace,
                selector: "",
            },
        )
        .await
    {
        Err(failure) if matches!(failure.kind, FailureKind::Denied | FailureKind::Absent) => {
            Ok(None)
        }
        listed => listed.map(Some),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::{ApiServer, response};
    use crate::model::original::Volume;

    fn read_from(server: &ApiServer) -> Result<Vec<Claim>, Failure> {
        let folder = tempfile::tempdir().unwrap();
        read(Some(&server.kubeconfig(folder.path())))
    }

    #[test]
    fn claims_and_volumes_are_two_lists_of_the_core_group() {
        let list = |name: &str, spec: &str| {
            let metadata =
                format!(r#"{{"name": "{name}", "creationTimestamp": "2026-11-24T06:57:02Z"}}"#);
            format!(r#"{{"items": [{{"metadata": {metadata}, "spec": {spec}}}]}}"#)
        };
        let server = ApiServer::with(&[
            (
                "/api/v1/persistentvolumeclaims",
                &list("photos", r#"{"volumeName": "a"}"#),
            ),
            (
                "/api/v1/persistentvolumes",
                &list("a", r#"{"hostPath": {"path": "/srv/a"}}"#),
            ),
        ]);
        let volumes: Vec<Volume> = read_from(&server)
            .unwrap()
            .into_iter()
            .map(|claim| claim.volume)
            .collect();
        assert_eq!(
            (volumes, server.requests().len()),
            (vec![Volume::HostPath("/srv/a".to_owned())], 2)
        );
    }

    #[test]
    fn the_rule_that_is_missing_is_named() {
        let failure = read_from(&ApiServer::start(|_| response(403, "{}"))).unwrap_err();
        let text = gjallarhorn_service::failure::chain(&failure);
        assert!(
            text.starts_with("list persistentvolumeclaims: denied"),
            "{text}"
        );
        assert!(
            text.ends_with(
                r#"apiGroups: [""], resources: [persistentvolumeclaims], verbs: [list]"#
            ),
            "{text}"
        );
    }
}
