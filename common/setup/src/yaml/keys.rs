//! Finds and adds the keys of mappings.

use std::ops::Range;

use gjallarhorn_service::bounded::without_mark;
use gjallarhorn_service::setup::{BEGIN, END};
use yaml_edit::YamlFile;
use yaml_serde::{Mapping, Value};

use super::splice::{back_over, column, line_break, line_end, line_start, put, start};
use super::{choose, tree};

/// The lines of a top-level key and its value; `None` if it has no lines of its own.
pub fn section(text: &str, name: &str) -> Option<Range<usize>> {
    let body = without_mark(text);
    let root = root(body).filter(|root| !root.is_flow_style())?;
    let key = start(&root.find_entry_by_key(name)?.key_node()?);
    let next = root
        .keys()
        .map(|key| start(&key))
        .find(|start| *start > key);
    let next = next.unwrap_or_else(|| end_of_document(body));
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
        let (mut key, mut node, mut missing) = (None, root(text), path);
        while let Some(entry) = missing
            .first()
            .and_then(|name| node.as_ref()?.find_entry_by_key(*name))
        {
            key = entry.key_node().as_ref().map(start);
            node = entry
                .value_node()
                .and_then(|value| value.as_mapping().cloned());
            missing = &missing[1..];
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
fn proposals(
    text: &str,
    key: Option<usize>,
    node: Option<yaml_edit::Mapping>,
    block: &str,
) -> Vec<String> {
    if let Some(node) = node.as_ref().filter(|node| node.is_flow_style()) {
        let at = node.byte_range().start as usize + 1;
        let new = put(text, at..at, &format!("{}, ", block.trim_end()));
        return Vec::from_iter((block.lines().count() == 1).then_some(new));
    }
    let below_key = key.map_or(0, |key| column(text, key) + 2);
    let first = node.and_then(|node| node.keys().next());
    let block = indented(
        block,
        first.map_or(below_key, |first| column(text, start(&first))),
    );
    let at = key.map_or(end_of_document(text), |key| line_end(text, key));
    vec![put(text, at..at, &block)]
}

fn root(text: &str) -> Option<yaml_edit::Mapping> {
    text.parse::<YamlFile>().ok()?.document()?.as_mapping()
}

/// A document may end with `...`.
fn end_of_document(text: &str) -> usize {
    text.find("\n...").map_or(text.len(), |at| at + 1)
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
