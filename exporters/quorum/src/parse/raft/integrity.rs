//! Reads a whole file as dqlite does at its start, with all checksums and without keeping its
//! content. The formats are those of dqlite `src/raft/uv_segment.c` and `uv_snapshot.c`.

use std::io::{self, BufRead, Read};

use lz4_flex::frame::FrameDecoder;

use super::FORMAT;
use super::segment::{ENTRIES_LIMIT, checksum};
use super::snapshot::{HEAD_BYTES, LZ4_MAGIC, content};

/// What is wrong with a file. dqlite repairs some corrupt segments, but none that is cut short.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Damage {
    /// It ends too early, or the disk cannot read it.
    CutShort,
    /// A checksum or a number is wrong.
    Corrupt,
}

/// Checks a segment. `expected` is the number of entries that the name of a closed one gives.
///
/// # Errors
/// The first [`Damage`]. As in dqlite, the zeros after the last batch of an open segment count as
/// corrupt.
pub fn segment(mut file: impl BufRead, expected: Option<u64>) -> Result<(), Damage> {
    require(!is_at_end(&mut file)? && u64::from_le_bytes(bytes(&mut file)?) == FORMAT)?;
    let mut entries = batch(&mut file)?;
    while !is_at_end(&mut file)? {
        entries += batch(&mut file)?;
    }
    require(expected.is_none_or(|expected| expected == entries))
}

/// Checks the next batch, and returns the number of its entries.
fn batch(file: &mut impl BufRead) -> Result<u64, Damage> {
    let [of_header, of_data] = [bytes(file)?, bytes(file)?].map(u32::from_le_bytes);
    let entries = u64::from_le_bytes(bytes(file)?);
    require((1..=ENTRIES_LIMIT).contains(&entries))?;
    let (mut sum, mut length) = (checksum(0, &entries.to_le_bytes()), 0);
    for _ in 0..entries {
        let (term_and_type, size): ([u8; 12], [u8; 4]) = (bytes(file)?, bytes(file)?);
        sum = checksum(checksum(sum, &term_and_type), &size);
        length += u64::from(u32::from_le_bytes(size));
    }
    require(sum == of_header && checksum_of_next(file, 0, length)? == of_data)?;
    Ok(entries)
}

/// Checks the data of a snapshot. Only a compressed one has a checksum.
///
/// # Errors
/// The first [`Damage`].
pub fn snapshot(mut file: impl BufRead) -> Result<(), Damage> {
    let head: [u8; HEAD_BYTES] = bytes(&mut file)?;
    let length = content(&head, 0).or(Err(Damage::Corrupt))?;
    if !head.starts_with(&LZ4_MAGIC) {
        return Ok(());
    }
    // The decoder accepts a file without its end mark, and dqlite does not. In its place, these
    // bytes are an error.
    let frame = head.as_slice().chain(file).chain(io::repeat(0xff));
    // One byte more is asked for, so that the decoder gets to the checksum.
    let mut database = FrameDecoder::new(frame).take(length.saturating_add(1));
    require(io::copy(&mut database, &mut io::sink()).is_ok_and(|found| found == length))
}

/// Checks the file `.meta` of a snapshot: format, checksum, index and length of the member list
/// (each u64), then that list.
///
/// # Errors
/// The first [`Damage`].
pub fn snapshot_meta(mut file: impl BufRead) -> Result<(), Damage> {
    require(u64::from_le_bytes(bytes(&mut file)?) == FORMAT)?;
    let [expected, index, length]: [[u8; 8]; 3] =
        [bytes(&mut file)?, bytes(&mut file)?, bytes(&mut file)?];
    let sum = checksum_of_next(
        &mut file,
        checksum(checksum(0, &index), &length),
        u64::from_le_bytes(length),
    )?;
    require(expected.starts_with(&sum.to_le_bytes()))
}

/// Continues a checksum over the next `length` bytes.
fn checksum_of_next(file: &mut impl BufRead, mut sum: u32, length: u64) -> Result<u32, Damage> {
    let mut rest = file.take(length);
    while rest.limit() > 0 {
        let part = rest
            .fill_buf()
            .ok()
            .filter(|part| !part.is_empty())
            .ok_or(Damage::CutShort)?;
        let count = part.len();
        sum = checksum(sum, part);
        rest.consume(count);
    }
    Ok(sum)
}

fn bytes<const N: usize>(file: &mut impl Read) -> Result<[u8; N], Damage> {
    let mut bytes = [0; N];
    file.read_exact(&mut bytes).or(Err(Damage::CutShort))?;
    Ok(bytes)
}

fn is_at_end(file: &mut impl BufRead) -> Result<bool, Damage> {
    file.fill_buf()
        .map(<[u8]>::is_empty)
        .or(Err(Damage::CutShort))
}

fn require(is_right: bool) -> Result<(), Damage> {
    if is_right {
        Ok(())
    } else {
        Err(Damage::Corrupt)
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;

    use lz4_flex::frame::{FrameEncoder, FrameInfo};

    use super::super::segment::testing;
    use super::*;

    fn flipped(whole: &[u8], place: usize) -> Vec<u8> {
        let mut bytes = whole.to_vec();
        bytes[place] ^= 0x10;
        bytes
    }

    #[test]
    fn every_changed_or_missing_byte_of_a_closed_segment_is_found() {
        let whole = testing::segment(&[&[(1, 24), (1, 8)], &[(2, 40)]]);
        assert_eq!(segment(&whole[..], Some(3)), Ok(()));
        for place in 0..whole.len() {
            assert!(
                segment(&flipped(&whole, place)[..], Some(3)).is_err(),
                "{place}"
            );
            assert!(segment(&whole[..place], Some(3)).is_err(), "{place}");
        }
    }

    #[test]
    fn an_open_segment_is_cut_short_only_if_it_ends_within_a_batch() {
        let mut torn = testing::segment(&[&[(1, 64)]]);
        torn.truncate(60);
        assert_eq!(segment(&torn[..], None), Err(Damage::CutShort));
        torn.resize(4096, 0);
        for bytes in [&torn[..], &[0; 4096], &[]] {
            assert_eq!(segment(bytes, None), Err(Damage::Corrupt));
        }
    }

    #[test]
    fn every_changed_or_missing_byte_of_a_compressed_snapshot_is_found() {
        // The header has a checksum of one byte, so with some lengths a changed header is valid
        // too.
        let info = FrameInfo::new()
            .content_size(Some(180))
            .content_checksum(true);
        let mut encoder = FrameEncoder::with_frame_info(info, Vec::new());
        encoder.write_all(&(0..180).collect::<Vec<u8>>()).unwrap();
        let whole = encoder.finish().unwrap();
        assert_eq!(snapshot(&whole[..]), Ok(()));
        for place in 0..whole.len() {
            assert!(snapshot(&flipped(&whole, place)[..]).is_err(), "{place}");
            assert!(snapshot(&whole[..place]).is_err(), "{place}");
        }
    }
}
