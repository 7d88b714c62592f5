//! Gives each cell of a table the name of its column. A phone shows the cells of a row below each
//! other, each after that name.

use askama::filters::{Html, escape};
use pulldown_cmark::{Event, Tag, TagEnd};

/// The columns of the table that is being read.
#[derive(Default)]
pub(super) struct Columns {
    names: Vec<String>,
    is_head: bool,
    /// The index of the next cell of the row.
    next: usize,
}

impl Columns {
    /// The same event, or for the start of a cell its tag with the attribute `data-name`.
    pub(super) fn name_cell<'a>(&mut self, event: Event<'a>) -> Event<'a> {
        match &event {
            Event::Start(Tag::TableHead) => (self.names, self.is_head) = (Vec::new(), true),
            Event::End(TagEnd::TableHead) => self.is_head = false,
            Event::Start(Tag::TableRow) => self.next = 0,
            Event::Start(Tag::TableCell) if self.is_head => self.names.push(String::new()),
            Event::Text(text) | Event::Code(text) if self.is_head => {
                if let Some(name) = self.names.last_mut() {
                    name.push_str(text);
                }
            }
            Event::Start(Tag::TableCell) => {
                self.next += 1;
                if let Some(name) = self
                    .names
                    .get(self.next - 1)
                    .filter(|name| !name.is_empty())
                {
                    let Ok(name) = escape(name, Html);
                    return Event::InlineHtml(format!(r#"<td data-name="{name}">"#).into());
                }
            }
            _ => {}
        }
        event
    }
}
