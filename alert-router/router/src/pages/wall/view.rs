//! The changing part of the wall page as HTML. Every text from outside goes through [`escape`].

use gjallarhorn_engine::{FiringGroup, Timestamp};

use super::cards::{self, cards};
use super::tiles::{Fact, Kind, State, Tile};
use crate::pages::escape;
use crate::pages::problems::{Problem, problems};
use crate::time::{formatted, span};

/// The most alerts and tiles on the page.
pub(super) const SHOWN: usize = 50;
/// The longest name before a colon that is printed in bold, and the longest name of a tile.
pub(super) const LONGEST_NAME: usize = 40;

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

/// Renders the page: the newest critical alert comes first.
#[must_use]
pub fn render(mut view: View) -> String {
    let problems = problems(std::mem::take(&mut view.alerts));
    // The router's own line says more about such an alert.
    view.tiles.retain(|tile| tile.kind != Kind::Alert || problems.is_empty());
    let (state, title) = title(&view, &problems);
    let class = if problems.is_empty() { "calm" } else { "busy" };
    format!(
        "<h1 class=\"{}\">{}<span>{}</span></h1>\n<main class=\"{class}\" data-version=\"{}\">{}{}{}</main>\n",
        state.word(),
        icon(state),
        escape(&title),
        env!("CARGO_PKG_VERSION"),
        notes(&view),
        cards(&problems, view.now),
        tiles(&view.tiles),
    )
}

impl State {
    /// The word for the state: a class of the styles, and the name of its symbol.
    pub(super) const fn word(self) -> &'static str {
        match self {
            State::Ok => "ok",
            State::Unknown => "unknown",
            State::Warning => "warning",
            State::Critical => "critical",
        }
    }
}

pub(super) fn icon(state: State) -> String {
    symbol(state.word(), state.word())
}

/// A symbol of the page, with its name for people who cannot see it.
pub(super) fn symbol(id: &str, name: &str) -> String {
    format!("<svg role=\"img\" aria-label=\"{name}\"><use href=\"#{id}\"/></svg>")
}

/// The title says the worst thing. The page is green only if everything is known.
fn title(view: &View, problems: &[Problem]) -> (State, String) {
    let count = |state: State| problems.iter().filter(|problem| cards::state(&problem.cause) == state).count();
    let counted = [State::Critical, State::Warning, State::Unknown].map(|state| (state, count(state)));
    let words = |(state, count): &(State, usize)| match (state, count) {
        (_, 0) => None,
        (State::Warning, 2..) => Some(format!("{count} warnings")),
        _ => Some(format!("{count} {}", state.word())),
    };
    if let Some((worst, _)) = counted.iter().find(|(_, count)| *count > 0) {
        return (*worst, counted.iter().filter_map(words).collect::<Vec<_>>().join(", "));
    }
    let bad: Vec<&Tile> = view.tiles.iter().filter(|tile| tile.state > State::Unknown).collect();
    match bad.as_slice() {
        [one] => (one.state, format!("Look at {}", short(&one.name))),
        [first, others @ ..] => (first.state, format!("Look at {} and {} more", short(&first.name), others.len())),
        [] if !view.delivery.is_empty() => (State::Unknown, "Alerts may be missing".into()),
        [] if view.numbers.is_some() || view.tiles.iter().any(|tile| tile.state == State::Unknown) => {
            (State::Unknown, "Not everything is known".into())
        }
        [] => (State::Ok, "All is well".into()),
    }
}

fn short(name: &str) -> String {
    name.chars().take(LONGEST_NAME).collect()
}

fn notes(view: &View) -> String {
    let note = |text: &String| format!("<p>{}<span>{}</span></p>", icon(State::Unknown), escape(text));
    let work = |(host, until): &(String, Timestamp)| {
        let (icon, until) = (symbol("work", "maintenance"), formatted(until.0, "%H:%M"));
        format!("<p class=\"work\">{icon}<span>No messages about {} until {until}</span></p>", escape(&short(host)))
    };
    let mut notes: String = view.delivery.iter().chain(&view.numbers).map(note).collect();
    notes.extend(view.maintenance.iter().take(SHOWN).map(work));
    if notes.is_empty() { notes } else { format!("<div class=\"notes\">{notes}</div>") }
}

pub(super) fn more(many: usize) -> String {
    if many > SHOWN { format!("<p class=\"more\">and {} more</p>", many - SHOWN) } else { String::new() }
}

fn tiles(tiles: &[Tile]) -> String {
    let shown: String = tiles.iter().take(SHOWN).map(tile).collect();
    if shown.is_empty() { shown } else { format!("<div class=\"tiles\">{shown}{}</div>", more(tiles.len())) }
}

fn tile(tile: &Tile) -> String {
    let name = |text: &str| escape(&short(text));
    let host = if tile.host.is_empty() { String::new() } else { format!(" <small>{}</small>", name(&tile.host)) };
    let facts: String = words(tile).iter().map(|words| format!("<span>{}</span>", escape(words))).collect();
    let (word, icon, name) = (tile.state.word(), icon(tile.state), name(&tile.name));
    format!("<div class=\"tile {word}\">{icon}<div><b>{name}</b>{host}</div><p>{facts}</p></div>\n")
}

/// The facts on a tile.
fn words(tile: &Tile) -> Vec<String> {
    if tile.is_down() {
        return vec!["no answer".into()];
    }
    if let Some(since) = tile.no_data_since.filter(|_| tile.state == State::Unknown) {
        return vec![format!("no data since {}", formatted(since.0, "%H:%M"))];
    }
    if tile.kind == Kind::Alert && tile.state > State::Unknown {
        return vec!["fires in Prometheus".into()];
    }
    if tile.facts.values().all(|value| value.is_nan()) {
        return vec!["unknown".into()];
    }
    let words = tile.facts.iter().filter_map(|(fact, value)| self::fact(tile.kind, *fact, *value)).collect::<Vec<_>>();
    if words.is_empty() { vec![if tile.kind == Kind::Pool { "online" } else { "up" }.into()] } else { words }
}

fn fact(kind: Kind, fact: Fact, value: f64) -> Option<String> {
    let what = if kind == Kind::Pool { "disk" } else { "node" };
    Some(match fact {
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
