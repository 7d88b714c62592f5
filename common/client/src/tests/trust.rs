//! Which servers the client trusts.

use reqwest::dns::Resolve as _;

use super::*;
use crate::route::Allowed;

const OK: &str = "HTTP/1.1 204 No Content\r\n\r\n";

/// A TLS server that answers every request.
pub(super) async fn tls_peer(acceptor: TlsAcceptor) -> Peer {
    Peer::start(move |_, stream| {
        let acceptor = acceptor.clone();
        async move {
            if let Ok(mut stream) = acceptor.accept(stream).await {
                answer_all(&mut stream, OK).await;
            }
        }
    })
    .await
}

fn trusting(authority: &Authority) -> Client {
    let pem = authority.pem();
    client(|settings| settings.extra_roots = Some(pem))
}

#[tokio::test]
async fn a_valid_certificate_is_accepted_and_the_connection_is_kept() {
    let authority = Authority::new();
    let peer = tls_peer(authority.acceptor("localhost", |_| ())).await;
    let client = trusting(&authority);
    for _ in 0..3 {
        assert_eq!(
            client
                .send(peer.request("https", "localhost"))
                .await
                .unwrap()
                .status,
            204
        );
    }
    assert_eq!(peer.connections(), 1);
}

#[tokio::test]
async fn a_certificate_for_an_ip_address_is_accepted() {
    let authority = Authority::new();
    let peer = tls_peer(authority.acceptor("127.0.0.1", |_| ())).await;
    assert_eq!(
        trusting(&authority)
            .send(peer.request("https", "127.0.0.1"))
            .await
            .unwrap()
            .status,
        204
    );
}

#[tokio::test]
async fn a_server_on_this_machine_is_known_by_its_certificate() {
    let own = rcgen::generate_simple_self_signed(vec!["odin.example".to_owned()]).unwrap();
    let key = PrivateKeyDer::from(PrivatePkcs8KeyDer::from(own.signing_key.serialize_der()));
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let config = ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .unwrap();
    let config = config
        .with_no_client_auth()
        .with_single_cert(vec![own.cert.der().clone()], key)
        .unwrap();
    let peer = tls_peer(TlsAcceptor::from(Arc::new(config))).await;
    let only = |pem: String| client(|settings| settings.only_certificate = Some(pem.into_bytes()));
    assert_eq!(
        only(own.cert.pem())
            .send(peer.request("https", "127.0.0.1"))
            .await
            .unwrap()
            .status,
        204
    );

    let other = rcgen::generate_simple_self_signed(vec!["odin.example".to_owned()]).unwrap();
    let error = failure(&only(other.cert.pem()), peer.request("https", "127.0.0.1")).await;
    assert_eq!(
        (error.kind, error.delivery()),
        (ErrorKind::Tls, Delivery::NotSent),
        "{error}"
    );
}

#[tokio::test]
async fn wrong_name_expired_and_untrusted_are_refused_before_anything_is_sent() {
    let authority = Authority::new();
    let expired = |params: &mut CertificateParams| {
        params.not_before = rcgen::date_time_ymd(2020, 1, 1);
        params.not_after = rcgen::date_time_ymd(2021, 1, 1);
    };
    for (acceptor, client, reason) in [
        (
            authority.acceptor("elsewhere.example", |_| ()),
            trusting(&authority),
            "not valid for name",
        ),
        (
            authority.acceptor("localhost", expired),
            trusting(&authority),
            "expired",
        ),
        (
            authority.acceptor("localhost", |_| ()),
            client(|_| ()),
            "UnknownIssuer",
        ),
        // Another authority with the same name.
        (
            authority.acceptor("localhost", |_| ()),
            trusting(&Authority::new()),
            "BadSignature",
        ),
    ] {
        let peer = tls_peer(acceptor).await;
        let error = failure(&client, peer.request("https", "localhost")).await;
        assert_eq!(
            (error.kind, error.delivery()),
            (ErrorKind::Tls, Delivery::NotSent),
            "{error}"
        );
        assert!(error.to_string().contains(reason), "{error}");
        assert_eq!(
            error.is_certificate_expired(),
            reason.contains("expired"),
            "{error}"
        );
    }
}

#[tokio::test]
async fn a_server_without_tls_or_without_an_answer_gets_no_request() {
    let plain = Peer::start(|_, mut stream| async move {
        let _ = stream.write_all(b"HTTP/1.1 400 Bad Request\r\n\r\n").await;
    })
    .await;
    let error = failure(&client(|_| ()), plain.request("https", "localhost")).await;
    assert_eq!(error.delivery(), Delivery::NotSent, "{error}");

    let silent =
        Peer::start(|_, mut stream| async move { drop(read_request(&mut stream).await) }).await;
    let quick = client(|settings| settings.deadline = Duration::from_millis(100));
    let error = failure(&quick, silent.request("https", "localhost")).await;
    assert_eq!(
        (error.kind, error.delivery()),
        (ErrorKind::Timeout, Delivery::NotSent)
    );
}

#[tokio::test]
async fn http_is_only_allowed_to_this_machine() {
    let peer = Peer::plain(OK).await;
    let error = failure(
        &client(|settings| settings.plain_loopback = false),
        peer.plain_request(),
    )
    .await;
    assert_eq!(
        (error.kind, error.delivery()),
        (ErrorKind::Unusable, Delivery::NotSent)
    );
    for elsewhere in ["192.0.2.1", "[2001:db8::1]"] {
        let error = failure(&client(|_| ()), peer.request("http", elsewhere)).await;
        assert_eq!(
            (error.kind, error.delivery()),
            (ErrorKind::Unusable, Delivery::NotSent),
            "{error}"
        );
    }
    assert_eq!(peer.connections(), 0);
    assert_eq!(
        client(|_| ())
            .send(peer.request("http", "localhost"))
            .await
            .unwrap()
            .status,
        204
    );
}

#[test]
fn http_can_be_allowed_in_the_local_network_or_everywhere() {
    let allowed = |plain_local, plain_anywhere| {
        let settings = Settings {
            plain_loopback: true,
            plain_local,
            plain_anywhere,
            ..Settings::default()
        };
        let request = Request::new(Method::GET, "http://peer/").unwrap();
        let allowed = Allowed::of(&request.peer, &settings).unwrap();
        [
            "127.0.0.1:80",
            "192.168.1.5:80",
            "[fd00::5]:80",
            "192.0.2.1:80",
        ]
        .map(|address| allowed.check(&[address.parse().unwrap()]).is_ok())
    };
    assert_eq!(allowed(false, false), [true, false, false, false]);
    assert_eq!(allowed(true, false), [true, true, true, false]);
    assert_eq!(allowed(false, true), [true; 4]);
}

/// The system's resolver reads this name as 192.0.2.1, without the DNS. For reqwest it is an
/// address, which skips our resolver. Nothing is connected.
#[tokio::test]
async fn http_is_refused_for_a_name_or_a_number_that_leads_elsewhere() {
    const ELSEWHERE: &str = "3221225985";
    let found = Allowed::Local.resolve(ELSEWHERE.parse().unwrap()).await;
    let error = found.err().unwrap().to_string();
    assert!(error.contains("only allowed in the local"), "{error}");

    let request = Request::new(Method::GET, &format!("http://{ELSEWHERE}/")).unwrap();
    let settings = Settings {
        plain_local: true,
        ..Settings::default()
    };
    let tls = Tls::new(None).unwrap();
    let route = crate::route::Route::new(&request, &settings, &tls, |builder| builder).await;
    assert_eq!(
        route.err().map(|error| error.kind),
        Some(ErrorKind::Unusable)
    );
}

#[tokio::test]
async fn the_name_of_the_settings_replaces_that_of_the_url() {
    let authority = Authority::new();
    let client = client(|settings| {
        settings.extra_roots = Some(authority.pem());
        settings.server_name = Some("kubernetes".to_owned());
    });
    for (name, is_accepted) in [("kubernetes", true), ("127.0.0.1", false)] {
        let peer = tls_peer(authority.acceptor(name, |_| ())).await;
        let outcome = client.send(peer.request("https", "127.0.0.1")).await;
        assert_eq!(outcome.is_ok(), is_accepted, "{name}: {outcome:?}");
    }
}

#[tokio::test]
async fn reaching_a_server_checks_its_certificate_and_sends_nothing() {
    let authority = Authority::new();
    let acceptor = authority.acceptor("localhost", |_| ());
    let (seen, mut requests) = tokio::sync::mpsc::unbounded_channel();
    let peer = Peer::start(move |_, stream| {
        let (acceptor, seen) = (acceptor.clone(), seen.clone());
        async move {
            if let Ok(mut stream) = acceptor.accept(stream).await {
                seen.send(read_request(&mut stream).await).unwrap();
            }
        }
    })
    .await;
    let request = peer.request("https", "localhost");
    trusting(&authority).reach(&request).await.unwrap();
    assert_eq!(requests.recv().await, Some(None));
    let error = client(|_| ()).reach(&request).await.unwrap_err();
    assert_eq!(error.kind, ErrorKind::Tls, "{error}");
}

/// A server whose certificate is its own authority, as `openssl req -x509` makes it, and a client
/// that trusts it.
async fn self_signed(names: &[&str], until: i32) -> (Peer, Client) {
    let mut params =
        CertificateParams::new(names.iter().map(ToString::to_string).collect::<Vec<_>>()).unwrap();
    params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    params.not_after = rcgen::date_time_ymd(until, 1, 1);
    let key = KeyPair::generate().unwrap();
    let certificate = params.self_signed(&key).unwrap();
    let key = PrivateKeyDer::from(PrivatePkcs8KeyDer::from(key.serialize_der()));
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let config = ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .unwrap();
    let config = config
        .with_no_client_auth()
        .with_single_cert(vec![certificate.der().clone()], key)
        .unwrap();
    let client = client(|settings| settings.extra_roots = Some(certificate.pem().into_bytes()));
    (tls_peer(TlsAcceptor::from(Arc::new(config))).await, client)
}

#[tokio::test]
async fn a_self_signed_certificate_is_accepted_if_it_is_listed_valid_and_not_for_another_name() {
    for names in [&["localhost"][..], &[]] {
        let (peer, client) = self_signed(names, 3000).await;
        assert_eq!(
            client
                .send(peer.request("https", "localhost"))
                .await
                .unwrap()
                .status,
            204
        );
        let (_, stranger) = self_signed(names, 3000).await;
        let error = failure(&stranger, peer.request("https", "localhost")).await;
        assert!(
            error
                .to_string()
                .contains("a self-signed certificate that is not trusted"),
            "{error}"
        );
    }
    for (name, until, reason) in [
        ("elsewhere.example", 3000, "not valid for name"),
        ("localhost", 2021, "expired"),
    ] {
        let (peer, client) = self_signed(&[name], until).await;
        let error = failure(&client, peer.request("https", "localhost")).await;
        assert!(error.to_string().contains(reason), "{error}");
    }
}

#[tokio::test]
async fn a_certificate_without_a_name_is_refused_if_only_its_authority_is_listed() {
    let authority = Authority::new();
    let peer =
        tls_peer(authority.acceptor("localhost", |params| params.subject_alt_names.clear())).await;
    let error = failure(&trusting(&authority), peer.request("https", "localhost")).await;
    assert!(error.to_string().contains("not valid for name"), "{error}");
}

#[test]
fn invalid_root_certificates_are_reported_at_the_start() {
    let settings = |pem: &[u8]| Settings {
        extra_roots: Some(pem.to_vec()),
        ..Settings::default()
    };
    let message = |pem: &[u8]| Client::new(settings(pem)).unwrap_err().to_string();
    assert_eq!(
        message(b""),
        "unusable: the additional root certificates are empty"
    );
    let broken = b"-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
    assert!(
        message(broken).starts_with("unusable: invalid additional root certificate: "),
        "{}",
        message(broken)
    );
}
