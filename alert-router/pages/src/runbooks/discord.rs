//! Writes a runbook in Discord's Markdown, in pages that each fit an embed.
//!
//! Discord has no tables, and shows each line break. A link to the router would not open away from
//! home, so only its text stays, and the answer has a menu for the procedures and other runbooks.

use std::collections::BTreeSet;
use std::mem::take;

use gjallarhorn_engine::markup::{fragment, units};
use pulldown_cmark::{Event, HeadingLevel, Tag, TagEnd};

use super::commands::copied;
use super::{Filled, PATH, Piece};

/// The length after which a page takes no further paragraph. An embed has room for 4,096 units.
const PAGE: usize = 3400;

/// A runbook with its procedures.
#[derive(Debug, Default)]
pub(crate) struct Book {
    /// At least one.
    pub(crate) pages: Vec<Page>,
    /// The names of the other runbooks that it links to.
    pub(crate) others: BTreeSet<String>,
    /// Whether it has the commands of the chart in place of those of the packages.
    pub(crate) is_for_chart: bool,
}

#[derive(Debug, Default)]
pub(crate) struct Page {
    /// The title of the procedure that begins with it.
    pub(crate) procedure: Option<String>,
    pub(crate) text: String,
}

#[derive(Default)]
struct Writer {
    book: Book,
    /// What must stay on one page: a heading with its paragraph, or a step with its commands.
    block: String,
    /// The next number of each open list; `None` for one without numbers.
    lists: Vec<Option<u64>>,
    /// What follows the text of the open link.
    link_end: String,
    /// The names of the columns of the open table, and the index of its next cell.
    columns: (Vec<String>, usize),
    /// Where the open heading or the open cell of a table's head begins in `block`.
    start: usize,
    is_in_head: bool,
}

impl Filled {
    pub(crate) fn for_discord(&self) -> Book {
        let mut writer = Writer::default();
        writer.book.pages.push(Page::default());
        writer.book.is_for_chart = !self.replaced.is_empty();
        for piece in &self.pieces {
            match piece {
                Piece::Markup(event) => writer.write(event),
                Piece::Line(parts) => writer.block += &copied(parts),
                Piece::Span(parts) => writer.code(&copied(parts)),
            }
        }
        writer.end_block();
        writer.book
    }
}

impl Writer {
    fn write(&mut self, event: &Event<'_>) {
        match event {
            Event::Start(tag) => self.start(tag),
            Event::End(tag) => self.end(*tag),
            Event::Text(text) => self.block += &fragment(text),
            Event::Code(code) => self.code(code),
            Event::SoftBreak => self.block.push(' '),
            Event::HardBreak => self.block.push('\n'),
            // A procedure follows.
            Event::Rule => {
                self.end_block();
                self.book.pages.push(Page::default());
            }
            _ => {}
        }
    }

    fn start(&mut self, tag: &Tag<'_>) {
        match tag {
            Tag::Heading { .. } => {
                self.end_block();
                self.block += "### ";
                self.start = self.block.len();
            }
            Tag::Paragraph if self.lists.is_empty() => self.new_paragraph(),
            Tag::List(first) => self.lists.push(*first),
            Tag::Item => self.new_item(),
            Tag::CodeBlock(_) => {
                self.end_line();
                self.block += "```\n";
            }
            Tag::Strong => self.block += "**",
            Tag::Emphasis => self.block.push('*'),
            Tag::Link { dest_url, .. } => self.link(dest_url),
            Tag::TableHead => (self.columns.0, self.is_in_head) = (Vec::new(), true),
            Tag::TableRow => {
                self.new_paragraph();
                self.columns.1 = 0;
            }
            Tag::TableCell if self.is_in_head => self.start = self.block.len(),
            Tag::TableCell => {
                let (names, next) = &mut self.columns;
                if let Some(name) = names.get(*next).filter(|name| !name.is_empty()) {
                    self.block += &format!("**{name}:** ");
                }
                *next += 1;
            }
            _ => {}
        }
    }

    fn end(&mut self, tag: TagEnd) {
        match tag {
            TagEnd::Heading(level) => {
                let is_first = self.book.pages.len() == 1;
                let page = self.book.pages.last_mut();
                if let Some(page) = page.filter(|page| !is_first && page.text.is_empty())
                    && level == HeadingLevel::H2
                {
                    page.procedure = Some(self.block[self.start..].replace(['`', '\\'], ""));
                }
                self.end_line();
            }
            TagEnd::List(_) => drop(self.lists.pop()),
            TagEnd::CodeBlock => self.block += "```\n",
            TagEnd::Strong => self.block += "**",
            TagEnd::Emphasis => self.block.push('*'),
            TagEnd::Link => self.block += &take(&mut self.link_end),
            TagEnd::TableHead => self.is_in_head = false,
            TagEnd::TableCell if self.is_in_head => {
                self.columns.0.push(self.block.split_off(self.start));
            }
            TagEnd::Paragraph | TagEnd::Item | TagEnd::TableCell => self.end_line(),
            _ => {}
        }
    }

    fn link(&mut self, url: &str) {
        if url.contains("://") {
            self.block.push('[');
            self.link_end = format!("]({url})");
        } else if let Some(name) = url.strip_prefix(PATH) {
            let name = name.trim_start_matches('/').split('#').next();
            self.book.others.extend(name.map(str::to_owned));
        } else if url.starts_with('/') {
            " (a page of the manual)".clone_into(&mut self.link_end);
        }
    }

    fn code(&mut self, code: &str) {
        self.block += &format!("`{code}`");
    }

    fn new_paragraph(&mut self) {
        if !self.is_after_heading() {
            self.end_block();
            self.block.push('\n');
        }
    }

    fn new_item(&mut self) {
        self.end_line();
        if self.lists.len() == 1 && !self.is_after_heading() {
            self.end_block();
        }

        self.block += &"  ".repeat(self.lists.len().saturating_sub(1));
        if let Some(Some(number)) = self.lists.last_mut() {
            self.block += &format!("{number}. ");
            *number += 1;
        } else {
            self.block += "- ";
        }
    }

    fn is_after_heading(&self) -> bool {
        self.block.starts_with("### ") && self.block.lines().count() == 1
    }

    fn end_line(&mut self) {
        if !self.block.is_empty() && !self.block.ends_with('\n') {
            self.block.push('\n');
        }
    }

    /// Adds the block to the last page, or to a new one if that is full.
    fn end_block(&mut self) {
        self.end_line();
        let block = take(&mut self.block);
        let pages = &mut self.book.pages;
        match pages.last_mut() {
            Some(page) if page.text.is_empty() || units(&page.text) + units(&block) <= PAGE => {
                page.text += &block;
            }
            _ => pages.push(Page {
                procedure: None,
                text: block,
            }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::{all, filled};
    use super::*;

    #[test]
    fn each_runbook_fits_and_keeps_each_command_of_its_page() {
        for (name, _) in all() {
            let runbook = filled(name, None).unwrap();
            let book = runbook.for_discord();
            for page in &book.pages {
                let (length, fences) = (units(&page.text), page.text.matches("```").count());
                assert!((1..=PAGE).contains(&length), "{name}: {length}");
                assert_eq!(fences % 2, 0, "{name}");
            }

            let whole: String = book.pages.iter().map(|page| &*page.text).collect();
            for piece in &runbook.pieces {
                if let Piece::Line(parts) | Piece::Span(parts) = piece {
                    assert!(whole.contains(&copied(parts)), "{name}: {parts:?}");
                }
            }
            let titles = book.pages.iter().flat_map(|page| &page.procedure);
            assert_eq!(titles.count(), runbook.procedures.len(), "{name}");
            // A menu has 25 entries, and one leads back to the first page.
            assert!(runbook.procedures.len() + book.others.len() < 25, "{name}");
        }
    }
}
