//! The answers about the house in words. `status` prints them, and the page `/` shows them.

use std::collections::BTreeMap;
use std::time::Duration;

use gjallarhorn_service::text::bytes;

use super::house::{Change, House, Kind, Subject, Thing, Uncopied, Verdict};
use crate::time::ago;

/// The most lines about subjects that are not healthy.
const MAX_TROUBLES: usize = 12;
/// The most lines of another list, and the most names in a line.
const MAX_LISTED: usize = 5;
/// A pool that is full later has this number of days.
const YEAR: u16 = 365;

/// The answer to one question. It has at least one line.
#[derive(Debug)]
pub struct Answer {
    /// Its heading.
    pub title: &'static str,
    /// Each with the verdict that stands before it, if any. They have texts of users.
    pub lines: Vec<(Option<Verdict>, String)>,
}

impl Answer {
    fn plain(title: &'static str, lines: Vec<String>) -> Answer {
        let lines = lines.into_iter().map(|line| (None, line)).collect();
        Answer { title, lines }
    }
}

impl House {
    fn without_copy(&self) -> &[Uncopied] {
        self.uncopied.as_deref().unwrap_or_default()
    }

    /// The worst verdict. Data without a copy is never healthy.
    pub fn verdict(&self) -> Verdict {
        let is_in_doubt = self.subjects_problem.is_some() || !self.without_copy().is_empty();
        let verdicts = self.subjects.iter().map(|subject| subject.verdict);
        verdicts
            .chain(is_in_doubt.then_some(Verdict::Unknown))
            .max()
            .unwrap_or(Verdict::Healthy)
    }

    /// What to say instead of "Nothing is wrong" while no alert is open; `None` if all is healthy.
    pub fn headline(&self) -> Option<&'static str> {
        let is_coverage_or_no_fault = |subject: &Subject| {
            subject.kind == Kind::Coverage || subject.verdict < Verdict::Warning
        };
        match self.verdict() {
            Verdict::Healthy => None,
            Verdict::Unknown => Some("No fault is seen, but not everything is known"),
            _ if !self.without_copy().is_empty()
                && self.subjects.iter().all(is_coverage_or_no_fault) =>
            {
                Some("No alert is open, but some data has no copy")
            }
            _ => Some("Something is wrong, although no alert is open"),
        }
    }

    /// How each thing is, which data has no copy, when each pool is full, and what has changed.
    pub fn answers(&self) -> Vec<Answer> {
        let mut changes = things(self.added_or_removed.as_deref().unwrap_or_default());
        changes.extend(week(self.week.as_deref()));

        let mut answers = vec![
            Answer {
                title: "House",
                lines: verdicts(&self.subjects),
            },
            Answer::plain("No current copy", uncopied(self.without_copy())),
            Answer::plain("Pools", pools(&self.subjects)),
            Answer::plain("This week", changes),
        ];
        answers.retain(|answer| !answer.lines.is_empty());
        answers
    }
}

impl Verdict {
    /// The word in JSON, and for people.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Healthy => "healthy",
            Self::Unknown => "unknown",
            Self::Warning => "warning",
            Self::Critical => "critical",
        }
    }
}

impl Kind {
    const fn word(self, count: usize) -> &'static str {
        let (one, several) = match self {
            Self::Pool => ("pool", "pools"),
            Self::Disk => ("disk", "disks"),
            Self::Backup => ("backup", "backups"),
            Self::Coverage => ("coverage check", "coverage checks"),
            Self::Host => ("host", "hosts"),
            Self::Cluster => ("cluster", "clusters"),
            Self::Ups => ("UPS", "UPSes"),
            Self::Website => ("website", "websites"),
            Self::Network => ("network check", "network checks"),
        };
        if count == 1 { one } else { several }
    }
}

/// Subjects with the same trouble share a line. The healthy ones are only counted.
fn verdicts(subjects: &[Subject]) -> Vec<(Option<Verdict>, String)> {
    let mut healthy: BTreeMap<Kind, usize> = BTreeMap::new();
    let mut alike: BTreeMap<_, Vec<String>> = BTreeMap::new();
    for subject in subjects {
        if subject.verdict == Verdict::Healthy {
            *healthy.entry(subject.kind).or_default() += 1;
            continue;
        }
        let verdict = std::cmp::Reverse(subject.verdict);
        let key = (verdict, subject.kind, place(subject), &subject.reason);
        alike.entry(key).or_default().push(subject.name.clone());
    }

    let mut lines = Vec::new();
    for ((verdict, kind, place, reason), names) in alike {
        let what = match kind {
            Kind::Coverage => listed(&names),
            _ => format!("{} {}", kind.word(names.len()), listed(&names)),
        };
        lines.push((Some(verdict.0), format!("{what}{place}: {reason}")));
    }
    if lines.len() > MAX_TROUBLES {
        let more = lines.split_off(MAX_TROUBLES).len();
        lines.push((None, format!("and {more} more")));
    }

    let count = |(kind, count): (Kind, usize)| format!("{count} {}", kind.word(count));
    let counts: Vec<String> = healthy.into_iter().map(count).collect();
    if !counts.is_empty() {
        lines.push((Some(Verdict::Healthy), counts.join(", ")));
    }
    lines
}

/// The first names, and how many more there are. That of a disk may have a comma.
fn listed(names: &[String]) -> String {
    let (first, more) = names.split_at(names.len().min(MAX_LISTED));
    let has_comma = first.iter().any(|name| name.contains(','));
    let first = first.join(if has_comma { "; " } else { ", " });
    match more.len() {
        0 => first,
        more => format!("{first} and {more} more"),
    }
}

/// ` on odin`, unless the name says that.
fn place(subject: &Subject) -> String {
    let host = subject.host.as_ref().filter(|host| **host != subject.name);
    host.map(|host| format!(" on {host}")).unwrap_or_default()
}

fn uncopied(all: &[Uncopied]) -> Vec<String> {
    let line = |data: &Uncopied| {
        let why = match data.state.as_str() {
            "none" => "no backup has it",
            "dropped" => "its backup no longer has it",
            "late" => "its copy is too old",
            "new" => "new, no backup has it yet",
            _ => "no copy is known",
        };
        let size = data.bytes.map(|count| format!(", {}", size(count)));
        let size = size.unwrap_or_default();
        format!("{} on {}{size}: {why}", data.name, data.host)
    };
    let mut lines: Vec<String> = all.iter().take(MAX_LISTED).map(line).collect();

    if all.len() > MAX_LISTED {
        let total = size(all.iter().filter_map(|data| data.bytes).sum());
        let more = all.len() - MAX_LISTED;
        lines.push(format!("and {more} more, at least {total} in all"));
    }
    lines
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the cast saturates"
)]
fn size(count: f64) -> String {
    bytes(count as u64)
}

/// The pool that is full first comes first.
fn pools(subjects: &[Subject]) -> Vec<String> {
    let pools = subjects.iter().filter(|one| one.kind == Kind::Pool);
    let mut pools: Vec<&Subject> = pools.collect();
    pools.sort_by_key(|pool| {
        (
            pool.full_in_days.unwrap_or(u16::MAX),
            &pool.host,
            &pool.name,
        )
    });

    let line = |pool: &Subject| {
        let name = format!("{}{}", pool.name, place(pool));
        let Some(used) = pool.used else {
            return format!("{name}: no data");
        };
        let full = match pool.full_in_days {
            None => "no steady growth".to_owned(),
            Some(0 | 1) => "full within two days".to_owned(),
            Some(YEAR..) => "full in a year or later".to_owned(),
            Some(days) => format!("full in {days} days"),
        };
        format!("{name}: {:.0}% used, {full}", used * 100.0)
    };
    pools.into_iter().map(line).collect()
}

/// One line for what was removed, and one for what was added.
fn things(all: &[Thing]) -> Vec<String> {
    let name = |thing: &Thing| match thing.kind.as_str() {
        "host" | "website" => format!("{} {}", thing.kind, thing.name),
        _ => format!("{} {} on {}", thing.kind, thing.name, thing.host),
    };
    let line = |(added, word): (bool, &str)| {
        let things = all.iter().filter(|thing| thing.added == added);
        let names = listed(&Vec::from_iter(things.map(name)));
        (!names.is_empty()).then(|| format!("{word}: {names}"))
    };
    let lines = [(false, "Removed"), (true, "Added")].map(line);
    lines.into_iter().flatten().collect()
}

fn week(changes: Option<&[Change]>) -> Vec<String> {
    let span = |seconds| ago(Duration::from_secs(seconds));
    let Some(changes) = changes else {
        return vec!["Not known: the journal cannot be read".to_owned()];
    };

    // Those that go on are listed as open.
    let line = |change: &Change| {
        let (age, lasted) = (span(change.age_seconds), span(change.lasted_seconds?));
        let (text, end) = (&change.text, change.standing.replace('_', " "));
        Some(format!("{age} ago: {text} ({end} after {lasted})"))
    };
    let mut lines: Vec<String> = changes.iter().filter_map(line).collect();
    let is_alert = |change: &&Change| change.severity.as_deref() != Some("maintenance");
    let alerts = changes.iter().filter(is_alert);
    let open = alerts.filter(|one| one.lasted_seconds.is_none()).count();
    if lines.len() > MAX_LISTED {
        lines.truncate(MAX_LISTED);
        lines.push("and more in the history".to_owned());
    }

    match open {
        0 if lines.is_empty() => lines.push("No alert fired or ended".to_owned()),
        0 => {}
        1 => lines.insert(0, "1 alert fired, and is still open".to_owned()),
        _ => lines.insert(0, format!("{open} alerts fired, and are still open")),
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_maintenance_is_not_counted_as_an_alert() {
        let open = |severity: &str| Change {
            text: "odin".into(),
            hosts: Vec::new(),
            severity: Some(severity.into()),
            standing: "firing".into(),
            age_seconds: 60,
            lasted_seconds: None,
        };
        let both = [open("maintenance"), open("warning")];
        assert_eq!(week(Some(&both)), ["1 alert fired, and is still open"]);
        assert_eq!(week(Some(&both[..1])), ["No alert fired or ended"]);
    }

    fn subject(kind: Kind, name: &str, verdict: Verdict, reason: &str) -> Subject {
        Subject {
            kind,
            name: name.to_owned(),
            host: Some("odin".to_owned()),
            verdict,
            reason: reason.to_owned(),
            alerts: Vec::new(),
            used: None,
            full_in_days: None,
        }
    }

    fn data(number: u32, state: &str) -> Uncopied {
        Uncopied {
            name: format!("tank/{number}"),
            host: "odin".to_owned(),
            state: state.to_owned(),
            bytes: Some(2.0_f64.powi(40)),
        }
    }

    fn lines(house: &House, title: &str) -> Vec<String> {
        let answer = house.answers().into_iter().find(|one| one.title == title);
        let lines = answer.unwrap().lines.into_iter();
        lines.map(|(_, line)| line).collect()
    }

    #[test]
    fn data_without_a_copy_has_a_headline_whatever_the_verdicts_are() {
        let mut house = House::default();
        assert_eq!(house.headline(), None);

        house.uncopied = Some(vec![data(1, "new")]);
        assert_eq!(house.verdict(), Verdict::Unknown);
        house.subjects = vec![subject(Kind::Coverage, "odin", Verdict::Warning, "")];
        assert!(house.headline().unwrap().ends_with("data has no copy"));
        let pool = subject(Kind::Pool, "tank", Verdict::Warning, "");
        house.subjects.push(pool);
        assert!(house.headline().unwrap().starts_with("Something is wrong"));
    }

    #[test]
    fn a_large_house_has_short_answers_with_the_worst_first() {
        let disk = |number| {
            subject(
                Kind::Disk,
                &format!("d{number}"),
                Verdict::Unknown,
                "no data",
            )
        };
        let backup =
            |number: u32| subject(Kind::Backup, "b", Verdict::Unknown, &number.to_string());
        let mut subjects: Vec<Subject> = (0..7).map(disk).chain((0..20).map(backup)).collect();
        subjects.push(subject(Kind::Host, "odin", Verdict::Critical, "too hot"));
        subjects.push(subject(Kind::Ups, "rack", Verdict::Healthy, "mains"));
        let house = House {
            subjects,
            uncopied: Some((0..8).map(|number| data(number, "none")).collect()),
            ..House::default()
        };

        let verdicts = lines(&house, "House");
        assert_eq!(
            verdicts[..2],
            [
                "host odin: too hot",
                "disks d0, d1, d2, d3, d4 and 2 more on odin: no data"
            ]
        );
        assert_eq!(verdicts[MAX_TROUBLES..], ["and 10 more", "1 UPS"]);
        assert_eq!(
            lines(&house, "No current copy")[4..],
            [
                "tank/4 on odin, 1.0 TiB: no backup has it",
                "and 3 more, at least 8.0 TiB in all"
            ]
        );
    }

    #[test]
    fn the_week_begins_with_what_was_removed() {
        let thing = |(added, kind, name): (bool, &str, &str)| Thing {
            added,
            kind: kind.to_owned(),
            name: name.to_owned(),
            host: "odin".to_owned(),
        };
        let things = [(true, "host", "odin"), (false, "backup", "photos")];
        let house = House {
            added_or_removed: Some(things.map(thing).into()),
            ..House::default()
        };
        assert_eq!(
            lines(&house, "This week"),
            [
                "Removed: backup photos on odin",
                "Added: host odin",
                "Not known: the journal cannot be read"
            ]
        );
    }

    #[test]
    fn the_pool_that_is_full_first_comes_first_and_one_without_data_says_so() {
        let pool = |(name, used, full_in_days)| Subject {
            used,
            full_in_days,
            ..subject(Kind::Pool, name, Verdict::Healthy, "ONLINE")
        };
        let pools = [
            ("a", None, None),
            ("b", Some(0.1), None),
            ("c", Some(0.2), Some(365)),
            ("d", Some(0.61), Some(40)),
        ];
        let house = House {
            subjects: pools.map(pool).into(),
            ..House::default()
        };
        assert_eq!(
            lines(&house, "Pools"),
            [
                "d on odin: 61% used, full in 40 days",
                "c on odin: 20% used, full in a year or later",
                "a on odin: no data",
                "b on odin: 10% used, no steady growth"
            ]
        );
    }
}
