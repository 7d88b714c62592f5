//! The uncompressed size of a snapshot, from the first bytes of its file.
//!
//! dqlite compresses a snapshot as one LZ4 frame, whose header always has the size of the content
//! (dqlite `src/raft/uv_fs.c`, `UvFsMakeCompressedFile`; LZ4 `doc/lz4_Frame_format.md`). Built
//! without LZ4, dqlite writes the content uncompressed. So nothing of the database needs to be
//! decompressed, or even read.
//!
//! The content is a header of some 40 bytes and the database; before dqlite 1.17 also its
//! write-ahead log (dqlite `src/fsm.c`).

use super::FORMAT;

/// The number of first bytes that [`content`] needs.
pub const HEAD_BYTES: usize = 14;

/// The first bytes of an LZ4 frame.
pub(super) const LZ4_MAGIC: [u8; 4] = [0x04, 0x22, 0x4d, 0x18];
/// The bits of the frame's flags that hold its version, which is 1.
const LZ4_VERSION: u8 = 0b1100_0000;
/// Set in the flags if the size of the content follows.
const LZ4_HAS_LENGTH: u8 = 0b0000_1000;

/// A file that is not in the documented format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Malformed {
    /// Shorter than any snapshot.
    #[error("truncated")]
    Truncated,
    /// Neither an LZ4 frame nor an uncompressed snapshot of format 1.
    #[error("neither an LZ4 frame nor a snapshot of format 1")]
    UnknownFormat,
    /// An LZ4 frame without the size of its content. dqlite does not write such frames.
    #[error("an LZ4 frame without the size of its content")]
    NoSize,
}

/// The uncompressed size in bytes of a snapshot whose file begins with `head` and has `size` bytes.
///
/// # Errors
/// [`Malformed`].
pub fn content(head: &[u8], size: u64) -> Result<u64, Malformed> {
    match head {
        [a, b, c, d, flags, _, length @ ..] if [*a, *b, *c, *d] == LZ4_MAGIC => {
            frame_content(*flags, length)
        }
        _ => {
            let format = head.first_chunk().ok_or(Malformed::Truncated)?;
            if u64::from_le_bytes(*format) == FORMAT {
                Ok(size)
            } else {
                Err(Malformed::UnknownFormat)
            }
        }
    }
}

/// The content size in the header of an LZ4 frame; it follows the flags and the block size.
fn frame_content(flags: u8, length: &[u8]) -> Result<u64, Malformed> {
    if flags & LZ4_VERSION != 0b0100_0000 {
        return Err(Malformed::UnknownFormat);
    }
    if flags & LZ4_HAS_LENGTH == 0 {
        return Err(Malformed::NoSize);
    }
    match u64::from_le_bytes(*length.first_chunk().ok_or(Malformed::Truncated)?) {
        0 => Err(Malformed::NoSize),
        length => Ok(length),
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// The header of a frame with these flags and this content size.
    fn frame(flags: u8, length: u64) -> Vec<u8> {
        [LZ4_MAGIC.as_slice(), &[flags, 0x40], &length.to_le_bytes()].concat()
    }

    /// From snapshots at index 1024 by libdqlite 1.11.1 and 1.18.1. `lz4` decompresses them to the
    /// same sizes: a header of 40 bytes, then a database of 217,088 bytes with a write-ahead log of
    /// 618,032 bytes, and a database of 233,472 bytes.
    #[test]
    fn the_size_of_real_snapshots_is_read() {
        assert_eq!(
            content(b"\x04\x22\x4d\x18\x4c\x40\x58\xbe\x0c\0\0\0\0\0", 15_062),
            Ok(40 + 217_088 + 618_032)
        );
        assert_eq!(
            content(b"\x04\x22\x4d\x18\x4c\x40\x28\x90\x03\0\0\0\0\0", 6_395),
            Ok(40 + 233_472)
        );
    }

    #[test]
    fn a_frame_may_have_any_size() {
        assert_eq!(content(&frame(0x4c, 70_000_000_000), 9), Ok(70_000_000_000));
        assert_eq!(frame(0x4c, 1).len(), HEAD_BYTES);
    }

    #[test]
    fn an_uncompressed_snapshot_has_the_size_of_its_file() {
        let head = [1_u64, 1].map(u64::to_le_bytes).concat();
        assert_eq!(content(&head[..HEAD_BYTES], 4136), Ok(4136));
    }

    #[test]
    fn other_files_have_no_size() {
        for (head, expected) in [
            (vec![], Malformed::Truncated),
            (
                frame(0x4c, 5)[..HEAD_BYTES - 1].to_vec(),
                Malformed::Truncated,
            ),
            (frame(0x4c, 5)[..5].to_vec(), Malformed::Truncated),
            (frame(0x44, 5), Malformed::NoSize),
            (frame(0x4c, 0), Malformed::NoSize),
            (frame(0x8c, 5), Malformed::UnknownFormat),
            (b"SQLite format 3\0".to_vec(), Malformed::UnknownFormat),
            (vec![0; HEAD_BYTES], Malformed::UnknownFormat),
        ] {
            assert_eq!(content(&head, 1000), Err(expected), "{head:02x?}");
        }
    }

    proptest! {
        #[test]
        fn no_bytes_make_it_panic(head: Vec<u8>, size: u64) {
            let _ = content(&head, size);
        }
    }
}
