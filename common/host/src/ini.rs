//! Configuration files in the format of systemd: systemd.syntax(7).

/// Sections in the order of their files. A section can occur more than once.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ini {
    sections: Vec<Section>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Section {
    name: String,
    settings: Vec<(String, String)>,
}

impl Ini {
    /// Parses a file. Like systemd, it ignores lines that are neither a section nor `key=value`.
    #[must_use]
    pub fn parse(text: &str) -> Ini {
        let mut ini = Ini::default();
        for line in joined(text) {
            if let Some(name) = line
                .strip_prefix('[')
                .and_then(|rest| rest.strip_suffix(']'))
            {
                ini.sections.push(Section {
                    name: name.to_owned(),
                    settings: Vec::new(),
                });
            } else if let (Some(section), Some((key, value))) =
                (ini.sections.last_mut(), line.split_once('='))
            {
                section
                    .settings
                    .push((key.trim_end().to_owned(), value.trim_start().to_owned()));
            }
        }
        ini
    }

    /// Adds a later file, whose values have priority.
    pub fn append(&mut self, later: Ini) {
        self.sections.extend(later.sections);
    }

    /// The last value of a key. An empty value resets it.
    #[must_use]
    pub fn get(&self, section: &str, key: &str) -> Option<&str> {
        self.all(section, key).pop()
    }

    /// All values of a key that can be given several times. An empty value removes those before it.
    #[must_use]
    pub fn all(&self, section: &str, key: &str) -> Vec<&str> {
        let sections = self.sections.iter().filter(|one| one.name == section);
        let values = sections
            .flat_map(|one| &one.settings)
            .filter(|(name, _)| name == key);
        let mut last: Vec<&str> = values
            .rev()
            .map(|(_, value)| value.as_str())
            .take_while(|value| !value.is_empty())
            .collect();
        last.reverse();
        last
    }

    /// The names of the sections, each once, sorted.
    #[must_use]
    pub fn names(&self) -> Vec<&str> {
        let mut names: Vec<&str> = self
            .sections
            .iter()
            .map(|section| section.name.as_str())
            .collect();
        names.sort_unstable();
        names.dedup();
        names
    }
}

/// The lines without comments and surrounding spaces. A backslash at the end of a line joins it
/// with the next one.
fn joined(text: &str) -> Vec<String> {
    let mut lines = Vec::new();
    let mut open = String::new();
    for line in text.lines() {
        let line = line.trim();
        if line.starts_with(['#', ';']) || (line.is_empty() && open.is_empty()) {
            continue;
        }
        match line.strip_suffix('\\') {
            Some(part) => open = open + part + " ",
            None => lines.push(std::mem::take(&mut open) + line),
        }
    }
    if !open.is_empty() {
        lines.push(open.trim_end().to_owned());
    }
    lines
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn sections_keys_comments_and_joined_lines() {
        let ini = Ini::parse(
            "; vendor\nstray=1\n[Main]\n# Mechanism=zram\n Mechanism = none \nnothing\n\n[zram0]\nzram-size = ram \\\n# in between\n/ 2\n",
        );
        assert_eq!(ini.get("Main", "Mechanism"), Some("none"));
        assert_eq!(ini.get("zram0", "zram-size"), Some("ram  / 2"));
        assert_eq!(ini.get("Main", "nothing"), None);
        assert_eq!(ini.get("", "stray"), None);
        assert_eq!(ini.names(), ["Main", "zram0"]);
    }

    #[test]
    fn a_later_file_has_priority_and_an_empty_value_resets() {
        let mut ini = Ini::parse("[Main]\nMechanism=none\nA=1\n");
        ini.append(Ini::parse("[Main]\nMechanism=zram\nA=\n"));
        assert_eq!(
            (ini.get("Main", "Mechanism"), ini.get("Main", "A")),
            (Some("zram"), None)
        );
        ini.append(Ini::parse("[Main]\nA=2\nA=3\n"));
        assert_eq!(
            (ini.all("Main", "A"), ini.all("Main", "Mechanism")),
            (vec!["2", "3"], vec!["none", "zram"])
        );
    }

    proptest! {
        #[test]
        fn anything_is_read_without_a_panic(text in "(\\PC|\n|\\\\\n){0,200}") {
            let ini = Ini::parse(&text);
            for name in ini.names() {
                let _ = ini.get(name, "Mechanism");
            }
        }

        #[test]
        fn a_setting_is_parsed_as_it_was_written(section in "[A-Za-z0-9]{1,9}", key in "[A-Za-z-]{1,9}", value in "[a-z0-9+/]{1,9}") {
            let ini = Ini::parse(&format!("[{section}]\n{key} = {value}\n"));
            prop_assert_eq!(ini.get(&section, &key), Some(value.as_str()));
        }
    }
}
