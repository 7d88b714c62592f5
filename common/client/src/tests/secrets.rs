//! No text contains a secret. [`failure`] also checks this for every failed request in the other
//! tests.

use std::fmt::Debug;
use std::sync::Mutex;

use tracing::field::Field;
use tracing::span::{Attributes, Id, Record};

use super::*;

static LINES: Mutex<String> = Mutex::new(String::new());

/// Writes into [`LINES`] what libraries give to `log` and to `tracing`, at every level.
struct Recorder;

fn record(field: &Field, value: &dyn Debug) {
    let line = format!("tracing: {field}={value:?}\n");
    LINES.lock().unwrap().push_str(&line);
}

impl log::Log for Recorder {
    fn enabled(&self, _: &log::Metadata<'_>) -> bool {
        true
    }
    fn log(&self, record: &log::Record<'_>) {
        let line = format!("log: {}\n", record.args());
        LINES.lock().unwrap().push_str(&line);
    }
    fn flush(&self) {}
}

impl tracing::Subscriber for Recorder {
    fn enabled(&self, _: &tracing::Metadata<'_>) -> bool {
        true
    }
    fn new_span(&self, span: &Attributes<'_>) -> Id {
        span.record(&mut record);
        Id::from_u64(1)
    }
    fn record(&self, _: &Id, values: &Record<'_>) {
        values.record(&mut record);
    }
    fn event(&self, event: &tracing::Event<'_>) {
        event.record(&mut record);
    }
    fn record_follows_from(&self, _: &Id, _: &Id) {}
    fn enter(&self, _: &Id) {}
    fn exit(&self, _: &Id) {}
}

#[tokio::test]
async fn no_library_logs_a_secret() {
    log::set_logger(&Recorder).unwrap();
    log::set_max_level(log::LevelFilter::Trace);
    tracing::subscriber::set_global_default(Recorder).unwrap();

    let authority = Authority::new();
    let server = trust::tls_peer(authority.acceptor(proxy::OUTSIDE, |_| ())).await;
    let (url, _) = proxy::proxy("HTTP/1.1 200 OK\r\n\r\n", Some(server.address)).await;
    let client = client(|settings| {
        settings.extra_roots = Some(authority.pem());
        settings.proxies = proxy::proxies(&[("HTTPS_PROXY", &url)]);
    });
    let tunnelled = server.request("https", proxy::OUTSIDE);
    client.send(tunnelled).await.unwrap();
    for answer in [
        "HTTP/1.1 302 Found\r\nlocation: /planted-token-8391\r\ncontent-length: 0\r\n\r\n",
        "planted-token-8391\r\n\r\n",
    ] {
        drop(client.send(Peer::plain(answer).await.plain_request()).await);
    }

    let lines = LINES.lock().unwrap().clone();
    assert!(
        lines.contains("log: ") && lines.contains("tracing: "),
        "{lines}"
    );
    for secret in [TOKEN, "p@ss", "p%40ss", "bWU6"] {
        assert!(!lines.contains(secret), "{lines}");
    }
}

#[test]
fn the_error_of_an_invalid_request_does_not_contain_its_parts() {
    let check = |outcome: Result<Request, Error>| {
        let error = outcome.unwrap_err();
        let shown = format!("{error} {error:?}");
        assert!(!shown.contains(TOKEN), "{shown}");
        assert_eq!(
            (error.kind, error.delivery()),
            (ErrorKind::Unusable, Delivery::NotSent)
        );
    };
    check(Request::new(
        Method::GET,
        &format!("https://peer/{TOKEN} with space"),
    ));
    check(Request::new(Method::GET, &format!("/{TOKEN}")));
    check(Request::new(Method::GET, &format!("file:///{TOKEN}")));
    check(Request::new(Method::GET, &format!("https://{TOKEN}@peer/")));
    let request = Request::new(Method::GET, "https://peer/").unwrap();
    check(
        request
            .clone()
            .header("authorization", &format!("{TOKEN}\n")),
    );
    check(request.header(&format!("{TOKEN}\n"), "x"));
}

#[tokio::test]
async fn debug_shows_only_method_host_status_and_length() {
    let peer = Peer::plain(
        "HTTP/1.1 200 OK\r\ncontent-length: 18\r\nx: planted-token-8391\r\n\r\nplanted-token-8391",
    )
    .await;
    let request = peer.plain_request();
    assert_eq!(
        format!("{request:?}"),
        r#"Request { method: POST, host: "127.0.0.1", .. }"#
    );
    let response = client(|_| ()).send(request).await.unwrap();
    assert_eq!(response.body, TOKEN);
    assert_eq!(
        format!("{response:?}"),
        "Response { status: 200, bytes: 18, .. }"
    );
}
