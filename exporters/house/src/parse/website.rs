//! The first line of an HTTP response, and the end of a certificate.

use x509_cert::Certificate;
use x509_cert::der::Decode as _;

/// Whether a website with this status works. One that asks for a login does.
#[must_use]
pub(crate) fn is_good(status: u16) -> bool {
    status < 400 || status == 401 || status == 403
}

/// When a certificate ends, in seconds since 1970 UTC.
#[must_use]
pub fn expiry(der: &[u8]) -> Option<u64> {
    let certificate = Certificate::from_der(der).ok()?;
    Some(
        certificate
            .tbs_certificate()
            .validity()
            .not_after
            .to_unix_duration()
            .as_secs(),
    )
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_login_is_an_answer_and_an_error_is_not() {
        assert!([200, 204, 302, 401, 403].into_iter().all(is_good));
        assert!(![400, 404, 500, 502, 503].into_iter().any(is_good));
    }

    proptest! {
        #[test]
        fn no_bytes_make_it_panic(bytes in prop::collection::vec(any::<u8>(), 0..300)) {
            let _ = expiry(&bytes);
        }
    }
}
