//! Which requests go through a proxy, and what the proxy sees. The addresses of RFC 5737 stand for
//! the internet; the proxy of these tests connects to loopback instead.

use std::sync::Mutex;

use super::*;

const OK: &str = "HTTP/1.1 204 No Content\r\n\r\n";
pub(super) const OUTSIDE: &str = "203.0.113.7";

pub(super) fn proxies(variables: &[(&str, &str)]) -> Proxies {
    Proxies::from_environment(&|name| {
        variables
            .iter()
            .find(|(key, _)| *key == name)
            .map(|(_, value)| (*value).into())
    })
}

/// A proxy that says `answer` to each request, and then connects to `behind`. Returns its URL and
/// the heads of the requests.
pub(super) async fn proxy(
    answer: &'static str,
    behind: Option<SocketAddr>,
) -> (String, Arc<Mutex<Vec<String>>>) {
    let heads = Arc::new(Mutex::new(Vec::new()));
    let seen = Arc::clone(&heads);
    let peer = Peer::start(move |_, mut stream| {
        let seen = Arc::clone(&seen);
        async move {
            let mut head = Vec::new();
            while !head.ends_with(b"\r\n\r\n") {
                head.push(stream.read_u8().await.unwrap());
            }
            seen.lock().unwrap().push(String::from_utf8(head).unwrap());
            stream.write_all(answer.as_bytes()).await.unwrap();
            match behind {
                Some(address) => {
                    let mut server = TcpStream::connect(address).await.unwrap();
                    drop(tokio::io::copy_bidirectional(&mut stream, &mut server).await);
                }
                None => drop(stream.read_to_end(&mut Vec::new()).await),
            }
        }
    })
    .await;
    (format!("http://me:p%40ss@{}", peer.address), heads)
}

#[tokio::test]
async fn https_goes_through_one_tunnel_and_the_proxy_sees_no_secret() {
    let authority = Authority::new();
    let server = trust::tls_peer(authority.acceptor(OUTSIDE, |_| ())).await;
    let (url, heads) = proxy(
        "HTTP/1.0 200 Connection established\r\n\r\n",
        Some(server.address),
    )
    .await;
    let client = client(|settings| {
        settings.extra_roots = Some(authority.pem());
        settings.proxies = proxies(&[("https_proxy", &url)]);
    });
    for _ in 0..2 {
        assert_eq!(
            client
                .send(server.request("https", OUTSIDE))
                .await
                .unwrap()
                .status,
            204
        );
    }
    let target = format!("{OUTSIDE}:{}", server.address.port());
    let heads = heads.lock().unwrap();
    assert_eq!(heads.len(), 1);
    assert!(
        heads[0].starts_with(&format!("CONNECT {target} HTTP/1.1\r\n"))
            && heads[0].contains("proxy-authorization: Basic bWU6cEBzcw==\r\n")
            && !heads[0].contains(TOKEN),
        "{heads:?}"
    );
}

#[tokio::test]
async fn http_is_sent_to_the_proxy_with_its_whole_url_if_it_is_allowed() {
    let (url, heads) = proxy(OK, None).await;
    let request = || Request::new(Method::GET, &format!("http://{OUTSIDE}/ping?a=b")).unwrap();
    let through = |plain_anywhere| {
        client(|settings| {
            (settings.plain_anywhere, settings.plain_local) = (plain_anywhere, true);
            settings.proxies = proxies(&[("HTTP_PROXY", &url)]);
        })
    };
    assert_eq!(
        failure(&through(false), request()).await.kind,
        ErrorKind::Unusable
    );
    assert_eq!(through(true).send(request()).await.unwrap().status, 204);
    let heads = heads.lock().unwrap();
    assert_eq!(heads.len(), 1);
    assert!(
        heads[0].starts_with("GET http://203.0.113.7/ping?a=b HTTP/1.1\r\n"),
        "{heads:?}"
    );
    assert!(
        heads[0].contains("proxy-authorization: Basic bWU6cEBzcw==\r\n"),
        "{heads:?}"
    );
}

#[tokio::test]
async fn a_proxy_that_refuses_is_named_and_nothing_was_sent() {
    let (url, _) = proxy(
        "HTTP/1.1 407 Proxy Authentication Required\r\ncontent-length: 0\r\n\r\n",
        None,
    )
    .await;
    let settings = Settings {
        proxies: proxies(&[("HTTPS_PROXY", &url)]),
        ..Settings::default()
    };
    assert!(
        !format!("{settings:?}").contains("p%40ss") && !format!("{settings:?}").contains("bWU6")
    );
    let request = Request::new(Method::GET, &format!("https://{OUTSIDE}/{TOKEN}")).unwrap();
    let error = failure(&Client::new(settings).unwrap(), request).await;
    assert_eq!(
        (error.kind, error.delivery()),
        (ErrorKind::Connect, Delivery::NotSent)
    );
    let address = url.rsplit('@').next().unwrap();
    assert_eq!(
        error.to_string(),
        format!(
            "talk to {OUTSIDE}: connect: the proxy {address}: it refuses the connection with status 407"
        )
    );
}

#[tokio::test]
async fn reaching_a_server_asks_the_proxy_for_a_tunnel() {
    let (url, heads) = proxy("HTTP/1.1 403 Forbidden\r\n\r\n", None).await;
    let client = client(|settings| settings.proxies = proxies(&[("HTTPS_PROXY", &url)]));
    let request = Request::new(Method::GET, &format!("https://{OUTSIDE}/{TOKEN}")).unwrap();
    let error = client.reach(&request).await.unwrap_err().to_string();
    assert!(error.ends_with(": it refuses the connection"), "{error}");
    assert_eq!(heads.lock().unwrap().len(), 1);
}

#[tokio::test]
async fn a_name_with_only_local_addresses_is_reached_directly() {
    let server = Peer::plain(OK).await;
    let (url, heads) = proxy(OK, None).await;
    let client = client(|settings| {
        settings.plain_anywhere = true;
        settings.proxies = proxies(&[("HTTP_PROXY", &url)]);
    });
    // No address to us, but the resolver reads it as 127.0.0.1.
    assert_eq!(
        client
            .send(server.request("http", "127.1"))
            .await
            .unwrap()
            .status,
        204
    );
    assert_eq!((server.connections(), heads.lock().unwrap().len()), (1, 0));
}

#[test]
fn only_the_internet_has_a_proxy() {
    let proxied = |proxies: &Proxies, host: &str| {
        proxies
            .of(&crate::message::Peer {
                tls: true,
                host: host.to_owned(),
                port: 443,
            })
            .is_some()
    };
    let usual = proxies(&[
        ("HTTPS_PROXY", "proxy:3128"),
        ("no_proxy", "example.org, 198.51.100.0/24"),
    ]);
    for host in [
        "discord.com",
        "milan",
        "x.milan",
        OUTSIDE,
        "2001:db8::1",
        "100.128.0.1",
        "172.32.0.1",
    ] {
        assert_eq!(proxied(&usual, host), host != "milan", "{host}");
    }
    let local = "localhost 127.0.0.1 ::1 10.1.2.3 172.16.0.1 192.168.1.2 100.64.0.1 fd00::1 ::ffff:10.0.0.1 NAS.Lan. \
                 a.home.arpa minio.velero.svc minio.velero.svc.cluster.local example.org ntfy.Example.org 198.51.100.9";
    for host in local.split_whitespace() {
        assert!(!proxied(&usual, host), "{host}");
    }
    assert!(!proxied(
        &proxies(&[("HTTPS_PROXY", "proxy:3128"), ("NO_PROXY", "*")]),
        OUTSIDE
    ));
    assert!(!proxied(&proxies(&[("HTTP_PROXY", "proxy:3128")]), OUTSIDE));
    assert!(proxied(
        &proxies(&[("HTTPS_PROXY", ""), ("https_proxy", "proxy:3128")]),
        OUTSIDE
    ));
    for url in ["socks5://proxy:1080", "https://proxy", "http://a b"] {
        let wrong = proxies(&[("HTTPS_PROXY", url)]);
        assert!(
            !proxied(&wrong, OUTSIDE) && wrong.warnings()[0].starts_with("HTTPS_PROXY is ignored"),
            "{url}"
        );
    }
}
