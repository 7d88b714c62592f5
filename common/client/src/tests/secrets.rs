//! No text contains a secret. [`failure`] also checks this for every failed request in the other
//! tests.

use super::*;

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
