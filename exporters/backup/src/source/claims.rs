//! The PersistentVolumeClaims of a cluster, with where their data is.

use gjallarhorn_service::secret::SecretFile;
use gjallarhorn_service::{Failure, FailureKind};

use crate::model::original::Claim;

/// Every claim that is bound, of all namespaces. Blocks.
///
/// # Errors
/// The cluster cannot be asked, or does not allow it.
pub fn read(_kubeconfig: Option<&SecretFile>) -> Result<Vec<Claim>, Failure> {
    Err(Failure::new(FailureKind::Unsupported, "list", "PersistentVolumeClaims"))
}
