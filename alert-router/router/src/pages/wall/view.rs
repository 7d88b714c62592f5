//! The changing part of the wall page: its title, a card for each problem, and the tiles. A tap on
//! a card shows what to do.

use askama::Template;
use gjallarhorn_engine::{FiringGroup, Severity, Timestamp};

use super::reasons::{self, Reason};
use super::tiles::{Details, Fact, Kind, State, Tile};
use crate::pages::muted::Listing;
use crate::pages::problems::{Problem, facts_about, page_path, problems, without_mark};
use crate::pages::{close, runbooks};
use crate::time::{span, time_of_day};

/// The most alerts and tiles on the page.
const SHOWN: usize = 50;
/// The most lines about what is muted. The status page has all.
const MUTED: usize = 3;
/// The most cards that list their consequences, so that the page stays small in a storm.
const DETAILED: usize = 10;
/// The longest name before a colon that is printed in bold, and the longest name of a tile.
const LONGEST_NAME: usize = 40;

/// Everything that the page shows.
#[derive(Clone, Debug)]
pub struct View {
    /// The alerts that fire.
    pub alerts: Vec<FiringGroup>,
    /// Why alerts may be missing, as sentences.
    pub delivery: Vec<String>,
    /// The hosts that a person works on, and until when.
    pub maintenance: Vec<(String, Timestamp)>,
    /// Why numbers may be missing, as a sentence.
    pub numbers: Option<String>,
    /// The tiles, the worst first.
    pub tiles: Vec<Tile>,
    /// The time of the router.
    pub now: Timestamp,
}

#[derive(Template)]
#[template(path = "pages/wall/view.html")]
struct Part {
    view: View,
    details: Details,
    problems: Vec<Problem>,
    /// What is muted and has no card.
    muted: Vec<String>,
    /// Why each tile has its colour.
    reasons: Vec<Vec<Reason>>,
    state: State,
    title: String,
}

/// Renders the page: the newest critical alert comes first.
#[must_use]
pub fn render(view: View) -> String {
    render_with(view, Details::default(), &Listing::default())
}

pub(super) fn render_with(mut view: View, details: Details, muted: &Listing) -> String {
    view.delivery.extend(muted.problem.clone());
    let groups = std::mem::take(&mut view.alerts);
    let has_problems = groups.iter().any(|group| group.severity > Severity::Info);
    // The router's own line says more about such an alert.
    view.tiles
        .retain(|tile| tile.kind != Kind::Alert || !has_problems);
    let reasons = view
        .tiles
        .iter()
        .take(SHOWN)
        .map(|tile| reasons::of(tile, &groups))
        .collect();
    let problems = problems(groups);
    let (state, title) = title(&view, &problems, &Vec::from_iter(muted.unsent()));
    let without_card = muted.entries.iter().filter(|entry| !entry.is_open);
    Part {
        view,
        details,
        problems,
        muted: without_card.map(|entry| entry.line.clone()).collect(),
        reasons,
        state,
        title,
    }
    .to_string()
}

impl State {
    /// The word for the state: a class of the styles, and the name of its symbol.
    const fn word(self) -> &'static str {
        match self {
            State::Ok => "ok",
            State::Unknown => "unknown",
            State::Warning => "warning",
            State::Critical => "critical",
        }
    }
}

fn state(alert: &FiringGroup) -> State {
    match alert.severity {
        _ if alert.unknown_since.is_some() => State::Unknown,
        Severity::Critical => State::Critical,
        _ => State::Warning,
    }
}

/// The title says the worst thing. The page is green only if everything is known.
fn title(view: &View, problems: &[Problem], unsent: &[Severity]) -> (State, String) {
    let count = |state: State| {
        problems
            .iter()
            .filter(|problem| self::state(&problem.cause) == state)
            .count()
    };
    let counted =
        [State::Critical, State::Warning, State::Unknown].map(|state| (state, count(state)));
    let words = |(state, count): &(State, usize)| match (state, count) {
        (_, 0) => None,
        (State::Warning, 2..) => Some(format!("{count} warnings")),
        _ => Some(format!("{count} {}", state.word())),
    };
    if let Some((worst, _)) = counted.iter().find(|(_, count)| *count > 0) {
        return (
            *worst,
            counted
                .iter()
                .filter_map(words)
                .collect::<Vec<_>>()
                .join(", "),
        );
    }
    let bad: Vec<&Tile> = view
        .tiles
        .iter()
        .filter(|tile| tile.state > State::Unknown)
        .collect();
    match bad.as_slice() {
        [one] => (one.state, format!("Look at {}", short(&one.name))),
        [first, others @ ..] => (
            first.state,
            format!("Look at {} and {} more", short(&first.name), others.len()),
        ),
        [] if unsent.contains(&Severity::Critical) => {
            (State::Critical, "A muted alert fires".into())
        }
        [] if !unsent.is_empty() => (State::Warning, "A muted alert fires".into()),
        [] if !view.delivery.is_empty() => (State::Unknown, "Alerts may be missing".into()),
        [] if view.numbers.is_some()
            || view.tiles.iter().any(|tile| tile.state == State::Unknown) =>
        {
            (State::Unknown, "Not everything is known".into())
        }
        [] => (State::Ok, "All is well".into()),
    }
}

fn short(name: &str) -> String {
    name.chars().take(LONGEST_NAME).collect()
}

/// The line of an alert: the place, if it begins with one, and the rest.
fn place_and_text(alert: &FiringGroup) -> (Option<String>, String) {
    // The end of a disk's name, such as `…0003`, stays on one line.
    let line = without_mark(alert).replace('…', "…\u{2060}");
    match line.split_once(": ") {
        Some((place, what)) if place.len() <= LONGEST_NAME => {
            (Some(place.to_owned()), what.to_owned())
        }
        _ => (None, line),
    }
}

/// The facts on a tile.
fn words(tile: &Tile, details: &Details) -> Vec<String> {
    if tile.is_down() {
        return vec!["no answer".into()];
    }
    if let Some(since) = tile.no_data_since.filter(|_| tile.state == State::Unknown) {
        return vec![format!("no data since {}", time_of_day(&since))];
    }
    if tile.kind == Kind::Alert && tile.state > State::Unknown {
        return vec!["fires in Prometheus".into()];
    }
    if tile.facts.values().all(|value| value.is_nan()) {
        return vec!["unknown".into()];
    }
    let words: Vec<_> = tile
        .facts
        .iter()
        .filter_map(|(fact, value)| self::fact(tile.kind, *fact, *value))
        .collect();
    if words.is_empty() && small_words(tile, details).is_empty() {
        vec![
            if tile.kind == Kind::Pool {
                "online"
            } else {
                "up"
            }
            .into(),
        ]
    } else {
        words
    }
}

/// What a tile shows in small type, so that three rows of tiles fit a touch screen.
fn small_words(tile: &Tile, details: &Details) -> Vec<String> {
    if let (Kind::Coverage, Some(share)) = (tile.kind, details.shares.get(&tile.host)) {
        return [share.count()].into_iter().chain(share.others(1)).collect();
    }
    match details.read_back.age(tile) {
        Some(age) if age.is_finite() => vec![format!("read back {} ago", seconds(age))],
        Some(_) => vec!["never read back".into()],
        None => details.basics.words(tile),
    }
}

fn fact(kind: Kind, fact: Fact, value: f64) -> Option<String> {
    let what = if kind == Kind::Pool { "disk" } else { "node" };
    Some(match fact {
        Fact::Down if value > 0.0 => "one exporter does not answer".into(),
        Fact::Down => return None,
        Fact::Tolerated if value.is_nan() => "redundancy unknown".into(),
        Fact::Tolerated if value < 0.0 && kind == Kind::Pool => "data unavailable".into(),
        Fact::Tolerated if value < 0.0 => "no quorum".into(),
        Fact::Tolerated if value < 1.0 => format!("can lose no {what}"),
        Fact::Tolerated if value < 2.0 => format!("can lose 1 {what}"),
        Fact::Tolerated => format!("can lose {value:.0} {what}s"),
        Fact::Used if value.is_nan() => "space unknown".into(),
        Fact::Used => format!("{:.0}\u{a0}% full", value * 100.0),
        Fact::DueIn if value.is_nan() => "next backup unknown".into(),
        Fact::DueIn if value < 0.0 => format!("backup overdue for {}", seconds(-value)),
        Fact::DueIn => format!("backup due in {}", seconds(value)),
        Fact::Celsius if value.is_nan() => "temperature unknown".into(),
        Fact::Celsius => format!("{value:.0}\u{a0}°C"),
        Fact::WeakPower if value.is_nan() => "power unknown".into(),
        Fact::WeakPower if value > 0.0 => "power too weak".into(),
        Fact::WeakPower => "power ok".into(),
        Fact::NotOnline if value.is_nan() => "state unknown".into(),
        Fact::NotOnline if value > 0.0 => "not online".into(),
        Fact::NotOnline => return None,
        Fact::PartsMissing
        | Fact::NewestBad
        | Fact::NotCovered
        | Fact::MaybeCovered
        | Fact::NotListed
        | Fact::Covered
            if value.is_nan() =>
        {
            return None;
        }
        Fact::PartsMissing if value < 2.0 => "1\u{a0}part missing".into(),
        Fact::PartsMissing => format!("{value:.0}\u{a0}parts missing"),
        Fact::NewestBad => "last backup not good".into(),
        Fact::NotCovered => format!("{value:.0}\u{a0}not backed up"),
        Fact::MaybeCovered => format!("{value:.0}\u{a0}unknown"),
        Fact::Covered => format!("{value:.0}\u{a0}backed up"),
        Fact::NotListed => "list unreadable".into(),
    })
}

/// A number of seconds in the fewest words, on one line.
fn seconds(value: f64) -> String {
    span((value * 1000.0) as i64).replace(' ', "\u{a0}")
}
