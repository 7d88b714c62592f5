//! This node's TLS identity: the certificate and key that it shares with all members.
//!
//! All members of a cluster use one self-signed certificate. Each peer must present exactly this
//! certificate, since it is the only trusted root; we present it too; and its first DNS name is the
//! server name for every peer, whatever the peer's address is (go-dqlite `app/tls.go`).

use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use gjallarhorn_service::{Failure, FailureKind, bounded};
use rustls::client::{Resumption, WebPkiServerVerifier};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::{ClientConfig, RootCertStore};

use super::cluster_secret::ClusterSecret;
use super::with_hint;
use crate::parse::certificate::{self, Certificate};
use verifier::Verifier;

#[cfg(test)]
mod tests;
mod verifier;

/// Even an RSA key of 16,384 bits is far smaller.
const LIMIT_BYTES: usize = 64 * 1024;

/// TLS sessions that are remembered, so that a peer need not sign again when we reconnect.
const SESSIONS: usize = 64;

/// What is needed for a TLS connection to a peer.
pub(crate) struct Identity {
    pub(crate) tls: Arc<ClientConfig>,
    /// The name that a peer's certificate must have.
    pub(crate) server_name: ServerName<'static>,
    /// What the exporters of the cluster know each other by.
    pub(crate) secret: Option<Arc<ClusterSecret>>,
    /// What the certificate says about itself.
    pub certificate: Certificate,
    /// The content of the certificate's file and of the key's.
    files: [Vec<u8>; 2],
}

/// Shows nothing of the key.
impl fmt::Debug for Identity {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_struct("Identity")
            .field("fingerprint", &self.certificate.fingerprint)
            .finish_non_exhaustive()
    }
}

/// The files of the identity. Only other bytes make a new identity, and so new connections:
/// MicroK8s changes the files' modes, and with them their times, every five seconds.
#[derive(Debug)]
pub(crate) struct IdentityFiles {
    certificate: PathBuf,
    key: PathBuf,
    cached: Option<Arc<Identity>>,
}

impl IdentityFiles {
    /// The files `cluster.crt` and `cluster.key` in `folder`; nothing is read yet.
    #[must_use]
    pub(crate) fn new(folder: &Path) -> IdentityFiles {
        IdentityFiles {
            certificate: folder.join("cluster.crt"),
            key: folder.join("cluster.key"),
            cached: None,
        }
    }

    /// The identity in the files. Blocks.
    ///
    /// # Errors
    /// As [`bounded::read`]; `malformed`: no certificate, no key, or the two do not match, as in
    /// the middle of a rotation; `unsupported`: a certificate without a DNS name. The cached
    /// identity is dropped then.
    pub(crate) fn current(&mut self) -> Result<Arc<Identity>, Failure> {
        let cached = self.cached.take();
        let files = [
            bounded::read(&self.certificate, LIMIT_BYTES).map_err(with_hint)?,
            bounded::read(&self.key, LIMIT_BYTES).map_err(with_hint)?,
        ];
        let identity = match cached {
            Some(identity) if identity.files == files => identity,
            _ => Arc::new(self.parse(files)?),
        };
        self.cached = Some(Arc::clone(&identity));
        Ok(identity)
    }

    fn parse(&self, files: [Vec<u8>; 2]) -> Result<Identity, Failure> {
        let [certificate_pem, key_pem] = &files;
        let (der, certificate) = certificate::first(certificate_pem)
            .map_err(|error| unusable(FailureKind::Malformed, &self.certificate).because(error))?;
        let server_name = certificate
            .names
            .first()
            .cloned()
            .and_then(|name| ServerName::try_from(name).ok());
        let server_name = server_name.ok_or_else(|| {
            unusable(FailureKind::Unsupported, &self.certificate).because("it has no DNS name")
        })?;

        // The cause is left out, because it may repeat a line of the key.
        let key = PrivateKeyDer::from_pem_slice(key_pem).map_err(|_| {
            unusable(FailureKind::Malformed, &self.key).because("no private key in PEM form")
        })?;
        let secret = ClusterSecret::derive(key.secret_der()).map(Arc::new);
        let tls = client_config(der, (certificate.not_before, certificate.not_after), key)
            .map_err(|error| unusable(FailureKind::Malformed, &self.key).because(error))?;
        Ok(Identity {
            tls: Arc::new(tls),
            server_name,
            secret,
            certificate,
            files,
        })
    }
}

fn unusable(kind: FailureKind, path: &Path) -> Failure {
    Failure::at(kind, "use", path)
}

/// TLS 1.2 or 1.3. The certificate is both the trusted root and the client certificate.
fn client_config(
    certificate: CertificateDer<'static>,
    validity: (u64, u64),
    key: PrivateKeyDer<'static>,
) -> Result<ClientConfig, rustls::Error> {
    let mut roots = RootCertStore::empty();
    roots.add(certificate.clone())?;
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let others =
        WebPkiServerVerifier::builder_with_provider(Arc::new(roots), Arc::clone(&provider)).build();
    let others = others.map_err(|error| rustls::Error::General(error.to_string()))?;
    let verifier = Arc::new(Verifier {
        own: certificate.clone(),
        validity,
        others,
    });
    let config =
        ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions()?;
    let mut config = config
        .dangerous()
        .with_custom_certificate_verifier(verifier)
        .with_client_auth_cert(vec![certificate], key)?;
    config.resumption = Resumption::in_memory_sessions(SESSIONS);
    Ok(config)
}
