//! Selects series by names from the settings. A name stays text in the regular expression.

use crate::settings::Scope;

/// A condition on a label.
pub(crate) struct Filter<'a> {
    label: &'a str,
    /// A regular expression in quotes.
    pattern: String,
    is_negated: bool,
}

/// The regular expression for any of some names. Only `*` has a meaning in them.
pub(crate) fn any_of<'a>(names: impl IntoIterator<Item = &'a String>) -> String {
    let escape = |letter: char| match letter {
        '*' => ".*".to_owned(),
        _ if r"\.+?()|[]{}^$".contains(letter) => format!("\\{letter}"),
        _ => letter.into(),
    };
    let names = names.into_iter();
    Vec::from_iter(names.map(|name| String::from_iter(name.chars().map(escape)))).join("|")
}

/// A text as a string of PromQL.
pub(crate) fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', r"\\").replace('"', "\\\""))
}

impl<'a> Filter<'a> {
    /// Takes the series whose label matches a regular expression.
    pub(crate) fn matching(label: &'a str, pattern: &str) -> Filter<'a> {
        Filter {
            label,
            pattern: quoted(pattern),
            is_negated: false,
        }
    }

    /// `None` for a scope without limits. `format` has `NAMES` in place of the names.
    pub(crate) fn of(label: Option<&'a String>, scope: &Scope, format: &str) -> Option<Filter<'a>> {
        let names = match scope {
            Scope::Named(name) => std::slice::from_ref(name),
            Scope::Others(names) => names,
        };
        let label = label.filter(|_| !names.is_empty())?;
        Some(Filter {
            is_negated: scope.name().is_none(),
            ..Filter::matching(label, &format.replace("NAMES", &any_of(names)))
        })
    }

    pub(crate) fn negated(self) -> Filter<'a> {
        Filter {
            is_negated: !self.is_negated,
            ..self
        }
    }

    pub(crate) fn matcher(&self) -> String {
        format!(
            ",{}{}{}",
            self.label,
            if self.is_negated { "!~" } else { "=~" },
            self.pattern
        )
    }

    /// An expression has no matchers, so the series that match get a label for a moment.
    pub(crate) fn apply(&self, expr: &str) -> String {
        let Filter {
            label,
            pattern,
            is_negated,
        } = self;
        format!(
            "label_replace(label_replace(\n{expr},\n\"alert_scope\", \"1\", \"{label}\", {pattern})\n\
             {} on (alert_scope) vector(1), \"alert_scope\", \"\", \"\", \"\")",
            if *is_negated { "and" } else { "unless" }
        )
    }
}
