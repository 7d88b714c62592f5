//! Accepts the certificates that dqlite accepts.
//!
//! Go takes a certificate that is itself a trusted root as it is, whoever signed it and even if it
//! is marked as an authority, as `openssl req -x509` marks it. rustls refuses both. That a peer has
//! the key of its certificate is always checked.

use std::sync::Arc;

use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::{CertificateError, DigitallySignedStruct, Error, SignatureScheme};

/// Accepts this node's own certificate while it is valid, and leaves any other to rustls.
#[derive(Debug)]
pub(super) struct Verifier {
    pub(super) own: CertificateDer<'static>,
    /// The start and the end of its validity, in seconds since 1970 UTC.
    pub(super) validity: (u64, u64),
    pub(super) others: Arc<WebPkiServerVerifier>,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        if *certificate != self.own {
            return self
                .others
                .verify_server_cert(certificate, intermediates, name, ocsp, now);
        }
        match now.as_secs() {
            now if now < self.validity.0 => Err(CertificateError::NotValidYet.into()),
            now if now > self.validity.1 => Err(CertificateError::Expired.into()),
            _ => Ok(ServerCertVerified::assertion()),
        }
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.others
            .verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.others
            .verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.others.supported_verify_schemes()
    }
}
