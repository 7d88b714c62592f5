//! The manual, below `/manual`. Runbooks link to its pages, and a bad day may have no internet.

use gjallarhorn_daemon::access::redirect;
use gjallarhorn_service::http::{Answer, Route};
use include_dir::{Dir, include_dir};

use super::Filled;
use crate::answer;
use crate::frame::frame;
use crate::frame::notice::Notice;

/// The path of a file in the sources follows.
const PATH: &str = "/manual";
const FRONT: &str = "/manual/docs/README.md";

static DOCS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../../docs");
/// The files outside `docs` that a runbook names.
const OTHERS: [(&str, &str); 2] = [
    (
        "deploy/cluster/README.md",
        include_str!("../../../../deploy/cluster/README.md"),
    ),
    (
        "deploy/kubernetes/backup-rbac.yaml",
        include_str!("../../../../deploy/kubernetes/backup-rbac.yaml"),
    ),
];

/// The route of the pages and their pictures.
#[must_use]
pub(crate) fn route() -> Route {
    Route::get(PATH, |request| {
        let file = request.head.path().strip_prefix(PATH).unwrap_or_default();
        std::future::ready(show(file.trim_start_matches('/')))
    })
    .and_below()
}

fn show(file: &str) -> Answer {
    if file.is_empty() {
        return redirect(FRONT);
    }
    if file.starts_with("docs/images/")
        && let Some(picture) = content(file)
    {
        return Answer::of(200, "image/png", picture);
    }
    let Some(html) = html(file) else {
        return Notice::not_found("The manual has no such page", (PATH, "The manual"));
    };
    let body = format!("<article>{html}</article>");
    answer(frame(file, PATH, None, &body))
}

/// A file as HTML, if the router has it.
pub(super) fn html(file: &str) -> Option<String> {
    let text = text(file)?;
    let markdown = match file.rsplit_once('.') {
        Some((_, "md")) => text,
        _ => &format!("# {file}\n\n````\n{text}````\n"),
    };
    let mut page = Filled {
        is_manual: true,
        ..Filled::default()
    };
    page.add(file, markdown, None, gjallarhorn_release::published);
    Some(page.html)
}

/// Where the router shows a file of the sources, if it has it.
pub(super) fn path(file: &str) -> Option<String> {
    content(file).map(|_| format!("{PATH}/{file}"))
}

/// The text of a file, by its path in the sources.
pub(super) fn text(file: &str) -> Option<&'static str> {
    str::from_utf8(content(file)?).ok()
}

fn content(file: &str) -> Option<&'static [u8]> {
    if let Some(inside) = file.strip_prefix("docs/") {
        return Some(DOCS.get_file(inside)?.contents());
    }
    let (_, text) = OTHERS.iter().find(|(path, _)| *path == file)?;
    Some(text.as_bytes())
}
