//! Folders over weeks, as the model judges them.

use super::series::{DAY, HOUR};
use super::*;
use crate::model::part::PartRecords;
use crate::model::{Comparison, Expectation, PartState, Schedule, Status};

/// A Sunday at 02:00 UTC.
const START: i64 = 1_793_498_400;
const LARGE: u64 = 900_000_000;
const SMALL: u64 = 500_000;

fn at(seconds: i64) -> Timestamp {
    Timestamp::from_second(seconds).unwrap()
}

/// A folder, and an exporter that reads it.
struct Folder {
    state: tempfile::TempDir,
    dumps: Dumps,
    files: BTreeMap<String, (i64, u64)>,
    /// Older files are deleted (days).
    kept: i64,
    parts: PartRecords,
    comparison: Comparison,
    last_good: Option<Timestamp>,
}

fn open(state: &tempfile::TempDir) -> Dumps {
    Dumps::new(&Paths {
        root: "/".into(),
        state: state.path().into(),
        target: "x".into(),
    })
}

impl Folder {
    fn new(kept: i64) -> Folder {
        let state = tempfile::tempdir().unwrap();
        let (dumps, files, parts, comparison) = (
            open(&state),
            BTreeMap::new(),
            PartRecords::default(),
            Comparison::default(),
        );
        Folder {
            state,
            dumps,
            files,
            kept,
            parts,
            comparison,
            last_good: None,
        }
    }

    /// `DATE` in the name stands for the day.
    fn write(&mut self, name: &str, time: i64, size: u64) {
        self.files.insert(
            name.replace("DATE", &at(time).strftime("%F").to_string()),
            (time, size),
        );
        self.files
            .retain(|_, (old, _)| time - *old < self.kept * DAY);
    }

    /// What would be told at this time.
    fn faults(&mut self, now: i64) -> Vec<String> {
        let dump = |(name, (time, size)): (&String, &(i64, u64))| Dump {
            written: Some(at(*time)),
            ..Dump::new(name.clone(), at(*time), Some(*size))
        };
        let reading = self
            .dumps
            .reading(self.files.iter().map(dump).collect(), at(now));
        let day = Duration::from_secs(86_400);
        let expected = Expectation {
            schedule: Schedule::Every(day),
            grace: day / 3,
            since: at(START),
        };
        let (status, good) = Status::compared(&reading.items[""], &expected, &self.comparison);
        self.parts.update(good.into_iter());
        self.comparison.remembered = status.baseline;
        let last_good = status.last_good.as_ref().map(|good| good.finished);
        let is_lost = last_good < std::mem::replace(&mut self.last_good, last_good);
        let is_empty = status.last.as_ref().is_some_and(Backup::is_empty);
        let own = [
            ("lost", is_lost),
            ("late", status.deadline < at(now)),
            ("empty", is_empty),
            ("shrunk", status.has_shrunk() && !is_empty),
        ];
        let parts = self
            .parts
            .states()
            .filter(|(.., state)| *state != PartState::Present);
        let own = own
            .iter()
            .filter(|(_, is_so)| *is_so)
            .map(|(word, _)| (*word).to_owned());
        own.chain(parts.map(|(name, _, state)| format!("{name} {}", state.word())))
            .collect()
    }

    /// Writes the files of some nights, ten minutes apart, and reads after each and at noon.
    /// Returns all that is told, with the first night of it. The exporter is restarted every day.
    fn nights(
        &mut self,
        nights: std::ops::Range<i64>,
        files: impl Fn(i64) -> Vec<(&'static str, u64)>,
    ) -> Vec<String> {
        let mut told = BTreeMap::new();
        for night in nights {
            let mut faults = Vec::new();
            for (place, (name, size)) in (0..).zip(files(night)) {
                self.write(name, START + night * DAY + place * 600, size);
                faults.extend(self.faults(START + night * DAY + place * 600 + 300));
            }
            self.dumps = open(&self.state);
            for fault in faults
                .into_iter()
                .chain(self.faults(START + night * DAY + 10 * HOUR))
            {
                told.entry(fault).or_insert(night);
            }
        }
        told.iter()
            .map(|(fault, night)| format!("{night}: {fault}"))
            .collect()
    }
}

const NOTHING: [&str; 0] = [];
const DATED: [(&str, u64); 2] = [("shop-DATE.sql.gz", LARGE), ("wiki-DATE.sql.gz", SMALL)];
const OVERWRITTEN: [(&str, u64); 2] = [("shop.sql.gz", LARGE), ("wiki.sql.gz", SMALL)];

#[test]
fn a_dump_that_stops_or_becomes_empty_is_named_until_it_is_back() {
    for (both, kept) in [(DATED, 7), (DATED, 1000), (OVERWRITTEN, 1000)] {
        for (place, broken) in [(0, None), (1, None), (1, Some(20))] {
            let mut folder = Folder::new(kept);
            assert_eq!(folder.nights(0..5, |_| both.to_vec()), NOTHING, "{both:?}");
            let files = |_| {
                [both[1 - place]]
                    .into_iter()
                    .chain(broken.map(|size| (both[place].0, size)))
                    .collect()
            };
            let name = SeriesName::of(&both[place].0.replace("DATE", "2026-12-18")).series;
            let fault = format!(
                "{name} {}",
                if broken.is_some() { "empty" } else { "missing" }
            );
            assert_eq!(
                folder.nights(5..15, files),
                [format!("5: {fault}")],
                "{kept}"
            );
            assert_eq!(folder.faults(START + 14 * DAY + 11 * HOUR), [fault]);
            folder.nights(15..16, |_| both.to_vec());
            assert_eq!(
                folder.nights(16..20, |_| both.to_vec()),
                NOTHING,
                "{both:?} {place} {broken:?} {kept}"
            );
        }
    }
}

#[test]
fn what_was_broken_before_the_first_reading_is_named() {
    for (nights, size, expected) in [
        (0..3, SMALL, "wiki-*.sql missing"),
        (0..63, 20, "wiki-*.sql empty"),
    ] {
        let mut folder = Folder::new(1000);
        (0..63).for_each(|night| folder.write(DATED[0].0, START + night * DAY, LARGE));
        nights.for_each(|night| folder.write(DATED[1].0, START + night * DAY + 60, size));
        assert_eq!(folder.faults(START + 62 * DAY + 300), [expected]);
    }
}

#[test]
fn a_dump_that_is_overwritten_and_never_had_data_is_not_hidden_by_the_next() {
    let mut folder = Folder::new(1000);
    for night in 0..4 {
        folder.write("wiki.sql.gz", START + night * DAY, 20);
        folder.write("shop.sql.gz", START + night * DAY + 60, LARGE);
        assert_eq!(
            folder.faults(START + night * DAY + HOUR),
            ["empty"],
            "{night}"
        );
    }
}

#[test]
fn ordinary_folders_raise_no_alarm() {
    type Files = fn(i64) -> Vec<(&'static str, u64)>;
    fn changed(night: i64) -> u64 {
        SMALL * [1, 9, 3, 30, 2][usize::try_from(night % 5).unwrap()]
    }
    let folders: [(&str, Files); 7] = [
        ("full and incremental", |night| match night % 7 {
            0 => vec![("full-DATE.tar.gz", LARGE)],
            3 => vec![("incr-DATE.tar.gz", 45)],
            _ => vec![("incr-DATE.tar.gz", changed(night))],
        }),
        ("weekly beside daily", |night| {
            DATED[usize::from(night % 7 != 0)..].to_vec()
        }),
        ("weekly instead of daily", |night| {
            vec![DATED[usize::from(night % 7 != 3)]]
        }),
        ("working days", |night| {
            DATED[..if (night + 2) % 7 < 5 && night > 0 || night == 0 {
                2
            } else {
                1
            }]
                .to_vec()
        }),
        ("made by hand", |night| match night {
            1 => vec![DATED[0], ("before-upgrade.sql", 100)],
            9 | 10 => vec![DATED[0], ("test.sql", 0)][..usize::from(night == 9) + 1].to_vec(),
            12 | 30 => vec![DATED[0], ("manual-DATE.sql", 5 * LARGE)],
            _ => vec![DATED[0]],
        }),
        ("renamed", |night| {
            vec![(
                if night < 10 {
                    "db-DATE.sql.gz"
                } else {
                    "shop-DATE.sql.zst"
                },
                LARGE,
            )]
        }),
        ("split", |_| {
            vec![
                ("home-DATE.tar.gz.001", LARGE),
                ("home-DATE.tar.gz.002", 100),
            ]
        }),
    ];
    for (about, files) in folders {
        for kept in [7, 1000] {
            let mut folder = Folder::new(kept);
            // It takes a week to learn a weekend.
            let first = folder.nights(0..8, files);
            assert!(
                first.is_empty() || about == "working days",
                "{about}, {kept}: {first:?}"
            );
            assert_eq!(folder.nights(8..32, files), NOTHING, "{about}, {kept}");
        }
    }
}

#[test]
fn full_and_incremental_backups_with_one_name_are_known_by_their_sizes() {
    let size = |night: i64| {
        if night % 7 == 0 {
            LARGE
        } else {
            SMALL * (1 + night.unsigned_abs() % 3 * 4)
        }
    };
    for kept in [7, 1000] {
        let mut folder = Folder::new(kept);
        (0..7).for_each(|night| folder.write("home-DATE.tar", START + night * DAY, size(night)));
        assert_eq!(
            folder.nights(7..23, |night| vec![("home-DATE.tar", size(night))]),
            NOTHING
        );
    }
}

#[test]
fn a_full_backup_that_stops_is_named() {
    let files = |night| {
        vec![if night % 7 == 0 && night < 20 {
            ("full-DATE.tar", LARGE)
        } else {
            ("inc-DATE.tar", SMALL)
        }]
    };
    assert_eq!(
        Folder::new(1000).nights(0..26, files),
        ["23: full-*.tar missing"]
    );
}

#[test]
fn a_single_job_that_breaks_is_noticed_whatever_its_names() {
    const RANDOM: [&str; 6] = ["kq.tar", "xb.tar", "rr.tar", "ma.tar", "zu.tar", "pt.tar"];
    for names in [["db-DATE.tar"; 6], RANDOM] {
        let files = |night: i64| {
            vec![(
                names[usize::try_from(night).unwrap()],
                if night < 5 { LARGE } else { LARGE / 3 },
            )]
        };
        assert_eq!(Folder::new(1000).nights(0..6, files), ["5: shrunk"]);
    }
    // It does not become usual, and a note that somebody has left is no backup.
    let mut folder = Folder::new(7);
    folder.nights(0..5, |_| vec![DATED[0]]);
    folder.nights(5..30, |night| {
        vec![(DATED[0].0, 400 + night.unsigned_abs() % 3)]
    });
    assert!(
        folder
            .faults(START + 30 * DAY)
            .contains(&"shrunk".to_owned())
    );
    let mut folder = Folder::new(1000);
    folder.nights(0..5, |_| vec![DATED[0]]);
    assert_eq!(folder.nights(5..6, |_| vec![("todo.txt", 50)]), ["5: late"]);
}

#[test]
fn a_file_that_grows_is_judged_when_it_is_whole() {
    for name in [DATED[0].0, OVERWRITTEN[0].0] {
        for (last, expected) in [(LARGE, &NOTHING[..]), (LARGE / 1000, &["shrunk"])] {
            let mut folder = Folder::new(1000);
            folder.nights(0..5, |_| vec![(name, LARGE)]);
            let night = START + 5 * DAY;
            for (minutes, size) in [(0, 0), (1, 100), (5, last)] {
                folder.write(name, night + minutes * 60, size);
                assert_eq!(
                    folder.faults(night + minutes * 60 + 2),
                    NOTHING,
                    "{name} {size}"
                );
            }
            let mut faults = folder.faults(night + 15 * 60);
            // The only good one was overwritten.
            faults.retain(|fault| fault == "shrunk" || name == DATED[0].0 || last == LARGE);
            assert_eq!(faults, expected, "{name}");
        }
    }
}
