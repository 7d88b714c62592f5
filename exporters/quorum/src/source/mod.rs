//! Reads bytes from everything that the role observes. Nothing here writes.
//!
//! - [`dqlite`]: probes every dqlite member with the three requests of [`crate::parse::wire`].
//! - [`etcd`]: the same for etcd, with the three requests of [`crate::parse::etcd`].
//! - [`identity`]: the certificate and key for dqlite, read again when they are replaced.
//! - [`raft`]: reads dqlite's data folder on this node.
//! - [`microk8s`]: MicroK8s' files; [`node_files`] reads all of them, and what the kernel counts
//!   for its services.
//! - `kubernetes`: asks the API servers whether they are ready, and for the Nodes.
//! - [`snapd`]: asks snapd which channel the snap follows.
//! - [`peer_exporters`]: fetches the reports of the other nodes' exporters; [`cluster_secret`]: how
//!   they know each other.
//!
//! All of it blocks, so it runs on the threads of background polls.

pub(crate) mod cluster_secret;
pub(crate) mod dqlite;
pub(crate) mod etcd;
pub(crate) mod identity;
pub(crate) mod kubernetes;
pub(crate) mod microk8s;
pub(crate) mod node_files;
pub(crate) mod peer_exporters;
pub(crate) mod raft;
pub(crate) mod snapd;

#[cfg(test)]
#[path = "tests/fake_peer.rs"]
pub(crate) mod fake_peer;

use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use gjallarhorn_service::{Failure, FailureKind, bounded};
use gjallarhorn_text::shell;
use nix::unistd::{Group, User, geteuid};

/// The group of the strict snap.
const STRICT_GROUP: &str = "snap_microk8s";

/// Adds the user and the command that grants access, if the failure is `denied`. Any other failure
/// is returned as it is.
///
/// MicroK8s lets its group read the datastore, its key and its locks, and renews that every five
/// seconds (`microk8s-resources/wrappers/apiservice-kicker`). With CIS hardening only root may read
/// them.
#[must_use]
pub(crate) fn with_hint(failure: Failure) -> Failure {
    if failure.kind != FailureKind::Denied {
        return failure;
    }
    let why = failure
        .source
        .as_ref()
        .map(|source| format!("{source}; "))
        .unwrap_or_default();
    let strict = Group::from_name(STRICT_GROUP)
        .ok()
        .flatten()
        .map(|group| group.gid.as_raw());
    let group = group_of(Path::new(&failure.what), strict);
    failure.because(format!("{why}{}", hint(user().as_deref(), group)))
}

/// Whether a file in dqlite's data folder was denied only because it is new. dqlite creates files
/// for root alone, and MicroK8s opens them to its group within five seconds. Whoever may read the
/// key is in that group.
fn is_not_open_yet(failure: &Failure, folder: &Path) -> bool {
    failure.kind == FailureKind::Denied
        && bounded::read_range(&folder.join("cluster.key"), 0, 1).is_ok()
}

/// The group of MicroK8s: the strict snap has its own. It owns the file, or the nearest folder
/// above it that can be seen.
fn group_of(path: &Path, strict: Option<u32>) -> &'static str {
    let owner = path
        .ancestors()
        .find_map(|path| std::fs::metadata(path).ok())
        .map(|metadata| metadata.gid());
    if strict.is_some() && strict == owner {
        STRICT_GROUP
    } else {
        "microk8s"
    }
}

fn hint(user: Option<&str>, group: &str) -> String {
    let command = match user {
        Some(user) => {
            let user = shell::argument(user);
            format!("`sudo usermod -aG {group} {user}` and a restart of the exporter grant it")
        }
        // Neither does a container know the names of users.
        None => "`sudo gjallarhorn-exporter setup` grants it, and a container must run as root"
            .to_owned(),
    };
    format!("{command} (a node with CIS hardening grants it to root alone)")
}

/// The name of the user that runs this program. That of a systemd service with `DynamicUser=` has
/// none.
fn user() -> Option<String> {
    User::from_uid(geteuid())
        .ok()
        .flatten()
        .map(|user| user.name)
}

#[cfg(test)]
mod tests {
    use std::io;

    use gjallarhorn_service::failure::chain;

    use super::*;

    #[test]
    fn the_group_of_the_strict_snap_is_named_if_it_owns_the_folder() {
        let folder = tempfile::tempdir().unwrap();
        let (key, owner) = (
            folder.path().join("backend/cluster.key"),
            folder.path().metadata().unwrap().gid(),
        );
        let groups = [Some(owner), Some(owner + 1), None].map(|strict| group_of(&key, strict));
        assert_eq!(groups, ["snap_microk8s", "microk8s", "microk8s"]);
    }

    #[test]
    fn only_a_denied_failure_names_the_command() {
        let failed = |kind: io::ErrorKind| {
            chain(&with_hint(Failure::io(
                "read",
                Path::new("/x"),
                kind.into(),
            )))
        };
        let denied = failed(io::ErrorKind::PermissionDenied);
        assert!(
            denied.starts_with("read /x: denied: permission denied; `sudo usermod -aG microk8s "),
            "{denied}"
        );
        assert_eq!(
            failed(io::ErrorKind::NotFound),
            "read /x: absent: entity not found"
        );
    }
}
