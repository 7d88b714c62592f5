//! Checks the text of an alert on a locked phone:
//! `{mark} {host}: {problem}, {number or consequence}. {first thing to do or cause}`.

/// Maximum length of a line with its mark, in characters.
const LINE: usize = 110;
/// Maximum length of the annotation `summary`, from which the line is made.
const SUMMARY: usize = 100;
/// Maximum length of the annotation `over`, to which the router adds a mark, the reason of a delay
/// and the duration.
const OVER: usize = 80;
/// The end of the annotation `over`. It does not say that the problem is solved, because an alert
/// also ends when a worse one replaces it.
const CLEARED: &str = " alert cleared";

/// The first character of a line. The text has the same meaning without it.
const MARKS: &[&str] = &["🔴", "🟠", "🔵", OVER_MARK, "⏸", "🧪"];
/// The mark of a line about an alert that has ended.
const OVER_MARK: &str = "✅";

/// Checks a summary with its templates filled in.
#[must_use]
pub fn check_summary(alert: &str, summary: &str) -> Vec<String> {
    let mut findings = annotation(alert, summary, SUMMARY);
    findings.extend(consequence(summary));
    named(alert, summary, findings)
}

/// Checks the annotation `over` with its templates filled in.
#[must_use]
pub fn check_over(alert: &str, over: &str) -> Vec<String> {
    let mut findings = annotation(alert, over, OVER);
    if !over.ends_with(CLEARED) {
        findings.push(format!("does not end with {CLEARED:?}"));
    }
    named(alert, over, findings)
}

/// Checks the first line of a notification.
#[must_use]
pub fn check_line(alert: &str, line: &str) -> Vec<String> {
    let mut findings = Vec::new();
    let length = line.chars().count();
    if length > LINE {
        findings.push(format!("{length} characters, at most {LINE}"));
    }
    match MARKS.iter().find_map(|mark| line.strip_prefix(mark)) {
        Some(rest) => {
            let text = rest.trim_start_matches('\u{fe0f}').trim_start();
            findings.extend(shape(text));
            findings.extend(consequence(text).filter(|_| !line.starts_with(OVER_MARK)));
        }
        None => findings.push("no mark".to_owned()),
    }
    named(alert, line, findings)
}

/// Adds the alert and the text to each finding.
fn named(alert: &str, text: &str, findings: Vec<String>) -> Vec<String> {
    findings
        .into_iter()
        .map(|finding| format!("{alert}: {finding}: {text:?}"))
        .collect()
}

/// Checks the length of an annotation, and that it has no mark and no alert name.
fn annotation(alert: &str, text: &str, most: usize) -> Vec<String> {
    let mut findings = shape(text);
    let length = text.chars().count();
    if length > most {
        findings.push(format!("{length} characters, at most {most}"));
    }
    if MARKS.iter().any(|mark| text.contains(mark)) {
        findings.push("has a mark, which the router adds".to_owned());
    }
    if text.contains(alert) {
        findings.push("has the alert's name instead of the problem".to_owned());
    }
    findings
}

/// Checks that a text has a number, a consequence or an action after the problem.
fn consequence(text: &str) -> Option<String> {
    let (_, rest) = text.split_once(": ")?;
    let bare = !rest.contains(". ") && !rest.contains(", ") && !rest.contains('(');
    bare.then(|| "has no consequence and nothing to do".to_owned())
}

/// Checks the format that all texts have.
fn shape(text: &str) -> Vec<String> {
    let mut findings = Vec::new();
    let Some((place, _)) = text.split_once(": ") else {
        return vec!["has no host".to_owned()];
    };
    if place.is_empty() || place.contains(' ') {
        findings.push("does not start with a host".to_owned());
    }
    if text.lines().count() != 1 || text.contains("  ") || text.trim() != text {
        findings.push("is not one line, or has extra spaces".to_owned());
    }
    if ["**", "__", "~~", "`", "](", "||", "<t:"]
        .iter()
        .any(|sign| text.contains(sign))
    {
        findings.push("has Markdown".to_owned());
    }
    if ["{{", "[no value]", "%!"]
        .iter()
        .any(|sign| text.contains(sign))
    {
        findings.push("has a template that is not filled in".to_owned());
    }
    findings
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_good_line_has_no_findings() {
        let line =
            "odin: pool tank lost a disk (…0003 gone), can lose 1 more. See zpool status tank";
        assert_eq!(check_summary("ZfsPoolDegraded", line), [""; 0]);
        assert_eq!(
            check_line("ZfsPoolDegraded", &format!("🟠 {line}")),
            [""; 0]
        );
    }

    #[test]
    fn each_mistake_is_found() {
        let long = format!("odin: {}. Look", "x".repeat(100));
        for (bad, finding) in [
            (long.as_str(), "at most 100"),
            ("pool tank degraded. Look", "no host"),
            ("the host odin: pool tank, degraded", "start with a host"),
            ("odin: pool tank degraded", "no consequence"),
            ("odin: pool **tank**, degraded", "Markdown"),
            ("odin: pool `tank`, degraded", "Markdown"),
            ("odin: pool  tank, degraded", "extra spaces"),
            ("odin: pool tank,\ndegraded", "not one line"),
            ("odin: pool {{ $labels.pool }}, degraded", "template"),
            ("🔴 odin: pool tank, degraded", "mark"),
            ("odin: ZfsPoolDegraded, look", "alert's name"),
        ] {
            let findings = check_summary("ZfsPoolDegraded", bad).join("\n");
            assert!(findings.contains(finding), "{bad}: {findings}");
        }
        assert!(check_line("X", "odin: pool tank, degraded")[0].contains("no mark"));
    }

    #[test]
    fn the_text_for_the_end_says_only_that_the_alert_cleared() {
        let over = "odin: pool tank, DEGRADED alert cleared";
        assert_eq!(check_over("ZfsPoolDegraded", over), [""; 0]);
        assert_eq!(
            check_line("ZfsPoolDegraded", &format!("✅ {over} after 15 min")),
            [""; 0]
        );
        let long = format!("odin: {} alert cleared", "x".repeat(75));
        for (bad, finding) in [
            (long.as_str(), "at most 80"),
            ("pool tank, DEGRADED alert cleared", "no host"),
            ("odin: pool tank ONLINE again", "alert cleared"),
            ("odin: pool tank, DEGRADED alert cleared.", "alert cleared"),
            ("odin: pool `tank`, DEGRADED alert cleared", "Markdown"),
            ("✅ odin: pool tank, DEGRADED alert cleared", "mark"),
            ("odin: ZfsPoolDegraded alert cleared", "alert's name"),
        ] {
            let findings = check_over("ZfsPoolDegraded", bad).join("\n");
            assert!(findings.contains(finding), "{bad}: {findings}");
        }
    }
}
