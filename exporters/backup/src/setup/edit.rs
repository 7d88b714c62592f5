//! Pure: adds targets to a configuration file. Not a byte of the rest changes, except that
//! `targets: {}` loses its braces.

use gjallarhorn_service::setup::ConfigFile;
use gjallarhorn_setup::yaml::with_marked_keys;

use crate::config::Config;
use crate::discover::NewTarget;

/// The section of a configuration with only these targets.
pub(super) fn section(targets: &[NewTarget]) -> String {
    format!("backup:\n  targets:\n{}", lines(targets))
}

fn lines(targets: &[NewTarget]) -> String {
    targets.iter().map(|target| target.yaml.as_str()).collect()
}

/// The text of the file with further targets; `None` if it would then mean anything else than it
/// did, and these targets.
pub(super) fn with_targets(file: &ConfigFile<'_, Config>, new: &[NewTarget]) -> Option<String> {
    // No key can follow the braces with which all targets were dropped.
    let mut text = String::new();
    for line in file.text.split_inclusive('\n') {
        if line.trim_start().starts_with("targets: {}") {
            text.push_str(&line.replacen(" {}", "", 1));
        } else {
            text.push_str(line);
        }
    }

    with_marked_keys(&text, &["backup", "targets"], &lines(new))
        .filter(|text| (file.section_in)(text).is_some())
}

#[cfg(test)]
mod tests {
    use gjallarhorn_service::config::parse;
    use gjallarhorn_service::setup::without_additions;

    use super::*;

    fn photos() -> Vec<NewTarget> {
        let yaml = "    # rsync, started by /etc/cron.d/photos.\n    photos:\n      runs: {}\n      cron: 30 2 * * *\n";
        vec![NewTarget {
            name: "photos".into(),
            about: "rsync".into(),
            location: "this host".into(),
            yaml: yaml.into(),
        }]
    }

    /// A configuration file with one other section.
    #[derive(Default, serde::Deserialize)]
    #[serde(default, deny_unknown_fields)]
    struct File {
        backup: Config,
        #[serde(rename = "zfs")]
        _zfs: serde::de::IgnoredAny,
    }

    fn section_in(text: &str) -> Option<Config> {
        Some(parse::<File>("", text).ok()?.backup)
    }

    fn with_photos(text: &str) -> Option<String> {
        let section = &section_in(text).unwrap_or_default();
        with_targets(
            &ConfigFile {
                path: "".as_ref(),
                text,
                section,
                section_in: &section_in,
            },
            &photos(),
        )
    }

    fn names(text: &str) -> Vec<String> {
        section_in(text).unwrap().targets.into_keys().collect()
    }

    #[test]
    fn targets_are_added_and_removed_without_a_change_to_the_rest() {
        for (text, expected) in [
            ("", &["photos"][..]),
            ("backup:\n  interval: 1h\n", &["photos"]),
            ("# only a comment", &["photos"]),
            ("zfs: {interval: 1m}\n", &["photos"]),
            (
                "backup:\n  interval: 1h\n  targets:   # mine\n    dumps:\n      runs: {}\n",
                &["dumps", "photos"],
            ),
            (
                "backup:\n   targets:\n\n      # mine\n      dumps: {runs: {}}\nzfs:\n  interval: 1m\n",
                &["dumps", "photos"],
            ),
            (
                "backup:\r\n  targets:\r\n    dumps: {runs: {}}\r\n",
                &["dumps", "photos"],
            ),
        ] {
            let edited = with_photos(text).unwrap_or_else(|| panic!("{text:?} was not edited"));
            assert_eq!(names(&edited), expected, "{edited}");
            let (rest, removed) = without_additions(&edited).unwrap();
            assert_eq!(rest.trim_end(), text.trim_end(), "{edited}");
            assert!(
                removed.contains("photos:") && !removed.contains("dumps"),
                "{removed}"
            );
        }
    }

    #[test]
    fn targets_are_added_after_all_were_dropped() {
        let edited = with_photos("backup:\n  targets: {} # none\nzfs: {}\n").unwrap();
        assert_eq!(names(&edited), ["photos"], "{edited}");
    }

    #[test]
    fn a_file_that_cannot_be_edited_safely_is_left_alone() {
        for text in [
            "backup: {targets: {dumps: {runs: {}}}}\n",
            "backup:\n  targets: {dumps: {runs: {}}}\n",
            "backup:\n  targets:\n    photos: {runs: {}, every: 1h}\n",
            "zzz: 1\n",
        ] {
            assert_eq!(with_photos(text), None, "{text}");
        }
    }
}
