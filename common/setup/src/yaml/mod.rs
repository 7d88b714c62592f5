//! Adds list items and keys to somebody's YAML file, and removes the items again. All other bytes
//! stay.
//!
//! [`splice`] and [`keys`] propose new texts, with yaml-edit. A text is taken only if a second
//! parser, the one that Prometheus' own is derived from, reads from it exactly the old content with
//! the intended change.

mod keys;
mod splice;
#[cfg(test)]
mod tests;

use anyhow::{Context, Result};
use gjallarhorn_service::bounded::without_mark;
use serde::{Deserialize, Serialize};
use yaml_serde::Value;

pub use keys::{section, with_keys, with_marked_keys};
pub use splice::put;

/// How many mappings may be merged into each other by `<<`.
const MERGES: usize = 8;

/// What happens to an item.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Action {
    /// It becomes the first.
    Prepend,
    /// It becomes the last.
    Append,
    /// It is taken out.
    Remove,
}

/// One change of a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Edit {
    action: Action,
    /// Keys, and numbers of items.
    path: Vec<String>,
    /// In block style, without the dash.
    item: String,
    /// Why it is there.
    comment: String,
    /// The key by whose value the item is known after a person has changed it.
    key: Option<String>,
}

impl Edit {
    /// `path` has dots between its parts.
    pub fn new(action: Action, path: &str, item: impl Into<String>, comment: &str) -> Edit {
        let path = path.split('.').map(str::to_owned).collect();
        Edit {
            action,
            path,
            item: item.into(),
            comment: comment.to_owned(),
            key: None,
        }
    }

    /// The same, with the key by which the item is found again.
    pub fn known_by(self, key: &str) -> Edit {
        Edit {
            key: Some(key.to_owned()),
            ..self
        }
    }

    pub(crate) fn comment(&self) -> &str {
        &self.comment
    }

    pub(crate) fn adds(&self, item: &Value) -> bool {
        self.action != Action::Remove && tree(&self.item).is_ok_and(|own| own == *item)
    }

    /// The text with this change.
    ///
    /// # Errors
    /// The text is no YAML, or has a shape that cannot be changed. The error then says what a
    /// person should write.
    pub fn apply(&self, text: &str) -> Result<String> {
        if self.action == Action::Remove {
            self.remove(text, &self.path)
        } else {
            self.add(text)
        }
    }

    /// The text without this change, also if a person has moved the item or edited it.
    ///
    /// # Errors
    /// As [`Edit::apply`].
    pub fn revert(&self, text: &str) -> Result<String> {
        let tree = tree(text)?;
        if self.action == Action::Remove {
            return if self.position(&tree, &self.path)?.is_some() {
                Ok(text.to_owned())
            } else {
                self.add(text)
            };
        }
        let mut paths = vec![Vec::new()];
        for name in &self.path {
            let longer = |path: Vec<String>| {
                let count = at(&tree, &path).as_sequence().map(Vec::len);
                let names = count.map_or_else(
                    || vec![name.clone()],
                    |count| (0..count).map(|one| one.to_string()).collect(),
                );
                names
                    .into_iter()
                    .map(move |name| [&path[..], &[name]].concat())
            };
            paths = paths.into_iter().flat_map(longer).collect();
        }
        paths
            .iter()
            .try_fold(text.to_owned(), |text, path| self.remove(&text, path))
    }

    fn add(&self, text: &str) -> Result<String> {
        let (value, mut wanted) = (tree(&self.item)?, tree(text)?);
        let (flow, is_first) = (
            serde_json::to_string(&value)?,
            self.action == Action::Prepend,
        );
        let item = splice::Item {
            block: &self.item,
            flow,
            comment: &self.comment,
            is_first,
        };
        let edited = list(&mut wanted, &self.path)
            .map(|list| list.insert(if is_first { 0 } else { list.len() }, value));
        edited.and_then(|()| choose(text, wanted, |text| splice::added(text, &self.path, &item))).with_context(|| {
            format!(
                "`{}` is written in a way that cannot be changed safely, such as an alias. Add this at its {}, and run the command \
                 again:\n\n{}",
                self.path.join("."),
                if is_first { "beginning" } else { "end" },
                item.lines(&[], 2)
            )
        })
    }

    fn remove(&self, text: &str, path: &[String]) -> Result<String> {
        let mut wanted = tree(text)?;
        let Some(number) = self.position(&wanted, path)? else {
            return Ok(text.to_owned());
        };
        let edited = list(&mut wanted, path).map(|list| list.remove(number));
        let proposals = |text: &str| Vec::from_iter(splice::removed(text, path, number));
        edited.and_then(|_| choose(text, wanted, proposals)).with_context(|| {
            format!(
                "`{}` is written in a way that cannot be changed safely, such as an alias. Remove this item, and run the command \
                 again:\n\n  - {}\n",
                path.join("."),
                self.item.lines().next().unwrap_or_default()
            )
        })
    }

    fn position(&self, root: &Value, path: &[String]) -> Result<Option<usize>> {
        let own = tree(&self.item)?;
        let mut items = items(at(root, path)).iter();
        Ok(items.position(|item| self.is_own(&own, item)))
    }

    fn is_own(&self, own: &Value, item: &Value) -> bool {
        item == own || self.key.as_ref().is_some_and(|key| item[key] == own[key])
    }
}

/// The content of a text, with aliases and merges resolved.
///
/// # Errors
/// It is no YAML.
pub fn tree(text: &str) -> Result<Value> {
    let mut tree: Value = yaml_serde::from_str(without_mark(text))?;
    for _ in 0..MERGES {
        tree.apply_merge()?;
    }
    Ok(tree)
}

/// The items of a list; none of anything else.
pub fn items(value: &Value) -> &[Value] {
    value.as_sequence().map_or(&[], Vec::as_slice)
}

/// The items of a list that are texts.
pub fn texts(value: &Value) -> impl Iterator<Item = &str> {
    items(value).iter().filter_map(Value::as_str)
}

/// A text in quotes, as in JSON, which YAML contains.
pub fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

/// Null if there is no such node.
fn at<'a>(root: &'a Value, path: &[String]) -> &'a Value {
    path.iter().fold(root, |node, name| {
        name.parse::<usize>()
            .map_or_else(|_| &node[name], |number| &node[number])
    })
}

/// The list at a path, which is created if it is missing.
fn list<'a>(mut node: &'a mut Value, path: &[String]) -> Option<&'a mut Vec<Value>> {
    for name in path {
        if node.is_null() {
            *node = Value::Mapping(Default::default());
        }
        node = match node {
            Value::Sequence(items) => items.get_mut(name.parse::<usize>().ok()?)?,
            Value::Mapping(mapping) => mapping.entry(name.as_str().into()).or_insert(Value::Null),
            _ => return None,
        };
    }
    if node.is_null() {
        *node = Value::Sequence(Vec::new());
    }
    node.as_sequence_mut()
}

/// The first proposal with the wanted content. A byte order mark stays, and so does the lack of a
/// last line break.
fn choose(text: &str, wanted: Value, proposals: impl Fn(&str) -> Vec<String>) -> Option<String> {
    let body = without_mark(text);
    let mark = &text[..text.len() - body.len()];
    let lacking = if body.is_empty() || body.ends_with('\n') {
        ""
    } else {
        splice::line_break(body)
    };
    let wanted = without_empty_lists(wanted);
    let proposals = proposals(&format!("{body}{lacking}")).into_iter();
    let mut whole =
        proposals.map(|new| format!("{mark}{}", new.strip_suffix(lacking).unwrap_or(&new)));
    whole.find(|new| tree(new).is_ok_and(|tree| without_empty_lists(tree) == wanted))
}

/// A block list whose last item was removed is null.
fn without_empty_lists(value: Value) -> Value {
    match value {
        Value::Sequence(items) if items.is_empty() => Value::Null,
        Value::Sequence(items) => items.into_iter().map(without_empty_lists).collect(),
        Value::Mapping(mapping) => Value::Mapping(
            mapping
                .into_iter()
                .map(|(key, value)| (key, without_empty_lists(value)))
                .collect(),
        ),
        other => other,
    }
}
