//! Follows a tar archive from header to header. The format is POSIX's ustar, with the headers that
//! pax and GNU tar add.

pub(crate) const BLOCK: usize = 512;
/// Kinds of entries whose content only describes the next one, such as its long name.
const DESCRIPTIONS: &[u8] = b"xgLK";
/// Links, devices, directories and pipes have no content, whatever size their header gives.
const WITHOUT_CONTENT: &[u8] = b"123456";

/// The place in a stream that may be a tar archive.
#[derive(Default)]
pub(super) struct Tar {
    has_data: bool,
    /// A block was no header, so the place is not known any more.
    is_lost: bool,
    /// What has come of the next header.
    block: Vec<u8>,
    /// So many bytes of an entry are still to come.
    left: usize,
    /// The bytes after the last whole block of the stream.
    odd: usize,
}

impl Tar {
    pub(super) fn add(&mut self, mut bytes: &[u8]) {
        self.odd = (self.odd + bytes.len()) % BLOCK;
        while !self.is_lost && !bytes.is_empty() {
            let skipped = self.left.min(bytes.len());
            self.left -= skipped;
            bytes = &bytes[skipped..];

            let (part, rest) = bytes.split_at(bytes.len().min(BLOCK - self.block.len()));
            self.block.extend_from_slice(part);
            bytes = rest;
            if self.block.len() == BLOCK {
                self.take_block();
                self.block.clear();
            }
        }
    }

    /// Whole blocks of the stream are left out, or cannot be followed.
    pub(super) fn lose_place(&mut self) {
        (self.has_data, self.is_lost, self.left) = (true, true, 0);
    }

    /// Whether the stream is empty, or an archive in which no file has a byte.
    pub(super) fn is_nothing(&self) -> bool {
        !self.has_data && self.block.is_empty()
    }

    /// Whether the stream has its two closing blocks of zeros. Those at the end of a file that is
    /// cut off are not the mark.
    pub(super) fn is_closed(&self, tail: &[u8]) -> bool {
        self.left == 0 && self.odd == 0 && tail.ends_with(&[0; 2 * BLOCK])
    }

    fn take_block(&mut self) {
        if self.block == [0; BLOCK] {
            return;
        }
        let Some((kind, size)) = entry(&self.block) else {
            return self.lose_place();
        };
        self.left = size;
        self.has_data |= size > 0 && !DESCRIPTIONS.contains(&kind);
    }
}

/// Whether a stream begins with a header.
pub(super) fn begins(head: &[u8]) -> bool {
    head.get(257..262) == Some(b"ustar")
}

/// The kind of an entry, and the bytes from its header to the next one. `None` if the block is no
/// header, or does not say that.
pub(crate) fn entry(block: &[u8]) -> Option<(u8, usize)> {
    if !begins(block) {
        return None;
    }
    let kind = *block.get(156)?;
    if WITHOUT_CONTENT.contains(&kind) {
        return Some((kind, 0));
    }
    // The map of a sparse file of GNU tar may go on in blocks that its size does not count.
    if kind == b'S' && block.get(482) != Some(&0) {
        return None;
    }

    let size = str::from_utf8(block.get(124..136)?).ok()?;
    let size = usize::from_str_radix(size.trim_matches(['\0', ' ']), 8).ok()?;
    Some((kind, size.checked_next_multiple_of(BLOCK)?))
}
