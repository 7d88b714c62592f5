//! Checks that the links between the documents lead to a file and a heading that exist.

use std::path::Path;

use anyhow::Result;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use crate::tree;

/// The links of all documents below `root` that lead nowhere. Links to other hosts are not
/// followed.
///
/// # Errors
/// When a document cannot be read.
pub fn broken(root: &Path) -> Result<Vec<String>> {
    let mut found = Vec::new();
    for file in tree::files(root, ".md")? {
        let document = root.join(&file);
        let links = destinations(&tree::read(&document)?)
            .into_iter()
            .filter(|link| !exists(&document, link));
        found.extend(links.map(|link| format!("{}: {link}", file.display())));
    }
    Ok(found)
}

fn destinations(text: &str) -> Vec<String> {
    let links = Parser::new_ext(text, Options::ENABLE_TABLES).filter_map(|event| match event {
        Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
            Some(dest_url.into_string())
        }
        _ => None,
    });
    links.filter(|link| !link.contains("://")).collect()
}

fn exists(document: &Path, link: &str) -> bool {
    let (path, anchor) = link.split_once('#').unwrap_or((link, ""));
    let file = if path.is_empty() {
        document.to_owned()
    } else {
        document.with_file_name(path)
    };
    let has_anchor = |text: String| anchors(&text).iter().any(|one| one == anchor);
    if anchor.is_empty() {
        file.exists()
    } else {
        tree::read(&file).is_ok_and(has_anchor)
    }
}

/// The anchor of each heading, as GitHub makes it: in lower case, with hyphens for spaces, and
/// without punctuation.
fn anchors(text: &str) -> Vec<String> {
    let (mut found, mut words) = (Vec::new(), String::new());
    for event in Parser::new(text) {
        match event {
            Event::Start(Tag::Heading { .. }) => words.clear(),
            Event::Text(part) | Event::Code(part) => words.push_str(&part),
            Event::End(TagEnd::Heading(_)) => {
                let anchor = words.to_lowercase().replace(' ', "-");
                found.push(anchor.replace(
                    |one: char| !one.is_alphanumeric() && !"-_".contains(one),
                    "",
                ));
            }
            _ => {}
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_file_or_heading_is_found() -> Result<()> {
        let root = gjallarhorn_rig::place::temporary()?;
        std::fs::write(
            root.path().join("b.md"),
            "Text.\n\n## 1. The `key`?\n\n    # comment\n",
        )?;
        let good = "# A\n[a](#a) [b](b.md) [b](b.md#1-the-key) [c](https://example.org/c.md)";
        std::fs::write(
            root.path().join("a.md"),
            format!("{good} [b](b.md#comment) ![c](c.png) [a](#b)"),
        )?;
        assert_eq!(
            broken(root.path())?,
            ["a.md: b.md#comment", "a.md: c.png", "a.md: #b"]
        );
        Ok(())
    }
}
