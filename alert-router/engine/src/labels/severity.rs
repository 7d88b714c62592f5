//! The label `severity`.

use serde::{Deserialize, Serialize};

use super::Labels;

/// The severity of an alert. More severe ones are greater, and are sent first.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub enum Severity {
    /// Nothing to do. Its messages make no sound.
    Info,
    /// Something to do. Also used if the label is missing or its value unknown.
    #[default]
    Warning,
    /// Something to do now.
    Critical,
}

impl Severity {
    /// The name in lower case, as in the label.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Info => "info",
            Self::Warning => "warning",
            Self::Critical => "critical",
        }
    }

    /// The severity in the label `severity`, with the values that other rule sets use.
    pub fn of(labels: &Labels) -> Self {
        let in_any_case = || {
            labels
                .iter()
                .find(|(name, _)| name.eq_ignore_ascii_case("severity"))
                .map(|(_, value)| value)
        };
        match labels
            .get("severity")
            .or_else(in_any_case)
            .map(|value| value.trim().to_ascii_lowercase())
            .as_deref()
        {
            Some("critical" | "crit" | "page" | "fatal" | "emergency" | "disaster" | "p1") => {
                Self::Critical
            }
            Some(
                "info" | "information" | "informational" | "notice" | "none" | "debug" | "low",
            ) => Self::Info,
            _ => Self::Warning,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_or_missing_severity_is_a_warning() {
        let of = |value: &str| Severity::of(&[("severity".to_owned(), value.to_owned())].into());
        assert_eq!([of("critical"), of(" PAGE ")], [Severity::Critical; 2]);
        assert_eq!(
            Severity::of(&[("Severity".to_owned(), "critical".to_owned())].into()),
            Severity::Critical
        );
        assert_eq!([of("none"), of("info")], [Severity::Info; 2]);
        assert_eq!(
            [
                of("warning"),
                of("kritisch"),
                of(""),
                Severity::of(&Labels::new())
            ],
            [Severity::Warning; 4]
        );
    }
}
