//! The format of the file, and the TLS configuration that it describes.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use hyper::HeaderMap;
use hyper::header::{HeaderName, HeaderValue};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::{NoClientAuth, WebPkiClientVerifier, danger::ClientCertVerifier};
use rustls::{RootCertStore, ServerConfig, SupportedProtocolVersion};
use serde::Deserialize;

use super::{Access, Users};
use crate::failure::{Failure, FailureKind};
use crate::{bounded, config};

/// The largest file.
const LIMIT_BYTES: usize = 256 * 1024;

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct WebConfigFile {
    tls_server_config: Option<TlsServer>,
    http_server_config: HttpServer,
    basic_auth_users: BTreeMap<String, String>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct TlsServer {
    cert_file: PathBuf,
    key_file: PathBuf,
    client_auth_type: ClientAuth,
    client_ca_file: Option<PathBuf>,
    min_version: Option<Version>,
    max_version: Option<Version>,
    cipher_suites: Vec<String>,
    curve_preferences: Vec<Curve>,
    prefer_server_cipher_suites: Option<bool>,
}

/// Whether clients need a certificate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
enum ClientAuth {
    #[default]
    #[serde(alias = "")]
    NoClientCert,
    VerifyClientCertIfGiven,
    RequireAndVerifyClientCert,
}

/// The versions of TLS that this server has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "UPPERCASE")]
enum Version {
    Tls12,
    Tls13,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
enum Curve {
    CurveP256,
    CurveP384,
    X25519,
}

impl Curve {
    fn group(self) -> rustls::NamedGroup {
        match self {
            Curve::CurveP256 => rustls::NamedGroup::secp256r1,
            Curve::CurveP384 => rustls::NamedGroup::secp384r1,
            Curve::X25519 => rustls::NamedGroup::X25519,
        }
    }
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct HttpServer {
    /// This server has only HTTP/1.1, which every client understands.
    #[serde(rename = "http2")]
    _http2: Option<bool>,
    headers: BTreeMap<String, String>,
}

/// The content of the file and of those that it names.
#[derive(PartialEq, Eq)]
pub(super) struct Files {
    config: String,
    certificate: Vec<u8>,
    key: Vec<u8>,
    authorities: Option<Vec<u8>>,
}

/// Without the content: one of the files is a private key.
impl std::fmt::Debug for Files {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.write_str("***")
    }
}

impl Files {
    pub(super) fn read(path: &Path) -> Result<Files, Failure> {
        let config = bounded::read_text(path, LIMIT_BYTES)?;
        // The names of files are relative to the folder of this one, as with Prometheus.
        let read =
            |name: &Path| bounded::read(&path.parent().unwrap_or(path).join(name), LIMIT_BYTES);
        let Some(tls) = parse(path, &config)?.tls_server_config else {
            return Ok(Files {
                config,
                certificate: Vec::new(),
                key: Vec::new(),
                authorities: None,
            });
        };
        for (key, name) in [("cert_file", &tls.cert_file), ("key_file", &tls.key_file)] {
            if name.as_os_str().is_empty() {
                return Err(wrong(path, &format!("`tls_server_config` needs `{key}`")));
            }
        }
        Ok(Files {
            certificate: read(&tls.cert_file)?,
            key: read(&tls.key_file)?,
            authorities: tls.client_ca_file.as_deref().map(read).transpose()?,
            config,
        })
    }

    /// The certificate; empty without TLS.
    pub(super) fn certificate(&self) -> &[u8] {
        &self.certificate
    }

    pub(super) fn parse(&self, path: &Path) -> Result<Access, Failure> {
        let file = parse(path, &self.config)?;
        let tls = file.tls_server_config.map(|tls| self.tls(&tls)).transpose();
        Ok(Access {
            tls: tls.map_err(|message| wrong(path, &message))?,
            users: Users::new(file.basic_auth_users).map_err(|message| wrong(path, &message))?,
            headers: headers(file.http_server_config.headers)
                .map_err(|message| wrong(path, &message))?,
        })
    }

    fn tls(&self, file: &TlsServer) -> Result<Arc<ServerConfig>, String> {
        let mut provider = rustls::crypto::ring::default_provider();
        if !file.cipher_suites.is_empty() {
            // TLS 1.3 always has all its suites, as in Go.
            let is_chosen =
                |suite: String| suite.starts_with("TLS13_") || file.cipher_suites.contains(&suite);
            provider
                .cipher_suites
                .retain(|suite| is_chosen(format!("{:?}", suite.suite())));
        }
        if !file.curve_preferences.is_empty() {
            provider.kx_groups.retain(|group| {
                file.curve_preferences
                    .iter()
                    .any(|curve| curve.group() == group.name())
            });
        }
        let provider = Arc::new(provider);
        let clients = self.clients(file, &provider)?;
        let config = ServerConfig::builder_with_provider(Arc::clone(&provider))
            .with_protocol_versions(&versions(file))
            .map_err(|error| format!("no TLS version is left: {error}"))?
            .with_client_cert_verifier(clients);
        let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(&self.certificate).collect();
        let chain = chain
            .ok()
            .filter(|chain| !chain.is_empty())
            .ok_or("`cert_file` has no certificate in PEM format")?;
        // The parser's own message is not repeated, because it may quote the key.
        let key = PrivateKeyDer::from_pem_slice(&self.key)
            .map_err(|_| "`key_file` has no private key in PEM format")?;
        let mut config = config.with_single_cert(chain, key).map_err(|error| {
            format!("`cert_file` and `key_file` cannot be used together: {error}")
        })?;
        config.ignore_client_order = file.prefer_server_cipher_suites.unwrap_or(false);
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        Ok(Arc::new(config))
    }

    fn clients(
        &self,
        file: &TlsServer,
        provider: &Arc<rustls::crypto::CryptoProvider>,
    ) -> Result<Arc<dyn ClientCertVerifier>, String> {
        let authorities = match (&self.authorities, file.client_auth_type) {
            (None, ClientAuth::NoClientCert) => return Ok(Arc::new(NoClientAuth)),
            (Some(_), ClientAuth::NoClientCert) => {
                return Err(
                    "`client_ca_file` has no effect without `client_auth_type: RequireAndVerifyClientCert`".into()
                );
            }
            (None, _) => return Err("`client_auth_type` needs `client_ca_file`".into()),
            (Some(authorities), _) => authorities,
        };
        let mut roots = RootCertStore::empty();
        for certificate in CertificateDer::pem_slice_iter(authorities) {
            let added = certificate
                .map_err(|error| error.to_string())
                .map(|certificate| roots.add(certificate));
            added
                .and_then(|added| added.map_err(|error| error.to_string()))
                .map_err(|why| format!("`client_ca_file`: {why}"))?;
        }
        let verifier =
            WebPkiClientVerifier::builder_with_provider(Arc::new(roots), Arc::clone(provider));
        let verifier = match file.client_auth_type {
            ClientAuth::VerifyClientCertIfGiven => verifier.allow_unauthenticated(),
            _ => verifier,
        };
        verifier
            .build()
            .map_err(|error| format!("`client_ca_file`: {error}"))
    }
}

fn parse(path: &Path, text: &str) -> Result<WebConfigFile, Failure> {
    config::parse(&path.display().to_string(), text).map_err(|error| {
        Failure::new(FailureKind::Malformed, "read", "the web configuration").because(error)
    })
}

fn wrong(path: &Path, message: &str) -> Failure {
    Failure::at(FailureKind::Malformed, "use", path).because(message.to_owned())
}

fn versions(file: &TlsServer) -> Vec<&'static SupportedProtocolVersion> {
    let (least, most) = (
        file.min_version.unwrap_or(Version::Tls12),
        file.max_version.unwrap_or(Version::Tls13),
    );
    let known = [
        (Version::Tls12, &rustls::version::TLS12),
        (Version::Tls13, &rustls::version::TLS13),
    ];
    known
        .into_iter()
        .filter(|(version, _)| (least..=most).contains(version))
        .map(|(_, version)| version)
        .collect()
}

fn headers(headers: BTreeMap<String, String>) -> Result<HeaderMap, String> {
    let header = |(name, value): (String, String)| {
        let invalid = || format!("`{name}` in `headers` is not a valid header");
        Ok((
            HeaderName::try_from(&name).map_err(|_| invalid())?,
            HeaderValue::try_from(value).map_err(|_| invalid())?,
        ))
    };
    headers.into_iter().map(header).collect()
}
