//! A YAML file as a tree that has each value as it was typed.
//!
//! The YAML library gives either the type of a value or its text (`1.10`, `0x1f`), and a line only
//! with an error. So the text is read once for the shape, once for the texts, and after a mistake
//! once more for its line.

use std::cell::Cell;
use std::fmt;

use serde::de::{self, DeserializeSeed, Deserializer, MapAccess, SeqAccess, Visitor};
use yaml_serde::Error;

/// The most keys and values. Aliases can make many of a short text.
const MOST_NODES: usize = 200_000;
/// The most bytes of them. The library limits only the number of aliases, not what they repeat.
const MOST_BYTES: usize = 4 << 20;
/// The deepest nesting, which is that of the library.
const DEEPEST: usize = 128;
/// The first beginning of a file that is read by itself has so many brackets.
const FIRST_BRACKETS: usize = 1024;

/// Why a text gives no tree.
#[derive(Debug)]
pub(super) struct Unread {
    pub(super) error: Error,
    /// The limit that it exceeds, as a sentence; `None` if it is no YAML.
    pub(super) excess: Option<String>,
}

/// A key or a value.
#[derive(Debug)]
pub(super) struct Node {
    /// Its place in the file, counted in nodes.
    pub(super) id: usize,
    /// Empty for a list or a map.
    pub(super) text: String,
    pub(super) value: Value,
}

/// What YAML takes a node for.
#[derive(Debug)]
pub(super) enum Value {
    Null,
    Bool(bool),
    Unsigned(u64),
    Signed(i64),
    Float(f64),
    Text,
    List(Vec<Node>),
    Map(Vec<(Node, Node)>),
}

impl Node {
    /// Appends the entries of a list or a map, one on each line.
    pub(super) fn write(&self, depth: usize, out: &mut String) {
        let entries: Vec<(String, &Node)> = match &self.value {
            Value::List(items) => items.iter().map(|item| ("-".to_owned(), item)).collect(),
            Value::Map(entries) => {
                let entries = entries.iter();
                entries
                    .map(|(key, value)| (key.scalar() + ":", value))
                    .collect()
            }
            _ => return,
        };
        for (start, value) in entries {
            let line = format!("{}{start} {}", "  ".repeat(depth), value.scalar());
            out.push_str(line.trim_end());
            out.push('\n');
            value.write(depth + 1, out);
        }
    }

    /// What stands on its own line.
    fn scalar(&self) -> String {
        match &self.value {
            // A string of JSON is one of YAML too.
            Value::Text => serde_json::Value::from(self.text.as_str()).to_string(),
            Value::List(items) if items.is_empty() => "[]".to_owned(),
            Value::Map(entries) if entries.is_empty() => "{}".to_owned(),
            _ => self.text.clone(),
        }
    }
}

pub(super) fn read(text: &str) -> Result<Node, Unread> {
    // The library checks the depth only after it has scanned all of a text, in a time that grows
    // with the square of the depth. So it first gets beginnings with ever more brackets.
    for (count, (at, _)) in text.match_indices(['[', '{']).enumerate() {
        if count >= FIRST_BRACKETS
            && count.is_power_of_two()
            && let Err(unread) = shape(text.split_at(at).0)
            && unread.excess.is_some()
        {
            return Err(unread);
        }
    }

    let mut root = shape(text)?;
    Texts {
        node: &mut root,
        fail_at: None,
    }
    .deserialize(yaml_serde::Deserializer::from_str(text))
    .map_err(|error| Unread {
        error,
        excess: None,
    })?;
    Ok(root)
}

fn shape(text: &str) -> Result<Node, Unread> {
    let tally = Tally::default();
    let shape = Shape {
        tally: &tally,
        depth: 0,
    };
    shape
        .deserialize(yaml_serde::Deserializer::from_str(text))
        .map_err(|error| Unread {
            error,
            excess: tally.excess.take(),
        })
}

/// The line and the column of an error of [`read`], from 1.
pub(super) fn place(text: &str, error: &Error) -> (usize, usize) {
    // The error about a second document has no place.
    let second_document = || {
        let second = yaml_serde::Deserializer::from_str(text).nth(1)?;
        second.deserialize_any(Nothing).err()?.location()
    };
    let place = error.location().or_else(second_document);
    place.map_or((1, 1), |place| (place.line(), place.column()))
}

/// The line of a node, from 1.
pub(super) fn line(text: &str, root: &mut Node, id: usize) -> usize {
    let error = Texts {
        node: root,
        fail_at: Some(id),
    }
    .deserialize(yaml_serde::Deserializer::from_str(text))
    .err();
    error
        .and_then(|error| error.location())
        .map_or(1, |place| place.line())
}

/// What was read of a text so far.
#[derive(Default)]
struct Tally {
    nodes: Cell<usize>,
    bytes: Cell<usize>,
    excess: Cell<Option<String>>,
}

impl Tally {
    fn refuse<E: de::Error>(&self, excess: String) -> E {
        let error = E::custom(&excess);
        self.excess.set(Some(excess));
        error
    }
}

/// Reads a node without its text, and counts.
#[derive(Clone, Copy)]
struct Shape<'a> {
    tally: &'a Tally,
    /// The lists and maps around it.
    depth: usize,
}

impl<'de> DeserializeSeed<'de> for Shape<'_> {
    type Value = Node;

    fn deserialize<D: Deserializer<'de>>(self, input: D) -> Result<Node, D::Error> {
        let Shape { tally, depth } = self;
        let id = tally.nodes.replace(tally.nodes.get() + 1);
        if id >= MOST_NODES {
            return Err(tally.refuse(format!(
                "the file has more than {MOST_NODES} keys and values, with those that aliases repeat"
            )));
        }
        if depth >= DEEPEST {
            return Err(tally.refuse(format!("lists and maps are nested {DEEPEST} deep")));
        }

        Ok(Node {
            id,
            text: String::new(),
            value: input.deserialize_any(Shape {
                tally,
                depth: depth + 1,
            })?,
        })
    }
}

macro_rules! scalars {
    ($($visit:ident($($name:tt: $type:ty)?) => $value:expr,)+) => {
        $(fn $visit<E>(self $(, $name: $type)?) -> Result<Value, E> {
            Ok($value)
        })+
    };
}

impl<'de> Visitor<'de> for Shape<'_> {
    type Value = Value;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a value")
    }

    scalars! {
        visit_unit() => Value::Null,
        visit_none() => Value::Null,
        visit_bool(value: bool) => Value::Bool(value),
        visit_u64(value: u64) => Value::Unsigned(value),
        visit_i64(value: i64) => Value::Signed(value),
        visit_f64(value: f64) => Value::Float(value),
        visit_u128(_: u128) => Value::Text,
        visit_i128(_: i128) => Value::Text,
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Value, E> {
        self.tally.bytes.update(|bytes| bytes + text.len());
        if self.tally.bytes.get() > MOST_BYTES {
            let excess = format!("aliases make the file larger than {} MiB", MOST_BYTES >> 20);
            return Err(self.tally.refuse(excess));
        }
        Ok(Value::Text)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Value, A::Error> {
        std::iter::from_fn(|| items.next_element_seed(self).transpose())
            .collect::<Result<_, _>>()
            .map(Value::List)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut keys: A) -> Result<Value, A::Error> {
        std::iter::from_fn(|| keys.next_entry_seed(self, self).transpose())
            .collect::<Result<_, _>>()
            .map(Value::Map)
    }
}

/// Fills in the texts of a node, or fails at the node `fail_at`.
struct Texts<'a> {
    node: &'a mut Node,
    fail_at: Option<usize>,
}

impl<'de> DeserializeSeed<'de> for Texts<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, input: D) -> Result<(), D::Error> {
        match self.node.value {
            _ if self.fail_at == Some(self.node.id) => input.deserialize_any(Nothing),
            Value::List(_) | Value::Map(_) => input.deserialize_any(self),
            _ => input.deserialize_str(self),
        }
    }
}

impl<'de> Visitor<'de> for Texts<'_> {
    type Value = ();

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a value")
    }

    fn visit_str<E>(self, text: &str) -> Result<(), E> {
        text.clone_into(&mut self.node.text);
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut input: A) -> Result<(), A::Error> {
        let (Value::List(items), fail_at) = (&mut self.node.value, self.fail_at) else {
            return Ok(());
        };
        items
            .iter_mut()
            .try_for_each(|node| input.next_element_seed(Texts { node, fail_at }).map(drop))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut input: A) -> Result<(), A::Error> {
        let (Value::Map(entries), fail_at) = (&mut self.node.value, self.fail_at) else {
            return Ok(());
        };
        entries.iter_mut().try_for_each(|(key, value)| {
            input
                .next_entry_seed(
                    Texts { node: key, fail_at },
                    Texts {
                        node: value,
                        fail_at,
                    },
                )
                .map(drop)
        })
    }
}

/// Refuses every value.
struct Nothing;

impl Visitor<'_> for Nothing {
    type Value = ();

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("nothing")
    }
}
