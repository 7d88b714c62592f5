//! The files of a host with etcd and the flags of its member, as each distribution has them.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result};

use crate::dqlite::network::address;
use crate::place::checkout;
use crate::process::Program;
use crate::wait::DEFAULT_TIMEOUT;

const DOWNLOAD: Duration = Duration::from_secs(900);
/// Small, so that it can be filled quickly.
const QUOTA_BYTES: u32 = 16 << 20;

/// Whose files and flags a cluster has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Distribution {
    /// With the etcd of Debian unstable (3.5 or later). Its client port serves only gRPC, and an
    /// election takes five seconds.
    K3s,
    /// With the etcd of conda-forge (3.4).
    Kubeadm,
    /// Without the addon ha-cluster, and with the same etcd as kubeadm.
    Microk8s,
}

/// A member talks to the others on a second address of its host, so that this traffic can be
/// blocked alone.
pub(super) fn peer_number(number: u8) -> u8 {
    100 + number
}

pub(super) fn peer_url(number: u8) -> String {
    format!("https://{}:2380", address(peer_number(number)))
}

/// Creates an authority, and the key pairs `server` and `client`.
pub(super) fn create_certificates(folder: &Path) -> Result<()> {
    let hosts = (1..=5).flat_map(|number| [number, peer_number(number)]);
    let names: Vec<String> = hosts
        .map(|number| format!("IP:{}", address(number)))
        .collect();
    let commands = format!(
        "new() {{ name=$1; shift; openssl ecparam -name prime256v1 -genkey -noout -out $name.key
                  openssl req -x509 -days 365 -key $name.key -subj /CN=$name -out $name.crt \"$@\"; }}
         signed='-CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE'
         new ca
         new server $signed -addext subjectAltName=IP:127.0.0.1,{} -addext extendedKeyUsage=serverAuth,clientAuth
         new client $signed -addext extendedKeyUsage=clientAuth",
        names.join(",")
    );
    Program::new("openssl", "sh")
        .args(["-ec", &commands])
        .within(folder)
        .run(DEFAULT_TIMEOUT)
        .map(drop)
}

impl Distribution {
    /// The program, which is downloaded if necessary.
    pub(super) fn etcd(self) -> Result<PathBuf> {
        let (script, arguments) = match self {
            Distribution::K3s => ("debian.sh", ["etcd-server", "sid"]),
            Distribution::Kubeadm | Distribution::Microk8s => ("conda.sh", ["which", "etcd"]),
        };
        let log = Program::new(script, checkout().join("tests/rig/peers").join(script))
            .args(arguments)
            .run(DOWNLOAD)?;
        let path = PathBuf::from(log.trim().lines().last().context("no path of etcd")?);
        Ok(if self == Distribution::K3s {
            path.join("usr/bin/etcd")
        } else {
            path
        })
    }

    pub(super) fn member_name(self, number: u8) -> String {
        match self {
            Distribution::K3s => format!("pi-{number}-5f0c1a9e"),
            Distribution::Kubeadm => format!("pi-{number}"),
            Distribution::Microk8s => "default".to_owned(),
        }
    }

    fn port(self) -> u16 {
        if self == Distribution::Microk8s {
            12379
        } else {
            2379
        }
    }

    pub(super) fn client_url(self, number: u8) -> String {
        format!("https://{}:{}", address(number), self.port())
    }

    /// Where a member takes requests as JSON, on its own host.
    pub(super) fn gateway(self) -> String {
        format!(
            "https://127.0.0.1:{}",
            if self == Distribution::K3s {
                2382
            } else {
                self.port()
            }
        )
    }

    /// The flags of a member of a cluster of `size` that is `new` or `existing`. The certificates
    /// are in `folder`.
    pub(super) fn flags(self, number: u8, size: u8, state: &str, folder: &Path) -> Vec<String> {
        let all: Vec<_> = (1..=size)
            .map(|one| format!("{}={}", self.member_name(one), peer_url(one)))
            .collect();
        let (name, client, peer, all) = (
            self.member_name(number),
            self.client_url(number),
            peer_url(number),
            all.join(","),
        );
        let (port, folder) = (self.port(), folder.display());
        let mut flags = format!(
            "--name={name} --data-dir={folder}/data-{number} --unsafe-no-fsync --quota-backend-bytes={QUOTA_BYTES}
             --listen-client-urls=https://127.0.0.1:{port},{client} --advertise-client-urls={client} --listen-peer-urls={peer}
             --initial-advertise-peer-urls={peer} --initial-cluster={all} --initial-cluster-state={state}"
        );
        for side in ["", "peer-"] {
            flags += &format!(
                " --{side}client-cert-auth --{side}trusted-ca-file={folder}/ca.crt --{side}cert-file={folder}/server.crt
                  --{side}key-file={folder}/server.key"
            );
        }
        if self == Distribution::K3s {
            flags += &format!(
                " --listen-client-http-urls={} --election-timeout=5000 --heartbeat-interval=500",
                self.gateway()
            );
        }
        flags.split_whitespace().map(str::to_owned).collect()
    }

    /// Creates the files of a host below `root`, with the certificates in `folder`.
    pub(super) fn create(self, number: u8, root: &Path, folder: &Path) -> Result<()> {
        let files = match self {
            Distribution::K3s => {
                "mkdir -p var/lib/rancher/k3s/server; cd var/lib/rancher/k3s/server; mkdir -p db/etcd/member tls/etcd
                 cp $0/ca.crt tls/etcd/server-ca.crt; cp $0/client.* tls/etcd; chmod 700 db tls"
            }
            Distribution::Kubeadm => {
                "mkdir -p etc/kubernetes/pki/etcd; cd etc/kubernetes/pki/etcd; cp $0/ca.crt .
                 cp $0/client.crt healthcheck-client.crt; cp $0/client.key healthcheck-client.key"
            }
            Distribution::Microk8s => {
                "mkdir -p var/snap/microk8s/current; cd var/snap/microk8s/current; mkdir -p args certs var/lock
                 touch var/lock/no-k8s-dqlite; cp $0/ca.crt $0/server.* certs
                 printf -- '--etcd-%s\\n' servers=https://127.0.0.1:12379 'cafile=${SNAP_DATA}/certs/ca.crt' \\
                   'certfile=${SNAP_DATA}/certs/server.crt' 'keyfile=${SNAP_DATA}/certs/server.key' >args/kube-apiserver"
            }
        };
        std::fs::create_dir_all(root.join("proc/sys/kernel"))?;
        std::fs::write(
            root.join("proc/sys/kernel/hostname"),
            format!("pi-{number}\n"),
        )?;
        std::fs::write(root.join("exporter.yml"), "{}\n")?;
        Program::new("files", "sh")
            .args(["-ec", files])
            .arg(folder)
            .within(root)
            .run(DEFAULT_TIMEOUT)
            .map(drop)
    }
}
