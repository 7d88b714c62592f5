//! The files of MicroK8s on this node: its address and id, the member list, lock files,
//! certificates and versions.
//!
//! Each file is read by itself, so one that cannot be read hides no other. If access is denied, the
//! failure names the command that grants it.

use std::collections::BTreeSet;
use std::fs;
use std::net::{IpAddr, SocketAddr, UdpSocket};
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use gjallarhorn_service::{Failure, bounded};

use super::with_hint;
use crate::config::Config;
use crate::parse::certificate::{self, Certificate};
use crate::parse::files::{self, Info, Lock};
use crate::parse::kubernetes;
use crate::parse::wire::Member;

#[cfg(test)]
mod tests;

/// The snap's data, below the root. `current` is a link to the revision.
pub(crate) const DATA: &str = "/var/snap/microk8s/current";
/// dqlite's data folder, unless `args/k8s-dqlite` names another.
const BACKEND: &str = "/var/snap/microk8s/current/var/kubernetes/backend";
/// The snap itself.
const SNAP: &str = "/snap/microk8s/current";

/// Far more than any of these files has, and few enough that even hostile YAML is parsed within a
/// second.
const LIMIT_BYTES: usize = 64 * 1024;
/// Far more files than the lock folder has.
const MAX_LOCK_FILES: usize = 1000;

/// MicroK8s on the machine below a root.
#[derive(Clone, Debug)]
pub(crate) struct Microk8s {
    root: PathBuf,
    backend: Option<PathBuf>,
}

/// The file `cluster.yaml`, in which go-dqlite keeps the member list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ClusterYaml {
    /// The members.
    pub members: Vec<Member>,
    /// When it was written, since 1970 UTC. That happens every 30 seconds while there is a leader.
    pub written: Option<Duration>,
}

/// The installed snap.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Snap {
    /// Its version: `v1.32.3`.
    pub version: String,
    /// Its revision: a number, or `x1` for a snap that was built locally.
    pub revision: Option<String>,
}

/// The kernel's asynchronous disk requests. dqlite cannot start if none are left.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Aio {
    /// Reserved on the whole host.
    pub reserved: u64,
    /// The most that can be reserved.
    pub limit: u64,
}

impl Microk8s {
    /// The machine below `root`.
    #[must_use]
    pub(crate) fn new(root: &Path) -> Microk8s {
        Microk8s {
            root: root.to_owned(),
            backend: None,
        }
    }

    /// The same with dqlite's data in `folder` below the root, whatever `args/k8s-dqlite` says.
    #[must_use]
    pub(crate) fn with_backend(self, folder: &Path) -> Microk8s {
        Microk8s {
            backend: Some(folder.to_owned()),
            ..self
        }
    }

    /// The files below `root`, with the data folder that the configuration names, if it does.
    pub(crate) fn configured(config: &Config, root: &Path) -> Microk8s {
        let microk8s = Microk8s::new(root);
        match &config.backend_folder {
            Some(folder) => microk8s.with_backend(folder),
            None => microk8s,
        }
    }

    /// Checks that MicroK8s is installed.
    ///
    /// # Errors
    /// `absent` if not.
    pub(crate) fn check_installed(&self) -> Result<(), Failure> {
        let path = self.path(DATA);
        fs::metadata(&path)
            .map(drop)
            .map_err(|error| with_hint(Failure::io("find", &path, error)))
    }

    /// Whether it is installed, even if it may not be read.
    #[must_use]
    pub(crate) fn is_installed(&self) -> bool {
        !self
            .check_installed()
            .is_err_and(|failure| failure.is_absent())
    }

    /// dqlite's data folder. If `args/k8s-dqlite` cannot be read, it is the default one.
    #[must_use]
    pub(crate) fn backend(&self) -> PathBuf {
        if let Some(folder) = &self.backend {
            return self.root.join(folder.strip_prefix("/").unwrap_or(folder));
        }
        let arguments =
            bounded::read_text(&self.data("args/k8s-dqlite"), LIMIT_BYTES).unwrap_or_default();
        self.path(&files::storage_dir(&arguments, DATA).unwrap_or_else(|| BACKEND.to_owned()))
    }

    /// This node's address and id in the cluster.
    ///
    /// # Errors
    /// Those of reading the file.
    pub(crate) fn info(&self) -> Result<Info, Failure> {
        read(&self.backend().join("info.yaml"), files::info)
    }

    /// The member list on disk.
    ///
    /// # Errors
    /// Those of reading the file.
    pub(crate) fn cluster_yaml(&self) -> Result<ClusterYaml, Failure> {
        let path = self.backend().join("cluster.yaml");
        Ok(ClusterYaml {
            members: read(&path, files::cluster)?,
            written: written(&path),
        })
    }

    /// The lock files that exist.
    ///
    /// # Errors
    /// Those of listing their folder.
    pub(crate) fn locks(&self) -> Result<BTreeSet<Lock>, Failure> {
        let names = bounded::list(&self.data("var/lock"), MAX_LOCK_FILES).map_err(with_hint)?;
        Ok(names
            .iter()
            .filter_map(|name| Lock::of_word(name))
            .collect())
    }

    /// The API servers that a worker uses.
    ///
    /// # Errors
    /// Those of reading the file.
    pub(crate) fn api_servers(&self) -> Result<Vec<String>, Failure> {
        read(&self.data("args/traefik/provider.yaml"), files::api_servers)
    }

    /// Where this node's API server is reached from here.
    ///
    /// # Errors
    /// Those of reading its arguments.
    pub(crate) fn api_address(&self) -> Result<SocketAddr, Failure> {
        read(&self.data("args/kube-apiserver"), |text| {
            Ok(kubernetes::api_address(text))
        })
    }

    /// The folder with the certificates and keys of Kubernetes.
    #[must_use]
    pub(crate) fn certs(&self) -> PathBuf {
        self.data("certs")
    }

    /// A certificate by its file name: `cluster.crt` is in the data folder, the others are in
    /// `certs`.
    ///
    /// # Errors
    /// Those of reading the file; `malformed` if it contains no certificate.
    pub(crate) fn certificate(&self, file: &str) -> Result<Certificate, Failure> {
        let path = if file == "cluster.crt" {
            self.backend().join(file)
        } else {
            self.certs().join(file)
        };
        let pem = bounded::read(&path, LIMIT_BYTES).map_err(with_hint)?;
        certificate::first(&pem)
            .map(|(_, certificate)| certificate)
            .map_err(|error| Failure::malformed(&path).because(error))
    }

    /// The installed snap.
    ///
    /// # Errors
    /// Those of reading its `snap.yaml`.
    pub(crate) fn snap(&self) -> Result<Snap, Failure> {
        let snap = self.path(SNAP);
        let version = read(&snap.join("meta/snap.yaml"), files::snap_version)?;
        let revision = fs::read_link(&snap)
            .ok()
            .and_then(|link| Some(link.file_name()?.to_str()?.to_owned()));
        Ok(Snap { version, revision })
    }

    /// The asynchronous disk requests of this host.
    ///
    /// # Errors
    /// Those of reading the kernel's files.
    pub(crate) fn aio(&self) -> Result<Aio, Failure> {
        let number = |name: &str| read(&self.path(&format!("/proc/sys/fs/{name}")), files::number);
        Ok(Aio {
            reserved: number("aio-nr")?,
            limit: number("aio-max-nr")?,
        })
    }

    fn data(&self, path: &str) -> PathBuf {
        self.path(DATA).join(path)
    }

    /// An absolute path, below the root.
    fn path(&self, path: &str) -> PathBuf {
        self.root.join(path.trim_start_matches('/'))
    }
}

/// Whether an address belongs to this machine: a socket can be bound to it. Nothing is sent. `None`
/// if binding fails for another reason.
#[must_use]
pub(crate) fn is_local(address: IpAddr) -> Option<bool> {
    match UdpSocket::bind((address, 0)) {
        Ok(_) => Some(true),
        Err(error) if error.kind() == std::io::ErrorKind::AddrNotAvailable => Some(false),
        Err(_) => None,
    }
}

fn read<T>(
    path: &Path,
    parse: impl FnOnce(&str) -> Result<T, files::Malformed>,
) -> Result<T, Failure> {
    let text = bounded::read_text(path, LIMIT_BYTES).map_err(with_hint)?;
    parse(&text).map_err(|error| Failure::malformed(path).because(error))
}

fn written(path: &Path) -> Option<Duration> {
    fs::metadata(path)
        .ok()?
        .modified()
        .ok()?
        .duration_since(UNIX_EPOCH)
        .ok()
}
