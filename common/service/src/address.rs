//! Pure: percent-encoding, and the host and port of an address.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use url::{Host, Url};

/// Everything but the unreserved characters of RFC 3986. Signatures for S3 need exactly this set.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~');
const RESERVED_IN_PATH: &AsciiSet = &RESERVED.remove(b'/');

/// The text as a value in a query, or as one segment of a path.
#[must_use]
pub fn encoded(text: &str) -> String {
    utf8_percent_encode(text, RESERVED).to_string()
}

/// The text as a path: its slashes stay.
#[must_use]
pub fn encoded_path(text: &str) -> String {
    utf8_percent_encode(text, RESERVED_IN_PATH).to_string()
}

/// A value of a query, with `+` as a space; `None` if it is not UTF-8. A `%` without two
/// hexadecimal digits after it is kept.
pub(crate) fn decoded(text: &str) -> Option<String> {
    Some(
        percent_decode_str(&text.replace('+', " "))
            .decode_utf8()
            .ok()?
            .into_owned(),
    )
}

/// The host in `[scheme://][user[:password]@]host[:port][/path]`, in lower case and without
/// brackets.
#[must_use]
pub fn host_of(address: &str) -> Option<String> {
    let url = without_scheme(address.split_once("://").map_or(address, |(_, rest)| rest))?;
    Some(
        url.host_str()?
            .trim_matches(['[', ']'])
            .to_ascii_lowercase(),
    )
}

/// The host, as it is written, and the port of `HOST`, `HOST:PORT`, `[IPV6]` or `[IPV6]:PORT`.
#[must_use]
pub fn host_and_port(text: &str) -> Option<(&str, Option<u16>)> {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._:[]".contains(&byte);
    let url =
        without_scheme(text).filter(|_| text.bytes().all(is_plain) && !text.ends_with(':'))?;
    let host = match url.host()? {
        Host::Ipv6(_) => text.split(['[', ']']).nth(1),
        _ => text.split(':').next(),
    };
    Some((host?, url.port()))
}

/// With a scheme that it does not know, `url` keeps the port 80, and takes no name for a number.
fn without_scheme(address: &str) -> Option<Url> {
    Url::parse(&format!("any://{address}")).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_unreserved_characters_stay() {
        assert_eq!(
            encoded("aZ9-._~ /+*=&%ä"),
            "aZ9-._~%20%2F%2B%2A%3D%26%25%C3%A4"
        );
        assert_eq!(encoded_path("a b/../c?"), "a%20b/../c%3F");
    }

    #[test]
    fn query_values_are_decoded() {
        for (text, plain) in [
            ("pi-2", "pi-2"),
            ("10.0.0.2%3A19001", "10.0.0.2:19001"),
            ("a+b%20c%2B", "a b c+"),
            ("%", "%"),
            ("%zz%4", "%zz%4"),
        ] {
            assert_eq!(decoded(text).as_deref(), Some(plain));
        }
        assert_eq!(decoded("%ff"), None);
    }

    #[test]
    fn a_host_has_no_user_and_no_port() {
        for (address, host) in [
            ("http://odin:secret@NAS.lan:80/a@b", "nas.lan"),
            ("[fd00::1]:9000", "fd00::1"),
        ] {
            assert_eq!(host_of(address).as_deref(), Some(host));
        }
        assert_eq!(
            ["", "http://", "http:///a"].map(host_of),
            [None, None, None]
        );
    }

    /// Hosts become the values of labels.
    #[test]
    fn a_host_stays_as_it_is_written() {
        assert_eq!(host_and_port("NAS.1:80"), Some(("NAS.1", Some(80))));
        assert_eq!(host_and_port("[FD00:0::1]"), Some(("FD00:0::1", None)));
        for bad in [
            "",
            ":1",
            "nas:",
            "nas:65536",
            "nas/",
            "odin@nas",
            "n\tas",
            "fd00::1",
            "[nas]",
            "[::1]x",
        ] {
            assert_eq!(host_and_port(bad), None, "{bad}");
        }
    }
}
