//! Finds the mistake in a condition of a route or an inhibit rule.
//!
//! A misspelt severity is a valid condition that no alert meets, so it would silence alerts. Other
//! projects have their own words, such as `error` or `page`, so only a near miss is refused.

use gjallarhorn_engine::{Matcher, Severity};
use strsim::damerau_levenshtein;

const LABEL: &str = "severity";

/// What is wrong with a condition, if anything. The sentence ends with the condition.
pub(super) fn mistake(text: &str) -> Option<String> {
    let matcher = match Matcher::parse(text) {
        Ok(matcher) => matcher,
        Err(error) => return Some(error.to_string()),
    };

    // Some other projects have the label `Severity`, but not with our words.
    let name = matcher.name();
    let has_our_words = words(matcher.value()).any(|word| nearest(word) == Some(word));
    let is_misspelt = match damerau_levenshtein(&name.to_lowercase(), LABEL) {
        0 => name != LABEL && has_our_words,
        typos => typos == 1,
    };
    if is_misspelt {
        return Some(format!(
            "our alerts have no label `{name}`; did you mean `{LABEL}`?: {text}"
        ));
    }
    if name != LABEL {
        return None;
    }

    for word in words(matcher.value()) {
        let Some(meant) = nearest(word).filter(|meant| !matcher.names(meant)) else {
            continue;
        };
        if word == meant {
            return Some(format!(
                "this does not match `{meant}`; write several severities as severity=~\"critical|warning\": {text}"
            ));
        }
        return Some(format!(
            "`{word}` is no severity; did you mean `{meant}`? If other alerts do have it, name both in a pattern, \
             \"{meant}|{word}\": {text}"
        ));
    }
    None
}

/// The alternatives of a pattern, or the items of what was meant as a list.
fn words(value: &str) -> impl Iterator<Item = &str> {
    value
        .split(|letter: char| letter.is_whitespace() || "|,;()[]{}^$'*.".contains(letter))
        .filter(|word| !word.is_empty())
}

/// The severity that a word is, or nearly is.
fn nearest(word: &str) -> Option<&'static str> {
    let lower = word.to_lowercase();
    let severities = [Severity::Critical, Severity::Warning, Severity::Info].map(Severity::as_str);
    severities.into_iter().find(|severity| {
        let is_shortened = lower.len() >= 3 && severity.starts_with(&lower);
        let most_typos = if severity.len() > 4 { 2 } else { 1 };
        is_shortened || damerau_levenshtein(&lower, severity) <= most_typos
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_near_miss_of_a_severity_names_the_right_word() {
        for (condition, meant) in [
            (r#"severity="Critical""#, "critical"),
            ("severity=CRITICAL", "critical"),
            ("severity=critcal", "critical"),
            ("severity=crit", "critical"),
            ("Severity=critical", "severity"),
            ("severity='critical'", "critical"),
            (r#"severity="critical ""#, "critical"),
            ("severity!=warnings", "warning"),
            ("severity=ifno", "info"),
            (r#"severity!~"critical|warn""#, "warning"),
            (r#"severity=~"^(critical|Warning)$""#, "warning"),
            (r#"severity=~"critical | warning""#, "critical"),
            (r#"severity="critical|warning""#, "critical"),
            (r#"severity=~"critical,warning""#, "critical"),
            ("serverity=critical", "severity"),
        ] {
            let said = mistake(condition).unwrap_or_default();
            assert!(said.contains(&format!("`{meant}`")), "{condition}: {said}");
            assert!(said.ends_with(condition), "{said}");
        }
    }

    #[test]
    fn right_words_and_those_of_other_projects_pass() {
        for condition in [
            "severity=critical",
            "severity!=info",
            r#"severity="""#,
            r#"severity=~"critical|warning""#,
            r#"severity=~"critical|Critical|crit""#,
            r#"severity=~"(?i)Critical""#,
            r#"severity=~"[Cc]ritical|warn(ing)?""#,
            r#"severity!~"warn.*""#,
            r#"severity=~"page|error|high|major|minor|none|P1|informational""#,
            "severity=non-critical",
            "Severity=Critical",
            "security=Critical",
            "alertname=Warn",
        ] {
            assert_eq!(mistake(condition), None);
        }
    }
}
