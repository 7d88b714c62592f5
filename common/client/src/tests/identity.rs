//! The certificate by which a peer knows us.

use rustls::client::danger::HandshakeSignatureValid;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, UnixTime};
use rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use rustls::{DigitallySignedStruct, DistinguishedName, SignatureScheme};

use super::*;

/// X.509 version 1, as MicroK8s 1.32 gives its users. Made with `openssl x509 -req` of OpenSSL 3.0,
/// without extensions.
const VERSION_1: &str = "-----BEGIN CERTIFICATE-----
MIIBLjCB1QIUM7Z8VixQWSNoE7a+3m7ARciexOkwCgYIKoZIzj0EAwIwEjEQMA4G
A1UEAwwHdGVzdC1jYTAgFw0yNjEyMTgxNzAyMjdaGA8yMTI2MTEyNDE3MDIyN1ow
IDENMAsGA1UECgwEdGVzdDEPMA0GA1UEAwwGY2xpZW50MFkwEwYHKoZIzj0CAQYI
KoZIzj0DAQcDQgAEHd6RigPguD+J6VWdkTogLRJyi9UU9Ud9tnsZumnA5kZOyFvB
GOmKY1WH88iLiKREKWp+Jq+ysvfZH70/UzkfWDAKBggqhkjOPQQDAgNIADBFAiAL
AmqQiQACgsXCPlMHiQDWo/yy6+Ex38WqqBX9raHo7AIhAMmtSMPGjknaTs7hXs6A
MqbVIAtPO/0+ud8JlnXVniij
-----END CERTIFICATE-----
";

/// Asks for a certificate and takes [`VERSION_1`] alone, whatever signed for it: the key is made
/// anew for each test.
#[derive(Debug)]
struct Expects(CertificateDer<'static>);

impl ClientCertVerifier for Expects {
    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        &[]
    }

    fn verify_client_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: UnixTime,
    ) -> Result<ClientCertVerified, rustls::Error> {
        assert_eq!(end_entity, &self.0);
        Ok(ClientCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        Ok(HandshakeSignatureValid::assertion())
    }

    fn verify_tls13_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        Ok(HandshakeSignatureValid::assertion())
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        vec![SignatureScheme::ECDSA_NISTP256_SHA256]
    }
}

#[tokio::test]
async fn a_peer_that_asks_for_a_certificate_gets_it_even_if_it_is_an_old_one() {
    let authority = Authority::new();
    let expected = CertificateDer::from_pem_slice(VERSION_1.as_bytes()).unwrap();
    let acceptor = authority.acceptor_for(Some(Arc::new(Expects(expected))), "localhost", |_| ());
    let peer = trust::tls_peer(acceptor).await;
    let key = KeyPair::generate().unwrap().serialize_pem().into_bytes();
    let known = client(|settings| {
        settings.extra_roots = Some(authority.pem());
        settings.identity = Some(Identity {
            certificates: VERSION_1.into(),
            key,
        });
    });
    assert_eq!(
        known
            .send(peer.request("https", "localhost"))
            .await
            .unwrap()
            .status,
        204
    );
    let unknown = client(|settings| settings.extra_roots = Some(authority.pem()));
    failure(&unknown, peer.request("https", "localhost")).await;
}

#[test]
fn a_certificate_that_cannot_be_read_is_told_at_the_start_without_its_key() {
    let told = |certificates: &str, key: &str| {
        let identity = Some(Identity {
            certificates: certificates.into(),
            key: key.into(),
        });
        let settings = Settings {
            identity,
            ..Settings::default()
        };
        assert!(!format!("{settings:?}").contains(&format!("{:?}", TOKEN.as_bytes())));
        Client::new(settings).unwrap_err().to_string()
    };
    assert_eq!(
        told(TOKEN, TOKEN),
        "unusable: the client certificate is not PEM"
    );
    assert_eq!(
        told(VERSION_1, TOKEN),
        "unusable: the key of the client certificate cannot be read"
    );
}
