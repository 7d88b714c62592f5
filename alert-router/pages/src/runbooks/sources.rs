//! Tests of what is written in the runbooks: their placeholders and their links.

use std::collections::BTreeSet;

use super::{RUNBOOKS, filled, manual};

/// Words in capitals that are typed, or printed, as they stand.
const LITERAL: &str = "A5 BUG CA CN DISCHRG DNS EDAC FAILED FALSE IMG IP MEM NTP OL PAGESIZE PLEG \
                       XXXX XXXXXX";

/// The name and the HTML of each runbook.
fn pages() -> impl Iterator<Item = (&'static str, String)> {
    RUNBOOKS.files().map(|file| {
        let name = file.path().file_stem().unwrap().to_str().unwrap();
        (name, filled(name, None).unwrap().html())
    })
}

/// Each text that stands between `start` and `end`.
fn between<'a>(html: &'a str, start: &'a str, end: &'a str) -> impl Iterator<Item = &'a str> {
    let rests = html.split(start).skip(1);
    rests.map(move |rest| rest.split(end).next().unwrap())
}

/// The words of a command that look like placeholders, such as `POOL` or `sdX`, and have no mark.
fn unmarked(line: &str) -> Vec<&str> {
    let command = line.split(" # ").next().unwrap();
    let outside = command.split("<mark>");
    let outside = outside.map(|part| part.rsplit("</mark>").next().unwrap());
    // Options and variables of the shell stay whole, and do not begin with a capital.
    let words = outside.flat_map(|part| {
        part.split(|letter: char| !letter.is_ascii_alphanumeric() && !"_$".contains(letter))
            .filter(move |word| !part.contains(&format!(" -{word}")))
    });
    let is_suspect = |word: &&str| {
        let letters = word.trim_end_matches(|letter: char| letter.is_ascii_digit());
        let is_capitals =
            letters.len() > 1 && letters.bytes().all(|byte| byte.is_ascii_uppercase());
        let is_device = letters.len() > 2 && letters.ends_with('X') && !letters.contains('_');
        (is_capitals || is_device) && !LITERAL.split(' ').any(|literal| literal == *word)
    };
    words.filter(is_suspect).collect()
}

#[test]
fn each_placeholder_is_marked() {
    let mut missing = BTreeSet::new();
    for (name, html) in pages() {
        // A single word in a sentence is no command.
        let commands = between(&html, "<code", "</code>").filter(|code| code.contains([' ', '/']));
        for word in commands.flat_map(str::lines).flat_map(unmarked) {
            missing.insert(format!("{name}: {word}"));
        }
    }
    assert!(
        missing.is_empty(),
        "add these to the line <!-- Placeholders: … --> of their page: {missing:#?}"
    );
}

#[test]
fn each_link_leads_to_a_page_and_heading_that_the_router_has() {
    let mut waiting = Vec::from_iter(pages());
    let (mut seen, mut dead) = (BTreeSet::new(), Vec::new());
    while let Some((name, html)) = waiting.pop() {
        for link in between(&html, " href=\"/", "\"") {
            if !seen.insert(link.to_owned()) {
                continue;
            }
            let (path, anchor) = link.split_once('#').unwrap_or((link, ""));
            let page = match path.split_once('/').unwrap() {
                ("runbooks", name) => filled(name, None).map(|runbook| runbook.html()),
                (_, picture) if picture.starts_with("docs/images/") => continue,
                (_, file) => manual::html(file),
            };
            let heading = format!(" id=\"{anchor}\"");
            match page.filter(|page| anchor.is_empty() || page.contains(&heading)) {
                Some(page) => waiting.push((name, page)),
                None => dead.push(format!("{link}, reached from {name}")),
            }
        }
    }
    assert!(dead.is_empty(), "{dead:#?}");
    assert!(seen.contains("manual/docs/etcd.md#when-an-alert-fires"));
}
