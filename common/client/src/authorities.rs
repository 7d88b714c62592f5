//! The root certificates of the system, and what to tell a person if a server has none of them.
//!
//! They are in the distribution's usual place, or where `SSL_CERT_FILE` and `SSL_CERT_DIR` say.
//! They are read once, before the first handshake.

use std::sync::OnceLock;

use rustls::pki_types::CertificateDer;
use rustls::{CertificateError, RootCertStore};
use webpki_roots::TLS_SERVER_ROOTS;

use crate::blocking::Blocking;

pub(crate) static SYSTEM: OnceLock<System> = OnceLock::new();

/// What the system adds to Mozilla's root certificates.
#[derive(Debug)]
pub(crate) struct System {
    pub(crate) certificates: Vec<CertificateDer<'static>>,
    /// The first file or folder that could not be read.
    problem: Option<String>,
}

impl System {
    fn read() -> System {
        let found = rustls_native_certs::load_native_certs();
        let is_new = |certificate: &CertificateDer<'static>| {
            let mut one = RootCertStore::empty();
            one.add(certificate.clone()).is_ok()
                && one
                    .roots
                    .iter()
                    .all(|root| !TLS_SERVER_ROOTS.contains(root))
        };
        let problem = found.errors.first().map(ToString::to_string);
        System {
            certificates: found.certs.into_iter().filter(is_new).collect(),
            problem,
        }
    }
}

/// Reads the system's certificates, on another thread and only once.
pub(crate) async fn read_system() {
    static READER: Blocking = Blocking::new("certificates", 1);
    if SYSTEM.get().is_none() {
        let _ = READER.run(|| SYSTEM.get_or_init(System::read)).await;
    }
}

/// Whether the server's own certificate is marked as an authority. rustls has no variant for this
/// error.
pub(crate) fn is_authority(error: &rustls::Error) -> bool {
    matches!(error, rustls::Error::InvalidCertificate(CertificateError::Other(other))
        if format!("{other:?}").contains("CaUsedAsEndEntity"))
}

/// Why a handshake failed, for a person.
pub(crate) fn explain(error: &rustls::Error) -> String {
    const REMEDY: &str =
        "add that to the system's certificates, or name its file in the configuration";
    let problem = SYSTEM.get().and_then(|system| system.problem.as_ref());
    let problem = problem
        .map(|problem| format!(" (the system's certificates: {problem})"))
        .unwrap_or_default();
    match error {
        rustls::Error::InvalidCertificate(CertificateError::UnknownIssuer) => {
            format!(
                "its certificate is from an unknown authority (UnknownIssuer): {REMEDY}{problem}"
            )
        }
        _ if is_authority(error) => {
            format!("it has a self-signed certificate that is not trusted: {REMEDY}{problem}")
        }
        rustls::Error::InvalidMessage(_) => {
            format!("it does not answer with TLS on this port ({error})")
        }
        _ => error.to_string(),
    }
}
