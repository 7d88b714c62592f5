//! Leaves out of the generated rules what only a reader of their sources needs. The Prometheus
//! Operator limits their size.

/// An expression without comments. An indented line is appended to the line before it.
pub(crate) fn expression(text: &str) -> String {
    let mut joined = String::new();
    for line in text
        .lines()
        .filter(|line| !line.trim_start().starts_with('#'))
    {
        let is_inside_brackets = joined.ends_with('(') || line.trim_start().starts_with(')');
        if !joined.is_empty() && !is_inside_brackets {
            joined.push(if line.starts_with(' ') { ' ' } else { '\n' });
        }
        joined.push_str(line.trim());
    }
    joined
}

/// An expression with fewer spaces between its parts. Prometheus formats it anew for its pages.
pub(crate) fn lists(expression: &str) -> String {
    const NONE_AFTER: [&str; 9] = [",", "*", "/", "+", "-", "^", "=", ">", "<"];
    const NONE_BEFORE: [&str; 9] = [">", "<", "(", "*", "/", "+", "-", "^", "=="];
    let expression = expression
        .replace("\nand ", " and ")
        .replace("\nunless ", " unless ")
        .replace("\n* ", " * ");
    let mut is_quoted = false;
    let mut compact = String::new();
    for (at, letter) in expression.char_indices() {
        is_quoted ^= letter == '"' && !compact.ends_with('\\');
        if letter == ' ' && !is_quoted {
            let is_before = |words: &[&str]| {
                words
                    .iter()
                    .any(|word| expression[at + 1..].starts_with(word))
            };
            // A placeholder such as `<<days>>` stands for a number, and is no comparison.
            let is_after =
                NONE_AFTER.iter().any(|word| compact.ends_with(word)) && !compact.ends_with(">>");
            let precedes_operator = is_before(&NONE_BEFORE) && !is_before(&["<<"]);
            let follows_bracket = compact.ends_with([')', ']'])
                && expression[at + 1..].starts_with(char::is_alphabetic)
                || compact.ends_with('}') && is_before(&["and ", "or ", "unless ", "offset "]);
            if is_after || precedes_operator || follows_bracket {
                continue;
            }
        }
        compact.push(letter);
    }
    compact
}

/// An expression of the generator itself on two lines, because YAML indents each further one. It
/// would fold a single line.
pub(crate) fn two_lines(expression: &str) -> String {
    match expression.split_once('\n') {
        Some((first, rest)) => lists(&format!("{first}\n{}", rest.replace('\n', " "))),
        None => lists(expression),
    }
}

/// A template without the spaces that it does not print.
///
/// The first of them becomes a line break: YAML keeps a text of several lines as it is, and would
/// indent every 80 characters of one line.
pub(crate) fn template(text: &str) -> String {
    let text = if text.contains(" -}} ") {
        text.replacen(" -}} ", " -}}\n", 1)
    } else {
        text.replacen(" {{- ", "\n{{- ", 1)
    };
    let spaces = [
        (" -}} {{- ", "}}{{"),
        (" {{- ", "{{"),
        (" -}} ", "}}"),
        ("{{ ", "{{"),
        (" }}", "}}"),
        (" := ", ":="),
        (" = .", " =."),
        (" | humanize", "|humanize"),
        (" | sortByLabel", "|sortByLabel"),
        (") | ", ")|"),
        (" | first", "|first"),
        (" | value", "|value"),
        (" | label", "|label"),
    ];
    spaces.iter().fold(queries(&text), |text, (long, short)| {
        text.replace(long, short)
    })
}

/// A template with fewer spaces in its queries.
fn queries(text: &str) -> String {
    const START: &str = "query (printf `";
    let compact = |part: &str| match part.split_once('`') {
        Some((query, rest)) => format!("{START}{}`{rest}", lists(query)),
        None => format!("{START}{part}"),
    };
    let mut parts = text.split(START);
    let first = parts.next().unwrap_or_default().to_owned();
    first + &parts.map(compact).collect::<String>()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_comments_and_spaces_go() {
        assert_eq!(
            expression("max(\n  a{x=\" # \"}\n  # why\n  or b\n) > 1\nunless c"),
            "max(a{x=\" # \"} or b) > 1\nunless c"
        );
        assert_eq!(
            lists("a and on (x, y) f(b, \"1, 2\")"),
            "a and on(x,y)f(b,\"1, 2\")"
        );
        assert_eq!(
            lists("0 * a{b=\"} or (\"} or (c == 1) and d"),
            "0*a{b=\"} or (\"}or(c==1)and d"
        );
        assert_eq!(
            lists("a > <<x>> or b offset <<y>>m"),
            "a><<x>> or b offset <<y>>m"
        );
        assert_eq!(
            template("`a > b` {{ query (printf `a > %f` 1.0) }}"),
            "`a > b` {{query (printf `a>%f` 1.0)}}"
        );
        assert_eq!(
            template("{{ if .A -}} a {{- else -}} b {{ end }} c"),
            "{{if .A -}}\na{{else}}b {{end}} c"
        );
    }
}
