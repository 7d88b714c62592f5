//! The runbooks of the alert rules. They are in the program, so that the button in a message also
//! works without the internet.
//!
//! `values` says which placeholder gets which value, `commands` quotes it, and `procedures` adds
//! the sections of the manual that a runbook links to. `manual` shows the other pages, and
//! `search` finds words in both. `html` writes a page, where `tables` makes a table readable on a
//! phone. `discord` writes a runbook for the command `/alert`.

mod commands;
pub(crate) mod discord;
mod html;
mod links;
pub(crate) mod manual;
mod procedures;
mod search;
#[cfg(test)]
mod sources;
mod tables;
mod values;

use std::collections::{BTreeMap, BTreeSet};

use askama::Template;
use gjallarhorn_daemon::catalogue;
use gjallarhorn_daemon::installation::COMMANDS;
use gjallarhorn_service::http::{Answer, Route};
use include_dir::{Dir, include_dir};
use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd};

use crate::frame::frame;
use crate::frame::notice::Notice;
use crate::{answer, answer_with_form};
use commands::Part;
use search::Question;
pub(super) use values::Values;

const PATH: &str = "/runbooks";
const FOLDER: &str = "rules/runbooks/";

static RUNBOOKS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../../rules/runbooks");

/// `/runbooks` lists them, `/runbooks/NAME` shows one.
#[must_use]
pub(crate) fn route() -> Route {
    let shown = |request: gjallarhorn_service::http::Request| {
        let name = request
            .head
            .path()
            .strip_prefix(PATH)
            .unwrap_or_default()
            .trim_matches('/')
            .to_owned();
        std::future::ready(if name.is_empty() {
            list(&Question::of(&request.head))
        } else {
            runbook(&name)
        })
    };
    Route::get(PATH, shown).and_below()
}

/// The path of a runbook on this page, if `url` leads to a copy of it.
#[must_use]
pub(crate) fn own(url: &str) -> Option<String> {
    let (_, file) = url.rsplit_once("/runbooks/")?;
    path(file.trim_end_matches(".md"))
}

/// The path of the runbook for an alert of this name.
#[must_use]
pub(crate) fn path(name: &str) -> Option<String> {
    RUNBOOKS
        .get_file(format!("{name}.md"))
        .map(|_| format!("{PATH}/{name}"))
}

#[derive(Template)]
#[template(path = "runbooks/list.html")]
struct List<'a> {
    /// The HTML of the search.
    search: String,
    /// The name and the first sentence of each runbook, by its topic.
    topics: BTreeMap<&'a str, BTreeMap<&'a str, String>>,
}

/// A runbook, as the HTML that was made of our own Markdown.
#[derive(Template)]
#[template(
    source = "<article><h1>{{ self.0.name }}</h1>{{ self.0.contents()|safe }}{{ self.0.html()|safe }}</article>",
    ext = "html"
)]
struct Article(Filled);

/// The topics of the list, each with the rule files whose alerts it has.
const TOPICS: [(&str, &[&str]); 8] = [
    ("Backups", &["backup", "backup-upkeep", "stores"]),
    (
        "Cluster and its quorum",
        &["datastore", "microk8s", "node", "quorum"],
    ),
    ("Hosts", &["host-health", "hosts", "ipmi"]),
    ("Kubernetes apps", &["certificates", "gitops", "kubernetes"]),
    ("Monitoring itself", &["prometheus", "watchers", "watching"]),
    (
        "Pools and disks",
        &["datasets", "disks", "smart", "zfs", "zfs-io"],
    ),
    ("Power, internet and websites", &["house"]),
    ("Raspberry Pi", &["pi"]),
];

/// The name and the Markdown of each runbook.
fn all() -> impl Iterator<Item = (&'static str, &'static str)> {
    let files = RUNBOOKS.files();
    files.filter_map(|file| Some((file.path().file_stem()?.to_str()?, file.contents_utf8()?)))
}

/// The same with the path of each.
fn pages() -> impl Iterator<Item = (String, &'static str)> {
    all().map(|(name, markdown)| (format!("{PATH}/{name}"), markdown))
}

fn list(question: &Question) -> Answer {
    let mut topics: BTreeMap<&str, BTreeMap<&str, String>> = BTreeMap::new();
    for (name, markdown) in all().filter(|_| question.is_empty()) {
        let file = catalogue::entry(name).map_or("", |alert| &alert.file);
        let topic = TOPICS.iter().find(|(_, files)| files.contains(&file));
        let topic = topics.entry(topic.map_or("Others", |(topic, _)| topic));

        let bold = markdown.split("**").nth(1).unwrap_or_default();
        let fault = bold.split_inclusive(". ").next().unwrap_or_default();
        topic.or_default().insert(name, fault.replace('`', ""));
    }

    let search = question.form(PATH, pages());
    answer_with_form(200, "Runbooks", PATH, &List { search, topics }.to_string())
}

fn runbook(name: &str) -> Answer {
    let Some(runbook) = filled(name, None) else {
        return Notice::not_found("There is no such runbook", (PATH, "All runbooks"));
    };
    answer(frame(name, PATH, false, &Article(runbook).to_string()))
}

/// The runbook of this name, if there is one.
pub(super) fn filled(name: &str, values: Option<Values<'_>>) -> Option<Filled> {
    let markdown = RUNBOOKS.get_file(format!("{name}.md"))?.contents_utf8()?;
    Some(fill(name, markdown, values, gjallarhorn_release::published))
}

/// A runbook with the values of an alert in its commands.
#[derive(Clone, Debug, Default)]
pub(super) struct Filled {
    pub(super) name: String,
    /// Its text without the title.
    pieces: Vec<Piece>,
    /// The placeholders that were filled in, with their quoted values.
    pub(super) values: BTreeMap<String, String>,
    /// The placeholders that its commands still have.
    pub(super) open: BTreeSet<String>,
    /// The commands of the packages in whose place it shows those of the chart.
    replaced: BTreeSet<String>,
    /// The procedures that it links to, in the order of the links.
    procedures: Vec<procedures::Procedure>,
    /// The words that the runbook and its procedures declare as placeholders.
    placeholders: Vec<&'static str>,
    /// The anchor and the text of each main heading below the title.
    headings: Vec<(String, String)>,
    /// It is a page of the manual, which is shown as it is written.
    is_manual: bool,
}

/// A part of a page, before it is written as HTML or for Discord.
#[derive(Clone, Debug)]
enum Piece {
    Markup(Event<'static>),
    /// A line of a block of commands, with its line break.
    Line(Vec<Part>),
    /// A command within a sentence.
    Span(Vec<Part>),
}

impl Filled {
    /// One line of a command, with the values that are known.
    fn command(&mut self, line: &str, values: Option<Values<'_>>) -> Vec<Part> {
        let fitted = values.and_then(|values| values.with_new_device(line));
        let line = fitted.as_deref().unwrap_or(line);
        let value = |text: &str, name: &str| values?.get(&self.name, text, name);
        let replaced = if self.is_manual {
            line.to_owned()
        } else {
            COMMANDS.replace(line)
        };
        // The text before a placeholder decides its value, and that text may have been replaced.
        let as_written = |name: &str| {
            value(&line[..line.find(name)? + name.len()], name).filter(|_| replaced != line)
        };
        let parts = commands::parts(&replaced, &self.placeholders, |text, name| {
            value(text, name).or_else(|| as_written(name))
        });
        if replaced != line {
            self.replaced.insert(line.trim().to_owned());
        }
        for part in &parts {
            match part {
                Part::Text(_) => {}
                Part::Open(name) => drop(self.open.insert(name.clone())),
                Part::Filled(name, value) => drop(self.values.insert(name.clone(), value.clone())),
            }
        }
        parts
    }

    /// The address of a document that the router shows itself. A procedure becomes a part of this
    /// page.
    fn own_link(&mut self, file: &str) -> Option<String> {
        let (page, anchor) = file.split_at(file.find('#').unwrap_or(file.len()));
        if let Some(name) = page.strip_prefix(FOLDER) {
            let name = name.trim_end_matches(".md");
            // This page has the alert's values, and the runbook's own page does not.
            if name == self.name && !anchor.is_empty() {
                return Some(anchor.to_owned());
            }
            return path(name).map(|path| path + anchor);
        }
        let Some(procedure) = procedures::find(file).filter(|_| !self.is_manual) else {
            return manual::path(page).map(|path| path + anchor);
        };
        if !self.procedures.contains(&procedure) {
            self.procedures.push(procedure);
        }
        Some(anchor.to_owned())
    }

    /// Adds Markdown of a page. A link to another document of the project becomes text, unless the
    /// router has that document, or `published` has a URL for it.
    fn add(
        &mut self,
        page: &str,
        markdown: &str,
        values: Option<Values<'_>>,
        published: fn(&str) -> Option<String>,
    ) {
        let whole = manual::text(page).unwrap_or_default();
        self.placeholders.extend(commands::placeholders(whole));

        let mut unpublished = None;
        let mut is_code = false;
        let mut is_title = false;
        for (event, range) in Parser::new_ext(markdown, Options::ENABLE_TABLES).into_offset_iter() {
            let event = match event {
                Event::Start(Tag::Heading {
                    level: HeadingLevel::H1,
                    ..
                })
                | Event::End(TagEnd::Heading(HeadingLevel::H1))
                    if !self.is_manual =>
                {
                    is_title = !is_title;
                    continue;
                }
                _ if is_title => continue,
                Event::Html(comment) if comment.starts_with(commands::DECLARATION) => continue,
                Event::Start(Tag::Heading { level, .. }) => self.heading(level, &markdown[range]),
                Event::Start(Tag::CodeBlock(_)) | Event::End(TagEnd::CodeBlock) => {
                    is_code = !is_code;
                    event
                }
                Event::Text(lines) if is_code => {
                    for line in lines.split_inclusive('\n') {
                        let line = self.command(line, values);
                        self.pieces.push(Piece::Line(line));
                    }
                    continue;
                }
                // A single word is no command: the text speaks about it.
                Event::Code(code) if code.contains([' ', '/']) => {
                    let span = self.command(&code, values);
                    self.pieces.push(Piece::Span(span));
                    continue;
                }
                Event::Start(Tag::Link {
                    link_type,
                    dest_url,
                    title,
                    id,
                }) if !dest_url.contains("://") => {
                    let file = links::resolved(page, &dest_url);
                    let Some(url) = self.own_link(&file).or_else(|| published(&file)) else {
                        unpublished = Some(file);
                        continue;
                    };
                    Event::Start(Tag::Link {
                        link_type,
                        dest_url: url.into(),
                        title,
                        id,
                    })
                }
                Event::End(TagEnd::Link) => unpublished.take().map_or(event, |file| {
                    Event::Text(format!(" ({file} in the sources)").into())
                }),
                other => other,
            };
            self.pieces.push(Piece::Markup(event.into_static()));
        }
    }

    /// The start of a heading that is written so, with its anchor.
    fn heading(&mut self, level: HeadingLevel, written: &str) -> Event<'static> {
        let anchor = links::anchor(written);
        if level == HeadingLevel::H2 {
            let text = written.trim_start_matches('#').trim().replace('`', "");
            self.headings.push((anchor.clone(), text));
        }
        Event::Start(Tag::Heading {
            level,
            id: Some(anchor.into()),
            classes: Vec::new(),
            attrs: Vec::new(),
        })
    }
}

/// The runbook, and below it each procedure that it leads to.
fn fill(
    name: &str,
    markdown: &'static str,
    values: Option<Values<'_>>,
    published: fn(&str) -> Option<String>,
) -> Filled {
    let mut filled = Filled {
        name: name.to_owned(),
        placeholders: commands::placeholders(markdown).collect(),
        ..Filled::default()
    };
    let page = format!("{FOLDER}{name}.md");
    filled.add(&page, markdown, values, published);
    // A procedure can add further ones to the list.
    let mut next = 0;
    while let Some(procedure) = filled.procedures.get(next).cloned() {
        filled.pieces.push(Piece::Markup(Event::Rule));
        filled.add(&procedure.page, procedure.markdown, values, published);
        next += 1;
    }
    filled
}

#[cfg(test)]
mod tests {
    use gjallarhorn_engine::Labels;
    use gjallarhorn_rules::shown::Placeholder;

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
        let mut findings = Vec::new();
        for (name, entry) in &gjallarhorn_daemon::catalogue::catalogue().unwrap().alerts {
            let labels = entry.placeholders.values().map(|value| match value {
                Placeholder::Label(label) => label.as_str(),
                _ => "instance",
            });
            let ones = labels.chain(["namespace", "address", "guid"]);
            let mut labels = Labels::from_iter(ones.map(|label| (label.into(), "1".into())));

            for (text, value) in &entry.placeholders {
                let (kind, data) = match value {
                    Placeholder::DatasetOfData => ("dataset", "1"),
                    _ => ("claim", "1/1"),
                };
                labels.insert("type".into(), kind.into());
                labels.insert("data".into(), data.into());
                let values = Values {
                    labels: &labels,
                    annotations: &labels,
                };
                let page = filled(name, Some(values)).unwrap().html();

                // The end of a placeholder says whether it was filled in.
                let page = page.replace("<mark>", "").replace(r#"<var title=""#, "");
                let ends = |end: &str| {
                    let befores = page.match_indices(end).map(|(at, _)| &page[..at]);
                    let written = befores.map(|before| before.rsplit('\n').next().unwrap());
                    let written = written.map(|line| line.replace(r#"">1</var>"#, ""));
                    let is_word = |rest: &str| !rest.ends_with(char::is_alphanumeric);
                    written
                        .filter(|line| line.strip_suffix(text.as_str()).is_some_and(is_word))
                        .count()
                };
                let (done, open) = (ends(r#"">1</var>"#), ends("</mark>"));
                if done == 0 || open > 0 {
                    findings.push(format!("{text} in {name}: {done} filled in, {open} not"));
                }
            }
        }
        assert!(
            findings.is_empty(),
            "a placeholder must be in a command, and outside quotes: {findings:#?}"
        );
    }

    #[test]
    fn each_procedure_of_a_runbook_is_on_its_page_without_the_internet() {
        for file in RUNBOOKS.files() {
            let name = file.path().file_stem().unwrap().to_str().unwrap();
            let page = fill(name, file.contents_utf8().unwrap(), None, |_| None).html();
            assert!(!page.contains(" in the sources)"), "{name}: {page}");
            for link in page.split(r##"href="#"##).skip(1) {
                let anchor = link.split('"').next().unwrap();
                let headings = page.matches(&format!(r#" id="{anchor}">"#)).count();
                assert_eq!(headings, 1, "#{anchor} in {name}");
            }
        }
    }

    #[test]
    fn a_procedure_has_the_values_of_the_alert() {
        let labels = [("pool".into(), "usb".into())].into();
        let values = Values {
            labels: &labels,
            annotations: &[].into(),
        };
        let page = filled("ZfsPoolMissing", Some(values)).unwrap().html();
        let (runbook, procedure) = page.split_once(r#"<h2 id="import-a-pool">"#).unwrap();
        assert!(runbook.contains(r##"href="#import-a-pool""##), "{page}");
        assert!(procedure.contains(r#"<var title="POOL">usb<"#), "{page}");
    }

    #[test]
    fn a_node_is_filled_in_by_its_name_and_never_by_its_address() {
        for (instance, file) in [
            ("pi-2:19137", r#"labels-<var title="NODE">pi-2<"#),
            ("10.0.0.2:19137", "labels-<mark>NODE<"),
        ] {
            let labels = [("instance".into(), instance.into())].into();
            let values = Values {
                labels: &labels,
                annotations: &[].into(),
            };
            let page = filled("StoreGap", Some(values)).unwrap().html();
            assert!(page.contains(file), "{page}");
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
        let mut labels: Labels = labels
            .map(|(name, value)| (name.into(), value.into()))
            .into();
        let html = |name, labels: &_, annotations: &[(&str, &str)]| {
            let pairs = annotations.iter();
            let annotations = &pairs
                .map(|&(name, text)| (name.into(), text.into()))
                .collect();
            filled(
                name,
                Some(Values {
                    labels,
                    annotations,
                }),
            )
            .unwrap()
            .html()
        };
        let page = html("ZfsPoolDegraded", &labels, &[("guid", "")]);
        assert!(
            page.contains(
                "zpool replace <var title=\"POOL\">&#39;my tank&#39;</var> <mark>OLD</mark> /dev"
            ),
            "{page}"
        );
        assert!(
            !html("BackupPaused", &labels, &[]).contains("<var")
                && !html("UpgradeUnfinished", &labels, &[]).contains("<var")
        );

        labels.insert("pool".into(), "tank".into());
        let page = html(
            "ZfsPoolDegraded",
            &labels,
            &[("guid", "91"), ("new_device", "/dev/disk/by-id/NEW")],
        );
        for part in [
            "<var title=\"OLD\">91</var> /dev/disk/by-id/<mark>NEW",
            "<var title=\"DISK\">91<",
            "by-id/<mark>DISK<",
        ] {
            assert!(page.contains(part), "{part} in {page}");
        }
        let part = [("guid", "91"), ("new_device", "/dev/disk/by-id/NEW-part3")];
        let page = html("ZfsPoolDegraded", &labels, &part);
        assert!(
            page.contains("91</var> /dev/disk/by-id/<mark>NEW</mark>-part3"),
            "{page}"
        );
        let hostile = [("guid", "91; reboot"), ("new_device", "/dev/a; reboot")];
        let page = html("ZfsPoolDegraded", &labels, &hostile);
        assert!(!page.contains("; reboot"), "{page}");
    }

    #[test]
    fn links_lead_to_the_other_runbook_or_to_the_repository() {
        let text = "[a](NodeSwapOn.md) [b](../../DESIGN.md) [c](https://openzfs.org/a.md)";
        let links = r#"<a href="/runbooks/NodeSwapOn">a</a> b (DESIGN.md in the sources) <a href="https://openzfs.org/a.md">c</a>"#;
        assert_eq!(
            fill("", text, None, |_| None).html(),
            format!("<p>{links}</p>\n")
        );
        let page = fill("", text, None, |path| {
            Some(format!("https://git.example/{path}"))
        })
        .html();
        assert!(
            page.contains(r#" <a href="https://git.example/DESIGN.md">b</a> "#),
            "{page}"
        );
    }
}
