//! Gives the values of a file to the types that want them, in every form that has one meaning.
//!
//! Keys and words are compared without case, `-` and `_`. One value may stand for a list, `yes` for
//! `true`, and a number may be in quotes. `<<` takes the keys of another map.

use std::collections::BTreeSet;

use serde::de::{
    DeserializeOwned, DeserializeSeed, Deserializer, Error as _, IntoDeserializer, Unexpected,
    Visitor,
};
use serde::forward_to_deserialize_any;

use super::mistake::{KEY, Mistake};
use super::tree::{Node, Value};

pub(super) fn read<T: DeserializeOwned>(root: &Node) -> Result<T, Mistake> {
    T::deserialize(Reader {
        node: root,
        path: String::new(),
        key: "",
        text: &root.text,
    })
}

#[derive(Clone)]
struct Reader<'a> {
    node: &'a Node,
    /// `zfs.pools[0]`. That of a key is the path of its map.
    path: String,
    /// The nearest key above the node.
    key: &'a str,
    /// The text of the node; that of a key as its struct spells it.
    text: &'a str,
}

/// The known word that is meant by `word`, or else `word`.
fn spelt<'a>(word: &'a str, known: &[&'static str]) -> &'a str {
    let letters = |word: &'a str| {
        word.chars()
            .filter(|letter| !"-_ ".contains(*letter))
            .flat_map(char::to_lowercase)
    };
    let exact = known.iter().find(|one| **one == word);
    exact
        .or_else(|| known.iter().find(|one| letters(one).eq(letters(word))))
        .map_or(word, |one| one)
}

impl<'a> Reader<'a> {
    fn placed<T>(&self, result: Result<T, Mistake>) -> Result<T, Mistake> {
        result.map_err(|mistake| mistake.at(self.node, &self.path, self.key))
    }

    fn refuse<T>(&self, message: impl std::fmt::Display) -> Result<T, Mistake> {
        self.placed(Err(Mistake::custom(message)))
    }

    fn below(&self, node: &'a Node, path: String) -> Reader<'a> {
        Reader {
            node,
            path,
            key: self.key,
            text: &node.text,
        }
    }

    /// The keys with their values, and then those that only `<<` gives.
    fn entries(&self, known: &[&'static str]) -> Result<Vec<(Reader<'a>, Reader<'a>)>, Mistake> {
        let entries = match &self.node.value {
            Value::Map(entries) => entries,
            Value::Null => return Ok(Vec::new()),
            _ => return self.refuse(self.without_keys(known)),
        };
        let (mut own, mut merged, mut seen) = (Vec::new(), Vec::new(), BTreeSet::new());
        for (key, value) in entries {
            let name = Reader {
                text: spelt(&key.text, known),
                ..self.below(key, self.path.clone())
            };
            if !seen.insert(name.text) {
                return name.refuse(format!("key given twice: `{}`", name.text));
            }
            match &value.value {
                Value::List(maps) if key.text == "<<" => merged.extend(maps),
                _ if key.text == "<<" => merged.push(value),
                _ => {
                    let dot = if self.path.is_empty() { "" } else { "." };
                    let path = format!("{}{dot}{}", self.path, key.text);
                    own.push((
                        name,
                        Reader {
                            key: &key.text,
                            ..self.below(value, path)
                        },
                    ));
                }
            }
        }
        for map in merged {
            let entries = self.below(map, self.path.clone()).entries(known)?;
            own.extend(
                entries
                    .into_iter()
                    .filter(|(name, _)| seen.insert(name.text)),
            );
        }
        Ok(own)
    }

    /// A text in place of keys is not repeated, because it may be a secret.
    fn without_keys(&self, known: &[&'static str]) -> String {
        let first = self
            .text
            .split_once([':', '='])
            .map(|(first, _)| spelt(first.trim(), known));
        let found = match (
            &self.node.value,
            first.filter(|first| known.contains(first)),
        ) {
            (_, Some(key)) => {
                return format!(
                    "a key needs a colon and a space before its value, as in `{key}: …`"
                );
            }
            (Value::List(_), _) => "list",
            _ => "a single value",
        };
        let example = known
            .first()
            .map(|key| format!(", such as `{key}: …`"))
            .unwrap_or_default();
        format!("invalid type: {found}, expected keys with values{example}")
    }

    /// The items of a list, or the one value that stands for it.
    fn items(&self) -> Result<Vec<Reader<'a>>, Mistake> {
        let words: Vec<&str> = self
            .text
            .split([' ', ',', ';', '\n'])
            .filter(|word| !word.is_empty())
            .collect();
        match &self.node.value {
            Value::List(items) => Ok(items
                .iter()
                .enumerate()
                .map(|(at, item)| self.below(item, format!("{}[{at}]", self.path)))
                .collect()),
            Value::Null => Ok(Vec::new()),
            Value::Text if words.is_empty() => Ok(Vec::new()),
            Value::Text if self.text.starts_with('-') => {
                self.refuse("an item of a list needs a space after its `-`")
            }
            Value::Text if words.len() > 1 => self.refuse(format!(
                "this may be one value or several; write `{KEY}: [{}]` or `{KEY}: [{:?}]`",
                words.join(", "),
                self.text
            )),
            _ => Ok(vec![self.clone()]),
        }
    }

    fn keys<'de, V: Visitor<'de>>(
        self,
        known: &[&'static str],
        visitor: V,
    ) -> Result<V::Value, Mistake> {
        let entries = self.entries(known)?.into_iter();
        self.placed(visitor.visit_map(Entries {
            entries,
            value: None,
        }))
    }
}

/// Like serde's `MapDeserializer`, but the error of a `TryFrom` gets the place of its value too.
struct Entries<'a> {
    entries: std::vec::IntoIter<(Reader<'a>, Reader<'a>)>,
    value: Option<Reader<'a>>,
}

impl<'de> serde::de::MapAccess<'de> for Entries<'_> {
    type Error = Mistake;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, Mistake> {
        let Some((key, value)) = self.entries.next() else {
            return Ok(None);
        };
        self.value = Some(value);
        key.placed(seed.deserialize(key.clone())).map(Some)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, Mistake> {
        let value = self
            .value
            .take()
            .ok_or_else(|| Mistake::custom("a value without a key"))?;
        value.placed(seed.deserialize(value.clone()))
    }
}

struct Items<'a>(std::vec::IntoIter<Reader<'a>>);

impl<'de> serde::de::SeqAccess<'de> for Items<'_> {
    type Error = Mistake;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, Mistake> {
        self.0
            .next()
            .map(|item| item.placed(seed.deserialize(item.clone())))
            .transpose()
    }
}

macro_rules! numbers {
    ($($name:ident)+) => {
        $(fn $name<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
            match (&self.node.value, self.text.trim().parse(), self.text.trim().parse()) {
                (Value::Text, Ok(number), _) => self.placed(visitor.visit_u64(number)),
                (Value::Text, _, Ok(number)) => self.placed(visitor.visit_f64(number)),
                _ => self.deserialize_any(visitor),
            }
        })+
    };
}

impl<'de> Deserializer<'de> for Reader<'_> {
    type Error = Mistake;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        self.placed(match self.node.value {
            Value::Null => visitor.visit_unit(),
            Value::Bool(value) => visitor.visit_bool(value),
            Value::Unsigned(value) => visitor.visit_u64(value),
            Value::Signed(value) => visitor.visit_i64(value),
            Value::Float(value) => visitor.visit_f64(value),
            Value::Text => return self.deserialize_str(visitor),
            Value::List(_) => return self.deserialize_seq(visitor),
            Value::Map(_) => return self.deserialize_map(visitor),
        })
    }

    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        const QUOTES: [char; 5] = ['“', '”', '„', '‘', '’'];
        match self.node.value {
            Value::List(_) => self.placed(Err(Mistake::invalid_type(
                Unexpected::Seq,
                &"a single value",
            ))),
            Value::Map(_) => self.placed(Err(Mistake::invalid_type(
                Unexpected::Map,
                &"a single value",
            ))),
            _ if self.text.starts_with(QUOTES) && self.text.ends_with(QUOTES) => {
                self.refuse("YAML does not know typographic quotes, replace them by `\"`")
            }
            _ => self.placed(visitor.visit_str(self.text)),
        }
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        self.deserialize_str(visitor)
    }

    fn deserialize_identifier<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        self.deserialize_str(visitor)
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        match self.text.trim().to_lowercase().as_str() {
            "true" | "yes" | "on" | "1" => visitor.visit_bool(true),
            "false" | "no" | "off" | "0" => visitor.visit_bool(false),
            _ => self.deserialize_any(visitor),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        if matches!(self.node.value, Value::Null) {
            visitor.visit_none()
        } else {
            visitor.visit_some(self)
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &str,
        visitor: V,
    ) -> Result<V::Value, Mistake> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        self.placed(visitor.visit_seq(Items(self.items()?.into_iter())))
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        self.keys(&[], visitor)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &str,
        known: &[&'static str],
        visitor: V,
    ) -> Result<V::Value, Mistake> {
        self.keys(known, visitor)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &str,
        known: &[&'static str],
        visitor: V,
    ) -> Result<V::Value, Mistake> {
        match self.node.value {
            Value::List(_) | Value::Map(_) => self.deserialize_str(visitor),
            _ => self.placed(visitor.visit_enum(spelt(self.text, known).into_deserializer())),
        }
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Mistake> {
        visitor.visit_unit()
    }

    numbers! {
        deserialize_u8 deserialize_u16 deserialize_u32 deserialize_u64 deserialize_i32 deserialize_i64 deserialize_f32 deserialize_f64
    }

    forward_to_deserialize_any! { i8 i16 char bytes byte_buf unit unit_struct tuple tuple_struct }
}
