//! JSON that is too long to keep: the elements of a list are handed over one by one while it is
//! decompressed.

use std::cell::Cell;
use std::fmt;
use std::io::{self, BufReader, Read};

use serde::de::{
    self, DeserializeOwned, DeserializeSeed, IgnoredAny, MapAccess, SeqAccess, Visitor,
};
use serde::{Deserialize, Deserializer};

use super::file::{Id, Unreadable};

/// The most JSON in one index or tree: a folder with some 700,000 files.
const WHOLE_LIMIT: usize = 256 << 20;
/// The most JSON in one element: a file of some 250 GB. This limits the length of a text and the
/// depth of nesting too.
const ELEMENT_LIMIT: usize = 16 << 20;

/// How many bytes were read.
#[derive(Default)]
pub(super) struct Progress {
    whole: Cell<usize>,
    element: Cell<usize>,
}

impl Progress {
    fn passed_limit(&self) -> Option<usize> {
        let counts = [
            (self.whole.get(), WHOLE_LIMIT),
            (self.element.get(), ELEMENT_LIMIT),
        ];
        counts
            .into_iter()
            .find_map(|(count, limit)| (count > limit).then_some(limit))
    }
}

struct Limited<'a>(&'a mut dyn Read, &'a Progress);

impl Read for Limited<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.0.read(buffer)?;
        for count in [&self.1.whole, &self.1.element] {
            count.set(count.get() + length);
        }
        self.1
            .passed_limit()
            .map_or(Ok(length), |_| Err(io::ErrorKind::FileTooLarge.into()))
    }
}

/// What takes the elements of a list.
pub(super) trait Elements {
    /// Takes the next one; `None` at the end of the list.
    fn take<'de, A: SeqAccess<'de>>(&mut self, list: &mut A) -> Result<Option<()>, A::Error>;
}

/// Hands over each element of a list.
pub(super) struct Each<'a, T>(pub(super) &'a mut dyn FnMut(T), pub(super) &'a Progress);

impl<T: DeserializeOwned> Elements for Each<'_, T> {
    fn take<'de, A: SeqAccess<'de>>(&mut self, list: &mut A) -> Result<Option<()>, A::Error> {
        // The one before was handed over, and takes no memory any more.
        self.1.element.set(0);
        Ok(list.next_element()?.map(&mut *self.0))
    }
}

/// Reads an object to its end, and hands over the elements of its list `field`.
pub(super) fn read(
    json: &mut dyn Read,
    field: &'static str,
    progress: &Progress,
    elements: &mut impl Elements,
) -> Result<(), Unreadable> {
    let mut input = serde_json::Deserializer::from_reader(BufReader::new(Limited(json, progress)));
    input
        .deserialize_map(Object(field, elements))
        .and_then(|()| input.end())
        .map_err(|error| {
            // The text of the error may quote the name of a file.
            let malformed =
                || Unreadable::Malformed(format!("unexpected JSON in column {}", error.column()));
            progress
                .passed_limit()
                .map_or_else(malformed, Unreadable::Oversized)
        })
}

struct Object<'a, E>(&'static str, &'a mut E);

impl<'de, E: Elements> Visitor<'de> for Object<'_, E> {
    type Value = ();

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "an object with `{}`", self.0)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<(), A::Error> {
        while let Some(key) = object.next_key::<String>()? {
            if key == self.0 {
                object.next_value_seed(List(&mut *self.1))?;
            } else {
                object.next_value::<IgnoredAny>()?;
            }
        }
        Ok(())
    }
}

/// A list. Go writes an empty one as `null`.
pub(super) struct List<'a, E>(pub(super) &'a mut E);

impl<'de, E: Elements> DeserializeSeed<'de> for List<'_, E> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, input: D) -> Result<(), D::Error> {
        input.deserialize_any(self)
    }
}

impl<'de, E: Elements> Visitor<'de> for List<'_, E> {
    type Value = ();

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a list")
    }

    fn visit_unit<Error>(self) -> Result<(), Error> {
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<(), A::Error> {
        while self.0.take(&mut list)?.is_some() {}
        Ok(())
    }
}

impl<'de> Deserialize<'de> for Id {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Id, D::Error> {
        Id::parse(&String::deserialize(input)?)
            .ok_or_else(|| de::Error::custom("expected 64 hexadecimal digits"))
    }
}

impl serde::Serialize for Id {
    fn serialize<S: serde::Serializer>(&self, output: S) -> Result<S::Ok, S::Error> {
        output.collect_str(self)
    }
}
