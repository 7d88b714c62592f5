//! A certificate's validity, names and fingerprint.

use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;
use sha2::{Digest as _, Sha256};
use x509_cert::Certificate as Document;
use x509_cert::der::Decode as _;
use x509_cert::ext::pkix::SubjectAltName;
use x509_cert::ext::pkix::name::GeneralName;

/// What is read of a certificate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Certificate {
    /// The start of its validity, in seconds since 1970 UTC.
    pub not_before: u64,
    /// The end of its validity, in seconds since 1970 UTC.
    pub not_after: u64,
    /// Its DNS names, in their order.
    pub names: Vec<String>,
    /// SHA-256 of its bytes as 64 lower-case hexadecimal digits, as
    /// `openssl x509 -fingerprint -sha256` prints it.
    pub fingerprint: String,
}

/// A file without a valid certificate.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Malformed {
    /// No certificate in PEM form.
    #[error("no certificate in PEM form")]
    NoPem,
    /// The PEM content is not a valid X.509 certificate.
    #[error("no X.509 certificate: {0}")]
    NotX509(String),
}

/// The first certificate of a PEM file, as bytes and decoded.
///
/// # Errors
/// [`Malformed`].
pub fn first(pem: &[u8]) -> Result<(CertificateDer<'static>, Certificate), Malformed> {
    let der = CertificateDer::from_pem_slice(pem).map_err(|_| Malformed::NoPem)?;
    let certificate = read(&der)?;
    Ok((der, certificate))
}

/// Decodes the bytes of a certificate.
///
/// # Errors
/// [`Malformed::NotX509`].
pub fn read(der: &[u8]) -> Result<Certificate, Malformed> {
    let invalid = |error: x509_cert::der::Error| Malformed::NotX509(error.to_string());
    let document = Document::from_der(der).map_err(invalid)?;
    let inner = document.tbs_certificate();
    let validity = inner.validity();
    let names = inner.get_extension::<SubjectAltName>().map_err(invalid)?;
    let names = names.map(|(_, names)| names.0).unwrap_or_default();
    Ok(Certificate {
        not_before: validity.not_before.to_unix_duration().as_secs(),
        not_after: validity.not_after.to_unix_duration().as_secs(),
        names: names.into_iter().filter_map(dns).collect(),
        fingerprint: hex::encode(Sha256::digest(der)),
    })
}

fn dns(name: GeneralName) -> Option<String> {
    match name {
        GeneralName::DnsName(name) => Some(name.to_string()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use rcgen::{CertificateParams, KeyPair};

    use super::*;

    fn certificate(names: &[&str]) -> (rcgen::Certificate, KeyPair) {
        let mut params = CertificateParams::new(
            names
                .iter()
                .map(|name| (*name).to_owned())
                .collect::<Vec<_>>(),
        )
        .unwrap();
        params.not_before = rcgen::date_time_ymd(2024, 1, 1);
        params.not_after = rcgen::date_time_ymd(2034, 1, 1);
        let key = KeyPair::generate().unwrap();
        (params.self_signed(&key).unwrap(), key)
    }

    #[test]
    fn validity_names_and_fingerprint_are_read() {
        let (issued, _) = certificate(&["host1", "127.0.0.1", "host1.local"]);
        let (der, read) = first(issued.pem().as_bytes()).unwrap();
        assert_eq!(&der, issued.der());
        assert_eq!(
            (read.not_before, read.not_after),
            (1_704_067_200, 2_019_686_400)
        );
        assert_eq!(read.names, ["host1", "host1.local"]);
        assert_eq!(
            (read.fingerprint.len(), read.fingerprint.as_str()),
            (64, hex::encode(Sha256::digest(issued.der())).as_str())
        );
    }

    #[test]
    fn a_key_before_the_certificate_is_skipped() {
        let (issued, key) = certificate(&["host1"]);
        let pem = format!("{}{}", key.serialize_pem(), issued.pem());
        assert_eq!(first(pem.as_bytes()).unwrap().1.names, ["host1"]);
        assert_eq!(first(key.serialize_pem().as_bytes()), Err(Malformed::NoPem));
    }

    #[test]
    fn a_file_without_a_certificate_is_an_error() {
        assert_eq!(first(b""), Err(Malformed::NoPem));
        let invalid = b"-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
        assert!(matches!(first(invalid), Err(Malformed::NotX509(_))));
    }

    proptest! {
        #[test]
        fn no_bytes_make_it_panic(bytes in prop::collection::vec(any::<u8>(), 0..300)) {
            let _ = (first(&bytes).is_ok(), read(&bytes).is_ok());
        }

        #[test]
        fn a_flipped_bit_or_a_truncated_file_never_makes_it_panic(
            at in any::<prop::sample::Index>(), bit in 0..8, truncate in any::<bool>(),
        ) {
            let mut der = certificate(&["host1"]).0.der().to_vec();
            let at = at.index(der.len());
            if truncate { der.truncate(at) } else { der[at] ^= 1_u8 << bit }
            let _ = read(&der).is_ok();
        }
    }
}
