//! The content of a page that says one thing, or asks one question.

use askama::Template;
use gjallarhorn_service::http::Answer;

/// A heading, and what follows it. All of it is plain text.
#[derive(Default, Template)]
#[template(path = "frame/notice.html")]
pub(crate) struct Notice<'a> {
    pub(crate) heading: &'a str,
    pub(crate) text: &'a str,
    pub(crate) warning: Option<String>,
    /// The path and the label of a link.
    pub(crate) link: Option<(&'a str, &'a str)>,
    /// The label of a button, which posts to the page's own path.
    pub(crate) button: Option<&'a str>,
    /// The hidden field of the button. A signed link needs none.
    pub(crate) ticket: Option<String>,
}

impl<'a> Notice<'a> {
    pub(crate) fn new(heading: &'a str, text: &'a str) -> Self {
        Notice {
            heading,
            text,
            ..Notice::default()
        }
    }

    /// The answer for a path that leads nowhere. `link` has a path and its label.
    pub(crate) fn not_found(heading: &'a str, link: (&'a str, &'a str)) -> Answer {
        let notice = Notice {
            link: Some(link),
            ..Notice::new(heading, "")
        };
        crate::answer_with_form(404, "Not found", "", &notice.to_string())
    }
}
