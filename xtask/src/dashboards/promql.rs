//! The text of a query as a person would write it: without needless brackets and matchers, and on
//! indented lines. Grafana's editor keeps the lines.

/// The characters of a line, unless it has no good place for a break.
const WIDTH: usize = 120;
/// In a line that is too long, brackets with more characters than this are opened.
const OPENED: usize = 60;
const OPERATORS: [&str; 13] = [
    "or", "unless", "and", "==", "!=", "<", "<=", ">", ">=", "+", "-", "*", "/",
];
/// The labels that a term may match with any value.
const OPEN_LABELS: [&str; 4] = ["job", "role", "source", "severity"];

/// The text with single spaces, and none inside its brackets.
pub(super) fn on_one_line(text: &str) -> String {
    let words: Vec<&str> = text.split_whitespace().collect();
    words.join(" ").replace("( ", "(").replace(" )", ")")
}

/// The text as an operand: in brackets if it has an operator of its own.
pub(super) fn operand(text: &str) -> String {
    let text = on_one_line(text);
    if OPERATORS
        .iter()
        .any(|operator| has_outside(&text, &format!(" {operator} ")))
    {
        format!("({text})")
    } else {
        text
    }
}

/// `text` for the place between `before` and `after`, with brackets if its meaning needs them.
pub(super) fn between(before: &str, text: &str, after: &str) -> String {
    let is_first = before.is_empty() || before.ends_with('(') || before.ends_with(", ");
    let is_last = after.is_empty() || after.starts_with([')', ',']) || after.starts_with(" or ");
    // `or on (…)` would also compare with what comes before the text.
    let is_alternative = before.ends_with(" or ")
        && !has_outside(text, " or on ")
        && !has_outside(text, " or ignoring ");
    if (is_first || is_alternative) && is_last {
        text.to_owned()
    } else {
        operand(text)
    }
}

/// The text without the matchers that every series passes.
pub(super) fn without_open_matchers(text: &str) -> String {
    let mut text = text.to_owned();
    for label in OPEN_LABELS {
        let open = format!("{label}=~\".*\"");
        text = text
            .replace(&format!(",{open}"), "")
            .replace(&format!("{{{open},"), "{")
            .replace(&format!("{{{open}}}"), "");
    }
    text
}

/// A query of one line, on as many as it needs.
pub(super) fn laid_out(text: &str) -> String {
    lines(text, "")
}

fn lines(text: &str, indent: &str) -> String {
    if indent.len() + text.len() <= WIDTH {
        return text.to_owned();
    }
    // The arguments after the first are short.
    if let Some(&comma) = places(text, &[", "]).first() {
        let others = &text[comma + 2..];
        let others = if others.starts_with('"') {
            others.to_owned()
        } else {
            lines(others, indent)
        };
        return format!("{},\n{indent}{others}", lines(&text[..comma], indent));
    }
    let alternatives = split(text, &[" or "]);
    if alternatives.len() > 1 {
        let alternatives = alternatives.iter().map(|one| lines(one, indent));
        return alternatives
            .collect::<Vec<_>>()
            .join(&format!("\n{indent}"));
    }
    // PromQL binds these closer than `or`, so they are indented.
    let conditions = split(text, &[" unless ", " and "]);
    let deeper = format!("{indent}  ");
    let mut out = opened(conditions[0], indent);
    for condition in &conditions[1..] {
        out.extend(["\n", &deeper, &opened(condition, &deeper)]);
    }
    out
}

/// The parts of the text. Each but the first begins with one of the words, without its space.
fn split<'a>(text: &'a str, words: &[&str]) -> Vec<&'a str> {
    let breaks = places(text, words);
    let starts = std::iter::once(0).chain(breaks.iter().map(|at| at + 1));
    let ends = breaks.iter().copied().chain([text.len()]);
    starts
        .zip(ends)
        .map(|(start, end)| &text[start..end])
        .collect()
}

/// The text with the content of its long brackets on lines of their own, if it does not fit.
fn opened(text: &str, indent: &str) -> String {
    if indent.len() + text.len() <= WIDTH {
        return text.to_owned();
    }
    let deeper = format!("{indent}  ");
    let mut out = String::new();
    let mut done = 0;
    for (open, close) in places(text, &["("]).into_iter().zip(places(text, &[")"])) {
        if close - open > OPENED {
            let inside = lines(&text[open + 1..close], &deeper);
            out.extend([&text[done..=open], "\n", &deeper, &inside, "\n", indent]);
            done = close;
        }
    }
    out + &text[done..]
}

fn has_outside(text: &str, word: &str) -> bool {
    !places(text, &[word]).is_empty()
}

/// Where one of the words begins, outside strings and brackets. No string here has a quote in it.
pub(super) fn places(text: &str, words: &[&str]) -> Vec<usize> {
    let mut found = Vec::new();
    let mut depth = 0_usize;
    let mut is_string = false;
    for (at, letter) in text.char_indices() {
        is_string ^= letter == '"';
        if is_string {
            continue;
        }
        depth = depth.saturating_sub(usize::from(matches!(letter, ')' | '}')));
        if depth == 0 && words.iter().any(|word| text[at..].starts_with(word)) {
            found.push(at);
        }
        depth += usize::from(matches!(letter, '(' | '{'));
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn brackets_stay_where_the_meaning_needs_them() {
        for (before, text, after, is_bracketed) in [
            ("", "a or on (x) b", " or c", false),
            ("sum(", "a or b", ")", false),
            ("c or ", "a unless b or d", "", false),
            ("2 * ", "sum by (x) (a or b{c=\" or \"})", " > 0", false),
            ("c or ", "a or on (x) b", "", true),
            ("c or on (x) ", "a or b", "", true),
            ("", "a or b", " unless c", true),
            ("2 * ", "a == 1", "", true),
        ] {
            assert_eq!(
                between(before, text, after) != text,
                is_bracketed,
                "{before}{text}{after}"
            );
        }
    }

    #[test]
    fn only_matchers_of_everything_are_left_out() {
        assert_eq!(
            without_open_matchers(
                r#"a{job=~".*",role=~".*"} or b{job=~".*",job=~".*x.*",role=~".*"}"#
            ),
            r#"a or b{job=~".*x.*"}"#
        );
    }

    #[test]
    fn a_long_query_has_a_line_for_each_alternative() {
        let long = "a".repeat(70);
        let text = format!("sum by (x) ({long} unless {long} or b{{c=\" or (\"}}) or vector(0)");
        assert_eq!(
            laid_out(&text),
            format!(
                "sum by (x) (\n  {long}\n    unless {long}\n  or b{{c=\" or (\"}}\n)\nor vector(0)"
            )
        );
    }
}
