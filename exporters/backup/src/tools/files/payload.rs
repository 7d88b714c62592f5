//! Pure: whether an unpacked dump holds anything. A tar archive holds nothing if no file in it has
//! a byte. The format is POSIX's ustar, with the headers that pax and GNU tar add.

const BLOCK: usize = 512;
/// Kinds of entries whose content only describes the next one, such as its long name.
const DESCRIPTIONS: &[u8] = b"xgLK";

/// Looks at a stream until the first data.
#[derive(Default)]
pub(super) struct Payload {
    has_data: bool,
    /// What has come of the next block.
    block: Vec<u8>,
    /// So many blocks of a description are still to come.
    skipped: usize,
}

impl Payload {
    pub(super) fn add(&mut self, mut bytes: &[u8]) {
        while !self.has_data && !bytes.is_empty() {
            let (part, rest) = bytes.split_at(bytes.len().min(BLOCK - self.block.len()));
            self.block.extend_from_slice(part);
            bytes = rest;
            if self.block.len() == BLOCK {
                self.take_block();
                self.block.clear();
            }
        }
    }

    pub(super) fn is_nothing(&self) -> bool {
        !self.has_data && self.block.is_empty()
    }

    fn take_block(&mut self) {
        if self.skipped > 0 {
            self.skipped -= 1;
        } else if self.block != [0; BLOCK] {
            match entry(&self.block) {
                Some((_, 0)) => {}
                Some((kind, size)) if DESCRIPTIONS.contains(&kind) => {
                    self.skipped = size.div_ceil(BLOCK);
                }
                _ => self.has_data = true,
            }
        }
    }
}

/// The kind and the size of an entry; `None` if the block is no header.
fn entry(block: &[u8]) -> Option<(u8, usize)> {
    if block.get(257..262)? != b"ustar" {
        return None;
    }
    let size = str::from_utf8(block.get(124..136)?).ok()?;
    let size = usize::from_str_radix(size.trim_matches(['\0', ' ']), 8).ok()?;
    Some((*block.get(156)?, size))
}
