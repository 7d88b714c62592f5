//! The key `coverage` of the section `backup:`.

use gjallarhorn_service::secret::SecretFile;
use schemars::JsonSchema;
use serde::Deserialize;

use crate::tools::target::Names;

/// Which data is compared with the backups.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub struct Config {
    /// Whether PersistentVolumeClaims are listed. Without it: if a target reads a cluster, or
    /// `kubeconfig` is set.
    pub(crate) claims: Option<bool>,
    /// Whether ZFS datasets are listed. Without it: if the machine has ZFS.
    pub(crate) datasets: Option<bool>,
    /// How the cluster is reached. Without it: like the first target that reads one.
    pub(crate) kubeconfig: Option<SecretFile>,
    /// The name of this machine in the cluster and in its backups, if that is not its host name.
    pub(crate) host: Option<String>,
    /// Claims and datasets that need no backup.
    pub(crate) scratch: Names,
    /// Claims and datasets that something copies which this exporter does not see.
    pub(crate) elsewhere: Names,
}
