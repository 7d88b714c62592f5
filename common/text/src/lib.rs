//! Host names, digits, durations, wildcards, words and the arguments of commands, as all crates
//! read and write them. No input or output, and no dependencies.

pub mod duration;
pub mod host;
pub mod shell;
pub mod wildcard;
pub mod words;

/// Whether a text is one or more ASCII digits. `str::parse` would also accept a sign.
#[must_use]
pub fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a character moves the cursor of a terminal, separates lines, or reorders text (Unicode
/// Bidirectional Algorithm, UAX #9).
#[must_use]
pub fn controls_display(letter: char) -> bool {
    letter.is_control()
        || matches!(letter, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{200e}' | '\u{200f}' | '\u{061c}')
}
