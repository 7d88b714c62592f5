//! Names in messages.

use gjallarhorn_daemon::text::{first_names, printable};

/// A name less similar than this is not suggested (Jaro-Winkler similarity, 0 to 1).
const MIN_SIMILARITY: f64 = 0.75;
/// The most characters of a text that are repeated.
const LONGEST: usize = 100;

/// A text of a file or a server for the terminal: without control characters, and not too long.
pub(super) fn shown(text: &str) -> String {
    printable(text, LONGEST)
}

/// ` Did you mean X?`, or nothing if no name is similar.
pub(super) fn suggestion<'a>(name: &str, known: impl IntoIterator<Item = &'a str>) -> String {
    let name = shown(name).to_lowercase();
    // Jaro-Winkler prefers a common beginning, which many alerts have. Pairs of letters tell those
    // apart.
    let likeness = |other: &str| {
        let other = shown(other).to_lowercase();
        (
            strsim::jaro_winkler(&name, &other),
            strsim::sorensen_dice(&name, &other),
        )
    };
    let alike = known.into_iter().map(|other| (likeness(other), other));
    let alike = alike.filter(|((letters, pairs), _)| letters.max(*pairs) >= MIN_SIMILARITY);
    let nearest = alike
        .map(|((letters, pairs), other)| (letters + pairs, other))
        .max_by(|one, other| one.0.total_cmp(&other.0));
    nearest
        .map(|(_, other)| format!(" Did you mean `{}`?", shown(other)))
        .unwrap_or_default()
}

/// The first names, in one line.
pub(super) fn listed<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    const SHOWN: usize = 12;
    first_names(names.into_iter().map(shown), SHOWN)
}
