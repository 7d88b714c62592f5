//! What all dashboards share, `dashboards/source/common.yml`, and the meaning of `@` in an
//! expression:
//!
//! - `@` stands for the matchers of all variables, and `@host` for those of the host only:
//!   `zfs_pool_state{@,state="online"}`.
//! - `@name` or `@name(first; second)` stands for a term, in which `%1` and `%2` are the arguments.
//!   A missing argument is empty. A term called `name(first)` takes the place of `name` for that
//!   first argument.
//! - `@` before a space is the modifier of PromQL.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use serde::Deserialize;

use super::promql;
use super::source::{Dashboard, Panel, Variable};

/// How deep terms may use other terms.
const DEPTH: usize = 8;

/// What all dashboards share.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Common {
    /// Expressions by their names.
    terms: BTreeMap<String, String>,
    /// The panel that says which exporter is down; `%1` is the role of the dashboard.
    exporters: Panel,
}

impl Common {
    /// Parses the file.
    ///
    /// # Errors
    /// When the text is not valid; the error has the line.
    pub fn parse(text: &str) -> Result<Self> {
        yaml_serde::from_str(text).context("read what all dashboards share")
    }

    /// Adds terms.
    pub(super) fn with(mut self, terms: impl IntoIterator<Item = (String, String)>) -> Self {
        self.terms.extend(terms);
        self
    }

    /// The panel that says which exporters of this dashboard are down.
    pub(super) fn exporters(&self, dashboard: &Dashboard) -> Panel {
        let others = dashboard
            .others
            .as_ref()
            .map(|up| format!("@others_down({up}) or "))
            .unwrap_or_default();
        let mut panel = self.exporters.clone();
        for ask in &mut panel.ask {
            ask.expr = others.clone() + &ask.expr.replace("%1", &dashboard.role);
        }
        panel
    }

    /// An expression on one line and without `@`.
    pub(super) fn expand(&self, text: &str, variables: &[Variable]) -> Result<String> {
        let labels: Vec<&str> = variables
            .iter()
            .map(|variable| variable.label.as_str())
            .collect();
        let text = self.replace(&promql::on_one_line(text), &labels, DEPTH)?;
        Ok(promql::without_open_matchers(&text))
    }

    fn replace(&self, text: &str, labels: &[&str], depth: usize) -> Result<String> {
        let Some((before, after)) = text.split_once('@') else {
            return Ok(text.to_owned());
        };
        let length = after
            .find(|letter: char| !letter.is_ascii_lowercase() && letter != '_')
            .unwrap_or(after.len());
        let (meaning, rest) = match after.split_at(length) {
            ("", rest) if rest.starts_with(' ') => ("@".to_owned(), rest),
            ("", rest) => (matchers(labels.iter().copied()), rest),
            ("host", rest) if labels.is_empty() => ("job=~\".*\"".to_owned(), rest),
            ("host", rest) => (
                matchers(labels.iter().copied().filter(|label| *label == "instance")),
                rest,
            ),
            (name, rest) => {
                ensure!(depth > 0, "the term @{name} uses itself");
                let (arguments, rest) =
                    arguments(rest).with_context(|| format!("@{name}( has no end"))?;
                let (first, second) = arguments.split_once(';').unwrap_or((arguments, ""));
                let second = second.trim_start();
                let special = self.terms.get(&format!("{name}({first})"));
                let term = special
                    .or(self.terms.get(name))
                    .with_context(|| format!("there is no term @{name}"))?;
                let term = promql::on_one_line(&term.replace("%1", first).replace("%2", second));
                let term = self.replace(&term, labels, depth - 1)?;
                (promql::between(before, &term, rest), rest)
            }
        };
        Ok(format!(
            "{before}{meaning}{}",
            self.replace(rest, labels, depth)?
        ))
    }
}

fn matchers<'a>(labels: impl Iterator<Item = &'a str>) -> String {
    std::iter::once("job")
        .chain(labels)
        .map(|label| format!("{label}=~\"${label}\""))
        .collect::<Vec<_>>()
        .join(",")
}

/// What is in the brackets at the start of a text, if there are any, and what follows.
fn arguments(text: &str) -> Option<(&str, &str)> {
    if !text.starts_with('(') {
        return Some(("", text));
    }
    let end = *promql::places(text, &[")"]).first()?;
    Some((&text[1..end], &text[end + 1..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn expand(text: &str, count: usize) -> Result<String> {
        let common =
            "{terms: {one: 'a{@host,b=\"%1\",c=\"%2\"}', two: '@one(%1; %2) > 0', two(y): d, round: '@round'},
            exporters: {kind: stat, title: t, about: a, ask: []}}";
        let variables = ["instance", "pool"].map(|label| Variable {
            label: label.to_owned(),
            of: String::new(),
        });
        Common::parse(common)?.expand(text, &variables[..count])
    }

    #[test]
    fn variables_and_terms_are_filled_in() -> Result<()> {
        assert_eq!(
            expand("a{@,b=\"c\"}", 2)?,
            "a{job=~\"$job\",instance=~\"$instance\",pool=~\"$pool\",b=\"c\"}"
        );
        assert_eq!(
            expand("a{@host} @ end()", 2)?,
            "a{job=~\"$job\",instance=~\"$instance\"} @ end()"
        );
        assert_eq!(expand("a{@}", 0)?, "a{job=~\"$job\"}");
        assert_eq!(
            expand("@one(x; y)\n or 2 * @two(z) or @two(y)", 0)?,
            "a{b=\"x\",c=\"y\"} or 2 * (a{b=\"z\",c=\"\"} > 0) or d"
        );
        Ok(())
    }

    #[test]
    fn an_argument_may_have_brackets() -> Result<()> {
        assert_eq!(
            expand("count(@one(f(g(x)); y)) or z", 0)?,
            "count(a{b=\"f(g(x))\",c=\"y\"}) or z"
        );
        Ok(())
    }

    #[test]
    fn a_mistake_names_the_term() {
        for (text, error) in [
            ("@three", "no term @three"),
            ("@one(x", "@one( has no end"),
            ("@round", "uses itself"),
        ] {
            assert!(
                expand(text, 0).unwrap_err().to_string().contains(error),
                "{text}"
            );
        }
    }
}
