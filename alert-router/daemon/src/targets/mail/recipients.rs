//! The key `to`: addresses with the names of their targets, or without.

use std::collections::BTreeMap;
use std::fmt;

use serde::Deserialize;
use serde::de::value::{MapAccessDeserializer, SeqAccessDeserializer};
use serde::de::{Deserializer, MapAccess, SeqAccess, Visitor};

type Named = BTreeMap<String, String>;

/// Addresses without names are the targets `mail`, `mail-2` and so on.
pub(super) fn named<'de, D: Deserializer<'de>>(input: D) -> Result<Named, D::Error> {
    input.deserialize_any(AnyForm)
}

fn numbered<'a>(addresses: impl Iterator<Item = &'a str>) -> Named {
    let name = |number| {
        if number == 1 {
            "mail".to_owned()
        } else {
            format!("mail-{number}")
        }
    };
    (1..)
        .zip(addresses)
        .map(|(number, address)| (name(number), address.trim().to_owned()))
        .collect()
}

struct AnyForm;

impl<'de> Visitor<'de> for AnyForm {
    type Value = Named;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a mail address, a list of them, or names with addresses")
    }

    fn visit_unit<E>(self) -> Result<Named, E> {
        Ok(Named::new())
    }

    fn visit_str<E>(self, text: &str) -> Result<Named, E> {
        Ok(numbered(text.split([',', ';'])))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, items: A) -> Result<Named, A::Error> {
        Ok(numbered(
            Vec::<String>::deserialize(SeqAccessDeserializer::new(items))?
                .iter()
                .map(String::as_str),
        ))
    }

    fn visit_map<A: MapAccess<'de>>(self, names: A) -> Result<Named, A::Error> {
        Named::deserialize(MapAccessDeserializer::new(names))
    }
}
