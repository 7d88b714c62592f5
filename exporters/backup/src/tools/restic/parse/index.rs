//! An index file: which blobs are where in which pack (restic's `doc/design.rst`, "Indexing").

use std::fmt;

use serde::de::{self, DeserializeSeed, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};

use super::file::{self, Id, Unreadable};
use super::json::{self, Each, Elements, List, Progress};

/// Where a blob is in its pack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub struct Entry {
    /// The SHA-256 of its content.
    pub(crate) id: Id,
    /// What it holds.
    #[serde(rename = "type")]
    pub kind: Kind,
    /// Its first byte.
    pub(crate) offset: u32,
    /// Its bytes as they are stored.
    pub length: u32,
    /// The bytes of its content; `None` or 0 if it is not compressed.
    pub(crate) uncompressed_length: Option<u32>,
}

/// What a blob holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    /// A chunk of a file.
    Data,
    /// The entries of a folder.
    Tree,
}

/// Hands over each blob in the decrypted content of an index file, with its pack.
///
/// # Errors
/// `Oversized` and `Malformed` of [`Unreadable`].
pub fn read(content: &[u8], each: &mut dyn FnMut(Id, Entry)) -> Result<(), Unreadable> {
    let progress = Progress::default();
    json::read(
        &mut file::reader(content)?,
        "packs",
        &progress,
        &mut Packs {
            each,
            progress: &progress,
        },
    )
}

struct Packs<'a> {
    each: &'a mut dyn FnMut(Id, Entry),
    progress: &'a Progress,
}

impl Elements for Packs<'_> {
    fn take<'de, A: SeqAccess<'de>>(&mut self, list: &mut A) -> Result<Option<()>, A::Error> {
        list.next_element_seed(self)
    }
}

impl<'de> DeserializeSeed<'de> for &mut Packs<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, input: D) -> Result<(), D::Error> {
        input.deserialize_map(self)
    }
}

impl<'de> Visitor<'de> for &mut Packs<'_> {
    type Value = ();

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a pack")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut pack: A) -> Result<(), A::Error> {
        let mut id = None;
        while let Some(key) = pack.next_key::<String>()? {
            match (key.as_str(), id) {
                ("id", _) => id = Some(pack.next_value()?),
                ("blobs", Some(id)) => {
                    // One pack of very small files has 400,000 blobs.
                    let mut each = |entry| (self.each)(id, entry);
                    pack.next_value_seed(List(&mut Each(&mut each, self.progress)))?;
                }
                ("blobs", None) => return Err(de::Error::missing_field("id")),
                _ => drop(pack.next_value::<IgnoredAny>()?),
            }
        }
        Ok(())
    }
}
