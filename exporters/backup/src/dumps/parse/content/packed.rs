//! The closing marks of formats that are not unpacked: zip (PKWARE's APPNOTE), xz (its file format
//! specification) and bzip2 (`compress.c` of its library).

const ZIP_END: &[u8] = b"PK\x05\x06";
/// The length of that record without its comment.
const ZIP_RECORD: usize = 22;
const BZIP2_END: u128 = 0x1772_4538_5090;

/// Whether a file has its closing mark; `None` if it begins as none of these formats.
pub(super) fn is_closed(head: &[u8], tail: &[u8]) -> Option<bool> {
    // bsdtar fills its last block with zeros, and a mark may end with some too.
    let filled = tail.iter().rposition(|byte| *byte != 0);
    let filled = filled.map_or(0, |last| last + 1);

    match head {
        [b'P', b'K', 3, 4, ..] => Some((0..filled).any(|at| ends_zip(tail, at, filled))),
        [0xfd, b'7', b'z', b'X', b'Z', 0, ..] => {
            Some(matches!(tail[..filled], [.., 0, 0..16, b'Y', b'Z']))
        }
        [b'B', b'Z', b'h', b'1'..=b'9', ..] => {
            let mut ends = (filled..=filled + 5).filter_map(|end| tail.get(..end));
            Some(ends.any(ends_bzip2))
        }
        _ => None,
    }
}

/// Whether the closing record begins `at`. That of an archive inside it is followed by more data.
fn ends_zip(tail: &[u8], at: usize, filled: usize) -> bool {
    let Some(record @ [.., low, high]) = tail.get(at..at + ZIP_RECORD) else {
        return false;
    };
    let end = at + ZIP_RECORD + usize::from(u16::from_le_bytes([*low, *high]));
    record.starts_with(ZIP_END) && (filled..=tail.len()).contains(&end)
}

/// The mark has 48 bits. A checksum of 32 bits follows it, and up to 7 that fill the byte.
fn ends_bzip2(bytes: &[u8]) -> bool {
    let last = bytes.last_chunk().copied().map_or(0, u128::from_be_bytes);
    (32..40).any(|shift| (last >> shift) & 0xffff_ffff_ffff == BZIP2_END)
}
