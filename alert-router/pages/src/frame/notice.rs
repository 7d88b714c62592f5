//! The content of a page that says one thing, or asks one question.

use askama::Template;

/// A heading, and what follows it. All of it is plain text.
#[derive(Default, Template)]
#[template(path = "pages/notice.html")]
pub(super) struct Notice<'a> {
    pub(super) heading: &'a str,
    pub(super) text: &'a str,
    pub(super) warning: Option<String>,
    /// The path and the label of a link.
    pub(super) link: Option<(&'a str, &'a str)>,
    /// The label of a button, which posts to the page's own path.
    pub(super) button: Option<&'a str>,
    /// The hidden field of the button. A signed link needs none.
    pub(super) ticket: Option<String>,
}

impl<'a> Notice<'a> {
    pub(super) fn new(heading: &'a str, text: &'a str) -> Self {
        Notice {
            heading,
            text,
            ..Notice::default()
        }
    }
}
