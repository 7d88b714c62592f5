//! Proposes the backups of this host that are not watched yet, and adds those that the user chooses
//! to the configuration.

use std::path::Path;

use gjallarhorn_service::setup::{ConfigFile, Edit, Setup, SetupError, indented};

use super::edit;
use crate::config::Config;
use crate::discover::{self, NewTarget};

/// Looks for backups, asks which of them to watch, and returns the new configuration file; `None`
/// if it stays as it is. If it may not ask, the proposals are only printed: nobody can guess which
/// backups must exist.
pub(crate) fn add(
    file: &ConfigFile<'_, Config>,
    setup: &mut Setup<'_>,
) -> Result<Option<Edit>, SetupError> {
    let comparison = discover::targets(file.section, setup.root, setup.state);
    if !comparison.lacking.is_empty() {
        setup.print(&format!("\n{}\n", comparison.lacking.join("\n")))?;
    }
    let found = comparison.new;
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
    let about = format!(
        "{} will also have:\n\n{}",
        file.path.display(),
        indented(&edit::section(&chosen))
    );
    Ok(Some(Edit { text, about }))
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
        let question = "Which of them should be watched? Enter for all, numbers, or `none`: ";
        let Some(answer) = setup.ask(question)? else {
            return Ok(Vec::new());
        };
        match selected(&answer, found.len()) {
            Some(numbers) => {
                return Ok(numbers
                    .into_iter()
                    .filter_map(|number| found.get(number - 1).cloned())
                    .collect());
            }
            None => setup.print(&format!(
                "Please enter `all`, `none`, or numbers from 1 to {}, as in: 1 3\n",
                found.len()
            ))?,
        }
    }
}

/// The numbers of an answer, from 1; `None` if the answer cannot be read.
fn selected(answer: &str, count: usize) -> Option<Vec<usize>> {
    match answer.to_lowercase().as_str() {
        "" | "all" => return Some((1..=count).collect()),
        "none" => return Some(Vec::new()),
        _ => {}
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
    fn enter_takes_all_and_none_must_be_typed() {
        assert_eq!(selected("", 3), Some(vec![1, 2, 3]));
        assert_eq!(selected("None", 3), Some(vec![]));
        assert_eq!(selected("all", 3), Some(vec![1, 2, 3]));
        assert_eq!(selected("1, 3", 3), Some(vec![1, 3]));
        for wrong in ["4", "0", "photos", "1 x"] {
            assert_eq!(selected(wrong, 3), None, "{wrong}");
        }
    }
}
