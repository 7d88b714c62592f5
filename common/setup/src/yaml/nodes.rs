//! Where the nodes of a YAML document are in its text.

use saphyr_parser::{Event, Parser};

/// The deepest document.
const DEPTH: usize = 100;

/// A node. Positions are bytes of the text.
#[derive(Debug, Default)]
pub(super) struct Node {
    pub(super) shape: Shape,
    pub(super) start: usize,
    /// Of a scalar its end, of a flow collection its closing bracket, of a block collection what
    /// follows it.
    pub(super) end: usize,
    /// Whether it is written in brackets, or is inside of some.
    pub(super) is_flow: bool,
    /// The items of a list, or the keys and values of a mapping in turn.
    pub(super) children: Vec<Node>,
}

#[derive(Debug, Default, PartialEq, Eq)]
pub(super) enum Shape {
    Scalar(String),
    #[default]
    Alias,
    List,
    Mapping,
}

impl Node {
    /// The root of the first document; `None` if the text is no YAML or has no document.
    pub(super) fn read(text: &str) -> Option<Node> {
        // The parser counts characters.
        let bytes: Vec<usize> = text.char_indices().map(|(at, _)| at).collect();
        let byte = |index: usize| bytes.get(index).copied().unwrap_or(text.len());
        let mut open: Vec<Node> = Vec::new();
        for event in Parser::new_from_str(text) {
            let (event, span) = event.ok()?;
            let (start, end) = (byte(span.start.index()), byte(span.end.index()));
            let node = |shape| Node {
                shape,
                start,
                end,
                ..Node::default()
            };
            let whole = match event {
                Event::Scalar(value, ..) => node(Shape::Scalar(value.into_owned())),
                Event::Alias(_) => node(Shape::Alias),
                Event::SequenceStart(..) | Event::MappingStart(..) if open.len() == DEPTH => {
                    return None;
                }
                Event::SequenceStart(..) => {
                    open.push(node(Shape::List));
                    continue;
                }
                Event::MappingStart(..) => {
                    open.push(node(Shape::Mapping));
                    continue;
                }
                Event::SequenceEnd | Event::MappingEnd => Node {
                    end: start,
                    is_flow: text[start..].starts_with([']', '}']),
                    ..open.pop()?
                },
                _ => continue,
            };
            match open.last_mut() {
                Some(parent) => parent.children.push(whole),
                None => return Some(whole),
            }
        }
        None
    }

    /// The key and the value of a mapping, or twice the item of a list with this number.
    pub(super) fn child(&self, name: &str) -> Option<(&Node, &Node)> {
        if self.shape == Shape::List {
            return self
                .children
                .get(name.parse::<usize>().ok()?)
                .map(|item| (item, item));
        }
        let mut pairs = self
            .children
            .iter()
            .step_by(2)
            .zip(self.children.iter().skip(1).step_by(2));
        pairs.find(|(key, _)| matches!(&key.shape, Shape::Scalar(text) if text == name))
    }

    /// Whether it is null, `[]` or `{}`.
    pub(super) fn is_empty(&self) -> bool {
        match &self.shape {
            Shape::Scalar(text) => matches!(text.as_str(), "" | "~" | "null" | "Null" | "NULL"),
            Shape::Alias => false,
            Shape::List | Shape::Mapping => self.children.is_empty(),
        }
    }
}
