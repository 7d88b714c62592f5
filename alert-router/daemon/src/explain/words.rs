//! The words in which a person asks.

/// The most words that count.
const MAX_WORDS: usize = 32;

/// Words of a message, such as `odin tank`, in any case.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Words(Vec<String>);

impl Words {
    /// The words of a text, without the marks and punctuation around them.
    pub fn new(text: &str) -> Words {
        let words = text.split_whitespace();
        let words = words.map(|word| word.trim_matches(|letter: char| !letter.is_alphanumeric()));
        let words = words.filter(|word| !word.is_empty()).take(MAX_WORDS);
        Words(words.map(str::to_lowercase).collect())
    }

    /// Whether each is in one of the texts, and not as a part of a longer name: `odin` is in
    /// `odin.lan:9100` and `nvidia` in `nvidia-persistenced`, but `pi-1` is not in `pi-10`. No
    /// words name nothing.
    pub(crate) fn are_in<'a>(&self, texts: impl IntoIterator<Item = &'a String>) -> bool {
        let mut all = String::new();
        for text in texts {
            all.extend([text, " "]);
        }
        let all = all.to_lowercase();

        !self.0.is_empty() && self.0.iter().all(|word| has_word(&all, word))
    }
}

/// The id of a group as the footer of its messages has it.
pub(crate) fn short_id(group: &str) -> String {
    group.chars().take(8).collect()
}

fn has_word(text: &str, word: &str) -> bool {
    let is_of_name = |letter: char| letter.is_alphanumeric() || "-_".contains(letter);
    text.match_indices(word).any(|(start, _)| {
        let (before, rest) = text.split_at(start);
        let (_, after) = rest.split_at(word.len());
        // A number after a hyphen tells hosts apart, and a word after it does not.
        let after = match after.strip_prefix('-') {
            Some(next) if next.starts_with(char::is_alphabetic) => "",
            _ => after,
        };
        !before.ends_with(is_of_name) && !after.starts_with(is_of_name)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_is_a_whole_name_or_the_part_before_its_domain() {
        let texts = [
            "pi-10: pool Tänk/photos",
            "https://wiki.example.org/ nvidia-smi",
        ]
        .map(str::to_owned);
        for (words, is_found) in [
            ("🔴 pi-10: TÄNK", true),
            ("wiki.example.org photos", true),
            ("wiki", true),
            ("nvidia", true),
            ("pi-1", false),
            ("pi", false),
            ("änk", false),
            ("pi-10 usb", false),
            ("%", false),
            ("", false),
        ] {
            assert_eq!(Words::new(words).are_in(&texts), is_found, "{words}");
        }
    }
}
