//! The flags of Debian's servers: the variable `ARGS` in their file in `/etc/default`.

use std::ops::Range;

/// A flag to add or to remove.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Change {
    Add(String),
    Remove(String),
}

/// The text with these changes in its last `ARGS`.
///
/// `None` unless that is in quotes, and if it gives a flag that is added another value: the server
/// would not start with both.
pub(super) fn changed(text: &str, changes: &[Change]) -> Option<String> {
    let place = arguments(text)?;
    let mut value = text[place.clone()].to_owned();
    for change in changes {
        match change {
            // Each word keeps the white space that follows it.
            Change::Remove(flag) => {
                value = value
                    .split_inclusive(char::is_whitespace)
                    .filter(|word| word.trim_end() != flag)
                    .collect();
            }
            // A run was killed before the restart.
            Change::Add(flag) if value.split_whitespace().any(|word| word == flag) => {}
            Change::Add(flag) => {
                let name = flag.split('=').next()?;
                if name != "--cluster.peer"
                    && value
                        .split_whitespace()
                        .any(|word| word.split('=').next() == Some(name))
                {
                    return None;
                }
                value = format!("{flag} {value}");
            }
        }
    }
    Some(format!(
        "{}{}{}",
        &text[..place.start],
        value.trim_end_matches(' '),
        &text[place.end..]
    ))
}

/// The words of the last `ARGS`; `None` unless that is in quotes.
pub(super) fn words(text: &str) -> Option<Vec<&str>> {
    Some(text[arguments(text)?].split_whitespace().collect())
}

/// What is between the quotes of the last `ARGS`.
fn arguments(text: &str) -> Option<Range<usize>> {
    let is_line_start = |at: &usize| {
        text[..*at]
            .rsplit('\n')
            .next()
            .is_some_and(|before| before.trim().is_empty())
    };
    let opening = text
        .rmatch_indices("ARGS=")
        .map(|(at, _)| at)
        .find(is_line_start)?
        + "ARGS=".len();
    let quote = text[opening..]
        .chars()
        .next()
        .filter(|letter| matches!(letter, '"' | '\''))?;
    let mut quotes = text.match_indices(quote).map(|(at, _)| at);
    let closing = quotes.find(|at| *at > opening && !text[..*at].ends_with('\\'))?;
    Some(opening + 1..closing)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flags_are_changed_in_the_line_that_counts() {
        let changes = [Change::Remove("--x=".into()), Change::Add("--x=1".into())];
        for (old, new) in [
            (
                "ARGS=\"\"\n# ARGS=\"x\"\n",
                Some("ARGS=\"--x=1\"\n# ARGS=\"x\"\n"),
            ),
            (
                "ARGS=\"--a\"\r\nARGS='--b \\\r\n --c'",
                Some("ARGS=\"--a\"\r\nARGS='--x=1 --b \\\r\n --c'"),
            ),
            ("ARGS=\"--x=1\"\n", Some("ARGS=\"--x=1\"\n")),
            (
                "ARGS=\"--a --x=\" # \"--x=\"\n",
                Some("ARGS=\"--x=1 --a\" # \"--x=\"\n"),
            ),
            (
                "ARGS=\"--x= --xy=\\\"2\\\"\"\n",
                Some("ARGS=\"--x=1 --xy=\\\"2\\\"\"\n"),
            ),
            ("ARGS='--x=\"\"'\n", None),
            ("ARGS=\"--x 2\"\n", None),
            ("ARGS=\"--a\n", None),
            ("ARGS=--a\n", None),
            ("OTHER_ARGS=\"\"\n", None),
        ] {
            assert_eq!(changed(old, &changes).as_deref(), new, "{old}");
        }
    }
}
