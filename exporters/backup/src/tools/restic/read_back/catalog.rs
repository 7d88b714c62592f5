//! Pure: what is kept of a repository's index, in a bounded amount of memory.
//!
//! Every tree has its place here. Of the chunks, which may be many millions, a Bloom filter says
//! whether they exist, and only a rotating share has its place: samples are drawn from those.

use std::collections::BTreeSet;

use crate::tools::restic::parse::Id;
use crate::tools::restic::parse::index::{Entry, Kind};

/// 14 MB.
pub(super) const MOST_TREES: usize = 600_000;
/// 2.4 MB.
const MOST_CHUNKS: usize = 100_000;
/// 8 MB.
const MOST_PACKS: usize = 250_000;
/// A missing chunk is overlooked once in 100,000 times among a million, and once in 25 times among
/// ten million.
const LARGEST_FILTER: usize = 8 << 20;
const SMALLEST_FILTER: usize = 64 << 10;
/// The bits of the filter for each chunk.
const HASHES: usize = 4;

/// Where a blob is stored.
#[derive(Clone, Copy, Debug)]
pub(super) struct Place {
    /// As [`Id::short`].
    blob: u64,
    pack: u32,
    pub(super) offset: u32,
    pub(super) length: u32,
    pub(super) is_compressed: bool,
}

/// The blobs in the packs that exist.
pub(super) struct Catalog {
    packs: Vec<Id>,
    trees: Vec<Place>,
    chunks: Vec<Place>,
    filter: Vec<u8>,
    seed: u64,
    /// Chunks of a higher rank have no place here, unless they are `pinned`.
    highest_rank: u64,
    pinned: BTreeSet<u64>,
}

impl Catalog {
    /// For an index of so many bytes, of which a blob takes at least 40. `seed` chooses the share
    /// of the chunks.
    pub(super) fn new(index_bytes: u64, seed: u64, pinned: &BTreeSet<Id>) -> Catalog {
        let filter = usize::try_from(index_bytes)
            .unwrap_or(usize::MAX)
            .clamp(SMALLEST_FILTER, LARGEST_FILTER);
        Catalog {
            packs: Vec::new(),
            trees: Vec::new(),
            chunks: Vec::new(),
            filter: vec![0; filter],
            seed,
            highest_rank: u64::MAX,
            pinned: pinned.iter().map(Id::short).collect(),
        }
    }

    /// Whether it takes no more blobs.
    pub(super) fn is_full(&self) -> bool {
        self.trees.len() >= MOST_TREES
            || self.packs.len() >= MOST_PACKS
            || self.chunks.len() > MOST_CHUNKS
    }

    pub(super) fn add(&mut self, pack: Id, entry: Entry) {
        if entry.kind == Kind::Data {
            for (byte, bit) in bits(&entry.id, self.filter.len()) {
                self.filter[byte] |= bit;
            }
        }
        let blob = entry.id.short();
        if self.is_full() || (entry.kind == Kind::Data && !self.keeps(blob)) {
            return;
        }
        if self.packs.last() != Some(&pack) {
            self.packs.push(pack);
        }
        let pack = u32::try_from(self.packs.len() - 1).unwrap_or(u32::MAX);
        let is_compressed = entry.uncompressed_length > Some(0);
        let place = Place {
            blob,
            pack,
            offset: entry.offset,
            length: entry.length,
            is_compressed,
        };
        match entry.kind {
            Kind::Tree => self.trees.push(place),
            Kind::Data => self.chunks.push(place),
        }
        if self.chunks.len() > MOST_CHUNKS {
            self.highest_rank /= 2;
            let mut chunks = std::mem::take(&mut self.chunks);
            chunks.retain(|chunk| self.keeps(chunk.blob));
            self.chunks = chunks;
        }
    }

    fn keeps(&self, chunk: u64) -> bool {
        (chunk ^ self.seed) <= self.highest_rank || self.pinned.contains(&chunk)
    }

    /// Must follow the last [`Catalog::add`].
    pub(super) fn sort(&mut self) {
        self.trees.sort_unstable_by_key(|place| place.blob);
        self.chunks.sort_unstable_by_key(|place| place.blob);
    }

    /// An order of the blobs that is another one at each read-back.
    pub(super) fn rank(&self, blob: Id) -> u64 {
        blob.short() ^ self.seed
    }

    pub(super) fn has_chunk(&self, chunk: Id) -> bool {
        bits(&chunk, self.filter.len()).all(|(byte, bit)| self.filter[byte] & bit != 0)
    }

    /// The copies of a blob, each with its pack.
    pub(super) fn places(&self, kind: Kind, blob: Id) -> impl Iterator<Item = (Id, Place)> {
        let (all, blob) = (
            if kind == Kind::Tree {
                &self.trees
            } else {
                &self.chunks
            },
            blob.short(),
        );
        let copies = all[all.partition_point(|place| place.blob < blob)..].iter();
        copies
            .take_while(move |place| place.blob == blob)
            .filter_map(|place| Some((*self.packs.get(usize::try_from(place.pack).ok()?)?, *place)))
    }
}

/// The bytes and bits for a chunk in a filter of so many bytes.
fn bits(chunk: &Id, bytes: usize) -> impl Iterator<Item = (usize, u8)> {
    chunk.words().take(HASHES).map(move |word| {
        (
            usize::try_from(word / 8).unwrap_or(0) % bytes,
            1 << (word % 8),
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_very_many_chunks_all_are_known_and_a_share_can_be_read() {
        let ids: Vec<Id> = (0..=MOST_CHUNKS + 100)
            .map(|number| Id::of(&number.to_be_bytes()))
            .collect();
        let (absent, stored) = ids.split_at(100);
        let mut catalog = Catalog::new(4_000_000, 7, &stored[..20].iter().copied().collect());
        for id in stored {
            catalog.add(
                ids[0],
                Entry {
                    id: *id,
                    kind: Kind::Data,
                    offset: 0,
                    length: 1,
                    uncompressed_length: None,
                },
            );
        }
        catalog.sort();
        assert!(
            stored.iter().all(|id| catalog.has_chunk(*id))
                && !absent.iter().any(|id| catalog.has_chunk(*id))
        );
        assert!(
            stored[..20]
                .iter()
                .all(|id| catalog.places(Kind::Data, *id).count() == 1)
        );
        assert!((45_000..55_000).contains(&catalog.chunks.len()) && !catalog.is_full());
    }
}
