//! The role's part of `setup`: the group of MicroK8s, and the certificates of etcd.

use std::path::Path;

use gjallarhorn_service::setup::{Groups, Right};

use crate::config::Config;
use crate::source::etcd::access::{Distribution, NO_CREDENTIAL};

/// What the service needs on the host below `root`.
pub(crate) fn rights(config: &Config, root: &Path) -> Vec<Right> {
    let groups = Groups::read(root);
    let mut rights = Vec::new();
    // The second is that of the strict snap.
    for group in ["microk8s", "snap_microk8s"] {
        if root.join("var/snap/microk8s").is_dir() && groups.id(group).is_some() {
            let why = "MicroK8s shows its datastore only to this group";
            rights.push(Right::new(format!("SupplementaryGroups={group}"), why));
        }
    }
    for (name, file) in Distribution::installed(root)
        .into_iter()
        .flat_map(Distribution::credentials)
    {
        let why = "only root may read it, and etcd answers only with its certificates";
        rights.push(Right::new(format!("LoadCredential={name}:{file}"), why));
        let why = "the service also starts without that file";
        rights.push(Right::new(
            format!("SetCredential={name}:{NO_CREDENTIAL}"),
            why,
        ));
    }
    let mut secrets = vec![&config.exporters.credentials_file];
    if let Some(etcd) = &config.etcd {
        secrets.extend([&etcd.ca_file, &etcd.cert_file, &etcd.key_file]);
    }
    for secret in secrets.into_iter().flatten() {
        rights.extend(secret.rights(root));
    }
    rights
}
