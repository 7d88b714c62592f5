//! The verdict on the whole house, with its title and its reason. The wall, the page `/`, `status`
//! and the weekly report all show this one.

use gjallarhorn_daemon::control::house::{self, Subject, Verdict};
use gjallarhorn_daemon::control::overview::NOT_ALL_KNOWN;
use gjallarhorn_engine::Severity;

use crate::facts::muted::Listing;
use crate::facts::problems::{Problem, without_advice, without_mark};
use crate::wall::tiles::{Kind, State, Tile};
use crate::wall::words;

/// How the house is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Overall {
    pub verdict: Verdict,
    /// A few words, for which the wall has room.
    pub title: String,
    /// The worst thing that has led to the verdict; `None` if all is well. It may have a user's
    /// text.
    pub reason: Option<String>,
}

/// All that the verdict rests on.
#[derive(Clone, Copy)]
pub(crate) struct Seen<'a> {
    /// The router's open alerts, the worst first.
    pub problems: &'a [Problem],
    pub muted: &'a Listing,
    /// Why alerts may not reach a person, as sentences.
    pub delivery: &'a [String],
    pub house: &'a house::House,
    /// Only those of alerts that are about no subject count.
    pub tiles: &'a [Tile],
}

impl Overall {
    /// The title with its reason.
    pub(crate) fn sentence(&self) -> String {
        match &self.reason {
            Some(reason) => format!("{}: {reason}", self.title),
            None => self.title.clone(),
        }
    }

    /// The severity of the worst fault that is seen.
    pub(crate) fn worst(&self) -> Option<Severity> {
        worst(self.verdict)
    }

    /// The worst finding. Of several that are as bad, the first in this list says the most.
    pub(crate) fn of(seen: Seen<'_>) -> Overall {
        let findings = [
            of_alerts(seen.problems),
            of_faults(seen),
            of_untold(seen.muted),
            of_delivery(seen.delivery),
            of_unknown(seen),
        ];
        let findings = findings.into_iter().flatten().rev();
        findings.max_by_key(|one| one.verdict).unwrap_or(Overall {
            verdict: Verdict::Healthy,
            title: "All is well".to_owned(),
            reason: None,
        })
    }

    fn new(verdict: Verdict, title: impl Into<String>, reason: impl Into<String>) -> Overall {
        Overall {
            verdict,
            title: title.into(),
            reason: Some(reason.into()),
        }
    }
}

/// The severity of the fault that a verdict stands for.
pub(crate) fn worst(verdict: Verdict) -> Option<Severity> {
    match verdict {
        Verdict::Critical => Some(Severity::Critical),
        Verdict::Warning => Some(Severity::Warning),
        Verdict::Unknown | Verdict::Healthy => None,
    }
}

fn verdict_of(severity: Severity) -> Verdict {
    match severity {
        Severity::Critical => Verdict::Critical,
        Severity::Warning | Severity::Info => Verdict::Warning,
    }
}

/// `1 critical, 2 warnings`.
fn of_alerts(problems: &[Problem]) -> Option<Overall> {
    let verdict = |problem: &Problem| match problem.is_unknown() {
        true => Verdict::Unknown,
        false => verdict_of(problem.cause.severity),
    };
    let worst = problems.iter().rev().max_by_key(|one| verdict(one))?;

    let mut counts = Vec::new();
    for kind in [Verdict::Critical, Verdict::Warning, Verdict::Unknown] {
        match problems.iter().filter(|one| verdict(one) == kind).count() {
            0 => {}
            count @ 2.. if kind == Verdict::Warning => counts.push(format!("{count} warnings")),
            count => counts.push(format!("{count} {}", kind.word())),
        }
    }
    let fault = without_advice(worst.cause.clone());
    Some(Overall::new(
        verdict(worst),
        counts.join(", "),
        without_mark(&fault),
    ))
}

/// The alerts that fire in Prometheus about no subject. The router's own line says more of them.
fn loose_alerts<'a>(seen: Seen<'a>) -> impl Iterator<Item = &'a Tile> {
    let tiles = seen.tiles.iter().filter(|tile| tile.kind == Kind::Alert);
    tiles.filter(move |_| seen.problems.is_empty())
}

/// `Look at tank and 2 more`, for the faults that Prometheus sees.
fn of_faults(seen: Seen<'_>) -> Option<Overall> {
    let subjects = seen.house.subjects.iter();
    let mut subjects = Vec::from_iter(subjects.filter(|one| one.verdict > Verdict::Unknown));
    // The pool or the host of a disk has its fault too.
    let all = subjects.clone();
    subjects.retain(|disk| {
        let stands_for_it = |other: &&Subject| {
            [house::Kind::Pool, house::Kind::Host].contains(&other.kind)
                && other.host == disk.host
                && other.verdict >= disk.verdict
        };
        disk.kind != house::Kind::Disk || !all.iter().any(stands_for_it)
    });

    let mut faults = Vec::from_iter(
        subjects
            .iter()
            .map(|one| (one.verdict, &one.name, one.line())),
    );
    for tile in loose_alerts(seen).filter(|tile| tile.state > State::Unknown) {
        let verdict = match tile.state {
            State::Critical => Verdict::Critical,
            _ => Verdict::Warning,
        };
        faults.push((
            verdict,
            &tile.name,
            format!("{} fires in Prometheus", tile.name),
        ));
    }

    let others = faults.len().saturating_sub(1);
    let is_only_coverage = subjects.len() == faults.len()
        && subjects.iter().all(|one| one.kind == house::Kind::Coverage);
    let (verdict, name, reason) = faults.into_iter().rev().max_by_key(|fault| fault.0)?;
    let title = match others {
        _ if is_only_coverage
            && seen
                .house
                .uncopied
                .as_ref()
                .is_some_and(|all| !all.is_empty()) =>
        {
            "Some data has no copy".to_owned()
        }
        0 => format!("Look at {}", words::name(name)),
        _ => format!("Look at {} and {others} more", words::name(name)),
    };
    Some(Overall::new(verdict, title, reason))
}

/// The alerts that Alertmanager has, and that no message has named.
fn of_untold(muted: &Listing) -> Option<Overall> {
    let unsent = muted.unsent.iter().map(|one| (one, "A muted alert fires"));
    let arriving = muted
        .arriving
        .iter()
        .map(|one| (one, "A new alert is coming"));
    let (worst, title) = unsent
        .chain(arriving)
        .rev()
        .max_by_key(|(one, _)| one.severity)?;
    Some(Overall::new(verdict_of(worst.severity), title, &worst.text))
}

fn of_delivery(problems: &[String]) -> Option<Overall> {
    Some(Overall::new(
        Verdict::Unknown,
        "Alerts may be missing",
        problems.first()?,
    ))
}

fn of_unknown(seen: Seen<'_>) -> Option<Overall> {
    let house = seen.house;
    let unknown = house
        .subjects
        .iter()
        .find(|one| one.verdict == Verdict::Unknown);
    let uncopied = house.uncopied.iter().flatten().next();

    let reason = (house.subjects_problem.clone())
        .or(unknown.map(Subject::line))
        .or(uncopied.map(|data| format!("no copy of {} on {} is known", data.name, data.host)))
        .or(loose_alerts(seen)
            .next()
            .map(|tile| format!("{} has no data", tile.name)))?;
    Some(Overall::new(Verdict::Unknown, NOT_ALL_KNOWN, reason))
}
