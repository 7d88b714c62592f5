//! Lists the metrics of all roles as text, Markdown or JSON. Everything comes from the family
//! tables.

mod json;
mod markdown;
mod text;

use clap::ValueEnum;
use gjallarhorn_metrics::{Allowed, Definition};

/// The format of the list.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(crate) enum Format {
    /// One metric per line, for a terminal and for grep.
    #[default]
    Text,
    /// The page `docs/metrics.md`.
    Markdown,
    /// JSON, for programs.
    Json,
}

/// The metrics of one role, or those about the program itself.
#[derive(Clone, Copy)]
pub(crate) struct Chapter {
    /// The role's name.
    pub(crate) name: &'static str,
    /// One sentence.
    pub(crate) about: &'static str,
    /// Its families.
    pub(crate) table: &'static [&'static Definition],
}

/// Writes the chapters in a format.
pub(crate) fn write(chapters: &[Chapter], format: Format) -> String {
    match format {
        Format::Text => text::write(chapters),
        Format::Markdown => markdown::write(chapters),
        Format::Json => json::write(chapters),
    }
}

/// The possible values of a label; `None` if it can have any value.
fn values(allowed: Allowed) -> Option<&'static [&'static str]> {
    match allowed {
        Allowed::Any => None,
        Allowed::OneOf(words) => Some(words),
    }
}
