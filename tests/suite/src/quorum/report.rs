//! The results of all scenarios as Markdown.

use std::fmt::Write as _;

use super::play::Outcome;

/// Two tables: how soon the exporters reported each state, and what happened when each node was
/// stopped.
#[must_use]
pub fn markdown(outcomes: &[Outcome]) -> String {
    let mut text = String::from("| state | reported by every exporter after |\n|---|---|\n");
    for outcome in outcomes {
        let after = outcome
            .reported_after
            .map_or("not reported".to_owned(), |after| {
                format!("{:.1} s", after.as_secs_f64())
            });
        let _ = writeln!(text, "| {} | {after} |", outcome.scenario);
    }
    text.push_str(
        "\n| state | node | safe to stop? | the cluster after the stop |\n|---|---|---|---|\n",
    );
    for result in outcomes.iter().flat_map(|outcome| &outcome.stops) {
        let _ = writeln!(text, "{result}");
    }
    text
}

/// Replaces the text between the marks of `name` in a page. Without such marks it is added at the
/// end, with marks.
#[must_use]
pub fn replace_section(page: &str, name: &str, text: &str) -> String {
    let (begin, end) = (format!("<!-- {name} -->\n"), format!("<!-- /{name} -->\n"));
    let (head, rest) = page.split_once(&begin).unwrap_or((page, ""));
    let tail = rest.split_once(&end).map_or("", |(_, tail)| tail);
    format!("{head}{begin}{text}{end}{tail}")
}

/// Everything that was wrong in any scenario.
#[must_use]
pub fn errors(outcomes: &[Outcome]) -> Vec<&str> {
    outcomes
        .iter()
        .flat_map(|outcome| &outcome.errors)
        .map(String::as_str)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_state_that_was_never_reported_is_marked() {
        let outcome = Outcome {
            scenario: "odd",
            reported_after: None,
            stops: Vec::new(),
            errors: vec!["why".into()],
        };
        assert!(markdown(&[outcome]).contains("| odd | not reported |"));
    }

    #[test]
    fn only_the_named_section_is_replaced() {
        let page = replace_section("# A\n", "one", "1\n");
        let page = replace_section(&page, "two", "2\n");
        assert_eq!(
            page,
            "# A\n<!-- one -->\n1\n<!-- /one -->\n<!-- two -->\n2\n<!-- /two -->\n"
        );
        assert_eq!(replace_section(&page, "one", "3\n"), page.replace('1', "3"));
    }
}
