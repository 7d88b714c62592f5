//! Texts of users and servers, as messages and log lines repeat them.

/// The most characters that are repeated of an answer of a server.
const MAX_SHOWN: usize = 200;

/// At most `longest` characters of `text`, without those that could forge a log line, change a
/// terminal or reverse the text.
pub fn printable(text: &str, longest: usize) -> String {
    text.chars()
        .filter(|letter| !gjallarhorn_text::controls_display(*letter))
        .take(longest)
        .collect()
}

/// A line with spaces for such characters, so that labels cannot control the terminal.
pub fn harmless(line: &str) -> String {
    let line = line.replace(gjallarhorn_text::controls_display, " ");
    line.trim_end().to_owned()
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

/// A key by which `pi-2` sorts before `pi-10`.
pub fn natural_order(name: &str) -> (String, usize, String) {
    let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    (stem.to_owned(), name.len(), name.to_owned())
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
