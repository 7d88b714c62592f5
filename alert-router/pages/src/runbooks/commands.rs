//! Puts values in place of the placeholders of a command, quoted for a POSIX shell, and marks those
//! that stay.

use askama::Template;
use gjallarhorn_text::shell;

/// How the line begins with which a page names the words that a person must replace.
pub(super) const DECLARATION: &str = "<!-- Placeholders:";
/// The longest value. Names of ZFS and Kubernetes are shorter.
const MAX_VALUE: usize = 255;

/// A part of a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Text(String),
    /// A placeholder whose value is not known.
    Open(String),
    /// A placeholder, and its quoted value.
    Filled(String, String),
}

/// A command as HTML.
#[derive(Template)]
#[template(
    source = r#"{% for part in self.0 %}{% match part %}{% when Part::Text(text) %}{{ text }}
        {%- when Part::Open(name) %}<mark>{{ name }}</mark>
        {%- when Part::Filled(name, value) %}<var title="{{ name }}">{{ value }}</var>{% endmatch %}{% endfor %}"#,
    ext = "html"
)]
pub(super) struct Command<'a>(pub(super) &'a [Part]);

/// A command as a person copies it.
pub(super) fn copied(parts: &[Part]) -> String {
    let texts = parts.iter().map(|part| match part {
        Part::Text(text) | Part::Open(text) | Part::Filled(_, text) => text.as_str(),
    });
    texts.collect()
}

/// The placeholders that a page declares.
pub(super) fn placeholders(markdown: &str) -> impl Iterator<Item = &str> {
    let lines = markdown.lines();
    let lists = lines.filter_map(|line| line.strip_prefix(DECLARATION)?.strip_suffix("-->"));
    lists.flat_map(str::split_whitespace)
}

/// Splits one line. `value` gets the line up to the end of a placeholder, and the placeholder.
pub(super) fn parts<'v>(
    line: &str,
    placeholders: &[&str],
    value: impl Fn(&str, &str) -> Option<&'v str>,
) -> Vec<Part> {
    let is_word = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    let (mut parts, mut done, mut start, mut quote) = (Vec::new(), 0, 0, None);
    for piece in line.split_inclusive(|letter| !is_word(letter)) {
        let word = piece.trim_end_matches(|letter| !is_word(letter));
        let (end, after) = (start + word.len(), piece[word.len()..].chars().next());
        if placeholders.contains(&word) {
            // Inside quotes, our own would have no effect. Where a name cannot be printed, the
            // page's own placeholder says more than that of `shell`.
            let value = value(&line[..end], word)
                .filter(|_| quote.is_none())
                .filter(|value| value.len() <= MAX_VALUE && shell::is_printable(value))
                .map(shell::argument);
            parts.push(Part::Text(line[done..start].to_owned()));
            parts.push(match value {
                Some(value) => Part::Filled(word.to_owned(), value),
                None => Part::Open(word.to_owned()),
            });
            done = end;
        }
        match (quote, after) {
            (None, Some('#')) if line[..end].ends_with(' ') => break,
            (None, Some('\'' | '"')) => quote = after,
            _ if quote == after => quote = None,
            _ => {}
        }
        start += piece.len();
    }
    parts.push(Part::Text(line[done..].to_owned()));
    parts
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// What a person copies.
    fn filled(line: &str, value: &str) -> String {
        let value = |_: &str, name: &str| (name == "POOL").then_some(value);
        copied(&parts(line, &["POOL", "NEW"], value))
    }

    #[test]
    fn only_whole_words_outside_quotes_and_comments_are_filled() {
        assert_eq!(
            filled("a POOL SPOOL 'POOL' \"it's POOL\" POOL/x NEW # POOL\n", "b"),
            "a b SPOOL 'POOL' \"it's POOL\" b/x NEW # POOL\n"
        );
        for value in [
            "",
            "-f",
            "a\nreboot",
            "`reboot`",
            "a\u{202e}b",
            "cut…",
            &"a".repeat(256),
        ] {
            assert_eq!(
                filled("zpool export POOL", value),
                "zpool export POOL",
                "{value}"
            );
        }
    }

    #[test]
    fn a_real_shell_reads_a_hostile_value_as_text() {
        for value in [
            "my pool",
            "a;echo b",
            "$(echo b)",
            "it's",
            "a\"b\\",
            "*",
            "~",
            "a b'$HOME\"!",
            "{a,b}",
            "#a",
            "NEW",
        ] {
            let output = std::process::Command::new("sh")
                .args(["-c", &filled("printf '%s|' POOL /x/POOL/y", value)])
                .output();
            assert_eq!(
                String::from_utf8(output.unwrap().stdout).unwrap(),
                format!("{value}|/x/{value}/y|")
            );
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn a_value_is_one_word(value in "[!-,.-_a-~]( ?[!-_a-~]){0,20}") {
            prop_assert_eq!(shlex::split(&filled("a POOL b", &value)), Some(vec!["a".into(), value, "b".into()]));
        }
    }
}
