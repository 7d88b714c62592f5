//! The layout of generated expressions and texts. They keep the lines and comments of their
//! sources.

/// Indents all lines but the first.
pub(crate) fn indented(text: &str, spaces: usize) -> String {
    text.replace('\n', &format!("\n{}", " ".repeat(spaces)))
}

/// An expression in brackets. One of several lines gets lines of its own.
pub(crate) fn bracketed(expression: &str) -> String {
    if expression.contains('\n') {
        format!("(\n  {}\n)", indented(expression, 2))
    } else {
        format!("({expression})")
    }
}

/// An expression that can take the place of the name of a series.
pub(crate) fn operand(expression: &str) -> String {
    // Each pair of brackets becomes one sign.
    let mut outside = String::new();
    let mut depth = 0_usize;
    for letter in code(expression).chars() {
        match letter {
            '(' | '{' if depth == 0 => {
                outside.push_str(" . ");
                depth = 1;
            }
            '(' | '{' => depth += 1,
            ')' | '}' => depth = depth.saturating_sub(1),
            _ if depth == 0 => outside.push(letter),
            _ => {}
        }
    }
    // A selector, a function or an aggregation has no operator outside its brackets.
    match Vec::from_iter(outside.split_whitespace())[..] {
        [_] | [_, "."] | [_, "by" | "without", ".", "."] => expression.to_owned(),
        _ => bracketed(expression),
    }
}

/// The lines of an expression that are no comments.
pub(crate) fn without_comments(expression: &str) -> String {
    let lines = expression.lines();
    let lines = lines.filter(|line| !line.trim_start().starts_with('#'));
    Vec::from_iter(lines).join("\n")
}

/// An expression on one line.
pub(crate) fn one_line(expression: &str) -> String {
    let mut joined = String::new();
    for line in without_comments(expression).lines().map(str::trim) {
        let is_inside_brackets = joined.ends_with('(') || line.starts_with(')');
        if !joined.is_empty() && !is_inside_brackets {
            joined.push(' ');
        }
        joined.push_str(line);
    }
    joined
}

/// An expression without its comments and strings.
pub(crate) fn code(expression: &str) -> String {
    let text = without_comments(expression);
    let text = text.replace(r"\\", "").replace("\\\"", "");
    text.split('"').step_by(2).collect()
}

/// A template with a line break for each space that it does not print.
pub(crate) fn template(text: &str) -> String {
    text.replace(" -}} ", " -}}\n").replace(" {{- ", "\n{{- ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_line_has_no_comments() {
        assert_eq!(
            one_line("max(\n  a{x=\" # \"}\n  # why\n  or b\n) > 1\nunless c"),
            "max(a{x=\" # \"} or b) > 1 unless c"
        );
    }

    #[test]
    fn only_an_operator_needs_brackets() {
        for whole in ["a", "a{b=\") or (\"}", "max by (x) (a or b)", "(a / b)"] {
            assert_eq!(operand(whole), whole);
        }
        assert_eq!(operand("(a) / (b)"), "((a) / (b))");
        assert_eq!(operand("a\nor b"), "(\n  a\n  or b\n)");
    }
}
