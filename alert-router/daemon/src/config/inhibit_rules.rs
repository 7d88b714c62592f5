//! Which alerts explain which others, in Alertmanager's format: the rules that are shipped with the
//! alerts, or those of the configuration file.

use gjallarhorn_engine::{InhibitRule, Matcher, MatcherError};
use gjallarhorn_service::config::parse;
use schemars::JsonSchema;
use serde::Deserialize;

use super::matchers::{Matchers, Patterns};

/// The rules for the alerts of this project.
const SHIPPED: &str = include_str!("../../../../rules/inhibitions.yaml");

/// One rule, with the keys that it has in `alertmanager.yml`.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, JsonSchema)]
#[serde(from = "WrittenRule")]
pub struct Rule {
    /// The alerts that explain others.
    pub source_matchers: Vec<String>,
    /// The alerts that are explained.
    pub target_matchers: Vec<String>,
    /// Labels whose values must be equal in both.
    pub equal: Vec<String>,
}

/// One rule, as in `alertmanager.yml`.
#[derive(Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
struct WrittenRule {
    /// The alerts that explain others.
    source_matchers: Matchers,
    /// The alerts that are explained.
    target_matchers: Matchers,
    /// Labels whose values must be equal in both.
    equal: Vec<String>,
    source_match: Matchers,
    source_match_re: Patterns,
    target_match: Matchers,
    target_match_re: Patterns,
}

impl From<WrittenRule> for Rule {
    fn from(rule: WrittenRule) -> Rule {
        let all = |new: Matchers, old: Matchers, patterns: Patterns| {
            new.0
                .into_iter()
                .chain(old.0)
                .chain(patterns.texts())
                .collect()
        };
        Rule {
            source_matchers: all(
                rule.source_matchers,
                rule.source_match,
                rule.source_match_re,
            ),
            target_matchers: all(
                rule.target_matchers,
                rule.target_match,
                rule.target_match_re,
            ),
            equal: rule.equal,
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Shipped {
    inhibit_rules: Vec<Rule>,
}

/// The rules for the engine. `configured` replaces the shipped ones.
///
/// # Errors
/// A matcher that cannot be read.
pub fn inhibit_rules(configured: Option<&[Rule]>) -> Result<Vec<InhibitRule>, MatcherError> {
    match configured {
        Some(rules) => rules.iter().map(Rule::compile).collect(),
        None => shipped().iter().map(Rule::compile).collect(),
    }
}

/// The shipped rules. A test reads them, so they are never refused here.
fn shipped() -> Vec<Rule> {
    parse::<Shipped>("inhibitions.yaml", SHIPPED)
        .map(|file| file.inhibit_rules)
        .unwrap_or_default()
}

impl Rule {
    /// Its matchers, each with the name of its key.
    pub(super) fn matchers(&self) -> impl Iterator<Item = (&'static str, &String)> {
        let sources = self
            .source_matchers
            .iter()
            .map(|text| ("source_matchers", text));
        sources.chain(
            self.target_matchers
                .iter()
                .map(|text| ("target_matchers", text)),
        )
    }

    fn compile(&self) -> Result<InhibitRule, MatcherError> {
        let compile = |texts: &[String]| {
            texts
                .iter()
                .map(|text| Matcher::parse(text))
                .collect::<Result<_, _>>()
        };
        Ok(InhibitRule {
            source_matchers: compile(&self.source_matchers)?,
            target_matchers: compile(&self.target_matchers)?,
            equal: self.equal.clone(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shipped_rules_can_be_read_and_replaced() {
        assert!(inhibit_rules(None).expect("compile").len() > 20);
        assert_eq!(inhibit_rules(Some(&[])).expect("compile").len(), 0);
    }
}
