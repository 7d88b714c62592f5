//! The file names in dqlite's data folder, and what they say together: where the log ends, and
//! which entries are missing.

use gjallarhorn_text::is_digits;

/// The files of the data folder by kind.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Listing {
    /// First and last index of each closed segment, sorted.
    pub closed: Vec<(u64, u64)>,
    /// The numbers of the open segments, sorted. They are being written or ready for it.
    pub open: Vec<u64>,
    /// Complete snapshots, of which both files exist; the newest is last.
    pub snapshots: Vec<Snapshot>,
    /// Files that dqlite found corrupt and set aside.
    pub corrupt: u64,
}

impl Listing {
    /// From the names of the files.
    pub fn of<'a>(names: impl IntoIterator<Item = &'a str>) -> Listing {
        let mut listing = Listing::default();
        let (mut data, mut meta) = (Vec::new(), Vec::new());
        for one in names {
            match name(one) {
                Name::Closed { first, last } => listing.closed.push((first, last)),
                Name::Open(counter) => listing.open.push(counter),
                Name::Snapshot(snapshot) => data.push(snapshot),
                Name::SnapshotMeta(snapshot) => meta.push(snapshot),
                Name::Corrupt => listing.corrupt += 1,
                Name::Metadata | Name::Other => {}
            }
        }
        listing.closed.sort_unstable();
        listing.open.sort_unstable();
        data.sort_unstable();
        meta.retain(|snapshot| data.binary_search(snapshot).is_ok());
        meta.sort_unstable();
        listing.snapshots = meta;
        listing
    }

    /// The newest snapshot.
    #[must_use]
    pub fn snapshot(&self) -> Option<Snapshot> {
        self.snapshots.last().copied()
    }

    /// The last index that is not in an open segment. dqlite closes the open segment before it
    /// writes a snapshot, so open segments continue after both.
    #[must_use]
    pub fn settled(&self) -> u64 {
        let closed = self.closed.last().map_or(0, |(_, last)| *last);
        closed.max(self.snapshot().map_or(0, |snapshot| snapshot.index))
    }

    /// The number of gaps: between two closed segments, or between the snapshot and the first of
    /// them.
    #[must_use]
    pub fn gaps(&self) -> u64 {
        let in_snapshot = self.snapshot().map_or(0, |snapshot| snapshot.index);
        let before = self
            .closed
            .first()
            .is_some_and(|(first, _)| *first > in_snapshot.saturating_add(1));
        let between = self.closed.windows(2).filter(|pair| match pair {
            [(_, last), (first, _)] => last.checked_add(1) != Some(*first),
            _ => false,
        });
        u64::from(before) + between.count() as u64
    }
}

/// A snapshot, by its name `snapshot-TERM-INDEX-TIMESTAMP`. The timestamp counts from the boot of
/// the machine; the modification time of the file says when the snapshot was taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Snapshot {
    /// Term of its last entry.
    pub term: u64,
    /// Index of its last entry.
    pub index: u64,
    /// Distinguishes snapshots of the same entry.
    pub timestamp: u64,
}

/// The kind of a file, by its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Name {
    /// `metadata1` or `metadata2`.
    Metadata,
    /// A closed segment of the log.
    Closed {
        /// Index of its first entry, from 1.
        first: u64,
        /// Index of its last entry, not before the first.
        last: u64,
    },
    /// An open segment, by its number: it is being written, or ready for it.
    Open(u64),
    /// The data of a snapshot.
    Snapshot(Snapshot),
    /// The metadata of a snapshot, without which its data is not valid.
    SnapshotMeta(Snapshot),
    /// A file that dqlite found corrupt and set aside (`corrupt-TIME-NAME`; 1.17 and later).
    Corrupt,
    /// Something else: certificates, YAML files, temporary files.
    Other,
}

/// The kind of a file. Only names that dqlite itself writes are recognised, so numbers must have
/// all their digits.
#[must_use]
pub(crate) fn name(name: &str) -> Name {
    if matches!(name, "metadata1" | "metadata2") {
        return Name::Metadata;
    }
    if name.starts_with("corrupt-") {
        return Name::Corrupt;
    }
    if let Some(counter) = name.strip_prefix("open-") {
        return number(counter).map_or(Name::Other, Name::Open);
    }
    if let Some(rest) = name.strip_prefix("snapshot-") {
        return snapshot(rest).unwrap_or(Name::Other);
    }
    closed(name).unwrap_or(Name::Other)
}

fn closed(name: &str) -> Option<Name> {
    let (first, last) = name.split_once('-')?;
    let has_all_digits = first.len() >= 16 && last.len() >= 16;
    let (first, last) = (number(first)?, number(last)?);
    (has_all_digits && 1 <= first && first <= last).then_some(Name::Closed { first, last })
}

fn snapshot(rest: &str) -> Option<Name> {
    let (rest, meta) = rest
        .strip_suffix(".meta")
        .map_or((rest, false), |rest| (rest, true));
    let mut parts = rest.split('-').map(number);
    let (term, index, timestamp, end) =
        (parts.next()??, parts.next()??, parts.next()??, parts.next());
    let snapshot = Snapshot {
        term,
        index,
        timestamp,
    };
    let name = if meta {
        Name::SnapshotMeta(snapshot)
    } else {
        Name::Snapshot(snapshot)
    };
    end.is_none().then_some(name)
}

/// A number of digits only: `parse` alone would accept a plus sign.
fn number(digits: &str) -> Option<u64> {
    if !is_digits(digits) {
        return None;
    }
    digits.parse().ok()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn closed(first: u64, last: u64) -> String {
        format!("{first:016}-{last:016}")
    }

    fn listing(closed_segments: &[(u64, u64)], others: &[&str]) -> Listing {
        let names: Vec<_> = closed_segments
            .iter()
            .map(|(first, last)| closed(*first, *last))
            .collect();
        Listing::of(
            names
                .iter()
                .map(String::as_str)
                .chain(others.iter().copied()),
        )
    }

    #[test]
    fn a_complete_log_has_no_gap() {
        let whole = listing(
            &[(301, 400), (1, 1), (2, 300)],
            &["open-2", "open-1", "metadata1", "cluster.key"],
        );
        assert_eq!(
            (whole.gaps(), whole.settled(), whole.open.as_slice()),
            (0, 400, [1, 2].as_slice())
        );
        assert_eq!(listing(&[], &[]).gaps(), 0);
        assert_eq!(listing(&[], &[]).settled(), 0);
    }

    #[test]
    fn gaps_are_counted() {
        assert_eq!(listing(&[(1, 10), (12, 20), (30, 40)], &[]).gaps(), 2);
        assert_eq!(listing(&[(2, 10)], &[]).gaps(), 1);
        // An entry that is in two segments counts as a gap too: dqlite drops the older segment.
        assert_eq!(listing(&[(1, 10), (10, 20)], &[]).gaps(), 1);
    }

    #[test]
    fn entries_in_a_snapshot_are_not_missing() {
        let files = [
            "snapshot-1-100-5",
            "snapshot-1-100-5.meta",
            "snapshot-2-300-9",
            "snapshot-2-300-9.meta",
        ];
        let truncated = listing(&[(101, 250), (251, 320)], &files);
        assert_eq!((truncated.gaps(), truncated.settled()), (0, 320));
        assert_eq!(
            truncated.snapshot(),
            Some(Snapshot {
                term: 2,
                index: 300,
                timestamp: 9
            })
        );
        // A snapshot that was installed from the leader replaces the whole log.
        assert_eq!(listing(&[], &files).settled(), 300);
        assert_eq!(listing(&[(302, 310)], &files).gaps(), 1);
    }

    #[test]
    fn a_snapshot_needs_both_files() {
        let data = listing(&[], &["snapshot-1-100-5"]);
        let meta = listing(&[], &["snapshot-1-100-5.meta"]);
        assert_eq!((data.snapshot(), meta.snapshot()), (None, None));
    }

    proptest! {
        #[test]
        fn no_folder_makes_it_panic(segments in prop::collection::vec((1_u64.., 1_u64..), 0..20)) {
            let names: Vec<_> = segments.iter().map(|(first, last)| closed(*first, *last)).collect();
            let listing = Listing::of(names.iter().map(String::as_str));
            prop_assert!(listing.gaps() as usize <= listing.closed.len());
            prop_assert!(listing.settled() >= listing.closed.last().map_or(0, |(_, last)| *last));
        }
    }

    #[test]
    fn names_that_dqlite_writes_are_recognised() {
        let snapshot = Snapshot {
            term: 2,
            index: 1024,
            timestamp: 88_000,
        };
        for (text, expected) in [
            ("metadata1", Name::Metadata),
            (
                "0000000000000001-0000000000000512",
                Name::Closed {
                    first: 1,
                    last: 512,
                },
            ),
            (
                "10000000000000000-10000000000000001",
                Name::Closed {
                    first: 10u64.pow(16),
                    last: 10u64.pow(16) + 1,
                },
            ),
            ("open-3", Name::Open(3)),
            ("snapshot-2-1024-88000", Name::Snapshot(snapshot)),
            ("snapshot-2-1024-88000.meta", Name::SnapshotMeta(snapshot)),
            ("corrupt-0000001700000000000-open-1", Name::Corrupt),
        ] {
            assert_eq!(name(text), expected, "{text}");
        }
    }

    #[test]
    fn all_other_names_are_something_else() {
        for text in [
            "",
            "metadata3",
            "metadata1.tmp",
            "open-",
            "open-+1",
            "open-1.tmp",
            "open-99999999999999999999",
            "1-2",
            "0000000000000002-0000000000000001",
            "0000000000000000-0000000000000001",
            "0000000000000001-",
            "snapshot-2-1024",
            "snapshot-2-1024-3-4",
            "snapshot-2-1024-x",
            "tmp-snapshot-2-1024-3",
            "cluster.yaml",
        ] {
            assert_eq!(name(text), Name::Other, "{text}");
        }
    }

    proptest! {
        #[test]
        fn no_name_makes_it_panic(text in "\\PC{0,60}") {
            let _ = name(&text);
        }

        #[test]
        fn every_name_of_a_closed_segment_is_recognised(first in 1_u64.., more in 0_u64..) {
            let last = first.saturating_add(more);
            prop_assert_eq!(name(&format!("{first:016}-{last:016}")), Name::Closed { first, last });
        }
    }
}
