//! Limits for clients, and that a client beyond them does not affect others.

use nix::sys::resource::{Resource, getrlimit, setrlimit};

use super::*;

#[tokio::test]
async fn the_guard_is_called_before_the_body_is_read() {
    let server = start(Limits::default());
    // The body is announced and never sent.
    let mut stream = TcpStream::connect(server.address).await.unwrap();
    stream
        .write_all(post("content-length: 500\r\n", "").as_bytes())
        .await
        .unwrap();
    assert!(to_end(&mut stream).await.starts_with("HTTP/1.1 401"));
    assert_eq!(server.reached(), 0);
}

#[tokio::test]
async fn a_large_body_is_refused_with_and_without_content_length() {
    let server = start(Limits::default());
    let body = "x".repeat(200_000);
    let answer = server
        .exchange(&post(
            &format!("{GOOD}content-length: {}\r\n", body.len()),
            &body,
        ))
        .await;
    assert!(
        answer.starts_with("HTTP/1.1 413") && answer.ends_with("larger than 1000 bytes\n"),
        "{answer}"
    );
    let chunked = post(&format!("{GOOD}transfer-encoding: chunked\r\n"), "");
    let chunk = format!("{chunked}3e9\r\n{}\r\n0\r\n\r\n", &body[..1001]);
    assert!(server.exchange(&chunk).await.starts_with("HTTP/1.1 413"));
    assert_eq!(server.reached(), 0);
}

#[tokio::test]
async fn large_and_many_headers_are_answered_431() {
    let server = start(Limits::default());
    let large = get("/").replace(
        "host: x",
        &format!("host: x\r\ncookie: {}", "x".repeat(16 * 1024)),
    );
    assert!(server.exchange(&large).await.starts_with("HTTP/1.1 431"));
    let many = get("/").replace("host: x", "a: b\r\n".repeat(200).trim_end());
    assert!(server.exchange(&many).await.starts_with("HTTP/1.1 431"));
}

#[tokio::test]
async fn garbage_is_answered_400_also_behind_a_good_request() {
    let server = start(Limits::default());
    assert!(
        server
            .exchange("\x16\x03\x01\x02 TLS?\r\n\r\n")
            .await
            .starts_with("HTTP/1.1 400")
    );
    let both = server
        .exchange("GET /-/healthy HTTP/1.1\r\nhost: x\r\n\r\n\0\0garbage\r\n\r\n")
        .await;
    assert!(
        both.starts_with("HTTP/1.1 200") && both.contains("HTTP/1.1 400"),
        "{both}"
    );
    let smuggled = post(
        &format!("{GOOD}content-length: 2\r\ntransfer-encoding: chunked\r\n"),
        "0\r\n\r\n",
    );
    server.exchange(&smuggled).await;
    assert!(
        server
            .exchange(&get("/-/healthy"))
            .await
            .starts_with("HTTP/1.1 200")
    );
}

#[tokio::test]
async fn pipelined_requests_are_answered_in_order() {
    let server = start(Limits::default());
    let two = format!(
        "GET /-/healthy HTTP/1.1\r\nhost: x\r\n\r\n{}",
        get("/-/ready")
    );
    let answers = server.exchange(&two).await;
    let (healthy, ready) = (
        answers.find("healthy\n").unwrap(),
        answers.find("\r\n\r\nready\n").unwrap(),
    );
    assert!(healthy < ready);
}

#[tokio::test]
async fn a_thousand_connections_without_a_request_do_not_delay_a_new_client() {
    // The default limit of Debian is 1,024 descriptors.
    let (_, most) = getrlimit(Resource::RLIMIT_NOFILE).unwrap();
    setrlimit(Resource::RLIMIT_NOFILE, most, most).unwrap();
    let hour = Duration::from_secs(3600);
    let server = start(Limits {
        connections: 64,
        header: hour,
        idle: hour,
        ..Limits::default()
    });
    let answered = async {
        let mut held = Vec::new();
        for number in 0..1000 {
            let mut stream = TcpStream::connect(server.address).await.unwrap();
            // Every other one sends half a request line.
            let half = if number % 2 == 0 { "" } else { "POST /i" };
            stream.write_all(half.as_bytes()).await.unwrap();
            held.push(stream);
        }
        let webhook = post(&format!("{GOOD}content-length: 5\r\n"), "hello");
        (server.exchange(&webhook).await, held)
    };
    // This times out only if the new client has to wait until the others time out after an hour.
    let (answer, held) = tokio::time::timeout(Duration::from_secs(60), answered)
        .await
        .expect("an answer");
    assert!(answer.starts_with("HTTP/1.1 200"), "{answer}");
    drop(held);
}

#[tokio::test]
async fn a_connection_that_is_being_served_is_not_closed() {
    let server = start(Limits {
        connections: 2,
        ..Limits::default()
    });
    let mut served = TcpStream::connect(server.address).await.unwrap();
    served
        .write_all(post(&format!("{GOOD}content-length: 5\r\n"), "he").as_bytes())
        .await
        .unwrap();
    // The second connection sends nothing, so it is closed for the next one.
    let mut held = Vec::new();
    for _ in 0..10 {
        assert!(
            server
                .exchange(&get("/-/healthy"))
                .await
                .starts_with("HTTP/1.1 200")
        );
        held.push(TcpStream::connect(server.address).await.unwrap());
    }
    served.write_all(b"llo").await.unwrap();
    assert!(to_end(&mut served).await.ends_with("hello"));
}

#[tokio::test]
async fn connections_are_not_kept_when_there_are_many() {
    let server = start(Limits {
        connections: 4,
        ..Limits::default()
    });
    let mut kept = Vec::new();
    for number in 0..4 {
        let mut stream = TcpStream::connect(server.address).await.unwrap();
        stream
            .write_all(b"GET /-/healthy HTTP/1.1\r\nhost: x\r\n\r\n")
            .await
            .unwrap();
        let mut bytes = vec![0; 1024];
        let read = stream.read(&mut bytes).await.unwrap();
        let answer = String::from_utf8_lossy(&bytes[..read]).into_owned();
        let closed = answer.contains("connection: close");
        assert!(
            if number == 0 {
                !closed
            } else {
                number < 3 || closed
            },
            "{number}: {answer}"
        );
        kept.push(stream);
    }
}

#[tokio::test]
async fn shutdown_waits_for_a_running_request_and_frees_the_port() {
    let server = start(Limits::default());
    let mut running = TcpStream::connect(server.address).await.unwrap();
    running
        .write_all(post(&format!("{GOOD}content-length: 5\r\n"), "he").as_bytes())
        .await
        .unwrap();
    let mut idle = TcpStream::connect(server.address).await.unwrap();
    idle.write_all(b"GET /-/healthy HTTP/1.1\r\nhost: x\r\n\r\n")
        .await
        .unwrap();
    let mut byte = [0];
    idle.read_exact(&mut byte).await.unwrap();
    server.end.send(()).unwrap();
    // The idle connection is closed at once.
    to_end(&mut idle).await;
    running.write_all(b"llo").await.unwrap();
    assert!(to_end(&mut running).await.ends_with("hello"));
    tokio::time::timeout(TIMEOUT, server.server)
        .await
        .unwrap()
        .unwrap();
    assert!(TcpStream::connect(server.address).await.is_err());
}

#[tokio::test]
async fn shutdown_does_not_wait_for_ever() {
    let server = start(Limits {
        drain: Duration::from_millis(10),
        ..Limits::default()
    });
    let mut stuck = TcpStream::connect(server.address).await.unwrap();
    stuck
        .write_all(post(&format!("{GOOD}content-length: 5\r\n"), "he").as_bytes())
        .await
        .unwrap();
    // Until another request is answered, the first one may not have arrived.
    while server.exchange(&get("/-/healthy")).await.is_empty() {}
    server.end.send(()).unwrap();
    tokio::time::timeout(TIMEOUT, server.server)
        .await
        .unwrap()
        .unwrap();
}
