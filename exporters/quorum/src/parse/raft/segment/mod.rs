//! Counts the entries of a segment by walking from batch to batch. The data of the entries is not
//! read.
//!
//! A segment is the disk format (u64), then batches. A batch is a header: checksum of the header
//! (u32), checksum of the data (u32), number of entries (u64), and for each entry its term (u64),
//! type (u8), 3 unused bytes and size (u32); then the data. An open segment has its full size from
//! the start and is filled with zeros, so the log ends where the zeros begin.
//!
//! dqlite may write the file during a walk. A header with a wrong checksum is the end for now; the
//! next walk continues there.

use super::FORMAT;

/// Reads bytes at an offset.
pub trait ReadAt {
    /// Why reading can fail.
    type Error;

    /// Fills `buffer` from `offset` on, up to the end of the file. Returns the number of bytes.
    ///
    /// # Errors
    /// Those of the file.
    fn read_at(&mut self, offset: u64, buffer: &mut [u8]) -> Result<usize, Self::Error>;
}

impl ReadAt for &[u8] {
    type Error = std::convert::Infallible;

    fn read_at(&mut self, offset: u64, buffer: &mut [u8]) -> Result<usize, Self::Error> {
        let rest = usize::try_from(offset)
            .ok()
            .and_then(|offset| self.get(offset..))
            .unwrap_or_default();
        let count = rest.len().min(buffer.len());
        for (target, byte) in buffer.iter_mut().zip(rest) {
            *target = *byte;
        }
        Ok(count)
    }
}

/// The result of a walk. The next walk can continue from it, which is cheap.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Walk {
    /// Number of entries.
    pub entries: u64,
    /// The term of the last entry.
    pub term: Option<u64>,
    /// Why the walk ended.
    pub end: End,
    /// The offset of the next batch.
    offset: u64,
    /// The offset and the first bytes of the last batch. If they are still the same, the next walk
    /// can continue.
    last_batch: Option<(u64, [u8; PREAMBLE])>,
}

/// Why a walk ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum End {
    /// The end of the file.
    #[default]
    EndOfFile,
    /// Only zeros follow: there is room for more batches.
    Unwritten,
    /// An invalid batch: it is being written, or it is corrupt.
    Incomplete,
    /// Another disk format.
    UnknownFormat(u64),
    /// One walk takes no more batches; the next one continues.
    LimitReached,
}

/// Bytes of the two checksums and the number of entries.
const PREAMBLE: usize = 16;
/// Bytes of an entry's term, type and size.
const ENTRY: usize = 16;
/// The most entries of one batch, by dqlite's own limit for a segment of 8 MiB.
pub(super) const ENTRIES_LIMIT: u64 = 8 * 1024 * 1024 / 32;
/// The most batches of one walk. A segment of ordinary writes has about two thousand.
const BATCHES_LIMIT: usize = 20_000;
/// Bytes that are read at once: enough for the header of an ordinary batch.
const WINDOW: usize = 1024;

/// Walks over a segment. Continues an earlier walk if the file still has the batch at which that
/// one ended.
///
/// # Errors
/// Those of the file.
pub fn walk<R: ReadAt>(file: &mut R, earlier: Option<Walk>) -> Result<Walk, R::Error> {
    let mut walk = match earlier {
        Some(walk) if walk.is_valid(file)? => walk,
        _ => Walk::default(),
    };
    if walk.offset == 0 {
        let mut format = [0; 8];
        let read = file.read_at(0, &mut format)?;
        let end = match u64::from_le_bytes(format) {
            FORMAT if read == format.len() => None,
            0 if read == format.len() => Some(End::Unwritten),
            0 => Some(End::EndOfFile),
            _ if read < format.len() => Some(End::Incomplete),
            other => Some(End::UnknownFormat(other)),
        };
        if let Some(end) = end {
            return Ok(Walk { end, ..walk });
        }
        walk.offset = 8;
    }
    for _ in 0..BATCHES_LIMIT {
        match read_batch(file, walk.offset)? {
            Ok(batch) => walk.add(&batch),
            Err(end) => return Ok(Walk { end, ..walk }),
        }
    }
    Ok(Walk {
        end: End::LimitReached,
        ..walk
    })
}

impl Walk {
    fn is_valid<R: ReadAt>(&self, file: &mut R) -> Result<bool, R::Error> {
        let Some((offset, preamble)) = self.last_batch else {
            return Ok(false);
        };
        let mut found = [0; PREAMBLE];
        Ok(file.read_at(offset, &mut found)? == PREAMBLE && found == preamble)
    }

    fn add(&mut self, batch: &Batch) {
        self.last_batch = Some((self.offset, batch.preamble));
        self.offset = self.offset.saturating_add(batch.bytes);
        self.entries = self.entries.saturating_add(batch.entries);
        self.term = Some(batch.term);
    }
}

struct Batch {
    preamble: [u8; PREAMBLE],
    entries: u64,
    term: u64,
    bytes: u64,
}

/// The batch at `offset`, or why there is none.
fn read_batch<R: ReadAt>(file: &mut R, offset: u64) -> Result<Result<Batch, End>, R::Error> {
    let mut window = [0; WINDOW];
    let read = file.read_at(offset, &mut window)?;
    let found = window.get(..read).unwrap_or_default();
    let Some((preamble, headers)) = found.split_first_chunk::<PREAMBLE>() else {
        return Ok(Err(if found.iter().all(|byte| *byte == 0) {
            End::EndOfFile
        } else {
            End::Incomplete
        }));
    };
    if *preamble == [0; PREAMBLE] {
        return Ok(Err(End::Unwritten));
    }
    let entries = number(&preamble[8..]);
    if entries == 0 || entries > ENTRIES_LIMIT {
        return Ok(Err(End::Incomplete));
    }
    let length = usize::try_from(entries).unwrap_or(0) * ENTRY;
    if let Some(headers) = headers.get(..length) {
        return Ok(parse_batch(preamble, entries, headers));
    }
    let mut headers = vec![0; length];
    let read = file.read_at(offset.saturating_add(PREAMBLE as u64), &mut headers)?;
    Ok(if read == length {
        parse_batch(preamble, entries, &headers)
    } else {
        Err(End::Incomplete)
    })
}

/// Checks the complete header of a batch. `headers` are the terms, types and sizes of the entries.
fn parse_batch(preamble: &[u8; PREAMBLE], entries: u64, headers: &[u8]) -> Result<Batch, End> {
    let expected = u32::from_le_bytes([preamble[0], preamble[1], preamble[2], preamble[3]]);
    if checksum(checksum(0, &preamble[8..]), headers) != expected {
        return Err(End::Incomplete);
    }
    let (headers, _) = headers.as_chunks::<ENTRY>();
    let sizes = headers.iter().map(|entry| {
        u64::from(u32::from_le_bytes([
            entry[12], entry[13], entry[14], entry[15],
        ]))
    });
    let bytes = (PREAMBLE + headers.len() * ENTRY) as u64 + sizes.sum::<u64>();
    let term = headers.last().map_or(0, |entry| number(entry));
    Ok(Batch {
        preamble: *preamble,
        entries,
        term,
        bytes,
    })
}

fn number(bytes: &[u8]) -> u64 {
    bytes
        .first_chunk()
        .map_or(0, |bytes| u64::from_le_bytes(*bytes))
}

/// dqlite's checksum (`src/raft/byte.c`): the polynomial of CRC-32, most significant bit first,
/// starting at 0 and not inverted.
pub(super) fn checksum(start: u32, bytes: &[u8]) -> u32 {
    bytes.iter().fold(start, |sum, byte| {
        let mut sum = sum ^ (u32::from(*byte) << 24);
        for _ in 0..8 {
            sum = if sum & 0x8000_0000 == 0 {
                sum << 1
            } else {
                (sum << 1) ^ 0x04c1_1db7
            };
        }
        sum
    })
}

#[cfg(test)]
pub(crate) mod testing;
#[cfg(test)]
mod tests;
