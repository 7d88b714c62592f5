//! The first line of an HTTP response, and the end of a certificate.

use x509_cert::Certificate;
use x509_cert::der::Decode as _;

/// The status in a line such as `HTTP/1.1 200 OK` (RFC 9112, section 4).
#[must_use]
pub fn status(line: &[u8]) -> Option<u16> {
    let line = std::str::from_utf8(line).ok()?;
    let status = line.strip_prefix("HTTP/1.")?.get(2..5)?;
    status
        .parse()
        .ok()
        .filter(|status| (100..600).contains(status))
}

/// Whether a website with this status works. One that asks for a login does.
#[must_use]
pub fn is_good(status: u16) -> bool {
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
    fn the_status_is_read_strictly() {
        assert_eq!(status(b"HTTP/1.1 200 OK\r\n"), Some(200));
        assert_eq!(status(b"HTTP/1.0 503 \r\n"), Some(503));
        for bad in [
            &b"HTTP/2 200\r\n"[..],
            b"SSH-2.0-OpenSSH_9.2\r\n",
            b"HTTP/1.1 ",
            b"HTTP/1.1 abc",
            b"HTTP/1.1 999",
            b"",
        ] {
            assert_eq!(status(bad), None, "{bad:?}");
        }
    }

    #[test]
    fn a_login_is_an_answer_and_an_error_is_not() {
        assert!([200, 204, 302, 401, 403].into_iter().all(is_good));
        assert!(![400, 404, 500, 502, 503].into_iter().any(is_good));
    }

    proptest! {
        #[test]
        fn no_bytes_make_it_panic(bytes in prop::collection::vec(any::<u8>(), 0..300)) {
            let _ = (status(&bytes), expiry(&bytes));
        }
    }
}
