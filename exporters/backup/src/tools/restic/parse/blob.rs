//! A blob of a pack: a chunk of a file, or a tree (restic's `doc/design.rst`, "Pack Format"). Its
//! id is the SHA-256 of its content.

use std::io::{self, Read};

use sha2::{Digest as _, Sha256};

use super::file::{self, Id, Unreadable};
use super::tree::{self, Node};

/// Restic cuts files into chunks of at most 8 MiB. Rustic can be told to make larger ones.
const CHUNK_LIMIT: usize = 64 << 20;

/// The content of a blob, which is hashed while it is read.
pub struct Blob<'a> {
    content: Box<dyn Read + 'a>,
    hash: Sha256,
    length: usize,
}

impl<'a> Blob<'a> {
    /// The blob with these decrypted bytes, which may still be arriving. The index says whether
    /// they are compressed.
    ///
    /// # Errors
    /// `Malformed` of [`Unreadable`].
    pub fn new(decrypted: impl Read + 'a, is_compressed: bool) -> Result<Blob<'a>, Unreadable> {
        let content = if is_compressed {
            file::zstd(decrypted)?
        } else {
            Box::new(decrypted)
        };
        Ok(Blob {
            content,
            hash: Sha256::new(),
            length: 0,
        })
    }

    /// Checks that it is the chunk `id`, and keeps nothing of it.
    ///
    /// # Errors
    /// `Damaged` and `Oversized` of [`Unreadable`].
    pub fn verify(mut self, id: Id) -> Result<(), Unreadable> {
        let mut buffer = [0; 8192];
        while self.read(&mut buffer).map_err(|_| Unreadable::Damaged)? > 0 {
            if self.length > CHUNK_LIMIT {
                return Err(Unreadable::Oversized(CHUNK_LIMIT));
            }
        }
        self.is(id)
    }

    /// Hands over the entries of the tree `id`. They count only if no error follows.
    ///
    /// # Errors
    /// [`Unreadable`].
    pub fn nodes(mut self, id: Id, each: &mut dyn FnMut(Node)) -> Result<(), Unreadable> {
        tree::read(&mut self, each)?;
        self.is(id)
    }

    fn is(self, id: Id) -> Result<(), Unreadable> {
        if Id(self.hash.finalize().into()) == id {
            Ok(())
        } else {
            Err(Unreadable::Damaged)
        }
    }
}

impl Read for Blob<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.content.read(buffer)?;
        self.hash.update(&buffer[..length]);
        self.length += length;
        Ok(length)
    }
}
