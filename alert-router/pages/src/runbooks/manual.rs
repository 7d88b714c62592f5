//! The manual, below `/manual`. Runbooks link to its pages, and a bad day may have no internet.

use gjallarhorn_service::http::{Answer, Route};
use include_dir::{Dir, include_dir};

use super::Filled;
use super::links::resolved;
use super::search::Question;
use crate::frame::frame;
use crate::frame::notice::Notice;
use crate::{answer, answer_with_form};

/// The path of a file in the sources follows.
const PATH: &str = "/manual";
/// The table of contents.
const CONTENTS: &str = "docs/SUMMARY.md";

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

/// The route of the table of contents, the pages and their pictures.
#[must_use]
pub(crate) fn route() -> Route {
    Route::get(PATH, |request| {
        let file = request.head.path().strip_prefix(PATH).unwrap_or_default();
        std::future::ready(match file.trim_start_matches('/') {
            "" => contents(&Question::of(&request.head)),
            file => show(file),
        })
    })
    .and_below()
}

/// The search, and without a question the table of contents.
fn contents(question: &Question) -> Answer {
    let mut body = format!("<h1>The manual</h1>{}", question.form(PATH, pages()));
    if question.is_empty() {
        let summary = text(CONTENTS).unwrap_or_default();
        let mut markdown = String::new();
        // The runbooks have a list of their own, and the router does not have every page.
        for line in summary
            .lines()
            .skip(1)
            .take_while(|line| !line.contains("[Runbooks]"))
        {
            let link = line
                .split_once("](")
                .map(|(_, link)| link.trim_end_matches(')'));
            match link {
                Some("") => markdown += &line.replace("]()", "").replace('[', ""),
                Some(link) if path(&resolved(CONTENTS, link)).is_none() => {
                    match line.strip_prefix("- [") {
                        Some(rest) => {
                            markdown += &format!("- {}", rest.split(']').next().unwrap_or_default())
                        }
                        None => continue,
                    }
                }
                _ if line.starts_with('#') => markdown += &format!("#{line}"),
                _ => markdown += line,
            }
            markdown.push('\n');
        }
        let html = filled(CONTENTS, &markdown).html();
        body += &format!(r#"<article>{html}<p><a href="/runbooks">Runbooks</a></p></article>"#);
    }
    answer_with_form(200, "The manual", PATH, &body)
}

fn show(file: &str) -> Answer {
    if file.starts_with("docs/images/")
        && let Some(picture) = content(file)
    {
        return Answer::of(200, "image/png", picture);
    }
    let Some(html) = html(file) else {
        return Notice::not_found("The manual has no such page", (PATH, "The manual"));
    };
    let title = text(file).and_then(|text| text.lines().next()?.strip_prefix("# "));
    let title = title.filter(|_| is_markdown(file)).unwrap_or(file);
    let body =
        format!(r#"<article><p><a href="{PATH}">‹ Contents and search</a></p>{html}</article>"#);
    answer(frame(title, PATH, false, &body))
}

/// A file as HTML, if the router has it.
pub(super) fn html(file: &str) -> Option<String> {
    let text = text(file)?;
    let page = match is_markdown(file) {
        true => filled(file, text),
        false => filled(file, &format!("# {file}\n\n````\n{text}````\n")),
    };
    Some(
        page.html()
            .replacen("</h1>", &format!("</h1>{}", page.contents()), 1),
    )
}

fn is_markdown(file: &str) -> bool {
    file.rsplit_once('.')
        .is_some_and(|(_, ending)| ending == "md")
}

fn filled(file: &str, markdown: &str) -> Filled {
    let mut page = Filled {
        is_manual: true,
        ..Filled::default()
    };
    page.add(file, markdown, None, gjallarhorn_release::published);
    page
}

/// The path and the Markdown of each page of the manual, and of each runbook.
pub(super) fn pages() -> impl Iterator<Item = (String, &'static str)> {
    let files = DOCS.dirs().flat_map(Dir::files).chain(DOCS.files());
    let files = files.map(|file| format!("docs/{}", file.path().display()));
    let files = files.chain(OTHERS.map(|(file, _)| file.to_owned()));
    let files = files.filter(|file| is_markdown(file) && file != CONTENTS);
    let pages = files.filter_map(|file| Some((path(&file)?, text(&file)?)));
    pages.chain(super::pages())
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
