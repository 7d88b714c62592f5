//! Writes a runbook or a page of the manual as HTML.

use std::collections::BTreeSet;

use askama::Template;
use pulldown_cmark::{Event, html};

use super::commands::Command;
use super::tables::Columns;
use super::{Filled, Piece};

/// The end of a runbook with the chart's commands. A house may have hosts with the packages too.
#[derive(Template)]
#[template(path = "runbooks/replaced.html")]
struct Replaced<'a>(&'a BTreeSet<String>);

/// The links to the headings of a long page.
#[derive(Template)]
#[template(path = "runbooks/contents.html")]
struct Contents<'a>(&'a [(String, String)]);

impl Filled {
    /// Its table of contents; empty for a short page.
    pub(crate) fn contents(&self) -> String {
        Contents(&self.headings).to_string()
    }

    /// Its text.
    pub(crate) fn html(&self) -> String {
        let mut columns = Columns::default();
        let events = self.pieces.iter().map(|piece| match piece {
            Piece::Markup(event) => columns.name_cell(event.clone()),
            // Each line is an element, so that a long one is indented where it wraps.
            Piece::Line(parts) => {
                Event::InlineHtml(format!("<span>{}</span>", Command(parts)).into())
            }
            Piece::Span(parts) => {
                Event::InlineHtml(format!("<code>{}</code>", Command(parts)).into())
            }
        });

        let mut text = String::new();
        html::push_html(&mut text, events);
        if !self.replaced.is_empty() {
            text += &Replaced(&self.replaced).to_string();
        }
        text
    }
}
