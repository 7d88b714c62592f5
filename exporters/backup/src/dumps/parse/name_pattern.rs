//! Patterns for names: `*`, `?`, `[a-z]` and `{one,other}` as in a shell, with the letters of
//! strftime(3) between them.

use gjallarhorn_text::wildcard::{Piece, fields};
use jiff::fmt::strtime::BrokenDownTime;

/// Letters with which a pattern is more than a text.
pub(crate) const WILDCARDS: [char; 4] = ['*', '?', '[', '{'];
/// Braces may stand for so many patterns.
const MOST_ALTERNATIVES: usize = 64;

/// A pattern. `*` also stands for `/`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NamePattern(Vec<Vec<Piece>>);

impl NamePattern {
    /// Reads a pattern. A bracket or a brace that is not closed stands for itself, and so does `%`
    /// unless it `has_dates`.
    #[must_use]
    pub(crate) fn new(text: &str, has_dates: bool) -> NamePattern {
        NamePattern(
            alternatives(text)
                .iter()
                .map(|text| pieces(text, has_dates))
                .collect(),
        )
    }

    /// The parts of a date in a name; `None` if it does not match.
    #[must_use]
    pub(crate) fn read(&self, name: &str) -> Option<BrokenDownTime> {
        self.0.iter().find_map(|pieces| {
            let (formats, texts): (Vec<&str>, Vec<&str>) =
                fields(pieces, name, date_length)?.into_iter().unzip();
            BrokenDownTime::parse(formats.join("|"), texts.join("|")).ok()
        })
    }
}

fn alternatives(text: &str) -> Vec<String> {
    let mut all = vec![String::new()];
    let mut rest = text;
    while let Some((before, (inside, after))) = rest
        .split_once('{')
        .and_then(|(before, after)| Some((before, after.split_once('}')?)))
        && all.len() * inside.split(',').count() <= MOST_ALTERNATIVES
    {
        all = all
            .iter()
            .flat_map(|start| {
                inside
                    .split(',')
                    .map(move |one| [start, before, one].concat())
            })
            .collect();
        rest = after;
    }
    all.into_iter().map(|start| start + rest).collect()
}

fn pieces(mut text: &str, has_dates: bool) -> Vec<Piece> {
    let mut pieces = Vec::new();
    while let Some(first) = text.chars().next() {
        let after = &text[first.len_utf8()..];
        let (piece, rest) = match (first, after.split_once(']')) {
            ('*', _) => (Piece::Any, after),
            ('?', _) => (Piece::OneOf(true, Vec::new()), after),
            ('[', Some((set, rest))) if !set.is_empty() => (one_of(set), rest),
            _ => {
                let (run, rest) = text.split_at(
                    first.len_utf8() + after.find(['*', '?', '[']).unwrap_or(after.len()),
                );
                (
                    if has_dates && run.contains('%') {
                        Piece::Field(run.into())
                    } else {
                        Piece::Text(run.into())
                    },
                    rest,
                )
            }
        };
        pieces.push(piece);
        text = rest;
    }
    pieces
}

fn one_of(set: &str) -> Piece {
    let others = set.strip_prefix(['!', '^']);
    let letters: Vec<char> = others.unwrap_or(set).chars().collect();
    let (mut ranges, mut rest) = (Vec::new(), &letters[..]);
    while let [from, '-', to, after @ ..] | [from @ to, after @ ..] = rest {
        ranges.push((*from, *to));
        rest = after;
    }
    Piece::OneOf(others.is_some(), ranges)
}

/// How many bytes at the beginning of a text are a date in a format of strftime.
fn date_length(format: &str, text: &str) -> Option<usize> {
    let (date, length) = BrokenDownTime::parse_prefix(format, text).ok()?;
    // `%Y` would take the `-` of `shop-2026` for a sign, and the `1` of `db1` for a year.
    date.year()
        .is_none_or(|year| (1970..2200).contains(&year))
        .then_some(length)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    #[test]
    fn a_pattern_matches_as_in_a_shell() {
        for (pattern, yes, no) in [
            (
                "db-*.sql.gz",
                "db-.sql.gz db-1.sql.gz.sql.gz",
                "db-1.sql.gz.tmp xdb-1.sql.gz",
            ),
            ("db-??", "db-01 db-äö", "db-1 db-123"),
            ("[a-cx]*[!0-9]", "a1b x-", "d1b a1"),
            ("*.{sql,tar}.gz", "a.sql.gz a.tar.gz", "a.zip.gz"),
            ("a[b{*", "a[b{c", "ab"),
            (
                "*-%F.sql",
                "shop-2026-12-18.sql a-1-2026-12-18.sql",
                "shop-2026-13-18.sql shop.sql",
            ),
        ] {
            let matches = |name: &str| NamePattern::new(pattern, true).read(name).is_some();
            assert!(
                yes.split(' ').all(matches) && !no.split(' ').any(matches),
                "{pattern}"
            );
        }
        assert!(NamePattern::new("100%*", false).read("100%d").is_some());
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn a_star_stands_for_any_part_of_a_name(name in "[a-cä.-]{0,12}", from in 0..12_usize, length in 0..12_usize) {
            let letters = || name.chars();
            let pattern: String = letters().take(from).chain(['*']).chain(letters().skip(from + length)).collect();
            prop_assert!(NamePattern::new(&pattern, true).read(&name).is_some());
        }

        #[test]
        fn any_pattern_is_read_without_a_panic(pattern in "(\\PC|[*?\\[\\]{},!%F-]){0,30}", name in "\\PC{0,30}") {
            let _ = NamePattern::new(&pattern, true).read(&name);
        }
    }
}
