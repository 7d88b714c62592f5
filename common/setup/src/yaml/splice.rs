//! Texts in which an item was added to a list, or removed from it. They are proposals: the caller
//! parses each, and takes the first that has the intended content. Every text here ends with a line
//! break.

use std::ops::Range;

use super::nodes::{Node, Shape};

/// How the comment above an added item begins.
pub(super) const COMMENT: &str = "# gjallarhorn-router setup: ";

/// An item to add.
pub(super) struct Item<'a> {
    /// In block style, without the dash.
    pub(super) block: &'a str,
    /// In flow style.
    pub(super) flow: String,
    pub(super) comment: &'a str,
    pub(super) is_first: bool,
}

impl Item<'_> {
    /// Its lines below these keys, which begin in a column.
    pub(super) fn lines(&self, keys: &[String], column: usize) -> String {
        let indent = |depth: usize| " ".repeat(column + 2 * depth);
        let mut text: String = keys
            .iter()
            .enumerate()
            .map(|(depth, key)| format!("{}{key}:\n", indent(depth)))
            .collect();
        let indent = indent(keys.len());
        text.push_str(&format!("{indent}{COMMENT}{}\n", self.comment));
        for (number, line) in self.block.lines().enumerate() {
            text.push_str(&format!(
                "{indent}{} {line}\n",
                if number == 0 { '-' } else { ' ' }
            ));
        }
        text
    }

    /// A list with only this item, below these keys, in flow style.
    fn nested(&self, keys: &[String]) -> String {
        keys.iter()
            .rev()
            .fold(format!("[{}]", self.flow), |inner, key| {
                format!("{{\"{key}\": {inner}}}")
            })
    }
}

/// Proposals with the item in the list at `path`. Keys that are missing are added.
pub(super) fn added(text: &str, path: &[String], item: &Item<'_>) -> Vec<String> {
    let Some(root) = Node::read(text).filter(|root| root.shape == Shape::Mapping) else {
        return vec![put(text, text.len()..text.len(), &item.lines(path, 0))];
    };
    let mut node = &root;
    for (depth, name) in path.iter().enumerate() {
        let rest = &path[depth + 1..];
        match node.child(name) {
            None => return with_key(text, node, &path[depth..], item),
            Some((key, value)) if value.is_empty() => {
                return filled(text, node.is_flow, key, value, rest, item);
            }
            Some((_, value)) => node = value,
        }
    }
    with_item(text, node, item).unwrap_or_default()
}

fn with_key(text: &str, mapping: &Node, keys: &[String], item: &Item<'_>) -> Vec<String> {
    if mapping.is_flow {
        return before_bracket(
            text,
            mapping,
            &format!("\"{}\": {}", keys[0], item.nested(&keys[1..])),
        );
    }
    let column = mapping
        .children
        .first()
        .map_or(0, |key| column(text, key.start));
    after_block(text, mapping.end, column, &item.lines(keys, column))
}

/// In place of null, `[]` or `{}`.
fn filled(
    text: &str,
    is_flow: bool,
    key: &Node,
    value: &Node,
    keys: &[String],
    item: &Item<'_>,
) -> Vec<String> {
    let Some(colon) = text[key.start..].find(':').map(|at| key.start + at + 1) else {
        return Vec::new();
    };
    let end = match &value.shape {
        Shape::Scalar(word) if word.is_empty() => colon,
        Shape::Scalar(_) => value.end,
        _ => value.end + 1,
    };
    if end < colon || !text.is_char_boundary(end) {
        return Vec::new();
    }
    if is_flow {
        return vec![put(text, colon..end, &format!(" {}", item.nested(keys)))];
    }
    let (text, column) = (put(text, colon..end, ""), column(text, key.start));
    // Examples that are commented out stay next to their key.
    let mut at = line_end(&text, colon);
    while text[at..]
        .lines()
        .next()
        .is_some_and(|line| is_comment(line) && indentation(line) > column)
    {
        at = line_end(&text, at);
    }
    vec![put(&text, at..at, &item.lines(keys, column + 2))]
}

fn with_item(text: &str, list: &Node, item: &Item<'_>) -> Option<Vec<String>> {
    let first = list
        .children
        .first()
        .filter(|_| list.shape == Shape::List)?;
    if list.is_flow && item.is_first {
        return Some(vec![put(
            text,
            first.start..first.start,
            &format!("{}, ", item.flow),
        )]);
    } else if list.is_flow {
        return Some(before_bracket(text, list, &item.flow));
    }
    let dash = dash_line(text, first)?;
    let column = indentation(&text[dash..]);
    let lines = item.lines(&[], column);
    if !item.is_first {
        return Some(after_block(text, list.end, column, &lines));
    }
    // The comments above the first item are about that one.
    let at = back_over(text, dash, usize::MAX);
    Some(vec![put(text, at..at, &lines)])
}

/// Proposals without the item of this number in the list at `path`.
pub(super) fn removed(text: &str, path: &[String], number: usize) -> Option<Vec<String>> {
    let root = Node::read(text)?;
    let list = path
        .iter()
        .try_fold(&root, |node, name| Some(node.child(name)?.1))?;
    let (item, next) = (list.children.get(number)?, list.children.get(number + 1));
    let places = match (list.is_flow, next) {
        (true, Some(next)) => vec![(item.start, next.start)],
        (true, None) => {
            let before = text[..item.start]
                .trim_end()
                .strip_suffix(',')
                .map_or(item.start, str::len);
            vec![
                (before, text[..list.end].trim_end().len()),
                (item.start, list.end),
            ]
        }
        (false, _) => {
            let dash = dash_line(text, item)?;
            let above = line_start(text, text[..dash].strip_suffix('\n').map_or(0, str::len));
            let start = if text[above..].trim_start().starts_with(COMMENT) {
                above
            } else {
                dash
            };
            let bound = next.map_or(Some(line_start(text, list.end)), |next| {
                dash_line(text, next)
            })?;
            vec![
                (start, back_over(text, bound, indentation(&text[dash..]))),
                (start, bound),
            ]
        }
    };
    Some(
        places
            .into_iter()
            .filter(|(start, end)| start < end)
            .map(|(start, end)| put(text, start..end, ""))
            .collect(),
    )
}

/// At the end of a flow collection, where there may be a comma or a comment.
fn before_bracket(text: &str, node: &Node, new: &str) -> Vec<String> {
    let places = [text[..node.end].trim_end().len(), node.end];
    let both = |at: usize| {
        [
            put(text, at..at, &format!(", {new}")),
            put(text, at..at, &format!(" {new}")),
        ]
    };
    places.into_iter().flat_map(both).collect()
}

/// At the end of a block collection: before the comments about what follows, unless they are part
/// of a text.
fn after_block(text: &str, end: usize, column: usize, lines: &str) -> Vec<String> {
    let bound = line_start(text, end);
    [back_over(text, bound, column), bound]
        .map(|at| put(text, at..at, lines))
        .into()
}

/// Goes up from the start of a line over empty lines, and over comments that are not indented
/// further than `column`.
pub(super) fn back_over(text: &str, mut at: usize, column: usize) -> usize {
    for line in text[..at].split_inclusive('\n').rev() {
        if !(line.trim().is_empty() || is_comment(line) && indentation(line) <= column) {
            break;
        }
        at -= line.len();
    }
    at
}

/// The start of the line with the dash of an item.
fn dash_line(text: &str, item: &Node) -> Option<usize> {
    let mut at = line_end(text, item.start);
    text[..at].split_inclusive('\n').rev().find_map(|line| {
        at -= line.len();
        line.trim_start().starts_with('-').then_some(at)
    })
}

/// Replaces a part. New lines end as the first line of the text does.
pub fn put(text: &str, place: Range<usize>, new: &str) -> String {
    format!(
        "{}{}{}",
        &text[..place.start],
        new.replace('\n', line_break(text)),
        &text[place.end..]
    )
}

/// How the first line ends.
pub(super) fn line_break(text: &str) -> &'static str {
    if text
        .split_inclusive('\n')
        .next()
        .is_some_and(|line| line.ends_with("\r\n"))
    {
        "\r\n"
    } else {
        "\n"
    }
}

pub(super) fn line_start(text: &str, at: usize) -> usize {
    text[..at].rfind('\n').map_or(0, |at| at + 1)
}

/// The start of the next line.
pub(super) fn line_end(text: &str, at: usize) -> usize {
    text[at..]
        .find('\n')
        .map_or(text.len(), |length| at + length + 1)
}

pub(super) fn column(text: &str, at: usize) -> usize {
    at - line_start(text, at)
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

fn is_comment(line: &str) -> bool {
    line.trim_start().starts_with('#')
}
