use rcgen::KeyPair;

use super::*;
use crate::source::fake_peer::ClusterCertificate;

#[test]
fn the_identity_is_read_from_certificate_and_key() {
    let folder = tempfile::tempdir().unwrap();
    ClusterCertificate::new("host1").write(folder.path());
    let identity = IdentityFiles::new(folder.path()).current().unwrap();
    assert_eq!(identity.server_name, ServerName::try_from("host1").unwrap());
    assert_eq!(identity.certificate.names, ["host1"]);
}

#[test]
fn only_other_bytes_make_a_new_identity() {
    let folder = tempfile::tempdir().unwrap();
    let mut files = IdentityFiles::new(folder.path());
    let pair = ClusterCertificate::new("host1");
    pair.write(folder.path());
    let first = files.current().unwrap();
    // A new inode, so that this does not depend on the resolution of the clock.
    let key = folder.path().join("cluster.key");
    std::fs::rename(&key, key.with_extension("old")).unwrap();
    pair.write(folder.path());
    assert!(Arc::ptr_eq(&first, &files.current().unwrap()));
    ClusterCertificate::new("host2").write(folder.path());
    let second = files.current().unwrap();
    assert_ne!(
        first.certificate.fingerprint,
        second.certificate.fingerprint
    );
    std::fs::remove_file(folder.path().join("cluster.key")).unwrap();
    assert_eq!(files.current().unwrap_err().kind, FailureKind::Absent);
}

#[test]
fn an_unfinished_rotation_is_an_error_until_it_is_finished() {
    let folder = tempfile::tempdir().unwrap();
    let mut files = IdentityFiles::new(folder.path());
    let (old, new) = (
        ClusterCertificate::new("host1"),
        ClusterCertificate::new("host1"),
    );
    old.write(folder.path());
    files.current().unwrap();
    std::fs::write(folder.path().join("cluster.crt"), new.certificate.pem()).unwrap();
    let failure = files.current().unwrap_err();
    assert_eq!(
        (failure.kind, failure.doing),
        (FailureKind::Malformed, "use")
    );
    new.write(folder.path());
    assert!(files.current().is_ok());
}

#[test]
fn an_error_names_the_file_that_is_invalid() {
    let folder = tempfile::tempdir().unwrap();
    let error = |certificate: &str, key: &str| {
        std::fs::write(folder.path().join("cluster.crt"), certificate).unwrap();
        std::fs::write(folder.path().join("cluster.key"), key).unwrap();
        let failure = IdentityFiles::new(folder.path()).current().unwrap_err();
        (
            failure.kind,
            failure.what.rsplit('/').next().unwrap().to_owned(),
        )
    };
    let pair = ClusterCertificate::new("host1");
    let without_name =
        ClusterCertificate::with_params(KeyPair::generate().unwrap(), "x", |params| {
            params.subject_alt_names.clear()
        });
    let (pem, key) = (pair.certificate.pem(), pair.key.serialize_pem());
    assert_eq!(
        error("", &key),
        (FailureKind::Malformed, "cluster.crt".into())
    );
    assert_eq!(
        error(&without_name.certificate.pem(), &key),
        (FailureKind::Unsupported, "cluster.crt".into())
    );
    assert_eq!(
        error(&pem, ""),
        (FailureKind::Malformed, "cluster.key".into())
    );
    assert_eq!(
        error(&pem, &"x".repeat(70_000)),
        (FailureKind::Oversized, "cluster.key".into())
    );
}

#[test]
fn debug_output_and_errors_never_contain_the_key() {
    let folder = tempfile::tempdir().unwrap();
    let pair = ClusterCertificate::new("host1");
    pair.write(folder.path());
    let mut files = IdentityFiles::new(folder.path());
    let shown = format!("{:?} {files:?}", files.current().unwrap());
    let key = pair.key.serialize_pem();
    let line = key.lines().nth(1).unwrap();
    // The error for a damaged key must not repeat a line of it.
    std::fs::write(
        folder.path().join("cluster.key"),
        key.replace("-----BEGIN", "----BEGIN"),
    )
    .unwrap();
    let failure = files.current().unwrap_err();
    let shown = format!(
        "{shown} {failure:?} {}",
        gjallarhorn_service::failure::chain(&failure)
    );
    assert!(
        !shown.contains(line) && !shown.contains(&line[..20]),
        "{shown}"
    );
}

/// `openssl req -x509` marks a certificate as an authority unless it is told otherwise.
#[test]
fn the_own_certificate_is_accepted_while_it_is_valid_even_as_an_authority() {
    use rustls::client::danger::ServerCertVerifier as _;
    let authority = |params: &mut rcgen::CertificateParams| {
        params.is_ca = rcgen::IsCa::Ca(rcgen::BasicConstraints::Unconstrained)
    };
    let [own, other] = [(); 2].map(|()| {
        ClusterCertificate::with_params(KeyPair::generate().unwrap(), "host1", authority)
    });
    let mut roots = RootCertStore::empty();
    roots.add(own.certificate.der().clone()).unwrap();
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let others = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), provider)
        .build()
        .unwrap();
    let verifier = Verifier {
        own: own.certificate.der().clone(),
        validity: (1_700_000_000, 1_800_000_000),
        others,
    };
    let accepts = |pair: &ClusterCertificate, second| {
        let now =
            rustls::pki_types::UnixTime::since_unix_epoch(std::time::Duration::from_secs(second));
        verifier
            .verify_server_cert(
                pair.certificate.der(),
                &[],
                &"host1".try_into().unwrap(),
                &[],
                now,
            )
            .is_ok()
    };
    assert_eq!(
        [1_699_999_999, 1_750_000_000, 1_800_000_001].map(|second| accepts(&own, second)),
        [false, true, false]
    );
    assert!(!accepts(&other, 1_750_000_000));
}
