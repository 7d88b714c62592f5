//! The runbooks of the alert rules. They are in the program, so that the button in a message also works without the internet.

use askama::Template;
use gjallarhorn_service::http::{Answer, Route};
use include_dir::{Dir, include_dir};
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};

use super::{answer, back_to_wall, frame};

const PATH: &str = "/runbooks";
/// A display on the wall shows alerts again after five minutes.
pub const BACK: &str = "300;url='/wall'";

static RUNBOOKS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../../rules/runbooks");

/// `/runbooks` lists them, `/runbooks/NAME` shows one.
#[must_use]
pub fn route() -> Route {
    let shown = |request: gjallarhorn_service::http::Request| {
        let name = request.head.path().strip_prefix(PATH).unwrap_or_default().trim_matches('/').to_owned();
        let refresh = back_to_wall(&request.head);
        std::future::ready(if name.is_empty() { list() } else { runbook(&name, refresh) })
    };
    Route::get(PATH, shown).and_below()
}

/// The path of a runbook on this page, if `url` leads to a copy of it.
#[must_use]
pub fn own(url: &str) -> Option<String> {
    let (_, file) = url.rsplit_once("/runbooks/")?;
    path(file.trim_end_matches(".md"))
}

/// The path of the runbook for an alert of this name.
#[must_use]
pub fn path(name: &str) -> Option<String> {
    RUNBOOKS.get_file(format!("{name}.md")).map(|_| format!("{PATH}/{name}"))
}

#[derive(Template)]
#[template(path = "pages/runbooks.html")]
struct List<'a> {
    names: Vec<&'a str>,
}

/// A runbook, as the HTML that was made of our own Markdown.
#[derive(Template)]
#[template(source = "<article>{{ self.0|safe }}</article>", ext = "html")]
struct Article(String);

fn list() -> Answer {
    let mut names: Vec<&str> = RUNBOOKS.files().filter_map(|file| file.path().file_stem()?.to_str()).collect();
    names.sort_unstable();
    answer(frame("Runbooks", PATH, None, &List { names }.to_string()))
}

fn runbook(name: &str, refresh: Option<&str>) -> Answer {
    let file = RUNBOOKS.get_file(format!("{name}.md")).and_then(|file| file.contents_utf8());
    let Some(text) = file else {
        return Answer::text(404, format!("no runbook {name}; {PATH} lists all\n"));
    };
    answer(frame(name, PATH, refresh, &Article(to_html(text, gjallarhorn_release::published)).to_string()))
}

/// A link to another document of the project becomes text, unless `published` has a URL for it.
fn to_html(markdown: &str, published: fn(&str) -> Option<String>) -> String {
    let mut unpublished = None;
    let events = Parser::new_ext(markdown, Options::ENABLE_TABLES).filter_map(|event| match event {
        Event::Start(Tag::Link { link_type, dest_url, title, id }) if !dest_url.contains("://") => {
            let file = source_path(&dest_url);
            let url = path(dest_url.trim_end_matches(".md")).or_else(|| published(&file));
            unpublished = url.is_none().then_some(file);
            Some(Event::Start(Tag::Link { link_type, dest_url: url?.into(), title, id }))
        }
        Event::End(TagEnd::Link) => {
            Some(unpublished.take().map_or(event, |file| Event::Text(format!(" ({file} in the manual)").into())))
        }
        other => Some(other),
    });
    let mut body = String::new();
    html::push_html(&mut body, events);
    body
}

/// The path in the sources of what a runbook links to.
fn source_path(link: &str) -> String {
    format!("rules/runbooks/{link}").replace("runbooks/../", "").replace("rules/../", "")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_runbook_of_this_project_is_found_wherever_its_copy_is() {
        for url in ["https://github.com/a/b/blob/main/rules/runbooks/NodeSwapOn.md", "http://pi/runbooks/NodeSwapOn"] {
            assert_eq!(own(url).as_deref(), Some("/runbooks/NodeSwapOn"));
        }
        assert_eq!(own("https://runbooks.example.org/runbooks/KubePodCrashLooping"), None);
    }

    #[test]
    fn links_lead_to_the_other_runbook_or_to_the_repository() {
        let text = "[a](NodeSwapOn.md) [b](../../docs/restore.md) [c](https://openzfs.org/a.md)";
        let links = r#"<a href="/runbooks/NodeSwapOn">a</a> b (docs/restore.md in the manual) <a href="https://openzfs.org/a.md">c</a>"#;
        assert_eq!(to_html(text, |_| None), format!("<p>{links}</p>\n"));
        let page = to_html(text, |path| Some(format!("https://git.example/{path}")));
        assert!(page.contains(r#" <a href="https://git.example/docs/restore.md">b</a> "#), "{page}");
    }
}
