//! The changing part of the wall page as HTML. Every text from outside goes through [`escape`].

use std::cmp::Reverse;

use gjallarhorn_engine::{FiringGroup, Severity, Suppression, Timestamp};

use super::tiles::{Fact, Kind, State, Tile};
use crate::ledger::{formatted, span};
use crate::pages::{ago, escape, runbooks};

/// The most alerts and tiles on the page.
const SHOWN: usize = 50;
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

/// Renders the page: the newest critical alert comes first.
#[must_use]
pub fn render(mut view: View) -> String {
    view.alerts.retain(|alert| alert.severity > Severity::Info);
    view.alerts.sort_by_key(|alert| (Reverse(alert.severity), Reverse(alert.since)));
    let (state, title) = title(&view);
    let class = if view.alerts.is_empty() { "calm" } else { "busy" };
    format!(
        "<h1 class=\"{}\">{}<span>{}</span></h1>\n<main class=\"{class}\" data-version=\"{}\">{}{}{}</main>\n",
        state.word(),
        icon(state),
        escape(&title),
        env!("CARGO_PKG_VERSION"),
        notes(&view),
        alerts(&view),
        tiles(&view.tiles),
    )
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

fn state(severity: Severity) -> State {
    if severity == Severity::Critical { State::Critical } else { State::Warning }
}

fn icon(state: State) -> String {
    symbol(state.word(), state.word())
}

/// A symbol of the page, with its name for people who cannot see it.
pub(super) fn symbol(id: &str, name: &str) -> String {
    format!("<svg role=\"img\" aria-label=\"{name}\"><use href=\"#{id}\"/></svg>")
}

/// The title says the worst thing. The page is green only if everything is known.
fn title(view: &View) -> (State, String) {
    let critical = view.alerts.iter().filter(|alert| alert.severity == Severity::Critical).count();
    let warnings = match view.alerts.len() - critical {
        0 => String::new(),
        1 => "1 warning".to_owned(),
        many => format!("{many} warnings"),
    };
    let bad: Vec<&Tile> = view.tiles.iter().filter(|tile| tile.state > State::Unknown).collect();
    match (critical, warnings.as_str(), bad.as_slice()) {
        (0, "", [one]) => (one.state, format!("Look at {}", short(&one.name))),
        (0, "", [first, others @ ..]) => {
            (first.state, format!("Look at {} and {} more", short(&first.name), others.len()))
        }
        (0, "", []) if !view.delivery.is_empty() => (State::Unknown, "Alerts may be missing".into()),
        (0, "", []) if view.numbers.is_some() || view.tiles.iter().any(|tile| tile.state == State::Unknown) => {
            (State::Unknown, "Not everything is known".into())
        }
        (0, "", []) => (State::Ok, "All is well".into()),
        (0, _, _) => (State::Warning, warnings),
        (_, "", _) => (State::Critical, format!("{critical} critical")),
        _ => (State::Critical, format!("{critical} critical, {warnings}")),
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

fn alerts(view: &View) -> String {
    let is_only = view.alerts.len() == 1;
    let shown: String = view.alerts.iter().take(SHOWN).map(|alert| self::alert(alert, is_only, view.now)).collect();
    match view.alerts.len() {
        0 => String::new(),
        many => format!("<div class=\"alerts\">{shown}{}</div>", more(many)),
    }
}

fn more(many: usize) -> String {
    if many > SHOWN { format!("<p class=\"more\">and {} more</p>", many - SHOWN) } else { String::new() }
}

/// An alert; a tap shows what to do.
fn alert(alert: &FiringGroup, open: bool, now: Timestamp) -> String {
    // The mark at the beginning is an emoji, for which a small display may have no font.
    let line = alert.line.split_once(' ').map_or(alert.line.as_str(), |(_, line)| line);
    // The end of a disk's name, such as `…0003`, stays on one line.
    let line = &line.replace('…', "…\u{2060}");
    let line = match line.split_once(": ") {
        Some((place, what)) if place.len() <= LONGEST_NAME => format!("<b>{}</b> {}", escape(place), escape(what)),
        _ => escape(line),
    };
    let state = state(alert.severity);
    format!(
        "<details id=\"{}\" class=\"{}\"{}><summary>{}<div>{line} <small>{}</small></div></summary>{}</details>\n",
        escape(&alert.id.0),
        state.word(),
        if open { " open" } else { "" },
        icon(state),
        facts_about(alert, now),
        what_to_do(alert),
    )
}

/// `12 min`, and whether a person works on the alert or its host.
pub(in crate::pages) fn facts_about(alert: &FiringGroup, now: Timestamp) -> String {
    let until =
        |what: &str, until: Timestamp| (until > now).then(|| format!(", {what} until {}", formatted(until.0, "%H:%M")));
    let maintenance = alert.maintenance_until.and_then(|end| until("maintenance", end));
    let suppressed = alert.suppression.and_then(|suppression| match suppression {
        Suppression::Silenced(end) => until("silenced", end),
        Suppression::Inhibited => Some(", inhibited in Alertmanager".to_owned()),
    });
    let acknowledged = alert.acknowledged.then(|| ", somebody is on it".to_owned());
    ago(now.since(alert.since)) + &maintenance.or(suppressed).or(acknowledged).unwrap_or_default()
}

fn what_to_do(alert: &FiringGroup) -> String {
    let action = alert.action.as_deref().map_or_else(|| "The rule does not say what to do.".into(), commands);
    let runbook = alert.runbook_url.as_deref().map(|url| match runbooks::own(url) {
        // The wall comes back by itself.
        Some(path) => format!("<a href=\"{}?from=wall\">Runbook</a>", escape(&path)),
        None => format!("<a href=\"{}\" rel=\"noreferrer\">Runbook</a>", escape(url)),
    });
    format!("<div class=\"do\"><p>{action}</p>{}</div>", runbook.unwrap_or_default())
}

/// Text with commands in backticks.
pub(in crate::pages) fn commands(text: &str) -> String {
    let part = |(index, part): (usize, &str)| match index % 2 {
        0 => escape(part),
        _ => format!("<code>{}</code>", escape(part)),
    };
    text.split('`').enumerate().map(part).collect()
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
    if tile.facts.values().all(|value| value.is_nan()) {
        return vec!["unknown".into()];
    }
    let words = tile.facts.iter().filter_map(|(fact, value)| self::fact(tile.kind, *fact, *value)).collect::<Vec<_>>();
    if words.is_empty() { vec!["up".into()] } else { words }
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
    })
}

/// A number of seconds in the fewest words, on one line.
fn seconds(value: f64) -> String {
    span((value * 1000.0) as i64).replace(' ', "\u{a0}")
}
