//! Looks for the file that keeps dqlite from starting. Damage that dqlite repairs by itself does
//! not count: it cuts a corrupt batch off an open segment, and sets the last closed segment aside
//! (`src/raft/uv_segment.c`).

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{BufReader, Read as _};
use std::path::Path;
use std::time::SystemTime;

use super::file;
use crate::parse::raft::integrity::{self, Damage};
use crate::parse::raft::log::Listing;
use crate::parse::raft::{self, Malformed};

/// A round opens no further file after so many bytes, so that the poll stays on time.
const BYTES_PER_ROUND: u64 = 16 << 20;
/// A larger file is not judged.
const MAX_FILE: u64 = 1 << 30;

/// The files that were read since dqlite stopped: size and time of each, and what is wrong with it.
#[derive(Debug, Default)]
pub(crate) struct DamageSearch(BTreeMap<String, (Version, Option<Damage>)>);

type Version = (u64, Option<SystemTime>);

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Snapshot,
    SnapshotMeta,
    Open,
    Closed { entries: u64, is_last: bool },
}

impl DamageSearch {
    /// Reads some more files, and returns the name of a damaged one. `None` does not say that all
    /// are whole.
    pub(crate) fn go_on(&mut self, folder: &Path) -> Option<String> {
        for name in ["metadata1", "metadata2"] {
            match file::read_small(&folder.join(name), raft::METADATA_BYTES)
                .map(|bytes| raft::metadata(&bytes))
            {
                // The files of a later dqlite cannot be judged.
                Ok(Err(Malformed::Format(2..=255))) => return None,
                Ok(Err(_)) => return Some(name.to_owned()),
                Ok(Ok(_)) | Err(_) => {}
            }
        }
        let names = file::list(folder).ok()?;
        let files = loaded_files(&Listing::of(names.iter().map(String::as_str)));
        self.0.retain(|name, _| files.contains_key(name));
        let mut budget = BYTES_PER_ROUND;
        // In this order the snapshot comes first, then the newest segments.
        let mut newest_first = files.into_iter().rev();
        let found =
            newest_first.find(
                |(name, kind)| match self.damage(folder, name, *kind, &mut budget) {
                    Some(Damage::CutShort) => true,
                    Some(Damage::Corrupt) => {
                        !matches!(kind, Kind::Open | Kind::Closed { is_last: true, .. })
                    }
                    None => false,
                },
            );
        found.map(|(name, _)| name)
    }

    /// What is known to be wrong with a file. It is read once, unless it changes.
    fn damage(
        &mut self,
        folder: &Path,
        name: &str,
        kind: Kind,
        budget: &mut u64,
    ) -> Option<Damage> {
        let file = file::open(&folder.join(name)).ok()?;
        let before @ (size, _) = version(&file)?;
        match self.0.get(name) {
            Some((known, damage)) if *known == before => return *damage,
            _ if *budget == 0 || size > MAX_FILE => return None,
            _ => *budget = budget.saturating_sub(size),
        }
        let bytes = BufReader::new((&file).take(size));
        let outcome = match kind {
            Kind::Snapshot => integrity::snapshot(bytes),
            Kind::SnapshotMeta => integrity::snapshot_meta(bytes),
            Kind::Open => integrity::segment(bytes, None),
            Kind::Closed { entries, .. } => integrity::segment(bytes, Some(entries)),
        };
        // A dqlite that starts meanwhile shortens its open segments.
        version(&file).filter(|after| *after == before)?;
        self.0.insert(name.to_owned(), (before, outcome.err()));
        outcome.err()
    }
}

fn version(file: &File) -> Option<Version> {
    file.metadata()
        .ok()
        .map(|metadata| (metadata.len(), metadata.modified().ok()))
}

/// The files that dqlite loads at its start (`src/raft/uv.c`).
fn loaded_files(listing: &Listing) -> BTreeMap<String, Kind> {
    let mut files: BTreeMap<_, _> = listing
        .open
        .iter()
        .map(|counter| (format!("open-{counter}"), Kind::Open))
        .collect();
    if let Some(name) = listing.snapshot().map(file::snapshot_name) {
        files.extend([
            (format!("{name}.meta"), Kind::SnapshotMeta),
            (name, Kind::Snapshot),
        ]);
    }
    let end = listing.closed.last().map_or(0, |(_, last)| *last);
    let snapshot_has_all = listing.open.is_empty() && end < listing.settled();
    for (first, last) in listing.closed.iter().filter(|_| !snapshot_has_all) {
        files.insert(
            format!("{first:016}-{last:016}"),
            Kind::Closed {
                entries: last - first + 1,
                is_last: *last == end,
            },
        );
    }
    files
}
