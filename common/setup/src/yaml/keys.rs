//! Finds and adds the keys of mappings.

use std::ops::Range;

use gjallarhorn_service::bounded::without_mark;
use gjallarhorn_service::setup::{BEGIN, END};
use yaml_serde::{Mapping, Value};

use super::nodes::{Node, Shape};
use super::splice::{back_over, column, line_break, line_end, line_start, put};
use super::{choose, tree};

/// The lines of a top-level key and its value; `None` if it has no lines of its own.
pub fn section(text: &str, name: &str) -> Option<Range<usize>> {
    let body = without_mark(text);
    let root = Node::read(body).filter(|root| root.shape == Shape::Mapping && !root.is_flow)?;
    let key = root.child(name)?.0.start;
    let next = root
        .children
        .iter()
        .step_by(2)
        .map(|key| key.start)
        .find(|start| *start > key)
        .unwrap_or(root.end);
    let end = back_over(
        body,
        if next == body.len() {
            next
        } else {
            line_start(body, next)
        },
        0,
    );
    let mark = text.len() - body.len();
    (key < end).then(|| mark + line_start(body, key)..mark + end)
}

/// The text with the keys of `lines` in the mapping at `path`, which is created if it is missing.
/// `None` if one of them is there already, or if anything else would change.
pub fn with_keys(text: &str, path: &[&str], lines: &str) -> Option<String> {
    add(text, path, lines, |block| block)
}

/// The same between the marks by which the exporter's `setup --undo` finds its lines.
pub fn with_marked_keys(text: &str, path: &[&str], lines: &str) -> Option<String> {
    add(text, path, lines, |block| {
        format!("{BEGIN}\n{block}{END}\n")
    })
}

fn add(text: &str, path: &[&str], lines: &str, frame: fn(String) -> String) -> Option<String> {
    let text = &format!(
        "{text}{}",
        if text.is_empty() || text.ends_with('\n') {
            ""
        } else {
            line_break(text)
        }
    );
    let mut wanted = tree(text).ok()?;
    let mut place = mapping(&mut wanted)?;
    for name in path {
        place = mapping(place.entry((*name).into()).or_insert(Value::Null))?;
    }
    if tree(lines)
        .ok()?
        .as_mapping()?
        .iter()
        .any(|(key, value)| place.insert(key.clone(), value.clone()).is_some())
    {
        return None;
    }
    choose(text, wanted, |text| {
        let root = Node::read(text).unwrap_or_default();
        let (mut key, mut node, mut missing) = (None, &root, path);
        while let Some((name, value)) = missing.first().and_then(|name| node.child(name)) {
            (key, node, missing) = (Some(name), value, &missing[1..]);
        }
        let nest = |inner: String, name: &&str| format!("{name}:\n{}", indented(&inner, 2));
        proposals(
            text,
            key,
            node,
            &frame(missing.iter().rev().fold(indented(lines, 0), nest)),
        )
    })
}

/// Texts with the block in the mapping `node`, which is the value of `key` or the whole document.
fn proposals(text: &str, key: Option<&Node>, node: &Node, block: &str) -> Vec<String> {
    if node.is_flow {
        let inside = text[node.start..]
            .find('{')
            .map(|at| node.start + at + 1)
            .filter(|_| block.lines().count() == 1);
        return inside
            .map(|at| put(text, at..at, &format!("{}, ", block.trim_end())))
            .into_iter()
            .collect();
    }
    let below_key = key.map_or(0, |key| column(text, key.start) + 2);
    let block = indented(
        block,
        node.children
            .first()
            .map_or(below_key, |first| column(text, first.start)),
    );
    // A document may end with `...`.
    let places = key.map_or(vec![text.len(), line_start(text, node.end)], |key| {
        vec![line_end(text, key.start)]
    });
    places
        .into_iter()
        .map(|at| put(text, at..at, &block))
        .collect()
}

/// Null becomes an empty mapping.
fn mapping(value: &mut Value) -> Option<&mut Mapping> {
    if value.is_null() {
        *value = Mapping::new().into();
    }
    value.as_mapping_mut()
}

/// The lines, moved so that the first begins in this column.
fn indented(lines: &str, column: usize) -> String {
    let old = &lines[..lines.len() - lines.trim_start_matches(' ').len()];
    lines
        .lines()
        .map(|line| format!("{:column$}{}\n", "", line.strip_prefix(old).unwrap_or(line)))
        .collect()
}
