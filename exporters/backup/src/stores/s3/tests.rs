//! The store with a fake server that misbehaves. `tests/stores.rs` uses real servers.

use std::fs;

use gjallarhorn_service::failure::chain;
use gjallarhorn_service::secret::SecretFile;

use super::super::fake::{Fake, response};
use super::*;

const SECRET: &str = "planted-secret-8391";

fn page(keys: &[&str], next: Option<&str>) -> String {
    let object = |key: &&str| {
        format!(
            "<Contents><Key>{key}</Key><Size>3</Size><LastModified>2026-12-18T02:00:00Z</LastModified></Contents>"
        )
    };
    let objects: String = keys.iter().map(object).collect();
    let next = next.map_or_else(String::new, |token| {
        format!(
            "<IsTruncated>true</IsTruncated><NextContinuationToken>{token}</NextContinuationToken>"
        )
    });
    response(
        "200 OK",
        "",
        &format!("<ListBucketResult>{objects}{next}</ListBucketResult>"),
    )
}

fn store(server: &Fake) -> S3 {
    S3::new(
        format!("s3:{}/backups/odin", server.url).parse().unwrap(),
        Access::default(),
    )
}

#[test]
fn all_pages_are_read_over_one_connection() {
    let server = Fake::start(|head| match head.contains("continuation-token=a%2Fb%3D") {
        false => page(&["odin/locks/", "odin/locks/one"], Some("a/b=")),
        true => page(&["odin/locks/two"], None),
    });
    let mut store = store(&server);
    assert_eq!(
        store.list("locks", 2).unwrap_err().kind,
        FailureKind::Oversized
    );
    let names: Vec<_> = store
        .list("locks", 3)
        .unwrap()
        .into_iter()
        .map(|entry| (entry.name, entry.size))
        .collect();
    assert_eq!(names, [("one".to_owned(), 3), ("two".to_owned(), 3)]);
    let first = "/backups/?delimiter=%2F&list-type=2&prefix=odin%2Flocks%2F";
    assert_eq!(
        server.targets()[2..],
        [first, &first.replace("?", "?continuation-token=a%2Fb%3D&")]
    );
    assert_eq!(server.connections(), 1);
}

#[test]
fn snapshots_and_locks_are_in_one_list_that_ends_behind_them() {
    let server = Fake::start(|_| {
        page(
            &[
                "locks/one",
                "media/two",
                "snapshots/",
                "snapshots/three",
                "tank/4",
            ],
            Some("more"),
        )
    });
    let mut store = S3::new(
        format!("s3:{}/backups", server.url).parse().unwrap(),
        Access::default(),
    );
    let (snapshots, locks) = store.snapshots_and_locks(10).unwrap();
    let names = [snapshots, locks.unwrap()].map(|entries| {
        entries
            .into_iter()
            .map(|entry| entry.name)
            .collect::<Vec<_>>()
    });
    assert_eq!(names, [["three"], ["one"]]);
    assert_eq!(
        server.targets(),
        ["/backups/?list-type=2&start-after=locks%2F"]
    );
}

#[test]
fn requests_are_signed_for_the_region_in_the_credentials() {
    let (server, folder) = (
        Fake::start(|_| page(&[], None)),
        tempfile::tempdir().unwrap(),
    );
    let file = folder.path().join("credentials");
    fs::write(
        &file,
        "AWS_ACCESS_KEY_ID=odin\nAWS_SECRET_ACCESS_KEY=word\nAWS_DEFAULT_REGION=garage\n",
    )
    .unwrap();
    let access = Access {
        credentials_file: Some(SecretFile::new(file.display().to_string())),
        ..Access::default()
    };
    S3::new(
        format!("s3:{}/backups", server.url).parse().unwrap(),
        access,
    )
    .list("locks", 1)
    .unwrap();
    assert!(
        server.heads()[0].contains("/garage/s3/aws4_request"),
        "{:?}",
        server.heads()
    );
}

#[test]
fn an_endless_list_is_an_error() {
    for (keys, limit, requests) in [(&["odin/x"][..], 10, 11), (&[], 10, MOST_PAGES)] {
        let server = Fake::start(move |_| page(keys, Some("more")));
        assert_eq!(
            store(&server).list("keys", limit).unwrap_err().kind,
            FailureKind::Oversized
        );
        assert_eq!(server.targets().len(), requests);
    }
}

#[test]
fn a_slow_list_ends_before_its_source_counts_as_blocked() {
    let server = Fake::start(|_| page(&["odin/one"], Some("more")));
    let mut store = store(&server);
    store.list_time = Duration::ZERO;

    let failure = store.each_object("", &mut drop).unwrap_err();
    assert_eq!(failure.kind, FailureKind::Oversized);
    assert_eq!(server.targets().len(), 1);
}

#[test]
fn an_error_response_is_explained() {
    let error =
        |code: &str| format!("<Error><Code>{code}</Code><Message>Its\n words.</Message></Error>");
    let denied = "needs `s3:ListBucket` on `backups` and `s3:GetObject` on `backups/odin/*`";
    let cases = [
        (
            "403 Forbidden",
            "",
            error("AccessDenied"),
            FailureKind::Denied,
            denied,
        ),
        (
            "403 Forbidden",
            "",
            String::new(),
            FailureKind::Denied,
            denied,
        ),
        (
            "403 Forbidden",
            "",
            error("InvalidAccessKeyId"),
            FailureKind::Denied,
            "does not know the access key",
        ),
        (
            "403 Forbidden",
            "",
            error("SignatureDoesNotMatch"),
            FailureKind::Denied,
            "`AWS_SECRET_ACCESS_KEY=…`",
        ),
        (
            "403 Forbidden",
            "",
            error("RequestTimeTooSkewed"),
            FailureKind::Refused,
            "see `timedatectl` on both",
        ),
        (
            "404 Not Found",
            "",
            error("NoSuchBucket"),
            FailureKind::Refused,
            "status 404 NoSuchBucket: Its words; there is no bucket `backups`",
        ),
        (
            "404 Not Found",
            "",
            error("NoSuchKey"),
            FailureKind::Refused,
            "status 404",
        ),
        (
            "400 Bad Request",
            "",
            "<Error><Code>AuthorizationHeaderMalformed</Code><Region>garage</Region></Error>"
                .into(),
            FailureKind::Refused,
            "add `region: garage`",
        ),
        (
            "301 Moved",
            "x-amz-bucket-region: eu-1\r\n",
            error("PermanentRedirect"),
            FailureKind::Refused,
            "add `region: eu-1`",
        ),
        (
            "308 Permanent Redirect",
            "location: http://127.0.0.1:1/\r\n",
            String::new(),
            FailureKind::Refused,
            "configure that address",
        ),
        (
            "503 Slow Down",
            "",
            error("SlowDown"),
            FailureKind::Refused,
            "status 503 SlowDown",
        ),
        (
            "200 OK",
            "",
            "<html>Log in</html>".into(),
            FailureKind::Malformed,
            "is this the address of an S3 server?",
        ),
    ];
    for (status, headers, body, kind, advice) in cases {
        let server = Fake::start(move |_| response(status, headers, &body));
        let failure = store(&server).list("snapshots", 10).unwrap_err();
        let text = chain(&failure);
        assert!(
            failure.kind == kind && text.contains(advice),
            "{status}: {text}"
        );
        assert!(
            text.starts_with(&format!("list s3:{}/backups/odin/snapshots/: ", server.url)),
            "{text}"
        );
        assert_eq!(server.targets().len(), 1, "{text}");
    }
}

#[test]
fn the_words_of_a_server_come_first_and_only_its_own_404_means_deleted() {
    let error =
        |code, words| format!("<Error><Code>{code}</Code><Message>{words}</Message></Error>");
    for (status, body, expected) in [
        (
            "403 No",
            error("InvalidObjectState", "Archived"),
            "denied: status 403 InvalidObjectState: Archived\n",
        ),
        (
            "403 No",
            error("AccessDenied", "Cap exceeded."),
            "denied: status 403 AccessDenied: Cap exceeded; if a",
        ),
        (
            "404 No",
            error("NoSuchKey", ""),
            "absent: status 404 NoSuchKey\n",
        ),
        (
            "404 No",
            "404 page not found".to_owned(),
            "refused: status 404\n",
        ),
    ] {
        let server = Fake::start(move |_| response(status, "", &body));
        let text = chain(&store(&server).get("config", 1).unwrap_err()) + "\n";
        assert!(text.contains(expected), "{text}");
    }
}

#[test]
fn a_truncated_or_oversized_response_is_an_error() {
    for (response, kind) in [
        (
            "HTTP/1.1 200 OK\r\nconnection: close\r\ncontent-length: 100\r\n\r\n<ListBucketResult>",
            FailureKind::Refused,
        ),
        (
            "HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n<ListBucketResult><Contents>",
            FailureKind::Malformed,
        ),
        (
            "HTTP/1.1 200 OK\r\ncontent-length: 100000000000\r\n\r\n<",
            FailureKind::Oversized,
        ),
    ] {
        let server = Fake::start(|_| response.to_owned());
        assert_eq!(
            store(&server).list("snapshots", 10).unwrap_err().kind,
            kind,
            "{response}"
        );
    }
    let server = Fake::start(|_| response("200 OK", "", "1234"));
    assert_eq!(
        store(&server).get("config", 3).unwrap_err().kind,
        FailureKind::Oversized
    );
    assert_eq!(store(&server).get("config", 4).unwrap(), b"1234");
}

#[test]
fn an_unreachable_server_has_not_deleted_anything() {
    for server in ["http://nowhere.invalid", "http://127.0.0.1:1"] {
        let mut store = S3::new(
            format!("s3:{server}/backups").parse().unwrap(),
            Access::default(),
        );
        assert_eq!(
            store.get("keys/one", 1).unwrap_err().kind,
            FailureKind::Refused,
            "{server}"
        );
    }
}

#[test]
fn new_credentials_are_used_at_once_and_never_shown() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("minio");
    let server = Fake::start(|head| {
        let id = head
            .split(['=', '/'])
            .find(|id| ["first", "second"].contains(id));
        let words = format!("No such key: {}, {SECRET}", id.unwrap());
        response(
            "403 No",
            "",
            &format!("<Error><Message>{words}</Message></Error>"),
        )
    });
    let address = format!("s3:{}/backups", server.url).parse().unwrap();
    let credentials_file = Some(SecretFile::new(file.display().to_string()));
    let mut store = S3::new(
        address,
        Access {
            credentials_file,
            ..Access::default()
        },
    );
    // Not `absent`: that would mean a deleted backup.
    assert_eq!(
        store.get("keys/one", 1).unwrap_err().kind,
        FailureKind::Denied
    );
    for id in ["first", "second"] {
        fs::write(
            &file,
            format!("AWS_ACCESS_KEY_ID={id}\nAWS_SECRET_ACCESS_KEY={SECRET}\n"),
        )
        .unwrap();
        let shown = format!("{} {store:?}", chain(&store.list("keys", 1).unwrap_err()));
        assert!(!shown.contains(SECRET) && !shown.contains(id), "{shown}");
    }
    let heads = server.heads();
    let signed = ["first", "second"].map(|id| {
        heads
            .iter()
            .filter(|head| head.contains(&format!("Credential={id}/")))
            .count()
    });
    assert_eq!(signed, [1, 1], "{heads:?}");
}
