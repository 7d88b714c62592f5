//! What a person sees of the changes before they are made. Other programs' files contain passwords,
//! which are left out.

use std::io::{self, Write as _};

use anyhow::Result;
use similar::{ChangeTag, TextDiff};
use yaml_serde::Value;

use crate::plan::{File, Kind};
use crate::yaml;

/// What a dry run of the exporter's `setup` ends with if it has no work. The router reads it.
pub const NOTHING_TO_CHANGE: &str = "Nothing has to be changed.";
/// How the exporter proposes to probe the network. The router's `setup` looks for these words.
pub const NETWORK_PROPOSAL: &str = "One host of the house should also watch this";
const HIDDEN: &str = "<not shown>";
/// A key with one of these in its name may have a secret.
const SENSITIVE: [&str; 9] = [
    "password",
    "secret",
    "token",
    "key",
    "url",
    "credentials",
    "authorization",
    "headers",
    "params",
];

/// Prints a text. A reader that has gone, such as `head`, is no error.
pub fn print(text: &str) {
    let _ = io::stdout().write_all(text.as_bytes());
}

/// Whether the changes that were shown are to be made, by the flags `--dry-run` and `--yes`, or
/// else by the person's answer.
pub fn is_agreed(dry_run: bool, yes: bool, ask: impl FnOnce() -> Result<bool>) -> Result<bool> {
    let is_agreed = !dry_run && (yes || ask()?);
    if !is_agreed {
        print(if dry_run {
            "This was a dry run. No file was changed.\n"
        } else {
            "Nothing was changed.\n"
        });
    }
    Ok(is_agreed)
}

/// The new text of one of our own files, to copy it from.
pub fn whole<R>(file: &File<R>) -> String {
    match &file.new {
        None => format!("--- {} is deleted\n", file.path.display()),
        Some(_) if file.kind == Kind::Secret => {
            format!("--- {}\n(a secret)\n", file.path.display())
        }
        Some(text) => format!("--- {}\n{text}", file.path.display()),
    }
}

/// A line for each new or deleted file, and a diff of each changed one. `is_whole`: also the text
/// of new files.
pub fn changes<R>(files: &[File<R>], is_whole: bool) -> String {
    let (mut lines, mut diffs) = (Vec::<(String, &str)>::new(), String::new());
    for file in files {
        let is_readable = matches!(file.kind, Kind::Own | Kind::Shared);
        if is_readable && file.new.is_some() && (file.needs_diff || is_whole) {
            diffs.push_str(&diff(file));
            continue;
        }
        let what = match (&file.old, &file.new) {
            (_, None) => "delete",
            (None, _) => "create",
            _ => "update",
        };
        let folder = file.path.parent().filter(|_| file.kind == Kind::Generated);
        let place = folder.map_or_else(
            || file.path.display().to_string(),
            |folder| format!("files in {}", folder.display()),
        );
        let line = (format!("{what} {place}"), file.about);
        if !lines.contains(&line) {
            lines.push(line);
        }
    }
    let width = lines.iter().map(|(line, _)| line.len()).max().unwrap_or(0);
    let list: String = lines
        .iter()
        .map(|(line, about)| format!("{}\n", format!("  {line:width$}  {about}").trim_end()))
        .collect();
    format!("\nThe changes:\n{list}{diffs}\n")
}

fn diff<R>(file: &File<R>) -> String {
    let (old, path) = (file.old.as_deref().unwrap_or_default(), file.path.display());
    // The last line is the same with and without its line break.
    let (old_lines, new_lines): (Vec<&str>, Vec<&str>) =
        (old.lines().collect(), file.text().lines().collect());
    let diff = TextDiff::from_slices(&old_lines, &new_lines);
    let (mut text, secrets) = (format!("\n--- {path}\n+++ {path}\n"), secrets(file));
    for hunk in diff.unified_diff().context_radius(2).iter_hunks() {
        text.push_str(&format!("{}\n", hunk.header()));
        for change in hunk.iter_changes() {
            let is_theirs = !file.check.is_empty() && change.tag() != ChangeTag::Insert;
            let line = if is_theirs {
                cut(change.value())
            } else {
                change.value().to_owned()
            };
            text.push_str(&format!(
                "{}{}\n",
                change.tag(),
                hide(&line, &secrets).replace(char::is_control, " ")
            ));
        }
    }
    text
}

/// What a program says about a file, without the secrets of that file.
pub(crate) fn without_secrets<R>(text: &str, file: &File<R>) -> String {
    hide(text, &secrets(file))
}

fn hide(text: &str, secrets: &[String]) -> String {
    secrets
        .iter()
        .fold(text.to_owned(), |text, secret| text.replace(secret, HIDDEN))
}

fn is_sensitive(key: &str) -> bool {
    let key = key.to_lowercase();
    !key.ends_with("_file") && SENSITIVE.iter().any(|word| key.contains(word))
}

/// A line up to its first key that may have a secret, also in a comment.
fn cut(line: &str) -> String {
    let is_secret = |at: &usize| {
        let key = line[..*at]
            .trim_end_matches(['"', '\'', ' '])
            .rsplit([' ', ',', '{'])
            .next()
            .unwrap_or_default();
        (is_sensitive(key) || line[*at..].starts_with("://")) && !line[at + 1..].trim().is_empty()
    };
    let first = line.match_indices(':').map(|(at, _)| at).find(is_secret);
    first.map_or_else(
        || line.to_owned(),
        |at| format!("{}: {HIDDEN}", &line[..at]),
    )
}

/// The lines of the secret values in the old text of another program's file, the longest first.
fn secrets<R>(file: &File<R>) -> Vec<String> {
    fn collect(value: &Value, is_secret: bool, found: &mut Vec<String>) {
        match value {
            Value::String(text) if is_secret => {
                found.extend(text.split_whitespace().map(str::to_owned))
            }
            Value::Number(number) if is_secret => found.push(number.to_string()),
            Value::Sequence(items) => items
                .iter()
                .for_each(|item| collect(item, is_secret, found)),
            Value::Mapping(mapping) => {
                for (key, value) in mapping
                    .iter()
                    .filter_map(|(key, value)| Some((key.as_str()?, value)))
                {
                    collect(
                        value,
                        !key.ends_with("_file") && (is_secret || is_sensitive(key)),
                        found,
                    );
                }
            }
            _ => {}
        }
    }
    let mut found = Vec::new();
    if let Some(tree) = file
        .old
        .as_deref()
        .filter(|_| !file.check.is_empty())
        .and_then(|old| yaml::tree(old).ok())
    {
        collect(&tree, false, &mut found);
    }
    // A few letters occur in every line.
    found.retain(|secret| secret.len() > 3);
    found.sort_by_key(|secret| std::cmp::Reverse(secret.len()));
    found
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::yaml::{Action, Edit};

    #[test]
    fn a_diff_shows_our_lines_and_none_of_their_secrets() {
        for old in [
            "r:\n- name: theirs\n  auth_password: 'planted''s'\n",
            "r:\n- name: theirs\n  # api_url: planted\n  # or https://a/planted\n",
            "r:\n- name: theirs\n  service_key:\n    planted\n",
            "r: [{name: theirs, url: 'https://a/planted', headers: {X: planted-too}}]\n",
        ] {
            let file = File::shared(Path::new("/nonexistent"), (), &["amtool".into()]).unwrap();
            let mut file = File {
                old: Some(old.into()),
                new: Some(old.into()),
                needs_diff: true,
                ..file
            };
            file.edit(Edit::new(Action::Append, "r", "url: http://ours", "why"))
                .unwrap();
            let shown = changes(&[file], false);
            assert!(
                shown.contains("http://ours")
                    && shown.contains(HIDDEN)
                    && !shown.contains("planted"),
                "{shown}"
            );
        }
    }
}
