//! The patterns with which a backup program leaves out files.
//!
//! They are those of `restic backup --exclude` (restic's `internal/filter`). A kopia server tells
//! only that something was left out, not by which rule.

use gjallarhorn_text::wildcard::{Piece, is_match};

/// Restic does not try every way to match a pattern that has `**` more often.
const MOST_DOUBLE_STARS: usize = 2;

/// What a backup is known to leave out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Excludes {
    /// As they were given to the program.
    pub patterns: Vec<String>,
    /// Whether it is known to leave out more, and not what.
    pub has_unnamed: bool,
}

/// A file or folder in a path. `None` stands for all that a folder has.
type Name<'a> = Option<&'a str>;

impl Excludes {
    /// Whether the folder `path` is left out of a backup of the folder `root`, which is `path` or
    /// above it. Also if all that is in it is left out. `None` if that cannot be told.
    #[must_use]
    pub fn leave_out(&self, root: &str, path: &str) -> Option<bool> {
        let patterns: Vec<Pattern> = self
            .patterns
            .iter()
            .filter(|text| !text.is_empty())
            .map(|text| Pattern::parse(text))
            .collect::<Option<_>>()?;
        let top = names(root).count();
        let inside: Vec<Name> = names(path).map(Some).chain([None]).collect();
        let depth = inside.len() - 1;
        // The last pattern that matches decides, and restic does not enter a folder that it leaves
        // out.
        let excluding = |names: &[Name]| {
            patterns
                .iter()
                .rposition(|pattern| pattern.matches(names))
                .filter(|last| !patterns[*last].is_negated)
        };
        if (top + 1..=depth).any(|length| excluding(&inside[..length]).is_some()) {
            return Some(true);
        }
        if let Some(last) = excluding(&inside) {
            let has_exception = patterns[last..]
                .iter()
                .any(|pattern| pattern.is_negated && pattern.reaches(&inside));
            // A later pattern may take some of its files back in.
            return if has_exception { None } else { Some(true) };
        }
        // Only restic 0.19 and later enter a folder that is both given to them and excluded.
        let is_unclear =
            excluding(&inside[..top.min(depth)]).is_some() || self.has_unnamed && depth > top;
        if is_unclear { None } else { Some(false) }
    }
}

fn names(path: &str) -> impl Iterator<Item = &str> {
    path.split('/').filter(|name| !["", "."].contains(name))
}

struct Pattern {
    /// It begins with `!`, and takes back what earlier ones left out.
    is_negated: bool,
    /// It begins with `/`. Others match at any depth.
    is_absolute: bool,
    steps: Vec<Step>,
}

enum Step {
    /// `**`: any number of folders.
    Folders,
    Name(Vec<Piece>),
}

impl Pattern {
    /// `None` if it is invalid, or its meaning is in doubt.
    fn parse(text: &str) -> Option<Pattern> {
        let (is_negated, text) = text
            .strip_prefix('!')
            .map_or((false, text), |rest| (true, rest));
        let is_absolute = text.starts_with('/');
        let step = |name| match name {
            ".." => None,
            "**" => Some(Step::Folders),
            name => pieces(name).map(Step::Name),
        };
        let mut steps: Vec<Step> = names(text).map(step).collect::<Option<_>>()?;
        if steps.is_empty() && !is_absolute {
            // `.` is the name of no file.
            steps.push(Step::Name(Vec::new()));
        }
        let double_stars = steps
            .iter()
            .filter(|step| matches!(step, Step::Folders))
            .count();
        // Each `**` multiplies the time that a match takes.
        if double_stars > MOST_DOUBLE_STARS {
            return None;
        }
        Some(Pattern {
            is_negated,
            is_absolute,
            steps,
        })
    }

    /// Whether it matches the path, or a folder above it.
    fn matches(&self, names: &[Name]) -> bool {
        self.ends(names, false).contains(&true)
    }

    /// Whether it may match something at the end of the path or below it.
    fn reaches(&self, names: &[Name]) -> bool {
        self.ends(names, true).contains(&true)
    }

    /// For each number of names, whether a match can end after them. With `may` it is enough that
    /// some name could match.
    fn ends(&self, names: &[Name], may: bool) -> Vec<bool> {
        let mut ends: Vec<bool> = (0..=names.len())
            .map(|length| length == 0 || !self.is_absolute)
            .collect();
        for step in &self.steps {
            if may && ends[names.len()] {
                break;
            }
            match step {
                Step::Folders => {
                    (1..ends.len()).for_each(|length| ends[length] |= ends[length - 1])
                }
                Step::Name(pieces) => {
                    let is_match = |name: &Name| match name {
                        Some(name) => is_match(pieces, name),
                        None => {
                            may || !pieces.is_empty()
                                && pieces.iter().all(|piece| *piece == Piece::Any)
                        }
                    };
                    let next = names
                        .iter()
                        .zip(&ends)
                        .map(|(name, is_end)| *is_end && is_match(name));
                    ends = std::iter::once(false).chain(next).collect();
                }
            }
        }
        ends
    }
}

/// The syntax of Go's `filepath.Match`.
fn pieces(text: &str) -> Option<Vec<Piece>> {
    let mut letters = text.chars().peekable();
    let mut pieces = Vec::new();
    let only = |letter| Piece::Text(String::from(letter));
    while let Some(letter) = letters.next() {
        pieces.push(match letter {
            '*' => Piece::Any,
            '?' => Piece::OneOf(true, Vec::new()),
            '\\' => only(letters.next()?),
            '[' => {
                let is_negated = letters.next_if_eq(&'^').is_some();
                let mut ranges = Vec::new();
                while ranges.is_empty() || letters.next_if_eq(&']').is_none() {
                    let first = in_class(&mut letters)?;
                    let last = if letters.next_if_eq(&'-').is_some() {
                        in_class(&mut letters)?
                    } else {
                        first
                    };
                    ranges.push((first, last));
                }
                Piece::OneOf(is_negated, ranges)
            }
            letter => only(letter),
        });
    }
    Some(pieces)
}

fn in_class(letters: &mut impl Iterator<Item = char>) -> Option<char> {
    match letters.next()? {
        '-' | ']' => None,
        '\\' => letters.next(),
        letter => Some(letter),
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    fn excludes(patterns: &[&str]) -> Excludes {
        Excludes {
            patterns: patterns.iter().map(|&pattern| pattern.to_owned()).collect(),
            ..Excludes::default()
        }
    }

    /// `tests/restic/excludes.rs` compares more with restic itself.
    #[test]
    fn a_folder_is_left_out_if_it_or_one_above_it_or_all_in_it_is_excluded() {
        for (patterns, left_out) in [
            (&[][..], Some(false)),
            (&["/srv/media/photos"], Some(true)),
            (&["/srv/media/"], Some(true)),
            (&["photos"], Some(true)),
            (
                &[
                    "/photos",
                    "photo",
                    "Photos",
                    "*.jpg",
                    "/srv/media/photos/cache",
                    "",
                    ".",
                ],
                Some(false),
            ),
            (&["/srv/**/ph[a-z]t?s"], Some(true)),
            (&["/srv/media/photos/*"], Some(true)),
            (&["/srv/media/*", "!/srv/media/photos"], Some(false)),
            (&["/srv/media", "!/srv/media/photos"], Some(true)),
            (&["/srv/media/photos/*", "!/srv/other"], Some(true)),
            (&["/srv/media/photos/*", "!*.jpg"], None),
            (&["/srv/media/photos/*", "!/srv/media/photos/2026"], None),
            (&["/srv", "!/srv/media"], None),
            (&["[photos"], None),
        ] {
            assert_eq!(
                excludes(patterns).leave_out("/srv", "/srv/media/photos"),
                left_out,
                "{patterns:?}"
            );
        }
    }

    #[test]
    fn with_unnamed_excludes_only_the_folder_itself_is_known_to_be_there() {
        let excludes = Excludes {
            has_unnamed: true,
            ..excludes(&["cache"])
        };
        let left_out =
            ["/srv/", "/srv/photos", "/srv/cache"].map(|path| excludes.leave_out("/srv", path));
        assert_eq!(left_out, [Some(false), None, Some(true)]);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn nothing_is_kept_below_a_folder_that_is_left_out(
            patterns in prop::collection::vec(r"!?[ab/*?\[\]^\\.-]{0,7}", 0..4),
            path in "(/[ab]{1,2}){1,3}",
        ) {
            let excludes = Excludes { patterns, ..Excludes::default() };
            if excludes.leave_out("/", &path) == Some(true) {
                prop_assert_eq!(excludes.leave_out("/", &format!("{path}/a")), Some(true));
            }
        }
    }
}
