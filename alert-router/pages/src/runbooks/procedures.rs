//! The procedures that several runbooks share. Each is a section of the manual, and a runbook's
//! page ends with those that it links to.

use pulldown_cmark::{Event, HeadingLevel, Parser, Tag};

use super::links::anchor;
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
