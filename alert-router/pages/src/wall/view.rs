//! The changing part of the wall page: its title, a band for the worst alert, and the tiles. A tap
//! on the band shows what to do, and one on a tile opens its sheet.

use std::cmp::Reverse;

use askama::Template;
use gjallarhorn_engine::{FiringGroup, Severity, Timestamp};

use super::basics::COLUMNS;
use super::reasons::Reasons;
use super::row::Row;
use super::sections::{self, List, Section};
use super::sheet::Sheet;
use super::supply::Service;
use super::tiles::{Details, Kind, State, Tile};
use crate::facts::muted::{Entry, Listing};
use crate::facts::order;
use crate::facts::problems::{Problem, facts_about, page_path, problems, without_mark};
use crate::mute::close;
use crate::runbooks;
use crate::verdicts::house::house;
use crate::verdicts::overall::{Overall, Seen};

/// The most alerts on the page.
pub(super) const SHOWN: usize = 50;
/// The most tiles. The healthy ones are left out first.
const TILES: usize = 70;
/// The most tiles for power and internet.
const SERVICES: usize = 6;
/// The most lines about what is muted. The status page has all.
const MUTED: usize = 3;
/// The most alerts that list their consequences, so that the page stays small in a storm.
const DETAILED: usize = 10;

/// Everything that the page shows.
#[derive(Clone, Debug)]
pub(crate) struct View {
    /// The alerts that fire.
    pub alerts: Vec<FiringGroup>,
    /// Why alerts may be missing, as sentences.
    pub delivery: Vec<String>,
    /// Why numbers may be missing, as a sentence.
    pub numbers: Option<String>,
    /// The tiles, the worst first.
    pub tiles: Vec<Tile>,
    /// The time of the router.
    pub now: Timestamp,
}

#[derive(Template)]
#[template(path = "wall/view.html")]
struct Part {
    view: View,
    problems: Vec<Problem>,
    /// The line about all problems but the worst.
    others: String,
    /// All that mutes, and the alerts that wait and are not among the problems.
    muted: Vec<Entry>,
    columns: Vec<Vec<Section>>,
    /// Power and internet.
    supply: Vec<Row>,
    /// The tile that is opened.
    sheet: Option<Sheet>,
    /// The section that is opened.
    list: Option<List>,
    state: State,
    title: String,
    /// The reason of the title, unless the band or a note has it.
    reason: Option<String>,
}

/// Renders the page. `opened` is the id of a tile, or the class of a section.
pub(super) fn render(
    mut view: View,
    details: &Details,
    muted: &Listing,
    opened: Option<&str>,
) -> String {
    let groups = std::mem::take(&mut view.alerts);
    let has_problems = groups.iter().any(|group| group.severity > Severity::Info);
    // The router's own line says more about such an alert.
    view.tiles
        .retain(|tile| tile.kind != Kind::Alert || !has_problems);
    let mut problems = problems(groups.clone());
    order::worst_first(&mut problems, view.now);
    let reasons = Reasons {
        groups: &groups,
        band: problems.first().map(|worst| &worst.cause.id),
        disks: &details.disks,
    };
    let rows = rows(&view.tiles, details, &reasons);
    let supply = supply(details, &reasons);
    let mut sheet = opened.and_then(|id| sheet(id, &view.tiles, details, &reasons));
    if let Some(sheet) = &mut sheet {
        sheet.order_reasons(&problems);
    }
    let all: Vec<&Row> = rows.iter().map(|(_, row)| row).chain(&supply).collect();
    let others = others(&problems, &all);
    let columns = sections::columns(rows, &view.tiles);
    let row = |tile: &Tile| Row::of(tile, details, reasons.short(&tile.alerts));
    let list = opened.and_then(|class| sections::list(class, &view.tiles, row));
    let overall = Overall::of(Seen {
        problems: &problems,
        muted,
        delivery: &view.delivery,
        house: &house(&view.tiles, details, view.numbers.clone()),
        tiles: &view.tiles,
    });
    let reason = overall.reason.filter(|reason| {
        let is_noted = view
            .delivery
            .iter()
            .chain(&view.numbers)
            .any(|note| note == reason);
        let has_band = problems
            .first()
            .is_some_and(|band| band.cause.line.contains(reason));
        !is_noted && !has_band
    });
    let entries = muted.entries.iter();
    let listed = entries.filter(|entry| !entry.is_wait());
    Part {
        view,
        problems,
        others,
        muted: listed.cloned().collect(),
        columns,
        supply,
        sheet,
        list,
        state: overall.verdict.into(),
        title: overall.title,
        reason,
    }
    .to_string()
}

fn rows<'a>(tiles: &'a [Tile], details: &Details, reasons: &Reasons) -> Vec<(&'a Tile, Row)> {
    let row = |tile: &'a Tile| (tile, Row::of(tile, details, reasons.short(&tile.alerts)));
    tiles.iter().take(TILES).map(row).collect()
}

fn supply(details: &Details, reasons: &Reasons) -> Vec<Row> {
    let mut services = details.services();
    if services.len() > SERVICES {
        services.sort_by_key(|service| Reverse(service.state));
        services.truncate(SERVICES);
    }
    let row = |one: &Service| Row::of_service(one, details, reasons.short(&one.alerts));
    let mut rows: Vec<Row> = services.iter().map(row).collect();
    // The name of a UPS only tells two apart.
    if services.iter().filter(|one| one.ups.is_some()).count() == 1 {
        rows[0].host.clear();
    }
    rows
}

/// The sheet of the tile with this id.
fn sheet(id: &str, tiles: &[Tile], details: &Details, reasons: &Reasons) -> Option<Sheet> {
    for tile in tiles {
        let row = Row::of(tile, details, Vec::new());
        if row.id == id {
            let alerts = reasons.whole(&tile.alerts);
            return Some(Sheet::of_tile(tile, row, alerts, details));
        }
    }
    let is_it = |service: &Service| Row::of_service(service, details, Vec::new()).id == id;
    let service = details.services().into_iter().find(is_it)?;
    let alerts = reasons.whole(&service.alerts);
    Some(Sheet::of_service(&service, alerts, details))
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

/// The line of an alert without its mark. The end of a disk's name, such as `…0003`, stays on one
/// line.
fn line(alert: &FiringGroup) -> String {
    without_mark(alert).replace('…', "…\u{2060}")
}

/// The first sentence of that line, and the rest.
fn fault_and_advice(alert: &FiringGroup) -> (String, String) {
    let line = line(alert);
    let (fault, advice) = line.split_once(". ").unwrap_or((&line, ""));
    (fault.to_owned(), advice.to_owned())
}

/// Counts the problems after the worst. It names the first one that no tile shows.
fn others(problems: &[Problem], rows: &[&Row]) -> String {
    let others = problems.get(1..).unwrap_or_default();
    // Without tiles, the list is open.
    if rows.is_empty() {
        return "More alerts".to_owned();
    }
    let reasons = || rows.iter().flat_map(|row| &row.reasons);
    let has_no_tile = |problem: &&Problem| {
        let path = Some(page_path(&problem.cause));
        reasons().all(|reason| reason.path != path)
    };
    let first = others.iter().find(has_no_tile);
    match (
        first.map(|one| fault_and_advice(&one.cause).0),
        others.len(),
    ) {
        (Some(fault), 1) => format!("Also {fault}"),
        (Some(fault), count) => format!("Also {fault}, and {} more", count - 1),
        (None, 1) => "1 more alert, marked below".to_owned(),
        (None, count) => format!("{count} more alerts, marked below"),
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{NOW, alert};
    use super::*;

    #[test]
    fn another_site_is_text_and_a_long_maintenance_names_its_day() {
        let foreign = FiringGroup {
            runbook_url: Some("https://example.org/pods".into()),
            ..alert(1, Severity::Warning, "🟠 a pod is crash looping")
        };
        let until = Timestamp(NOW.0 + 86_400_000);
        let view = View {
            alerts: vec![foreign],
            delivery: Vec::new(),
            numbers: None,
            tiles: Vec::new(),
            now: NOW,
        };

        let mut muted = Listing::default();
        muted
            .entries
            .push(Entry::of_maintenance("odin", until, NOW));
        let page = render(view, &Details::default(), &muted, None);
        assert!(
            page.contains("Runbook: https://example.org/pods<"),
            "{page}"
        );
        assert!(!page.contains("href=\"http"), "{page}");
        let day = gjallarhorn_daemon::time::formatted(until.0, "until %a");
        assert!(page.contains(&day), "{page}");
    }
}
