//! How the exporters of one cluster know each other without a password or a certificate authority:
//! all members have the same `cluster.key`, from which two keys are derived.
//!
//! A request has a random challenge and a MAC of challenge and query. The response is encrypted,
//! and valid only for that challenge. So whoever lacks the key can neither read a response, nor
//! forge one, nor repeat an old one, even on a connection without TLS.

use std::fmt;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::rand::{self, SystemRandom};
use ring::{hkdf, hmac};

/// The scheme in the header `Authorization`.
const SCHEME: &str = "Cluster ";

/// What makes a request differ from all others.
pub(crate) type Challenge = [u8; 16];

/// The keys that all members of a cluster can derive.
pub(crate) struct ClusterSecret {
    requests: hmac::Key,
    responses: LessSafeKey,
}

impl fmt::Debug for ClusterSecret {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("***")
    }
}

impl ClusterSecret {
    /// Derives the keys from the bytes of the cluster's private key.
    #[must_use]
    pub(crate) fn derive(private_key: &[u8]) -> Option<ClusterSecret> {
        let secret =
            hkdf::Salt::new(hkdf::HKDF_SHA256, b"gjallarhorn quorum 1").extract(private_key);
        let requests = secret
            .expand(&[b"requests"], hmac::HMAC_SHA256)
            .ok()?
            .into();
        let responses = UnboundKey::from(secret.expand(&[b"responses"], &CHACHA20_POLY1305).ok()?);
        Some(ClusterSecret {
            requests,
            responses: LessSafeKey::new(responses),
        })
    }

    /// A new challenge, and the header `Authorization` of a request with this query. `None` if the
    /// system has no random numbers.
    #[must_use]
    pub(crate) fn sign(&self, query: &str) -> Option<(Challenge, String)> {
        let challenge: Challenge = rand::generate(&SystemRandom::new()).ok()?.expose();
        let mac = hmac::sign(&self.requests, &[&challenge, query.as_bytes()].concat());
        Some((
            challenge,
            format!(
                "{SCHEME}{}",
                BASE64_STANDARD.encode([&challenge, mac.as_ref()].concat())
            ),
        ))
    }

    /// The challenge of a request, if a member signed it.
    #[must_use]
    pub(crate) fn verify(&self, query: &str, authorization: &str) -> Option<Challenge> {
        let bytes = BASE64_STANDARD
            .decode(authorization.strip_prefix(SCHEME)?)
            .ok()?;
        let (challenge, mac): (&Challenge, _) = bytes.split_first_chunk()?;
        hmac::verify(&self.requests, &[challenge, query.as_bytes()].concat(), mac).ok()?;
        Some(*challenge)
    }

    /// Encrypts the response to a challenge. `None` if the system has no random numbers.
    #[must_use]
    pub(crate) fn encrypt(&self, challenge: Challenge, response: &[u8]) -> Option<Vec<u8>> {
        let nonce: [u8; NONCE_LEN] = rand::generate(&SystemRandom::new()).ok()?.expose();
        let mut bytes = response.to_vec();
        let unique = Nonce::assume_unique_for_key(nonce);
        self.responses
            .seal_in_place_append_tag(unique, Aad::from(challenge), &mut bytes)
            .ok()?;
        Some([&nonce, &bytes[..]].concat())
    }

    /// The response, if a member encrypted it for this challenge.
    #[must_use]
    pub(crate) fn decrypt(&self, challenge: Challenge, body: &[u8]) -> Option<Vec<u8>> {
        let (nonce, bytes) = body.split_first_chunk()?;
        let (nonce, mut bytes) = (Nonce::assume_unique_for_key(*nonce), bytes.to_vec());
        Some(
            self.responses
                .open_in_place(nonce, Aad::from(challenge), &mut bytes)
                .ok()?
                .to_vec(),
        )
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn secret(key: &str) -> ClusterSecret {
        ClusterSecret::derive(key.as_bytes()).unwrap()
    }

    #[test]
    fn a_request_is_valid_only_with_the_same_key_and_query() {
        let (challenge, header) = secret("one").sign("version=2").unwrap();
        assert_eq!(secret("one").verify("version=2", &header), Some(challenge));
        assert_eq!(secret("two").verify("version=2", &header), None);
        assert_eq!(secret("one").verify("node=pi-2", &header), None);
    }

    #[test]
    fn a_response_is_valid_only_with_the_same_key_and_challenge() {
        let (first, second) = (
            secret("one").sign("").unwrap().0,
            secret("one").sign("").unwrap().0,
        );
        let body = secret("one").encrypt(first, b"pi-2").unwrap();
        assert_eq!(secret("one").decrypt(first, &body).unwrap(), b"pi-2");
        assert_eq!(
            (
                secret("two").decrypt(first, &body),
                secret("one").decrypt(second, &body)
            ),
            (None, None)
        );
        assert!(!body.windows(4).any(|bytes| bytes == b"pi-2"));
    }

    proptest! {
        #[test]
        fn other_bytes_are_neither_a_request_nor_a_response(bytes in prop::collection::vec(any::<u8>(), 0..80)) {
            prop_assert_eq!(secret("one").verify("", &format!("{SCHEME}{}", BASE64_STANDARD.encode(&bytes))), None);
            prop_assert_eq!(secret("one").decrypt([0; 16], &bytes), None);
        }
    }
}
