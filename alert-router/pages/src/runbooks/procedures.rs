//! The procedures that several runbooks share. Each is a section of the manual, and a runbook's
//! page ends with those that it links to.

use pulldown_cmark::{Event, HeadingLevel, Parser, Tag};

use super::manual;

/// How the paths of the pages with procedures begin.
const PAGES: [&str; 2] = ["docs/procedures/", "docs/restore.md"];

/// A section with its subsections.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Procedure {
    /// The path of its page in the sources.
    pub(super) page: String,
    /// Its text, from its heading on.
    pub(super) markdown: &'static str,
}

/// The procedure that has the heading of a link, such as `docs/procedures/zfs.md#import-a-pool`.
pub(super) fn find(link: &str) -> Option<Procedure> {
    let (page, wanted) = link.split_once('#')?;
    if !PAGES.iter().any(|start| page.starts_with(start)) {
        return None;
    }
    let text = manual::text(page)?;

    let mut start = 0;
    let mut is_found = false;
    let mut end = text.len();
    for (event, range) in Parser::new(text).into_offset_iter() {
        let Event::Start(Tag::Heading { level, .. }) = event else {
            continue;
        };
        // A subsection comes with its whole section, because that begins with the guard.
        if level == HeadingLevel::H2 {
            if is_found {
                end = range.start;
                break;
            }
            start = range.start;
        }
        is_found |= anchor(&text[range]) == wanted;
    }
    if !is_found {
        return None;
    }
    Some(Procedure {
        page: page.to_owned(),
        markdown: &text[start..end],
    })
}

/// The anchor of a heading as it is written, as GitHub makes it.
pub(super) fn anchor(heading: &str) -> String {
    let words = heading.trim_start_matches('#').trim().to_lowercase();
    let kept = words
        .chars()
        .filter(|letter| letter.is_alphanumeric() || " -_".contains(*letter));
    kept.collect::<String>().replace(' ', "-")
}

/// The path in the sources of what a page links to.
pub(super) fn resolved(page: &str, link: &str) -> String {
    if link.starts_with('#') {
        return format!("{page}{link}");
    }
    let mut parts: Vec<&str> = page.split('/').collect();
    parts.pop();
    for part in link.split('/') {
        if part == ".." {
            parts.pop();
        } else {
            parts.push(part);
        }
    }
    parts.join("/")
}
