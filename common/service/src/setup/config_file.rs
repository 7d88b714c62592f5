//! Pure: adds marked lines to the configuration file, and removes them again. Not a byte of the
//! rest changes.

use std::path::Path;

/// The line before those that `setup` adds.
pub const BEGIN: &str =
    "# Added by `gjallarhorn-exporter setup`. `setup --undo` deletes everything from here";
/// The line after them.
pub const END: &str = "# to here.";

/// The configuration file, with the changes of the roles before this one.
pub struct ConfigFile<'a, Config> {
    /// Where it is. It may not exist yet.
    pub path: &'a Path,
    /// Its text.
    pub text: &'a str,
    /// The role's section of it.
    pub section: &'a Config,
    /// The role's section in an edited text; `None` if that is invalid, or if another section has
    /// changed.
    pub section_in: &'a dyn Fn(&str) -> Option<Config>,
}

/// A change of the configuration file.
#[derive(Debug, PartialEq, Eq)]
pub struct Edit {
    /// Its whole new text.
    pub text: String,
    /// What changes, for the user. Several lines.
    pub about: String,
}

/// The text without the marked lines, and those lines. `None` if an end is missing: the block would
/// then reach into what somebody else wrote.
#[must_use]
pub fn without_additions(text: &str) -> Option<(String, String)> {
    let (mut rest, mut removed, mut is_added) = (String::new(), String::new(), false);
    for line in text.split_inclusive('\n') {
        is_added |= line.trim() == BEGIN;
        (if is_added { &mut removed } else { &mut rest }).push_str(line);
        is_added &= line.trim() != END;
    }
    (!is_added).then_some((rest, removed))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_additions_are_removed() {
        let added = |section| format!("{BEGIN}\n{section}\n{END}\n");
        let edited =
            "zfs: {}\n".to_owned() + &added("backup: {}") + &added("house:\n  network: {}");
        let (rest, removed) = without_additions(&edited).unwrap();
        assert_eq!(rest, "zfs: {}\n");
        assert!(
            removed.contains("backup:") && removed.contains("network:"),
            "{removed}"
        );
        assert_eq!(without_additions(&edited.replace(END, "")), None);
        assert_eq!(
            without_additions("zfs: {}\n"),
            Some(("zfs: {}\n".into(), String::new()))
        );
    }
}
