//! Pure: from what was found to the section of the configuration that watches it.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use gjallarhorn_service::config::{ConfigError, parse};

use super::proposal::{Proposal, clean, scalar, schedule_lines};
use super::watched::{self, Unreported};
use super::{Findings, proposals};
use crate::config::{Config, Target};

/// So many messages about what could not be read are shown.
const MOST_MESSAGES: usize = 10;

const FOUND: &str = "\
# Backups that were found on this machine and are not watched yet. Put them into the configuration file,
# /etc/gjallarhorn/exporter.yaml, and answer what only you know:
# - Which of them must exist? Delete the others.
# - How old may each one become? Correct `every` and `cron`.
# - What do you call them? The name of a target is the first word on your phone.
# Then run `sudo gjallarhorn-exporter setup`, which gives the service access and says what it cannot read.
";
const NOTHING: &str = "\
# No backups were found on this machine that are not watched yet. Backups that other machines make, and copies on a NAS, have to be
# named by hand: docs/backup/targets.md in the manual (/usr/share/doc/gjallarhorn-exporter)
";

/// A target that could be added to the configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NewTarget {
    /// Its name.
    pub(crate) name: String,
    /// What it is, in one sentence.
    pub(crate) about: String,
    /// Where it is.
    pub(crate) location: String,
    /// Its lines below `targets:`, indented by four spaces, with comments.
    pub(crate) yaml: String,
}

/// What was found, compared with the configuration.
#[derive(Default)]
pub(crate) struct Comparison {
    pub(crate) new: Vec<NewTarget>,
    /// What a backup lacks for which no target can be proposed, a line each.
    pub(crate) lacking: Vec<String>,
    unreported: Unreported,
    /// The targets of the configuration that were found.
    watched: BTreeSet<String>,
    unread: Vec<String>,
}

/// Compares what was found with the targets in `config`.
pub(super) fn compare(mut findings: Findings, config: &Config) -> Comparison {
    let (watched, unreported) = watched::settle(&mut findings, config);
    let closed = Vec::from_iter(proposals::without_job(&findings).cloned());
    let mut proposals = proposals::of_jobs(&findings, &watched);
    proposals.extend(findings.others);
    let mut names: BTreeSet<String> = config.targets.keys().cloned().collect();
    let mut comparison = Comparison {
        watched,
        unreported,
        unread: findings.unread,
        ..Comparison::default()
    };

    for folder in closed {
        match config
            .targets
            .iter()
            .find(|(_, known)| location(known) == folder)
        {
            Some((name, _)) => _ = comparison.watched.insert(name.clone()),
            None => comparison.lacking.extend(password_advice(&folder)),
        }
    }

    for proposal in proposals {
        match proposal.target() {
            Ok(target) => {
                match config
                    .targets
                    .iter()
                    .find(|(_, known)| proposal.is_watched_by(&target, known))
                {
                    Some((name, _)) => _ = comparison.watched.insert(name.clone()),
                    None => comparison.new.push(proposal.named(&mut names, &target)),
                }
            }
            Err(error) => comparison
                .unread
                .push(format!("{}: {error}", proposal.name)),
        }
    }
    comparison
}

fn location(target: &Target) -> String {
    target.source.location().trim_end_matches('/').to_owned()
}

/// For a repository whose password is not known.
fn password_advice(folder: &str) -> [String; 2] {
    let name = clean(folder.rsplit('/').next().unwrap_or_default());
    let folder = serde_json::Value::from(folder);
    [
        format!(
            "The restic repository {folder} cannot be read without its password. To watch it, add:"
        ),
        format!(
            "  {}: {{restic: {{repository: {folder}, password-file: FILE}}, every: 24h}}",
            scalar(&name)
        ),
    ]
}

/// The section for everything that was found and is not in `config`. Everything in it that is not
/// YAML is a comment.
pub(super) fn text(findings: Findings, config: &Config) -> String {
    let is_denied = findings.is_denied;
    let Comparison {
        new,
        lacking,
        unreported,
        watched,
        unread,
    } = compare(findings, config);
    let section: String = new
        .iter()
        .map(|target| format!("\n{}", target.yaml))
        .collect();
    let mut out = if !section.is_empty() {
        format!("{FOUND}backup:\n  targets:\n{section}")
    } else if lacking.is_empty() && !unreported.is_certain {
        NOTHING.to_owned()
    } else {
        String::new()
    };

    if !lacking.is_empty() {
        out.push('\n');
    }
    for line in lacking
        .iter()
        .map(String::as_str)
        .chain(unreported.text.lines())
    {
        if line.is_empty() {
            out.push('\n');
        } else {
            comment(line, "", &mut out);
        }
    }
    if !watched.is_empty() {
        comment(
            &format!("\nWatched already: {}.", Vec::from_iter(watched).join(", ")),
            "",
            &mut out,
        );
    }
    if !unread.is_empty() {
        let advice = if is_denied {
            " Run it with `sudo` to see more."
        } else {
            ""
        };
        comment(
            &format!("\nNot everything could be read, so there may be more backups.{advice}"),
            "",
            &mut out,
        );
        unread
            .iter()
            .take(MOST_MESSAGES)
            .for_each(|message| comment(&format!("- {message}"), "", &mut out));
        if let Some(more @ 1..) = unread.len().checked_sub(MOST_MESSAGES) {
            comment(&format!("- and {more} more"), "", &mut out);
        }
    }
    out
}

/// Writes a comment. A name in it cannot begin a line of its own.
fn comment(text: &str, indent: &str, out: &mut String) {
    let (before, text) = text
        .strip_prefix('\n')
        .map_or(("", text), |text| ("\n", text));
    let is_break = |letter: char| letter.is_control() || ['\u{2028}', '\u{2029}'].contains(&letter);
    let _ = writeln!(out, "{before}{indent}# {}", text.replace(is_break, "?"));
}

impl Proposal {
    /// What the configuration makes of it.
    fn target(&self) -> Result<Target, ConfigError> {
        parse("this target", &self.body().join("\n"))
    }

    /// Whether a target of the configuration watches the same.
    fn is_watched_by(&self, target: &Target, known: &Target) -> bool {
        // The jobs that the configuration watches are not among the proposals.
        !["files", "runs"].contains(&self.kind)
            && known.source.kind() == self.kind
            && location(target) == location(known)
    }

    /// The target, with a name that is not among `names`.
    fn named(&self, names: &mut BTreeSet<String>, target: &Target) -> NewTarget {
        let numbered = (2..).map(|number| format!("{}-{number}", self.name));
        let name = std::iter::once(self.name.clone())
            .chain(numbered)
            .find(|name| !names.contains(name));
        let name = name.unwrap_or_default();
        let mut yaml = String::new();
        self.about
            .iter()
            .for_each(|line| comment(&line.replace("{name}", &name), "    ", &mut yaml));
        let _ = writeln!(yaml, "    {}:", scalar(&name));
        self.body()
            .iter()
            .for_each(|line| _ = writeln!(yaml, "      {line}"));
        names.insert(name.clone());
        let about = self
            .about
            .first()
            .and_then(|about| about.split(". ").next())
            .unwrap_or_default();
        NewTarget {
            name,
            about: about.trim_end_matches('.').to_owned(),
            location: target.source.location(),
            yaml,
        }
    }

    /// The lines of its settings.
    fn body(&self) -> Vec<String> {
        let mut lines = vec![format!(
            "{}:{}",
            self.kind,
            if self.keys.is_empty() { " {}" } else { "" }
        )];
        lines.extend(
            self.keys
                .iter()
                .map(|(key, value)| format!("  {key}: {value}")),
        );
        lines.extend(self.times.iter().flat_map(schedule_lines));
        lines.extend(self.settings.iter().cloned());
        lines
    }
}
