//! The key `websites`: a list of addresses, or addresses by their names. An error repeats no
//! address, because its query may be a secret.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use schemars::JsonSchema;
use serde::de::value::MapAccessDeserializer;
use serde::de::{DeserializeSeed, Error, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};

use super::{Name, Scheme, Website};

/// What an editor is told of the forms.
#[derive(JsonSchema)]
#[serde(untagged)]
#[schemars(rename = "Websites")]
#[expect(dead_code, reason = "only its schema is used")]
pub(super) enum Schema {
    List(Vec<Either<BTreeMap<String, Either<Keys>>>>),
    Named(Option<BTreeMap<String, Either<Keys>>>),
}

/// An address, or keys.
#[derive(JsonSchema)]
#[serde(untagged)]
#[schemars(rename = "WebsiteOr{T}")]
#[expect(dead_code, reason = "only its schema is used")]
pub(super) enum Either<T> {
    Address(Website),
    Keys(T),
}

/// A website that must have a text in its answer.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "WebsiteKeys")]
pub(super) struct Keys {
    /// Its address.
    url: Website,
    /// A text that the first MiB of its answer must have.
    contains: Option<String>,
}

pub(super) fn websites<'de, D: Deserializer<'de>>(input: D) -> Result<Vec<Website>, D::Error> {
    let websites = input.deserialize_any(Websites { is_item: false })?;

    let mut seen = BTreeSet::new();
    let mut names = websites.iter().filter_map(|website| website.name.as_ref());
    match names.find(|name| !seen.insert(*name)) {
        Some(name) => Err(Error::custom(format!("two websites are called {name}"))),
        None => Ok(websites),
    }
}

/// Reads the whole key, or one item of its list.
#[derive(Clone, Copy)]
struct Websites {
    is_item: bool,
}

struct Item(Vec<Website>);

impl<'de> Deserialize<'de> for Item {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Item, D::Error> {
        input.deserialize_any(Websites { is_item: true }).map(Item)
    }
}

impl<'de> Visitor<'de> for Websites {
    type Value = Vec<Website>;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a list of addresses, or names with their addresses")
    }

    fn visit_unit<E: Error>(self) -> Result<Self::Value, E> {
        Ok(Vec::new())
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Self::Value, E> {
        if !self.is_item {
            return Err(E::custom(
                "`websites` is a list, such as `[https://cloud.example.org]`",
            ));
        }
        Ok(vec![Website::try_from(text.to_owned()).map_err(E::custom)?])
    }

    fn visit_seq<S: SeqAccess<'de>>(self, mut items: S) -> Result<Self::Value, S::Error> {
        let mut websites = Vec::new();
        while let Some(Item(some)) = items.next_element()? {
            websites.extend(some);
        }
        Ok(websites)
    }

    fn visit_map<M: MapAccess<'de>>(self, mut map: M) -> Result<Self::Value, M::Error> {
        let mut websites = Vec::new();
        while let Some(name) = map.next_key_seed(NameOfWebsite)? {
            let Named(keys) = map.next_value()?;
            websites.push(keys.website(name).map_err(Error::custom)?);
        }
        Ok(websites)
    }
}

/// Reads a name. An error that is made here gets its line.
struct NameOfWebsite;

impl<'de> DeserializeSeed<'de> for NameOfWebsite {
    type Value = String;

    fn deserialize<D: Deserializer<'de>>(self, input: D) -> Result<String, D::Error> {
        input.deserialize_str(self)
    }
}

impl Visitor<'_> for NameOfWebsite {
    type Value = String;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a name")
    }

    fn visit_str<E: Error>(self, name: &str) -> Result<String, E> {
        checked(name.to_owned()).map_err(E::custom)
    }
}

fn checked(name: String) -> Result<String, &'static str> {
    match name.as_str() {
        "url" | "contains" | "name" => Err("write a website's keys below a name, as in `ollama: {url: http://odin:11434, contains: Ollama}`"),
        "all" => Err("a website cannot be called `all`, which means the whole house"),
        _ => Name::try_from(name).map(|name| name.0).map_err(|_| {
            "the name of a website has only letters, digits, `.`, `-` and `_`, as in `ollama: http://odin:11434`"
        }),
    }
}

/// What stands after a name.
struct Named(Keys);

impl<'de> Deserialize<'de> for Named {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Named, D::Error> {
        input.deserialize_any(AddressOrKeys).map(Named)
    }
}

struct AddressOrKeys;

impl<'de> Visitor<'de> for AddressOrKeys {
    type Value = Keys;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("an address, or the keys `url` and `contains`")
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Keys, E> {
        Ok(Keys {
            url: Website::try_from(text.to_owned()).map_err(E::custom)?,
            contains: None,
        })
    }

    fn visit_map<M: MapAccess<'de>>(self, map: M) -> Result<Keys, M::Error> {
        Keys::deserialize(MapAccessDeserializer::new(map))
    }
}

impl Keys {
    fn website(self, name: String) -> Result<Website, String> {
        match self.contains.as_deref() {
            Some("") => Err(format!("`contains` of {name} is empty")),
            Some(_) if self.url.scheme == Scheme::Tcp => {
                Err(format!("{name} cannot have `contains`: a port has no text"))
            }
            _ => Ok(Website {
                name: Some(name),
                contains: self.contains,
                ..self.url
            }),
        }
    }
}
