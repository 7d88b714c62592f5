//! Fills in `${name}`: the numbers of an alert, the terms of its group, and `${quote}`.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, ensure};

use crate::layout::indented;

/// Terms may use other terms, but not themselves.
const MAX_DEPTH: usize = 8;

/// `${quote}`, the end of a Go pipeline that does what `gjallarhorn_text::shell::argument` does. It
/// has no backtick, which would look like the end of its command, and is short because each use
/// counts towards the size of the chart's rules.
const QUOTE: &str = concat!(
    r#"reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME""#,
    r#"|reReplaceAll "'" "'\\''""#,
    r#"|reReplaceAll ".*[^\\w@:./-].*" "'$0'""#,
);

/// The values of the names, and which of them were used.
pub(crate) struct Names {
    values: BTreeMap<String, String>,
    used: BTreeSet<String>,
}

impl Names {
    pub(crate) fn new(values: impl IntoIterator<Item = (String, String)>) -> Self {
        let quote = ("quote".to_owned(), QUOTE.to_owned());
        Self {
            values: values.into_iter().chain([quote]).collect(),
            used: BTreeSet::new(),
        }
    }

    pub(crate) fn was_used(&self, name: &str) -> bool {
        self.used.contains(name)
    }

    pub(crate) fn fill(&mut self, text: &str) -> Result<String> {
        self.fill_below(text, MAX_DEPTH)
    }

    /// Defines a name, or gives it another value.
    pub(crate) fn set(&mut self, name: &str, value: String) {
        self.values.insert(name.to_owned(), value);
    }

    fn fill_below(&mut self, text: &str, depth: usize) -> Result<String> {
        let (mut filled, mut rest) = (String::new(), text.trim_end());
        while let Some((before, after)) = rest.split_once("${") {
            let (name, after) = after.split_once('}').context("a `${` is not closed")?;
            ensure!(depth > 0, "${{{name}}} uses itself");
            let value = self
                .values
                .get(name)
                .with_context(|| format!("${{{name}}} is not defined"))?
                .clone();
            self.used.insert(name.to_owned());
            filled.push_str(before);
            let line = filled.rsplit('\n').next().unwrap_or_default();
            let indent = line.len() - line.trim_start().len();
            filled.push_str(&indented(&self.fill_below(&value, depth - 1)?, indent));
            rest = after;
        }
        Ok(filled + rest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names() -> Names {
        let values = [("a", "x\nor ${b}"), ("b", "1"), ("loop", "${loop}")];
        Names::new(values.map(|(name, value)| (name.to_owned(), value.to_owned())))
    }

    #[test]
    fn terms_keep_their_indentation_and_templates_their_variables() {
        assert_eq!(
            names().fill("(\n  ${a}\n) $1 {{ $value }}").unwrap(),
            "(\n  x\n  or 1\n) $1 {{ $value }}"
        );
    }

    #[test]
    fn a_term_that_uses_itself_is_refused() {
        assert_eq!(
            names().fill("${loop}").unwrap_err().to_string(),
            "${loop} uses itself"
        );
        assert!(names().fill("${a").is_err());
    }
}
