//! Matchers for labels, as in Alertmanager: `severity="critical"`, `node=~"pi-.*"`.

use regex_lite::Regex;

use super::Labels;

/// A condition for one label. A missing label counts as empty. A regular expression must match the
/// whole value.
#[derive(Clone, Debug)]
pub struct Matcher {
    name: String,
    value: String,
    condition: Condition,
}

#[derive(Clone, Debug)]
enum Condition {
    Equal,
    NotEqual,
    Match(Regex),
    NoMatch(Regex),
}

/// Why a text is not a matcher.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum MatcherError {
    /// It is not `name`, one of `= != =~ !~`, and a value.
    #[error("not a matcher (name=\"value\", !=, =~, !~): {0}")]
    Shape(String),
    /// Its regular expression is invalid.
    #[error("bad pattern: {pattern}")]
    Pattern {
        /// The regular expression.
        pattern: String,
        /// The error of the regex library.
        source: regex_lite::Error,
    },
}

impl Matcher {
    /// Parses a matcher. The value may be quoted, with `\"`, `\\` and `\n` as in Alertmanager.
    ///
    /// # Errors
    /// If the text is not a matcher or its regular expression is invalid.
    pub fn parse(text: &str) -> Result<Self, MatcherError> {
        let shape = || MatcherError::Shape(text.to_owned());
        let at = text.find(['=', '!']).ok_or_else(shape)?;
        let (name, rest) = text.split_at(at);
        let operator = ["=~", "!~", "!=", "="]
            .into_iter()
            .find(|op| rest.starts_with(op))
            .ok_or_else(shape)?;
        let value = unquote(rest[operator.len()..].trim()).ok_or_else(shape)?;
        let name = unquote(name.trim())
            .filter(|name| !name.is_empty())
            .ok_or_else(shape)?;
        let condition = match operator {
            "=" => Condition::Equal,
            "!=" => Condition::NotEqual,
            "=~" => Condition::Match(anchored(&value)?),
            _ => Condition::NoMatch(anchored(&value)?),
        };
        Ok(Self {
            name,
            value,
            condition,
        })
    }

    /// The name of the label.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The value or the pattern, without its quotes.
    pub fn value(&self) -> &str {
        &self.value
    }

    /// Whether the condition singles this value out, to match it or to exclude it.
    pub fn names(&self, value: &str) -> bool {
        let is_negated = matches!(self.condition, Condition::NotEqual | Condition::NoMatch(_));
        self.matches_value(value) != is_negated
    }

    /// Whether the condition is true for these labels.
    pub fn matches(&self, labels: &Labels) -> bool {
        self.matches_value(labels.get(&self.name).map_or("", String::as_str))
    }

    /// Whether the condition is true for this value.
    pub(crate) fn matches_value(&self, value: &str) -> bool {
        match &self.condition {
            Condition::Equal => value == self.value,
            Condition::NotEqual => value != self.value,
            Condition::Match(pattern) => pattern.is_match(value),
            Condition::NoMatch(pattern) => !pattern.is_match(value),
        }
    }
}

/// A regular expression that must match the whole value. A dot also matches a newline, as in
/// Alertmanager.
fn anchored(pattern: &str) -> Result<Regex, MatcherError> {
    Regex::new(&format!("^(?s:{pattern})$")).map_err(|source| MatcherError::Pattern {
        pattern: pattern.to_owned(),
        source,
    })
}

/// Removes quotes and resolves escapes; `None` if a quote is not closed.
fn unquote(text: &str) -> Option<String> {
    let Some(inner) = text.strip_prefix('"') else {
        if text.contains('"') {
            return None;
        }
        return Some(text.to_owned());
    };
    let mut value = String::new();
    let mut chars = inner.chars();
    loop {
        match chars.next()? {
            '"' if chars.as_str().is_empty() => return Some(value),
            // Nothing may follow the closing quote.
            '"' => return None,
            '\\' => match chars.next()? {
                'n' => value.push('\n'),
                escaped @ ('"' | '\\') => value.push(escaped),
                other => value.extend(['\\', other]),
            },
            plain => value.push(plain),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn labels(pairs: &[(&str, &str)]) -> Labels {
        pairs
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
            .collect()
    }

    fn matches(matcher: &str, pairs: &[(&str, &str)]) -> bool {
        Matcher::parse(matcher).unwrap().matches(&labels(pairs))
    }

    #[test]
    fn the_operators_work_as_in_alertmanager() {
        let odin = [("node", "odin"), ("severity", "critical")];
        assert!(matches(r#"node="odin""#, &odin) && !matches("node=odi", &odin));
        assert!(matches("node != pi-1", &odin) && !matches("node!=odin", &odin));
        assert!(
            matches(r#"node=~"odin|pi-.*""#, &odin) && !matches("node=~odi", &odin),
            "anchored at the end"
        );
        assert!(!matches("node=~din", &odin), "anchored at the start");
        assert!(matches("node!~pi-.*", &odin) && !matches("node!~od.n", &odin));
    }

    #[test]
    fn a_missing_label_counts_as_empty() {
        assert!(
            matches(r#"gone="""#, &[])
                && matches("gone=~.*", &[])
                && matches("gone!=x", &[])
                && !matches("gone=~.+", &[])
        );
    }

    #[test]
    fn an_alternation_must_match_the_whole_value() {
        assert!(
            !matches("node=~a|b", &[("node", "ab")]) && !matches("node=~a|b", &[("node", "xb")])
        );
    }

    #[test]
    fn names_may_be_any_text_and_values_may_contain_quotes() {
        assert!(matches(
            r#""größe des topfs"="a \"b\" \\d""#,
            &[("größe des topfs", r#"a "b" \d"#)]
        ));
    }

    #[test]
    fn errors_contain_the_text() {
        for bad in ["", "node", "=x", r#"node="open"#, r#"node="a"b"#, "node=~("] {
            let error = Matcher::parse(bad).unwrap_err().to_string();
            assert!(error.contains(bad) || error.contains('('), "{error}");
        }
    }
}
