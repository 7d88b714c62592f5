//! The files of a host with MicroK8s, as the snap creates them (microk8s-resources,
//! scripts/wrappers). They are below a folder that programs use as their root.

#![expect(
    clippy::disallowed_methods,
    reason = "reads the key pair that openssl wrote"
)]

use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::time::Duration;

use anyhow::{Context, Result, bail};

use super::network::address;
use crate::place::temporary;
use crate::process::Program;

/// The port of MicroK8s' dqlite nodes.
pub(super) const PORT: u16 = 19001;

/// The revision of the snap to which `current` links.
const REVISION: &str = "8596";

/// The size of the key of MicroK8s.
const BITS: u32 = 4096;

/// Generating a key of 4096 bits takes many seconds on a busy machine.
const KEY_TIMEOUT: Duration = Duration::from_secs(120);

/// The certificate and key that all nodes of a cluster share.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct KeyPair {
    crt: String,
    key: String,
}

impl KeyPair {
    /// The key pair of all clusters in this process. There is only one, because generating it is
    /// slow.
    pub(super) fn of_cluster() -> Result<Self> {
        static CLUSTER: OnceLock<Result<KeyPair, String>> = OnceLock::new();
        match CLUSTER.get_or_init(|| Self::new().map_err(|error| format!("{error:#}"))) {
            Ok(pair) => Ok(pair.clone()),
            Err(error) => bail!("{error}"),
        }
    }

    /// Generates a self-signed certificate like `actions/common/utils.sh` of MicroK8s.
    pub(super) fn new() -> Result<Self> {
        Self::with_bits(BITS)
    }

    /// The same with a key of another size.
    pub(super) fn with_bits(bits: u32) -> Result<Self> {
        Self::with_extensions(
            bits,
            &[
                "subjectAltName=DNS:pi-1,IP:127.0.0.1",
                "basicConstraints=CA:FALSE",
                "keyUsage=keyEncipherment,dataEncipherment,digitalSignature",
                "extendedKeyUsage=serverAuth,clientAuth",
            ],
        )
    }

    /// Generates a certificate with only its names given, which openssl marks as an authority.
    pub(super) fn authority() -> Result<Self> {
        Self::with_extensions(BITS, &["subjectAltName=DNS:pi-1,IP:127.0.0.1"])
    }

    fn with_extensions(bits: u32, extensions: &[&str]) -> Result<Self> {
        let folder = temporary()?;
        let (crt, key) = (folder.path().join("crt"), folder.path().join("key"));
        let options =
            format!("req -x509 -newkey rsa:{bits} -sha256 -days 3650 -nodes -subj /CN=k8s");
        let program = Program::new("openssl", "openssl")
            .args(options.split(' '))
            .arg("-keyout")
            .arg(&key);
        let program = program.arg("-out").arg(&crt);
        program
            .args(extensions.iter().flat_map(|one| ["-addext", one]))
            .run(KEY_TIMEOUT)?;
        Ok(Self {
            crt: std::fs::read_to_string(crt)?,
            key: std::fs::read_to_string(key)?,
        })
    }

    /// Writes `cluster.crt` and `cluster.key` into a folder.
    pub(super) fn write(&self, folder: &Path) -> Result<()> {
        write(folder, "cluster.crt", &self.crt)?;
        write(folder, "cluster.key", &self.key)
    }
}

/// dqlite's data folder below a root.
pub(super) fn backend(root: &Path) -> PathBuf {
    root.join("var/snap/microk8s/current/var/kubernetes/backend")
}

/// Creates all files outside the data folder. That one stays empty, since a file system is mounted
/// there.
pub(super) fn create(root: &Path, number: u8) -> Result<()> {
    let name = host_name(number);
    let data = root.join("var/snap/microk8s").join(REVISION);
    let snap = root.join("snap/microk8s").join(REVISION);
    for folder in [
        &data.join("var/kubernetes/backend"),
        &data.join("var/lock"),
        &data.join("args"),
        &snap.join("meta"),
    ] {
        std::fs::create_dir_all(folder).with_context(|| format!("make {}", folder.display()))?;
    }
    std::fs::create_dir_all(root.join("etc"))?;
    std::fs::create_dir_all(root.join("proc/sys/kernel"))?;
    symlink(REVISION, data.with_file_name("current"))?;
    symlink(REVISION, snap.with_file_name("current"))?;
    for lock in ["ha-cluster", "no-etcd", "no-flanneld", "no-apiserver-proxy"] {
        write(&data.join("var/lock"), lock, "")?;
    }
    write(root, "proc/sys/kernel/hostname", &format!("{name}\n"))?;
    write(&data, "args/ha-conf", "failure-domain=1\n")?;
    write(
        &data,
        "args/k8s-dqlite",
        "--storage-dir=${SNAP_DATA}/var/kubernetes/backend/\n",
    )?;
    write(
        &snap,
        "meta/snap.yaml",
        "name: microk8s\nversion: v1.32.3\n",
    )?;
    write(root, "etc/hostname", &format!("{name}\n"))?;
    let hosts: String = (1..=9)
        .map(|number| format!("{} pi-{number}\n", address(number)))
        .collect();
    write(root, "etc/hosts", &format!("127.0.0.1 localhost\n{hosts}"))
}

/// Creates the files that a node needs in its data folder before its first start. All nodes but the
/// first join the first one.
pub(super) fn prepare(backend: &Path, number: u8, key_pair: &KeyPair) -> Result<()> {
    let mut init = format!("Address: {}:{PORT}\n", address(number));
    if number > 1 {
        init.push_str(&format!("Cluster:\n- {}:{PORT}\n", address(1)));
    }
    write(backend, "init.yaml", &init)?;
    write(backend, "failure-domain", "1\n")?;
    key_pair.write(backend)
}

/// Makes a node that has not been started a cluster of its own, as the snap installs it.
pub(super) fn prepare_alone(backend: &Path) -> Result<()> {
    write(
        backend,
        "init.yaml",
        &format!("Address: 127.0.0.1:{PORT}\n"),
    )
}

/// Changes the files as `microk8s join --worker` does. The data folder stays.
pub(super) fn mark_worker(root: &Path) -> Result<()> {
    let data = root.join("var/snap/microk8s/current");
    std::fs::create_dir_all(data.join("args/traefik"))?;
    let servers = format!(
        "{{loadBalancer: {{servers: [{{address: '{}:16443'}}]}}}}",
        address(1)
    );
    write(
        &data,
        "args/traefik/provider.yaml",
        &format!("tcp: {{services: {{kube-apiserver: {servers}}}}}\n"),
    )?;
    std::fs::remove_file(data.join("var/lock/no-apiserver-proxy"))?;
    ["clustered.lock", "no-k8s-dqlite", "no-cert-reissue"]
        .iter()
        .try_for_each(|lock| write(&data.join("var/lock"), lock, ""))
}

/// Undoes [`mark_worker`], and empties the data folder.
pub(super) fn unmark_worker(root: &Path, backend: &Path) -> Result<()> {
    let locks = root.join("var/snap/microk8s/current/var/lock");
    write(&locks, "no-apiserver-proxy", "")?;
    std::fs::read_dir(backend)?.try_for_each(|entry| std::fs::remove_file(entry?.path()))?;
    Ok(["clustered.lock", "no-k8s-dqlite"]
        .iter()
        .try_for_each(|lock| std::fs::remove_file(locks.join(lock)))?)
}

/// The name of a host.
pub(super) fn host_name(number: u8) -> String {
    format!("pi-{number}")
}

pub(super) fn write(folder: &Path, name: &str, text: &str) -> Result<()> {
    let path = folder.join(name);
    std::fs::write(&path, text).with_context(|| format!("write {}", path.display()))
}
