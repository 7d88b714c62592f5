//! Matches names against patterns. Each syntax (a shell's, restic's, or only `*`) is read into the
//! same pieces.

/// A part of a pattern.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece {
    /// Any text, also with `/`.
    Any,
    /// One character that is in one of the ranges, or with `true` in none of them.
    OneOf(bool, Vec<(char, char)>),
    /// Exactly this text.
    Text(String),
    /// A text in this format, which the caller of [`fields`] reads.
    Field(String),
}

/// Whether a name matches a pattern in which `*` stands for any text. `?` and brackets stand for
/// themselves.
#[must_use]
pub fn matches(pattern: &str, name: &str) -> bool {
    let pieces = pattern
        .split('*')
        .flat_map(|text| [Piece::Any, Piece::Text(text.to_owned())])
        .skip(1);
    if pattern.contains('*') {
        is_match(&Vec::from_iter(pieces), name)
    } else {
        pattern == name
    }
}

/// Whether a whole name matches pieces without fields.
#[must_use]
pub fn is_match(pieces: &[Piece], name: &str) -> bool {
    fields(pieces, name, |_, _| None).is_some()
}

/// For a format and a text: how many bytes at the beginning of the text have that format.
pub type Measure = fn(&str, &str) -> Option<usize>;

/// The format and the text of each field; `None` if the name does not match. Only the last `*` is
/// tried again, so no name takes long.
#[must_use]
pub fn fields<'t>(
    pieces: &'t [Piece],
    name: &'t str,
    measure: Measure,
) -> Option<Vec<(&'t str, &'t str)>> {
    let (mut place, mut rest, mut found) = (0, name, Vec::new());
    let mut retry = None;
    while place < pieces.len() || !rest.is_empty() {
        let after = match pieces.get(place) {
            Some(Piece::Any) => {
                retry = Some((place, rest, found.len()));
                Some(rest)
            }
            Some(Piece::OneOf(is_negated, ranges)) => rest.strip_prefix(|letter| {
                ranges
                    .iter()
                    .any(|&(from, to)| (from..=to).contains(&letter))
                    != *is_negated
            }),
            Some(Piece::Text(text)) => rest.strip_prefix(text.as_str()),
            Some(Piece::Field(format)) => measure(format, rest).and_then(|length| {
                found.push((format.as_str(), rest.get(..length)?));
                rest.get(length..)
            }),
            None => None,
        };
        if let Some(after) = after {
            (place, rest) = (place + 1, after);
        } else {
            let (star, from, kept) = retry?;
            (place, rest) = (star, &from[from.chars().next()?.len_utf8()..]);
            found.truncate(kept);
        }
    }
    Some(found)
}
