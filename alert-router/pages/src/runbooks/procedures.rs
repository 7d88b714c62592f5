//! The procedures that several runbooks share. Each is a section of the manual, and a runbook's
//! page ends with those that it links to.

use include_dir::{Dir, include_dir};
use pulldown_cmark::{Event, HeadingLevel, Parser, Tag};

const FOLDER: &str = "docs/procedures/";
static PAGES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../../docs/procedures");
const RESTORE: (&str, &str) = (
    "docs/restore.md",
    include_str!("../../../../docs/restore.md"),
);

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
    let text = match page.strip_prefix(FOLDER) {
        Some(file) => PAGES.get_file(file)?.contents_utf8()?,
        None if page == RESTORE.0 => RESTORE.1,
        None => return None,
    };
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
