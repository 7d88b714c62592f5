//! Texts of users and servers, as messages and log lines repeat them.

/// The most characters that are repeated of an answer of a server.
const MAX_SHOWN: usize = 200;

/// At most `longest` characters of `text`. Control characters are left out, because they could
/// forge a log line or change a terminal.
pub fn printable(text: &str, longest: usize) -> String {
    text.chars()
        .filter(|letter| !letter.is_control())
        .take(longest)
        .collect()
}

/// A text of a server, fit for a terminal or a log line.
pub fn shown(text: &str) -> String {
    printable(text, MAX_SHOWN)
}

/// The first `count` names in one line, and how many more there are.
pub fn first_names(names: impl Iterator<Item = String>, count: usize) -> String {
    let all: Vec<String> = names.collect();
    if all.len() <= count {
        return all.join(", ");
    }
    format!("{} and {} more", all[..count].join(", "), all.len() - count)
}

/// `node swap on`, of `NodeSwapOn`.
pub fn spaced(name: &str) -> String {
    let mut words = String::new();
    let mut is_in_word = false;
    for letter in name.chars() {
        // Capitals that follow each other are one abbreviation.
        if is_in_word && letter.is_uppercase() {
            words.push(' ');
        }
        is_in_word = letter.is_lowercase();
        words.extend(letter.to_lowercase());
    }
    words
}
