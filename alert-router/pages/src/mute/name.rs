//! The name of a maintenance, from what a person has typed or pasted.

use gjallarhorn_engine::WHOLE_HOUSE;
use gjallarhorn_text::host::is_ip;
use url::Url;

/// What to say about a name that is refused. It does not repeat it: a URL may have a secret.
pub(super) const REFUSED: &str = "This is not the name of a host, backup, website or UPS. Write the first word of its message, such as odin, rack@nas or wiki.example.org";

/// Whether a maintenance can have this name: `odin`, `media/jellyfin`, `rack@nas:3493`. Messages
/// repeat it in a command, so it has nothing that a shell would run.
pub(super) fn is_name(name: &str) -> bool {
    let is_part = |part: &str, signs: &str| {
        let is_letter = |letter: char| letter.is_ascii_alphanumeric() || signs.contains(letter);
        !["", ".", ".."].contains(&part) && part.chars().all(is_letter)
    };
    let mut parts = name.split('/');
    name.len() <= 253
        && parts.next().is_some_and(|first| is_part(first, "-_.:@[]"))
        && parts.all(|part| is_part(part, "-_.:@~%+=,"))
}

/// The name that a person means by a name, by the first word of a message with its colon, or by a
/// URL.
pub(super) fn meant_by(typed: &str) -> Option<String> {
    let typed = typed.trim();
    let name = if typed.contains("://") {
        of_url(&Url::parse(typed).ok()?)?
    } else if typed.eq_ignore_ascii_case(WHOLE_HOUSE) {
        WHOLE_HOUSE.to_owned()
    } else if is_ip(typed) {
        typed.to_owned()
    } else {
        typed.strip_suffix(':').unwrap_or(typed).to_owned()
    };
    is_name(&name).then_some(name)
}

/// What a maintenance of this name is about, in a sentence.
pub(crate) fn in_words(name: &str) -> &str {
    if name == WHOLE_HOUSE {
        "the whole house"
    } else {
        name
    }
}

/// As the role `house` names a website: without the scheme, the usual port and the query.
fn of_url(url: &Url) -> Option<String> {
    let host = match url.scheme() {
        "http" | "https" => url.host_str()?.trim_matches(['[', ']']),
        "tcp" => url.host_str()?,
        _ => return None,
    };
    let port = url.port().map(|port| format!(":{port}"));
    let path = url.path().trim_end_matches('/');
    Some([host, &port.unwrap_or_default(), path].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_word_of_a_message_and_a_url_are_names() {
        for (typed, name) in [
            ("odin:", "odin"),
            ("fd00::", "fd00::"),
            ("rack@nas:3493:", "rack@nas:3493"),
            ("https://wiki.example.org/", "wiki.example.org"),
            ("https://ada:pw@wiki.lan:443/up/?key=k#top", "wiki.lan/up"),
            ("http://nas:8080/~ada/a%20b", "nas:8080/~ada/a%20b"),
            ("tcp://[fd00::1]:445", "[fd00::1]:445"),
        ] {
            assert_eq!(meant_by(typed).as_deref(), Some(name), "{typed}");
        }
        for typed in [
            "",
            ":",
            "a b",
            "a/../b",
            "`id`",
            "<b>",
            "http://a/$b",
            "ftp://a",
        ] {
            assert_eq!(meant_by(typed), None, "{typed}");
        }
    }
}
