//! The cookies of an HTTP response, and the end of a certificate.

use std::collections::BTreeMap;

use x509_cert::Certificate;
use x509_cert::der::Decode as _;

/// The cookies that one host has set during one probe (RFC 6265, section 5.2). They last for
/// seconds and go to no other host, so of their attributes only `Secure` matters.
#[derive(Default)]
pub(crate) struct Cookies(BTreeMap<String, Cookie>);

struct Cookie {
    value: String,
    needs_tls: bool,
}

impl Cookies {
    /// Takes the value of a header `Set-Cookie`.
    pub(crate) fn set(&mut self, header: &str) {
        let mut parts = header.split(';').map(str::trim);
        let Some((name, value)) = parts.next().and_then(|pair| pair.split_once('=')) else {
            return;
        };
        let cookie = Cookie {
            value: value.trim().to_owned(),
            needs_tls: parts.any(|attribute| attribute.eq_ignore_ascii_case("secure")),
        };
        self.0.insert(name.trim().to_owned(), cookie);
    }

    /// The value of the header `Cookie`, if there is one to send.
    pub(crate) fn header(&self, has_tls: bool) -> Option<String> {
        let mut pairs = Vec::new();
        for (name, Cookie { value, needs_tls }) in &self.0 {
            if !value.is_empty() && (has_tls || !needs_tls) {
                pairs.push(format!("{name}={value}"));
            }
        }
        (!pairs.is_empty()).then(|| pairs.join("; "))
    }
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
    fn the_last_value_of_a_cookie_is_sent_and_a_secure_one_only_with_tls() {
        let mut cookies = Cookies::default();
        assert_eq!(cookies.header(true), None);
        for header in [
            "a=1",
            "a=2=; Path=/",
            "b=3; SECURE",
            "c=4",
            "c=; Max-Age=0",
            "d",
        ] {
            cookies.set(header);
        }
        assert_eq!(cookies.header(true).unwrap(), "a=2=; b=3");
        assert_eq!(cookies.header(false).unwrap(), "a=2=");
    }

    proptest! {
        #[test]
        fn no_bytes_make_it_panic(bytes in prop::collection::vec(any::<u8>(), 0..300)) {
            let _ = expiry(&bytes);
        }
    }
}
