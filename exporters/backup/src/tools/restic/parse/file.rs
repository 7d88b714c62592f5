//! Encrypted files: snapshots, locks and indexes. Their name is the SHA-256 of what is stored, so
//! that damage shows before anything is decrypted.

use std::fmt;
use std::io::Read;

use ruzstd::decoding::StreamingDecoder;
use sha2::{Digest as _, Sha256};

use super::cipher::Key;

/// The first byte of content that is compressed with zstd, since version 2 of the repository
/// format. Other content is JSON.
const COMPRESSED: u8 = 2;
/// The decoder keeps so many bytes of content to refer to. Restic's encoder needs 512 KiB, the
/// usual levels of zstd up to 8 MiB.
const WINDOW: u64 = 8 << 20;

/// The name of a file: the SHA-256 of its bytes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Id(pub(super) [u8; 32]);

/// Why a file gives nothing.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unreadable {
    /// It is not what was written.
    #[error("its SHA-256 is not its name: it is damaged or incomplete")]
    Damaged,
    /// It belongs to another repository.
    #[error("it was encrypted with the key of another repository")]
    OtherKey,
    /// It would take too much memory.
    #[error("its content is longer than {0} bytes")]
    Oversized(usize),
    /// Its content does not have the documented form.
    #[error("{0}")]
    Malformed(String),
}

impl Id {
    /// The name that bytes have.
    #[must_use]
    pub fn of(bytes: &[u8]) -> Id {
        Id(Sha256::digest(bytes).into())
    }

    /// Its first eight bytes, which tell it from all others in a repository.
    #[must_use]
    pub(crate) fn short(&self) -> u64 {
        self.0
            .first_chunk()
            .map_or(0, |bytes| u64::from_be_bytes(*bytes))
    }

    /// Its bytes as eight numbers that do not depend on each other.
    pub(crate) fn words(&self) -> impl Iterator<Item = u32> {
        self.0
            .as_chunks()
            .0
            .iter()
            .map(|bytes| u32::from_be_bytes(*bytes))
    }

    /// Reads 64 hexadecimal digits; `None` for any other name, such as that of a file that is still
    /// being written.
    #[must_use]
    pub fn parse(name: &str) -> Option<Id> {
        let mut id = [0; 32];
        hex::decode_to_slice(name, &mut id).ok()?;
        Some(Id(id))
    }
}

impl fmt::Display for Id {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&hex::encode(self.0))
    }
}

impl fmt::Debug for Id {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, out)
    }
}

/// The JSON in a file, at most `limit` bytes of it.
///
/// # Errors
/// [`Unreadable`].
pub(crate) fn json(id: Id, stored: &[u8], key: &Key, limit: usize) -> Result<Vec<u8>, Unreadable> {
    if Id::of(stored) != id {
        return Err(Unreadable::Damaged);
    }
    decompress(key.decrypt(stored).ok_or(Unreadable::OtherKey)?, limit)
}

/// The JSON in decrypted content, at most `limit` bytes of it.
///
/// # Errors
/// `Oversized` and `Malformed` of [`Unreadable`].
pub fn decompress(content: Vec<u8>, limit: usize) -> Result<Vec<u8>, Unreadable> {
    let json = if content.first() == Some(&COMPRESSED) {
        let most = u64::try_from(limit).unwrap_or(u64::MAX).saturating_add(1);
        let mut json = Vec::new();
        reader(&content)?
            .take(most)
            .read_to_end(&mut json)
            .map_err(|error| not_zstd(&error))?;
        json
    } else {
        content
    };
    if json.len() > limit {
        Err(Unreadable::Oversized(limit))
    } else {
        Ok(json)
    }
}

/// The JSON in decrypted content, without a limit.
pub(super) fn reader(content: &[u8]) -> Result<Box<dyn Read + '_>, Unreadable> {
    match content.split_first() {
        Some((&COMPRESSED, compressed)) => zstd(compressed),
        _ => Ok(Box::new(content)),
    }
}

pub(super) fn zstd<'a>(compressed: impl Read + 'a) -> Result<Box<dyn Read + 'a>, Unreadable> {
    Ok(Box::new(
        StreamingDecoder::new_with_max_window_size(compressed, WINDOW)
            .map_err(|error| not_zstd(&error))?,
    ))
}

fn not_zstd(error: &dyn fmt::Display) -> Unreadable {
    Unreadable::Malformed(format!("cannot decompress it: {error}"))
}
