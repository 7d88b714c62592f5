//! Error messages that say what to do about an error response of an S3 server.

use gjallarhorn_client::Response;
use gjallarhorn_service::FailureKind;

use super::parse::{error_response, is_identifier};
use crate::stores::access::Credentials;
use crate::stores::address::S3Address;
use crate::stores::http::REDIRECT;
use crate::stores::words::shortened;

/// The failure kind and the message for an error response: the server's words, then ours. The codes
/// are those of the Amazon S3 API Reference ("Error responses").
pub(super) fn advice(
    response: &Response,
    address: &S3Address,
    credentials: Option<&Credentials>,
) -> (FailureKind, String) {
    let error = error_response(std::str::from_utf8(&response.body).unwrap_or_default());
    let S3Address { bucket, prefix, .. } = address;
    // Amazon sends the region of the bucket in this header with a redirect.
    let in_header = response
        .header("x-amz-bucket-region")
        .filter(|region| is_identifier(region));
    let (kind, advice) = match (error.code.as_str(), response.status) {
        ("InvalidAccessKeyId", _) => (
            FailureKind::Denied,
            "the server does not know the access key in the line `AWS_ACCESS_KEY_ID=…` of the credentials file"
                .to_owned(),
        ),
        ("SignatureDoesNotMatch", _) => {
            (FailureKind::Denied, "the line `AWS_SECRET_ACCESS_KEY=…` of the credentials file is wrong".to_owned())
        }
        ("RequestTimeTooSkewed", _) => (
            FailureKind::Refused,
            "the clocks of this machine and of the server differ by more than 15 minutes; see `timedatectl` on both"
                .to_owned(),
        ),
        // Not `absent`: that is the state of a disk in a drawer, which is no fault.
        ("NoSuchBucket", _) => (FailureKind::Refused, format!("there is no bucket `{bucket}`")),
        // Any other 404 may be that of a proxy.
        ("NoSuchKey", 404) => (FailureKind::Absent, String::new()),
        ("AuthorizationHeaderMalformed" | "PermanentRedirect", _) => {
            (FailureKind::Refused, region(error.region.as_deref().or(in_header), address))
        }
        (_, 300..=399) => (FailureKind::Refused, REDIRECT.to_owned()),
        // Backblaze has this code for a cap that is exceeded, too.
        ("AccessDenied", _) | ("", 401 | 403) => (
            FailureKind::Denied,
            format!(
                "if a permission is missing, the access key needs `s3:ListBucket` on `{bucket}` and \
                 `s3:GetObject` on `{bucket}/{prefix}*`"
            ),
        ),
        (_, 401 | 403) => (FailureKind::Denied, String::new()),
        _ => (FailureKind::Refused, String::new()),
    };

    let message = shortened(&error.message, credentials);
    let mut text = format!("status {}", response.status);
    for (before, words) in [
        (" ", &*error.code),
        (": ", message.trim_end_matches('.')),
        ("; ", &advice),
    ] {
        if !words.is_empty() {
            text.extend([before, words]);
        }
    }
    (kind, text)
}

fn region(region: Option<&str>, address: &S3Address) -> String {
    match region {
        Some(region) if address.region_of_amazon().is_some() => {
            format!(
                "the bucket is in the region {region}; write the address with `s3.{region}.amazonaws.com`"
            )
        }
        Some(region) => format!("the bucket is in the region {region}; add `region: {region}`"),
        None => "the bucket is in another region; name it with `region`".to_owned(),
    }
}
