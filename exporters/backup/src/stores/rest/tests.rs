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

#[test]
fn a_missing_folder_is_empty_and_a_missing_repository_is_an_error() {
    for has_config in [true, false] {
        let server =
            Fake::start(
                move |head| match has_config && head.starts_with("GET /photos/config ") {
                    true => response("200 OK", "", "x"),
                    false => response("404 Not Found", "", ""),
                },
            );
        let listed = store(&server).list("locks", 10);
        assert_eq!(server.targets(), ["/photos/locks/", "/photos/config"]);
        if has_config {
            assert_eq!(listed.unwrap(), []);
        } else {
            let text = chain(&listed.unwrap_err());
            assert_eq!(
                text,
                format!("find rest:{}/photos/config: absent", server.url)
            );
        }
    }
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
