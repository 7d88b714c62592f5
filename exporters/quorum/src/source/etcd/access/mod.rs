//! Where etcd is, and the certificates for it: from the configuration, or from the files of
//! MicroK8s, k3s or kubeadm.
//!
//! k3s and kubeadm let only root read theirs. `setup` makes systemd hand copies to the service, as
//! credentials.

#[cfg(test)]
mod tests;

use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::secret::{Environment, Secret, SecretFile};
use gjallarhorn_service::{Failure, FailureKind, bounded};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{ClientConfig, RootCertStore};

use crate::config::Etcd;
use crate::parse::certificate::{self, Certificate};
use crate::parse::etcd::Endpoint;
use crate::parse::files::{expanded_flag, flag};
use crate::source::microk8s::{DATA, Microk8s};
use crate::source::with_hint;

/// Far more than any of these files has.
const LIMIT_BYTES: usize = 64 * 1024;
/// What a credential contains if systemd did not find its file. Without such a default the service
/// would not start.
pub(crate) const NO_CREDENTIAL: &str = "none";
/// Where k3s and kubeadm let etcd listen. k3s uses the second in a cluster with only IPv6.
const LOOPBACK: &str = "https://127.0.0.1:2379,https://[::1]:2379";

/// A distribution of Kubernetes that runs etcd.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Distribution {
    /// Its name, which is also the default name of the cluster.
    pub name: &'static str,
    /// What exists only on a host with a member. k3s has the certificates with SQLite too.
    marker: &'static str,
    /// The authority, a client certificate, its key and, if there is one, the file with etcd's
    /// flags.
    files: &'static [&'static str],
}

/// From k3s' `pkg/daemons/control/deps/deps.go` and `pkg/etcd/etcd.go`, and kubeadm's
/// `app/constants/constants.go`.
const DISTRIBUTIONS: [Distribution; 2] = [
    Distribution {
        name: "k3s",
        marker: "/var/lib/rancher/k3s/server/db/etcd/member",
        files: &[
            "/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt",
            "/var/lib/rancher/k3s/server/tls/etcd/client.crt",
            "/var/lib/rancher/k3s/server/tls/etcd/client.key",
        ],
    },
    Distribution {
        name: "kubeadm",
        marker: "/etc/kubernetes/pki/etcd/healthcheck-client.crt",
        files: &[
            "/etc/kubernetes/pki/etcd/ca.crt",
            "/etc/kubernetes/pki/etcd/healthcheck-client.crt",
            "/etc/kubernetes/pki/etcd/healthcheck-client.key",
            "/etc/kubernetes/manifests/etcd.yaml",
        ],
    },
];

impl Distribution {
    /// The one that has a member on the machine below `root`, as far as this user can see.
    #[must_use]
    pub(crate) fn installed(root: &Path) -> Option<&'static Distribution> {
        DISTRIBUTIONS
            .iter()
            .find(|one| below(root, one.marker).exists())
    }

    /// Each file that the exporter reads, after its name as a credential.
    pub(crate) fn credentials(&self) -> impl Iterator<Item = (String, &'static str)> {
        self.files.iter().map(|path| {
            (
                format!("{}-{}", self.name, path.rsplit('/').next().unwrap_or(path)),
                *path,
            )
        })
    }

    /// Its files among the service's credentials, else in their own places.
    fn read(&self, root: &Path, environment: Environment<'_>) -> Result<Settings, Failure> {
        let folder = environment("CREDENTIALS_DIRECTORY").map(PathBuf::from);
        let copies: Vec<_> = self
            .credentials()
            .filter_map(|(name, _)| Some(folder.as_ref()?.join(name)))
            .collect();
        let has_copies = copies
            .first()
            .is_some_and(|path| read(path).is_ok_and(|text| text.reveal() != NO_CREDENTIAL));
        let paths = if has_copies {
            copies
        } else {
            self.files.iter().map(|path| below(root, path)).collect()
        };
        if !has_copies {
            let marker = below(root, self.marker);
            marker
                .metadata()
                .map_err(|error| Failure::io("find", &marker, error))?;
        }
        let flags = paths.get(3).and_then(|path| read(path).ok());
        let urls =
            flags.and_then(|flags| flag(flags.reveal(), "--listen-client-urls").map(str::to_owned));
        Ok(Settings {
            name: self.name,
            endpoints: endpoints(urls.as_deref().unwrap_or(LOOPBACK)),
            authority: Some(read(&paths[0])?),
            client: Some((read(&paths[1])?, read(&paths[2])?)),
            advice: if has_copies {
                RESTART
            } else {
                "check whether its certificates have expired"
            },
        })
    }
}

const RESTART: &str = "the service has copies of the certificates from its start, so restart it after they were renewed";

/// The endpoints and the content of the files.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Settings {
    /// The distribution; `etcd` if the configuration says where it is.
    pub name: &'static str,
    pub(super) endpoints: Vec<Endpoint>,
    authority: Option<Secret>,
    client: Option<(Secret, Secret)>,
    /// What to do if the certificates are refused.
    pub(super) advice: &'static str,
}

impl fmt::Debug for Settings {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.name)
    }
}

impl Settings {
    /// Those of the configuration, else of MicroK8s if it is installed, else of another
    /// distribution. Blocks.
    ///
    /// # Errors
    /// `absent` if there is no etcd; `denied` with the command that grants access; those of reading
    /// a file.
    pub(crate) fn find(
        config: Option<&Etcd>,
        root: &Path,
        environment: Environment<'_>,
    ) -> Result<Settings, Failure> {
        if let Some(config) = config {
            return Settings::configured(config, environment);
        }
        if Microk8s::new(root).is_installed() {
            return Settings::of_microk8s(root).map_err(with_hint);
        }
        let mut found = DISTRIBUTIONS.iter().map(|one| one.read(root, environment));
        let found = found.find(|read| !read.as_ref().is_err_and(Failure::is_absent));
        let found = found.unwrap_or_else(|| Err(Failure::new(FailureKind::Absent, "find", "etcd")));
        found.map_err(|failure| match failure.kind {
            FailureKind::Denied => failure
                .because("if this host runs etcd, `sudo gjallarhorn-exporter setup` grants it"),
            _ => failure,
        })
    }

    fn configured(config: &Etcd, environment: Environment<'_>) -> Result<Settings, Failure> {
        let read = |file: &Option<SecretFile>| {
            file.as_ref().map(|file| file.read(environment)).transpose()
        };
        Ok(Settings {
            name: "etcd",
            endpoints: config.endpoints.clone(),
            authority: read(&config.ca_file)?,
            client: read(&config.cert_file)?.zip(read(&config.key_file)?),
            advice: "check `ca-file`, `cert-file` and `key-file`",
        })
    }

    /// What its API server uses: its own etcd on port 12379, or an external one.
    fn of_microk8s(root: &Path) -> Result<Settings, Failure> {
        let flags = read(&below(root, DATA).join("args/kube-apiserver"))?;
        let value = |name| expanded_flag(flags.reveal(), name, DATA);
        let file = |name| {
            value(name)
                .map(|path| read(&below(root, &path)))
                .transpose()
        };
        let endpoints = endpoints(&value("--etcd-servers").unwrap_or_default());
        if endpoints.is_empty() {
            return Err(Failure::new(
                FailureKind::Absent,
                "find",
                "a URL of etcd in args/kube-apiserver",
            ));
        }
        Ok(Settings {
            name: "microk8s",
            endpoints,
            authority: file("--etcd-cafile")?,
            client: file("--etcd-certfile")?.zip(file("--etcd-keyfile")?),
            advice: "check the files that args/kube-apiserver names",
        })
    }

    /// The certificates that can be decoded, by their label.
    #[must_use]
    pub(crate) fn certificates(&self) -> Vec<(&'static str, Certificate)> {
        let files = [
            (AUTHORITY, self.authority.as_ref()),
            (CLIENT, self.client.as_ref().map(|(pem, _)| pem)),
        ];
        let decode = |(file, pem): (_, Option<&Secret>)| {
            Some((file, certificate::first(pem?.reveal().as_bytes()).ok()?.1))
        };
        files.into_iter().filter_map(decode).collect()
    }
}

/// The label `file` of etcd's authority.
pub(crate) const AUTHORITY: &str = "etcd-ca.crt";
/// The label `file` of the client certificate.
pub(crate) const CLIENT: &str = "etcd-client.crt";

/// What a connection needs.
#[derive(Debug)]
pub(crate) struct Access {
    /// What it was made from.
    pub settings: Settings,
    /// Trusts only etcd's authority; `None` without one.
    pub(super) tls: Option<Arc<ClientConfig>>,
}

impl Access {
    /// Decodes the certificates and the key.
    ///
    /// # Errors
    /// `malformed`, with the one that is invalid.
    pub(crate) fn new(settings: Settings) -> Result<Access, Failure> {
        let tls = settings
            .authority
            .as_ref()
            .map(|authority| tls(authority, settings.client.as_ref()))
            .transpose()?;
        Ok(Access {
            tls: tls.map(Arc::new),
            settings,
        })
    }
}

/// The errors of the parsers are not repeated: they may quote the key.
fn tls(authority: &Secret, client: Option<&(Secret, Secret)>) -> Result<ClientConfig, Failure> {
    let invalid =
        |what: &str| Failure::new(FailureKind::Malformed, "read", format!("{what} for etcd"));
    let all = |pem: &Secret, what| {
        let all: Vec<_> = CertificateDer::pem_slice_iter(pem.reveal().as_bytes())
            .flatten()
            .collect();
        if all.is_empty() {
            Err(invalid(what).because("no certificate in PEM form"))
        } else {
            Ok(all)
        }
    };
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(all(authority, "the authority")?);
    let builder = ClientConfig::builder_with_provider(Arc::clone(&provider))
        .with_safe_default_protocol_versions();
    let builder = builder
        .map_err(|error| invalid("the versions of TLS").because(chain(&error)))?
        .with_root_certificates(roots);
    let mut config = match client {
        Some((certificates, key)) => {
            let key = PrivateKeyDer::from_pem_slice(key.reveal().as_bytes()).ok();
            let key = key.and_then(|key| provider.key_provider.load_private_key(key).ok());
            let pair = CertifiedKey::new(
                all(certificates, "the client certificate")?,
                key.ok_or_else(|| invalid("the key"))?,
            );
            builder.with_client_cert_resolver(Arc::new(SingleCertAndKey::from(pair)))
        }
        None => builder.with_no_client_auth(),
    };
    config.alpn_protocols = vec![b"h2".to_vec()];
    Ok(config)
}

/// The endpoints in a list with commas. One that listens on all addresses is asked on the loopback
/// interface.
fn endpoints(urls: &str) -> Vec<Endpoint> {
    urls.replace("//0.0.0.0:", "//127.0.0.1:")
        .replace("//[::]:", "//[::1]:")
        .split(',')
        .filter_map(Endpoint::parse)
        .collect()
}

fn read(path: &Path) -> Result<Secret, Failure> {
    Ok(Secret::new(bounded::read_text(path, LIMIT_BYTES)?.trim()))
}

fn below(root: &Path, path: &str) -> PathBuf {
    root.join(path.trim_start_matches('/'))
}
