//! Responses of an S3 server.

#![no_main]

use std::fmt::Write as _;

use gjallarhorn_role_backup::for_tests::stores::{Page, error_response, page};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Ok(text) = std::str::from_utf8(bytes) else {
        return;
    };
    let code = error_response(text).code;
    assert!(
        code.len() <= 64 && !code.contains(char::is_whitespace),
        "it is shown in error messages"
    );
    if let Ok(known) = page(text) {
        assert_eq!(
            page(&written(&known)),
            Ok(known),
            "a page must be the same after it is written and parsed again"
        );
    }
});

fn written(page: &Page) -> String {
    let mut xml = "<ListBucketResult>".to_owned();
    for object in &page.objects {
        let modified = object
            .modified
            .map(|time| time.to_string())
            .unwrap_or_default();
        let (key, size) = (escaped(&object.name), object.size);
        let _ = write!(
            xml,
            "<Contents><Key>{key}</Key><Size>{size}</Size><LastModified>{modified}</LastModified></Contents>"
        );
    }
    if let Some(next) = &page.next {
        let next = escaped(next);
        let _ = write!(
            xml,
            "<IsTruncated>true</IsTruncated><NextContinuationToken>{next}</NextContinuationToken>"
        );
    }
    xml + "</ListBucketResult>"
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
}
