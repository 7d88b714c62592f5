//! Texts in which an item was added to a list, or removed from it. They are proposals: the caller
//! parses each, and takes the first that has the intended content. Every text here ends with a line
//! break.

use std::ops::Range;

use yaml_edit::{Document, Sequence, YamlFile, YamlNode};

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
}

/// Proposals with the item in the list at `path`, the best first.
pub(super) fn added(text: &str, path: &[String], item: &Item<'_>) -> Vec<String> {
    // For a document without content, in which the library makes no keys.
    let at_the_end = put(text, text.len()..text.len(), &item.lines(path, 0));
    // The library would fill a `[]` with one long line.
    let as_block = without_brackets(text, path).and_then(|text| inserted(&text, path, item));
    let better = [
        beside_items(text, path, item),
        as_block,
        inserted(text, path, item),
    ];
    better.into_iter().flatten().chain([at_the_end]).collect()
}

/// For a block list with items, where the library would part an item from its comments.
fn beside_items(text: &str, path: &[String], item: &Item<'_>) -> Option<String> {
    let list = list_in(&text.parse().ok()?, path).filter(|list| !list.is_flow_style())?;
    let first = dash_line(text, &list.first()?)?;
    let column = indentation(&text[first..]);

    let at = if item.is_first {
        back_over(text, first, usize::MAX)
    } else {
        let last = line_end(text, dash_line(text, &list.last()?)?);
        let is_inside =
            |line: &&str| line.trim().is_empty() || is_comment(line) || indentation(line) > column;
        let lines = text[last..].split_inclusive('\n').take_while(is_inside);
        back_over(text, last + lines.map(str::len).sum::<usize>(), column)
    };
    Some(put(text, at..at, &item.lines(&[], column)))
}

/// For any list. Keys that are missing are added.
fn inserted(text: &str, path: &[String], item: &Item<'_>) -> Option<String> {
    let file: YamlFile = text.parse().ok()?;
    let list = list_in(&file, path)?;
    let number = if item.is_first { 0 } else { list.len() };
    let new = if list.is_flow_style() && !list.is_empty() {
        format!("[{}]", item.flow)
    } else {
        format!("- {}\n", item.block.trim_end().replace('\n', "\n  "))
    };
    list.insert(
        number,
        new.parse::<Document>().ok()?.as_sequence()?.first()?,
    );

    // The library cannot add a line with a comment.
    let text = file.to_string();
    let list = list_in(&text.parse().ok()?, path)?;
    if list.is_flow_style() {
        return Some(text);
    }
    let dash = dash_line(&text, &list.get(number)?)?;
    let indent = " ".repeat(indentation(&text[dash..]));
    let comment = format!("{indent}{COMMENT}{}\n", item.comment);
    Some(put(&text, dash..dash, &comment))
}

/// A proposal without the item of this number in the list at `path`, and without our comment.
pub(super) fn removed(text: &str, path: &[String], number: usize) -> Option<String> {
    let list = list_in(&text.parse().ok()?, path)?;
    let (mut text, is_block) = (text.to_owned(), !list.is_flow_style());
    if is_block {
        let dash = dash_line(&text, &list.get(number)?)?;
        let above = line_start(&text, text[..dash].strip_suffix('\n').map_or(0, str::len));
        if text[above..].trim_start().starts_with(COMMENT) {
            text.replace_range(above..dash, "");
        }
    }

    let file: YamlFile = text.parse().ok()?;
    list_in(&file, path)?.remove(number)?;
    let text = file.to_string();

    // The library leaves `[]`, below which a person could not switch on an example.
    let bare = without_brackets(&text, path).filter(|_| is_block);
    Some(bare.unwrap_or(text))
}

/// The text with nothing in place of the `[]` at `path`; `None` if none is there.
fn without_brackets(text: &str, path: &[String]) -> Option<String> {
    let file: YamlFile = text.parse().ok()?;
    let list = list_in(&file, path).filter(|list| list.is_empty() && file.to_string() == text)?;
    let (before, rest) = text.split_at_checked(start(&YamlNode::Sequence(list)))?;
    Some([before.trim_end_matches(' '), rest.split_once(']')?.1].concat())
}

/// The list at a path, which is created if it is missing.
fn list_in(file: &YamlFile, path: &[String]) -> Option<Sequence> {
    let (last, above) = path.split_last()?;
    let mut node = YamlNode::Mapping(file.ensure_document().as_mapping()?);
    for name in above {
        node = match (node, name.parse()) {
            (YamlNode::Sequence(list), Ok(number)) => list.get(number)?,
            (YamlNode::Mapping(keys), Err(_)) => match keys.get(name) {
                Some(list @ YamlNode::Sequence(_)) => list,
                _ => YamlNode::Mapping(keys.entry(name).or_insert_mapping()),
            },
            _ => return None,
        };
    }
    Some(node.as_mapping()?.entry(last).or_insert_sequence())
}

/// In bytes of the text.
pub(super) fn start(node: &YamlNode) -> usize {
    node.byte_range().start as usize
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
fn dash_line(text: &str, item: &YamlNode) -> Option<usize> {
    let mut at = line_end(text, start(item));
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
