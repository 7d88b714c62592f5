//! Packed name/value lists in the kernel's NATIVE encoding.
//!
//! Format (OpenZFS `module/nvpair/nvpair.c`, unchanged from 0.8 to 2.4): byte 0 is the encoding (0
//! native, 1 XDR), byte 1 the byte order (1 little endian), two bytes are reserved, then version
//! `i32` and flags `u32`. From offset 12 on come the pairs, each `{size i32, name size i16,
//! reserved i16, elements i32, type i32, name and its NUL, padded to 8; value}`; an `i32` of 0 ends
//! the list. A nested list has a header of 24 bytes as its value and its pairs follow the pair; an
//! array of lists has as value n pointers of 8 bytes and n such headers, and the pairs of each list
//! follow in order. Since pairs start at offset 12, values are not aligned to 8.
//!
//! The decoder borrows from the input and copies only names that are not UTF-8. It never panics and
//! reads no pair twice. Errors are listed beside the pairs that could be read. XDR is refused,
//! because it is only used in on-disk labels.

use std::borrow::Cow;

pub use walk::Words;

mod walk;

pub(crate) mod encode;
#[cfg(test)]
mod tests;

/// The histograms in `vdev_stats_ex` that are read: the time in the disk, for reads and for writes.
pub(super) const HISTOGRAMS: [&str; 2] = ["vdev_disk_r_lat_histo", "vdev_disk_w_lat_histo"];

/// Limits of the decoder. Beyond them the rest of the input is not read, which is reported as a
/// [`Fault`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Limits {
    /// Depth of nested lists, including the outermost. The kernel itself allows 20.
    pub depth: usize,
    /// Pairs in all lists together.
    pub pairs: usize,
    /// Names of lists whose contents are skipped, except the histograms of the time in a disk.
    pub passed_over: &'static [&'static str],
}

impl Limits {
    /// Enough for a pool of five thousand devices, each with its extended statistics (about 80
    /// pairs).
    pub(crate) const POOL: Limits = Limits {
        depth: 20,
        pairs: 400_000,
        passed_over: &["vdev_stats_ex"],
    };
}

/// Why nothing could be decoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    /// Fewer bytes than the 12 of the header.
    #[error("packed list of {0} bytes is shorter than its header")]
    Short(usize),
    /// XDR, as in on-disk labels; the kernel answers in native encoding.
    #[error("packed list is in XDR encoding, only the kernel's native encoding is read")]
    Xdr,
    /// An undefined encoding.
    #[error("packed list has the unknown encoding {0}")]
    Encoding(u8),
    /// An undefined byte order.
    #[error("packed list has the unknown byte order {0}")]
    ByteOrder(u8),
    /// An undefined version. The only one since 2005 is 0.
    #[error("packed list has the unknown version {0}")]
    Version(i32),
}

/// A part of the input that could not be decoded.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("at byte {at}: {what}")]
pub(crate) struct Fault {
    /// Where the pair begins, from the start of the input.
    pub at: usize,
    /// What is wrong with it.
    pub what: Cow<'static, str>,
}

/// A decoded input.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Decoded<'a> {
    /// The outermost list, as far as it could be read.
    pub list: List<'a>,
    /// The parts that could not be read, at most [`Decoded::MAX_FAULTS`].
    pub faults: Vec<Fault>,
}

impl Decoded<'_> {
    /// The largest number of faults. Damaged input can have one for every pair.
    pub(crate) const MAX_FAULTS: usize = 16;
}

/// A list of named values, in the order of the input.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct List<'a> {
    pairs: Vec<(Cow<'a, str>, Value<'a>)>,
}

/// The value of a pair.
#[derive(Clone, Debug, PartialEq)]
pub enum Value<'a> {
    /// Present, without a value (type 1).
    Flag,
    /// Type 8.
    U64(u64),
    /// Type 9. Bytes that are not UTF-8 are replaced.
    Text(Cow<'a, str>),
    /// Type 16.
    Words(Words<'a>),
    /// Type 19.
    List(List<'a>),
    /// Type 20.
    Lists(Vec<List<'a>>),
    /// A value of a type that is not needed here; the number of `data_type_t`.
    Other(i32),
}

impl<'a> List<'a> {
    /// The value of the first pair of this name.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&Value<'a>> {
        self.pairs
            .iter()
            .find(|(key, _)| key == name)
            .map(|(_, value)| value)
    }

    /// The names and values, in the order of the input.
    pub(crate) fn pairs(&self) -> impl Iterator<Item = (&str, &Value<'a>)> {
        self.pairs
            .iter()
            .map(|(name, value)| (name.as_ref(), value))
    }

    /// The number under this name, if there is one of this type.
    #[must_use]
    pub fn number(&self, name: &str) -> Option<u64> {
        match self.get(name)? {
            Value::U64(number) => Some(*number),
            _ => None,
        }
    }

    /// The text under this name, if there is one of this type.
    #[must_use]
    pub fn text(&self, name: &str) -> Option<&str> {
        match self.get(name)? {
            Value::Text(text) => Some(text),
            _ => None,
        }
    }

    /// The array of numbers under this name, if there is one of this type.
    #[must_use]
    pub fn words(&self, name: &str) -> Option<Words<'a>> {
        match self.get(name)? {
            Value::Words(words) => Some(*words),
            _ => None,
        }
    }

    /// The list under this name, if there is one of this type.
    #[must_use]
    pub fn list(&self, name: &str) -> Option<&List<'a>> {
        match self.get(name)? {
            Value::List(list) => Some(list),
            _ => None,
        }
    }

    /// The array of lists under this name; empty if there is none.
    #[must_use]
    pub(crate) fn lists(&self, name: &str) -> &[List<'a>] {
        match self.get(name) {
            Some(Value::Lists(lists)) => lists,
            _ => &[],
        }
    }
}

/// Decodes a packed list as the kernel writes it.
///
/// # Errors
/// The header is invalid. A damaged pair is not an error but a [`Fault`] beside the other pairs.
pub(crate) fn decode(input: &[u8], limits: Limits) -> Result<Decoded<'_>, Refusal> {
    let &[encoding, order, _, _, ..] = input else {
        return Err(Refusal::Short(input.len()));
    };
    match encoding {
        0 => {}
        1 => return Err(Refusal::Xdr),
        other => return Err(Refusal::Encoding(other)),
    }
    let little = match order {
        1 => true,
        0 => false,
        other => return Err(Refusal::ByteOrder(other)),
    };
    let mut cursor = walk::Cursor::new(input, little);
    cursor.skip(4);
    let version = cursor.i32().ok_or(Refusal::Short(input.len()))?;
    cursor.i32().ok_or(Refusal::Short(input.len()))?;
    if version != 0 {
        return Err(Refusal::Version(version));
    }
    Ok(walk::walk(cursor, limits))
}
