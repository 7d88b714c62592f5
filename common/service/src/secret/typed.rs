//! The secret in a file that a person typed: in quotes, as `KEY=value`, or with comments.

/// A random password may have `=` in it, so a name counts only if it has one of these words, or its
/// value is a URL.
const NAMES: [&str; 9] = [
    "URL",
    "WEBHOOK",
    "TOKEN",
    "PASSWORD",
    "PASS",
    "SECRET",
    "KEY",
    "TOPIC",
    "CREDENTIALS",
];

/// The secret in a text without white space around it. A text of several lines, such as a
/// certificate, is the secret as a whole.
pub(super) fn value(text: &str) -> &str {
    let mut lines = text
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty() && !line.starts_with('#'));
    let (Some(line), None) = (lines.next(), lines.next()) else {
        return text;
    };
    unquoted(assigned(line).unwrap_or(line))
}

fn assigned(line: &str) -> Option<&str> {
    let (name, value) = line
        .strip_prefix("export ")
        .unwrap_or(line)
        .split_once('=')?;
    let (name, value) = (name.trim(), value.trim());
    let is_name = name
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
    let is_known = name
        .split('_')
        .any(|word| NAMES.iter().any(|known| known.eq_ignore_ascii_case(word)));
    let is_url = ["http://", "https://"]
        .iter()
        .any(|scheme| unquoted(value).starts_with(scheme));
    (is_name && (is_known || is_url)).then_some(value)
}

fn unquoted(text: &str) -> &str {
    let inner = |(open, close): (char, char)| {
        text.strip_prefix(open)?
            .strip_suffix(close)
            .filter(|inner| !inner.contains(close))
    };
    [('"', '"'), ('\'', '\''), ('“', '”'), ('„', '“')]
        .into_iter()
        .find_map(inner)
        .unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_names_and_comments_are_not_part_of_the_secret() {
        for text in [
            "\"a=b c\"",
            "'a=b c'",
            "“a=b c”",
            "SMTP_PASSWORD=a=b c",
            "export token = \"a=b c\"",
            "# mail\r\n\r\na=b c",
        ] {
            assert_eq!(value(text), "a=b c", "{text}");
        }
        assert_eq!(
            value("DISCORD='https://example.org/1?a=b'"),
            "https://example.org/1?a=b"
        );
        assert_eq!(value("'\"really\"'"), "\"really\"");
        assert_eq!(value("PASSWORD="), "");
    }

    #[test]
    fn a_secret_that_only_looks_so_stays_whole() {
        for text in [
            "QUJDRA==",
            "MONKEY=x",
            "a=b",
            "#hash",
            "\"",
            "\"a\"b\"",
            "'a\"",
            "https://a/?token=b",
            "user:pass=1",
            "a: 1\nb: 2",
        ] {
            assert_eq!(value(text), text);
        }
    }
}
