//! The commands of a runbook, so that a test can run what a person is told to run.

use anyhow::{Context as _, Result};

/// The commands below a heading (`### WORD`): the first block that is marked as shell.
#[must_use]
pub fn commands<'a>(page: &'a str, word: &str) -> Option<&'a str> {
    let section = page
        .split("\n### ")
        .find_map(|section| section.strip_prefix(word)?.strip_prefix('\n'))?;
    let (_, block) = section.split_once("```sh\n")?;
    block.split_once("```").map(|(commands, _)| commands)
}

/// The words of all headings that have commands.
#[must_use]
pub fn words(page: &str) -> Vec<&str> {
    let headings = page
        .split("\n### ")
        .skip(1)
        .filter_map(|section| section.lines().next());
    headings
        .filter(|word| commands(page, word).is_some())
        .collect()
}

/// The commands below a heading, such as `## ZFS snapshots`: the first indented block.
#[must_use]
pub fn section<'a>(page: &'a str, heading: &str) -> Option<Vec<&'a str>> {
    let (_, section) = page.split_once(&format!("\n{heading}\n"))?;
    let lines = section.lines().take_while(|line| !line.starts_with('#'));
    let block = lines
        .skip_while(|line| !line.starts_with("    "))
        .map_while(|line| line.strip_prefix("    "));
    Some(block.collect()).filter(|block: &Vec<_>| !block.is_empty())
}

/// The first block of YAML that begins with this text.
///
/// # Errors
/// When the page has none.
pub fn yaml_block<'a>(page: &'a str, beginning: &str) -> Result<&'a str> {
    let block = page
        .split("```yaml\n")
        .skip(1)
        .find(|block| block.starts_with(beginning));
    block
        .and_then(|block| block.split("```").next())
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
    fn headings_without_commands_are_left_out() {
        assert_eq!(words(PAGE), ["one", "one_more"]);
    }
}
