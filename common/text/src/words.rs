//! The words of a sentence about a fault.

use std::net::IpAddr;

/// A longer word that begins with a digit is a serial number or a guid.
const LONGEST_AMOUNT: usize = 12;

/// The words of a text without its amounts and times, which may change with each evaluation of a
/// rule. The digits of a name, an address, a serial number or a guid stay.
pub fn without_amounts(text: &str) -> impl Iterator<Item = &str> {
    text.split_whitespace()
        .map(|word| word.trim_matches(|letter: char| letter.is_ascii_punctuation()))
        .filter(|word| !is_amount(word))
}

fn is_amount(word: &str) -> bool {
    // Prometheus writes a value that a rule does not round with up to 17 digits.
    let is_fraction = word.matches('.').count() == 1;
    word.starts_with(|letter: char| letter.is_ascii_digit())
        && (word.len() <= LONGEST_AMOUNT || is_fraction)
        && word.parse::<IpAddr>().is_err()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_stay_and_amounts_go() {
        let text = "pi-2: 10.0.0.7 lost (…0003, 9381775355484031796), 93.23456789012345% for 5m 3s";
        assert_eq!(
            Vec::from_iter(without_amounts(text)).join(" "),
            "pi-2 10.0.0.7 lost …0003 9381775355484031796 for"
        );
    }
}
