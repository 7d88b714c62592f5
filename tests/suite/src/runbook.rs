//! The one reader of the code in a page, so that a test can run what a person is told to run.

use anyhow::{Context as _, Result};
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

/// How code stands in a page.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Form {
    /// Inside a sentence.
    Span,
    /// A block without a language.
    Indented,
    /// A block with this language, which may be empty.
    Fenced(String),
}

/// A block or a span of code.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Code {
    /// The headings above it as they are written, the highest first.
    pub headings: Vec<String>,
    /// The line where it begins, from 1.
    pub line: usize,
    /// How it is written.
    pub form: Form,
    /// Its text without the indentation of the block.
    pub text: String,
}

/// All code of a page, in its order.
#[must_use]
pub fn code(page: &str) -> Vec<Code> {
    let mut found = Vec::new();
    let mut headings: Vec<String> = Vec::new();
    let mut form = Form::Span;
    let mut block = String::new();
    for (event, range) in Parser::new(page).into_offset_iter() {
        let (form, text) = match event {
            Event::Start(Tag::Heading { level, .. }) => {
                // A heading ends the sections of its own level, and the deeper ones.
                headings.retain(|above| above.find(' ') < Some(level as usize));
                headings.push(page[range].trim_end().to_owned());
                continue;
            }
            Event::Start(Tag::CodeBlock(kind)) => {
                block.clear();
                form = match kind {
                    CodeBlockKind::Indented => Form::Indented,
                    CodeBlockKind::Fenced(language) => Form::Fenced(language.into_string()),
                };
                continue;
            }
            Event::Text(part) => {
                block.push_str(&part);
                continue;
            }
            Event::End(TagEnd::CodeBlock) => (form.clone(), block.clone()),
            Event::Code(span) => (Form::Span, span.into_string()),
            _ => continue,
        };
        found.push(Code {
            headings: headings.clone(),
            line: 1 + page[..range.start].matches('\n').count(),
            form,
            text,
        });
    }
    found
}

fn all_blocks(page: &str) -> impl Iterator<Item = Code> {
    let all = code(page).into_iter();
    all.filter(|code| code.form != Form::Span)
}

/// The blocks below a heading, such as `## ZFS snapshots`, with those of its subsections.
#[must_use]
pub fn blocks(page: &str, heading: &str) -> Vec<String> {
    let below = all_blocks(page).filter(|code| code.headings.iter().any(|above| above == heading));
    below.map(|code| code.text).collect()
}

/// The first block that has these words.
///
/// # Errors
/// When the page has none.
pub fn block_with(page: &str, words: &str) -> Result<String> {
    let mut texts = all_blocks(page).map(|code| code.text);
    texts
        .find(|text| text.contains(words))
        .with_context(|| format!("no block has `{words}`"))
}

/// The first block of one form that is directly below a heading.
fn directly_below(page: &str, heading: &str, form: &Form) -> Option<String> {
    let is_below = |code: &Code| code.headings.last().is_some_and(|last| last == heading);
    let mut all = all_blocks(page);
    all.find(|code| is_below(code) && code.form == *form)
        .map(|code| code.text)
}

/// The same text as a part of the page.
fn within<'a>(page: &'a str, text: &str) -> Option<&'a str> {
    page.find(text).map(|at| &page[at..at + text.len()])
}

/// The commands below a heading (`### WORD`): the first block that is marked as shell.
#[must_use]
pub fn commands<'a>(page: &'a str, word: &str) -> Option<&'a str> {
    let shell = Form::Fenced("sh".to_owned());
    within(page, &directly_below(page, &format!("### {word}"), &shell)?)
}

/// The words of all headings that have commands.
#[must_use]
pub fn words(page: &str) -> Vec<&str> {
    let headings = page.lines().filter_map(|line| line.strip_prefix("### "));
    headings
        .filter(|word| commands(page, word).is_some())
        .collect()
}

/// The commands below a heading, such as `## ZFS snapshots`: the first indented block.
#[must_use]
pub fn section<'a>(page: &'a str, heading: &str) -> Option<Vec<&'a str>> {
    let block = directly_below(page, heading, &Form::Indented)?;
    block.lines().map(|line| within(page, line)).collect()
}

/// The first block of YAML that begins with this text.
///
/// # Errors
/// When the page has none.
pub fn yaml_block<'a>(page: &'a str, beginning: &str) -> Result<&'a str> {
    let yaml = Form::Fenced("yaml".to_owned());
    let mut all = all_blocks(page);
    all.find(|code| code.form == yaml && code.text.starts_with(beginning))
        .and_then(|code| within(page, &code.text))
        .with_context(|| format!("no YAML begins with {beginning}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "# A\n\n### one\n\nText.\n\n```sh\nfirst\nsecond\n```\n\n### one_more\n\n```sh\nthird\n```\n\n### none\n\nText.\n";

    #[test]
    fn a_block_is_found_by_its_whole_heading() {
        assert_eq!(commands(PAGE, "one"), Some("first\nsecond\n"));
        assert_eq!(commands(PAGE, "one_more"), Some("third\n"));
        assert_eq!(
            (commands(PAGE, "none"), commands(PAGE, "two")),
            (None, None)
        );
    }

    #[test]
    fn an_indented_block_is_found_in_its_own_section() {
        const PAGE: &str = "# A\n\n## one\n\nText.\n\n    first\n    second\n\nText.\n\n    third\n\n## none\n\n## two\n\n    fourth\n";
        assert_eq!(section(PAGE, "## one"), Some(vec!["first", "second"]));
        assert_eq!(
            (section(PAGE, "## none"), section(PAGE, "## three")),
            (None, None)
        );
    }

    #[test]
    fn the_blocks_of_a_list_and_of_subsections_belong_to_their_section() {
        const PAGE: &str = "## one\n\n1. Run `a b`:\n\n       first\n\n### more\n\n```sh\n# no heading\n```\n\n## two\n\n    third\n";
        assert_eq!(blocks(PAGE, "## one"), ["first\n", "# no heading\n"]);
        assert_eq!(block_with(PAGE, "ir").unwrap(), "first\n");
        assert_eq!(code(PAGE)[0].text, "a b");
    }

    #[test]
    fn headings_without_commands_are_left_out() {
        assert_eq!(words(PAGE), ["one", "one_more"]);
    }
}
