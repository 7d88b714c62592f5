//! The TLS configuration and the handshake.

use std::sync::{Arc, OnceLock};

use rustls::ClientConfig;
use rustls::client::Resumption;
use rustls::crypto::CryptoProvider;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio_rustls::TlsConnector;
pub use tokio_rustls::client::TlsStream;

use crate::authorities;
use crate::error::Error;
use crate::settings::{Identity, Settings};
use crate::trust::{Trusted, Verifier};

/// The largest number of TLS sessions that are kept for resumption.
const SESSIONS: usize = 16;

/// TLS 1.2 and 1.3 with ring. Trusts the root certificates of Mozilla and of the system, and
/// additional ones.
#[derive(Clone, Debug)]
pub struct Tls {
    config: Arc<ClientConfig>,
}

impl Tls {
    /// TLS for another protocol than HTTP. `extra_roots` is as in [`Settings`].
    ///
    /// # Errors
    /// `unusable`: there is no certificate in `extra_roots`, or an invalid one.
    pub fn new(extra_roots: Option<&[u8]>) -> Result<Tls, Error> {
        let config = Arc::new(config(Trusted::also(extra_roots)?, None, None)?);
        Ok(Tls { config })
    }

    pub(crate) fn for_http(settings: &Settings) -> Result<Tls, Error> {
        let usual = if settings.any_certificate {
            Trusted::Any
        } else {
            Trusted::also(settings.extra_roots.as_deref())?
        };
        let trusted = settings
            .only_certificate
            .as_deref()
            .map_or(Ok(usual), Trusted::only)?;
        let name = settings.server_name.as_deref().map(name).transpose()?;
        let mut config = config(trusted, name, settings.identity.as_ref())?;
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        Ok(Tls {
            config: Arc::new(config),
        })
    }

    /// For one connection, whose certificate is put into `seen`.
    pub(crate) fn accepting_any(seen: Arc<OnceLock<Vec<u8>>>) -> Result<Tls, Error> {
        let config = Arc::new(config(Trusted::Probe(seen), None, None)?);
        Ok(Tls { config })
    }

    /// A copy for reqwest, which shares the sessions.
    pub(crate) fn config(&self) -> ClientConfig {
        ClientConfig::clone(&self.config)
    }

    /// Encrypts a connection to `host`. The caller sets the deadline.
    ///
    /// # Errors
    /// `tls`: the server is not trusted, or has no TLS; `reset`: the connection broke; `unusable`:
    /// `host` is not a host name.
    pub async fn handshake<S: AsyncRead + AsyncWrite + Unpin>(
        &self,
        host: &str,
        stream: S,
    ) -> Result<TlsStream<S>, Error> {
        let name = name(host)?;
        authorities::read_system().await;
        TlsConnector::from(Arc::clone(&self.config))
            .connect(name, stream)
            .await
            .map_err(|error| Error::of_connection(&error))
    }
}

fn name(host: &str) -> Result<ServerName<'static>, Error> {
    ServerName::try_from(host.to_owned())
        .map_err(|_| Error::unusable("this is not a valid host name"))
}

fn config(
    trusted: Trusted,
    name: Option<ServerName<'static>>,
    identity: Option<&Identity>,
) -> Result<ClientConfig, Error> {
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let certificate = identity
        .map(|identity| certified(identity, &provider))
        .transpose()?;
    let algorithms = provider.signature_verification_algorithms;
    let builder =
        ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions();
    let builder = builder.map_err(|_| Error::unusable("no TLS version is available"))?;
    let builder = builder
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(Verifier {
            trusted,
            name,
            algorithms,
        }));
    let mut config = match certificate {
        Some(certificate) => {
            builder.with_client_cert_resolver(Arc::new(SingleCertAndKey::from(certificate)))
        }
        None => builder.with_no_client_auth(),
    };
    config.resumption = Resumption::in_memory_sessions(SESSIONS);
    Ok(config)
}

/// The client certificate with its key. rustls would compare the two and refuse certificates of
/// X.509 version 1, which MicroK8s gives its users; the peer compares them anyway.
fn certified(identity: &Identity, provider: &CryptoProvider) -> Result<CertifiedKey, Error> {
    let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(&identity.certificates).collect();
    let chain = chain.ok().filter(|chain| !chain.is_empty());
    let chain = chain.ok_or_else(|| Error::unusable("the client certificate is not PEM"))?;
    // The parser's own words are not repeated: they may quote the key.
    let key = PrivateKeyDer::from_pem_slice(&identity.key).ok();
    let key = key.and_then(|key| provider.key_provider.load_private_key(key).ok());
    Ok(CertifiedKey::new(
        chain,
        key.ok_or_else(|| Error::unusable("the key of the client certificate cannot be read"))?,
    ))
}
