//! Joins the rule files of a set: one group has the urgent alerts, and one the others. Each group
//! of a file has its own copy of the rules that remember alerts, and these copies take more CPU
//! time than the alerts do. `_groups.tpl` of the Helm chart does the same.

use anyhow::Result;

use crate::catalogue::Catalogue;
use crate::custom;
use crate::file::{File, Group};
use crate::memory::{CHECK, EVALUATED};
use crate::rule::Rule;
use crate::settings::Settings;
use crate::source::{self, TERM, URGENT};

/// The names and texts of the wanted files of a set, with the settings applied. One of them has all
/// rules, and the others stay as files without rules.
///
/// # Errors
/// `shipped` does not have the names and texts from which the catalogue was made.
pub fn rule_files<'a>(
    catalogue: &Catalogue,
    settings: &Settings,
    set: &str,
    shipped: &[(&'a str, &str)],
) -> Result<Vec<(&'a str, String)>> {
    let mut wanted = shipped.to_vec();
    wanted.retain(|(name, _)| custom::is_wanted(catalogue, settings, set, name));
    // `setup` knows a copy of the essential rules by the name of this group.
    let watching = wanted.iter().find(|(name, _)| *name == "watching");
    let Some((main, _)) = watching.or(wanted.last()) else {
        return Ok(Vec::new());
    };

    let (mut all, mut of_main) = (Vec::new(), 0);
    for (name, text) in &wanted {
        if name == main {
            of_main = all.len();
        }
        all.extend(yaml_serde::from_str::<File>(text)?.groups);
    }

    let changed = custom::changed(catalogue, settings);
    let mut groups = Vec::new();
    for is_urgent in [true, false] {
        let is_part = |group: &&Group| group.name.ends_with(URGENT) == is_urgent;
        let parts = Vec::from_iter(all.iter().filter(is_part));
        if let Some(memory) = all[of_main..].iter().chain(&all).find(is_part) {
            groups.push(Group {
                name: memory.name.clone(),
                interval: memory.interval.clone(),
                rules: custom::change_group(&join(memory, &parts, &all), &changed)?,
            });
        }
    }

    let joined = File { groups }.text(custom::HEADER, catalogue)?;
    let empty = format!("# These rules are in the file with `{main}` in its name.\ngroups: []\n");
    let text = |name| if name == *main { &joined } else { &empty };
    Ok(wanted
        .iter()
        .map(|(name, _)| (*name, text(*name).clone()))
        .collect())
}

/// The checks and alerts of all parts, with the other rules of one of them.
fn join(memory: &Group, parts: &[&Group], all: &[Group]) -> Vec<Rule> {
    let (of_one, of_all) = (matchers(&[memory], all), matchers(parts, all));
    let of_parts = || parts.iter().flat_map(|part| &part.rules).cloned();

    let mut checks: Vec<Rule> = of_parts().filter(is_check).collect();
    let mut rules = Vec::new();
    for rule in &memory.rules {
        if is_check(rule) {
            rules.append(&mut checks);
        } else if rule.record.as_deref() == Some(EVALUATED) {
            rules.extend(of_parts().filter(|one| one.record == rule.record));
        } else if rule.record.is_some() {
            // A series keeps the `alert_group` of its file, so open alerts go on in the new group.
            let mut rule = rule.clone();
            rule.expr = rule.expr.replace(&of_one, &of_all);
            rule.labels.remove("alert_group");
            rules.push(rule);
        }
    }

    rules.extend(of_parts().filter(|rule| rule.alert.is_some()));
    rules
}

/// Selects the recorded series of these parts, which are all urgent or all not.
fn matchers(parts: &[&Group], all: &[Group]) -> String {
    let labels = Vec::from_iter(parts.iter().map(|part| part.name.trim_end_matches(URGENT)));
    let urgent = all.iter().filter(|group| {
        let label = group.name.strip_suffix(URGENT);
        label.is_some_and(|label| labels.contains(&label))
    });
    let urgent = urgent.flat_map(|group| &group.rules);
    let urgent = urgent.filter_map(|rule| rule.alert.as_deref()).collect();

    let is_urgent = parts.iter().all(|part| part.name.ends_with(URGENT));
    source::matchers(&labels, urgent, is_urgent)
}

fn is_check(rule: &Rule) -> bool {
    let record = rule.record.as_deref().unwrap_or_default();
    record == CHECK || record.starts_with(TERM)
}
