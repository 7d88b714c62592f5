//! Where each tile stands. Its place depends on its kind and name, and never on its state.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use gjallarhorn_daemon::text::natural_order;

use super::row::Row;
use super::tile::{Kind, Tile};

/// The columns from left to right. A section has a class of the styles, a title, and its tiles.
const LAYOUT: [&[(&str, &str, &[Kind])]; 3] = [
    &[
        ("pools", "Pools", &[Kind::Pool]),
        ("clusters", "Cluster", &[Kind::Cluster]),
    ],
    &[("backups", "Backups", &[Kind::Backup, Kind::Coverage])],
    &[
        ("hosts", "Hosts", &[Kind::Host]),
        ("alerts", "Other alerts", &[Kind::Alert]),
    ],
];

/// The most tiles in the list of a section.
const MOST_LISTED: usize = 500;

/// All tiles of a section, also those for which the wall has no room. The worst come first.
pub(super) struct List {
    pub(super) title: &'static str,
    pub(super) rows: Vec<Row>,
    /// Whether its rows name their hosts.
    pub(super) has_hosts: bool,
}

pub(super) struct Section {
    pub(super) class: &'static str,
    pub(super) title: &'static str,
    /// What the numbers at the right of its rows are.
    pub(super) hint: &'static str,
    pub(super) rows: Vec<Row>,
    /// Whether its rows name their hosts.
    pub(super) has_hosts: bool,
    /// How many of its tiles have no row.
    pub(super) left_out: usize,
}

impl Section {
    pub(super) fn has_cells(&self) -> bool {
        self.rows.iter().any(|row| !row.cells.is_empty())
    }
}

fn place(tile: &Tile) -> impl Ord {
    (
        tile.kind,
        natural_order(&tile.name),
        natural_order(&tile.host),
    )
}

/// The list of the section with this class.
pub(super) fn list(class: &str, all: &[Tile], row: impl Fn(&Tile) -> Row) -> Option<List> {
    let mut sections = LAYOUT.into_iter().flatten();
    let (_, title, kinds) = sections.find(|(own, ..)| *own == class)?;
    let mut tiles = Vec::from_iter(all.iter().filter(|tile| kinds.contains(&tile.kind)));
    tiles.sort_by_cached_key(|&tile| (Reverse(tile.state), place(tile)));
    let rows: Vec<Row> = tiles.into_iter().take(MOST_LISTED).map(row).collect();
    Some(List {
        title,
        has_hosts: has_hosts(kinds, &rows),
        rows,
    })
}

/// A pool is on its host. The host of a backup only watches it, and tells two apart.
fn has_hosts(kinds: &[Kind], rows: &[Row]) -> bool {
    let hosts: BTreeSet<&str> = rows.iter().map(|row| row.host.as_str()).collect();
    hosts.len() > 1 || kinds.contains(&Kind::Pool) || kinds.contains(&Kind::Alert)
}

/// The sections that have tiles, by column. Those of `all` that are not in `tiles` are counted.
pub(super) fn columns(mut tiles: Vec<(&Tile, Row)>, all: &[Tile]) -> Vec<Vec<Section>> {
    tiles.sort_by_cached_key(|&(tile, _)| place(tile));
    let mut columns = Vec::new();
    for layout in LAYOUT {
        let mut column = Vec::new();
        for (class, title, kinds) in layout {
            let own = tiles.iter().filter(|(tile, _)| kinds.contains(&tile.kind));
            let mut rows: Vec<Row> = own.map(|(_, row)| row.clone()).collect();
            let has_hosts = has_hosts(kinds, &rows);
            let names = Vec::from_iter(rows.iter().map(|row| row.name.clone()));
            for row in &mut rows {
                row.needs_host = names.iter().filter(|name| **name == row.name).count() > 1;
            }
            let count = all.iter().filter(|tile| kinds.contains(&tile.kind)).count();
            if count > 0 {
                column.push(Section {
                    class,
                    title,
                    hint: match kinds {
                        [Kind::Pool] => "used",
                        [Kind::Backup, ..] => "made",
                        _ => "",
                    },
                    left_out: count - rows.len(),
                    rows,
                    has_hosts,
                });
            }
        }
        if !column.is_empty() {
            columns.push(column);
        }
    }
    columns
}
