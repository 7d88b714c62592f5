//! AWS Signature Version 4 for GET requests, in the `Authorization` header.
//!
//! After "Authenticating Requests: Using the Authorization Header" in the Amazon S3 API Reference.
//! A presigned URL would leave its signature in the access logs of proxies.

use gjallarhorn_service::secret::Secret;
use jiff::Timestamp;
use ring::digest::{SHA256, digest};
use ring::hmac::{self, HMAC_SHA256, Key};

/// SHA-256 of an empty body.
const EMPTY_BODY: &str = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

/// The credentials that a request is signed with.
pub(crate) struct Keys {
    pub(crate) id: Secret,
    pub(crate) secret: Secret,
    /// The session token of temporary credentials.
    pub(crate) token: Option<Secret>,
}

/// The parts of a request that are signed. Path and query are percent-encoded, the query is sorted
/// by name.
#[derive(Clone, Copy)]
pub(crate) struct GetRequest<'a> {
    /// As in the header `Host`.
    pub(crate) host: &'a str,
    pub(crate) path: &'a str,
    pub(crate) query: &'a str,
    pub(crate) region: &'a str,
}

/// The headers that authenticate the request. They are valid for 15 minutes.
pub(crate) fn sign(
    request: GetRequest<'_>,
    keys: &Keys,
    now: Timestamp,
) -> Vec<(&'static str, String)> {
    let time = now.strftime("%Y%m%dT%H%M%SZ").to_string();
    let day = time.get(..8).unwrap_or_default();
    let mut headers = vec![
        ("x-amz-content-sha256", EMPTY_BODY.to_owned()),
        ("x-amz-date", time.clone()),
    ];
    headers.extend(
        keys.token
            .as_ref()
            .map(|token| ("x-amz-security-token", token.reveal().to_owned())),
    );

    let GetRequest {
        host,
        path,
        query,
        region,
    } = request;
    let lines: String = headers
        .iter()
        .map(|(name, value)| format!("{name}:{value}\n"))
        .collect();
    let names = headers.iter().fold("host".to_owned(), |names, (name, _)| {
        format!("{names};{name}")
    });
    let canonical = format!("GET\n{path}\n{query}\nhost:{host}\n{lines}\n{names}\n{EMPTY_BODY}");

    let scope = format!("{day}/{region}/s3/aws4_request");
    let text = format!(
        "AWS4-HMAC-SHA256\n{time}\n{scope}\n{}",
        hex::encode(digest(&SHA256, canonical.as_bytes()))
    );
    let secret = format!("AWS4{}", keys.secret.reveal()).into_bytes();
    let key = [day, region, "s3", "aws4_request"]
        .iter()
        .fold(secret, |key, part| mac(&key, part));
    let signature = hex::encode(mac(&key, &text));
    let id = keys.id.reveal();
    let value = format!(
        "AWS4-HMAC-SHA256 Credential={id}/{scope},SignedHeaders={names},Signature={signature}"
    );
    headers.push(("authorization", value));
    headers
}

fn mac(key: &[u8], text: &str) -> Vec<u8> {
    hmac::sign(&Key::new(HMAC_SHA256, key), text.as_bytes())
        .as_ref()
        .to_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_examples_in_the_api_reference_have_the_same_signatures() {
        let keys = Keys {
            id: Secret::new("AKIAIOSFODNN7EXAMPLE"),
            secret: Secret::new("wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"),
            token: None,
        };
        let now = "2013-05-24T00:00:00Z".parse().unwrap();
        let get = |query| GetRequest {
            host: "examplebucket.s3.amazonaws.com",
            path: "/",
            query,
            region: "us-east-1",
        };
        for (query, signature) in [
            (
                "max-keys=2&prefix=J",
                "34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7",
            ),
            (
                "lifecycle=",
                "fea454ca298b7da1c68078a5d1bdbfbbe0d65c699e0f91ac7a200a0136783543",
            ),
        ] {
            let headers = sign(get(query), &keys, now);
            let (_, authorization) = headers.last().unwrap();
            assert_eq!(
                *authorization,
                format!(
                    "AWS4-HMAC-SHA256 Credential=AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/s3/aws4_request,\
                     SignedHeaders=host;x-amz-content-sha256;x-amz-date,Signature={signature}"
                )
            );
        }
    }
}
