//! Which backups are made by the same job: their names differ only in a date, a counter, an id or
//! the compression.

use gjallarhorn_text::is_digits;

use super::file_name::{has, is_packed};

const MONTHS_AND_DAYS: &str = "\
    jan feb mar apr may jun jul aug sep oct nov dec january february march april june july august september october november \
    december mon tue wed thu fri sat sun monday tuesday wednesday thursday friday saturday sunday";
/// Letters inside a date or behind it.
const OF_DATES: &str = "t z h m s w am pm utc gmt cet cest";
/// Words in front of a number that changes.
const COUNTED: &str = "part v vol";

/// A name without what changes from one backup to the next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SeriesName {
    /// `shop-*.sql` for `shop-2026-12-18.sql.gz`.
    pub(crate) series: String,
    /// The date and the time in it, without separators; empty if it has none.
    pub(crate) date: String,
}

/// A run of digits or of letters, or an id.
struct Word<'n> {
    /// The separators in front of it.
    before: &'n str,
    text: &'n str,
    changes: bool,
}

impl Word<'_> {
    fn digits(&self) -> usize {
        if is_digits(self.text) {
            self.text.len()
        } else {
            0
        }
    }

    /// Whether it can be a day, a month or an hour.
    fn is_short(&self) -> bool {
        (1..=2).contains(&self.digits()) || has(MONTHS_AND_DAYS, self.text)
    }

    fn is_year(&self) -> bool {
        self.digits() == 4 && (self.text.starts_with("19") || self.text.starts_with("20"))
    }
}

impl SeriesName {
    /// That of a file, which may have folders in front of it.
    #[must_use]
    pub fn of(name: &str) -> SeriesName {
        let mut words = words(name);
        let date = date(&words);
        for place in 0..words.len() {
            let (word, next) = (&words[place], words.get(place + 1));
            let before = place.checked_sub(1).map(|place| &words[place]);
            let is_alone = !word.before.is_empty() || before.is_none();
            let is_version = word.before == "."
                || next.is_some_and(|next| next.before == "." && next.digits() > 0);
            let is_counter = (date.is_empty() && is_alone && word.is_short())
                || (is_alone && is_version && next.is_none_or(|next| !next.before.is_empty()))
                || before.is_some_and(|before| !is_alone && has(COUNTED, before.text));
            let changes = date.contains(&place)
                || has(MONTHS_AND_DAYS, word.text)
                || (word.digits() > 0 && is_counter);
            words[place].changes |= changes;
        }
        let text = words[date.clone()].iter().map(|word| word.text).collect();
        // `.gz`, and the number of a rotated file or of a piece.
        let is_added =
            |word: &Word| word.before == "." && (is_packed(word.text) || word.digits() > 0);
        while words.len() > date.end.max(1) && words.pop_if(|word| is_added(word)).is_some() {}
        let mut series = String::new();
        for word in words {
            if !(word.changes && series.ends_with('*')) {
                series.extend([word.before, if word.changes { "*" } else { word.text }]);
            }
        }
        SeriesName { series, date: text }
    }
}

/// The folders at the beginning of a key that name a day or a moment: `pg/2026/12/18` of
/// `pg/2026/12/18/base/toc.dat`.
#[must_use]
pub fn dated_folder(key: &str) -> Option<&str> {
    let folders = key.rsplit_once('/')?.0;
    let words = words(folders);
    let date = date(&words);
    let digits: usize = words[date.clone()].iter().map(Word::digits).sum();
    let end: usize = words[..date.end]
        .iter()
        .map(|word| word.before.len() + word.text.len())
        .sum();
    let end = folders[end..]
        .find('/')
        .map_or(folders.len(), |rest| end + rest);
    (digits >= 8).then(|| &folders[..end])
}

fn words(mut name: &str) -> Vec<Word<'_>> {
    let mut words: Vec<Word> = Vec::new();
    while let Some(start) = name.find(char::is_alphanumeric) {
        let (before, rest) = name.split_at(start);
        let run = |is_of: &dyn Fn(char) -> bool| {
            &rest[..rest.find(|letter| !is_of(letter)).unwrap_or(rest.len())]
        };
        let whole = run(&char::is_alphanumeric);
        let is_hex = whole.bytes().all(|byte| byte.is_ascii_hexdigit());
        // `db20261218` is no id.
        let is_mixed = whole
            .trim_start_matches(char::is_alphabetic)
            .contains(char::is_alphabetic);
        let follows_id = before == "-" && words.last().is_some_and(|word| word.changes);
        let is_id = is_hex
            && ((whole.len() >= 7 && is_mixed) || (follows_id && [4, 12].contains(&whole.len())));
        let is_digit = rest.starts_with(|letter: char| letter.is_ascii_digit());
        let is_ending = before == "." && (is_packed(whole) || whole == "7z");
        let text = if is_id || is_ending {
            whole
        } else {
            run(&|one| one.is_alphanumeric() && one.is_ascii_digit() == is_digit)
        };
        words.push(Word {
            before,
            text,
            changes: is_id,
        });
        name = &rest[text.len()..];
    }
    words
}

/// The places of the first date, with its time.
fn date(words: &[Word]) -> std::ops::Range<usize> {
    let is_short = |place: Option<usize>| {
        place
            .and_then(|place| words.get(place))
            .is_some_and(Word::is_short)
    };
    let is_two = |place: usize| {
        words
            .get(place)
            .is_some_and(|word| word.digits() == 2 && !word.changes)
    };
    let with_year = (0..words.len())
        .filter(|place| !words[*place].changes)
        .find_map(|place| {
            let word = &words[place];
            match word.is_year() {
                true if is_short(place.checked_sub(1)) && is_short(place.checked_sub(2)) => {
                    Some(place - 2)
                }
                true => Some(place),
                false => (word.digits() >= 6).then_some(place),
            }
        });
    let Some(start) =
        with_year.or_else(|| (0..words.len()).find(|place| (*place..place + 3).all(is_two)))
    else {
        return 0..0;
    };
    // A number of three digits behind it is that of a machine or of a piece.
    let is_of_date = |word: &&Word| {
        word.is_short() || word.digits() >= 4 || (word.before != "." && has(OF_DATES, word.text))
    };
    start..start + words[start..].iter().take_while(is_of_date).count()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    #[test]
    fn what_changes_from_one_backup_to_the_next_is_left_out() {
        for (series, names) in [
            (
                "shop-*.sql",
                "shop-2026-12-18.sql.gz shop-20261218T020000Z.sql shop-18.12.2026.sql.zst shop-Mon.sql.gz",
            ),
            (
                "shop-*.sql",
                "shop-2026-12-18_02h00m.Friday.sql.gz shop-26-12-18.sql shop-7.sql shop-18Dec2026.sql",
            ),
            (
                "shop-*.tar",
                "shop-2026-12-18.tar.gz.001 shop-1797595200.tar.age shop-3f9a01bc.tar",
            ),
            (
                "shop-*.tar",
                "shop-123e4567-e89b-12d3-a456-426614174000.tar",
            ),
            ("db1-*.sql", "db1-2026-12-18.sql"),
            ("db-2-*.sql", "db-2-2026-12-18.sql"),
            ("db*.7z", "db20261218.7z"),
            ("*_db2.sql", "2026-12-18_db2.sql"),
            (
                "vzdump-qemu-100-*.vma",
                "vzdump-qemu-100-2026_12_18-02_00_01.vma.zst",
            ),
            (
                "*_gitlab_backup.tar",
                "1797595200_2026_12_18_17.5.1_gitlab_backup.tar",
            ),
            (
                "immich-*-v*-pg14.sql",
                "immich-20261218T020000-v1.120.0-pg14.sql.gz",
            ),
            (
                "pg/*/shop.dump",
                "pg/2026/12/18/shop.dump pg/2026-12-18/shop.dump",
            ),
            ("db.sql", "db.sql db.sql.1.gz db.sql.gz.2"),
            ("daily", "daily.0"),
            ("*", "2026-12-18 2026.12.18"),
            ("bücher-*.sql", "bücher-2026-12-18.sql"),
        ] {
            for name in names.split(' ') {
                assert_eq!(SeriesName::of(name).series, series, "{name}");
            }
        }
        assert_eq!(
            SeriesName::of("shop-2026-12-18.tar.gz.001").date,
            "20261218"
        );
        assert_eq!(SeriesName::of("db.sql.1.gz").date, "");
    }

    #[test]
    fn a_folder_is_dated_if_it_names_a_day() {
        for (key, folder) in [
            ("pg/2026/12/18/base/toc.dat", Some("pg/2026/12/18")),
            (
                "home-20261218T0200-full/etc/hosts",
                Some("home-20261218T0200-full"),
            ),
            ("pg/2026/12/x", None),
            ("pg/2026-12-18.dump", None),
        ] {
            assert_eq!(dated_folder(key), folder, "{key}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn the_date_does_not_change_the_series(job in "[g-z]{4,8}[0-9]?", day in "20[0-9]{2}-?[01][0-9]-?[0-3][0-9]") {
            let of = |day: &str| SeriesName::of(&format!("{job}_{day}.sql.gz")).series;
            prop_assert_eq!(of(&day), of("2026-12-18"));
        }

        #[test]
        fn any_name_is_read_without_a_panic(name in "(\\PC|[0-9./-]|2026){0,40}") {
            let _ = SeriesName::of(&name);
            prop_assert!(dated_folder(&name).is_none_or(|folder| name.starts_with(folder)));
        }
    }
}
