//! Parses a kernel file with named numbers, such as `arcstats`: two lines of header, then
//! `name type value` on each line (`kstat_seq_show_named` in OpenZFS
//! `module/os/linux/spl/spl-kstat.c`).

use super::kstat::{Malformed, excerpt};

/// The content of such a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counters<'a>(Vec<(&'a str, &'a str)>);

impl<'a> Counters<'a> {
    /// Parses the text of the file.
    ///
    /// # Errors
    /// The header is missing, or the file ends within a line, whose number could then be wrong.
    pub fn parse(text: &'a str) -> Result<Self, Malformed> {
        let mut lines = text.lines().skip(1);
        if !lines
            .next()
            .is_some_and(|header| header.split_ascii_whitespace().eq(["name", "type", "data"]))
        {
            return Err(Malformed::NoColumn("data"));
        }
        if !text.ends_with('\n') {
            return Err(Malformed::BadLine(excerpt(
                lines.last().unwrap_or_default(),
            )));
        }
        let pair = |line: &'a str| {
            let (name, rest) = line.split_once(' ')?;
            Some((name, rest.trim_start().split_once(' ')?.1.trim_start()))
        };
        Ok(Counters(lines.filter_map(pair).collect()))
    }

    /// The text under this name. It may have spaces.
    #[must_use]
    pub fn text(&self, name: &str) -> Option<&'a str> {
        self.0
            .iter()
            .find(|(key, _)| *key == name)
            .map(|(_, value)| *value)
    }

    /// The number under this name; `None` if there is none, or it is negative.
    #[must_use]
    pub fn number(&self, name: &str) -> Option<u64> {
        self.text(name)?.parse().ok()
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const FILE: &str = "9 1 0x01 147 39984 5 7\nname      type data\nhits      4    1234\nfree      3    -5\n\
                        dataset_name 7    tank/my files\n";

    #[test]
    fn numbers_and_texts_are_found_by_their_whole_name() {
        let counters = Counters::parse(FILE).unwrap();
        assert_eq!(
            ["hits", "hit", "free"].map(|name| counters.number(name)),
            [Some(1234), None, None]
        );
        assert_eq!(counters.text("dataset_name"), Some("tank/my files"));
        assert_eq!(
            Counters::parse("hits 4 1\nmisses 4 2\n"),
            Err(Malformed::NoColumn("data"))
        );
    }

    proptest! {
        #[test]
        fn a_file_that_is_cut_off_gives_no_wrong_number(length in 0..FILE.len(), rest in ".*") {
            let hits = Counters::parse(&FILE[..length]).ok().and_then(|counters| counters.number("hits"));
            prop_assert!(matches!(hits, None | Some(1234)));
            let _ = Counters::parse(&format!("{}{rest}\n", &FILE[..length]));
        }
    }
}
