//! The store with a fake server that misbehaves. `tests/stores.rs` uses real servers.

use gjallarhorn_service::failure::chain;

use super::super::fake::{Fake, response};
use super::*;

fn store(server: &Fake) -> Rest {
    let Ok(super::super::Address::Rest(address)) = format!("rest:{}/photos", server.url).parse()
    else {
        panic!("rest")
    };
    Rest::new(address, Access::default())
}

/// rclone 1.60 answers so when the cloud behind it refuses.
#[test]
fn a_404_is_no_empty_list_and_no_deleted_file_while_that_is_listed() {
    let server = Fake::start(|head| match head.split(' ').nth(1).unwrap() {
        "/photos/config" => response("200 OK", "", "x"),
        "/photos/keys/" => response("200 OK", "", r#"[{"name":"a","size":1}]"#),
        _ => response("404 Not Found", "", "Not Found\n"),
    });
    let mut store = store(&server);
    let text = chain(&store.list("snapshots", 10).unwrap_err());
    assert!(text.contains("refused: status 404: Not Found; "), "{text}");
    assert!(store.each_pack(&mut drop).is_err());
    assert_eq!(
        ["keys/a", "snapshots/a", "keys/b"].map(|name| store.get(name, 1).unwrap_err().kind),
        [
            FailureKind::Refused,
            FailureKind::Refused,
            FailureKind::Absent
        ]
    );
}

#[test]
fn an_unexpected_response_is_an_error() {
    let one = r#"[{"name":"a","size":1},{"name":"b","size":2}]"#;
    for (status, body, kind) in [
        ("200 OK", one, FailureKind::Oversized),
        ("200 OK", "[\"a\"]", FailureKind::Malformed),
        ("200 OK", "<html>", FailureKind::Malformed),
        ("302 Found", "", FailureKind::Refused),
        ("401 Unauthorized", "", FailureKind::Denied),
        ("503 Busy", "", FailureKind::Refused),
    ] {
        let server = Fake::start(move |_| response(status, "", body));
        assert_eq!(
            store(&server).list("snapshots", 1).unwrap_err().kind,
            kind,
            "{status} {body}"
        );
    }
}
