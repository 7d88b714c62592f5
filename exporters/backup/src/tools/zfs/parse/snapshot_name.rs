//! What the name of a ZFS snapshot says about how often such snapshots are made.

use std::time::Duration;

use crate::model::Schedule;

/// Snapshots that one tool makes at one pace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Series {
    /// The name says how often: `hourly`. The time is that from one to the next, in seconds.
    Paced(&'static str, u64),
    /// The name is that of a tool, which makes them as often as it was told to.
    Tool(&'static str),
    /// The configuration names them.
    Chosen,
    /// Anything else: made by hand, or by a tool for its own purposes.
    Other,
}

const HOUR: u64 = 3600;
const DAY: u64 = 24 * HOUR;

/// The words of sanoid, pyznap and zfs-auto-snapshot.
const PACES: [(&str, Series); 7] = [
    ("frequent", Series::Paced("frequent", HOUR / 4)),
    ("frequently", Series::Paced("frequent", HOUR / 4)),
    ("hourly", Series::Paced("hourly", HOUR)),
    ("daily", Series::Paced("daily", DAY)),
    ("weekly", Series::Paced("weekly", 7 * DAY)),
    ("monthly", Series::Paced("monthly", 31 * DAY)),
    ("yearly", Series::Paced("yearly", 366 * DAY)),
];

/// How the names of other tools begin; `0` stands for any digit.
const TOOLS: [(&str, &str); 3] = [
    ("zrepl_00000000_000000", "zrepl"),
    ("auto-0000-00-00", "auto"),
    ("0000-00-00-000000", "znapzend"),
];

/// A date has so many digits. Without one, a name such as `before-weekly-cleanup` was made up by a
/// person.
const DATE_DIGITS: usize = 8;

impl Series {
    /// The snapshots that syncoid makes in order to send them. Without `--keep-sync-snap`, it keeps
    /// only the newest one for each copy.
    pub(crate) const SYNCOID: Series = Series::Tool("syncoid");

    /// The labels of all series that are made regularly.
    pub(crate) fn labels() -> impl Iterator<Item = &'static str> {
        let known = PACES
            .iter()
            .map(|(_, series)| series.label())
            .chain(TOOLS.iter().map(|(_, tool)| *tool));
        known.chain([Series::SYNCOID.label(), Series::Chosen.label()])
    }

    /// The series to which a snapshot of this name belongs (without the dataset and the `@`).
    #[must_use]
    pub(crate) fn of(name: &str) -> Series {
        let has_date = name.bytes().filter(u8::is_ascii_digit).count() >= DATE_DIGITS;
        let mut words = name.split(|letter: char| !letter.is_ascii_alphabetic());
        let pace = words.find_map(|word| PACES.iter().find(|(pace, _)| *pace == word));
        let tool = || TOOLS.iter().find(|(start, _)| begins_like(name, start));
        match (pace, tool()) {
            // The name of a host and a word of the user's choice follow.
            _ if has_date && name.starts_with("syncoid_") => Series::SYNCOID,
            (Some((_, series)), _) if has_date => *series,
            (_, Some((_, tool))) => Series::Tool(tool),
            _ => Series::Other,
        }
    }

    /// Its name for people; empty if it is the only one.
    #[must_use]
    pub(crate) fn label(self) -> &'static str {
        match self {
            Series::Paced(label, _) | Series::Tool(label) => label,
            Series::Chosen => "",
            Series::Other => "other",
        }
    }

    /// When the next one is expected, if the name says it.
    #[must_use]
    pub(crate) fn schedule(self) -> Option<Schedule> {
        match self {
            Series::Paced(_, seconds) => Some(Schedule::Every(Duration::from_secs(seconds))),
            Series::Tool(_) | Series::Chosen => None,
            Series::Other => Some(Schedule::Unscheduled),
        }
    }
}

/// Whether a snapshot was made in order to be sent: by syncoid, znapzend, or the replication of
/// Proxmox.
#[must_use]
pub(crate) fn is_for_sending(name: &str) -> bool {
    matches!(Series::of(name), Series::Tool("syncoid" | "znapzend"))
        || name.starts_with("__replicate_")
}

fn begins_like(name: &str, start: &str) -> bool {
    let is_like = |(letter, like): (u8, u8)| {
        if like == b'0' {
            letter.is_ascii_digit()
        } else {
            letter == like
        }
    };
    name.len() >= start.len() && name.bytes().zip(start.bytes()).all(is_like)
}

#[cfg(test)]
mod tests {
    use gjallarhorn_text::wildcard::matches;

    use super::*;

    #[test]
    fn the_names_of_known_tools_are_recognised() {
        for (name, label) in [
            // sanoid
            ("autosnap_2026-12-18_10:00:01_hourly", "hourly"),
            ("autosnap_2026-12-18_10:15:01_frequently", "frequent"),
            ("autosnap_2026-12-01_00:00:01_monthly", "monthly"),
            // zfs-auto-snapshot
            ("zfs-auto-snap_frequent-2026-12-18-1015", "frequent"),
            ("zfs-auto-snap_daily-2026-12-18-0625", "daily"),
            ("zfs-auto-snap_weekly-2026-12-13-0647", "weekly"),
            // pyznap
            ("pyznap_2026-01-01_00:00:00_yearly", "yearly"),
            // TrueNAS, with its own name and with one that was chosen
            ("auto-2026-12-18_00-00", "auto"),
            ("daily-2026-12-18_00-00", "daily"),
            ("zrepl_20261218_101112_000", "zrepl"),
            ("2026-12-18-101500", "znapzend"),
            ("syncoid_odin_2026-12-18:10:00:00-GMT01:00", "syncoid"),
            ("syncoid_weekly_odin_2026-12-18:10:00:00", "syncoid"),
        ] {
            assert_eq!(Series::of(name).label(), label, "{name}");
        }
    }

    #[test]
    fn nobody_expects_another_snapshot_that_was_made_by_hand() {
        for name in [
            "before-upgrade",
            "before-weekly-cleanup",
            "daily",
            "2026-12-18",
            "auto",
            "auto-2026",
            "zrepl_",
            "syncoid_test",
            "__replicate_100-0_1797595200__",
            "1797595200",
            "",
        ] {
            assert_eq!(
                Series::of(name).schedule(),
                Some(Schedule::Unscheduled),
                "{name}"
            );
        }
    }

    #[test]
    fn a_pattern_matches_the_whole_name() {
        for (pattern, name, expected) in [
            ("backup-*", "backup-2026-12-18", true),
            ("backup-*", "my-backup-2026", false),
            ("*_daily", "autosnap_2026_daily", true),
            ("*_daily", "autosnap_daily_2026", false),
            ("a*b*c", "a-b-b-c", true),
            ("a*b*c", "a-c", false),
            ("a*a", "a", false),
            ("*", "", true),
            ("exact", "exact", true),
            ("exact", "exactly", false),
            ("a?*", "ab", false),
            ("[a]?*", "[a]?é", true),
        ] {
            assert_eq!(matches(pattern, name), expected, "{pattern} {name}");
        }
    }

    proptest::proptest! {
        #[test]
        fn any_name_and_pattern_are_read(name in ".{0,40}", pattern in "[a*é0]{0,8}") {
            let _ = (Series::of(&name), matches(&pattern, &name));
        }
    }
}
