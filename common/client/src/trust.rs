//! Which certificates of servers are accepted.
//!
//! Trusted are Mozilla's root certificates, those of the system, and the additional ones of a
//! client.

use std::sync::{Arc, OnceLock};

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{CertificateError, DigitallySignedStruct, RootCertStore, SignatureScheme};
use webpki_roots::TLS_SERVER_ROOTS;

use crate::authorities::{SYSTEM, is_authority};
use crate::error::Error;

/// Which servers a client accepts.
#[derive(Debug)]
pub(crate) enum Trusted {
    /// Those with a certificate of Mozilla's authorities, of the system's, or of these.
    Also(Vec<CertificateDer<'static>>),
    /// The one with this certificate, whoever signed it and whatever its name.
    Only(CertificateDer<'static>),
    /// All.
    Any,
    /// Every one, whose certificate is kept here. Only for [`crate::probe`].
    Probe(Arc<OnceLock<Vec<u8>>>),
}

impl Trusted {
    /// The usual authorities, and those in `pem`.
    pub(crate) fn also(pem: Option<&[u8]>) -> Result<Trusted, Error> {
        let Some(pem) = pem else {
            return Ok(Trusted::Also(Vec::new()));
        };
        let certificates: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(pem).collect();
        let certificates = certificates
            .map_err(|_| Error::unusable("the additional root certificates are not PEM"))?;
        if certificates.is_empty() {
            return Err(Error::unusable(
                "the additional root certificates are empty",
            ));
        }
        for certificate in &certificates {
            let added = RootCertStore::empty().add(certificate.clone());
            added.map_err(|error| {
                Error::unusable(format!("invalid additional root certificate: {error}"))
            })?;
        }
        Ok(Trusted::Also(certificates))
    }

    /// The certificate in `pem`.
    pub(crate) fn only(pem: &[u8]) -> Result<Trusted, Error> {
        let certificate = CertificateDer::from_pem_slice(pem);
        certificate
            .map(Trusted::Only)
            .map_err(|_| Error::unusable("the server's certificate is not PEM"))
    }
}

/// Accepts what is trusted. That the server has the key of its certificate is checked, except for a
/// probe: devices have certificates of X.509 version 1 and short keys.
#[derive(Debug)]
pub(crate) struct Verifier {
    pub(crate) trusted: Trusted,
    /// The name that the certificate must have, in place of the host's.
    pub(crate) name: Option<ServerName<'static>>,
    pub(crate) algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        _ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        let extra = match &self.trusted {
            Trusted::Also(extra) => extra,
            Trusted::Any => return Ok(ServerCertVerified::assertion()),
            Trusted::Only(known) if known == certificate => {
                return Ok(ServerCertVerified::assertion());
            }
            Trusted::Only(_) => return Err(CertificateError::ApplicationVerificationFailure.into()),
            Trusted::Probe(seen) => {
                seen.get_or_init(|| certificate.to_vec());
                return Ok(ServerCertVerified::assertion());
            }
        };
        let own = || {
            extra.iter().chain(
                SYSTEM
                    .get()
                    .into_iter()
                    .flat_map(|system| &system.certificates),
            )
        };
        let mut roots = RootCertStore::from_iter(TLS_SERVER_ROOTS.iter().cloned());
        roots.add_parsable_certificates(own().cloned());
        let is_listed = own().any(|trusted| trusted == certificate);
        let parsed = ParsedCertificate::try_from(certificate)?;
        let algorithms = self.algorithms.all;
        match verify_server_cert_signed_by_trust_anchor(
            &parsed,
            &roots,
            intermediates,
            now,
            algorithms,
        ) {
            // `openssl req -x509` marks its certificates as authorities. The dates are checked
            // before this mark.
            Err(error) if is_listed && is_authority(&error) => {}
            signed => signed?,
        }
        match verify_server_name(&parsed, self.name.as_ref().unwrap_or(name)) {
            // Nor does it write a name where clients look for one. Whoever has this key could sign
            // for any name.
            Err(error) if is_listed && has_no_name(&error) => {}
            named => named?,
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        if matches!(self.trusted, Trusted::Probe(_)) {
            return Ok(HandshakeSignatureValid::assertion());
        }
        verify_tls12_signature(message, certificate, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        if matches!(self.trusted, Trusted::Probe(_)) {
            return Ok(HandshakeSignatureValid::assertion());
        }
        verify_tls13_signature(message, certificate, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}

fn has_no_name(error: &rustls::Error) -> bool {
    matches!(error, rustls::Error::InvalidCertificate(CertificateError::NotValidForNameContext { presented, .. })
        if presented.is_empty())
}
