//! Names in the commands that a person pastes into a POSIX shell. `${quote}` does the same in the
//! templates of the rules.

/// The placeholder that a command has in place of a name that cannot be printed.
pub const PLACEHOLDER: &str = "NAME";

/// A name or a path as one argument of a printed command, or [`PLACEHOLDER`] if it is not
/// [printable](is_printable). An ordinary name gets no quotes.
#[must_use]
pub fn argument(name: impl std::fmt::Display) -> String {
    let name = name.to_string();
    if !is_printable(&name) {
        return PLACEHOLDER.to_owned();
    }
    quoted(&name)
}

/// Whether a name reaches a program unchanged by way of a message, a page or a terminal.
///
/// A program takes a name that begins with `-` for an option. A backtick ends a command in a
/// message, and two spaces become one. Outside ASCII only letters are allowed, because other
/// characters can be invisible, act on a terminal, or be the `…` of a name that was cut.
#[must_use]
pub fn is_printable(name: &str) -> bool {
    let is_shown = |letter: char| matches!(letter, ' '..='~') || letter.is_alphabetic();
    !name.is_empty()
        && !name.starts_with('-')
        && !name.contains('`')
        && !name.contains("  ")
        && name.chars().all(is_shown)
}

/// Any text as one word of a shell, such as the script after `bash -c`. A name needs [`argument`].
#[must_use]
pub fn quoted(text: &str) -> String {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "_@:./-".contains(letter);
    if !text.is_empty() && text.chars().all(is_plain) {
        return text.to_owned();
    }
    format!("'{}'", text.replace('\'', r"'\''"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_name_that_needs_quotes_gets_them() {
        for (name, expected) in [
            ("tank/a_b-1.0", "tank/a_b-1.0"),
            ("getty@tty1.service", "getty@tty1.service"),
            ("my pool", "'my pool'"),
            (r"mnt-usb\x2ddisk.mount", r"'mnt-usb\x2ddisk.mount'"),
            ("/media/Anna's Büro", r"'/media/Anna'\''s Büro'"),
        ] {
            assert_eq!(argument(name), expected);
        }
    }

    #[test]
    fn a_name_that_would_not_arrive_becomes_a_placeholder() {
        for name in ["", "-f", "a`b", "a\nb", "a\tb", "a  b", "a\u{202e}b", "a…"] {
            assert_eq!(argument(name), PLACEHOLDER, "{name:?}");
        }
    }

    #[test]
    fn a_real_shell_reads_each_character_as_text() {
        let letters = ('\u{1}'..='~').chain(['ü']);
        let mut texts = Vec::from_iter(letters.flat_map(|at| [at.into(), format!("{at}a{at}b")]));
        texts.extend(["", "{a,b}", "$(echo a)"].map(String::from));

        let words = Vec::from_iter(texts.iter().map(|text| quoted(text)));
        let script = format!(r"printf '%s\0' {}", words.join(" "));
        let shell = std::process::Command::new("sh")
            .args(["-c", &script])
            .output();

        let printed = String::from_utf8(shell.unwrap().stdout).unwrap();
        assert_eq!(Vec::from_iter(printed.split_terminator('\0')), texts);
    }
}
