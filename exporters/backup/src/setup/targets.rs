//! Proposes the backups of this host that are not watched yet, and adds those that the user chooses
//! to the configuration.

use std::collections::BTreeMap;
use std::path::Path;

use gjallarhorn_service::config::parse;
use gjallarhorn_service::setup::{ConfigFile, Edit, Setup, SetupError, indented};

use super::edit;
use crate::config::{Config, Target};
use crate::discover::{self, NewTarget};
use crate::tools::SourceConfig;

const CHANGE_THE_JOB: &str = "
A target with `runs` learns of a backup only from its job. `setup` changes no job. If the comment above shows a change, make it now.
";

/// Looks for backups, asks which of them to watch, and returns the new configuration file; `None`
/// if it stays as it is. If it may not ask, the proposals are only printed: nobody can guess which
/// backups must exist.
pub(crate) fn add(
    file: &ConfigFile<'_, Config>,
    setup: &mut Setup<'_>,
) -> Result<Option<Edit>, SetupError> {
    let found = discover::targets(file.section, setup.root, setup.state);
    if found.is_empty() {
        return Ok(None);
    }
    if !setup.may_ask {
        setup.print("\nThese backups are not watched yet. Only you know which of them must exist. To watch one, ")?;
        setup.print(&paste(&found, file.path))?;
        return Ok(None);
    }
    setup.print("\nThese backups are not watched yet:\n")?;
    for (number, target) in (1..).zip(&found) {
        setup.print(&format!(
            "  {number}  {}: {} ({})\n",
            target.name, target.about, target.location
        ))?;
    }
    let chosen = choose(&found, setup)?;
    if chosen.is_empty() {
        return Ok(None);
    }
    let Some(text) = edit::with_targets(file, &chosen) else {
        setup.print("\nThey cannot be added without changing what you wrote. Please ")?;
        setup.print(&paste(&chosen, file.path))?;
        return Ok(None);
    };
    let mut about = format!(
        "{} will also have:\n\n{}",
        file.path.display(),
        indented(&edit::section(&chosen))
    );
    if chosen.iter().any(has_runs) {
        about.push_str(CHANGE_THE_JOB);
    }
    Ok(Some(Edit { text, about }))
}

fn has_runs(target: &NewTarget) -> bool {
    let parsed = parse::<BTreeMap<String, Target>>("this target", &target.yaml);
    let mut targets = parsed.into_iter().flat_map(BTreeMap::into_values);
    targets.any(|target| matches!(target.source, SourceConfig::Runs(_)))
}

fn paste(targets: &[NewTarget], file: &Path) -> String {
    format!(
        "put its lines into {}:\n\n{}",
        file.display(),
        indented(&edit::section(targets))
    )
}

fn choose(found: &[NewTarget], setup: &mut Setup<'_>) -> Result<Vec<NewTarget>, SetupError> {
    loop {
        let answer = setup.ask("Which of them must exist? Numbers, `all`, or Enter for none: ")?;
        match selected(&answer.unwrap_or_default(), found.len()) {
            Some(numbers) => {
                return Ok(numbers
                    .into_iter()
                    .filter_map(|number| found.get(number - 1).cloned())
                    .collect());
            }
            None => setup.print(&format!(
                "Please enter numbers from 1 to {}, as in: 1 3\n",
                found.len()
            ))?,
        }
    }
}

/// The numbers of an answer, from 1; `None` if it is none.
fn selected(answer: &str, count: usize) -> Option<Vec<usize>> {
    if answer == "all" {
        return Some((1..=count).collect());
    }
    let words = answer.split([' ', ',']).filter(|word| !word.is_empty());
    words
        .map(|word| {
            word.parse()
                .ok()
                .filter(|number| (1..=count).contains(number))
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_target_with_runs_is_known_by_its_source() {
        for (source, wanted) in [("runs: {}", true), ("files: {newest-in: /srv/runs}", false)] {
            let target = NewTarget {
                name: "music".into(),
                about: String::new(),
                location: String::new(),
                yaml: format!("    # rsync\n    music:\n      {source}\n      every: 24h\n"),
            };
            assert_eq!(has_runs(&target), wanted, "{source}");
        }
    }

    #[test]
    fn an_answer_is_numbers_all_or_nothing() {
        assert_eq!(selected("", 3), Some(vec![]));
        assert_eq!(selected("all", 3), Some(vec![1, 2, 3]));
        assert_eq!(selected("1, 3", 3), Some(vec![1, 3]));
        for wrong in ["4", "0", "photos", "1 x"] {
            assert_eq!(selected(wrong, 3), None, "{wrong}");
        }
    }
}
