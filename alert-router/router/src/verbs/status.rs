//! `status`: what the running router knows of the house.

use std::collections::BTreeSet;
use std::process::ExitCode;

use anyhow::{Context as _, Result};
use gjallarhorn_client::Method;
use gjallarhorn_daemon::clock::Clock;
use gjallarhorn_daemon::control::answers::{Answer, Length};
use gjallarhorn_daemon::control::house::Verdict;
use gjallarhorn_daemon::control::overview::{Host, Overview, PATH};
use gjallarhorn_daemon::installation::COMMANDS;
use gjallarhorn_daemon::text::harmless;
use gjallarhorn_install::flags::Options;
use gjallarhorn_install::outcome::{FAILED, WRONG, read_config, report};
use gjallarhorn_install::{local, running};
use gjallarhorn_service::runtime;

pub(super) fn run(options: &Options, is_json: bool) -> ExitCode {
    let Some(config) = read_config(&options.source()) else {
        return WRONG.into();
    };
    let mistake = running::compare(options).mistake();
    let mistake = mistake.map(|text| COMMANDS.replace(&text));
    let config = match mistake {
        Some(_) => running::last_config(options).unwrap_or(config),
        None => config,
    };
    let shown = |body: String| -> Result<String> {
        let mut overview: Overview = serde_json::from_str(&body)
            .context("another program answers at the router's address")?;
        let Some(mistake) = &mistake else {
            return Ok(if is_json { body } else { text(&overview) });
        };
        overview.add_problem(format!("The file is not in force: {mistake}"));
        if is_json {
            return Ok(serde_json::to_string_pretty(&overview)? + "\n");
        }
        Ok(text(&overview))
    };
    let web_config = options.web_config.as_deref();
    let answer = runtime::block_on(local::answer(web_config, &config, Method::GET, PATH));
    let code = report(answer.and_then(shown));
    if mistake.is_some() {
        return FAILED.into();
    }
    code
}

/// Prints the schema of the JSON.
pub(super) fn schema() -> ExitCode {
    report(Ok(Overview::schema()))
}

fn text(overview: &Overview) -> String {
    let title = harmless(&overview.title);
    let open = overview.open_lines(Clock::start(0).now());
    let waiting = BTreeSet::from_iter(&overview.waiting);
    let muted = overview.muted.iter().filter(|line| !waiting.contains(line));
    let width = overview
        .hosts
        .iter()
        .map(|host| host.name.chars().count())
        .max()
        .unwrap_or(0);
    let hosts = overview.hosts.chunk_by(|one, next| one.name == next.name);
    let hosts = hosts.map(|exporters| host(exporters, width));
    let problems = overview.first_lines().into_iter();
    let problems: String = problems.map(|problem| harmless(problem) + "\n").collect();
    let path = [overview.path_line()].into_iter();
    let router = section(&format!("Router {}", overview.version), path);
    let answers: String = overview
        .house
        .answers(Length::Whole)
        .into_iter()
        .map(answer)
        .collect();
    format!(
        "{title}.\n{problems}{}{}{answers}{}{router}",
        section("Open", open.into_iter()),
        section("Muted", muted.cloned()),
        section("Hosts", hosts)
    )
}

fn answer(answer: Answer) -> String {
    let line = |(verdict, line): (Option<Verdict>, String)| match verdict {
        Some(verdict) => format!("{:8}  {line}", verdict.word()),
        None => line,
    };
    section(answer.title, answer.lines.into_iter().map(line))
}

/// One line for all exporters of a host.
fn host(exporters: &[Host], width: usize) -> String {
    let name = exporters.first().map_or("", |first| &first.name);
    if exporters.iter().all(|one| !one.up) {
        return format!("{name:width$}  no answer");
    }
    let versions = listed(exporters.iter().filter_map(|one| one.version.as_ref()));
    let roles = listed(exporters.iter().flat_map(|one| &one.roles));
    let down = listed(exporters.iter().filter(|one| !one.up).map(|one| &one.job));
    let line = format!("{name:width$}  up  {versions}  {roles}");
    if down.is_empty() {
        line
    } else {
        format!("{line}  (no answer: {down})")
    }
}

/// Sorted, and each word once.
fn listed<'a>(words: impl Iterator<Item = &'a String>) -> String {
    let words: BTreeSet<&str> = words.map(String::as_str).collect();
    Vec::from_iter(words).join(", ")
}

/// Nothing without lines.
fn section(title: &str, lines: impl Iterator<Item = String>) -> String {
    let lines: String = lines
        .map(|line| format!("  {}\n", harmless(&line)))
        .collect();
    if lines.is_empty() {
        lines
    } else {
        format!("\n{title}\n{lines}")
    }
}
