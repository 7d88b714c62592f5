//! Joins the rule files of a set into one group. Each file has its own copy of the rules that
//! remember alerts, and these copies take more CPU time than the alerts do. `_groups.tpl` of the
//! Helm chart does the same.

use anyhow::{Context, Result};

use crate::catalogue::Catalogue;
use crate::custom;
use crate::file::{File, Group};
use crate::memory::CHECK;
use crate::rule::Rule;
use crate::settings::Settings;
use crate::source::TERM;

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
    // `setup` knows a copy of the essential rules by the group of the Watchdog.
    let of_watchdog = wanted.iter().find(|(name, _)| *name == "watching");
    let Some((main, main_text)) = of_watchdog.or(wanted.last()) else {
        return Ok(Vec::new());
    };
    let mut groups = Vec::new();
    for (_, text) in &wanted {
        groups.extend(yaml_serde::from_str::<File>(text)?.groups);
    }
    let main_groups = yaml_serde::from_str::<File>(main_text)?.groups;
    let memory = main_groups.first().context("a rule file has no group")?;
    let group = Group {
        name: memory.name.clone(),
        rules: custom::change_group(
            &join(memory, &groups),
            &custom::changed(catalogue, settings),
        )?,
    };
    let joined = File {
        groups: vec![group],
    };
    let mut files = Vec::new();
    for (name, _) in &wanted {
        let text = if name == main {
            joined.text(custom::HEADER, catalogue)?
        } else {
            format!(
                "# These rules are in the group {}.\ngroups: []\n",
                memory.name
            )
        };
        files.push((*name, text));
    }
    Ok(files)
}

/// The checks and alerts of all groups, with the other rules of one of them.
fn join(memory: &Group, groups: &[Group]) -> Vec<Rule> {
    let names = Vec::from_iter(groups.iter().map(|group| group.name.as_str()));
    let one_group = format!("=~\"{}\"", memory.name);
    let all_groups = format!("=~\"{}\"", names.join("|"));
    let all = || groups.iter().flat_map(|group| &group.rules).cloned();
    let mut checks: Vec<Rule> = all().filter(is_check).collect();
    let mut rules = Vec::new();
    for rule in &memory.rules {
        if is_check(rule) {
            rules.append(&mut checks);
        } else if rule.record.is_some() {
            let mut rule = rule.clone();
            // A series keeps the `alert_group` of its file, so open alerts go on in the new group.
            if rule.expr.contains(&one_group) {
                rule.expr = rule.expr.replace(&one_group, &all_groups);
                rule.labels.remove("alert_group");
            }
            rules.push(rule);
        }
    }
    rules.extend(all().filter(|rule| rule.alert.is_some()));
    rules
}

fn is_check(rule: &Rule) -> bool {
    let record = rule.record.as_deref().unwrap_or_default();
    record == CHECK || record.starts_with(TERM)
}
