//! VolumeSnapshots of a cluster: when the last one of each volume was taken.
//!
//! This file lists the objects, and [`parse`] makes a reading of them.

use gjallarhorn_service::Failure;
use gjallarhorn_service::secret::SecretFile;
use jiff::Timestamp;
use schemars::JsonSchema;
use serde::Deserialize;

use super::{Open, Paths, Source};
use crate::kubernetes::claims;
use crate::kubernetes::{Resource, Selection, ask};
use crate::model::Reading;
use crate::model::read_back::Wanted;

pub(crate) mod parse;

pub(crate) const SNAPSHOTS: Resource = Resource {
    group: "snapshot.storage.k8s.io",
    version: "v1",
    name: "volumesnapshots",
    part_of: "the CSI snapshot controller",
};

/// The key `volumesnapshots` of a target.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub struct Config {
    selector: String,
    namespace: Option<String>,
    kubeconfig: Option<SecretFile>,
}

impl Open for Config {
    fn open(&self, _paths: &Paths) -> Box<dyn Source> {
        Box::new(self.clone())
    }

    fn kubeconfig(&self) -> Option<&SecretFile> {
        self.kubeconfig.as_ref()
    }

    fn location(&self) -> String {
        self.namespace.as_ref().map_or_else(
            || "all namespaces".to_owned(),
            |name| format!("namespace {name}"),
        )
    }
}

impl Source for Config {
    fn read(&mut self, _now: Timestamp, _: &dyn Fn() -> Wanted) -> Result<Reading, Failure> {
        let selection = Selection {
            namespace: self.namespace.as_deref(),
            selector: &self.selector,
        };
        let (snapshots, claims) = ask(self.kubeconfig.as_ref(), async |api| {
            Ok((
                api.list(&SNAPSHOTS, selection).await?,
                claims::if_allowed(api, selection.namespace).await?,
            ))
        })?;
        let mut reading = parse::reading(&snapshots, claims.as_deref().unwrap_or_default());
        reading
            .notes
            .extend(claims.is_none().then(|| claims::NOT_ALLOWED.to_owned()));
        Ok(reading)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::ApiServer;

    #[test]
    fn the_volumes_of_a_namespace_are_read_also_without_its_claims() {
        let snapshots = include_str!("../../../fixtures/kubernetes/volumesnapshots.json");
        let server = ApiServer::with(&[("/namespaces/media/volumesnapshots", snapshots)]);
        let folder = tempfile::tempdir().unwrap();
        let kubeconfig = Some(server.kubeconfig(folder.path()));
        let mut config = Config {
            namespace: Some("media".to_owned()),
            kubeconfig,
            ..Config::default()
        };
        assert_eq!(
            config
                .read(Timestamp::UNIX_EPOCH, &Wanted::default)
                .unwrap()
                .items
                .len(),
            3
        );
        let requests = server.requests();
        assert!(
            requests.len() == 2
                && requests[1].contains("/namespaces/media/persistentvolumeclaims?"),
            "{requests:?}"
        );
        config.namespace = None;
        let failure = gjallarhorn_service::failure::chain(
            &config
                .read(Timestamp::UNIX_EPOCH, &Wanted::default)
                .unwrap_err(),
        );
        assert!(
            failure.contains("is the CSI snapshot controller installed there?"),
            "{failure}"
        );
    }
}
