//! What `check` has to say, and how it is printed.

use anyhow::Result;
use gjallarhorn_daemon::installation::{CHART, COMMANDS};
use gjallarhorn_daemon::terminal::print;
use gjallarhorn_daemon::text::{first_names, shown};

pub(super) const SETUP: &str = "sudo gjallarhorn-router setup";

/// What a finding means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// It was seen to work.
    Good,
    /// It may be meant so.
    Warning,
    /// It cannot be seen from here, or not yet.
    NotChecked,
    /// It must be corrected.
    Mistake,
}

/// One thing that was looked at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Finding {
    pub(super) kind: Kind,
    /// What was found, and what follows from it.
    pub(super) what: String,
    /// What to write, and where.
    pub(super) change: String,
    /// `what` and `change` for an installation that `setup` has made.
    pub(super) with_setup: Option<(String, String)>,
    /// The same for an installation by the chart.
    pub(super) with_chart: Option<(String, String)>,
}

impl Finding {
    /// A mistake and the lines that correct it.
    pub(super) fn new(what: impl Into<String>, change: impl Into<String>) -> Finding {
        Finding {
            kind: Kind::Mistake,
            what: what.into(),
            change: change.into(),
            with_setup: None,
            with_chart: None,
        }
    }

    /// A mistake that `setup` with these arguments corrects, where it has made the installation.
    /// Elsewhere a person follows the advice and writes the lines.
    pub(super) fn of_setup(
        what: &str,
        arguments: &str,
        advice: &str,
        lines: impl Into<String>,
    ) -> Finding {
        let command = format!("{SETUP} {arguments}").trim_end().to_owned();
        Finding {
            with_setup: Some((format!("{what}. Run:"), command)),
            ..Finding::new(format!("{what}. {advice}"), lines)
        }
    }

    /// The same with the advice for an installation that `setup` has made.
    pub(super) fn for_setup(mut self) -> Finding {
        if let Some((what, change)) = self.with_setup.take() {
            self.what = what;
            self.change = change;
        }
        self
    }

    /// Adds what to say in the chart's pod, where no file of Prometheus or Alertmanager is edited.
    pub(super) fn in_chart(self, what: &str, advice: &str, lines: &str) -> Finding {
        Finding {
            with_chart: Some((format!("{what}. {advice}"), lines.to_owned())),
            ..self
        }
    }

    /// With the chart, the cause is an object that the operator does not select.
    pub(super) fn unselected(self, what: &str) -> Finding {
        let advice = "After an installation, wait two minutes. Otherwise give `monitoring.labels` \
                      in the chart's values the labels that this shows:";
        let selectors =
            "kubectl get prometheus -A -o jsonpath='{..ruleSelector} {..podMonitorSelector}'";
        self.in_chart(what, advice, selectors)
    }

    /// The same with the advice and the commands of the chart.
    fn for_chart(self) -> Finding {
        let (what, change) = self.with_chart.unwrap_or((self.what, self.change));
        Finding {
            kind: self.kind,
            ..Finding::new(COMMANDS.replace(&what), COMMANDS.replace(&change))
        }
    }

    pub(super) fn good(what: impl Into<String>) -> Finding {
        Finding {
            kind: Kind::Good,
            ..Finding::new(what, "")
        }
    }

    pub(super) fn warning(what: impl Into<String>) -> Finding {
        Finding {
            kind: Kind::Warning,
            ..Finding::new(what, "")
        }
    }

    pub(super) fn not_checked(what: impl Into<String>) -> Finding {
        Finding {
            kind: Kind::NotChecked,
            ..Finding::new(what, "")
        }
    }

    /// The text for a person, with the lines indented.
    pub(super) fn text(&self, topic: &str) -> String {
        let lines: String = self
            .change
            .lines()
            .map(|line| format!("    {line}\n"))
            .collect();
        let head = match self.kind {
            Kind::Good => topic.to_owned(),
            Kind::Warning => "warning".to_owned(),
            Kind::NotChecked => format!("{topic}: not checked"),
            Kind::Mistake => format!("{topic}: failed"),
        };
        format!("{head}: {}\n{lines}", self.what)
    }
}

impl From<Result<String>> for Finding {
    fn from(found: Result<String>) -> Finding {
        found.map_or_else(Finding::from, Finding::good)
    }
}

impl From<anyhow::Error> for Finding {
    fn from(error: anyhow::Error) -> Finding {
        Finding::new(
            format!("{error:#}")
                .replace("?: ", "? ")
                .replace(|letter: char| letter.is_control() && letter != '\n', ""),
            "",
        )
    }
}

/// Whether nothing failed and everything was checked.
pub(super) fn are_clean(findings: &[Finding]) -> bool {
    findings
        .iter()
        .all(|finding| matches!(finding.kind, Kind::Good | Kind::Warning))
}

/// Prints findings and counts them.
#[derive(Debug, Default)]
pub(super) struct Tally {
    pub(super) failed: usize,
    pub(super) not_checked: usize,
    /// Whether `setup HOST...` has made this installation.
    pub(super) is_set_up: bool,
}

impl Tally {
    pub(super) fn say(&mut self, topic: &str, findings: impl IntoIterator<Item = Finding>) {
        for mut finding in findings {
            if self.is_set_up {
                finding = finding.for_setup();
            } else if CHART.is_some() {
                finding = finding.for_chart();
            }
            self.failed += usize::from(finding.kind == Kind::Mistake);
            self.not_checked += usize::from(finding.kind == Kind::NotChecked);
            print(&finding.text(topic));
        }
    }
}

/// Names in one line: the first ones, and how many more there are.
#[must_use]
pub(super) fn names(names: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    const SHOWN: usize = 8;
    first_names(names.into_iter().map(|name| shown(name.as_ref())), SHOWN)
}
