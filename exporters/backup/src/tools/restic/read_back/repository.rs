//! A repository with its index: gives trees, checks chunks, and notes what is damaged.

use std::collections::{BTreeMap, BTreeSet};

use gjallarhorn_service::{Failure, FailureKind};

use super::catalog::{Catalog, MOST_TREES};
use super::meter::{Meter, Stop};
use super::stream::Stream;
use crate::tools::restic::parse::blob::Blob;
use crate::tools::restic::parse::index::{self, Kind};
use crate::tools::restic::parse::tree::Node;
use crate::tools::restic::parse::{Id, Key, Unreadable};

/// A longer index file is not read. Restic's largest is that of one pack with 400,000 tiny files.
const STORED_LIMIT: u64 = 20 << 20;
const MOST_INDEX_FILES: usize = 20_000;
/// More damaged files and blobs are not noted.
const MOST_DAMAGED: usize = 100;

/// The files in the folder `index`, with their sizes.
pub(super) type IndexFiles = BTreeMap<Id, u64>;

/// How the reading of a blob has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Loaded {
    Intact,
    /// It is not in the index, its pack is gone, or it is not what was written.
    Damaged,
    /// It is too large, or has a form that is not known.
    Skipped,
}

pub(super) struct Repository<'m, 's> {
    pub(super) meter: &'m mut Meter<'s>,
    key: &'m Key,
    pub(super) catalog: Catalog,
    /// Index files and packs that are gone, too short or changed.
    pub(super) damaged_files: BTreeSet<String>,
    /// Blobs that the index has, and that are not what was written.
    pub(super) damaged_blobs: BTreeSet<Id>,
    /// Restic restores nothing without `config`, a key and every index file.
    pub(super) is_unusable: bool,
}

/// Which chunks a repository has.
#[derive(Clone, Copy)]
pub(super) struct Chunks<'a> {
    pub(super) catalog: &'a Catalog,
    damaged: &'a BTreeSet<Id>,
}

impl Chunks<'_> {
    /// Whether it is in a pack that exists, and is not known to be damaged.
    pub(super) fn has(self, chunk: Id) -> bool {
        self.catalog.has_chunk(chunk) && !self.damaged.contains(&chunk)
    }
}

pub(super) fn index_files(meter: &mut Meter<'_>) -> Result<IndexFiles, Stop> {
    let files = meter.list("index", MOST_INDEX_FILES)?.into_iter();
    // A file that is still being written has another name.
    Ok(files
        .filter_map(|file| Some((Id::parse(&file.name)?, file.size)))
        .collect())
}

fn pack_name(pack: Id) -> String {
    format!("data/{:02x}/{pack}", pack.short() >> 56)
}

impl<'m, 's> Repository<'m, 's> {
    /// Reads the index into `catalog`. Its files must be listed before this lists the packs: a
    /// backup writes its packs first.
    pub(super) fn open(
        meter: &'m mut Meter<'s>,
        key: &'m Key,
        files: &IndexFiles,
        catalog: Catalog,
    ) -> Result<Self, Stop> {
        let packs = meter.packs()?;
        let mut repository = Repository {
            meter,
            key,
            catalog,
            damaged_files: BTreeSet::new(),
            damaged_blobs: BTreeSet::new(),
            is_unusable: false,
        };
        for (file, size) in files {
            repository.read_index(*file, *size, &packs)?;
        }
        repository.catalog.sort();
        Ok(repository)
    }

    fn read_index(&mut self, file: Id, size: u64, packs: &[(u64, u64)]) -> Result<(), Stop> {
        let name = format!("index/{file}");
        let failed =
            |kind, why: String| Stop::Failed(Failure::new(kind, "read", name.clone()).because(why));
        if size > STORED_LIMIT {
            return Err(failed(
                FailureKind::Oversized,
                "`restic repair index` makes smaller files".to_owned(),
            ));
        }
        let stored = self.meter.get(&name, 0, size)?.unwrap_or_default();
        let Some(content) = self.key.decrypt_in_place(stored) else {
            self.is_unusable = true;
            self.note(name);
            return Ok(());
        };
        let mut noted = None;
        let mut add = |pack: Id, entry: index::Entry| {
            let end = u64::from(entry.offset) + u64::from(entry.length);
            let place = packs.binary_search_by_key(&pack.short(), |(id, _)| *id);
            if place.is_ok_and(|place| packs[place].1 >= end) {
                self.catalog.add(pack, entry);
            } else if noted.replace(pack) != Some(pack) {
                self.note(pack_name(pack));
            }
        };
        index::read(&content, &mut add)
            .map_err(|error| failed(FailureKind::Malformed, error.to_string()))?;
        if self.catalog.is_full() {
            return Err(failed(
                FailureKind::Oversized,
                format!("too many packs, or more than {MOST_TREES} trees"),
            ));
        }
        Ok(())
    }

    fn note(&mut self, file: String) {
        if self.damaged_files.len() < MOST_DAMAGED {
            self.damaged_files.insert(file);
        }
    }

    /// Hands over the entries of a folder. They count only if it is intact.
    pub(super) fn tree(
        &mut self,
        tree: Id,
        mut each: impl FnMut(Chunks<'_>, Node),
    ) -> Result<Loaded, Stop> {
        self.load(Kind::Tree, tree, |chunks, blob| {
            blob.nodes(tree, &mut |node| each(chunks, node))
        })
    }

    /// Reads a blob, and compares its hash.
    pub(super) fn verify(&mut self, kind: Kind, id: Id) -> Result<Loaded, Stop> {
        self.load(kind, id, |_, blob| blob.verify(id))
    }

    /// One intact copy is enough.
    fn load(
        &mut self,
        kind: Kind,
        id: Id,
        mut read: impl FnMut(Chunks<'_>, Blob<'_>) -> Result<(), Unreadable>,
    ) -> Result<Loaded, Stop> {
        if self.is_unusable || self.damaged_blobs.contains(&id) {
            return Ok(Loaded::Damaged);
        }
        let places: Vec<_> = self.catalog.places(kind, id).collect();
        for (pack, place) in &places {
            let start = u64::from(place.offset);
            let bytes = start..start + u64::from(place.length);
            let mut stream = Stream::new(self.meter, self.key, pack_name(*pack), bytes);
            let chunks = Chunks {
                catalog: &self.catalog,
                damaged: &self.damaged_blobs,
            };
            let blob = Blob::new(&mut stream, place.is_compressed);
            let outcome = blob.and_then(|blob| read(chunks, blob));
            if !stream.verify()? {
                continue;
            }
            match outcome {
                Ok(()) => return Ok(Loaded::Intact),
                // Its authentication code is right, so it was written in this way.
                Err(Unreadable::Oversized(_) | Unreadable::Malformed(_)) => {
                    return Ok(Loaded::Skipped);
                }
                Err(Unreadable::Damaged | Unreadable::OtherKey) => {}
            }
        }
        for (pack, _) in places {
            self.note(pack_name(pack));
            self.damaged_blobs
                .extend((self.damaged_blobs.len() < MOST_DAMAGED).then_some(id));
        }
        Ok(Loaded::Damaged)
    }
}
