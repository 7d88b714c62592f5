//! What a tap on a tile opens: all that the wall knows about it.

use gjallarhorn_daemon::control::house::Accepted;

use super::accepted;
use super::basics::Basics;
use super::disks::{Disk, Disks};
use super::figures::{Figure, Figures};
use super::marks::{self, Mark};
use super::named;
use super::reasons::Reason;
use super::row::Row;
use super::supply::{LAYERS, Service, Supply};
use super::tile::{Kind, Tile};
use super::tiles::Details;
use super::words::{bytes, counted, name, percent, seconds, share};
use crate::facts::problems::{Problem, page_path};

/// The most lines of a table.
const MOST_LINES: usize = 60;
const YEAR: f64 = 365.25 * 86400.0;

pub(super) struct Sheet {
    pub(super) row: Row,
    /// Its alerts, and what else is wrong or not known.
    pub(super) reasons: Vec<Reason>,
    pub(super) tables: Vec<Table>,
}

pub(super) struct Table {
    pub(super) title: &'static str,
    pub(super) lines: Vec<Line>,
}

/// Each cell says what it is, because a phone shows no columns.
#[derive(Default)]
pub(super) struct Line {
    pub(super) mark: Option<Mark>,
    pub(super) name: String,
    /// It has the colour of the mark.
    pub(super) value: String,
    pub(super) bar: Option<u8>,
    pub(super) cells: Vec<String>,
}

impl Sheet {
    /// `row` has no reasons of alerts. Those are in `alerts`.
    pub(super) fn of_tile(tile: &Tile, row: Row, alerts: Vec<Reason>, details: &Details) -> Sheet {
        let Details { figures, disks, .. } = details;
        let mut tables = match tile.kind {
            Kind::Pool => vec![("Disks", disks.of_tile(tile).map(disk).collect())],
            Kind::Cluster => vec![("Members", members(tile, details))],
            Kind::Backup => vec![("Runs", backup(tile, figures))],
            Kind::Coverage => vec![
                ("Without a current copy", uncovered(tile, figures)),
                ("With a copy", copied(tile, figures)),
                ("Not read back in 35 days", unread(tile, details)),
            ],
            Kind::Host => vec![
                ("Use", host(tile, &row, &details.basics)),
                ("Disks", all_disks(tile, disks)),
            ],
            Kind::Alert => Vec::new(),
        };
        tables.push(of_accepted(accepted::of_tile(&details.accepted, tile)));
        Sheet::new(row, alerts, tables)
    }

    pub(super) fn of_service(service: &Service, alerts: Vec<Reason>, details: &Details) -> Sheet {
        let supply = &details.supply;
        let table = match &service.ups {
            Some(name) => ("UPS", ups(name, supply)),
            None => ("Probes", probes(supply)),
        };
        let own = of_accepted(accepted::of_service(&details.accepted, service));
        Sheet::new(
            Row::of_service(service, details, Vec::new()),
            alerts,
            vec![table, own],
        )
    }

    /// Gives its alerts the order of the band and the list below it. Other reasons follow.
    pub(super) fn order_reasons(&mut self, problems: &[Problem]) {
        let paths = Vec::from_iter(problems.iter().map(|one| Some(page_path(&one.cause))));
        self.reasons.sort_by_cached_key(|reason| {
            let place = paths.iter().position(|path| *path == reason.path);
            place.unwrap_or(paths.len())
        });
    }

    fn new(row: Row, mut reasons: Vec<Reason>, tables: Vec<(&'static str, Vec<Line>)>) -> Sheet {
        reasons.extend(row.reasons.iter().cloned());
        let filled = tables.into_iter().filter(|(_, lines)| !lines.is_empty());
        let mut tables: Vec<Table> = filled.map(Table::new).collect();
        tables.sort_by_key(|table| table.lines.first().map(Line::rank));
        Sheet {
            row,
            reasons,
            tables,
        }
    }
}

fn of_accepted(own: Vec<&Accepted>) -> (&'static str, Vec<Line>) {
    let of_one = |one: &Accepted| line(&name(&one.name), format!("{}: {}", one.alert, one.setting));
    ("Accepted", own.into_iter().map(of_one).collect())
}

impl Table {
    fn new((title, mut lines): (&'static str, Vec<Line>)) -> Table {
        // A fault needs no scrolling, and is never left out.
        lines.sort_by_key(Line::rank);
        if lines.len() > MOST_LINES {
            let more = lines.drain(MOST_LINES..).count();
            lines.push(line(&format!("and {more} more"), String::new()));
        }
        Table { title, lines }
    }
}

impl Line {
    /// What is lost comes before other faults.
    fn rank(&self) -> (u8, bool) {
        let mark = self.mark.as_ref();
        mark.map_or((2, true), |mark| (mark.rank(), mark.class != "lost"))
    }
}

fn line(name: &str, value: String) -> Line {
    Line {
        name: name.to_owned(),
        value,
        ..Line::default()
    }
}

/// A line with a bar.
fn used(name: &str, part: f64) -> Line {
    Line {
        bar: Some(percent(part)),
        ..line(name, share(part))
    }
}

fn disk(disk: &Disk) -> Line {
    let number = |name| disk.number(name);
    let age = |age: f64| match age {
        ..YEAR => format!("{} old", seconds(age)),
        _ => format!("{:.1}\u{a0}years old", age / YEAR),
    };
    let cells = [
        number("sectors").map(|count| counted(count, "bad sector")),
        number("celsius").map(|celsius| format!("{celsius:.0}\u{a0}°C")),
        number("wear").map(|wear| format!("{:.0}%\u{a0}worn", wear * 100.0)),
        number("age").map(age),
        Some(disk.model.clone()),
    ];
    let spare = if disk.is_spare || disk.is_taken {
        ", spare"
    } else {
        ""
    };
    Line {
        mark: Some(Mark::of_disk(disk)),
        cells: cells.map(Option::unwrap_or_default).into(),
        ..line(&disk.name, format!("{}{spare}", disk.verdict.word))
    }
}

/// The disks of a host. Those of its pools come last, and the pool's sheet has their models.
fn all_disks(tile: &Tile, disks: &Disks) -> Vec<Line> {
    let mut lines: Vec<Line> = disks.of_tile(tile).map(disk).collect();
    for one in disks.of_machine(tile) {
        if let Some(pool) = one.pools().next() {
            let mut line = disk(one);
            line.cells.pop();
            line.cells.push(format!("in {}", name(pool)));
            lines.push(line);
        }
    }
    lines
}

fn members(tile: &Tile, details: &Details) -> Vec<Line> {
    let describe = |member: marks::Member| {
        let role = match (member.is_leader, member.is_voter) {
            (true, _) => "voter and leader",
            (false, true) => "voter",
            (false, false) => "in reserve",
        };
        let value = if member.answers { "up" } else { "down" };
        Line {
            mark: Some(member.mark),
            cells: vec![role.to_owned()],
            ..line(&member.name, value.to_owned())
        }
    };
    let members = marks::members(tile, details);
    members.into_iter().map(describe).collect()
}

fn backup(tile: &Tile, figures: &Figures) -> Vec<Line> {
    let mut lines = Vec::new();
    if let Some(age) = figures.number(tile, Figure::Age) {
        lines.push(line("last good one", format!("{} ago", seconds(age))));
    }
    for run in figures.series(tile, Figure::LastRun) {
        let result = match run.label("result") {
            "failed" => "FAILED".to_owned(),
            "partial" => "incomplete".to_owned(),
            word => name(word),
        };
        let age = seconds(named::value(run).unwrap_or_default());
        lines.push(line("last run", format!("{age} ago, {result}")));
    }
    if let Some(size) = figures.number(tile, Figure::Bytes) {
        lines.push(line("size", bytes(size)));
    }
    if let Some(every) = figures.number(tile, Figure::Every) {
        lines.push(line("due", format!("every {}", seconds(every))));
    }
    for (figure, word) in Figure::LACKS {
        let items = figures.series(tile, figure).iter();
        let items = items.map(|one| name(one.label("item")));
        lines.extend(items.filter(|item| !item.is_empty()).map(|item| Line {
            mark: Some(Mark::new("warns", "")),
            ..line(&item, word.to_owned())
        }));
    }
    lines
}

fn uncovered(tile: &Tile, figures: &Figures) -> Vec<Line> {
    let mut lines = Vec::new();
    for data in figures.series(tile, Figure::Uncovered) {
        let (class, words) = match data.label("state") {
            "none" => ("warns", "no backup"),
            "dropped" => ("warns", "no longer backed up"),
            "late" => ("warns", "copy is too old"),
            "new" => ("unsure", "none yet"),
            _ => ("unsure", "unknown"),
        };
        lines.push(Line {
            mark: Some(Mark::new(class, "")),
            ..line(&name(data.label("data")), words.to_owned())
        });
    }
    lines
}

fn copied(tile: &Tile, figures: &Figures) -> Vec<Line> {
    let mut lines = Vec::new();
    for data in figures.series(tile, Figure::Copied) {
        let age = seconds(named::value(data).unwrap_or_default());
        lines.push(Line {
            cells: vec![format!("in {}", name(data.label("target")))],
            ..line(&name(data.label("data")), format!("{age} old"))
        });
    }
    lines.sort_by(|one, other| one.name.cmp(&other.name));
    lines
}

fn unread(tile: &Tile, details: &Details) -> Vec<Line> {
    let names = details.shares.get(&tile.host).into_iter();
    let names = names.flat_map(|share| &share.unread);
    names.map(|one| line(&name(one), String::new())).collect()
}

fn host(tile: &Tile, row: &Row, basics: &Basics) -> Vec<Line> {
    let mut lines = Vec::new();
    if let Some(celsius) = row.cells.first().filter(|cell| !cell.text.is_empty()) {
        lines.push(line("temperature", format!("{}\u{a0}°C", celsius.text)));
    }
    for name in ["CPU", "RAM"] {
        lines.extend(basics.value(tile, name).map(|part| used(name, part)));
    }
    for (point, part) in basics.filesystems(tile) {
        lines.push(used(&format!("disk {}", name(point)), part));
    }
    lines
}

fn ups(ups: &str, supply: &Supply) -> Vec<Line> {
    let number = |name| supply.number(name, "ups", ups);
    let source = |on_battery: f64| if on_battery > 0.0 { "battery" } else { "mains" };
    let lines = [
        number("on battery").map(|value| line("runs on", source(value).to_owned())),
        number("charge").map(|charge| used("battery", charge)),
        number("lasts").map(|lasts| line("it lasts", format!("{:.0}\u{a0}min", lasts / 60.0))),
        number("ups load").map(|load| used("load", load)),
    ];
    lines.into_iter().flatten().collect()
}

fn probes(supply: &Supply) -> Vec<Line> {
    let mut lines = Vec::new();
    for (layer, kind) in LAYERS {
        for probe in supply.probes(layer) {
            let target = probe.label("target");
            let judged = supply.judged(layer, target);
            // A layer works while one of its targets answers.
            let (class, value) = match named::value(probe) {
                Some(0.0) if judged.class != "unsure" => ("lost", "down"),
                _ => (judged.class, judged.word),
            };
            let took = supply.took(layer, target);
            let cells = [
                Some(kind.to_owned()),
                took.map(|took| format!("{:.0}\u{a0}ms", (took * 1000.0).ceil())),
                supply.certificate(target),
            ];
            lines.push(Line {
                mark: Some(Mark::new(class, "")),
                cells: cells.map(Option::unwrap_or_default).into(),
                ..line(&name(target), value.to_owned())
            });
        }
    }
    lines
}
