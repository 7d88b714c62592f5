//! The answers about the house in words. `status` prints them, and the page `/` shows them.

use std::collections::BTreeMap;
use std::time::Duration;

use gjallarhorn_service::text::bytes;

use super::house::{Accepted, Change, House, Kind, Subject, Thing, Uncopied, Verdict};
use crate::text::natural_order;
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
    /// The path of the page with what the lines only count.
    pub rest: Option<&'static str>,
}

/// How much of a long list is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Length {
    /// Its beginning, for a phone.
    Short,
    /// All of it.
    Whole,
}

impl Length {
    const fn most(self, if_short: usize) -> usize {
        match self {
            Self::Short => if_short,
            Self::Whole => usize::MAX,
        }
    }
}

impl Answer {
    /// The answer with the `lines` of a length. If it is not whole, it links to the page that is.
    fn new(
        title: &'static str,
        length: Length,
        lines: impl Fn(Length) -> Vec<(Option<Verdict>, String)>,
    ) -> Answer {
        let shown = lines(length);
        let is_cut = length == Length::Short && shown != lines(Length::Whole);
        Answer {
            title,
            lines: shown,
            rest: is_cut.then_some("/?all=1"),
        }
    }
}

fn plain(lines: Vec<String>) -> Vec<(Option<Verdict>, String)> {
    lines.into_iter().map(|line| (None, line)).collect()
}

impl House {
    /// How each thing is, which data has no copy, when each pool is full, and what has changed.
    pub fn answers(&self, length: Length) -> Vec<Answer> {
        let mut this_week = Answer::new("This week", length, |length| plain(things(self, length)));
        let (lines, has_more) = week(self.week.as_deref());
        this_week.lines.extend(plain(lines));
        if has_more {
            this_week.rest.get_or_insert("/history");
        }

        let mut answers = vec![
            Answer::new("House", length, |length| verdicts(&self.subjects, length)),
            Answer::new("Accepted", length, |length| {
                plain(accepted(&self.accepted, length))
            }),
            Answer::new("No current copy", length, |length| {
                plain(uncopied(self, length))
            }),
            Answer::new("Pools", length, |_| plain(pools(&self.subjects))),
            this_week,
        ];
        answers.retain(|answer| !answer.lines.is_empty());
        answers
    }
}

impl Subject {
    /// `pool tank on odin: DEGRADED`.
    pub fn line(&self) -> String {
        line(
            self.kind,
            std::slice::from_ref(&self.name),
            &place(self),
            &self.reason,
            Length::Whole,
        )
    }
}

fn line(kind: Kind, names: &[String], place: &str, reason: &str, length: Length) -> String {
    let names_text = listed(names, length);
    match kind {
        Kind::Coverage => format!("{names_text}{place}: {reason}"),
        _ => format!("{} {names_text}{place}: {reason}", kind.word(names.len())),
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
fn verdicts(subjects: &[Subject], length: Length) -> Vec<(Option<Verdict>, String)> {
    let mut healthy: BTreeMap<Kind, usize> = BTreeMap::new();
    let mut alike: BTreeMap<_, Vec<String>> = BTreeMap::new();
    for subject in subjects {
        if subject.verdict == Verdict::Healthy {
            *healthy.entry(subject.kind).or_default() += 1;
            continue;
        }
        let verdict = std::cmp::Reverse(subject.verdict);
        let key = (
            verdict,
            subject.kind,
            natural_order(&place(subject)),
            &subject.reason,
        );
        alike.entry(key).or_default().push(subject.name.clone());
    }

    let mut lines = Vec::new();
    for ((verdict, kind, (.., place), reason), names) in alike {
        lines.push((Some(verdict.0), line(kind, &names, &place, reason, length)));
    }
    if lines.len() > length.most(MAX_TROUBLES) {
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
fn listed(names: &[String], length: Length) -> String {
    let (first, more) = names.split_at(names.len().min(length.most(MAX_LISTED)));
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

fn accepted(all: &[Accepted], length: Length) -> Vec<String> {
    let line = |one: &Accepted| {
        let on = one.host.as_ref().map(|host| format!(" on {host}"));
        let Accepted {
            kind,
            name,
            alert,
            setting,
            ..
        } = one;
        format!(
            "{kind} {name}{} ({alert}: {setting})",
            on.unwrap_or_default()
        )
    };
    let (first, more) = all.split_at(all.len().min(length.most(MAX_LISTED)));
    let more = (!more.is_empty()).then(|| format!("and {} more", more.len()));
    first.iter().map(line).chain(more).collect()
}

fn uncopied(house: &House, length: Length) -> Vec<String> {
    let all = house.uncopied.as_deref().unwrap_or_default();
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
    let (first, more) = all.split_at(all.len().min(length.most(MAX_LISTED)));
    let mut lines: Vec<String> = first.iter().map(line).collect();

    if !more.is_empty() {
        let total = size(more.iter().filter_map(|data| data.bytes).sum());
        lines.push(format!("and {} more, with at least {total}", more.len()));
    }
    for host in &house.uncopied_incomplete {
        lines.push(if all.iter().any(|data| data.host == *host) {
            format!("{host} may have more: `gjallarhorn-exporter explain backup` there lists all")
        } else {
            format!("Not known of {host}: there is no current list of its data")
        });
    }
    if lines.is_empty() && house.uncopied.is_none() && house.subjects_problem.is_some() {
        lines.push("Not known".to_owned());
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
            let why = if pool.verdict == Verdict::Healthy {
                "size not known"
            } else {
                "no data"
            };
            return format!("{name}: {why}");
        };
        let full = match pool.full_in_days {
            None if pool.is_growth_known => "no steady growth".to_owned(),
            None => "growth not known yet".to_owned(),
            Some(0 | 1) => "full within two days".to_owned(),
            Some(YEAR..) => "full in a year or later".to_owned(),
            Some(days) => format!("full in {days} days"),
        };
        format!("{name}: {:.0}% used, {full}", used * 100.0)
    };
    pools.into_iter().map(line).collect()
}

/// One line for what was removed, and one for what was added.
fn things(house: &House, length: Length) -> Vec<String> {
    let Some(all) = &house.added_or_removed else {
        return vec!["What was added or removed is not known".to_owned()];
    };
    let name = |thing: &Thing| match thing.kind.as_str() {
        "host" | "website" => format!("{} {}", thing.kind, thing.name),
        _ => format!("{} {} on {}", thing.kind, thing.name, thing.host),
    };
    let line = |(added, word): (bool, &str)| {
        let things = all.iter().filter(|thing| thing.added == added);
        let names = listed(&Vec::from_iter(things.map(name)), length);
        (!names.is_empty()).then(|| format!("{word}: {names}"))
    };
    let lines = [(false, "Removed"), (true, "Added")].map(line);
    lines.into_iter().flatten().collect()
}

/// The lines, and whether the history has more.
fn week(changes: Option<&[Change]>) -> (Vec<String>, bool) {
    let span = |seconds| ago(Duration::from_secs(seconds));
    let Some(changes) = changes else {
        let line = "What fired is not known: the journal cannot be read or written";
        return (vec![line.to_owned()], false);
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
    let has_more = lines.len() > MAX_LISTED;
    if has_more {
        lines.truncate(MAX_LISTED);
        lines.push("and more in the history".to_owned());
    }

    match open {
        0 if lines.is_empty() => lines.push("No alert fired or ended".to_owned()),
        0 => {}
        1 => lines.insert(0, "1 alert fired, and is still open".to_owned()),
        _ => lines.insert(0, format!("{open} alerts fired, and are still open")),
    }
    (lines, has_more)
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
        assert_eq!(week(Some(&both)).0, ["1 alert fired, and is still open"]);
        assert_eq!(week(Some(&both[..1])).0, ["No alert fired or ended"]);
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
            is_growth_known: true,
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
        let answer = house
            .answers(Length::Short)
            .into_iter()
            .find(|one| one.title == title);
        let lines = answer.unwrap().lines.into_iter();
        lines.map(|(_, line)| line).collect()
    }

    #[test]
    fn a_list_that_is_not_known_says_so() {
        let mut house = House {
            subjects_problem: Some("Prometheus cannot be reached.".to_owned()),
            subjects: vec![Subject {
                used: Some(0.61),
                is_growth_known: false,
                ..subject(Kind::Pool, "tank", Verdict::Healthy, "ONLINE")
            }],
            ..House::default()
        };
        assert_eq!(lines(&house, "No current copy"), ["Not known"]);
        assert_eq!(
            lines(&house, "Pools"),
            ["tank on odin: 61% used, growth not known yet"]
        );

        house.uncopied = Some(vec![data(1, "none")]);
        house.uncopied_incomplete = vec!["thor".to_owned()];
        assert!(lines(&house, "No current copy")[1].starts_with("Not known of thor"));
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
                "and 3 more, with at least 3.0 TiB"
            ]
        );

        let (short, whole) = (house.answers(Length::Short), house.answers(Length::Whole));
        assert!(
            short[..2]
                .iter()
                .all(|answer| answer.rest == Some("/?all=1"))
        );
        assert_eq!(
            [&whole[0], &whole[1]].map(|one| (one.lines.len(), one.rest)),
            [(23, None), (8, None)]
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
                "What fired is not known: the journal cannot be read or written"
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
                "a on odin: size not known",
                "b on odin: 10% used, no steady growth"
            ]
        );
    }
}
