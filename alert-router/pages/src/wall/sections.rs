//! Where each tile stands. Its place depends on its kind and name, and never on its state.

use std::collections::BTreeSet;

use super::row::Row;
use super::tile::{Kind, State, Tile};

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

pub(super) struct Section {
    pub(super) class: &'static str,
    pub(super) title: &'static str,
    /// What the numbers at the right of its rows are.
    pub(super) hint: &'static str,
    pub(super) rows: Vec<Row>,
    /// Whether its rows name their hosts.
    pub(super) has_hosts: bool,
}

impl Section {
    pub(super) fn healthy(&self) -> usize {
        self.rows
            .iter()
            .filter(|row| row.state == State::Ok)
            .count()
    }

    pub(super) fn has_cells(&self) -> bool {
        self.rows.iter().any(|row| !row.cells.is_empty())
    }
}

/// The sections that have tiles, by column.
pub(super) fn columns(mut tiles: Vec<(&Tile, Row)>) -> Vec<Vec<Section>> {
    // The length puts pi-2 before pi-10.
    tiles.sort_by_cached_key(|(tile, _)| {
        let stem = tile
            .name
            .trim_end_matches(|letter: char| letter.is_ascii_digit());
        (tile.kind, stem, tile.name.len(), &tile.name, &tile.host)
    });
    let mut columns = Vec::new();
    for layout in LAYOUT {
        let mut column = Vec::new();
        for (class, title, kinds) in layout {
            let own = tiles.iter().filter(|(tile, _)| kinds.contains(&tile.kind));
            let rows: Vec<Row> = own.map(|(_, row)| row.clone()).collect();
            let hosts: BTreeSet<&str> = rows.iter().map(|row| row.host.as_str()).collect();
            // A pool is on its host. The host of a backup only watches it, and tells two apart.
            let has_hosts =
                hosts.len() > 1 || kinds.contains(&Kind::Pool) || kinds.contains(&Kind::Alert);
            if !rows.is_empty() {
                column.push(Section {
                    class,
                    title,
                    hint: match kinds {
                        [Kind::Pool] => "used",
                        [Kind::Backup, ..] => "made",
                        _ => "",
                    },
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
