//! The pages and status codes that clients get.

use std::io::Read as _;

use super::*;

#[tokio::test]
async fn every_program_has_its_pages() {
    let server = start(Limits::default());
    assert!(
        server
            .exchange(&get("/-/healthy"))
            .await
            .starts_with("HTTP/1.1 200 OK")
    );
    assert!(server.exchange(&get("/-/ready")).await.ends_with("ready\n"));
    let metrics = server.exchange(&get("/metrics")).await;
    assert!(
        metrics.contains("content-type: text/plain; version=0.0.4; charset=utf-8\r\n"),
        "{metrics}"
    );
    assert!(metrics.contains("content-length: 16000\r\n"));
    assert!(
        server
            .exchange(&get("/nothing"))
            .await
            .starts_with("HTTP/1.1 404")
    );
    assert!(
        server
            .exchange(&get("/metrics/x"))
            .await
            .starts_with("HTTP/1.1 404")
    );
    assert!(
        server
            .exchange(&get("/in/x"))
            .await
            .starts_with("HTTP/1.1 405")
    );
    assert!(
        server
            .exchange(&get("/inx"))
            .await
            .starts_with("HTTP/1.1 404")
    );
}

#[tokio::test]
async fn the_landing_page_is_escaped_and_runs_no_scripts() {
    let server = start(Limits::default());
    let page = server.exchange(&get("/")).await;
    assert!(
        page.contains("content-security-policy: default-src 'none'; style-src 'unsafe-inline'"),
        "{page}"
    );
    assert!(page.contains("Serves &lt;tests&gt;.") && page.contains("<a href=\"/in\"><b>/in</b>"));
    assert!(page.contains("name=\"viewport\""));
}

#[tokio::test]
async fn a_program_that_is_not_ready_gives_the_reason() {
    let listeners = Listeners::bind(&["127.0.0.1:0".into()]).unwrap();
    let mut running = start(Limits::default());
    running.address = listeners.addresses()[0];
    let site = Site::new(ABOUT).ready(Arc::new(|| Err("2 polls".into())));
    serve(site, listeners, None);
    let answer = running.exchange(&get("/-/ready")).await;
    assert!(
        answer.starts_with("HTTP/1.1 503") && answer.ends_with("not ready: 2 polls\n"),
        "{answer}"
    );
}

#[tokio::test]
async fn head_has_the_headers_and_no_body() {
    let server = start(Limits::default());
    let answer = server
        .exchange(&get("/metrics").replace("GET", "HEAD"))
        .await;
    assert!(
        answer.starts_with("HTTP/1.1 200 OK") && answer.contains("content-length: 16000\r\n"),
        "{answer}"
    );
    assert!(answer.ends_with("\r\n\r\n"));
}

#[tokio::test]
async fn a_wrong_method_gets_the_allowed_ones() {
    let server = start(Limits::default());
    let answer = server
        .exchange(&get("/metrics").replace("GET", "DELETE"))
        .await;
    assert!(
        answer.starts_with("HTTP/1.1 405") && answer.contains("allow: GET\r\n"),
        "{answer}"
    );
    assert!(
        answer.ends_with("\r\n\r\nuse GET for /metrics\n"),
        "{answer}"
    );
    let answer = server.exchange(&get("/in")).await;
    assert!(
        answer.contains("allow: POST\r\n") && answer.ends_with("\r\n\r\nuse POST for /in\n"),
        "{answer}"
    );
}

#[tokio::test]
async fn the_page_is_compressed_if_the_client_accepts_gzip() {
    let server = start(Limits::default());
    let asks = |coding: &str| {
        get("/metrics").replace(
            "\r\n\r\n",
            &format!("\r\naccept-encoding: {coding}\r\n\r\n"),
        )
    };
    let mut stream = TcpStream::connect(server.address).await.unwrap();
    stream
        .write_all(asks("deflate, gzip;q=0.5").as_bytes())
        .await
        .unwrap();
    let mut answer = Vec::new();
    stream.read_to_end(&mut answer).await.unwrap();
    let head = answer
        .windows(4)
        .position(|window| window == b"\r\n\r\n")
        .unwrap();
    assert!(String::from_utf8_lossy(&answer[..head]).contains("content-encoding: gzip"));
    let mut page = String::new();
    flate2::read::GzDecoder::new(&answer[head + 4..])
        .read_to_string(&mut page)
        .unwrap();
    assert_eq!(page, "a 1\n".repeat(4000));
    for refused in ["gzip;q=0", "br", "gzip; q=0.000"] {
        assert!(
            !server
                .exchange(&asks(refused))
                .await
                .contains("content-encoding"),
            "{refused}"
        );
    }
}

#[tokio::test]
async fn a_body_reaches_its_handler() {
    let server = start(Limits::default());
    let answer = server
        .exchange(&post(&format!("{GOOD}content-length: 5\r\n"), "hello"))
        .await;
    assert!(
        answer.starts_with("HTTP/1.1 200") && answer.ends_with("hello"),
        "{answer}"
    );
    let chunked = server
        .exchange(&post(
            &format!("{GOOD}transfer-encoding: chunked\r\n"),
            "2\r\nhi\r\n0\r\n\r\n",
        ))
        .await;
    assert!(chunked.ends_with("hi"), "{chunked}");
}

#[tokio::test]
async fn a_body_that_no_handler_wants_is_discarded_and_the_answer_arrives() {
    let server = start(Limits::default());
    let socket = tokio::net::TcpSocket::new_v4().unwrap();
    // So that the client is still sending when it is answered.
    socket.set_send_buffer_size(4096).unwrap();
    let mut stream = socket.connect(server.address).await.unwrap();
    let body = "x".repeat(1_000_000);
    let request = get("/metrics").replace(
        "\r\n\r\n",
        &format!("\r\ncontent-length: {}\r\n\r\n{body}", body.len()),
    );
    stream.write_all(request.as_bytes()).await.unwrap();
    let answer = to_end(&mut stream).await;
    assert!(
        answer.starts_with("HTTP/1.1 200") && answer.ends_with(&"a 1\n".repeat(4000)),
        "{}",
        answer.len()
    );
}

#[tokio::test]
async fn the_page_of_another_site_cannot_post() {
    let server = start(Limits::default());
    let headers = format!("{GOOD}sec-fetch-site: cross-site\r\ncontent-length: 5\r\n");
    assert!(
        server
            .exchange(&post(&headers, "hello"))
            .await
            .starts_with("HTTP/1.1 403")
    );
    assert_eq!(server.reached(), 0);
}

#[tokio::test]
async fn several_addresses_of_both_families() {
    let listeners =
        Listeners::bind(&["127.0.0.1:0".into(), "[::1]:0".into(), ":0".into()]).unwrap();
    let addresses = listeners.addresses();
    serve(Site::new(ABOUT), listeners, None);
    let everywhere = SocketAddr::from((Ipv4Addr::LOCALHOST, addresses[2].port()));
    for address in [addresses[0], addresses[1], everywhere] {
        let mut stream = TcpStream::connect(address).await.unwrap();
        stream
            .write_all(get("/-/healthy").as_bytes())
            .await
            .unwrap();
        assert!(
            to_end(&mut stream).await.starts_with("HTTP/1.1 200"),
            "{address}"
        );
    }
}

#[test]
fn an_invalid_address_and_one_in_use_are_reported() {
    let error =
        |address: &str| crate::failure::chain(&Listeners::bind(&[address.into()]).unwrap_err());
    assert_eq!(
        error("127.0.0.1"),
        "listen on 127.0.0.1: malformed: expected HOST:PORT or :PORT, such as 127.0.0.1:9134"
    );
    let listeners = Listeners::bind(&["127.0.0.1:0".into()]).unwrap();
    let taken = listeners.addresses()[0];
    let port = taken.port();
    assert_eq!(
        error(&taken.to_string()),
        format!(
            "listen on {taken}: refused: another program uses this port. `sudo ss -ltnp 'sport = :{port}'` shows which; \
             use --web.listen-address to listen on another address"
        )
    );
}
