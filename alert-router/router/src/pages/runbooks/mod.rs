//! The runbooks of the alert rules. They are in the program, so that the button in a message also
//! works without the internet.

mod commands;
mod values;

use std::collections::{BTreeMap, BTreeSet};

use askama::Template;
use gjallarhorn_service::http::{Answer, Route};
use include_dir::{Dir, include_dir};
use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd, html};

use super::{answer, back_to_wall, frame};
use crate::installation::COMMANDS;
use commands::{Command, Part};
pub(super) use values::Values;

const PATH: &str = "/runbooks";
/// A display on the wall shows alerts again after five minutes.
pub const BACK: &str = "300;url='/wall'";

static RUNBOOKS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../../rules/runbooks");

/// `/runbooks` lists them, `/runbooks/NAME` shows one.
#[must_use]
pub fn route() -> Route {
    let shown = |request: gjallarhorn_service::http::Request| {
        let name = request
            .head
            .path()
            .strip_prefix(PATH)
            .unwrap_or_default()
            .trim_matches('/')
            .to_owned();
        let refresh = back_to_wall(&request.head);
        std::future::ready(if name.is_empty() {
            list()
        } else {
            runbook(&name, refresh)
        })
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
    RUNBOOKS
        .get_file(format!("{name}.md"))
        .map(|_| format!("{PATH}/{name}"))
}

#[derive(Template)]
#[template(path = "pages/runbooks/list.html")]
struct List<'a> {
    names: Vec<&'a str>,
}

/// A runbook, as the HTML that was made of our own Markdown.
#[derive(Template)]
#[template(
    source = "<article><h1>{{ self.0.name }}</h1>{{ self.0.html|safe }}</article>",
    ext = "html"
)]
struct Article(Filled);

fn list() -> Answer {
    let mut names: Vec<&str> = RUNBOOKS
        .files()
        .filter_map(|file| file.path().file_stem()?.to_str())
        .collect();
    names.sort_unstable();
    answer(frame("Runbooks", PATH, None, &List { names }.to_string()))
}

fn runbook(name: &str, refresh: Option<&str>) -> Answer {
    let Some(runbook) = filled(name, None) else {
        return Answer::text(404, format!("no runbook {name}; {PATH} lists all\n"));
    };
    answer(frame(name, PATH, refresh, &Article(runbook).to_string()))
}

/// A runbook with the values of an alert in its commands.
#[derive(Clone, Debug, Default)]
pub(super) struct Filled {
    pub(super) name: String,
    /// Its text without the title.
    pub(super) html: String,
    /// The placeholders that were filled in, with their quoted values.
    pub(super) values: BTreeMap<String, String>,
    /// Whether a command still has a placeholder.
    pub(super) has_open: bool,
    /// The commands of the packages in whose place it shows those of the chart.
    replaced: BTreeSet<String>,
}

/// The end of a runbook with the chart's commands. A house may have hosts with the packages too.
#[derive(Template)]
#[template(path = "pages/runbooks/replaced.html")]
struct Replaced<'a>(&'a BTreeSet<String>);

/// The runbook of this name, if there is one.
pub(super) fn filled(name: &str, values: Option<Values<'_>>) -> Option<Filled> {
    let markdown = RUNBOOKS.get_file(format!("{name}.md"))?.contents_utf8()?;
    Some(to_html(
        name,
        markdown,
        values,
        gjallarhorn_release::published,
    ))
}

impl Filled {
    /// One line of a command as HTML.
    fn command(&mut self, line: &str, values: Option<Values<'_>>) -> String {
        let fitted = values.and_then(|values| values.with_new_device(line));
        let line = fitted.as_deref().unwrap_or(line);
        let value = |text: &str, name: &str| values?.get(&self.name, text, name);
        let replaced = COMMANDS.replace(line);
        // The text before a placeholder decides its value, and that text may have been replaced.
        let as_written = |name: &str| {
            value(&line[..line.find(name)? + name.len()], name).filter(|_| replaced != line)
        };
        let parts = commands::parts(&replaced, |text, name| {
            value(text, name).or_else(|| as_written(name))
        });
        if replaced != line {
            self.replaced.insert(line.trim().to_owned());
        }
        for part in &parts {
            match part {
                Part::Text(_) => {}
                Part::Open(_) => self.has_open = true,
                Part::Filled(name, value) => {
                    drop(self.values.insert((*name).to_owned(), value.clone()))
                }
            }
        }
        Command(&parts).to_string()
    }
}

/// A link to another document of the project becomes text, unless `published` has a URL for it.
fn to_html(
    name: &str,
    markdown: &str,
    values: Option<Values<'_>>,
    published: fn(&str) -> Option<String>,
) -> Filled {
    let mut filled = Filled {
        name: name.to_owned(),
        ..Filled::default()
    };
    let (mut unpublished, mut is_code, mut is_title) = (None, false, false);
    let events =
        Parser::new_ext(markdown, Options::ENABLE_TABLES).filter_map(|event| match event {
            Event::Start(Tag::Heading {
                level: HeadingLevel::H1,
                ..
            })
            | Event::End(TagEnd::Heading(HeadingLevel::H1)) => {
                is_title = !is_title;
                None
            }
            _ if is_title => None,
            Event::Start(Tag::CodeBlock(_)) | Event::End(TagEnd::CodeBlock) => {
                is_code = !is_code;
                Some(event)
            }
            // Each line is an element, so that a long one is indented where it wraps.
            Event::Text(lines) if is_code => {
                let lines = lines
                    .split_inclusive('\n')
                    .map(|line| format!("<span>{}</span>", filled.command(line, values)));
                Some(Event::InlineHtml(lines.collect::<String>().into()))
            }
            // A single word is no command: the text speaks about it.
            Event::Code(code) if code.contains([' ', '/']) => Some(Event::InlineHtml(
                format!("<code>{}</code>", filled.command(&code, values)).into(),
            )),
            Event::Start(Tag::Link {
                link_type,
                dest_url,
                title,
                id,
            }) if !dest_url.contains("://") => {
                let file = source_path(&dest_url);
                let url = path(dest_url.trim_end_matches(".md")).or_else(|| published(&file));
                unpublished = url.is_none().then_some(file);
                Some(Event::Start(Tag::Link {
                    link_type,
                    dest_url: url?.into(),
                    title,
                    id,
                }))
            }
            Event::End(TagEnd::Link) => Some(unpublished.take().map_or(event, |file| {
                Event::Text(format!(" ({file} in the manual)").into())
            })),
            other => Some(other),
        });
    let mut body = String::new();
    html::push_html(&mut body, events);
    if !filled.replaced.is_empty() {
        body += &Replaced(&filled.replaced).to_string();
    }
    Filled {
        html: body,
        ..filled
    }
}

/// The path in the sources of what a runbook links to.
fn source_path(link: &str) -> String {
    format!("rules/runbooks/{link}")
        .replace("runbooks/../", "")
        .replace("rules/../", "")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_runbook_of_this_project_is_found_wherever_its_copy_is() {
        for url in [
            "https://github.com/a/b/blob/main/rules/runbooks/NodeSwapOn.md",
            "http://pi/runbooks/NodeSwapOn",
        ] {
            assert_eq!(own(url).as_deref(), Some("/runbooks/NodeSwapOn"));
        }
        assert_eq!(
            own("https://runbooks.example.org/runbooks/KubePodCrashLooping"),
            None
        );
    }

    #[test]
    fn every_value_has_its_placeholder_in_its_runbook() {
        for (name, text) in values::rows().filter(|(name, _)| !name.ends_with('*')) {
            let runbook = RUNBOOKS
                .get_file(format!("{name}.md"))
                .and_then(|file| file.contents_utf8());
            assert!(
                runbook.is_some_and(|runbook| runbook.contains(text)),
                "{text} in {name}"
            );
        }
    }

    #[test]
    fn what_the_alert_does_not_say_stays_a_placeholder() {
        let labels = [
            ("pool", "my tank"),
            ("node", "pi-2"),
            ("namespace", "monitoring"),
            ("instance", "odin:19134"),
        ];
        let mut labels: gjallarhorn_engine::Labels = labels
            .map(|(name, value)| (name.into(), value.into()))
            .into();
        let html =
            |name, labels: &_, action| filled(name, Some(Values { labels, action })).unwrap().html;
        let page = html("ZfsPoolDegraded", &labels, "`zpool replace tank OLD NEW`");
        assert!(
            page.contains(
                "zpool replace <var title=\"POOL\">&#39;my tank&#39;</var> <mark>OLD</mark> /dev"
            ),
            "{page}"
        );
        assert!(
            !html("BackupPaused", &labels, "").contains("<var")
                && !html("UpgradeUnfinished", &labels, "").contains("<var")
        );

        labels.insert("pool".into(), "tank".into());
        let page = html(
            "ZfsPoolDegraded",
            &labels,
            "`zpool replace tank 91 /dev/disk/by-id/NEW`, or `zpool online tank 91`.",
        );
        for part in [
            "<var title=\"OLD\">91</var> /dev/disk/by-id/<mark>NEW",
            "<var title=\"DISK\">91<",
            "by-id/<mark>DISK<",
        ] {
            assert!(page.contains(part), "{part} in {page}");
        }
        let action = "`zpool replace boot 90 /dev/disk/by-id/NEW-part2` and `zpool replace tank 91 /dev/disk/by-id/NEW-part3`";
        let page = html("ZfsPoolDegraded", &labels, action);
        assert!(
            page.contains("91</var> /dev/disk/by-id/<mark>NEW</mark>-part3"),
            "{page}"
        );
        for action in [
            "`zpool replace tank 91 NEW` `zpool online tank 92`",
            "`zpool replace other 91 NEW`",
        ] {
            assert!(
                !html("ZfsPoolDegraded", &labels, action).contains(">91<"),
                "{action}"
            );
        }
    }

    #[test]
    fn links_lead_to_the_other_runbook_or_to_the_repository() {
        let text = "[a](NodeSwapOn.md) [b](../../docs/restore.md) [c](https://openzfs.org/a.md)";
        let links = r#"<a href="/runbooks/NodeSwapOn">a</a> b (docs/restore.md in the manual) <a href="https://openzfs.org/a.md">c</a>"#;
        assert_eq!(
            to_html("", text, None, |_| None).html,
            format!("<p>{links}</p>\n")
        );
        let page = to_html("", text, None, |path| {
            Some(format!("https://git.example/{path}"))
        })
        .html;
        assert!(
            page.contains(r#" <a href="https://git.example/docs/restore.md">b</a> "#),
            "{page}"
        );
    }
}
