//! Which inhibit rules may concern the alerts of a name. Finding that out takes a regular
//! expression for many a rule, and most names come again.

use std::collections::BTreeMap;

use crate::policy::InhibitRule;

/// The most names that are remembered. A sender can invent names.
const MAX_NAMES: usize = 1024;
/// The longest of them, in bytes.
const MAX_NAME: usize = 128;

/// The indexes of the rules, by name. It is valid for one list of rules.
#[derive(Clone, Debug, Default)]
pub(super) struct RulesByName(BTreeMap<String, Vec<usize>>);

impl RulesByName {
    pub(super) fn find<'a>(
        &mut self,
        name: &str,
        rules: &'a [InhibitRule],
    ) -> Vec<(usize, &'a InhibitRule)> {
        if let Some(known) = self.0.get(name) {
            return known
                .iter()
                .filter_map(|index| Some((*index, rules.get(*index)?)))
                .collect();
        }
        let found: Vec<_> = rules
            .iter()
            .enumerate()
            .filter(|(_, rule)| rule.may_concern(name))
            .collect();
        if self.0.len() >= MAX_NAMES {
            self.0.clear();
        }
        if name.len() <= MAX_NAME {
            self.0.insert(
                name.to_owned(),
                found.iter().map(|(index, _)| *index).collect(),
            );
        }
        found
    }
}

/// What it remembers changes no result.
impl PartialEq for RulesByName {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
