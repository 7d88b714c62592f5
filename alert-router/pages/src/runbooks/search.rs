//! Finds the sections of the manual and the runbooks that have some words.

use std::cmp::Reverse;

use askama::Template;
use gjallarhorn_daemon::text::spaced;
use gjallarhorn_service::http::Head;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use super::links::anchor;

/// The longest question, in characters, and the most words of it that count.
const MAX_QUESTION: usize = 200;
const MAX_WORDS: usize = 8;
/// The most characters of the sentence that is shown of a section.
const MAX_EXCERPT: usize = 200;

const SMALL_WORDS: [&str; 9] = ["a", "an", "how", "i", "is", "my", "of", "the", "to"];
/// What people type, and what the manual calls it.
const OTHER_WORDS: [(&str, &str); 6] = [
    ("email", "mail"),
    ("e-mail", "mail"),
    ("power outage", "power cut"),
    ("power failure", "power cut"),
    ("blackout", "power cut"),
    ("drive", "disk"),
];
/// Has the table of common troubles.
const TROUBLES: &str = include_str!("../../../../docs/answer.md");

/// What a person has typed into the search field.
pub(super) struct Question {
    text: String,
    words: Vec<String>,
}

/// A section with all words.
struct Hit {
    path: String,
    /// The title of its page, and its own heading.
    title: String,
    excerpt: String,
    rank: usize,
}

/// The search field, and below it what was found.
#[derive(Template)]
#[template(path = "runbooks/search.html")]
struct Form<'a> {
    /// The page that has it.
    path: &'a str,
    question: &'a Question,
    hits: Vec<Hit>,
}

/// The text from one heading to the next, without markup.
#[derive(Default)]
struct Section {
    heading: String,
    anchor: String,
    /// Its paragraphs, items and rows.
    lines: Vec<String>,
}

impl Question {
    /// The question of a request; it may have no words.
    pub(super) fn of(head: &Head) -> Question {
        Question::new(&head.query_decoded("q").unwrap_or_default())
    }

    fn new(typed: &str) -> Question {
        let text: String = typed.trim().chars().take(MAX_QUESTION).collect();
        let mut typed = format!(" {} ", text.to_lowercase());
        for (other, ours) in OTHER_WORDS {
            typed = typed.replace(&format!(" {other} "), &format!(" {ours} "));
        }
        Question {
            words: stems(&typed).into_iter().take(MAX_WORDS).collect(),
            text,
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.words.is_empty()
    }

    /// The HTML of the search field on the page at `path`, with what it finds in these pages.
    pub(super) fn form<'a>(
        &self,
        path: &str,
        pages: impl Iterator<Item = (String, &'a str)>,
    ) -> String {
        let form = Form {
            path,
            question: self,
            hits: self.search(pages.filter(|_| !self.is_empty())),
        };
        form.to_string()
    }

    /// The best section of each page that has all words, the best first. A page is its path at the
    /// router and its Markdown.
    fn search<'a>(&self, pages: impl Iterator<Item = (String, &'a str)>) -> Vec<Hit> {
        let mut hits = Vec::from_iter(pages.filter_map(|(path, text)| self.best(&path, text)));
        hits.sort_by_key(|hit| Reverse(hit.rank));
        hits
    }

    /// How many of the words a text has, at the beginning of its own: "ups" is not in "backups".
    fn count(&self, text: &str) -> usize {
        let own = stems(text);
        let has = |word: &&String| own.iter().any(|own| own.starts_with(*word));
        self.words.iter().filter(has).count()
    }

    /// Whether a text has the words one after the other.
    fn has_phrase(&self, text: &str) -> bool {
        stems(text)
            .windows(self.words.len())
            .any(|own| own == self.words)
    }

    /// Whether the manual's table of common troubles leads from these words to a runbook.
    fn is_common(&self, runbook: &str) -> bool {
        let rows = TROUBLES
            .lines()
            .filter_map(|line| line.strip_prefix('|')?.split_once('|'));
        rows.filter(|(_, alerts)| alerts.contains(&format!("[{runbook}]")))
            .any(|(trouble, _)| self.count(trouble) == self.words.len())
    }

    fn best(&self, path: &str, markdown: &str) -> Option<Hit> {
        let name = path.rsplit('/').next()?;
        let is_common = name.eq_ignore_ascii_case(&self.text) || self.is_common(name);
        let lower = markdown.to_lowercase();
        if !is_common && !self.words.iter().all(|word| lower.contains(word)) {
            return None;
        }
        let sections = sections(markdown);
        let page = &sections.first()?.heading;

        let mut hits = Vec::new();
        for (index, section) in sections.iter().enumerate() {
            let (title, path) = match index {
                0 => (page.clone(), path.to_owned()),
                _ => (
                    format!("{page}: {}", section.heading),
                    format!("{path}#{}", section.anchor),
                ),
            };
            let is_common = is_common && index == 0;
            if !is_common
                && self.count(&format!("{title} {}", section.lines.join(" "))) < self.words.len()
            {
                continue;
            }

            // A heading says what its section is about, and so does the beginning of a page.
            let best = section
                .lines
                .iter()
                .rev()
                .max_by_key(|line| self.count(line));
            let first = sections[0].lines.first().filter(|_| index == 0);
            let rank = 8 * self.count(&section.heading)
                + 4 * self.count(page)
                + 8 * usize::from(self.has_phrase(&section.heading))
                + 3 * first.map_or(0, |line| self.count(line))
                + 2 * best.map_or(0, |line| self.count(line))
                + 12 * usize::from(section.lines.iter().any(|line| self.has_phrase(line)))
                + 6 * usize::from(path.contains("/docs/"))
                + 40 * usize::from(is_common);
            hits.push(Hit {
                path,
                title,
                excerpt: best.map(|line| self.excerpt(line)).unwrap_or_default(),
                rank,
            });
        }
        hits.into_iter().rev().max_by_key(|hit| hit.rank)
    }

    /// The sentence of a line that has the most words.
    fn excerpt(&self, line: &str) -> String {
        let sentences = Vec::from_iter(line.split_inclusive(". "));
        let best = sentences
            .into_iter()
            .rev()
            .max_by_key(|one| self.count(one));
        let best = best.unwrap_or_default().trim();
        if best.len() <= MAX_EXCERPT {
            return best.to_owned();
        }
        let start = &best[..best.floor_char_boundary(MAX_EXCERPT)];
        format!(
            "{} …",
            start.rsplit_once(' ').map_or(start, |(words, _)| words)
        )
    }
}

/// The words of a text that matter, in lower case. "disks" is "disk", and `PiTooHot` three words.
fn stems(text: &str) -> Vec<String> {
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    let parts = words.flat_map(|word| {
        let is_name =
            word.chars().skip(1).any(char::is_uppercase) && word.chars().any(char::is_lowercase);
        let parts = if is_name { spaced(word) } else { String::new() };
        let parts = Vec::from_iter(parts.split(' ').map(str::to_lowercase));
        [word.to_lowercase()].into_iter().chain(parts)
    });
    let stem = |word: String| match word.strip_suffix('s') {
        Some(stem) if stem.len() > 3 => stem.to_owned(),
        _ => word,
    };
    parts
        .filter(|word| !word.is_empty() && !SMALL_WORDS.contains(&word.as_str()))
        .map(stem)
        .collect()
}

fn sections(markdown: &str) -> Vec<Section> {
    let mut sections: Vec<Section> = Vec::new();
    let mut line = String::new();
    for (event, range) in Parser::new_ext(markdown, Options::ENABLE_TABLES).into_offset_iter() {
        match (event, sections.last_mut()) {
            (Event::Start(Tag::Heading { .. }), _) => {
                line.clear();
                sections.push(Section {
                    anchor: anchor(&markdown[range]),
                    ..Section::default()
                });
            }
            (Event::Text(text) | Event::Code(text), _) => line.push_str(&text),
            (Event::SoftBreak | Event::HardBreak, _) => line.push(' '),
            (Event::End(TagEnd::TableCell), _) => line.push_str(" · "),
            (Event::End(TagEnd::Heading(_)), Some(section)) => {
                section.heading = std::mem::take(&mut line);
            }
            (
                Event::End(
                    TagEnd::Paragraph
                    | TagEnd::Item
                    | TagEnd::TableHead
                    | TagEnd::TableRow
                    | TagEnd::CodeBlock,
                ),
                Some(section),
            ) if !line.is_empty() => {
                section.lines.push(line.trim_end_matches(" · ").to_owned());
                line.clear();
            }
            _ => {}
        }
    }
    sections
}

#[cfg(test)]
mod tests {
    use super::super::manual;
    use super::*;

    #[test]
    fn the_words_of_a_task_find_its_page_first() {
        for (words, page) in [
            ("replace a disk", "zfs/disks.md"),
            ("Weekly report?", "discord.md#the-weekly-report"),
            ("turn alert off", "alert-settings.md#turn-an-alert-off"),
            ("pool degraded", "/runbooks/ZfsPoolDegraded"),
            ("quiet hours", "holds.md"),
            ("email", "docs/mail.md"),
            ("UPS", "/runbooks/MainsLost"),
            ("power outage", "/runbooks/MainsLost"),
            ("add a host", "install.md"),
            ("restore a backup", "restore.md"),
            ("ZfsPoolDegraded", "/runbooks/ZfsPoolDegraded"),
        ] {
            let hits = Question::new(words).search(manual::pages());
            let first = Vec::from_iter(hits.iter().take(3).map(|hit| &hit.path));
            assert!(
                first.iter().any(|path| path.contains(page)),
                "{words}: {first:?}"
            );
        }
        assert!(
            Question::new("disk xyzzy")
                .search(manual::pages())
                .is_empty()
        );
        assert!(Question::new(" <> ").is_empty());
    }
}
