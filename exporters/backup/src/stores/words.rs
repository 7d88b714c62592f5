//! What a server says of its error, made fit for a message.

use gjallarhorn_client::Response;

use super::access::Credentials;

/// So many characters are shown.
const LONGEST: usize = 200;

/// The beginning of a server's text, in one line. Some servers repeat the credentials, which are
/// left out.
pub(super) fn shortened(text: &str, credentials: Option<&Credentials>) -> String {
    let text = credentials.map_or_else(|| text.to_owned(), |all| all.hidden_in(text));
    let words = text
        .split(|letter: char| letter.is_whitespace() || gjallarhorn_text::controls_display(letter));
    let line = Vec::from_iter(words.filter(|word| !word.is_empty())).join(" ");
    match line.char_indices().nth(LONGEST) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line,
    }
}

/// The status of an error response, with its body unless that is a web page.
pub(crate) fn of_response(response: &Response, credentials: Option<&Credentials>) -> String {
    let body = std::str::from_utf8(&response.body).unwrap_or_default();
    // A proxy that repeats the request has the password in another encoding.
    let is_shown = !body.trim_start().starts_with('<') && !body.contains("Basic ");
    match shortened(if is_shown { body } else { "" }, credentials) {
        words if words.is_empty() => format!("status {}", response.status),
        words => format!("status {}: {words}", response.status),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_becomes_one_short_line() {
        assert_eq!(shortened(" no\r\n\u{1b}[2J way\n", None), "no [2J way");
        assert_eq!(shortened(&"ü".repeat(201), None), "ü".repeat(200) + "…");
    }
}
