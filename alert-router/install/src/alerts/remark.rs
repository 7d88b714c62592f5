//! What is said about the settings.

/// What a remark means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// Prometheus was seen to have the rules of the settings.
    InForce,
    /// A setting may not do what was meant.
    Doubtful,
    /// It cannot be seen from here.
    NotChecked,
    /// Prometheus has other rules.
    NotInForce,
}

/// One thing that was found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Remark {
    /// What it means.
    pub verdict: Verdict,
    /// What was found, and what to do.
    pub text: String,
}

impl Verdict {
    pub(super) fn because(self, text: impl Into<String>) -> Remark {
        Remark {
            verdict: self,
            text: text.into(),
        }
    }
}
